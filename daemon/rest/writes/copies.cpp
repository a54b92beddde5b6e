// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/copies.h"

#include "clocks.h"
#include "gossip/gossipservice.h"
#include "gossip/writeservice.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace nesoi
{

Result<RequiredCopies, Problem> requiredCopies(const NodeContext &node, const Target &target, bool isHeartbeat,
                                               bool isEmergency)
{
    const std::optional<QByteArray> text = target.value("copies");
    if (!text && (isHeartbeat || node.copies == Copies()))
        return RequiredCopies();
    const std::optional<Copies> copies = text ? Copies::parse(*text) : node.copies;
    if (!copies)
        return badParameter("copies", "majority, or a number from 1 to " + std::to_string(Copies::max));
    auto required = node.gossip.writes().roster()->require(*copies);
    if (!required && !text && isEmergency)
        return RequiredCopies();
    return required;
}

Result<int, Problem> awaitCopiesOfAll(const NodeContext &node, RequiredCopies required, qint64 bytes,
                                      MonotonicMs writesSince, const std::function<bool()> &goOn)
{
    constexpr qint64 bytesPerMs = 1000;
    const MonotonicMs begun = monotonicMilliseconds();
    const MonotonicMs end = begun + WriteCoordinator::copiesPatience + bytes / bytesPerMs;
    for (;;) {
        const auto view = node.gossip.view();
        if (required.disks > 1 && view->timeJumpedAt >= writesSince)
            return misdatedWrite();
        std::vector<NodeId> holders{view->self};
        for (const Member &member : view->members) {
            if (member.holdsUntil > begun)
                holders.push_back(member.id);
        }
        const int copies = static_cast<int>(holders.size());
        if (copies >= required.disks && (!required.needsVoters || view->voters.haveMajorityIn(holders)))
            return copies;
        if (monotonicMilliseconds() >= end || !goOn())
            return tooFewCopies(copies, required.disks);
        node.gossip.askToCompare();
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
}

} // namespace nesoi
