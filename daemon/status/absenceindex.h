// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/liveness.h"
#include "status/statusboard.h"

#include <QHash>
#include <QSet>

#include <map>

namespace nesoi
{

/// Returns the change if it came shortly before a failure and after the suspect, otherwise the suspect. Both may be
/// null.
[[nodiscard]] RecordPointer laterSuspect(const RecordPointer &suspect, const RecordPointer &change, qint64 failedAt);

/// Why instances are missing from their services, as far as the records show it: they report a failing health check,
/// or their tokens are refused. Hosts that are out of service do not count. Times are microseconds since 1970.
///
/// Threads: one.
class AbsenceIndex
{
public:
    struct Report {
        UnhealthyInstance instance;
        qint64 expiresAt = 0;
        RecordPointer change{}; ///< The application that the instance got just before; may be null.
    };
    struct Refusal {
        QByteArray token; ///< Its name.
        const char *state; ///< Such as "expired".
        qint64 since = 0;
    };
    /// Both are ordered by the paths of the hosts.
    struct Absences {
        std::map<QByteArray, Report> reports;
        std::map<QByteArray, Refusal> refusals;
    };

    AbsenceIndex(const Store &store, const Liveness &liveness);

    void noteHost(const ResourcePath &host); ///< Also call it after a change of the host's parts.
    /// concerned: receives the services in which the token has been refused.
    void noteToken(const ResourcePath &token, QSet<ResourcePath> &concerned);

    [[nodiscard]] const Absences &of(const ResourcePath &service) const;

private:
    const Store &m_store;
    const Liveness &m_liveness;
    QHash<ResourcePath, Absences> m_services; ///< None is empty.
    QHash<QByteArray, QSet<ResourcePath>> m_refusedHosts; ///< By the names of their tokens. None is empty.
};

} // namespace nesoi
