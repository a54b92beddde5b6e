// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "turns/queuemember.h"

namespace nesoi
{

/// Advises the failing instances of a service from which the stored version of an application is withheld. One of them,
/// the scout, tries it for all (docs/internals/turns.md).
class Scouts
{
public:
    /// Call it for each instance, in the order of their names.
    void count(const QueueMember &member, const ReportedVersions &versions, const Record &stored);

    [[nodiscard]] DoubtAdvice adviceFor(const QueueMember &member, const ReportedVersions &versions,
                                        const Record &stored, qint64 now) const;

private:
    [[nodiscard]] const QByteArray &nominee(qint64 now) const;

    size_t m_instances = 0;
    qint64 m_storedWorkedAt = 0; ///< The last heartbeat with the stored version
    qint64 m_earlierWorkedAt = 0;
    std::array<qint64, 2> m_scoutsFailSince{}; ///< Of the two scouts that have begun to fail last, the later one first
    qint64 m_failingSince = std::numeric_limits<qint64>::max(); ///< Of the first one that could be a scout
    std::vector<QByteArray> m_failing; ///< The paths of those that could be a scout
    std::vector<QByteArray> m_failingMasters;
};

} // namespace nesoi
