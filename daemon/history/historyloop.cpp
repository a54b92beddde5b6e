// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyloop.h"

#include "gossip/gossipservice.h"
#include "history/pagedescriber.h"
#include "history/stateprinter.h"
#include "history/statesearch.h"
#include "rollout/rollout.h"
#include "storage/writer.h"
#include "store/recordfields.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int historyTimeoutMs = 1000;
constexpr int historyKindsLevel = 2;

/// Marks the states of rollouts that have a later state as overwritten, and no others. versions: of one path, the
/// newest first.
void markEarlierStates(std::span<Version> versions)
{
    const Record *later = nullptr;
    for (Version &version : versions) {
        version.isOverwritten
            = later && !later->isTombstone() && later->time.toMicroseconds() < momentAfterRanks(version.record);
        later = version.record.data();
    }
}

} // namespace

HistoryLoop::HistoryLoop(QString dataFile, const Store &store, const GossipService &gossip, PeerSecurity &security,
                         Writer &writer, std::atomic<bool> &isCopied)
    : m_access(std::move(dataFile), store, gossip, security, writer, this)
    , m_copier(m_access, isCopied, this)
{
}

void HistoryLoop::rebuild(const StateQuery &query, const std::shared_ptr<void> &reservation,
                          const std::function<void(HistoryService::Rebuilt &&)> &answer)
{
    const auto print = [this, query, reservation, answer](Result<std::shared_ptr<StatePlan>, Problem> &&plan) {
        if (!plan)
            return answer(plan.error());
        const auto printer = std::make_shared<StatePrinter>(query, *plan, m_access.gossip.view()->cluster, reservation);
        printer->print([printer, answer](std::optional<StatePart> &&first) {
            if (first)
                answer(RebuiltState{*std::move(first), printer});
            else
                answer(Problem{503, "incomplete", "Some versions could not be read: try again."});
        });
    };
    std::make_shared<StateSearch>(m_access, query, print)->start();
}

void HistoryLoop::find(const HistoryQuery &query, const std::function<void(HistoryService::Found &&)> &answer)
{
    HistoryQuery wider = query;
    ++wider.limit; // To find out whether there are more.
    const auto reader = m_access.reader();
    auto found = reader ? (*reader)->find(wider) : reader.error();
    if (!found)
        return answer(storageProblem(found.error()));
    askMembers(wider, [this, query, answer, versions = *std::move(found)](Responses &&responses) mutable {
        for (const auto &[response, format] : responses.contents) {
            if (auto others = decodeVersions(response, format))
                std::ranges::move(*others, std::back_inserter(versions));
        }
        HistoryPage page = merge(query, std::move(versions));
        page.hasSilentMembers = responses.hasSilentMembers;
        answer(std::move(page));
    });
}

void HistoryLoop::describe(const HistoryQuery &query, bool findsKeys,
                           const std::function<void(HistoryService::Found &&)> &answer)
{
    const auto finish = [=, this](PageDescriber &describer) {
        HistoryPage page = describer.finish();
        if (!page.versions.empty() || !page.hasMore)
            return answer(std::move(page));
        HistoryQuery next = query;
        next.before = describer.reached();
        const auto keepGap = [answer, hasGap = page.hasHiddenGap](HistoryService::Found &&found) {
            if (found && hasGap)
                found->hasHiddenGap = true;
            answer(std::move(found));
        };
        m_access.post([=, this] { describe(next, findsKeys, keepGap); });
    };
    find(query, [=, this](HistoryService::Found &&found) {
        if (!found)
            return answer(std::move(found));
        const auto describer = std::make_shared<PageDescriber>(m_access, query, findsKeys, *std::move(found));
        const std::vector<VersionName> missing = describer->begin();
        if (missing.empty())
            return finish(*describer);
        askMembers(missing, [describer, finish](Responses &&responses) {
            for (const auto &[response, format] : responses.contents)
                describer->addTexts(decodeRecords(response, format).value_or(std::vector<RecordPointer>()));
            finish(*describer);
        });
    });
}

void HistoryLoop::read(const VersionName &version, const std::function<void(HistoryService::Text &&)> &answer)
{
    const auto reader = m_access.reader();
    const auto found = reader ? (*reader)->read({&version, 1}) : reader.error();
    if (!found)
        return answer(storageProblem(found.error()));
    if (!found->empty())
        return answer(HistoryText{.record = found->front()});
    askMembers(std::vector{version}, [answer, version](Responses &&responses) {
        HistoryText text{.hasSilentMembers = responses.hasSilentMembers};
        for (const auto &[response, format] : responses.contents) {
            for (const RecordPointer &record : decodeRecords(response, format).value_or(std::vector<RecordPointer>())) {
                if (VersionName{record->path(), record->version()} == version)
                    text.record = record;
            }
        }
        answer(std::move(text));
    });
}

std::optional<QByteArray> HistoryLoop::respondToPeer(const QByteArray &request)
{
    const auto decoded = decodeHistoryRequest(request, m_access.cluster);
    const auto reader = decoded ? m_access.reader() : StorageError();
    if (!reader)
        return std::nullopt;
    if (const auto *query = std::get_if<HistoryQuery>(&*decoded)) {
        const auto versions = (*reader)->find(*query);
        return versions ? std::optional(encode(*versions, historyFormatOf(request))) : std::nullopt;
    }
    if (const auto *scan = std::get_if<ScanRequest>(&*decoded)) {
        auto page = (*reader)->scan(scan->filter, scan->after);
        if (!page)
            return std::nullopt;
        return encode(ScanResponse{*std::move(page), m_access.writer.historyBounds()});
    }
    if (const auto *sequences = std::get_if<std::vector<quint64>>(&*decoded)) {
        const auto records = (*reader)->readRows(*sequences);
        return records ? std::optional(encodeRows(*records)) : std::nullopt;
    }
    const auto records = (*reader)->read(std::get<std::vector<VersionName>>(*decoded));
    return records ? std::optional(encode(*records, historyFormatOf(request))) : std::nullopt;
}

/// Sends a request to some other members. received: called once, with the responses that have arrived in time.
void HistoryLoop::askMembers(const HistoryRequest &request, std::function<void(Responses &&)> received)
{
    auto [members, dead] = m_access.members();
    members.resize(std::min(members.size(), HistoryAccess::maxAskedMembers));
    struct Collected {
        Responses responses;
        size_t outstanding;
    };
    const auto collected
        = std::make_shared<Collected>(Collected{{.hasSilentMembers = !dead.empty()}, members.size() + 1});
    const auto endOne = [collected, received = std::move(received)] {
        if (--collected->outstanding == 0)
            received(std::move(collected->responses));
    };
    for (const Member &member : members) {
        const WireFormat format = historyFormatFor(member.level); // Compat(0.1.0): Level 0 responds in format 2.
        HistoryRequest understood = request;
        if (auto *query = std::get_if<HistoryQuery>(&understood); query && member.level < historyKindsLevel)
            query->kinds = {}; // Compat(0.2.0): merge() removes the unwanted versions of these members.
        m_access.ask(member, understood, historyTimeoutMs, [=](std::optional<QByteArray> &&response) {
            if (response)
                collected->responses.contents.emplace_back(*std::move(response), format);
            else
                collected->responses.hasSilentMembers = true;
            endOne();
        });
    }
    endOne();
}

HistoryPage HistoryLoop::merge(const HistoryQuery &query, std::vector<Version> &&versions) const
{
    // By path, the newest first. Of the same version from several members, one that knows most about what it replaced
    // comes first, and then one that has its fields.
    const auto rank = [](const Version &version) {
        const Record &record = *version.record;
        return std::tuple(record.pathText(), ~record.time.ticks, ~record.author.value, ~record.replaces.ticks,
                          record.fields().isEmpty());
    };
    std::ranges::sort(versions, {}, rank);
    const auto isSame = [](const Version &left, const Version &right) {
        return left.record->pathText() == right.record->pathText() && left.record->version() == right.record->version();
    };
    const auto doubles = std::ranges::unique(versions, isSame);
    versions.erase(doubles.begin(), doubles.end());

    HistoryPage page;
    for (auto begin = versions.begin(); begin != versions.end();) {
        const auto end = std::find_if(begin, versions.end(), [&](const Version &version) {
            return version.record->pathText() != begin->record->pathText();
        });
        relate({begin, end});
        if (query.kinds.adds(begin->record->pathKind()))
            markEarlierStates({begin, end});
        std::move(begin, end, std::back_inserter(page.versions));
        begin = end;
    }

    std::erase_if(page.versions, [&query](const Version &version) {
        const Record &record = *version.record;
        return (query.before && record.version() >= *query.before) || !query.selects(record.path())
            || (!query.kinds.hasHosts && record.pathKind() == ResourceKind::Host && reasonOf(record).isEmpty());
    });
    std::ranges::sort(page.versions, std::ranges::greater(),
                      [](const Version &version) { return version.record->version(); });
    page.hasMore = page.versions.size() > query.limit;
    if (page.hasMore)
        page.versions.erase(page.versions.begin() + qsizetype(query.limit), page.versions.end());
    return page;
}

/// versions: of one resource, the newest first.
void HistoryLoop::relate(std::span<Version> versions) const
{
    const Record &newest = *versions.front().record;
    const RecordPointer current = m_access.store.findIncludingTombstone(newest.path());
    // Another member may have a newer version that has not arrived here yet.
    relateVersions(versions, current && current->version() >= newest.version() ? current->changedAt : newest.time);
}

} // namespace nesoi
