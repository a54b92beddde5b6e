// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutservice.h"

#include "clocks.h"
#include "gossip/gossipservice.h"

#include <QLoggingCategory>

#include <pthread.h>

#include <algorithm>
#include <chrono>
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
    else if (rollout->failure)
        qCWarning(lcRollout, "%s is rolled back, because %s has failed (%s). See %s.", name.constData(),
                  rollout->failure->path.constData(), rollout->failure->cause.constData(),
                  rollout->path().text().constData());
    else
        qCInfo(lcRollout, "%s is %s.", name.constData(), rolloutStateName(rollout->state).toByteArray().constData());
}

} // namespace

RolloutService::RolloutService(const Store &store, Writer &writer, GossipService &gossip, Liveness &liveness)
    : m_writer(writer)
    , m_gossip(gossip)
    , m_liveness(liveness)
    , m_driver(
          store, [&liveness](const ResourcePath &host) { return liveness.isAlive(host); },
          [](const QByteArray &, const auto &done) {
              done({.problem = "The leader has no --prometheus-url.", .isHopeless = true});
          })
    , m_parts(store)
    , m_statistics{.running = std::ranges::count_if(store.liveRecords(ResourceKind::Rollout), isUnendedRollout)}
{
}

void RolloutService::start()
{
    m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    pthread_setname_np(m_thread.native_handle(), "rollout");
}

void RolloutService::wake()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isCalled = true;
    }
    m_call.notify_one();
}

void RolloutService::committed(const Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (change.after->pathKind() != ResourceKind::Rollout || !change.isVisible())
            continue;
        const std::optional<RolloutState> state = rolloutStateOf(change.after->body());
        const std::lock_guard lock(m_mutex);
        m_statistics.running += int(isUnendedRollout(change.after)) - int(isUnendedRollout(change.before));
        if (state && change.after->author == m_writer.author()) {
            ++m_statistics.written.at(size_t(*state));
            m_toLog.push_back(change.after);
        }
    }
    const std::vector<ResourcePath> changed = rolloutsChangedBy(commit);
    if (changed.empty())
        return;
    {
        const std::lock_guard lock(m_mutex);
        m_toNotice.insert(m_toNotice.end(), changed.begin(), changed.end());
    }
    wake();
}

RolloutService::Statistics RolloutService::statistics() const
{
    const std::lock_guard lock(m_mutex);
    return m_statistics;
}

void RolloutService::run(const std::stop_token &stop)
{
    const auto isCalled = [this] { return m_isCalled; };
    std::unique_lock lock(m_mutex);
    while (!stop.stop_requested()) {
        m_isCalled = false;
        const std::vector<ResourcePath> changed = std::exchange(m_toNotice, {});
        const std::vector<RecordPointer> written = std::exchange(m_toLog, {});
        lock.unlock();
        for (const ResourcePath &path : changed)
            m_driver.notice(path);
        for (const RecordPointer &record : written)
            logRollout(*record);
        const auto begin = std::chrono::steady_clock::now();
        const std::optional<qint64> pause = advance();
        lock.lock();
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
    for (RolloutMove &move : progress.moves)
        m_writer.addToBatch([own = std::move(move)](Batch &batch) mutable { std::ignore = own.apply(batch); }, {});
    for (LeaderWrites &writes : progress.writes)
        m_writer.addToBatch([own = std::move(writes)](Batch &batch) mutable { std::ignore = own.apply(batch); }, {});
    return progress.isBusy || isRecovering ? std::optional(progress.pause) : std::nullopt;
}

} // namespace nesoi
