// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

#include <algorithm>
#include <map>
#include <vector>

namespace nesoi
{

/// Returns the members of a queue in the order of their turns, which is that of their names. Those that cannot write
/// their file come last, so that they block no others. They rotate, so that a broken disk blocks no repaired one.
///
/// A Member has the field `cannotWrite`. members: by their paths.
template <typename Member>
[[nodiscard]] std::vector<Member *> inQueueOrder(std::map<QByteArray, Member> &members, qint64 now)
{
    constexpr qint64 timeAtFront = 15'000'000; // Enough to ask for the place, and for TurnPlace::gatheringTime
    std::vector<Member *> order;
    order.reserve(members.size());
    for (auto &[path, member] : members)
        order.push_back(&member);
    const auto blocked = std::ranges::stable_partition(order, [](const Member *one) { return !one->cannotWrite; });
    if (!blocked.empty())
        std::ranges::rotate(blocked, blocked.begin() + now / timeAtFront % std::ssize(blocked));
    return order;
}

} // namespace nesoi
