// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/tokenindex.h"

#include "logging.h"
#include "rest/access/jwt.h"
#include "store/rotation.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

namespace
{

constexpr char administrator[] = "admin";
constexpr qsizetype maxFormerNames = 10'000;
constexpr size_t maxTokensOfJwt = 32;

bool concernsTokens(const Change &change)
{
    return change.after->traits().needsClusterKey && change.after->pathKind() != ResourceKind::SecretVersion
        && change.kind != Change::Kind::Stale;
}

/// token: null to remove it.
void setTrustingToken(TokenIndex::Snapshot &tokens, const QByteArray &name, const TokenPointer &token)
{
    auto issuers = std::make_shared<TrustedIssuers>(*tokens.issuers);
    if (token)
        issuers->byName.insert(name, token);
    else
        issuers->byName.remove(name);
    tokens.issuers = std::move(issuers);
}

void remove(TokenIndex::Snapshot &tokens, const QByteArray &name)
{
    if (name == anonymousToken)
        tokens.anonymous.reset();
    if (tokens.issuers->byName.contains(name))
        setTrustingToken(tokens, name, nullptr);
    if (tokens.formerNames.size() >= maxFormerNames)
        tokens.formerNames.clear();
    tokens.byHash.removeIf([&](std::pair<const QByteArray &, TokenPointer &> entry) {
        if (entry.second->name == name)
            tokens.formerNames.insert(entry.first, name);
        return entry.second->name == name;
    });
}

/// record: the current one of the token in the store.
void add(TokenIndex::Snapshot &tokens, const Store &store, const Record &record)
{
    const TokenPointer token = store.accountOf(record.name()).token;
    if (isRevokedToken(record.body())) {
        qCWarning(lcAccess,
                  "The token %s has no valid secret, because it was changed on one node and deleted or created on "
                  "another one. Delete it, or write it again to get a new secret.",
                  record.name().toByteArray().constData());
    } else if (!token) {
        qCWarning(lcAccess,
                  "The token %s has a restriction that this release does not know, so it is not valid on this node. "
                  "Upgrade this node.",
                  record.name().toByteArray().constData());
    } else if (token->name == anonymousToken) {
        tokens.anonymous = token;
    } else if (token->trust) {
        setTrustingToken(tokens, token->name, token);
    } else if (!token->hash.isEmpty()) {
        tokens.byHash.insert(token->hash, token);
        for (const PreviousSecret &secret : unrevokedPreviousSecrets(store, record)) {
            Token previous = *token;
            previous.hash = QByteArray::fromHex(secret.hash);
            previous.expires = std::min(token->expires, secret.until);
            tokens.byHash.insert(previous.hash, std::make_shared<const Token>(previous));
        }
    }
}

/// Returns the name of the token that a record changes, or an empty text.
QByteArray changedTokenName(const TokenIndex::Snapshot &tokens, const Record &record)
{
    const QByteArrayView name = record.name();
    if (record.pathKind() != ResourceKind::Revocation)
        return record.pathKind() == ResourceKind::Token ? name.toByteArray() : QByteArray();
    const QByteArray hash = QByteArray::fromHex(name.sliced(name.lastIndexOf('.') + 1).toByteArray());
    const TokenPointer token = tokens.byHash.value(hash);
    return token && token->name != administrator ? token->name : QByteArray();
}

} // namespace

std::vector<TokenPointer> TrustedIssuers::findTokens(const Jwt &jwt, qint64 now) const
{
    std::map<std::tuple<bool, bool, bool, qsizetype, QByteArray>, TokenPointer> ranked;
    const QString issuer = jwt.issuer();
    for (const TokenPointer &token : byName) {
        const Trust &trust = token->trust.value();
        if (trust.issuer != issuer || token->expires <= now)
            continue;
        const auto wrong = trust.findWrongClaim(jwt.claims());
        const bool isForOthers = wrong && findClaim(jwt.claims(), *wrong).isUndefined();
        const std::tuple rank(!trust.isAudienceOf(jwt.claims()), wrong.has_value(), isForOthers, -trust.claims.size(),
                              token->name);
        ranked.emplace(rank, token);
    }
    std::vector<TokenPointer> found;
    for (auto next = ranked.begin(); next != ranked.end() && found.size() < maxTokensOfJwt; ++next) {
        const bool matches = !std::get<0>(next->first) && !std::get<1>(next->first);
        const auto narrowsIt
            = [&](const auto &earlier) { return earlier.second->trust.value().narrows(next->second->trust.value()); };
        if (found.empty() || (matches && std::none_of(ranked.begin(), next, narrowsIt)))
            found.push_back(next->second);
    }
    return found;
}

SigningKeys TrustedIssuers::keysOf(const Trust &trust) const
{
    const auto found = trust.keys.isEmpty() ? fetched.find({trust.issuer, trust.ca}) : fetched.end();
    return found == fetched.end() ? trust.keys : found->second;
}

std::set<KeySource> TrustedIssuers::sources() const
{
    std::set<KeySource> all;
    for (const TokenPointer &token : byName) {
        if (const Trust &trust = token->trust.value(); trust.keys.isEmpty())
            all.emplace(trust.issuer, trust.ca);
    }
    return all;
}

TokenPointer TrustedIssuers::findTokenWithoutKeys() const
{
    if (std::ranges::none_of(fetched, [](const auto &source) { return source.second.isEmpty(); }))
        return {};
    for (const TokenPointer &token : byName) {
        if (const Trust &trust = token->trust.value();
            fetched.contains({trust.issuer, trust.ca}) && keysOf(trust).isEmpty())
            return token;
    }
    return {};
}

TokenIndex::TokenIndex(const Store &store, const QByteArrayList &administrators)
    : m_store(store)
    , m_isOpen(administrators.isEmpty())
{
    auto tokens = std::make_shared<Snapshot>();
    for (const RecordPointer &record : store.members(ResourcePath::tokens(), {}).records)
        add(*tokens, store, *record);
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
    publish(std::move(changed));
}

void TokenIndex::setFetchedKeys(const std::map<KeySource, SigningKeys> &keys)
{
    const std::lock_guard lock(m_mutex);
    auto changed = std::make_shared<Snapshot>(*m_snapshot);
    changed->issuers = std::make_shared<const TrustedIssuers>(TrustedIssuers{changed->issuers->byName, keys});
    publish(std::move(changed));
}

void TokenIndex::setTrustListener(std::function<void()> listener)
{
    const std::lock_guard lock(m_mutex);
    m_trustListener = std::move(listener);
}

std::shared_ptr<const TokenIndex::Snapshot> TokenIndex::snapshot() const
{
    const std::lock_guard lock(m_mutex);
    return m_snapshot;
}

void TokenIndex::committed(const Commit &commit)
{
    if (std::ranges::none_of(commit.changes, concernsTokens))
        return;
    const std::lock_guard lock(m_mutex);
    std::set<QByteArray> names;
    for (const Change &change : commit.changes) {
        if (concernsTokens(change))
            names.insert(changedTokenName(*m_snapshot, *change.after));
    }
    names.erase(QByteArray());
    auto changed = std::make_shared<Snapshot>(*m_snapshot);
    for (const QByteArray &name : names) {
        remove(*changed, name);
        if (const RecordPointer record = m_store.find(*ResourcePath::tokens().member(name)))
            add(*changed, m_store, *record);
    }
    const bool changesTrust = changed->issuers != m_snapshot->issuers;
    publish(std::move(changed));
    if (changesTrust && m_trustListener)
        m_trustListener();
}

void TokenIndex::publish(std::shared_ptr<const Snapshot> snapshot)
{
    m_snapshot = std::move(snapshot);
    m_revision.fetch_add(1, std::memory_order_release);
}

} // namespace nesoi
