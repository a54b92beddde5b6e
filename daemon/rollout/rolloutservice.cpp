// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutservice.h"

#include "clocks.h"
#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "history/historyservice.h"
#include "rollout/prometheusclient.h"
#include "rollout/records/proposal.h"
#include "store/recordfields.h"

#include <QLoggingCategory>

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

Q_LOGGING_CATEGORY(lcRollout, "nesoi.rollout")

/// record: may be null or a tombstone.
bool isUnendedRollout(const RecordPointer &record)
{
    return record && rolloutStateOf(record->body()).value_or(RolloutState::Aborted) <= RolloutState::Promoting;
}

/// Logs nothing of the candidate, and nothing that a host or a client has worded.
void logRollout(const Record &record)
{
    const std::optional<Rollout> rollout = Rollout::parse(record);
    if (!rollout)
        return;
    const QByteArray name = "The rollout of " + rollout->candidate.path.text();
    if (rollout->state == RolloutState::Running)
        qCInfo(lcRollout, "%s begins step %d of %zu.", name.constData(), rollout->step, rollout->steps.size());
    else if (rollout->failure && rollout->failure->cause.isOfChange())
        qCWarning(lcRollout, "%s is rolled back, because %s (%s). See %s.", name.constData(),
                  std::string(rollout->failure->cause.row().predicate).c_str(), rollout->failure->cause.name().c_str(),
                  rollout->path().text().constData());
    else if (rollout->failure)
        qCWarning(lcRollout, "%s is rolled back, because %s has failed (%s). See %s.", name.constData(),
                  rollout->failure->path.c_str(), rollout->failure->cause.name().c_str(),
                  rollout->path().text().constData());
    else
        qCInfo(lcRollout, "%s is %s.", name.constData(), rolloutStateName(rollout->state).toByteArray().constData());
}

void logProposal(const Record &record)
{
    if (const auto state = proposalStateOf(record.body()); state && state != ProposalState::Waiting)
        qCInfo(lcRollout, "The proposal for %s has ended (%s). See %s.", record.path().subject().text().constData(),
               proposalStateName(*state).toByteArray().constData(), record.path().text().constData());
}

void logEmergency(const Record &record)
{
    qCWarning(lcRollout, "%s is %s in an emergency, %s rollout. Its history says who did it, and why.",
              record.path().text().constData(), record.isTombstone() ? "deleted" : "changed",
              isUrgent(record.fields()) ? "by an urgent" : "without a");
}

void logRevert(const Record &record)
{
    qCWarning(lcRollout, "The last change of %s is reverted, because most instances have refused it. See its history.",
              record.path().text().constData());
}

std::future<RecordPointer> findReplaced(HistoryService &history, const Record &record)
{
    constexpr quint64 limit = 10; // The schema or a web-hook of the application may have a version of the same time.
    const auto result = std::make_shared<std::promise<RecordPointer>>();
    std::future<RecordPointer> future = result->get_future();
    const auto deliver
        = [result](const HistoryService::Text &text) { result->set_value(text ? text->record : RecordPointer()); };
    const auto read
        = [&history, deliver, path = record.path(), time = record.replaces](const HistoryService::Found &page) {
              for (const Version &version : page ? page->versions : std::vector<Version>()) {
                  if (version.record->time == time && version.record->path() == path)
                      return history.read({path, version.record->version()}, deliver);
              }
              deliver(HistoryText());
          };
    const RecordVersion next{{record.replaces.ticks + 1}, {}};
    history.find({.paths = {record.path().text()}, .limit = limit, .before = next}, read);
    return future;
}

} // namespace

RolloutService::RolloutService(const Store &store, Writer &writer, GossipService &gossip, HistoryService &history,
                               Liveness &liveness, const PrometheusServer &prometheus, CheckCandidate check)
    : m_store(store)
    , m_writer(writer)
    , m_gossip(gossip)
    , m_liveness(liveness)
    , m_driver(
          store, [&liveness](const ResourcePath &host) { return liveness.isAlive(host); },
          std::bind_front(&RolloutService::askMetric, this), std::move(check),
          [&history](const Record &record) { return findReplaced(history, record); })
    , m_parts(store)
    , m_latecomers(store, std::bind_front(&Liveness::isAlive, &liveness))
    , m_statistics{.running = std::ranges::count_if(store.liveRecords(ResourceKind::Rollout), isUnendedRollout)}
    , m_prometheus(prometheus.url.isEmpty() ? nullptr : std::make_unique<PrometheusClient>(prometheus))
{
}

RolloutService::~RolloutService() = default;

void RolloutService::start()
{
    m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    pthread_setname_np(m_thread.native_handle(), "rollout");
}

void RolloutService::wake()
{
    post([] {});
}

void RolloutService::committed(const Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (!change.isVisible())
            continue;
        const RecordPointer &record = change.after;
        const ResourceKind kind = record->pathKind();
        if (kind == ResourceKind::Rollout)
            count(change);
        if (record->author != m_writer.author())
            continue;
        if (kind == ResourceKind::Rollout)
            post([record] { logRollout(*record); });
        else if (kind == ResourceKind::Proposal)
            post([record] { logProposal(*record); });
        else if (kind == ResourceKind::Application && isEmergency(record->fields()))
            post([record] { logEmergency(*record); });
        else if (kind == ResourceKind::Application && revertTimeIn(record->fields()))
            post([record] { logRevert(*record); });
    }
    for (const ResourcePath &path : pathsToNotice(commit)) {
        if (path.kind() != ResourceKind::Report || m_store.holds(path)) // Most hosts that are deleted have no report.
            post([this, path] { m_driver.notice(path); });
    }
}

/// Also gives them the order that all members know.
std::unique_lock<std::mutex> RolloutService::lockQueues() const
{
    const bool hasOldMember = checkLevel(m_gossip.view()->members, turnOrderLevel, {}).has_value();
    std::unique_lock lock(m_latecomersMutex);
    m_latecomers.services().setOrder(hasOldMember ? TurnOrder::Names : TurnOrder::LongestWait);
    return lock;
}

std::optional<TurnPlace> RolloutService::latePlaceOf(const ResourcePath &application, const ResourcePath &host,
                                                     bool isInService) const
{
    const std::unique_lock lock = lockQueues();
    return isInService ? m_latecomers.placeInService(application, host, m_liveness.now())
                       : m_latecomers.placeOf(application, host, m_liveness.now());
}

std::optional<TurnPlace> RolloutService::placeForHosts(const ResourcePath &host) const
{
    const std::unique_lock lock = lockQueues();
    return m_latecomers.services().placeForHosts(host, m_liveness.now());
}

RolloutService::Statistics RolloutService::statistics() const
{
    const std::lock_guard lock(m_mutex);
    return m_statistics;
}

std::vector<BlockedRevert> RolloutService::blockedReverts() const
{
    const std::lock_guard lock(m_mutex);
    return m_blockedReverts;
}

void RolloutService::count(const Change &rollout)
{
    const std::optional<RolloutState> state = rolloutStateOf(rollout.after->body());
    const std::lock_guard lock(m_mutex);
    m_statistics.running += int(isUnendedRollout(rollout.after)) - int(isUnendedRollout(rollout.before));
    if (state && rollout.after->author == m_writer.author())
        ++m_statistics.written.at(size_t(*state));
}

void RolloutService::post(std::function<void()> task)
{
    {
        const std::lock_guard lock(m_mutex);
        m_tasks.push_back(std::move(task));
    }
    m_call.notify_one();
}

void RolloutService::askMetric(const QByteArray &query, const std::function<void(MetricReading)> &done)
{
    const auto deliver = [this, done](const MetricReading &reading) { post([done, reading] { done(reading); }); };
    if (m_prometheus)
        m_prometheus->ask(query, deliver);
    else
        deliver({.problem = "The leader has no --prometheus-url: set it on all nodes.", .isHopeless = true});
}

void RolloutService::run(const std::stop_token &stop)
{
    const auto isCalled = [this] { return !m_tasks.empty(); };
    std::unique_lock lock(m_mutex);
    while (!stop.stop_requested()) {
        const std::vector<std::function<void()>> tasks = std::exchange(m_tasks, {});
        lock.unlock();
        for (const std::function<void()> &task : tasks)
            task();
        const auto begin = std::chrono::steady_clock::now();
        const std::optional<qint64> pause = advance();
        lock.lock();
        m_blockedReverts = m_driver.blockedReverts();
        if (pause)
            m_call.wait_until(lock, stop, begin + std::chrono::microseconds(*pause), isCalled);
        else
            m_call.wait(lock, stop, isCalled);
    }
}

/// Returns RolloutDriver::Progress::pause if it must be called again.
std::optional<qint64> RolloutService::advance()
{
    const std::shared_ptr<const ClusterView> view = m_gossip.view();
    const bool leads = view->isLeadingMajority() && !m_writer.isStopping();
    const bool isRecovering = leads && m_liveness.isRecovering();
    RolloutDriver::Progress progress = m_driver.advance({.leads = leads && !isRecovering,
                                                         .horizon = view->horizon,
                                                         .steadyNow = steadyMicroseconds(),
                                                         .clusterNow = m_liveness.now()});
    if (progress.needsHorizon)
        m_gossip.advanceHorizon();
    // GossipService pushes all records that this node writes. The driver repeats a move that the disk has refused.
    // Readings come first, so that a client that sees the end of a step also finds the reading that has decided it.
    for (LeaderWrites &writes : progress.writes)
        m_writer.addToBatch([own = std::move(writes)](Batch &batch) mutable { std::ignore = own.apply(batch); }, {});
    for (RolloutMove &move : progress.moves)
        m_writer.addToBatch([own = std::move(move)](Batch &batch) mutable { std::ignore = own.apply(batch); }, {});
    return progress.isBusy || isRecovering ? std::optional(progress.pause) : std::nullopt;
}

} // namespace nesoi
