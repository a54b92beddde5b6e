// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulcatalog.h"

#include "common/values/jsonsyntax.h"
#include "discovery/consulservice.h"
#include "resource/canonicaljson.h"
#include "rest/consul/consulselection.h"
#include "store/hash128.h"

#include <QDataStream>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

/// Prints a selection as a JSON array, or as a node with its services.
class ConsulListSource : public BodySource
{
public:
    ConsulListSource(HostLists &lists, const QByteArray &key, ConsulSelection selection, bool isPretty)
        : m_selection(std::move(selection))
        , m_isPretty(isPretty)
        , m_printer(lists, (isPretty ? "pretty\n" : "compact\n") + key, m_selection.chunks())
    {
    }

    State read(QByteArray &part) override
    {
        const qsizetype begin = part.size();
        const bool isComplete = m_printer.append(part, std::bind_front(&ConsulSelection::idOf, &m_selection),
                                                 std::bind_front(&ConsulListSource::print, this));
        if (part.size() > begin && std::exchange(m_isEmpty, false))
            part.replace(begin, 1, isOfNode() ? printHeadOfNode() : QByteArray("["));
        if (!isComplete)
            return State::More;
        if (m_isEmpty)
            part.append(isOfNode() ? "null" : "[]");
        else if (isOfNode())
            part.append(m_isPretty ? "\n  }\n}" : "}}");
        else
            part.append(m_isPretty ? "\n]" : "]");
        part.append(m_isPretty ? "\n" : "");
        return State::Complete;
    }

    [[nodiscard]] const ConsulSelection &selection() const { return m_selection; }

private:
    [[nodiscard]] bool isOfNode() const { return m_selection.query().endpoint == ConsulQuery::Endpoint::Node; }

    /// Appends the elements, each with a comma in front.
    bool print(size_t chunk, QByteArray &out)
    {
        const qint64 outdated = m_selection.counts().outdated;
        for (const ConsulSelection::Row *row : m_selection.rowsOf(chunk)) {
            const std::optional<ConsulInstance> instance = m_selection.instanceOf(*row);
            if (!instance)
                continue;
            const qsizetype begin = out.append(',').size();
            instance->print(out, m_selection.form(), row->isAlive);
            if (m_isPretty) {
                const std::string indented = indentJson(asStd(QByteArrayView(out).sliced(begin)), isOfNode() ? 2 : 1);
                out.truncate(begin);
                out.append(isOfNode() ? "\n    " : "\n  ").append(QByteArrayView(indented));
            }
        }
        return m_selection.counts().outdated == outdated;
    }

    /// Returns the text before the first service.
    [[nodiscard]] QByteArray printHeadOfNode()
    {
        QByteArray node;
        for (size_t chunk = 0; chunk < m_selection.chunks().size() && node.isEmpty(); ++chunk) {
            for (const ConsulSelection::Row *row : m_selection.rowsOf(chunk)) {
                if (const auto instance = node.isEmpty() ? m_selection.instanceOf(*row) : std::nullopt)
                    instance->print(node, ConsulInstance::Form::Node, row->isAlive);
            }
        }
        if (node.isEmpty()) // All its hosts were just deleted.
            node = "null";
        if (!m_isPretty)
            return R"({"Node":)" + node + R"(,"Services":{)";
        return "{\n  \"Node\": " + toByteArray(indentJson(asStd(node), 1)) + ",\n  \"Services\": {";
    }

    ConsulSelection m_selection;
    const bool m_isPretty;
    HostLists::Printer m_printer;
    bool m_isEmpty = true; ///< No element was printed yet.
};

using TagsByService = std::map<QByteArray, std::set<QByteArray>>;

ConsulCache::Digest digestServices(ConsulSelection &selection, size_t chunk)
{
    TagsByService services;
    for (const ConsulSelection::Row *row : selection.rowsOf(chunk)) {
        std::set<QByteArray> &tags = services[row->service().toByteArray()];
        if (const RecordPointer record = selection.recordOf(*row))
            visitConsulTags(record->body(), [&](QByteArrayView tag) { tags.insert(tag.toByteArray()); });
    }
    ConsulCache::Digest digest;
    QDataStream stream(&digest.services, QDataStream::WriteOnly);
    for (const auto &[service, tags] : services)
        stream << service << QByteArrayList(tags.begin(), tags.end());
    digest.services.squeeze();
    Hash128 hash;
    hash.absorb(digest.services);
    digest.hash = hash.low;
    digest.bytes = digest.services.size();
    return digest;
}

ConsulCache::Digest digestChunk(ConsulSelection &selection, size_t chunk)
{
    constexpr qsizetype costOfIndenting = 4;
    if (selection.query().endpoint == ConsulQuery::Endpoint::Services)
        return digestServices(selection, chunk);
    ConsulCache::Digest digest;
    for (const ConsulSelection::Row *row : selection.rowsOf(chunk)) {
        const ConsulInstance::Outline outline = selection.outlineOf(*row).value_or(ConsulInstance::Outline());
        digest.hash += outline.hash(selection.form(), row->isAlive);
        digest.bytes += outline.estimateSize(selection.form()) * (selection.query().isPretty ? costOfIndenting : 1);
    }
    return digest;
}

struct DigestSum {
    quint64 hash = 0;
    qsizetype bytes = 0;
    bool isComplete = true; ///< Otherwise there were too many new chunks for one call, or the snapshot is outdated.
};

/// Replaces the digests by those of the selection, and looks only at new chunks.
DigestSum updateDigests(ConsulSelection &selection, ConsulCache::Digests &digests)
{
    constexpr qint64 maxParsed = 128;
    qsizetype chunksLeft = 32;
    const ConsulCache::Digests known = std::exchange(digests, {});
    digests.reserve(std::ssize(selection.chunks()));
    DigestSum sum;
    for (size_t chunk = 0; chunk < selection.chunks().size(); ++chunk) {
        const qint64 outdated = selection.counts().outdated;
        const quint64 id = selection.idOf(chunk);
        std::optional<ConsulCache::Digest> digest;
        if (const auto found = known.find(id); found != known.end())
            digest = *found;
        else if (chunksLeft-- > 0 && selection.counts().parsed < maxParsed)
            digest = digestChunk(selection, chunk);
        if (!digest || selection.counts().outdated != outdated) {
            sum.isComplete = false;
            continue;
        }
        digests.insert(id, *digest);
        sum.hash += digest->hash;
        sum.bytes += digest->bytes;
    }
    return sum;
}

/// Returns each service with the tags of all its instances.
QByteArray printConsulServices(const ConsulCache::Digests &digests)
{
    TagsByService services;
    for (const ConsulCache::Digest &digest : digests) {
        for (QDataStream stream(digest.services); !stream.atEnd();) {
            QByteArray service;
            QByteArrayList tags;
            stream >> service >> tags;
            services[service].insert(tags.cbegin(), tags.cend());
        }
    }
    QByteArray out = "{";
    for (const auto &[service, tags] : services) {
        out.append(out.size() > 1 ? "," : "").append(jsonString(service)).append(":[");
        for (const QByteArray &tag : tags)
            out.append(out.endsWith('[') ? "" : ",").append(jsonString(tag));
        out.append(']');
    }
    return out.append('}');
}

/// Responds to one query from one snapshot.
class ConsulCatalogRead
{
public:
    ConsulCatalogRead(ConsulCache &cache, WorkingMemory &memory, QByteArray key, ConsulSelection selection)
        : m_cache(cache)
        , m_memory(memory)
        , m_key(std::move(key))
        , m_selection(std::move(selection))
    {
    }

    /// state: of the snapshot. Returns an answer without a body if the list must be sent in parts.
    std::optional<ConsulAnswer> answer(const QByteArray &state)
    {
        ConsulCache::Entry entry = m_cache.find(m_key);
        if (entry.state == state)
            return entry.answer;
        ConsulCache::Digests digests = m_cache.findDigests(m_key);
        const DigestSum sum = updateDigests(m_selection, digests);
        const bool isOfServices = m_selection.query().endpoint == ConsulQuery::Endpoint::Services;
        constexpr qint64 memoryPerByteOfServices = 20;
        MemoryReservation reservation(m_memory);
        if (auto problem = reservation.growTo(isOfServices ? sum.bytes * memoryPerByteOfServices : 0))
            return ConsulAnswer{.refusal = std::move(problem)};
        if (!isSmall())
            m_cache.insertDigests(m_key, digests);
        if (!sum.isComplete)
            return std::nullopt;
        if (entry.state.isEmpty() || entry.sum != sum.hash)
            entry.answer = isOfServices
                ? finishConsulAnswer(m_selection.query(), consulAnswerOf(printConsulServices(digests)))
                : printList(sum);
        if (m_printed.deleted > 0 && isSmall()) // The list may lack both a host and its successor.
            return std::nullopt;
        if (m_printed.outdated == 0)
            m_cache.insert(m_key, {state, entry.answer, sum.hash});
        return entry.answer;
    }

private:
    /// Returns whether the digests are so few that they are quick to make again.
    [[nodiscard]] bool isSmall() const { return m_selection.chunks().size() <= 8; }

    ConsulAnswer printList(const DigestSum &sum)
    {
        // The index of a node is the hash of its text, up to a size that must be the same on all nodes of the cluster.
        constexpr qsizetype maxHashedBytes = 1024 * 1024;
        const ConsulQuery &query = m_selection.query();
        const bool isHashed = query.endpoint == ConsulQuery::Endpoint::Node && sum.bytes <= maxHashedBytes;
        ConsulAnswer answer{.hash = sum.hash};
        if (!isHashed && (query.endpoint == ConsulQuery::Endpoint::Node || sum.bytes > m_cache.maxWholeBytes()))
            return answer;
        answer.body.reserve(sum.bytes);
        ConsulListSource source(m_cache.lists(), m_key, m_selection, query.isPretty && !isHashed);
        while (source.read(answer.body) == BodySource::State::More) { }
        m_printed = source.selection().counts();
        answer.body.squeeze();
        return isHashed ? finishConsulAnswer(query, consulAnswerOf(std::move(answer.body))) : answer;
    }

    ConsulCache &m_cache;
    WorkingMemory &m_memory;
    const QByteArray m_key;
    ConsulSelection m_selection;
    ConsulSelection::Counts m_printed; ///< After printList() has made a body.
};

} // namespace

std::optional<ConsulAnswer> readConsulCatalog(ConsulCache &cache, WorkingMemory &memory, const ConsulQuery &query,
                                              const TokenPointer &access)
{
    HostTable &table = cache.lists().table();
    const QByteArray service = query.isOfService() ? cache.findService(query.argument) : QByteArray();
    const bool isMissing = query.isOfService() && service.isEmpty();
    const HostTable::SnapshotPointer snapshot
        = isMissing ? std::make_shared<const HostTable::Snapshot>() : table.read();
    if (!snapshot)
        return std::nullopt;
    const QByteArray scope = service.isEmpty() ? QByteArray("/srv") : QByteArray("/srv/" + service);
    const TokenPointer restriction = access && !access->rules.allowsAllBelow(scope, Right::Read) ? access : nullptr;
    const ConsulSelection selection(query, service, restriction, table, snapshot);
    const QByteArray key = service + '\n' + query.cacheKey(restriction.get());
    std::optional<ConsulAnswer> answer
        = ConsulCatalogRead(cache, memory, key, selection).answer(QByteArray::number(snapshot->serial));
    if (answer && answer->body.isEmpty() && !answer->refusal) {
        answer->source = [&lists = cache.lists(), key, selection] {
            return std::make_unique<ConsulListSource>(lists, key, selection, selection.query().isPretty);
        };
    }
    return answer;
}

} // namespace nesoi
