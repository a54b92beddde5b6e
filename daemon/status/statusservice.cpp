// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/statusservice.h"

#include "gossip/gossipservice.h"
#include "resource/statussituation.h"

#include <QEventLoop>
#include <QTimer>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int statusUpdateMs = 250;
constexpr int minFailedDeliveries = 3; ///< In a row. Fewer are usual while a receiver restarts.
constexpr qsizetype hooksInOneCheck = 2000;
constexpr qint64 maxReplacedBytesInQueue = 4 << 20;

/// Returns how many entries the leader passes on. Each needs about 2 KiB on its way, and nodes limit the whole text.
size_t maxReportedEntries(const MemoryUse &memory)
{
    return size_t(std::min<qint64>(memory.limit / (128 * 1024), 20'000));
}

bool needsAttention(const ShownHookState &hook)
{
    // A test, or a message to a chat that may be lost. Neither is repeated, so neither counts in `failures`.
    const bool isUnconfirmed = hook.failures == 0 && !hook.lastStatus.isEmpty() && !hook.lastStatus.startsWith('2');
    return hook.isFailing || hook.failures >= minFailedDeliveries || isUnconfirmed;
}

void keepLatest(RecordPointer &latest, const RecordPointer &record)
{
    if (record->traits().isKnown && (!latest || record->updatedAt() > latest->updatedAt()))
        latest = record;
}

bool isJumpOfApplication(const Change &change)
{
    return change.after->pathKind() == ResourceKind::Application && change.before
        && VersionJump::isBetween(change.before->time, change.after->time, change.after->replaces);
}

} // namespace

StatusService::StatusService(const StatusSetup &setup)
    : m_setup(setup)
    , m_resources(setup.own.store, setup.liveness, setup.services, m_board, m_budget)
    , m_lostChanges(setup.own.store, setup.own.history, m_board)
    , m_thread(QThread::create([this] { run(); }))
{
    m_thread->setObjectName(u"status"_s);
    m_receiver.moveToThread(m_thread.get());
}

StatusService::~StatusService()
{
    stop();
}

void StatusService::start(std::function<void()> changed)
{
    m_changed = std::move(changed);
    m_thread->start();
}

void StatusService::stop()
{
    m_thread->quit();
    m_thread->wait();
}

void StatusService::committed(const Commit &commit)
{
    const qint64 now = m_setup.liveness.now();
    const std::lock_guard lock(m_mutex);
    for (const Change &change : commit.changes) {
        keepLatest(m_latest, change.after);
        if (change.before && !m_queue.empty())
            m_replacedBytes += storedSizeOf(*change.before);
        if (isRefresh(change))
            continue;
        m_queue.push_back(change.after);
        if (isJumpOfApplication(change))
            m_jumps.push_back({change.after->path(), change.before->version(), change.after->version()});
        if (const auto bypass = findNewBypass(change, now))
            ++m_bypasses.at(size_t(*bypass));
    }
    m_queue.insert(m_queue.end(), commit.expired.begin(), commit.expired.end());
    m_queue.insert(m_queue.end(), commit.relisted.begin(), commit.relisted.end());
    m_queue.insert(m_queue.end(), commit.revived.begin(), commit.revived.end());
    // The second term keeps the cost for each write constant.
    if (m_replacedBytes > maxReplacedBytesInQueue + 64 * std::ssize(m_queue))
        thinOutQueue();
}

/// Lets go of the records that have been replaced, while the thread is behind. A later change is in the queue itself.
void StatusService::thinOutQueue()
{
    m_replacedBytes = 0;
    for (RecordPointer &record : m_queue) {
        const RecordPointer current = m_setup.own.store.findIncludingTombstone(record->path());
        if (current)
            record = current->changedAt == record->changedAt ? current : RecordPointer();
    }
    std::erase(m_queue, RecordPointer());
}

void StatusService::afterUpdate(std::function<void()> done)
{
    const std::lock_guard lock(m_mutex);
    m_waiting.push_back(std::move(done));
    if (m_waiting.size() == 1)
        QMetaObject::invokeMethod(
            &m_receiver, [this] { update(); }, Qt::QueuedConnection);
}

std::optional<QByteArray> StatusService::respondToPeer(const QByteArray &request)
{
    return m_reports.respond(*m_setup.gossip.view(), request);
}

// ---- The thread "status"

void StatusService::run()
{
    m_resources.load(m_setup.liveness.now());
    m_lostChanges.load();
    findLatestRecord();
    if (m_setup.isOpenToOthers)
        m_board.replace("settings", {{StatusType::ClusterOpen, "/cluster"}}, m_setup.liveness.now());
    update();

    PeerClient client(m_setup.security, nullptr);
    QTimer updates;
    updates.callOnTimeout([&] {
        update();
        if (m_announced.exchange(m_board.revision()) != m_board.revision())
            m_changed();
    });
    updates.start(statusUpdateMs);
    QTimer reports;
    reports.callOnTimeout([&] { report(client); });
    reports.start(int(NodeReports::minInterval));
    QEventLoop().exec();
    client.stop();
}

void StatusService::findLatestRecord()
{
    RecordPointer latest;
    for (const KindTraits &traits : resourceKinds) {
        for (const RecordPointer &record : m_setup.own.store.liveRecords(traits.kind))
            keepLatest(latest, record);
    }
    for (const RecordPointer &tombstone : m_setup.own.store.tombstones())
        keepLatest(latest, tombstone);
    const std::lock_guard lock(m_mutex);
    if (latest)
        keepLatest(m_latest, latest);
}

void StatusService::update()
{
    std::unique_lock lock(m_mutex);
    auto changed = std::exchange(m_queue, {});
    m_replacedBytes = 0;
    const auto waiting = std::exchange(m_waiting, {});
    const VersionJumps jumps = std::exchange(m_jumps, {});
    const RecordPointer latest = m_latest;
    lock.unlock();
    const qint64 now = m_setup.liveness.now();
    m_lostChanges.update(jumps, changed, now);
    m_resources.update(std::move(changed), now);
    m_board.replace("timestamps", checkTimestamps(latest, now), now);
    checkNodes(now);
    for (const auto &done : waiting)
        done();
}

void StatusService::checkNodes(qint64 now)
{
    const auto view = m_setup.gossip.view();
    m_board.replace("gossip", m_members.check(*view, now), now);
    NodePairs broken = m_reports.brokenLinks();
    for (const NodeId peer : m_links.unreached())
        broken.emplace(std::minmax(view->self, peer));
    m_board.replace("links", checkLinks(*view, broken), now);
    m_ownEntries = m_board.replace("own", checkOwnNode(m_setup.own, *view, now), now);
    if (auto reported = m_reports.takeChanged()) {
        std::erase_if(*reported, [own = pathOfMember(view->self)](const auto &entry) { return entry.path == own; });
        m_board.replace("reports", *std::move(reported), now);
    }

    std::set<StatusGap> gaps;
    if (!view->isReady || view->isStale())
        gaps.insert(StatusGap::NotReady);
    if (view->isCutOff)
        gaps.insert(StatusGap::CutOff);
    if (view->leader == NodeId())
        gaps.insert(StatusGap::NoLeader);
    else if (!m_reports.isComplete(*view))
        gaps.insert(StatusGap::NodeSilent);
    if (m_resources.isIncomplete() || m_reports.isCutShort())
        gaps.insert(StatusGap::Memory);
    m_board.setGaps(gaps, gaps.contains(StatusGap::NodeSilent) ? m_reports.silentAddresses(*view) : QStringList());
}

void StatusService::report(PeerClient &client)
{
    const auto view = m_setup.gossip.view();
    const size_t maxEntries = maxReportedEntries(m_setup.measureMemory());
    checkHooks(view->isLeading(), maxEntries);
    std::vector<StatusEntry> entries = m_ownEntries;
    for (const auto &[application, obstacle] : m_setup.rollouts.blockedReverts()) {
        const char *name = revertObstacleNames.at(size_t(obstacle));
        if (entries.size() <= maxEntries && m_setup.own.store.find(application->path()) == application)
            entries.push_back({StatusType::RevertBlocked,
                               application->path().text(),
                               {{u"obstacle"_s, QLatin1StringView(name)}},
                               0,
                               situationOfObstacle(name).value()});
    }
    entries.insert(entries.end(), m_hookEntries.begin(), m_hookEntries.end());
    const bool isCutShort = entries.size() > maxEntries;
    entries.resize(std::min(entries.size(), maxEntries));
    m_links.update(*view, m_reports.failingPeers(*view));
    m_reports.exchange(
        *view, {entries, m_lostChanges.first(NodeReports::maxLostChanges), m_links.unreached(), isCutShort}, client);
    const bool isLeader = view->leader == view->self;
    m_lostChanges.adopt(isLeader ? m_reports.offeredLostChanges() : m_reports.lostChanges(), !isLeader);
}

/// Reads the states of all web-hooks only if an attempt has ever failed, and one page in each call. It keeps one
/// entry more than maxEntries, which shows that there are too many.
void StatusService::checkHooks(bool isLeading, size_t maxEntries)
{
    const HookService::Statistics hooks = m_setup.hooks.statistics();
    const bool haveAllSucceeded = std::reduce(hooks.attempts.begin(), hooks.attempts.end())
        == hooks.attempts[size_t(HookResponse::Kind::Received)];
    if (!isLeading || (haveAllSucceeded && hooks.depth.failing == 0)) {
        m_hookEntries.clear();
        m_hookRound = {};
        return;
    }
    auto &[states, isAtPrefixHooks, next, entries] = m_hookRound;
    if (states.valid()) {
        if (states.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
            return;
        for (const auto &[hook, state] : states.get()) {
            // Compat(0.5.0): These programs cannot read the path of a PrefixHook, so one entry stands for all of them.
            const QByteArray path = (hook.kind() == ResourceKind::Hook ? hook : ResourcePath::allHooks()).text();
            if (needsAttention(state) && entries.size() <= maxEntries
                && (entries.empty() || entries.back().path != path))
                entries.push_back({StatusType::WebHookFailing, path, {{u"attempts"_s, std::max(state.failures, 1)}}});
        }
        if (next.isEmpty() && !isAtPrefixHooks)
            m_hookEntries = std::exchange(entries, {});
    }
    const Store &store = m_setup.own.store;
    const HookSelection page{isAtPrefixHooks ? ResourcePath::allPrefixHooks() : ResourcePath::allHooks(),
                             {.after = next, .limit = hooksInOneCheck}};
    const Members members = store.members(page.path, page.selection);
    next = members.more ? members.records.back()->pathText().toByteArray() : QByteArray();
    if (!members.more)
        isAtPrefixHooks = !isAtPrefixHooks && store.holds(ResourcePath::allPrefixHooks());
    const auto promise = std::make_shared<std::promise<ShownHookStates>>();
    states = promise->get_future();
    m_setup.hooks.states(page, [promise](ShownHookStates &&found) { promise->set_value(std::move(found)); });
}

} // namespace nesoi
