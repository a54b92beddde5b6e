// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hookcoordinator.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 ticksPerHour = 3'600'000 / CheckpointSchedule::interval;
constexpr MonotonicMs maxStoppingStep = 1000;
constexpr MonotonicMs stoppingPollInterval = 10;

} // namespace

HookCoordinator::HookCoordinator(Environment &environment, Notifier &notifier, std::span<const Checkpoint> kept)
    : m_environment(environment)
    , m_notifier(notifier)
{
    for (const Checkpoint &checkpoint : kept)
        m_notifier.receive(checkpoint, 0);
    std::ignore = m_schedule.toKeep(m_notifier.checkpoints()); // They are already in the data file.
}

void HookCoordinator::tick()
{
    if (m_isStopping)
        return;
    const Cluster cluster = m_environment.cluster();
    followElection(cluster);
    sendCheckpoints(cluster);
    if (auto due = m_schedule.toKeepInTime(m_notifier.checkpoints(), m_environment.now()); !due.empty())
        keep(std::move(due));
    if (++m_ticks % ticksPerHour == 0)
        m_notifier.forgetDeleted();
    deliverWhatIsDue();
}

// ---- Leading and following

/// Begins to take over or steps down after an election. While the members do not agree, the previous leader continues.
void HookCoordinator::followElection(const Cluster &cluster)
{
    if (m_notifier.isLeading()) {
        if (cluster.leader != cluster.self && cluster.leader != NodeId())
            stepDown();
    } else if (cluster.isLeading() && m_requestsInFlight == 0) {
        const std::vector<Member> others = CheckpointSchedule::liveOthers(cluster.members, cluster.self);
        m_requestsInFlight = others.size();
        if (others.empty())
            becomeLeader();
        for (const Member &member : others) {
            m_environment.request(member, [this](const std::vector<Checkpoint> &checkpoints) {
                receive(checkpoints);
                if (--m_requestsInFlight == 0)
                    becomeLeader();
            });
        }
    }
}

/// Starts leading. The Writer first applies a commit and then reports it. So each commit is either already in the Store
/// or will be reported. The same is true of deaths.
void HookCoordinator::becomeLeader()
{
    if (m_isStopping || !m_environment.cluster().isLeading())
        return;
    m_environment.setLeading(true);
    m_notifier.becomeLeader(m_environment.now());
    deliverWhatIsDue();
}

void HookCoordinator::stepDown()
{
    m_environment.setLeading(false);
    m_notifier.stepDown();
}

// ---- Checkpoints

void HookCoordinator::receive(std::span<const Checkpoint> checkpoints)
{
    for (const Checkpoint &checkpoint : checkpoints)
        m_notifier.receive(checkpoint, m_environment.now());
}

void HookCoordinator::keep(std::vector<Checkpoint> &&checkpoints, const std::function<void()> &done)
{
    const quint64 revision = m_notifier.checkpoints().revision();
    m_environment.keep(std::move(checkpoints), [this, done, revision](bool isOnDisk) {
        if (isOnDisk) {
            m_notifier.kept(revision);
        } else {
            m_schedule.keepFailed();
            m_notifier.notKept(m_environment.now(), m_environment.clusterMicroseconds());
        }
        if (done)
            done();
    });
}

void HookCoordinator::sendCheckpoints(const Cluster &cluster)
{
    const std::vector<Member> others = CheckpointSchedule::liveOthers(cluster.members, cluster.self);
    for (const auto &transfer : m_schedule.transfers(m_notifier.checkpoints(), others, cluster.self, cluster.leader))
        m_environment.send(transfer, [this, transfer](bool hasSucceeded) { m_schedule.ended(transfer, hasSucceeded); });
}

// ---- Deliveries

void HookCoordinator::committed(std::span<const Commit> commits)
{
    const MonotonicMs now = m_environment.now();
    for (const Commit &commit : commits)
        m_notifier.committed(commit, now);
    deliverWhatIsDue();
}

void HookCoordinator::missedCommits()
{
    if (!m_notifier.isLeading())
        return;
    m_notifier.stepDown();
    m_notifier.becomeLeader(m_environment.now());
    deliverWhatIsDue();
}

void HookCoordinator::deliverWhatIsDue()
{
    if (!m_notifier.isLeading() || m_isStopping)
        return;
    while (const auto delivery = m_notifier.next(m_environment.now(), m_environment.clusterMicroseconds())) {
        ++m_deliveriesInFlight;
        m_environment.deliver(*delivery);
    }
    if (m_notifier.waitsForDisk() && !std::exchange(m_isKeeping, true)) {
        m_notifier.recordDue(m_environment.clusterMicroseconds());
        keep(m_schedule.toKeep(m_notifier.checkpoints()), [this] {
            m_isKeeping = false;
            deliverWhatIsDue();
        });
    }
    wakeForRetry();
}

/// Plans a call for the next retry, if it is due before the next tick.
void HookCoordinator::wakeForRetry()
{
    const MonotonicMs now = m_environment.now();
    const auto due = m_notifier.queue().nextTime();
    if (!due || *due > now + CheckpointSchedule::interval || (m_wakesAt && *m_wakesAt <= *due))
        return;
    m_wakesAt = due;
    m_environment.callAfter(std::max<MonotonicMs>(*due - now, 0), [this, due] {
        if (m_wakesAt == due)
            m_wakesAt.reset();
        deliverWhatIsDue();
    });
}

void HookCoordinator::ended(const HookDelivery &delivery, const DeliveryOutcome &outcome)
{
    --m_deliveriesInFlight;
    m_notifier.ended(delivery, outcome, m_environment.now(), m_environment.clusterMicroseconds());
    deliverWhatIsDue();
}

// ---- Stopping

void HookCoordinator::stop(const std::function<void()> &done)
{
    if (std::exchange(m_isStopping, true))
        return;
    const auto passOn = [this, done] {
        stepDown();
        keep(m_notifier.checkpoints().since(0));
        const auto isSent = [this] {
            sendCheckpoints(m_environment.cluster());
            return !m_schedule.isSending();
        };
        waitUntil(isSent, m_environment.now() + maxStoppingStep, done);
    };
    waitUntil([this] { return m_deliveriesInFlight == 0; }, m_environment.now() + maxStoppingStep, passOn);
}

void HookCoordinator::waitUntil(const std::function<bool()> &isMet, MonotonicMs deadline,
                                const std::function<void()> &done)
{
    if (isMet() || m_environment.now() >= deadline)
        done();
    else
        m_environment.callAfter(stoppingPollInterval, [=, this] { waitUntil(isMet, deadline, done); });
}

} // namespace nesoi
