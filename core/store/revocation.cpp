// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/revocation.h"

#include "resource/token.h"
#include "store/rotation.h"
#include "store/store.h"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>

namespace nesoi
{

namespace
{

QByteArrayView secretHashOf(const Record &record)
{
    return record.pathKind() == ResourceKind::Token ? secretHashIn(record.body()) : QByteArrayView();
}

bool hasPreviousSecret(const Record &token, QByteArrayView hash)
{
    return std::ranges::any_of(previousSecretsOf(token),
                               [hash](const PreviousSecret &one) { return one.hash == hash; });
}

RecordPointer revocationOfSecret(QByteArrayView hash, const Record &deletion)
{
    const std::optional<ResourcePath> path = ResourcePath::revocation(hash);
    if (!path)
        return {};
    return RecordPointer(
        Record::create(*path, deletion.time, deletion.author, Record::Kind::Tombstone, {}, {}, deletion.client()));
}

/// Returns a token without its secret. It has the next possible version, so it wins against no other write.
RecordPointer withoutSecret(const Record &token)
{
    const bool isLastAuthor = token.author.value == std::numeric_limits<quint64>::max();
    const RecordVersion next = isLastAuthor ? RecordVersion{{token.time.ticks + 1}, {1}}
                                            : RecordVersion{token.time, {token.author.value + 1}};
    return RecordPointer(Record::create(token.path(), next.time, next.author, Record::Kind::Value,
                                        withRevokedSecret(token.body()), {}, "nesoi", token.replaces));
}

/// The state of one call of deriveRevocations().
class RevocationSearch
{
public:
    explicit RevocationSearch(const Store &store)
        : m_store(store)
    {
    }

    void add(const RecordPointer &record);
    [[nodiscard]] std::vector<RecordPointer> finish();

private:
    void compareSuccessors(std::span<const RecordPointer> versions);
    void compareSiblings(std::span<const RecordPointer> versions);
    [[nodiscard]] bool isLateEdit(const Record &version, const Record &earlier) const;
    [[nodiscard]] RecordPointer findRevocation(QByteArrayView hash) const;
    void revoke(QByteArrayView hash, const Record &deletion);
    void revokePreviousSecrets(const Record &token, const Record &successor);

    const Store &m_store;
    std::map<ResourcePath, std::vector<RecordPointer>> m_versions; ///< Of the tokens that were seen.
    std::map<ResourcePath, RecordPointer> m_revocations; ///< Seen or derived ones.
    std::vector<RecordPointer> m_derived;
};

void RevocationSearch::add(const RecordPointer &record)
{
    if (record->pathKind() == ResourceKind::Token)
        m_versions[record->path()].push_back(record);
    if (record->pathKind() != ResourceKind::Revocation)
        return;
    // An overlap may disregard the later of two revocations. That must not undo the earlier one.
    const auto [known, isNew] = m_revocations.emplace(record->path(), record);
    const RecordPointer earlier = isNew ? m_store.findIncludingTombstone(record->path()) : known->second;
    if (earlier && earlier->version() < record->version() && record->fields().isEmpty())
        m_derived.push_back(asFinalRevocation(*record));
}

std::vector<RecordPointer> RevocationSearch::finish()
{
    std::vector<RecordPointer> tokens;
    if (!m_revocations.empty()) { // A revocation does not name its token.
        tokens = m_store.members(ResourcePath::tokens(), {}).records;
        std::erase_if(tokens, [this](const RecordPointer &token) { return m_versions.contains(token->path()); });
    }
    for (auto &[path, versions] : m_versions) {
        for (const RecordPointer &known : {m_store.findIncludingTombstone(path), m_store.firstWithSameSecret(path)}) {
            if (known)
                versions.push_back(known);
        }
        std::ranges::sort(versions, [](const RecordPointer &a, const RecordPointer &b) { return supersedes(*b, *a); });
        compareSuccessors(versions);
        compareSiblings(versions);
        tokens.push_back(versions.back());
    }
    for (const RecordPointer &token : tokens) {
        if (!findRevocation(secretHashOf(*token)))
            continue;
        const RecordPointer successor = withoutSecret(*token);
        revokePreviousSecrets(*token, *successor);
        m_derived.push_back(successor);
    }
    return m_derived;
}

/// Revokes each secret that the next version lacks. versions: of one token, the oldest first.
void RevocationSearch::compareSuccessors(std::span<const RecordPointer> versions)
{
    const Record *earlier = versions.front().data();
    for (const RecordPointer &version : versions.subspan(1)) {
        if (secretHashOf(*version) != secretHashOf(*earlier)) {
            if (version != versions.back() && isLateEdit(*version, *earlier))
                continue;
            if (!hasPreviousSecret(*version, secretHashOf(*earlier)))
                revoke(secretHashOf(*earlier), *version);
        }
        revokePreviousSecrets(*earlier, *version);
        earlier = version.data();
    }
}

/// Revokes the secret of an edit if a deletion has replaced the same version. That version itself may be unknown.
void RevocationSearch::compareSiblings(std::span<const RecordPointer> versions)
{
    std::map<HybridTime, RecordPointer> deletions; // By the time of what they replaced.
    for (const RecordPointer &version : versions) {
        if (version->isTombstone() && version->replaces != HybridTime())
            deletions.emplace(version->replaces, version);
    }
    for (const RecordPointer &version : versions) {
        if (const auto deletion = deletions.find(version->replaces); deletion != deletions.end())
            revoke(secretHashOf(*version), *deletion->second);
    }
}

/// Returns whether a version only continues a secret that was revoked or rotated when the earlier version was written.
/// Such an edit says nothing against the token's new secret, unless it wins.
bool RevocationSearch::isLateEdit(const Record &version, const Record &earlier) const
{
    if (secretHashOf(version).isEmpty())
        return !version.isTombstone();
    const RecordPointer revocation = findRevocation(secretHashOf(version));
    return (revocation && revocation->time <= earlier.time) || hasPreviousSecret(earlier, secretHashOf(version));
}

/// Compat(0.1.0): Any record at the path counts, because a client of such a node can overwrite the tombstone.
RecordPointer RevocationSearch::findRevocation(QByteArrayView hash) const
{
    const std::optional<ResourcePath> path = ResourcePath::revocation(hash);
    if (!path)
        return {};
    const auto found = m_revocations.find(*path);
    return found == m_revocations.end() ? m_store.findIncludingTombstone(*path) : found->second;
}

void RevocationSearch::revoke(QByteArrayView hash, const Record &deletion)
{
    if (const RecordPointer revocation = findRevocation(hash) ? RecordPointer() : revocationOfSecret(hash, deletion)) {
        m_revocations.emplace(revocation->path(), revocation);
        m_derived.push_back(revocation);
    }
}

/// Revokes the previous secrets of a token that its successor does not have as previous ones.
void RevocationSearch::revokePreviousSecrets(const Record &token, const Record &successor)
{
    for (const PreviousSecret &secret : previousSecretsOf(token)) {
        if (!hasPreviousSecret(successor, secret.hash))
            revoke(secret.hash, successor);
    }
}

} // namespace

RecordPointer revocationOf(const Record &token, const Record &deletion)
{
    return revocationOfSecret(secretHashOf(token), deletion);
}

bool isSecretRevoked(const Store &store, const Record &token)
{
    const std::optional<ResourcePath> path = ResourcePath::revocation(secretHashOf(token));
    return path && store.findIncludingTombstone(*path);
}

std::vector<RecordPointer> deriveRevocations(const Store &store, std::span<const RecordPointer> seen)
{
    RevocationSearch search(store);
    for (const RecordPointer &record : seen)
        search.add(record);
    return search.finish();
}

} // namespace nesoi
