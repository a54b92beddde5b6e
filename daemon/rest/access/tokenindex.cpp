// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/tokenindex.h"

#include "logging.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr char administrator[] = "admin";

bool isToken(const Change &change)
{
    return change.after->pathKind() == ResourcePath::Kind::Token && change.isVisible();
}

void remove(TokenIndex::Snapshot &tokens, const QByteArray &name)
{
    if (name == anonymousToken)
        tokens.anonymous.reset();
    else
        tokens.byHash.removeIf(
            [&name](std::pair<const QByteArray &, TokenPointer &> entry) { return entry.second->name == name; });
}

void add(TokenIndex::Snapshot &tokens, const Record &record)
{
    const auto token = parseToken(record.body());
    if (!token) {
        qCWarning(lcAccess,
                  "The token %s has a restriction that this release does not know, so it is not valid on this node. "
                  "Upgrade this node.",
                  record.name().toByteArray().constData());
        return;
    }
    if (token->isRevoked)
        qCWarning(lcAccess,
                  "The token %s has no valid secret, because it was changed on one node and deleted or created on "
                  "another one. Delete it, or write it again to get a new secret.",
                  record.name().toByteArray().constData());
    const auto pointer = std::make_shared<const Token>(*token);
    if (token->name == anonymousToken)
        tokens.anonymous = pointer;
    else if (!token->hash.isEmpty())
        tokens.byHash.insert(token->hash, pointer);
}

} // namespace

TokenIndex::TokenIndex(const Store &store, const QByteArrayList &administrators)
    : m_isOpen(administrators.isEmpty())
{
    auto tokens = std::make_shared<Snapshot>();
    for (const RecordPointer &record : store.members(ResourcePath::tokens(), {}).records)
        add(*tokens, *record);
    m_snapshot = std::move(tokens);
    setAdministrators(administrators);
}

void TokenIndex::setAdministrators(const QByteArrayList &tokens)
{
    const std::lock_guard lock(m_mutex);
    auto changed = std::make_shared<Snapshot>(*m_snapshot);
    remove(*changed, administrator);
    for (const QByteArray &token : tokens) {
        const Token access{.name = administrator, .rules = AccessRules::everything(), .hash = hashOf(token)};
        changed->byHash.insert(access.hash, std::make_shared<const Token>(access));
    }
    m_snapshot = std::move(changed);
    m_revision.fetch_add(1, std::memory_order_release);
}

std::shared_ptr<const TokenIndex::Snapshot> TokenIndex::snapshot() const
{
    const std::lock_guard lock(m_mutex);
    return m_snapshot;
}

void TokenIndex::committed(const Commit &commit)
{
    if (std::ranges::none_of(commit.changes, isToken))
        return;
    const std::lock_guard lock(m_mutex);
    auto changed = std::make_shared<Snapshot>(*m_snapshot);
    for (const Change &change : commit.changes) {
        if (!isToken(change))
            continue;
        remove(*changed, change.after->name().toByteArray());
        if (!change.after->isTombstone())
            add(*changed, *change.after);
    }
    m_snapshot = std::move(changed);
    m_revision.fetch_add(1, std::memory_order_release);
}

} // namespace nesoi
