// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/instances.h"

#include <algorithm>
#include <map>
#include <vector>

namespace nesoi
{

/// Returns the members of a queue in the order of their turns, which is that of their names. Those that cannot write
/// their file come last, so that they block no others. Among them, the one with the oldest attributes is the first, so
/// that a further attempt sends an instance to the end.
///
/// A Member has the fields `instance` and `cannotWrite`. members: by their paths.
template <typename Member>
[[nodiscard]] std::vector<Member *> inQueueOrder(std::map<QByteArray, Member> &members)
{
    std::vector<Member *> order;
    order.reserve(members.size());
    for (auto &[path, member] : members)
        order.push_back(&member);
    std::ranges::stable_sort(order, {}, [](const Member *member) {
        const RecordPointer &host = member->instance.host;
        return member->cannotWrite && host ? host->changedAt : HybridTime();
    });
    return order;
}

} // namespace nesoi
