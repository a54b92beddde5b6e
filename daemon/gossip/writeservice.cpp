// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/writeservice.h"

#include "gossip/wirecodec.h"

#include <QRandomGenerator>

#include <utility>

namespace nesoi
{

namespace
{

constexpr int writeTickMs = 10;
constexpr int writeRequestTimeoutMs = 4000;

} // namespace

WriteService::WriteService(Setup setup, QObject *parent)
    : QObject(parent)
    , m_setup(std::move(setup))
    , m_coordinator(environment())
    , m_client(new PeerClient(m_setup.security, this))
    , m_tick(new QTimer(this))
{
    connect(m_tick, &QTimer::timeout, this, [this] {
        m_coordinator.tick();
        flush();
        if (!m_coordinator.needsTick())
            m_tick->stop();
    });
}

WriteEnvironment WriteService::environment()
{
    const auto addToBatch = [this](Batch::Job job, WriteEnvironment::Done done) {
        m_setup.writer.addToBatch(std::move(job), [this, done = std::move(done)](bool isOnDisk) mutable {
            post([done = std::move(done), isOnDisk] { done(isOnDisk); });
        });
    };
    const auto push = [this](const RecordPointer &record) {
        if (record->author != m_setup.writer.author()) // GossipLoop has got the others from the Writer.
            m_toPush.push_back(record);
    };
    return {.cluster = clusterHash(m_setup.settings.cluster),
            .mtu = m_setup.settings.mtu,
            .firstNumber = QRandomGenerator::system()->generate64(),
            .now = monotonicMilliseconds,
            .clusterTime = [this] { return m_setup.clock.now(); },
            .measureClocks = m_setup.measureClocks,
            .roster = [this]() -> const WriteRoster & { return *m_roster; },
            .addToBatch = addToBatch,
            .post = [this](std::function<void()> task) { post(std::move(task)); },
            .storageProblem = [this] { return m_setup.writer.notStored(); },
            .push = push,
            .keepInHistory = [this](const RecordPointer &record) { m_setup.writer.addHistory({record}, {}); }};
}

std::optional<WriteOutcome> WriteService::submit(WriteRequest &&request, Writer::SubmitMode mode)
{
    if (request.isDryRun) { // No other node may get it, and it must notice a failing disk without using it.
        if (auto problem = m_setup.writer.refusal())
            return WriteOutcome{.token = request.token, .problem = std::move(problem)};
        return m_setup.writer.submit(std::move(request), mode);
    }
    if (request.copies <= 1) {
        // A conditional write must not overtake those that are with the leader, even if this node leads by now.
        if (request.isConditional() && isIdle() && !m_hasTurns)
            request.decidedBy = roster()->decidesHere.value_or(DecidedBy::None);
        if (!request.isConditional() || request.decidedBy != DecidedBy::None) {
            count(request.decidedBy);
            return m_setup.writer.submit(std::move(request), mode);
        }
    }
    ++m_pending; // Before the check, so that a node that stops waits for this write.
    if (auto problem = m_setup.writer.refusal()) {
        --m_pending;
        return WriteOutcome{.token = request.token, .problem = std::move(problem)};
    }
    post([this, request = std::move(request)]() mutable {
        WriteListener *listener = request.listener;
        ++m_writesOfEpoch[m_epoch % 2];
        m_coordinator.write(std::move(request), [this, listener, epoch = m_epoch](WriteOutcome &&outcome) {
            finished(listener, std::move(outcome));
            --m_writesOfEpoch[epoch % 2];
            checkPreviousEpoch();
        });
    });
    return std::nullopt;
}

void WriteService::afterPendingWrites(std::function<void()> done)
{
    post([this, done = std::move(done)] {
        ++m_epoch;
        m_afterPrevious = done;
        checkPreviousEpoch();
    });
}

void WriteService::checkPreviousEpoch()
{
    if (m_afterPrevious && m_writesOfEpoch[(m_epoch + 1) % 2] == 0)
        std::exchange(m_afterPrevious, {})();
}

void WriteService::finished(WriteListener *listener, WriteOutcome &&outcome)
{
    count(outcome.decidedBy);
    if (outcome.problem && outcome.problem->status == 500)
        ++m_tooFewCopies;
    m_refused = m_coordinator.refused();
    m_replies.push_back({listener, std::move(outcome)});
    --m_pending;
}

void WriteService::count(DecidedBy decidedBy)
{
    if (decidedBy != DecidedBy::None)
        ++(decidedBy == DecidedBy::Leader ? m_decidedByLeader : m_decidedByNode);
}

void WriteService::respondToPeer(const QByteArray &request,
                                 std::function<void(const std::optional<QByteArray> &)> respond)
{
    post([this, request, respond = std::move(respond)] { m_coordinator.respond(request, respond); });
}

void WriteService::forgetListeners()
{
    const std::lock_guard lock(m_listenerMutex);
    m_hasListeners = false;
}

std::shared_ptr<const WriteRoster> WriteService::roster() const
{
    const std::lock_guard lock(m_mutex);
    return m_roster;
}

void WriteService::setRoster(WriteRoster roster)
{
    auto shared = std::make_shared<const WriteRoster>(std::move(roster));
    const std::lock_guard lock(m_mutex);
    m_roster = std::move(shared);
}

WriteService::Statistics WriteService::statistics() const
{
    return {.decidedByLeader = m_decidedByLeader,
            .decidedByNode = m_decidedByNode,
            .refused = m_refused,
            .tooFewCopies = m_tooFewCopies};
}

/// All tasks until this thread runs are done together, so their calls share datagrams.
void WriteService::post(std::function<void()> &&task)
{
    {
        const std::lock_guard lock(m_mutex);
        m_tasks.push_back(std::move(task));
        if (m_tasks.size() > 1)
            return;
    }
    QMetaObject::invokeMethod(this, &WriteService::runTasks, Qt::QueuedConnection);
}

void WriteService::runTasks()
{
    std::vector<std::function<void()>> tasks;
    {
        const std::lock_guard lock(m_mutex);
        tasks.swap(m_tasks);
    }
    for (const auto &task : tasks)
        task();
    flush();
}

void WriteService::flush()
{
    m_hasTurns = m_coordinator.hasTurns();
    if (m_coordinator.needsTick() && !m_tick->isActive())
        m_tick->start(writeTickMs);
    const OutgoingWrites outgoing = m_coordinator.takeOutgoing();
    for (const OutgoingDatagram &datagram : outgoing.datagrams)
        m_setup.send(datagram);
    if (!m_replies.empty()) {
        const std::lock_guard lock(m_listenerMutex);
        if (std::vector<WriteReply> replies = std::exchange(m_replies, {}); m_hasListeners)
            sendReplies(std::move(replies));
    }
    for (const OutgoingWriteRequest &request : outgoing.requests) {
        const auto received = [this, ended = request.ended](Result<QByteArray, QString> &&response) {
            ended(response ? *response : QByteArray());
            flush();
        };
        m_client->send({.member = request.to,
                        .path = "/cluster/writes",
                        .content = request.bytes,
                        .timeoutMs = writeRequestTimeoutMs,
                        .maxResponseBytes = maxWriteMessageBytes},
                       received);
    }
    if (!m_toPush.empty())
        m_setup.push(std::exchange(m_toPush, {}));
}

} // namespace nesoi
