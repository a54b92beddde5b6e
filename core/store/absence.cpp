// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/absence.h"

#include "resource/statusrecords.h"
#include "resource/token.h"
#include "store/expiryindex.h"
#include "store/rotation.h"

#include <algorithm>

namespace nesoi
{

const char *findTokenRefusal(const Store &store, const Record &host)
{
    const auto path = ResourcePath::tokens().member(tokenNameOf(host.client()));
    const RecordPointer record = path ? store.findIncludingTombstone(*path) : RecordPointer();
    if (!record)
        return nullptr;
    const qint64 expiry = endOfTtl(host);
    const bool wasInForce = record->time.toMicroseconds() <= expiry;
    const auto token = store.accountOf(path->name()).token;
    if (!token)
        return wasInForce ? "revoked" : nullptr;
    if (token->expires <= expiry)
        return "expired";
    if (wasInForce && !token->rules.usesClaims() && !token->rules.allows(Right::Write, host.pathText()))
        return "unauthorized";
    const RecordPointer rotation = store.firstWithSameSecret(*path);
    HybridTime endOfOldSecrets = rotation ? rotation->time : HybridTime();
    for (const PreviousSecret &secret : previousSecretsOf(*record))
        endOfOldSecrets = std::max(endOfOldSecrets, HybridTime::fromMicroseconds(secret.until));
    return host.updatedAt() < endOfOldSecrets && endOfOldSecrets.toMicroseconds() <= expiry ? "rotated" : nullptr;
}

bool isNewerThanHost(const Record &report, const RecordPointer &host)
{
    if (!host || host->isTombstone())
        return !host || host->replaces < report.time;
    // A state may have crossed the first heartbeat. But a node's restart counts as a keep-alive, and ends no failure.
    const InstanceState state = stateOfHealthReport(report.body());
    return (state == InstanceState::Unhealthy || hasExited(state) ? host->time : host->updatedAt()) < report.time;
}

} // namespace nesoi
