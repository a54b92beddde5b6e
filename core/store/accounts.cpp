// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/accounts.h"

#include "resource/token.h"
#include "store/recordfields.h"
#include "store/store.h"

#include <utility>

namespace nesoi
{

namespace
{

std::shared_ptr<const Token> parseValidToken(const Record &record)
{
    std::optional<Token> token = record.isTombstone() ? std::nullopt : parseToken(record.body());
    return token && !token->isRevoked ? std::make_shared<const Token>(*std::move(token)) : nullptr;
}

} // namespace

QByteArrayView ownerOf(const Record &record)
{
    const QByteArrayView named = record.fields().isEmpty() ? QByteArrayView() : ownerIn(record.fields());
    return named.isEmpty() ? tokenNameOf(record.client()) : named;
}

bool countTheSame(const Record &one, const Record &other)
{
    const bool hasSameWriter = one.client() == other.client() && one.fields().isEmpty() && other.fields().isEmpty();
    return storedSizeOf(one) == storedSizeOf(other) && one.kind == other.kind
        && (hasSameWriter || ownerOf(one) == ownerOf(other));
}

bool Account::isOfAdministrator() const
{
    return name == "admin" || (token && token->rules.areOfAdministrator());
}

qint64 Account::quota() const
{
    return token ? token->quota : 0;
}

template <typename Change>
void Accounts::update(QByteArrayView name, Change change)
{
    auto found = m_accounts.find(name);
    if (found == m_accounts.end()) {
        const QByteArray key = name.toByteArray();
        found = m_accounts.emplace(key, Account{.name = key}).first;
    }
    change(found->second);
    if (found->second.bytes == 0 && !found->second.isOfToken)
        m_accounts.erase(found);
}

void Accounts::replace(const Record *before, const Record *after)
{
    if (const Record *any = after ? after : before; any->pathKind() == ResourceKind::Token) {
        update(any->name(), [after](Account &account) {
            account.isOfToken = after != nullptr;
            account.token = after ? parseValidToken(*after) : nullptr;
        });
    }
    // Heartbeats and most other writes need no look-up.
    if (before && after && countTheSame(*before, *after))
        return;
    if (after)
        count(*after, +1);
    if (before)
        count(*before, -1);
}

Account Accounts::find(QByteArrayView name) const
{
    const auto found = m_accounts.find(name);
    return found == m_accounts.end() ? Account{.name = name.toByteArray()} : found->second;
}

std::vector<Account> Accounts::all() const
{
    std::vector<Account> accounts;
    accounts.reserve(m_accounts.size());
    for (const auto &[name, account] : m_accounts)
        accounts.push_back(account);
    return accounts;
}

void Accounts::count(const Record &record, qint64 sign)
{
    update(ownerOf(record), [&](Account &account) {
        account.bytes += sign * storedSizeOf(record);
        account.tombstoneBytes += record.isTombstone() ? sign * storedSizeOf(record) : 0;
    });
}

} // namespace nesoi
