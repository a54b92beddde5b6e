// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace nesoi
{

struct Token;

/// Returns the name of the account for which a record counts: that of its client, unless its fields name another one.
[[nodiscard]] QByteArrayView ownerOf(const Record &record);
/// Returns whether one record can replace the other without a change of any account.
[[nodiscard]] bool countTheSame(const Record &one, const Record &other);

/// What a Store knows about one writer: a token, "admin", "nesoi", or the address of a client in open mode.
struct Account {
    QByteArray name{};
    qint64 bytes = 0; ///< The part of Store::Size::stored that counts for it.
    qint64 tombstoneBytes = 0; ///< The part of `bytes` that its tombstones use.
    bool isOfToken = false; ///< There is a token with this name, or there was one.
    std::shared_ptr<const Token> token{}; ///< Null if it is deleted or revoked, or this node does not understand it.

    [[nodiscard]] qint64 quota() const; ///< In bytes; 0 if it has none.
    [[nodiscard]] bool isOfAdministrator() const;
};

/// The accounts of all records in a Store, which locks it. Each token is parsed once, when its record arrives.
class Accounts
{
public:
    /// Counts a record in place of another one with the same path. Either may be null.
    void replace(const Record *before, const Record *after);

    /// Returns an empty account if nothing is known about the name.
    [[nodiscard]] Account find(QByteArrayView name) const;
    [[nodiscard]] std::vector<Account> all() const; ///< Ordered by name.

private:
    /// Calls a function with the account of a name, and keeps only accounts that are not empty.
    template <typename Change>
    void update(QByteArrayView name, Change change);
    void count(const Record &record, qint64 sign);

    std::map<QByteArray, Account, std::less<>> m_accounts;
};

} // namespace nesoi
