// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/lostchanges.h"

#include "clocks.h"
#include "resource/policy.h"
#include "store/recordfields.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr size_t maxSearchesInFlight = 16; ///< This leaves most of the history's queue to clients.
constexpr quint64 versionsOfFirstSearch = 16;
constexpr quint64 versionsOfDeepSearch = 999;
constexpr MonotonicMs maxSearchPauseMs = 600'000;
constexpr MonotonicMs fullCheckMs = 60'000; ///< No commit shows that a node has forgotten a deletion.

template <typename Value>
bool hasResult(const std::future<Value> &future)
{
    return future.valid() && future.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

/// Returns a callback that gives its argument to a future.
template <typename Value>
std::function<void(Value &&)> fulfilling(std::future<Value> &future)
{
    const auto promise = std::make_shared<std::promise<Value>>();
    future = promise->get_future();
    return [promise](Value &&value) { promise->set_value(std::move(value)); };
}

/// The entry begins just after the winner, so that it outlasts the acknowledgement of a warning about that write.
qint64 startOfLoss(const Record &winner)
{
    return winner.time.toMicroseconds() + 1;
}

StatusEntry describeLoss(const Record &lost, const Record &winner)
{
    const QJsonObject details{{u"lost_version"_s, QString::fromLatin1(lost.time.toUpdatedAt())},
                              {u"stored_version"_s, QString::fromLatin1(winner.time.toUpdatedAt())},
                              {u"overwritten_by"_s, QString::fromUtf8(winner.client())}};
    StatusEntry entry{StatusType::ChangeOverwritten, winner.path().text(),
                      withAuthor(details, lost.client(), reasonOf(lost)), startOfLoss(winner)};
    if (lost.isTombstone())
        entry.situation = StatusSituation::DeletionLost;
    else if (winner.isTombstone())
        entry.situation = StatusSituation::LostToDeletion;
    return entry;
}

} // namespace

LostChanges::LostChanges(const Store &store, HistoryService &history, StatusBoard &board)
    : m_store(store)
    , m_history(history)
    , m_board(board)
{
}

void LostChanges::load()
{
    m_history.findJumps(fulfilling(m_earlierJumps));
}

void LostChanges::update(const VersionJumps &jumps, std::span<const RecordPointer> changed, qint64 now)
{
    for (const VersionJump &jump : jumps)
        m_pending.emplace(0, Search{jump});
    for (const VersionJump &jump : hasResult(m_earlierJumps) ? m_earlierJumps.get() : VersionJumps())
        m_pending.emplace(0, Search{jump});
    for (Search &search : std::exchange(m_inFlight, {})) {
        if (hasResult(search.found))
            endSearch(std::move(search));
        else
            m_inFlight.push_back(std::move(search));
    }
    beginSearches();

    const auto mayAlterEntry = [this](const RecordPointer &record) {
        const ResourceKind kind = record->pathKind();
        const bool mayEnd = kind == ResourceKind::Application || kind == ResourceKind::Acknowledgement;
        return kind == ResourceKind::Policy || (mayEnd && m_entries.contains(record->path().subject()));
    };
    if (m_entries.empty())
        return;
    if (m_hasChanged || monotonicMilliseconds() >= m_nextFullCheck || std::ranges::any_of(changed, mayAlterEntry))
        publish(now);
}

void LostChanges::adopt(std::span<const StatusEntry> entries, bool areOfLeader)
{
    for (const StatusEntry &entry : entries) {
        const std::optional<ResourcePath> path = ResourcePath::fromKnownRecordText(entry.path);
        if (entry.type != StatusType::ChangeOverwritten || !path || path->kind() != ResourceKind::Application)
            continue;
        const auto known = m_entries.find(*path);
        if ((known == m_entries.end() || (areOfLeader && known->second != entry)) && applies(*path, entry)) {
            m_entries.insert_or_assign(*path, entry);
            m_hasChanged = true;
        }
    }
}

std::vector<StatusEntry> LostChanges::first(size_t limit) const
{
    std::vector<StatusEntry> entries;
    for (auto known = m_entries.begin(); known != m_entries.end() && entries.size() < limit; ++known)
        entries.push_back(known->second);
    return entries;
}

void LostChanges::beginSearches()
{
    const MonotonicMs now = monotonicMilliseconds();
    while (m_inFlight.size() < maxSearchesInFlight && !m_pending.empty() && m_pending.begin()->first <= now) {
        Search search = std::move(m_pending.extract(m_pending.begin()).mapped());
        const auto known = m_entries.find(search.jump.application);
        if (!findWinner(search.jump) || (known != m_entries.end() && applies(known->first, known->second)))
            continue;
        m_history.find({.paths = {search.jump.application.text()},
                        .limit = search.isDeep ? versionsOfDeepSearch : versionsOfFirstSearch},
                       fulfilling(search.found));
        m_inFlight.push_back(std::move(search));
    }
}

void LostChanges::endSearch(Search search)
{
    using enum VersionJump::Outcome;
    const VersionJump &jump = search.jump;
    const HistoryService::Found page = search.found.get();
    const RecordPointer winner = findWinner(jump);
    if (!winner)
        return;
    const VersionJump::Outcome outcome = page ? jump.outcomeIn(page->versions) : Unknown;
    if (outcome == ChangeLost) {
        const auto lost = std::ranges::find(page->versions, jump.from,
                                            [](const Version &version) { return version.record->version(); });
        m_entries.insert_or_assign(jump.application, describeLoss(*lost->record, *winner));
        m_hasChanged = true;
    } else if (outcome == Unknown && page && page->hasMore && !search.isDeep) {
        search.isDeep = true;
        m_pending.emplace(0, std::move(search));
    } else if (outcome == Unknown && (!page || page->hasSilentMembers)) {
        const MonotonicMs due = monotonicMilliseconds() + search.pause;
        search.pause = std::min(2 * search.pause, maxSearchPauseMs);
        m_pending.emplace(due, std::move(search));
    }
}

/// Returns null if the application was written again after the jump.
RecordPointer LostChanges::findWinner(const VersionJump &jump) const
{
    const RecordPointer current = m_store.findIncludingTombstone(jump.application);
    return current && current->version() == jump.to ? current : RecordPointer();
}

bool LostChanges::applies(const ResourcePath &application, const StatusEntry &entry) const
{
    const RecordPointer current = m_store.findIncludingTombstone(application);
    return current && startOfLoss(*current) == entry.since && !isAcknowledged(m_store, application, entry.since);
}

/// Removes the entries that have ended, and shows the others.
void LostChanges::publish(qint64 now)
{
    m_hasChanged = false;
    m_nextFullCheck = monotonicMilliseconds() + fullCheckMs;
    std::erase_if(m_entries, [this](const auto &known) { return !applies(known.first, known.second); });
    std::vector<StatusEntry> entries;
    for (const auto &[application, entry] : m_entries) {
        entries.push_back(entry);
        const PolicyPointer policy = m_store.policyOf(application);
        if (policy && (entry.situation != StatusSituation::LostToDeletion || policy->forbidsUntested))
            entries.back().details[u"policy"] = QString::fromLatin1(policy->name);
    }
    m_board.replace("lost changes", std::move(entries), now);
}

} // namespace nesoi
