// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/statesearch.h"

#include "gossip/gossipservice.h"
#include "history/historyaccess.h"
#include "store/store.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 maxBatchResources = 128 * 1024;
constexpr int maxVisitedRecords = 16'384; ///< Before other work of the thread continues.
constexpr size_t maxSources = 1 << 12; ///< TextPlace::source.
constexpr size_t maxListedPaths = 64; ///< In a HistoryQuery.
constexpr qsizetype maxNamedInProblem = 10;
/// How long a member may take for one piece if this node has no gap. It can then only add versions that were
/// overwritten.
constexpr int shortScanTimeoutMs = 1000;
constexpr int longScanTimeoutMs = 5000;

bool maySelectHosts(const QByteArray &path)
{
    return path == "/" || (path.startsWith("/srv") && !path.split('/').mid(3).contains("web-hooks"));
}

QByteArray listSome(const QByteArrayList &names, qint64 count)
{
    const QByteArray some = names.mid(0, maxNamedInProblem).join(", ");
    return count > maxNamedInProblem ? some + " and " + QByteArray::number(count - maxNamedInProblem) + " more" : some;
}

} // namespace

RecordPointer StateQuery::takeFirst(ExportRecords &records) const
{
    RecordPointer record = records.takeFirst();
    if (record && (!record->traits().isExported || !access.allows(Right::Read, record->pathText())))
        record.reset();
    return record;
}

/// Compat(preview): Nodes that have migrated their files may disagree on what a version has replaced. The newest one
/// counts.
void StateSearch::Changed::noteLater(HybridTime time, HybridTime replaces, HybridTime at)
{
    if (replaces <= at)
        named = std::max(named, replaces);
    if (time > next)
        return;
    isNextAfterGap = replaces > at || (time == next && isNextAfterGap);
    isNextKnown = true;
    next = time;
}

qint64 StateSearch::memoryFor(qint64 records)
{
    constexpr qint64 buffers = 4 * HistoryReader::maxTextBytes;
    return buffers + records * qint64(sizeof(TextPlace))
        + std::min(records, maxBatchResources) * qint64(sizeof(Changed));
}

StateSearch::StateSearch(HistoryAccess &access, StateQuery query, Done done)
    : m_access(access)
    , m_query(std::move(query))
    , m_done(std::move(done))
    , m_isReady(access.members().reachable.empty() ? access.gossip.view()->isReady : access.hasCompared())
    , m_plan(std::make_shared<StatePlan>(
          StatePlan{ExportRecords(access.store, m_query.paths, ExportRecords::Tombstones::Included)}))
    , m_rest(m_plan->records)
{
}

void StateSearch::start()
{
    const HistoryMembers members = m_access.members();
    m_plan->sources.emplace_back(m_access, std::nullopt);
    for (const Member &member : members.reachable) {
        if (m_plan->sources.size() < maxSources)
            m_plan->sources.emplace_back(m_access, member);
    }
    m_hasFailed.resize(m_plan->sources.size());
    for (const Member &member : members.dead)
        m_silent.append(member.address.toText());
    collectBatch();
}

void StateSearch::collectBatch()
{
    for (int visited = 0; !m_rest.isEmpty() && std::ssize(m_batch) < maxBatchResources; ++visited) {
        if (visited == maxVisitedRecords)
            return m_access.post([self = shared_from_this()] { self->collectBatch(); });
        const RecordPointer record = m_query.takeFirst(m_rest);
        if (!record || record->changedAt <= m_query.at)
            continue;
        Changed &changed = m_batch.emplace_back(Changed{.current = record, .next = record->changedAt});
        if (!record->isRefresh())
            changed.noteLater(record->time, record->replaces, m_query.at);
    }
    m_askedSources = 0;
    askMoreSources();
}

RowFilter StateSearch::filterOfBatch() const
{
    if (m_batch.empty())
        return {.firstPath = "~", .lastPath = {}}; // The response has only the HistoryBounds.
    RowFilter filter{.firstPath = m_batch.front().current->pathText().toByteArray(),
                     .lastPath = m_batch.back().current->pathText().toByteArray(),
                     .bits = QByteArray(std::min(4 * std::ssize(m_batch), std::ptrdiff_t(maxFilterBytes)), '\0')};
    for (const Changed &changed : m_batch)
        filter.add(changed.current->pathText());
    return filter;
}

/// Compat(0.1.0): Only members of level 0 need these paths.
std::vector<QByteArray> StateSearch::pathsOfBatch() const
{
    if (m_batch.size() > maxListedPaths)
        return m_query.paths;
    std::vector<QByteArray> paths;
    paths.reserve(m_batch.size());
    for (const Changed &changed : m_batch)
        paths.push_back(changed.current->pathText().toByteArray());
    return paths;
}

/// Scans the own file, then the files of some members at once. Asks further members only while there are gaps.
void StateSearch::askMoreSources()
{
    if (m_hasFailed.front())
        return m_done(Problem{503, "storage", "The data file of this node cannot be read: ask another node."});
    const bool hasGaps = std::ranges::any_of(m_batch, &Changed::hasGap) || !generalGaps().empty();
    // Data from before the own notes may come from a restore, which only another member has noted.
    const bool mayLearn = !m_batch.empty() || !m_bounds.knowsFirstWrite();
    const bool needsMore = m_askedSources == 0 || hasGaps || (m_askedSources == 1 && mayLearn);
    if (!needsMore || m_askedSources == m_plan->sources.size())
        return endBatch();
    const size_t end
        = m_askedSources == 0 ? 1 : std::min(m_askedSources + HistoryAccess::maxAskedMembers, m_plan->sources.size());
    const RowFilter filter = filterOfBatch();
    for (; m_askedSources < end; ++m_askedSources) {
        if (m_hasFailed[m_askedSources])
            continue;
        m_plan->sources[m_askedSources].beginScan(filter, pathsOfBatch());
        ++m_scansInFlight;
        scan(m_askedSources, hasGaps ? longScanTimeoutMs : shortScanTimeoutMs);
    }
    if (m_scansInFlight == 0)
        m_access.post([self = shared_from_this()] { self->askMoreSources(); });
}

void StateSearch::scan(size_t source, int timeoutMs)
{
    const auto scanned = [this, self = shared_from_this(), source, timeoutMs](auto &&rows) {
        const VersionSource &node = m_plan->sources[source];
        if (rows) {
            for (VersionRow &row : *rows)
                note(source, std::move(row));
            if (!node.isAtEnd())
                return scan(source, timeoutMs);
            m_bounds.merge(node.bounds().value_or(HistoryBounds()));
        } else {
            m_hasFailed[source] = true;
            if (const std::optional<Member> &member = node.member())
                m_silent.append(member->address.toText());
        }
        if (--m_scansInFlight == 0)
            askMoreSources();
    };
    m_plan->sources[source].scan(timeoutMs, scanned);
}

/// The order of the calls matters only for which source is used: the first one that has a version.
void StateSearch::note(size_t source, VersionRow &&row)
{
    const auto pathOf = [](const Changed &changed) { return changed.current->pathText(); };
    const auto changed = std::ranges::lower_bound(m_batch, QByteArrayView(row.path), std::less(), pathOf);
    if (changed == m_batch.end() || pathOf(*changed) != row.path)
        return;
    // Of two rows with the same version, a node soon deletes the first one.
    const bool isSecondRow
        = row.version == changed->found && changed->place.kind == TextPlace::InRow && changed->place.source == source;
    if (row.version.time > m_query.at) {
        changed->noteLater(row.version.time, row.replaces, m_query.at);
    } else if (row.version > changed->found || isSecondRow) {
        changed->found = row.version;
        changed->place = {};
        if (row.isTombstone)
            return;
        const bool isNamed = row.sequence == 0;
        changed->place.kind = isNamed ? TextPlace::Named : TextPlace::InRow;
        changed->place.source = source % maxSources;
        changed->place.number = (isNamed ? m_plan->named.size() : row.sequence) % (quint64(1) << 50);
        if (isNamed)
            m_plan->named.push_back(std::move(row));
    }
}

void StateSearch::endBatch()
{
    for (const Changed &changed : m_batch) {
        m_plan->places.push_back(changed.hasGap() ? TextPlace{.kind = TextPlace::Missing} : changed.place);
        if (changed.hasGap() && ++m_missing <= maxNamedInProblem)
            m_firstMissing.append(changed.current->pathText().toByteArray());
    }
    m_batch.clear();
    if (m_rest.isEmpty())
        finish();
    else
        collectBatch();
}

void StateSearch::finish()
{
    if (isBeforeFirstWrite()) {
        std::ranges::fill(m_plan->places, TextPlace());
        m_missing = 0;
    }
    m_plan->gaps = generalGaps();
    if (!m_isReady)
        m_plan->gaps.push_back({"/", "node-not-ready", "This node is not ready, so it may not know all resources."});
    if (m_query.isPartial || (m_missing == 0 && m_plan->gaps.empty()))
        m_done(m_plan);
    else
        m_done(refusal());
}

bool StateSearch::isBeforeFirstWrite() const
{
    return m_bounds.knowsFirstWrite() && m_query.at < m_bounds.oldest;
}

std::vector<GeneralGap> StateSearch::generalGaps() const
{
    const TombstoneGrace &grace = m_access.store.grace();
    const auto mayBeForgotten = [&](HybridTime newestDropped, qint64 periods) {
        // There is no note of what was dropped before HistoryBounds::since. It was older than its grace then.
        const auto unnoted = HybridTime::fromMicroseconds(m_bounds.since.toMicroseconds() - periods * grace.periodUs);
        return m_query.at < newestDropped || (m_query.at < unnoted && m_bounds.oldest < unnoted);
    };
    const auto gap = [](const QByteArray &path, const QByteArray &what) {
        return GeneralGap{path, "deletions-forgotten",
                          "Deletions after this time are not remembered any more, so " + what
                              + " may be missing without a trace."};
    };
    if (m_bounds.lostAfter < m_query.at && m_query.at < m_bounds.lostUntil)
        return {{"/", "not-restored",
                 "The data was restored from a backup at " + m_bounds.lostUntil.toUpdatedAt()
                     + ", and the restore did not bring back the state at the requested time."}};
    if (isBeforeFirstWrite())
        return {};
    if (mayBeForgotten(m_bounds.forgotten, grace.grace))
        return {gap("/", "resources")};
    if (mayBeForgotten(m_bounds.forgottenHosts, grace.shortGrace) && std::ranges::any_of(m_query.paths, maySelectHosts))
        return {gap("/srv", "hosts")};
    return {};
}

Problem StateSearch::refusal() const
{
    QByteArrayList sentences{"The state at " + m_query.at.toUpdatedAt() + " cannot be rebuilt."};
    if (m_missing > 0)
        sentences.append("Versions of " + QByteArray::number(m_missing) + (m_missing == 1 ? " resource" : " resources")
                         + " are missing: " + listSome(m_firstMissing, m_missing) + '.');
    for (const GeneralGap &gap : m_plan->gaps)
        sentences.append(gap.sentence);
    if (!m_silent.isEmpty())
        sentences.append("These nodes have not responded: " + listSome(m_silent, m_silent.size()) + '.');
    const bool isTemporary = !m_silent.isEmpty() || !m_isReady;
    sentences.append(QByteArray(isTemporary ? "Try again, or add" : "Add")
                     + " &partial=true to get the rest with a list of the gaps.");
    return {isTemporary ? 503 : 410, "incomplete", sentences.join(' ')};
}

} // namespace nesoi
