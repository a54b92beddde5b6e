// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "tokenclients.h"

#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "resource/token.h"
#include "store/revocation.h"
#include "store/rotation.h"

#include <algorithm>
#include <span>

namespace nesoi::simulation
{

namespace
{

constexpr double meanTokenPause = 8 * second;

/// How a version of a token has a secret.
enum class Hold : quint8 { None, Previous, Own };

Hold holdOf(const Record &version, QByteArrayView hash)
{
    if (secretHashIn(version.body()) == hash)
        return Hold::Own;
    const auto isIt = [hash](const PreviousSecret &secret) { return secret.hash == hash; };
    return std::ranges::any_of(previousSecretsOf(version), isIt) ? Hold::Previous : Hold::None;
}

/// Returns whether a version ends a secret that another one has: it is later, or it deletes what that has replaced.
bool endsSecret(const Record &version, const Record &withSecret, QByteArrayView hash)
{
    const Hold before = holdOf(withSecret, hash);
    const Hold after = holdOf(version, hash);
    const bool isSibling = version.isTombstone() && version.replaces == withSecret.replaces;
    const bool ends = before == Hold::Own ? version.client() != "nesoi" && after == Hold::None
                                          : before == Hold::Previous && after != Hold::Previous;
    return ends && (isSibling || supersedes(version, withSecret));
}

/// Returns a version as its author has written it, because it may arrive without its fields first. A write that the
/// disk has refused may have had the same time and author.
const Record &findOriginal(const Record &stored, std::span<const RecordPointer> writes)
{
    const auto original = std::ranges::find_if(writes, [&stored](const RecordPointer &write) {
        return write->version() == stored.version() && write->body() == stored.body();
    });
    return original == writes.end() ? stored : **original;
}

/// Returns the version with which the node has once stopped to accept a secret, or to accept it for ever if it does so
/// now. It uses no revocation. isMixed: only deletions count, because the node may have been old when a late edit won
/// for a while.
RecordPointer findEndOfSecret(const SimulatedNode &node, std::span<const RecordPointer> writes, const Record &token,
                              QByteArrayView hash, bool isMixed)
{
    const Hold present = holdOf(token, hash);
    bool wasValid = false;
    QByteArrayList newerSecrets; // Of the rows after the last one that shows the secret.
    for (const Row &row : std::span(node.dataFile()).first(node.synced())) {
        if (!row.written || row.written->pathText() != token.pathText())
            continue;
        const Record &original = findOriginal(*row.written, writes);
        const Hold hold = holdOf(original, hash);
        // A revocation that the overlap disregards may arrive before the rotation. And a node that has a rotation
        // without its fields cannot tell whether a version that keeps the new secret also keeps the overlap.
        const auto isKept = [&original](const QByteArray &newer) { return holdOf(original, newer) != Hold::None; };
        const bool isPause = present == Hold::Previous
            && (row.written->client() == "nesoi" || std::ranges::any_of(newerSecrets, isKept));
        if (holdOf(*row.written, hash) != Hold::None) {
            wasValid = true;
            newerSecrets.clear();
        } else if (const QByteArrayView newer = secretHashIn(original.body()); !newer.isEmpty()) {
            newerSecrets.append(newer.toByteArray());
        }
        if (wasValid && hold < present && !isPause && (row.written->isTombstone() || !isMixed))
            return row.written;
    }
    return {};
}

std::optional<QByteArray> revokedButValid(const SimulatedNode &node, const WriteChecker &checker,
                                          const ResourcePath &token, bool isMixed)
{
    const RecordPointer current = node.store().find(token);
    if (!current || secretHashIn(current->body()).isEmpty())
        return {};
    const QByteArray fact = node.name() + " accepts a secret of " + WriteChecker::toText(*current);
    QByteArrayList accepted{secretHashIn(current->body()).toByteArray()};
    for (const PreviousSecret &secret : unrevokedPreviousSecrets(node.store(), *current))
        accepted.append(secret.hash);
    for (const QByteArray &hash : accepted) {
        if (const RecordPointer end = findEndOfSecret(node, checker.writes().at(token.text()), *current, hash, isMixed))
            return fact + " after " + WriteChecker::toText(*end);
    }
    return isSecretRevoked(node.store(), *current) ? std::optional(fact + ", which is revoked") : std::nullopt;
}

} // namespace

TokenClients::TokenClients(Cluster &cluster, quint64 seed)
    : m_cluster(cluster)
    , m_random(seed ^ 0x746f6b656e73)
{
    for (const QByteArrayView name : {"a", "b", "c"})
        m_tokens.push_back(*ResourcePath::tokens().member(name));
}

void TokenClients::start()
{
    m_isRunning = true;
    writeOne();
}

void TokenClients::writeOne()
{
    if (!m_isRunning)
        return;
    std::vector<SimulatedNode *> nodes = m_cluster.live();
    std::erase_if(nodes, [](const SimulatedNode *node) { return !node->isServing(); });
    if (!nodes.empty()) {
        const ResourcePath &token = m_tokens[m_random.below(m_tokens.size())];
        SimulatedNode &node = *nodes[m_random.below(nodes.size())];
        // An upgraded node has not checked its data file until its first batch.
        if (const auto found = isMixed() ? std::nullopt : revokedButValid(node, m_cluster.writeChecker(), token, false))
            m_cluster.writeChecker().violated(*found);
        const bool deletes = m_random.chance(0.4);
        if (deletes)
            node.write(token, std::nullopt);
        if (!deletes || m_random.chance(0.5))
            put(node, token);
        if (m_random.chance(0.4))
            put(*nodes[m_random.below(nodes.size())], token);
    }
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanTokenPause)), [this] { writeOne(); });
}

void TokenClients::put(SimulatedNode &node, const ResourcePath &token)
{
    const QByteArray body = R"({"allow": {}, "name": )" + jsonString(token.name()) + '}';
    WriteRequest request{.document
                         = *parseDocument(token, body, {}, {.newSecret = QByteArray::number(m_random.next())})};
    if (node.level() >= identityLevel && m_random.chance(0.4))
        request.overlap = static_cast<qint64>(m_random.below(3)) * 30'000'000;
    if (!node.isLeaving())
        node.submit(std::move(request));
}

std::optional<QByteArray> TokenClients::trouble() const
{
    for (const ResourcePath &token : m_tokens) {
        if (auto found = troubleWith(token))
            return found;
    }
    return {};
}

std::optional<QByteArray> TokenClients::troubleWith(const ResourcePath &token) const
{
    const auto &all = m_cluster.writeChecker().writes();
    const auto written = all.find(token.text());
    if (written == all.end())
        return {};
    const std::vector<SimulatedNode *> nodes = m_cluster.live();
    const Store &store = nodes.front()->store();
    for (const SimulatedNode *node : nodes) {
        if (auto found = node->level() == oldLevel ? std::nullopt
                                                   : revokedButValid(*node, m_cluster.writeChecker(), token, isMixed()))
            return found;
    }

    const std::vector<RecordPointer> &writes = written->second;
    for (const RecordPointer &write : writes) {
        const QByteArrayView hash = secretHashIn(write->body());
        if (!isSecretRevoked(store, *write))
            continue;
        const RecordPointer revocation = store.findIncludingTombstone(*ResourcePath::revocation(hash));
        const auto isReason = [&](const RecordPointer &other) {
            // A rotation that arrives without its fields causes a revocation, which nodes then disregard.
            return (other->version() == revocation->version() && holdOf(*other, hash) == Hold::Previous)
                || std::ranges::any_of(writes,
                                       [&](const RecordPointer &same) { return endsSecret(*other, *same, hash); });
        };
        if (std::ranges::none_of(writes, isReason))
            return "the secret of " + WriteChecker::toText(*write) + " is revoked without a reason";
    }
    return {};
}

} // namespace nesoi::simulation
