// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"
#include "store/writerequest.h"

#include <map>

namespace nesoi
{

/// Writes of policies and tokens that are not stored yet. It describes what they weaken together
/// (docs/reference/policies.md#lost-protection).
class ProtectionChanges
{
public:
    using Texts = std::map<QByteArray, QByteArray>; ///< By name. A deletion has an empty text.

    /// Returns false for a write that changes neither a policy nor the rules of a token.
    bool add(const WriteRequest &write);

    /// Returns sentences that say which protection is lost, and whose permissions grow as a side effect. now: in
    /// microseconds since 1970.
    [[nodiscard]] ApiWarnings describeLosses(const Store &store, qint64 now) const;
    /// Returns a sentence for each token that gets more permissions itself.
    [[nodiscard]] ApiWarnings describeWiderTokens(const Store &store) const;

private:
    Texts m_policies;
    Texts m_tokens;
};

} // namespace nesoi
