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
#include <memory>
#include <mutex>

namespace nesoi
{

/// The token that a request was sent with. Null in open mode, in which everybody may do everything.
using TokenPointer = std::shared_ptr<const Token>;

/// Returns whether a client with this token may read the resource at a path.
[[nodiscard]] inline bool mayRead(const TokenPointer &access, QByteArrayView path)
{
    return !access || access->rules.allows(Right::Read, path);
}

/// The tokens that clients can use at present: those in the Store, and the administrators'.
///
/// Threads: committed() is called by the thread that writes, the rest can be called from any.
class TokenIndex final : public CommitListener
{
public:
    /// All tokens at one point in time.
    struct Snapshot {
        QHash<QByteArray, TokenPointer> byHash; ///< By Token::hash.
        TokenPointer anonymous; ///< Null: requests need a token.
    };

    /// administrators: their tokens, which follow from the keys of the cluster; none: open mode.
    TokenIndex(const Store &store, const QByteArrayList &administrators);

    /// Returns whether everybody may do everything. Never changes.
    [[nodiscard]] bool isOpen() const { return m_isOpen; }
    /// Replaces the tokens of administrators, because the keys of the cluster have changed.
    void setAdministrators(const QByteArrayList &tokens);

    /// Returns a number that is different after each change.
    [[nodiscard]] quint64 revision() const { return m_revision.load(std::memory_order_acquire); }
    [[nodiscard]] std::shared_ptr<const Snapshot> snapshot() const;

    void committed(const Commit &commit) override;

private:
    const bool m_isOpen;
    mutable std::mutex m_mutex; ///< Guards what follows.
    std::shared_ptr<const Snapshot> m_snapshot = std::make_shared<const Snapshot>();
    std::atomic<quint64> m_revision{0}; ///< Read without the lock.
};

} // namespace nesoi
