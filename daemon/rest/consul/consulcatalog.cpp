// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulcatalog.h"

#include "common/values/jsonsyntax.h"
#include "resource/canonicaljson.h"
#include "store/hash128.h"

#include <algorithm>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

using ConsulTable = HostTable<ConsulInstance>;

/// The instances that a query selects from a snapshot, chunk by chunk.
class ConsulSelection
{
public:
    using Row = ConsulTable::Row;
    using Form = ConsulInstance::Form;
    using enum ConsulQuery::Endpoint;

    /// restriction: the client's token, or null if it may read all rows.
    ConsulSelection(ConsulQuery query, TokenPointer restriction, ConsulTable::SnapshotPointer table)
        : m_query(std::move(query))
        , m_restriction(std::move(restriction))
        , m_table(std::move(table))
        , m_chunks(m_table->chunks)
    {
        if (!m_query.isOfNode())
            return;
        const QByteArray &node = m_query.argument;
        m_chunks
            = {std::ranges::partition_point(m_chunks, [&](const auto &one) { return one->rows.back().host < node; }),
               std::ranges::partition_point(m_chunks, [&](const auto &one) { return one->rows[0].host <= node; })};
    }

    [[nodiscard]] const ConsulQuery &query() const { return m_query; }
    [[nodiscard]] size_t chunks() const { return m_chunks.size(); }
    [[nodiscard]] const Row &firstRowOf(size_t chunk) const { return m_chunks[chunk]->rows.front(); }
    /// Returns a number that is the same as long as rowsOf() is.
    [[nodiscard]] quint64 idOf(size_t chunk) const { return 2 * m_chunks[chunk]->serial + continuesNode(chunk); }

    [[nodiscard]] std::vector<const Row *> rowsOf(size_t chunk) const
    {
        std::vector<const Row *> rows;
        // Hosts of several services with the same name are one node. It has the address of the first one.
        const Row *previous = continuesNode(chunk) ? &firstRowOf(chunk) : nullptr;
        for (const Row &row : m_chunks[chunk]->rows) {
            if (isSelected(row) && (m_query.endpoint != Nodes || !previous || previous->host != row.host))
                previous = rows.emplace_back(&row);
        }
        return rows;
    }

    [[nodiscard]] Form form() const
    {
        switch (m_query.endpoint) {
        case ServiceHealth:
            return Form::HealthEntry;
        case Service:
            return Form::CatalogEntry;
        case Nodes:
            return Form::Node;
        case Node:
            return Form::Service;
        default:
            return Form::Check;
        }
    }

private:
    [[nodiscard]] bool hasTags(const Row &row) const
    {
        return std::ranges::all_of(m_query.tags, [&row](const QByteArray &tag) {
            return std::ranges::any_of(
                row.value.tags(), [&tag](const QByteArray &own) { return own.compare(tag, Qt::CaseInsensitive) == 0; });
        });
    }

    [[nodiscard]] bool isSelected(const Row &row) const
    {
        if (row.state.hasMaintenance || (m_restriction && !mayRead(m_restriction, row.path())))
            return false;
        switch (m_query.endpoint) {
        case ServiceHealth:
            return (row.state.isAlive || !m_query.onlyPassing) && hasTags(row);
        case Service:
            return hasTags(row);
        case ChecksInState:
            return m_query.argument == "any" || m_query.argument == (row.state.isAlive ? "passing" : "critical");
        default:
            return !m_query.isOfNode() || row.host == m_query.argument;
        }
    }

    /// Returns whether an earlier chunk has given the list of nodes the one with which this chunk begins.
    [[nodiscard]] bool continuesNode(size_t chunk) const
    {
        if (m_query.endpoint != Nodes)
            return false;
        const QByteArray &node = firstRowOf(chunk).host;
        while (chunk-- > 0) {
            const std::vector<Row> &rows = m_chunks[chunk]->rows;
            const auto last = std::find_if(rows.rbegin(), rows.rend(),
                                           [&](const Row &row) { return row.host != node || isSelected(row); });
            if (last != rows.rend())
                return last->host == node;
        }
        return false;
    }

    ConsulQuery m_query;
    TokenPointer m_restriction;
    ConsulTable::SnapshotPointer m_table;
    std::span<const std::shared_ptr<const ConsulTable::Chunk>> m_chunks; ///< Those of m_table that may match.
};

/// Prints a selection as a JSON array. The texts of the chunks of a large one are cached, and shared by all clients.
class ConsulListSource : public BodySource
{
public:
    ConsulListSource(ConsulCache &cache, QByteArray key, ConsulSelection selection)
        : m_cache(cache)
        , m_key(std::move(key))
        , m_selection(std::move(selection))
    {
    }

    State read(QByteArray &part) override
    {
        constexpr size_t chunksAtOnce = 16;
        const qsizetype begin = part.size();
        const size_t end = std::min(m_next + chunksAtOnce, m_selection.chunks());
        while (m_next < end && part.size() - begin < partSize)
            part.append(textOf(m_next++));
        if (part.size() > begin && std::exchange(m_isEmpty, false))
            part[begin] = '[';
        if (m_next < m_selection.chunks())
            return State::More;
        const bool isPretty = m_selection.query().isPretty;
        part.append(m_isEmpty ? "[" : isPretty ? "\n" : "").append(isPretty ? "]\n" : "]");
        return State::Complete;
    }

private:
    [[nodiscard]] QByteArray textOf(size_t chunk) const
    {
        constexpr size_t maxUncachedChunks = 4;
        if (m_selection.chunks() <= maxUncachedChunks)
            return print(chunk);
        // With this key, the text of a changed chunk replaces the previous one.
        const QByteArray key = m_selection.firstRowOf(chunk).path() + '\n' + m_key;
        ConsulCache::Entry entry = m_cache.find(key);
        if (const QByteArray state = QByteArray::number(m_selection.idOf(chunk)); entry.state != state) {
            entry = {state, {.body = print(chunk)}};
            entry.answer.body.squeeze();
            m_cache.insert(key, entry);
        }
        return entry.answer.body;
    }

    /// Returns the elements, each with a comma in front.
    [[nodiscard]] QByteArray print(size_t chunk) const
    {
        QByteArray out;
        for (const ConsulSelection::Row *row : m_selection.rowsOf(chunk)) {
            const qsizetype begin = out.append(',').size();
            row->value.print(out, m_selection.form(), row->state.isAlive);
            if (m_selection.query().isPretty) {
                const std::string indented = indentJson(asStd(QByteArrayView(out).sliced(begin)), 1);
                out.truncate(begin);
                out.append("\n  ").append(QByteArrayView(indented));
            }
        }
        return out;
    }

    ConsulCache &m_cache;
    const QByteArray m_key;
    const ConsulSelection m_selection;
    size_t m_next = 0; ///< The next chunk.
    bool m_isEmpty = true; ///< No element was printed yet.
};

void sortConsulTags(QByteArrayList &tags)
{
    std::sort(tags.begin(), tags.end());
    tags.erase(std::unique(tags.begin(), tags.end()), tags.end());
}

ConsulCache::Digest digestServices(const std::vector<const ConsulSelection::Row *> &rows)
{
    ConsulCache::Digest digest;
    const ConsulSelection::Row *previous = nullptr;
    for (const ConsulSelection::Row *row : rows) {
        if (!previous || previous->service != row->service)
            digest.services.emplaceBack(row->service, row->value.tags());
        else if (previous->value.tags() != row->value.tags())
            digest.services.last().second.append(row->value.tags());
        previous = row;
    }
    for (auto &[service, tags] : digest.services) {
        sortConsulTags(tags);
        tags.squeeze();
        Hash128 hash;
        hash.absorb(service);
        digest.bytes += qsizetype(sizeof digest.services[0]) + service.size();
        for (const QByteArray &tag : std::as_const(tags)) {
            hash.absorb(tag);
            digest.bytes += qsizetype(sizeof tag) + tag.size();
        }
        digest.hash += hash.low;
    }
    return digest;
}

ConsulCache::Digest digestChunk(const ConsulSelection &selection, size_t chunk)
{
    constexpr qsizetype costOfIndenting = 4;
    const std::vector<const ConsulSelection::Row *> rows = selection.rowsOf(chunk);
    if (selection.query().endpoint == ConsulQuery::Endpoint::Services)
        return digestServices(rows);
    ConsulCache::Digest digest;
    for (const ConsulSelection::Row *row : rows) {
        digest.hash += row->value.hash(selection.form(), row->state.isAlive);
        digest.bytes += row->value.estimateSize(selection.form()) * (selection.query().isPretty ? costOfIndenting : 1);
    }
    return digest;
}

/// Replaces the digests by those of the selection, and looks only at new chunks. Returns their sum, or nothing if there
/// are too many for one call.
std::optional<ConsulCache::Digest> updateDigests(const ConsulSelection &selection,
                                                 QHash<quint64, ConsulCache::Digest> &digests)
{
    qsizetype chunksLeft = 64;
    const auto known = std::exchange(digests, {});
    digests.reserve(qsizetype(selection.chunks()));
    ConsulCache::Digest sum;
    for (size_t chunk = 0; chunk < selection.chunks(); ++chunk) {
        const quint64 id = selection.idOf(chunk);
        const auto found = known.find(id);
        if (found == known.end() && --chunksLeft < 0)
            continue;
        const auto &digest = *digests.insert(id, found == known.end() ? digestChunk(selection, chunk) : *found);
        sum.hash += digest.hash;
        sum.bytes += digest.bytes;
    }
    return chunksLeft < 0 ? std::nullopt : std::optional(sum);
}

/// Returns each service with the tags of all its instances.
QByteArray printConsulServices(const ConsulSelection &selection, const QHash<quint64, ConsulCache::Digest> &digests)
{
    QList<std::pair<QByteArray, QByteArrayList>> services;
    for (size_t chunk = 0; chunk < selection.chunks(); ++chunk) {
        for (const auto &service : digests.find(selection.idOf(chunk))->services) {
            if (services.isEmpty() || services.last().first != service.first)
                services.append(service);
            else
                services.last().second.append(service.second);
        }
    }
    QByteArray out = "{";
    for (auto &[service, tags] : services) {
        sortConsulTags(tags);
        out.append(out.size() > 1 ? "," : "").append(jsonString(service)).append(':').append(printConsulTags(tags));
    }
    return out.append('}');
}

QByteArray printNodeWithServices(const ConsulSelection &selection)
{
    QByteArray out;
    for (size_t chunk = 0; chunk < selection.chunks(); ++chunk) {
        for (const ConsulSelection::Row *row : selection.rowsOf(chunk)) {
            if (out.isEmpty()) {
                row->value.print(out.append(R"({"Node":)"), ConsulInstance::Form::Node, row->state.isAlive);
                out.append(R"(,"Services":{)");
            } else {
                out.append(',');
            }
            row->value.print(out, ConsulInstance::Form::Service, row->state.isAlive);
        }
    }
    return out.isEmpty() ? QByteArray("null") : out.append("}}");
}

/// Returns an answer without a body if the list must be sent in parts.
ConsulAnswer makeCatalogAnswer(ConsulCache &cache, const QByteArray &key, const ConsulSelection &selection,
                               const ConsulCache::Entry &entry, const ConsulCache::Digest &sum)
{
    const ConsulQuery &query = selection.query();
    if (query.endpoint == ConsulQuery::Endpoint::Services)
        return finishConsulAnswer(query, consulAnswerOf(printConsulServices(selection, entry.digests)));
    if (query.endpoint == ConsulQuery::Endpoint::Node)
        return finishConsulAnswer(query, consulAnswerOf(printNodeWithServices(selection)));
    ConsulAnswer answer{.hash = sum.hash};
    if (sum.bytes > maxWholeConsulBytes)
        return answer;
    answer.body.reserve(sum.bytes);
    ConsulListSource source(cache, key, selection);
    while (source.read(answer.body) == BodySource::State::More) { }
    answer.body.squeeze();
    return answer;
}

} // namespace

std::optional<ConsulAnswer> readConsulCatalog(ConsulCache &cache, const ConsulQuery &query, const TokenPointer &access)
{
    const QByteArray service = query.isOfService() ? cache.findService(query.argument) : QByteArray();
    const bool isByName = query.isOfNode() || query.endpoint == ConsulQuery::Endpoint::Nodes;
    const auto table = cache.instances().read(service, isByName ? HostOrder::ByName : HostOrder::ByService);
    if (!table)
        return std::nullopt;
    const QByteArray scope = service.isEmpty() ? QByteArray("/srv") : QByteArray("/srv/" + service);
    const TokenPointer restriction = access && !access->rules.allowsAllBelow(scope, Right::Read) ? access : nullptr;
    const ConsulSelection selection(query, restriction, table);
    const QByteArray key = query.cacheKey(restriction.get());
    ConsulCache::Entry entry = cache.find(key);
    if (const QByteArray state = QByteArray::number(table->serial); entry.state != state) {
        const std::optional<ConsulCache::Digest> sum = updateDigests(selection, entry.digests);
        if (sum && (entry.state.isEmpty() || entry.sum != sum->hash)) {
            entry.answer = makeCatalogAnswer(cache, key, selection, entry, *sum);
            entry.sum = sum->hash;
        }
        if (sum)
            entry.state = state;
        cache.insert(key, entry);
        if (!sum)
            return std::nullopt;
    }
    if (entry.answer.body.isEmpty())
        entry.answer.source
            = [&cache, key, selection] { return std::make_unique<ConsulListSource>(cache, key, selection); };
    return entry.answer;
}

} // namespace nesoi
