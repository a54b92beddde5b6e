// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "tokenclients.h"

#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "resource/token.h"
#include "store/revocation.h"

#include <algorithm>
#include <span>

namespace nesoi::simulation
{

namespace
{

constexpr double meanTokenPause = 8 * second;

bool haveSameSecret(const Record &left, const Record &right)
{
    return secretHashIn(left.body()) == secretHashIn(right.body());
}

/// Returns whether a version ends a secret that this one has: it is later, or it deletes what this one has replaced.
bool endsSecret(const Record &version, const Record &withSecret)
{
    const bool isSibling = version.isTombstone() && version.replaces == withSecret.replaces;
    return !haveSameSecret(version, withSecret) && (isSibling || supersedes(version, withSecret));
}

/// Returns the version with which the node has once stopped to accept the secret of a token. It uses no revocation.
/// isMixed: only deletions count, because the node may have been old when a late edit won for a while.
RecordPointer findEndOfSecret(const SimulatedNode &node, const Record &token, bool isMixed)
{
    bool wasValid = false;
    for (const Row &row : std::span(node.dataFile()).first(node.synced())) {
        if (!row.written || row.written->pathText() != token.pathText())
            continue;
        if (haveSameSecret(*row.written, token))
            wasValid = true;
        else if (wasValid && (row.written->isTombstone() || !isMixed))
            return row.written;
    }
    return {};
}

std::optional<QByteArray> revokedButValid(const SimulatedNode &node, const ResourcePath &token, bool isMixed)
{
    const RecordPointer current = node.store().find(token);
    if (!current || secretHashIn(current->body()).isEmpty())
        return {};
    const QByteArray fact = node.name() + " accepts the secret of " + WriteChecker::toText(*current);
    if (const RecordPointer end = findEndOfSecret(node, *current, isMixed))
        return fact + " after " + WriteChecker::toText(*end);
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
        if (const auto found = isMixed() ? std::nullopt : revokedButValid(node, token, false))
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
    if (!node.isLeaving())
        node.submit({.document = *parseDocument(token, body, {}, {.newSecret = QByteArray::number(m_random.next())})});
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
        if (auto found = node->level() == oldLevel ? std::nullopt : revokedButValid(*node, token, isMixed()))
            return found;
    }

    const std::vector<RecordPointer> &writes = written->second;
    for (const RecordPointer &write : writes) {
        const auto isEnded = [&](const RecordPointer &same) {
            return haveSameSecret(*same, *write) && std::ranges::any_of(writes, [&](const RecordPointer &other) {
                       return other->client() != "nesoi" && endsSecret(*other, *same);
                   });
        };
        if (isSecretRevoked(store, *write) && std::ranges::none_of(writes, isEnded))
            return "the secret of " + WriteChecker::toText(*write) + " is revoked without a reason";
    }
    return {};
}

} // namespace nesoi::simulation
