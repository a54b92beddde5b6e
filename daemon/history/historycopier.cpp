// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historycopier.h"

#include "clocks.h"
#include "gossip/gossipservice.h"
#include "history/historyaccess.h"
#include "logging.h"
#include "storage/writer.h"
#include "store/hash128.h"
#include "store/store.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int copyRetryMs = 1000;
constexpr int copyScanTimeoutMs = 30'000;
constexpr int attemptsBeforeWarning = 3;
/// A node may also have missed versions shortly before it stopped.
constexpr qint64 copyOverlapUs = 60'000'000;

quint64 hashOfVersion(const VersionRow &row)
{
    Hash128 hash;
    hash.absorb(row.path);
    hash.absorb(row.version.time.ticks);
    hash.absorb(row.version.author.value);
    return hash.low;
}

} // namespace

HistoryCopier::HistoryCopier(HistoryAccess &access, std::atomic<bool> &isCopied)
    : QObject(&access)
    , m_access(access)
    , m_isCopied(isCopied)
    , m_isFirstCopy(!access.writer.historyBounds().isCopied)
    , m_timer(this)
{
    m_isCopied = !m_isFirstCopy;
    if (!m_isFirstCopy)
        m_after = HybridTime::fromMicroseconds(access.writer.notedTime() - copyOverlapUs);
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &HistoryCopier::chooseSource);
}

void HistoryCopier::start()
{
    m_timer.start(m_pollMs);
}

void HistoryCopier::chooseSource()
{
    if (m_isFirstCopy && m_isCopied)
        return watchForOlderCluster();
    // The Writer accepts an old version only if it has a newer record.
    if (!m_access.hasCompared()) {
        m_pollMs = std::min(m_pollMs + m_pollMs / 4, copyRetryMs);
        return m_timer.start(m_pollMs);
    }
    if (!std::exchange(m_hasBegun, true) && m_isFirstCopy)
        qCInfo(lcStorage, "Copying the history of the other nodes.");
    if (!m_knowsOwnVersions)
        return beginSource(std::nullopt);

    HistoryMembers members = m_access.members();
    const auto isDone = [this](const Member &member) { return m_progress[member.id].isDone; };
    std::erase_if(members.reachable, isDone);
    std::erase_if(members.dead, isDone);
    const auto done = size_t(std::ranges::count_if(m_progress, [](const auto &entry) { return entry.second.isDone; }));
    if (!members.reachable.empty() && (m_isFirstCopy || done < HistoryAccess::maxAskedMembers))
        return beginSource(std::ranges::min(members.reachable, {},
                                            [this](const Member &member) { return m_progress[member.id].attempts; }));
    // A dead member may be gone for good. It is not waited for if a member with a whole history has responded.
    if (done == 0 || (!members.dead.empty() && !m_hasSettledSource))
        return m_timer.start(copyRetryMs);
    if (m_isFirstCopy)
        finish();
    else if (m_copied > 0)
        qCInfo(lcStorage, "Copied %lld versions of the history that this node had missed.", m_copied);
    m_known = std::vector<quint64>();
    m_sortedKnown = 0;
}

/// Several new nodes may have met only each other. If they receive older records later, they copy again.
void HistoryCopier::watchForOlderCluster()
{
    if (!m_access.writer.historyBounds().knowsFirstWrite()) {
        m_isCopied = false;
        m_hasBegun = false;
        m_knowsOwnVersions = false;
        m_hasSettledSource = false;
        m_progress.clear();
        m_copied = 0;
    }
    retryLater();
}

void HistoryCopier::beginSource(const std::optional<Member> &member)
{
    if (member && m_progress[member->id].attempts++ == attemptsBeforeWarning && m_isFirstCopy)
        qCWarning(lcStorage, "The history of node %s is not copied yet. This node keeps trying.",
                  member->address.toText().constData());
    std::ranges::sort(m_known);
    m_sortedKnown = m_known.size();
    m_beganAt = HybridTime::fromMicroseconds(wallMicroseconds() + qint64(m_access.gossip.view()->clockOffsetMs * 1000));
    m_bounds = {};
    m_notReceived = 0;
    m_wanted.clear();
    m_source.emplace(m_access, member);
    m_source->beginScan({.after = m_after});
    scanSource();
}

void HistoryCopier::scanSource()
{
    m_source->scan(copyScanTimeoutMs, [this](std::optional<std::vector<VersionRow>> &&rows) {
        if (!rows)
            return retryLater();
        for (VersionRow &row : *rows) {
            if (!isWanted(row))
                continue;
            if (m_source->member())
                m_wanted.push_back(std::move(row));
            else
                m_known.push_back(hashOfVersion(row));
        }
        copyWanted();
    });
}

/// Returns whether this is an old version that is not known yet. Notes versions that cannot be stored.
bool HistoryCopier::isWanted(const VersionRow &row)
{
    const std::optional<ResourcePath> path = ResourcePath::fromRecordText(row.path);
    if (!path)
        return false;
    const RecordPointer current = m_access.store.findIncludingTombstone(*path);
    if (current && current->version() >= row.version)
        return current->version() != row.version
            && !std::ranges::binary_search(std::span(m_known).first(m_sortedKnown), hashOfVersion(row));
    if (row.version.time < m_beganAt)
        ++m_notReceived;
    // Comparisons leave out old tombstones. So for this node, these deletions are forgotten.
    const TombstoneGrace &grace = m_access.store.grace();
    const qint64 age = grace.periodOf(m_beganAt.toMicroseconds()) - grace.periodOf(row.version.time.toMicroseconds());
    if (row.isTombstone && path->traits().isExported && age >= grace.shortGrace) {
        if (age >= grace.grace)
            m_bounds.forgotten = std::max(m_bounds.forgotten, row.version.time);
        else if (path->kind() == ResourceKind::Host)
            m_bounds.forgottenHosts = std::max(m_bounds.forgottenHosts, row.version.time);
    }
    return false;
}

void HistoryCopier::copyWanted()
{
    if (m_wanted.empty())
        return m_source->isAtEnd() ? endSource() : scanSource();
    const std::vector<VersionRow> rows(m_wanted.begin(),
                                       m_wanted.begin() + qsizetype(std::min(m_wanted.size(), HistoryReader::maxRows)));
    m_source->read(rows, [this](std::vector<RecordPointer> &&records) {
        if (records.empty())
            return retryLater();
        const auto read = std::ssize(records);
        std::vector<quint64> received; // Another member may have what this one has lost since the scan.
        for (size_t i = 0; i < records.size(); ++i) {
            if (records[i])
                received.push_back(hashOfVersion(m_wanted[i]));
        }
        std::erase(records, RecordPointer());
        const auto stored = [this, read, received] {
            m_copied += std::ssize(received);
            std::ranges::copy(received, std::back_inserter(m_known));
            m_wanted.erase(m_wanted.begin(), m_wanted.begin() + read);
            copyWanted();
        };
        m_access.writer.addHistory(std::move(records), whenStored(stored));
    });
}

void HistoryCopier::endSource()
{
    const std::optional<Member> &member = m_source->member();
    if (!member) {
        m_knowsOwnVersions = true;
        return m_timer.start(0);
    }
    // If this node is still receiving current records, it can store more of their versions later.
    Progress &progress = m_progress[member->id];
    const qint64 before = std::exchange(progress.notReceived, m_notReceived);
    if (m_notReceived > 0 && (before == 0 || m_notReceived < before))
        return retryLater();

    const std::optional<HistoryBounds> &bounds = m_source->bounds();
    m_bounds.merge(bounds.value_or(HistoryBounds()));
    m_bounds.isCopied = false;
    const auto stored = [this, &progress, isSettled = !bounds || bounds->isCopied || bounds->knowsFirstWrite()] {
        progress.isDone = true;
        m_hasSettledSource = m_hasSettledSource || isSettled;
        m_timer.start(0);
    };
    m_access.writer.mergeHistoryBounds(m_bounds, whenStored(stored));
}

/// Returns a callback for the Writer that continues on this thread. After a failure, the copy is tried again later.
std::function<void(bool isOnDisk)> HistoryCopier::whenStored(const std::function<void()> &next)
{
    return [this, next](bool isOnDisk) { m_access.post([this, next, isOnDisk] { isOnDisk ? next() : retryLater(); }); };
}

void HistoryCopier::retryLater()
{
    m_timer.start(copyRetryMs);
}

void HistoryCopier::finish()
{
    const auto stored = [this] {
        for (const Member &member : m_access.members().dead) {
            if (!m_progress[member.id].isDone)
                qCWarning(lcStorage, "Node %s is dead: versions that only it has were not copied.",
                          member.address.toText().constData());
        }
        const auto members = std::ranges::count_if(m_progress, [](const auto &entry) { return entry.second.isDone; });
        qCInfo(lcStorage, "Copied the history: %lld versions from %lld nodes.", m_copied, qlonglong(members));
        m_isCopied = true;
        if (m_access.writer.historyBounds().knowsFirstWrite())
            retryLater();
    };
    m_access.writer.mergeHistoryBounds({.isCopied = true}, whenStored(stored));
}

} // namespace nesoi
