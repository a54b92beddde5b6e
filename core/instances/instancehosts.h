// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"

#include <functional>
#include <optional>
#include <vector>

namespace nesoi
{

/// Names the hosts that may be instances of a subject, ordered by service and name. It also names those that have only
/// a health report.
///
/// It shares the list of hosts with the Store. It needs a pointer for each health report, and, unless it begins after a
/// host, one for each host that mentions an application. Not thread-safe.
class InstanceHosts
{
public:
    using Filter = std::function<bool(const Record &)>;

    /// subject: an application, a service, all Services or one host. filter: gets the hosts and the health reports, and
    /// may be null. after: the path of a host, which need not exist.
    InstanceHosts(const Store &store, const ResourcePath &subject, Filter filter = {},
                  const std::optional<ResourcePath> &after = {});

    [[nodiscard]] std::optional<ResourcePath> takeNext();

private:
    [[nodiscard]] bool isWanted(const Record &host) const;

    Filter m_filter;
    QByteArray m_mention; ///< If it is not empty, only hosts with this text count.
    RecordQueue m_hosts;
    std::vector<RecordPointer> m_reports; ///< A heap, so that one page need not sort them all.
};

} // namespace nesoi
