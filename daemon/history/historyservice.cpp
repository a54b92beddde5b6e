// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyservice.h"

#include "gossip/gossipservice.h"
#include "history/historyaccess.h"
#include "history/historycodec.h"
#include "history/historycopier.h"
#include "history/pagedescriber.h"
#include "http/workingmemory.h"
#include "rollout/records/rollout.h"
#include "storage/writer.h"
#include "store/recordfields.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <tuple>
#include <utility>

#include <sys/resource.h>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int historyTimeoutMs = 1000;
constexpr int historyKindsLevel = 2;
constexpr int maxWaitingReaders = 64;
constexpr int lowPriority = 10; ///< A nice value.
constexpr qint64 maxReservedBytes = 64 * 1024 * 1024; ///< For all states in flight. A single one may need more.

Problem tooManyReaders()
{
    return {503, "overloaded", "Too many clients are reading the history: try again in a second."};
}

// ---- On the thread "history"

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

struct MemberResponses {
    /// Compat(0.1.0): Each response has the format of its member.
    std::vector<std::pair<QByteArray, WireFormat>> contents{};
    bool hasSilentMembers = false;
};

/// Sends a request to some other members. received: called once, with the responses that have arrived in time.
void askMembers(HistoryAccess &access, const HistoryRequest &request, std::function<void(MemberResponses &&)> received)
{
    auto [members, dead] = access.members();
    members.resize(std::min(members.size(), HistoryAccess::maxAskedMembers));
    struct Collected {
        MemberResponses responses;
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
            query->kinds = {}; // Compat(0.2.0): mergeVersions() removes the unwanted versions of these members.
        access.ask(member, understood, historyTimeoutMs, [=](std::optional<QByteArray> &&response) {
            if (response)
                collected->responses.contents.emplace_back(*std::move(response), format);
            else
                collected->responses.hasSilentMembers = true;
            endOne();
        });
    }
    endOne();
}

/// versions: of one resource, the newest first.
void relateToCurrent(const HistoryAccess &access, std::span<Version> versions)
{
    const Record &newest = *versions.front().record;
    const RecordPointer current = access.store.findIncludingTombstone(newest.path());
    // Another member may have a newer version that has not arrived here yet.
    relateVersions(versions, current && current->version() >= newest.version() ? current->changedAt : newest.time);
}

HistoryPage mergeVersions(const HistoryAccess &access, const HistoryQuery &query, std::vector<Version> &&versions)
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
        relateToCurrent(access, {begin, end});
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

void findPage(HistoryAccess &access, const HistoryQuery &query,
              const std::function<void(HistoryService::Found &&)> &answer)
{
    HistoryQuery wider = query;
    ++wider.limit; // To find out whether there are more.
    const auto reader = access.reader();
    auto found = reader ? (*reader)->find(wider) : reader.error();
    askMembers(access, wider, [&access, query, answer, own = std::move(found)](MemberResponses &&responses) mutable {
        if (!own && responses.contents.empty())
            return answer(storageProblem(own.error()));
        std::vector<Version> versions = own ? std::move(*own) : std::vector<Version>();
        for (const auto &[response, format] : responses.contents) {
            if (auto others = decodeVersions(response, format))
                std::ranges::move(*others, std::back_inserter(versions));
        }
        HistoryPage page = mergeVersions(access, query, std::move(versions));
        page.hasSilentMembers = responses.hasSilentMembers || !own;
        answer(std::move(page));
    });
}

void describePage(HistoryAccess &access, const HistoryQuery &query, bool findsKeys,
                  const std::function<void(HistoryService::Found &&)> &answer)
{
    const auto finish = [=, &access](PageDescriber &describer) {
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
        access.post([=, &access] { describePage(access, next, findsKeys, keepGap); });
    };
    findPage(access, query, [=, &access](HistoryService::Found &&found) {
        if (!found)
            return answer(std::move(found));
        const auto describer = std::make_shared<PageDescriber>(access, query, findsKeys, *std::move(found));
        const std::vector<VersionName> missing = describer->begin();
        if (missing.empty())
            return finish(*describer);
        askMembers(access, missing, [describer, finish](MemberResponses &&responses) {
            for (const auto &[response, format] : responses.contents)
                describer->addTexts(decodeRecords(response, format).value_or(std::vector<RecordPointer>()));
            finish(*describer);
        });
    });
}

void readVersionText(HistoryAccess &access, const VersionName &version,
                     const std::function<void(HistoryService::Text &&)> &answer)
{
    const auto reader = access.reader();
    const auto found = reader ? (*reader)->read({&version, 1}) : reader.error();
    if (found && !found->empty())
        return answer(HistoryText{.record = found->front()});
    askMembers(access, std::vector{version}, [answer, version, found](MemberResponses &&responses) {
        HistoryText text{.hasSilentMembers = responses.hasSilentMembers};
        for (const auto &[response, format] : responses.contents) {
            for (const RecordPointer &record : decodeRecords(response, format).value_or(std::vector<RecordPointer>())) {
                if (VersionName{record->path(), record->version()} == version)
                    text.record = record;
            }
        }
        if (!found && !text.record)
            return answer(storageProblem(found.error()));
        answer(std::move(text));
    });
}

/// reservation: destroyed when the state needs no memory any more.
void rebuildState(HistoryAccess &access, const StateQuery &query, const std::shared_ptr<void> &reservation,
                  const std::function<void(HistoryService::Rebuilt &&)> &answer)
{
    const auto print = [&access, query, reservation, answer](Result<std::shared_ptr<StatePlan>, Problem> &&plan) {
        if (!plan)
            return answer(plan.error());
        const auto printer = std::make_shared<StatePrinter>(query, *plan, access.gossip.view()->cluster, reservation);
        printer->print([printer, answer](std::optional<StatePart> &&first) {
            if (first)
                answer(RebuiltState{*std::move(first), printer});
            else
                answer(Problem{503, "incomplete", "Some versions could not be read: try again."});
        });
    };
    std::make_shared<StateSearch>(access, query, print)->start();
}

/// Reads texts for another member. If memory is short, it leaves out those after the first megabytes.
std::optional<QByteArray> respondWithTexts(HistoryAccess &access, HistoryReader &reader,
                                           std::span<const VersionName> names, WireFormat format)
{
    constexpr qint64 copies = 4; // The records, the growing response, and its encryption.
    MemoryReservation reservation(access.memory);
    std::vector<RecordPointer> records;
    qint64 bytes = 0;
    for (const VersionName &name : names) {
        // Compat(0.1.0): VersionSource::readByName() asks for less, and takes a missing text for a deleted one.
        if (bytes > 2 * qint64(HistoryReader::maxTextBytes) && reservation.growTo(copies * bytes))
            break;
        const auto found = reader.read({&name, 1});
        if (!found)
            return std::nullopt;
        for (const RecordPointer &record : *found)
            bytes += records.emplace_back(record)->body().size();
    }
    return encode(records, format);
}

std::optional<QByteArray> respondFromFile(HistoryAccess &access, const QByteArray &request)
{
    const auto decoded = decodeHistoryRequest(request, access.cluster);
    const auto reader = decoded ? access.reader() : StorageError();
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
        return encode(ScanResponse{*std::move(page), access.writer.historyBounds()});
    }
    if (const auto *sequences = std::get_if<std::vector<quint64>>(&*decoded)) {
        const auto records = (*reader)->readRows(*sequences);
        return records ? std::optional(encodeRows(*records)) : std::nullopt;
    }
    return respondWithTexts(access, **reader, std::get<std::vector<VersionName>>(*decoded), historyFormatOf(request));
}

} // namespace

HistoryService::HistoryService(const QString &dataFile, const Store &store, const GossipService &gossip,
                               PeerSecurity &security, Writer &writer, WorkingMemory &memory)
    : m_access(std::make_unique<HistoryAccess>(dataFile, store, gossip, security, writer, memory, m_isDamaged))
{
    auto *copier = new HistoryCopier(*m_access, m_isCopied);
    m_thread.setObjectName(u"history"_s); // Becomes the thread's name.
    m_access->moveToThread(&m_thread);
    // Reading can take long. On a busy machine, writes come first. (On Linux, each thread has its own priority.)
    QObject::connect(&m_thread, &QThread::started, copier, [copier] {
        setpriority(PRIO_PROCESS, 0, lowPriority);
        copier->start();
    });
    QObject::connect(
        &m_thread, &QThread::finished, &m_thread, [this] { m_access.reset(); }, Qt::DirectConnection);
}

HistoryService::~HistoryService()
{
    m_thread.quit();
    m_thread.wait();
}

void HistoryService::start()
{
    m_thread.start();
}

/// Runs work on the thread, or refuses it if too much is waiting there. waiting: counts the work of its kind.
template <typename Answer, typename Work>
void HistoryService::run(std::atomic<int> &waiting, const std::function<void(Answer &&)> &answer, const Answer &refusal,
                         const Work &work)
{
    const bool isRefused = ++waiting > maxWaitingReaders;
    m_access->post([&waiting, answer, refusal, work, isRefused] {
        --waiting;
        if (isRefused)
            answer(Answer(refusal));
        else
            work();
    });
}

void HistoryService::find(const HistoryQuery &query, const std::function<void(Found &&)> &answer)
{
    run<Found>(m_waiting, answer, tooManyReaders(), [this, query, answer] { findPage(*m_access, query, answer); });
}

void HistoryService::describe(const HistoryQuery &query, bool findsKeys, const std::function<void(Found &&)> &answer)
{
    run<Found>(m_waiting, answer, tooManyReaders(), [=, this] { describePage(*m_access, query, findsKeys, answer); });
}

void HistoryService::read(const VersionName &version, const std::function<void(Text &&)> &answer)
{
    run<Text>(m_waiting, answer, tooManyReaders(),
              [this, version, answer] { readVersionText(*m_access, version, answer); });
}

void HistoryService::findPins(const RunningPinsQuery &query, const std::function<void(Pins &&)> &answer)
{
    run<Pins>(m_waiting, answer, tooManyReaders(), [this, query, answer] {
        auto uses = findRunningPins(*m_access, query);
        answer(uses ? Pins(*std::move(uses)) : Pins(storageProblem(uses.error())));
    });
}

void HistoryService::findJumps(const std::function<void(VersionJumps &&)> &answer)
{
    m_access->post([this, answer] { scanForVersionJumps(*m_access, answer); });
}

void HistoryService::rebuild(const StateQuery &query, const std::function<void(Rebuilt &&)> &answer)
{
    const Store::Size size = m_access->store.size();
    const qint64 bytes
        = StateSearch::memoryFor(size.of(ResourceKind::Application) + size.of(ResourceKind::Schema)
                                 + size.of(ResourceKind::Host) + size.of(ResourceKind::Hook) + size.tombstones);
    const auto memory = std::make_shared<MemoryReservation>(m_access->memory);
    if (const auto problem = memory->growTo(bytes))
        return m_access->post([answer, problem] { answer(*problem); });
    const qint64 before = m_reservedBytes->fetch_add(bytes);
    std::shared_ptr<void> reservation(nullptr,
                                      [reserved = m_reservedBytes, bytes, memory](void *) { *reserved -= bytes; });
    if (before > 0 && before + bytes > maxReservedBytes)
        reservation.reset();
    run<Rebuilt>(m_waiting, answer, tooManyReaders(), [this, query, reservation, answer] {
        if (reservation.use_count() == 0)
            answer(tooManyReaders());
        else
            rebuildState(*m_access, query, reservation, answer);
    });
}

void HistoryService::print(const std::shared_ptr<StatePrinter> &printer, const StatePrinter::Done &done)
{
    m_access->post([printer, done] { printer->print(done); });
}

void HistoryService::respondToPeer(const QByteArray &request,
                                   const std::function<void(std::optional<QByteArray> &&)> &answer)
{
    run<std::optional<QByteArray>>(m_waitingPeers, answer, std::nullopt,
                                   [this, request, answer] { answer(respondFromFile(*m_access, request)); });
}

} // namespace nesoi
