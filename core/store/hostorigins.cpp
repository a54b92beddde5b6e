// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/hostorigins.h"

#include "resource/serviceendpoint.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qsizetype maxOriginEndpointsSize = 1024;
constexpr qint64 maxRestartGapUs = 5LL * 60 * 1'000'000;

HostOrigin originIn(const Record &host)
{
    const QByteArrayView endpoints = endpointsTextOf(host.body());
    return {host.changedAt, host.changedAt,
            endpoints.size() <= maxOriginEndpointsSize ? endpoints.toByteArray() : QByteArray()};
}

} // namespace

void HostOrigins::note(const Record &seen, const Record &current)
{
    HostOrigin origin = of(current);
    const HostOrigin other = originIn(seen);
    origin.registeredAt = std::min(origin.registeredAt, other.registeredAt);
    const bool hasSameEndpoints = other.endpoints == origin.endpoints;
    const bool wasGone
        = current.isTombstone() && seen.changedAt.toMicroseconds() - current.time.toMicroseconds() > maxRestartGapUs;
    if (!seen.isTombstone() && supersedes(seen, current) && (wasGone || !hasSameEndpoints))
        origin = {origin.registeredAt, other.endpointsAt, other.endpoints, true};
    else if (hasSameEndpoints && !origin.hasMoved)
        origin.endpointsAt = std::min(origin.endpointsAt, other.endpointsAt);
    if (!supersedes(seen, current) && origin != of(current))
        ++m_corrections;
    if (!(supersedes(seen, current) ? seen : current).isTombstone())
        origin.endpoints = QByteArray(); // They are those of the current record.
    m_origins.insert(seen.path(), origin);
}

HostOrigin HostOrigins::of(const Record &current) const
{
    const auto found = m_origins.constFind(current.path());
    if (found == m_origins.constEnd())
        return originIn(current);
    HostOrigin origin = *found;
    if (!current.isTombstone())
        origin.endpoints = originIn(current).endpoints;
    return origin;
}

} // namespace nesoi
