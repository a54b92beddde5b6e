// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hookservice.h"

#include "clocks.h"
#include "gossip/gossipservice.h"
#include "hooks/attemptlog.h"
#include "hooks/chatmessage.h"
#include "hooks/hookcoordinator.h"
#include "hooks/hookpeers.h"
#include "hooks/hookqueries.h"
#include "hooks/notification.h"
#include "resource/hookregistration.h"

#include <QRandomGenerator>
#include <QSet>
#include <QTimer>

#include <algorithm>
#include <atomic>
#include <mutex>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr size_t maxWaitingCommits = 64; ///< Limited because they keep replaced records in memory.
constexpr qint64 maxAttemptLogBytes = 32 << 20;

/// Returns about how much memory a commit keeps in use.
qint64 bytesKeptBy(const Commit &commit)
{
    qint64 bytes = qint64(sizeof commit) + std::ssize(commit.expired) * qint64(sizeof(RecordPointer));
    for (const Change &change : commit.changes)
        bytes += qint64(sizeof change) + (change.before ? storedSizeOf(*change.before) : 0);
    return bytes;
}

/// Lowers the number of connections to receivers so that they need at most a 16th of the node's memory.
HookSetup withAffordableConnections(HookSetup setup)
{
    constexpr qint64 bytesOfConnection = 96 * 1024;
    constexpr qint64 minConnections = 48; // Two slow receivers must leave some for the others.
    const qint64 affordable = std::max(setup.writer.memory().limit / 16 / bytesOfConnection, minConnections);
    setup.sender.maxConnections = int(std::min<qint64>(setup.sender.maxConnections, affordable));
    return setup;
}

quint64 randomBits()
{
    return QRandomGenerator::global()->generate64();
}

DeliveryOutcome outcomeOf(const HookResponse &response)
{
    return {.received = response.kind == HookResponse::Kind::Received,
            .status = response.status != 0 ? QByteArray::number(response.status) : toText(response.kind).toByteArray(),
            .endedAtMs = response.startedAtMs + response.durationUs / 1000,
            .retryAfterMs = response.retryAfterMs,
            .isGone = response.isGone};
}

/// Returns what may be shown of the response of a chat service: an error code such as "no_service". Other bodies may
/// repeat the secret URL, as Mattermost's errors do.
QByteArray withoutChatUrl(const QByteArray &excerpt, const QByteArray &url)
{
    const bool isCode = std::ranges::all_of(excerpt, [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; });
    return isCode && excerpt.size() <= 40 && !url.contains(excerpt) ? excerpt : QByteArray();
}

bool isHook(const Change &change)
{
    return isHookKind(change.after->pathKind());
}

} // namespace

struct HookService::Private final : QObject, HookCoordinator::Environment {
    explicit Private(HookSetup given)
        : setup(std::move(given))
    {
    }

    [[nodiscard]] MonotonicMs now() const override { return monotonicMilliseconds(); }
    [[nodiscard]] qint64 clusterMicroseconds() const override { return setup.liveness.now(); }
    [[nodiscard]] HookCoordinator::Cluster cluster() const override;
    void callAfter(MonotonicMs delay, std::function<void()> callback) override;
    void setLeading(bool isLeading) override;
    void keep(std::vector<Checkpoint> &&checkpoints, Done done) override;
    void request(const Member &member, Received received) override;
    void send(const CheckpointSchedule::Transfer &transfer, Done done) override;
    void deliver(const HookDelivery &delivery) override;

    /// Calls a function on the thread "hooks". Can be called from any thread.
    void post(std::function<void()> work) { QMetaObject::invokeMethod(this, std::move(work), Qt::QueuedConnection); }
    void tick();
    void takeCommits();
    void requestAfter(quint64 revision, const NetworkAddress &member, const Received &received);
    [[nodiscard]] QJsonObject checkpointsAfter(const QJsonValue &revision) const;
    void respond(const QByteArray &text, const HookPeers::Received &responded);
    void testHere(const ResourcePath &hook, const Tested &tested);
    /// Replaces the body by a message for people if it is for a chat web-hook.
    [[nodiscard]] Notification adapted(Notification notification, const ParsedHook &hook, const ChatNotes &notes) const;
    void attempt(const ParsedHook &hook, const Notification &notification, bool isTest,
                 const std::function<void(const HookAttempt &)> &ended);

    const HookSetup setup;
    const qint64 maxQueueBytes = setup.writer.memory().limit / 64; ///< For each structure that could grow.
    Notifier notifier{setup.writer.author(), setup.store,
                      [this](const ResourcePath &service) { return setup.liveness.dead(service); },
                      NotificationQueue::Settings{.maxInFlight = setup.sender.maxInFlight(),
                                                  .maxPerReceiver = HookSender::connectionsPerReceiver(),
                                                  .maxSummaryBytes = maxQueueBytes,
                                                  .maxComparisonBytes = 4 * maxQueueBytes},
                      randomBits};
    HookCoordinator coordinator{*this, notifier, setup.writer.checkpoints()};
    HookPeers peers{setup.gossip.view()->cluster, setup.security, this};
    AttemptLog attempts{std::min(maxQueueBytes, maxAttemptLogBytes)};
    HookLogger logger;
    HookQueries queries{setup, notifier, attempts, peers, std::bind_front(&Private::testHere, this)};
    QSet<ResourcePath> tests; ///< Hooks with a test in flight.
    std::unique_ptr<HookSender> sender; ///< Null before the start and after the stop.

    std::atomic<bool> wantsCommits{false}; ///< Also those that do not change web-hooks.
    std::mutex mutex; ///< Guards what follows.
    std::vector<Commit> commits;
    qint64 commitBytes = 0; ///< Sum of bytesKeptBy() over these.
    bool hasLostCommits = false; ///< They came faster than this thread could process them.
    bool isCalled = false; ///< A call of takeCommits() is pending.
    Statistics statistics;
};

HookService::HookService(HookSetup setup)
    : d(std::make_unique<Private>(withAffordableConnections(std::move(setup))))
{
    m_thread.setObjectName(u"hooks"_s); // Becomes the thread's name.
    d->moveToThread(&m_thread);
    connect(&m_thread, &QThread::started, d.get(), [this] {
        d->sender = std::make_unique<HookSender>(d->setup.sender); // Its parts belong to the thread that creates them.
        d->tick();
    });
    connect(
        &m_thread, &QThread::finished, this, [this] { d.reset(); }, Qt::DirectConnection);
}

HookService::~HookService()
{
    m_thread.quit();
    m_thread.wait();
}

void HookService::start()
{
    m_thread.start();
    QMetaObject::invokeMethod(
        d.get(), [] {}, Qt::BlockingQueuedConnection);
}

void HookService::stop()
{
    d->post([this] {
        d->coordinator.stop([this] {
            d->sender.reset();
            Q_EMIT stopped();
        });
    });
}

// ---- Time and commits

void HookService::Private::tick()
{
    callAfter(CheckpointSchedule::interval, [this] { tick(); });
    coordinator.tick();
    takeCommits();
    const NotificationQueue::Depth depth = notifier.queue().depth(now());
    const std::lock_guard lock(mutex);
    statistics.depth = depth;
}

void HookService::Private::callAfter(MonotonicMs delay, std::function<void()> callback)
{
    QTimer::singleShot(static_cast<int>(delay), Qt::PreciseTimer, this, std::move(callback));
}

HookCoordinator::Cluster HookService::Private::cluster() const
{
    const std::shared_ptr<const ClusterView> view = setup.gossip.view();
    return {.self = view->self, .leader = view->leader, .isReady = view->isReady, .members = view->members};
}

void HookService::Private::setLeading(bool isLeading)
{
    if (isLeading)
        takeCommits(); // They are in the Store, where a new leader finds them.
    wantsCommits.store(isLeading, std::memory_order_release);
}

/// Queues a commit for the thread "hooks". A node that does not lead only needs to know which web-hooks were deleted.
/// Without web-hooks the next tick is early enough, so the writing thread need not wake that one.
void HookService::committed(const Commit &commit)
{
    const bool changesHooks = std::ranges::any_of(commit.changes, isHook);
    if (!changesHooks && !d->wantsCommits.load(std::memory_order_acquire))
        return;
    const bool isUrgent = changesHooks || d->setup.store.size().hasHooks();
    std::unique_lock lock(d->mutex);
    if (d->commitBytes > d->maxQueueBytes) {
        d->commits.clear();
        d->commitBytes = 0;
        d->hasLostCommits = true;
    }
    d->commits.push_back(commit);
    d->commitBytes += bytesKeptBy(commit);
    const bool calls = (isUrgent || d->commits.size() >= maxWaitingCommits) && !std::exchange(d->isCalled, true);
    lock.unlock();
    if (calls)
        d->post([this] { d->takeCommits(); });
}

void HookService::Private::takeCommits()
{
    std::unique_lock lock(mutex);
    const std::vector<Commit> taken = std::exchange(commits, {});
    const bool isIncomplete = std::exchange(hasLostCommits, false);
    commitBytes = 0;
    isCalled = false;
    lock.unlock();
    if (isIncomplete)
        coordinator.missedCommits();
    else
        coordinator.committed(taken);
}

// ---- Checkpoints

void HookService::Private::keep(std::vector<Checkpoint> &&checkpoints, Done done)
{
    setup.writer.keepCheckpoints(std::move(checkpoints),
                                 [this, done](bool isOnDisk) { post(std::bind_front(done, isOnDisk)); });
}

void HookService::Private::request(const Member &member, Received received)
{
    requestAfter(0, member.address, received);
}

/// Fetches the checkpoints of a member page by page. received: gets only the last page.
void HookService::Private::requestAfter(quint64 revision, const NetworkAddress &member, const Received &received)
{
    const auto takePage = [=, this](const std::optional<QJsonObject> &response) {
        const QJsonObject json = response.value_or(QJsonObject());
        const std::vector<Checkpoint> page = parseEach(json.value("checkpoints"_L1), parseCheckpoint);
        const qint64 next = json.value("next"_L1).toInteger();
        if (next <= qint64(revision))
            return received(page);
        coordinator.receive(page);
        requestAfter(quint64(next), member, received);
    };
    peers.send(member, {{u"ask"_s, u"checkpoints"_s}, {u"after"_s, qint64(revision)}},
               CheckpointSchedule::responseTimeout, takePage);
}

/// Returns the response to requestAfter().
QJsonObject HookService::Private::checkpointsAfter(const QJsonValue &revision) const
{
    const Checkpoints &all = notifier.checkpoints();
    if (revision.isUndefined()) // Compat(0.5.0): These nodes ask only once.
        return {{u"checkpoints"_s, toJsonArray(all.since(0))}};
    const std::vector<Checkpoint> page = all.since(quint64(revision.toInteger()), CheckpointSchedule::maxTransfer);
    QJsonObject response{{u"checkpoints"_s, toJsonArray(page)}};
    if (page.size() == CheckpointSchedule::maxTransfer)
        response.insert(u"next"_s, qint64(all.revisionOf(page.back().hook)));
    return response;
}

void HookService::Private::send(const CheckpointSchedule::Transfer &transfer, Done done)
{
    peers.send(transfer.to.address, {{u"tell"_s, toJsonArray(transfer.checkpoints)}},
               CheckpointSchedule::responseTimeout,
               [done](const std::optional<QJsonObject> &response) { done(response.has_value()); });
}

void HookService::Private::respond(const QByteArray &text, const HookPeers::Received &responded)
{
    const auto json = peers.parse(text);
    if (!json) {
        responded(std::nullopt);
    } else if (json->contains("tell"_L1)) {
        coordinator.receive(parseEach(json->value("tell"_L1), parseCheckpoint));
        responded(QJsonObject());
    } else if (json->value("ask"_L1).toString() == "checkpoints"_L1) {
        responded(checkpointsAfter(json->value("after"_L1)));
    } else {
        queries.respond(*json, responded);
    }
}

// ---- Deliveries

Notification HookService::Private::adapted(Notification notification, const ParsedHook &hook,
                                           const ChatNotes &notes) const
{
    const std::optional<ChatAddress> &chat = hook.registration.chat;
    if (!chat)
        return notification;
    ChatMessage message{.cluster = setup.gossip.view()->cluster, .subject = hook.subject(), .notes = notes};
    if (hook.registration.wantsLinks)
        message.page = setup.page;
    if (const auto prefix = hook.path.coveredPrefix()) // A test is about all its applications.
        message.subject = ResourcePath::restore(ResourceKind::Application, "/app/" + *prefix + '*');
    for (const RecordPointer &host : setup.store.members(message.subject, {}).records) {
        ++message.hosts;
        message.hostsInService += setup.liveness.isInService(host->path()) ? 1 : 0;
    }
    return {.id = notification.id, .body = message.print(chat->service)};
}

void HookService::Private::deliver(const HookDelivery &delivery)
{
    const ParsedHook hook(*delivery.record, delivery.hook);
    const Notification notification
        = adapted(notificationOf(delivery, setup.store, setup.publicUrl()), hook, delivery.summary.chat);
    attempt(hook, notification, false, [this, delivery](const HookAttempt &result) {
        takeCommits();
        const auto before = notifier.queue().state(delivery.hook);
        DeliveryOutcome outcome = outcomeOf(result.response);
        outcome.received = outcome.received || result.response.hasProbablyArrived;
        outcome.pauseMs = parseHook(delivery.record->body()).chat ? ChatMessage::pauseMs : 0;
        coordinator.ended(delivery, outcome);
        logger.note(*delivery.record, before, notifier.queue().state(delivery.hook), result.response, now());
    });
}

void HookService::Private::testHere(const ResourcePath &hook, const Tested &tested)
{
    const RecordPointer record = setup.store.find(hook);
    const auto state = notifier.queue().state(hook);
    if (!record || !sender) {
        tested(Problem{404, "not-found", "There is no web-hook " + hook.text() + ": register it first."});
    } else if (tests.contains(hook) || (state && state->isInFlight)) {
        tested(Problem{409, "delivery-under-way",
                       "A notification of " + hook.text() + " is in flight: see its deliveries for the result."});
    } else {
        tests.insert(hook);
        const ParsedHook parsed(*record, hook);
        const Notification notification = adapted(testNotification(hook, setup.publicUrl(), randomBits()), parsed, {});
        const auto chat = parsed.registration.chat;
        attempt(parsed, notification, true, [this, hook, chat, tested](const HookAttempt &result) {
            tests.remove(hook);
            notifier.queue().recordTest(hook, outcomeOf(result.response), now(), chat ? chat->url : QByteArray());
            tested(result);
            coordinator.deliverWhatIsDue();
        });
    }
}

/// Sends a notification, and records the attempt in the statistics and the AttemptLog.
void HookService::Private::attempt(const ParsedHook &hook, const Notification &notification, bool isTest,
                                   const std::function<void(const HookAttempt &)> &ended)
{
    const HookRegistration &to = hook.registration;
    const ResourcePath path = hook.record.path();
    const QByteArray application = hook.path == path ? QByteArray() : hook.subject().text();
    const auto answered
        = [this, path, application, chat = to.chat, id = notification.id, isTest, ended](HookResponse &&response) {
              if (chat)
                  response.excerpt = withoutChatUrl(response.excerpt, chat->url);
              const double seconds = static_cast<double>(response.durationUs) / 1e6;
              const auto bucket = std::ranges::lower_bound(latencyBounds, seconds);
              {
                  const std::lock_guard lock(mutex);
                  ++statistics.attempts[static_cast<size_t>(response.kind)];
                  ++statistics.latency[static_cast<size_t>(bucket - latencyBounds.begin())];
                  statistics.latencySum += seconds;
              }
              const HookAttempt result{.id = id,
                                       .node = setup.writer.nodeId(),
                                       .isTest = isTest,
                                       .response = std::move(response),
                                       .application = application};
              if (setup.store.find(path))
                  attempts.add(path, result);
              else
                  attempts.forget(path);
              ended(result);
          };
    sender->send(
        {.endpoint = to.url(),
         .id = notification.id,
         .body = notification.body,
         .secret = to.chat ? QByteArray() : to.secret,
         .chat = to.chat ? std::optional(to.chat->service) : std::nullopt,
         .authorization = to.authorization ? std::optional(to.authorization->valueFor(to.url())) : std::nullopt},
        answered);
}

// ---- Requests from other threads

void HookService::states(const HookSelection &hooks, const StatesFound &answer)
{
    d->post([=, this] { d->queries.states(hooks, answer); });
}

void HookService::attempts(const ResourcePath &hook, const AttemptsFound &answer)
{
    d->post([=, this] { d->queries.attempts(hook, answer); });
}

void HookService::test(const ResourcePath &hook, const Tested &answer)
{
    d->post([=, this] { d->queries.test(hook, answer); });
}

void HookService::respondToPeer(const QByteArray &request,
                                const std::function<void(std::optional<QByteArray> &&)> &answer)
{
    const auto responded = [answer](const std::optional<QJsonObject> &json) {
        answer(json ? std::optional(HookPeers::toText(*json)) : std::nullopt);
    };
    d->post([=, this] { d->respond(request, responded); });
}

HookService::Statistics HookService::statistics() const
{
    const std::lock_guard lock(d->mutex);
    return d->statistics;
}

} // namespace nesoi
