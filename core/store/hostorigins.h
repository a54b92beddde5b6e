// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QHash>

namespace nesoi
{

/// When a host was first registered, as far as its history reaches. It lasts as long as the host's tombstone.
struct HostOrigin {
    HybridTime registeredAt; ///< With this name.
    HybridTime endpointsAt; ///< With its last endpoints. A restart of its instance does not change this.
    QByteArray endpoints; ///< Their endpointsTextOf(); empty if it is too long.
    bool hasMoved = false; ///< It is known not to have had them just before endpointsAt.

    bool operator==(const HostOrigin &) const = default;
};

/// The HostOrigin of each host. Not thread-safe.
///
/// Memory: only a host with several versions needs some, about 130 bytes and its path. A deleted one also needs up to
/// 1 KiB for the text of its endpoints.
class HostOrigins
{
public:
    /// Takes a new or outdated record of a host. current: before that record is applied.
    void note(const Record &seen, const Record &current);
    void remove(const ResourcePath &host) { m_origins.remove(host); }
    [[nodiscard]] HostOrigin of(const Record &current) const;
    /// Returns how often an outdated record has changed an origin.
    [[nodiscard]] quint64 corrections() const { return m_corrections; }

private:
    QHash<ResourcePath, HostOrigin> m_origins;
    quint64 m_corrections = 0;
};

} // namespace nesoi
