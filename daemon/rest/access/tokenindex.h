// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/token.h"
#include "storage/writer.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

namespace nesoi
{

class Jwt;

/// The token that a request was sent with. Null in open mode, in which everybody may do everything.
using TokenPointer = std::shared_ptr<const Token>;

/// Returns whether a client with this token may read the resource at a path.
[[nodiscard]] inline bool mayRead(const TokenPointer &access, QByteArrayView path)
{
    return !access || access->rules.allows(Right::Read, path);
}

[[nodiscard]] inline Person personOf(const TokenPointer &access)
{
    return access ? access->person : Person();
}

[[nodiscard]] inline Problem tokenChanged()
{
    return {503, "token-changed", "The token of this request changed or expired while it waited: send it again."};
}

/// Where keys are fetched: Trust::issuer and Trust::ca.
using KeySource = std::pair<QString, QByteArray>;

/// The tokens with `trust`, and the keys that were fetched for them.
struct TrustedIssuers {
    QHash<QByteArray, TokenPointer> byName;
    std::map<KeySource, SigningKeys> fetched; ///< Has each source after its first attempt, even if that has failed.

    /// Returns the tokens that a JWT can choose: those that match it, except if an earlier one narrows them. They are
    /// ordered by the most claims and then by name, and the first is the default. If none matches, returns the closest
    /// one with its issuer, if there is one.
    [[nodiscard]] std::vector<TokenPointer> findTokens(const Jwt &jwt, qint64 now) const;
    [[nodiscard]] SigningKeys keysOf(const Trust &trust) const;
    [[nodiscard]] std::set<KeySource> sources() const;
    /// Returns a token whose issuer was asked for its keys without a result, or null.
    [[nodiscard]] TokenPointer findTokenWithoutKeys() const;
};

/// The tokens that clients can use at present: those in the Store, and the administrators'.
///
/// Memory: with its record and its account, a token needs 1.6 KB, and 210 bytes for each rule. Each previous secret
/// adds a copy of the token, with 95 bytes for each rule.
///
/// Threads: committed() is called by the thread that writes, the rest can be called from any.
class TokenIndex final : public CommitListener
{
public:
    /// All tokens at one point in time.
    struct Snapshot {
        QHash<QByteArray, TokenPointer> byHash; ///< By Token::hash. Each previous secret has a copy of its token.
        TokenPointer anonymous; ///< Null: requests need a token.
        /// Never null. It is replaced only if its content changes.
        std::shared_ptr<const TrustedIssuers> issuers = std::make_shared<const TrustedIssuers>();
        QHash<QByteArray, QByteArray> formerNames; ///< Of secrets that have ended since the start, by their hashes.
    };

    /// administrators: their tokens, which follow from the keys of the cluster; none: open mode.
    TokenIndex(const Store &store, const QByteArrayList &administrators);

    /// Returns whether everybody may do everything. Never changes.
    [[nodiscard]] bool isOpen() const { return m_isOpen; }
    /// Replaces the tokens of administrators, because the keys of the cluster have changed.
    void setAdministrators(const QByteArrayList &tokens);
    void setFetchedKeys(const std::map<KeySource, SigningKeys> &keys);
    /// Sets the function that is called, under the lock, after a token with `trust` has changed.
    void setTrustListener(std::function<void()> listener);

    /// Returns a number that is different after each change.
    [[nodiscard]] quint64 revision() const { return m_revision.load(std::memory_order_acquire); }
    [[nodiscard]] std::shared_ptr<const Snapshot> snapshot() const;

    void committed(const Commit &commit) override;

private:
    void publish(std::shared_ptr<const Snapshot> snapshot);

    const Store &m_store;
    const bool m_isOpen;
    mutable std::mutex m_mutex; ///< Guards what follows.
    std::shared_ptr<const Snapshot> m_snapshot = std::make_shared<const Snapshot>();
    std::function<void()> m_trustListener;
    std::atomic<quint64> m_revision{0}; ///< Read without the lock.
};

} // namespace nesoi
