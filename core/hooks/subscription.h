// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"
#include "store/store.h"

#include <map>
#include <optional>
#include <vector>

// A subscription is one web-hook with one subject. Each one has its own notifications and its own checkpoint.
//
// That of an ordinary web-hook is named by the web-hook's path. A PrefixHook gets one for each application that
// changes, named by its path and the application's name: "/prefix-hooks/app.prod-/team/prod-shop". No record has such a
// path.

namespace nesoi
{

[[nodiscard]] ResourcePath subscriptionOf(const ResourcePath &hook, const ResourcePath &subject);
[[nodiscard]] ResourcePath hookOfSubscription(const ResourcePath &subscription);
[[nodiscard]] ResourcePath subjectOfSubscription(const ResourcePath &subscription);
/// Parses the path of a subscription from the data file or from another node.
[[nodiscard]] std::optional<ResourcePath> parseSubscription(QByteArrayView text);

/// Returns the keys of a map that are the path of a web-hook or of one of its subscriptions.
template <typename Value>
[[nodiscard]] std::vector<ResourcePath> subscriptionsIn(const std::map<ResourcePath, Value> &all,
                                                        const ResourcePath &hook)
{
    std::vector<ResourcePath> paths;
    for (auto one = all.lower_bound(hook); one != all.end() && hookOfSubscription(one->first) == hook; ++one)
        paths.push_back(one->first);
    return paths;
}

/// Returns when a PrefixHook was created. It is notified of later changes. Its first record has that time, and the
/// later ones keep it in `_seen`, so that an edit loses no change.
[[nodiscard]] HybridTime subscribedSince(const Record &prefixHook);

/// Returns the newest record of an application that a web-hook is notified of, or null. A chat is also told of rollouts
/// and proposals.
[[nodiscard]] RecordPointer lastChangeOf(const Store &store, const ResourcePath &application, bool isForChat);

/// Existing and deleted applications by the time of their last change for a chat, which is never the earlier one.
using ApplicationsByChange = std::multimap<HybridTime, ResourcePath>;
[[nodiscard]] ApplicationsByChange findApplicationsByChange(const Store &store, const QByteArray &prefix);

} // namespace nesoi
