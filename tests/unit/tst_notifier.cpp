// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/chatmessage.h"
#include "hooks/notification.h"
#include "hooks/notifier.h"
#include "store/recordfields.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <map>

namespace tst_notifier
{

using namespace nesoi;

namespace
{

constexpr NodeId ann{1};
constexpr NodeId ben{2};
constexpr NodeId cleo{3};
constexpr MonotonicMs day = 24 * 3'600'000;

const QByteArray app = "/app/shop";
const QByteArray appHook = "/app/shop/web-hooks/h";
const QByteArray host = "/srv/web/h1";
const QByteArray serviceHook = "/srv/web/web-hooks/h";

ResourcePath at(const QByteArray &text)
{
    return *ResourcePath::fromRecordText(text);
}

/// The cluster's time: a millisecond later at each call.
qint64 tick()
{
    static qint64 now = 1'782'000'000'000'000;
    return now += 1000;
}

} // namespace

/// A node with the parts that a Notifier uses.
class TestNode
{
public:
    explicit TestNode(NodeId nodeId, NotificationQueue::Settings settings = {})
        : id(nodeId)
        , notifier(
              nodeId, store, [this](const ResourcePath &) { return dead; }, settings, [this] { return ++random; })
    {
    }

    RecordPointer write(const QByteArray &path, const QByteArray &body = "{}\n")
    {
        return apply(RecordPointer(
            Record::create(at(path), HybridTime::fromMicroseconds(tick()), id, Record::Kind::Value, body)));
    }
    RecordPointer refresh(const QByteArray &path)
    {
        const RecordPointer before = store.find(at(path));
        return apply(RecordPointer(Record::create(before->path(), HybridTime::fromMicroseconds(tick()), id,
                                                  Record::Kind::Value, before->body(), before->changedAt)));
    }
    RecordPointer remove(const QByteArray &path)
    {
        return apply(RecordPointer(
            Record::create(at(path), HybridTime::fromMicroseconds(tick()), id, Record::Kind::Tombstone, {})));
    }
    [[nodiscard]] quint64 stateFor(const QByteArray &hook) const
    {
        return subjectState(store, at(hook).subject(), dead);
    }
    /// Registers a hook like a client of this node.
    RecordPointer registerHook(const QByteArray &path, const QByteArray &more = {})
    {
        return registerHook(path, stateFor(path), more);
    }
    /// Registers a hook like a client that has seen another state of the subject.
    RecordPointer registerHook(const QByteArray &path, quint64 seen, const QByteArray &more = {})
    {
        const QByteArray endpoint = more.contains("endpoint") ? "" : "  \"endpoint\": \"http://receiver:80/\",\n";
        return write(path,
                     "{\n  \"_seen\": \"" + QByteArray::number(seen, 16) + "\",\n" + endpoint + more
                         + "  \"name\": \"h\"\n}\n");
    }

    /// Processes a record of this node or another one.
    RecordPointer apply(const RecordPointer &record)
    {
        auto *own = record->copy();
        own->sequence = ++sequence;
        RecordPointer pointer(own);
        notifier.committed({.changes = {store.apply(pointer)}}, now);
        return pointer;
    }
    void apply(const std::vector<RecordPointer> &records)
    {
        for (const RecordPointer &record : records)
            apply(record);
    }
    void die(const QByteArray &path)
    {
        dead.push_back(store.find(at(path)));
        notifier.committed({.expired = {dead.back()}}, now);
    }
    void learnFrom(const TestNode &other)
    {
        for (const Checkpoint &one : other.notifier.checkpoints().since(0))
            notifier.receive(one, now);
        now += Notifier::settlingMs;
    }
    /// Returns the node after a crash, with its records and the checkpoints of its data file.
    void startAgain(TestNode &crashed, const std::vector<Checkpoint> &kept)
    {
        for (const ResourcePath &path : {at(app), at(host), at("/srv/web/h2"), at(appHook), at(serviceHook)}) {
            if (const RecordPointer record = crashed.store.findIncludingTombstone(path))
                apply(record);
        }
        for (const Checkpoint &one : kept)
            notifier.receive(one, now);
    }

    [[nodiscard]] std::vector<HookDelivery> due()
    {
        std::vector<HookDelivery> all;
        do {
            notifier.kept(notifier.checkpoints().revision());
            while (auto one = notifier.next(now, tick()))
                all.push_back(*std::move(one));
        } while (notifier.waitsForDisk());
        return all;
    }
    void end(const HookDelivery &delivery, bool isReceived)
    {
        notifier.ended(delivery, {.received = isReceived, .status = isReceived ? "200" : "500"}, now, tick());
    }
    /// Delivers everything that is due. Returns the number of deliveries.
    int deliver(bool isReceived = true)
    {
        const auto all = due();
        for (const HookDelivery &one : all)
            end(one, isReceived);
        return static_cast<int>(all.size());
    }

    NodeId id;
    Store store;
    std::vector<RecordPointer> dead;
    quint64 random = 0;
    Notifier notifier;
    quint64 sequence = 0;
    MonotonicMs now = 1000;
};

class TestNotifier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // ---- One leader

    void aHookIsNotifiedOfEachChangeOfItsSubject()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.registerHook(appHook);
        node.registerHook("/app/other/web-hooks/h");
        QCOMPARE(node.deliver(), 0);
        const RecordPointer change = node.write(app);
        const auto due = node.due();
        QCOMPARE(due.size(), size_t(1));
        QCOMPARE(due.front().hook, at(appHook));
        QCOMPARE(due.front().summary.time, change->time);
        QCOMPARE(due.front().summary.changes, (std::map<ResourcePath, bool>{{at(app), false}}));
    }

    void aServicesHookIsNotifiedOfItsHosts()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.write(host);
        node.registerHook(serviceHook);
        node.write(host);
        node.write("/srv/web/h2");
        const auto due = node.due();
        QCOMPARE(due.size(), size_t(1));
        QCOMPARE(due.front().summary.changes,
                 (std::map<ResourcePath, bool>{{at(host), true}, {at("/srv/web/h2"), false}}));
        node.end(due.front(), true);
        node.die(host);
        QCOMPARE(node.due().at(0).summary.kind, ChangeSummary::Kind::Expired);
    }

    void aNodeThatDoesNotLeadSendsNoNotifications()
    {
        TestNode node(ann);
        node.registerHook(appHook);
        node.write(app);
        QCOMPARE(node.deliver(), 0);
    }

    void refreshesGoOnlyToHooksThatWantThem()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.write(host);
        node.registerHook(serviceHook);
        node.registerHook("/srv/web/web-hooks/keen", "  \"refreshes\": true,\n");
        node.refresh(host);
        const auto due = node.due();
        QCOMPARE(due.size(), size_t(1));
        QCOMPARE(due.front().hook, at("/srv/web/web-hooks/keen"));
    }

    void aHostThatComesBackIsRevived()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        const RecordPointer record = node.write(host);
        node.registerHook(serviceHook); // After the host's last write.
        const Change change{.kind = Change::Kind::Replaced, .before = record, .after = record};
        node.notifier.committed({.changes = {change}, .revived = {record}}, node.now);
        QCOMPARE(node.due().at(0).summary.kind, ChangeSummary::Kind::Revived);
    }

    void aDeletedHookIsNotNotified()
    {
        TestNode node(ann, {.maxPerReceiver = 1});
        node.notifier.becomeLeader(node.now);
        node.registerHook(appHook);
        node.registerHook("/app/shop/web-hooks/other");
        node.write(app);
        QCOMPARE(node.deliver() + node.deliver(), 2);
        node.write(app);
        // The Store already knows of the deletion, the Notifier does not.
        const RecordPointer deletion(
            Record::create(at(appHook), HybridTime::fromMicroseconds(tick()), ann, Record::Kind::Tombstone, {}));
        const Change change = node.store.apply(deletion);
        const auto due = node.due();
        QCOMPARE(due.size(), size_t(1)); // The other one has room.
        QCOMPARE(due.front().hook, at("/app/shop/web-hooks/other"));
        node.notifier.committed({.changes = {change}}, node.now);
        QVERIFY(!node.notifier.queue().state(at(appHook)));
    }

    void aDeletedHooksCheckpointIsForgottenWithItsTombstone()
    {
        TestNode leader(ann);
        TestNode other(ben);
        leader.notifier.becomeLeader(leader.now);
        other.apply({leader.registerHook(appHook), leader.write(app)});
        const RecordPointer deletion = other.remove(appHook);
        QCOMPARE(leader.deliver(), 1); // It does not know of the deletion yet.
        leader.apply(deletion);
        leader.notifier.forgetDeleted();
        QVERIFY(leader.notifier.checkpoints().find(at(appHook)));
        leader.store.drop(std::array{leader.store.findIncludingTombstone(at(appHook))});
        leader.notifier.forgetDeleted();
        QVERIFY(!leader.notifier.checkpoints().find(at(appHook)));
    }

    void aHookThatIsRegisteredAgainIsNotifiedOfWhatItsReceiverMissed()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.registerHook(appHook);
        node.write(app);
        QCOMPARE(node.deliver(), 1);
        node.remove(appHook);
        node.registerHook(appHook);
        QCOMPARE(node.deliver(), 0);
        node.remove(appHook);
        node.remove(app);
        node.registerHook(appHook); // Perhaps on a node that did not know of the first registration.
        QCOMPARE(node.deliver(), 1);
        QCOMPARE(node.deliver(), 0);
    }

    // ---- New and changed registrations

    void aNewHookIsNotifiedOfWhatItsClientCouldNotSee()
    {
        TestNode leader(ann);
        TestNode other(ben);
        leader.notifier.becomeLeader(leader.now);
        const RecordPointer shop = leader.write(app);
        leader.apply(other.registerHook(appHook)); // That node does not know the application yet.
        QCOMPARE(leader.due().at(0).summary.time, shop->time);
        other.apply(shop);
        leader.apply(other.registerHook("/app/shop/web-hooks/late"));
        QCOMPARE(leader.deliver(), 0);
    }

    void aChangeBeforeTheRegistrationIsNoNews()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        // Both are in the Store before the Notifier receives the first one.
        const RecordPointer shop(
            Record::create(at(app), HybridTime::fromMicroseconds(tick()), ann, Record::Kind::Value, "{}"));
        const Change change = node.store.apply(shop);
        auto *hook = TestNode(ben).registerHook(appHook, node.stateFor(appHook))->copy();
        hook->sequence = 5;
        const Change registration = node.store.apply(RecordPointer(hook));
        node.notifier.committed({.changes = {change}}, node.now);
        node.notifier.committed({.changes = {registration}}, node.now);
        QCOMPARE(node.deliver(), 0);
    }

    void aChangeRightAfterTheRegistrationIsSentOnce()
    {
        for (const auto &[hook, path] : {std::pair(appHook, app), {serviceHook, host}}) {
            TestNode node(ann);
            node.notifier.becomeLeader(node.now);
            TestNode writer(ann); // Both records are in the Store before the first commit is processed.
            const Change registration = node.store.apply(writer.registerHook(hook));
            const Change change = node.store.apply(writer.write(path));
            node.notifier.committed({.changes = {registration}}, node.now);
            QCOMPARE(node.deliver(), 0);
            node.notifier.committed({.changes = {change}}, node.now);
            QCOMPARE(node.deliver(), 1);
        }
    }

    /// An import can change a service and add its hook.
    void aRefreshDoesNotHideWhatANewHookHasMissed()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        TestNode writer(ann);
        node.store.apply(writer.write(host));
        const Change registration = node.store.apply(writer.registerHook(serviceHook, quint64(0)));
        node.store.apply(writer.refresh(host));
        node.notifier.committed({.changes = {registration}}, node.now);
        QCOMPARE(node.deliver(), 1);
    }

    /// Its client has seen the current state. But then this leader, which did not have it yet, notified the receiver.
    void aHookThatWasNotifiedOfAnOldStateAfterItsRegistrationIsNotifiedAgain()
    {
        TestNode leader(ann);
        TestNode other(ben);
        leader.notifier.becomeLeader(leader.now);
        other.apply({leader.registerHook(appHook), leader.write(app)});
        const RecordPointer deletion = other.remove(appHook);
        const RecordPointer change = other.write(app);
        const RecordPointer registration = other.registerHook(appHook);
        QCOMPARE(leader.deliver(), 1);
        leader.apply({deletion, change, registration});
        QCOMPARE(leader.deliver(), 1);
    }

    void twoRegistrationsMayHaveTheSameTime()
    {
        TestNode leader(ann);
        leader.notifier.becomeLeader(leader.now);
        const RecordPointer first = leader.registerHook(appHook);
        leader.write(app);
        QCOMPARE(leader.deliver(), 1);
        // Its client saw the state before, so the receiver may have read that after the notification.
        leader.apply(RecordPointer(
            Record::create(at(appHook), first->time, {first->author.value + 1}, Record::Kind::Value, first->body())));
        QCOMPARE(leader.deliver(), 1);
    }

    void aHookThatIsSentElsewhereIsTriedAtOnce()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.registerHook(appHook);
        node.write(app);
        QCOMPARE(node.deliver(false), 1);
        QCOMPARE(node.deliver(), 0); // It waits for its next try.
        node.registerHook(appHook, "  \"endpoint\": \"http://other:80/\",\n");
        const auto due = node.due();
        QCOMPARE(due.size(), size_t(1));
        QCOMPARE(due.front().failures, 0);
    }

    void aHookThatIsRegisteredAgainDuringADeliveryStaysDue_data()
    {
        QTest::addColumn<bool>("hasSeenAll");
        QTest::addColumn<bool>("isReceived");
        QTest::addColumn<bool>("isDue");
        QTest::newRow("received, and seen") << true << true << false;
        QTest::newRow("received, not seen") << false << true << true;
        QTest::newRow("given up") << true << false << true;
    }
    void aHookThatIsRegisteredAgainDuringADeliveryStaysDue()
    {
        QFETCH(const bool, hasSeenAll);
        QFETCH(const bool, isReceived);
        QFETCH(const bool, isDue);
        TestNode node(ann, {.giveUpAfter = 0});
        node.notifier.becomeLeader(node.now);
        node.registerHook(appHook);
        node.write(app);
        const auto due = node.due();
        node.registerHook(appHook, hasSeenAll ? node.stateFor(appHook) : 0);
        QCOMPARE(node.deliver(), 0); // One at a time.
        node.end(due.at(0), isReceived);
        QCOMPARE(node.deliver(), isDue ? 1 : 0);
    }

    // ---- From one leader to the next

    void aNewLeaderDoesNotRepeatWhatWasAccepted()
    {
        TestNode old(ann);
        TestNode next(ben);
        old.notifier.becomeLeader(old.now);
        next.apply({old.registerHook(appHook), old.write(host), old.registerHook(serviceHook), old.write(app)});
        old.die(host);
        next.die(host);
        QCOMPARE(old.deliver(), 2);
        next.apply(old.refresh(host));
        next.dead = {next.store.find(at(host))};
        next.learnFrom(old);
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.deliver(), 0);
    }

    void aNewLeaderNotifiesOfWhatWasNotAccepted_data()
    {
        QTest::addColumn<bool>("isSent");
        QTest::newRow("sent") << true;
        QTest::newRow("not sent") << false;
    }
    void aNewLeaderNotifiesOfWhatWasNotAccepted()
    {
        QFETCH(const bool, isSent);
        TestNode old(ann);
        TestNode next(ben);
        old.notifier.becomeLeader(old.now);
        next.apply({old.registerHook(appHook), old.write(app)});
        if (isSent)
            QCOMPARE(old.due().size(), size_t(1));
        next.learnFrom(old);
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.deliver(), 1);
        QCOMPARE(next.deliver(), 0);
    }

    void aNewLeaderNotifiesOfADeath()
    {
        TestNode old(ann);
        TestNode next(ben);
        old.notifier.becomeLeader(old.now);
        next.apply({old.write(host), old.registerHook(serviceHook), old.write(host)});
        QCOMPARE(old.deliver(), 1);
        next.learnFrom(old);
        next.die(host);
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.deliver(), 1);
    }

    void aNewLeaderWithoutCheckpointsGoesByTheRegistrations()
    {
        TestNode next(ben);
        next.write(app);
        next.registerHook(appHook);
        next.registerHook("/app/shop/web-hooks/late", 0);
        next.notifier.becomeLeader(next.now);
        const auto due = next.due();
        QCOMPARE(due.size(), size_t(1));
        QCOMPARE(due.front().hook, at("/app/shop/web-hooks/late"));
    }

    void aHookThatWasGivenUpStaysSo()
    {
        TestNode old(ann);
        old.notifier.becomeLeader(old.now);
        const std::vector<RecordPointer> records{old.registerHook(appHook), old.write(app)};
        old.now += day;
        QCOMPARE(old.deliver(false), 1);
        QVERIFY(old.notifier.queue().state(at(appHook))->isFailing);

        const auto becomesDue = [&](const auto &change) {
            TestNode next(ben);
            next.apply(records);
            next.learnFrom(old);
            change(next);
            next.notifier.becomeLeader(next.now);
            const bool isFailing = next.notifier.queue().state(at(appHook))->isFailing;
            return next.deliver() == 1 && !isFailing;
        };
        QVERIFY(!becomesDue([](TestNode &) {}));
        QVERIFY(becomesDue([](TestNode &next) { next.write(app); }));
        QVERIFY(becomesDue([](TestNode &next) { next.registerHook(appHook); }));
    }

    void aHooksPatienceIsHandedOver()
    {
        TestNode old(ann);
        TestNode next(ben);
        old.notifier.becomeLeader(old.now);
        next.apply({old.registerHook(appHook), old.write(app)});
        old.now += day - 1;
        QCOMPARE(old.due().size(), size_t(1));
        next.learnFrom(old);
        next.notifier.becomeLeader(next.now);
        const auto due = next.due();
        QCOMPARE(due.at(0).pendingMs, day - 1);
        ++next.now;
        next.end(due.at(0), false);
        QVERIFY(next.notifier.queue().state(at(appHook))->isFailing);
    }

    void theOutcomeOfATestOutlivesTheBeginningOfLeading()
    {
        TestNode node(ann);
        node.registerHook(appHook);
        node.notifier.queue().recordTest(at(appHook), {.received = true, .status = "200", .endedAtMs = 7}, node.now);
        node.notifier.becomeLeader(node.now);
        QCOMPARE(node.notifier.queue().state(at(appHook))->lastDeliveryMs, 7);
    }

    // ---- Two leaders at once

    void aHookThatAnotherLeaderNotifiedIsNotifiedAgain()
    {
        TestNode here(ann);
        TestNode there(ben);
        here.notifier.becomeLeader(here.now);
        there.notifier.becomeLeader(there.now);
        const std::vector<RecordPointer> records{here.registerHook(appHook), here.write(app)};
        QCOMPARE(here.deliver(), 1);
        here.learnFrom(here);
        QCOMPARE(here.deliver(), 0);
        there.apply(records);
        QCOMPARE(there.deliver(), 1);
        here.learnFrom(there);
        QCOMPARE(here.deliver(), 1);
        here.learnFrom(there);
        QCOMPARE(here.deliver(), 0);
    }

    /// Otherwise its old state could be the last one that the receiver hears of.
    void aLeaderThatIsBehindWaitsForTheDataOfAnother()
    {
        TestNode behind(ann);
        TestNode other(ben);
        behind.notifier.becomeLeader(behind.now);
        other.notifier.becomeLeader(other.now);
        other.apply({behind.registerHook(appHook), behind.write(app)});
        QCOMPARE(behind.deliver(), 1);
        const RecordPointer newer = other.write(app, "{\"name\": \"newer\"}\n");
        QCOMPARE(other.deliver(), 1);
        for (const Checkpoint &one : other.notifier.checkpoints().since(0))
            behind.notifier.receive(one, behind.now);
        QCOMPARE(behind.deliver(), 0);
        behind.apply(newer);
        const auto due = behind.due();
        QCOMPARE(due.size(), size_t(1));
        QCOMPARE(due.at(0).summary.time, newer->changedAt);
    }

    /// Found by the simulator: at the end of a partition both leaders sent notifications at the same time.
    void aNotificationDuringTheOwnOneMayHaveArrivedLater()
    {
        TestNode here(ann);
        TestNode there(ben);
        here.notifier.becomeLeader(here.now);
        there.notifier.becomeLeader(there.now);
        there.apply({here.registerHook(appHook), here.write(app)});
        const auto own = here.due();
        QCOMPARE(there.deliver(), 1);
        here.end(own.at(0), true);
        here.learnFrom(there); // Earlier than the own checkpoint.
        QCOMPARE(here.deliver(), 1);
        here.learnFrom(there);
        QCOMPARE(here.deliver(), 0);
    }

    void aNotificationThatEndsUnderTheNextLeaderIsFollowedByAnother()
    {
        TestNode old(ann);
        TestNode next(ben);
        old.notifier.becomeLeader(old.now);
        next.apply({old.registerHook(appHook), old.write(app)});
        const auto slow = old.due();
        next.learnFrom(old);
        old.notifier.stepDown();
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.deliver(), 1);
        old.learnFrom(next);
        old.end(slow.at(0), true);
        next.learnFrom(old);
        QCOMPARE(next.deliver(), 1);
    }

    void aCheckpointIsLaterThanTheOneBefore()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        const RecordPointer hook = node.registerHook(appHook);
        const HybridTime future = HybridTime::fromMicroseconds(tick() + 3'600'000'000);
        node.notifier.receive({.hook = hook->path(), .registration = hook->version(), .time = future, .leader = ben},
                              node.now);
        node.now += Notifier::settlingMs;
        QCOMPARE(node.deliver(), 1);
        const Checkpoint *last = node.notifier.checkpoints().find(hook->path());
        QVERIFY(last->time > future);
        QVERIFY(last->isAccepted);
        QCOMPARE(last->leader, ann);
    }

    // ---- The disk

    void aNotificationWaitsUntilItsCheckpointIsOnDisk()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.apply({node.registerHook(appHook), node.write(app)});
        QVERIFY(!node.notifier.next(node.now, tick()));
        QVERIFY(node.notifier.waitsForDisk());
        node.notifier.notKept(node.now, tick());
        QVERIFY(!node.notifier.waitsForDisk());
        QCOMPARE(node.notifier.queue().state(at(appHook))->lastStatus, QByteArray("storage"));
        node.now += 2000;
        QCOMPARE(node.due().size(), size_t(1));
    }

    void oneWriteIsEnoughForAllThatIsDue()
    {
        TestNode node(ann, {.maxInFlight = 1});
        node.notifier.becomeLeader(node.now);
        node.apply({node.registerHook(appHook), node.registerHook(serviceHook), node.write(app), node.write(host)});
        QVERIFY(!node.notifier.next(node.now, tick()));
        node.notifier.recordDue(tick());
        node.notifier.kept(node.notifier.checkpoints().revision());
        for (int i = 0; i < 2; ++i) {
            const auto sent = node.notifier.next(node.now, tick());
            QVERIFY(sent);
            node.end(*sent, true);
        }
    }

    // ---- Crashes

    void aNewLeaderNotifiesOfAStateThatHasReturned()
    {
        TestNode leader(ann);
        TestNode next(ben);
        leader.notifier.becomeLeader(leader.now);
        next.apply({leader.registerHook(appHook), leader.write(app), leader.remove(app)});
        const auto sent = leader.due();
        QCOMPARE(sent.size(), size_t(1));
        next.apply(leader.write(app)); // The receiver reads this state.
        leader.end(sent.front(), true);
        next.learnFrom(leader); // The leader crashes before it sends the next notification.
        next.apply(next.remove(app)); // The state is again the one that was sent.
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.due().size(), size_t(1));
    }

    /// Found by the simulator: the receiver accepted the repeated notification of a leader that was cut off and then
    /// crashed.
    void aRepeatedNotificationOfAnotherLeaderIsTakenIntoAccount()
    {
        TestNode isolated(ann);
        TestNode next(ben);
        isolated.notifier.becomeLeader(isolated.now);
        next.apply({isolated.registerHook(appHook), isolated.write(app)});
        QCOMPARE(isolated.deliver(false), 1);
        next.learnFrom(isolated);
        next.write(app);
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.deliver(), 1);
        isolated.now += 2000;
        QCOMPARE(isolated.due().size(), size_t(1)); // The receiver reads the old state.
        next.learnFrom(isolated);
        QCOMPARE(next.deliver(), 1);
    }

    /// The receiver may have got the first attempt, and then ignores the repetition.
    void aNewNotificationReplacesARepetitionAfterAnotherLeader_data()
    {
        QTest::addColumn<bool>("isKnown");
        QTest::newRow("that knew of the first attempt") << true;
        QTest::newRow("in a partition") << false;
    }
    void aNewNotificationReplacesARepetitionAfterAnotherLeader()
    {
        QFETCH(const bool, isKnown);
        TestNode leader(ann);
        TestNode other(ben);
        leader.notifier.becomeLeader(leader.now);
        other.apply({leader.write(host), leader.registerHook(serviceHook)});
        leader.die(host);
        const HookDelivery first = leader.due().at(0);
        leader.end(first, false);
        if (isKnown)
            other.learnFrom(leader);
        else
            other.write(host);
        other.notifier.becomeLeader(other.now);
        QCOMPARE(other.deliver(), 1); // There the host is alive.
        leader.now += 2000;
        for (const Checkpoint &one : other.notifier.checkpoints().since(0))
            leader.notifier.receive(one, leader.now);
        const HookDelivery next = leader.due().at(0);
        QVERIFY(next.id != first.id);
        leader.end(next, true);
        leader.now += Notifier::settlingMs;
        QCOMPARE(leader.deliver(), 0);
    }

    /// Another leader may have taken the checkpoint of its first attempt into account.
    void aLeaderThatLeadsAgainWritesAnotherCheckpoint()
    {
        TestNode isolated(ann);
        TestNode next(ben);
        isolated.notifier.becomeLeader(isolated.now);
        next.apply({isolated.registerHook(appHook), isolated.write(app)});
        QCOMPARE(isolated.deliver(false), 1);
        isolated.notifier.stepDown();
        next.learnFrom(isolated);
        next.write(app);
        next.notifier.becomeLeader(next.now);
        QCOMPARE(next.deliver(), 1);
        isolated.notifier.becomeLeader(isolated.now);
        QCOMPARE(isolated.due().size(), size_t(1)); // The receiver reads the old state.
        next.learnFrom(isolated);
        QCOMPARE(next.deliver(), 1);
    }

    void aLeaderThatRestartsRepeatsNothing()
    {
        TestNode leader(ann);
        leader.notifier.becomeLeader(leader.now);
        leader.registerHook(appHook);
        leader.write(app);
        leader.remove(app);
        QCOMPARE(leader.deliver(), 1);
        leader.notifier.stepDown();
        const auto kept = leader.notifier.checkpoints().since(0);
        TestNode again(ann);
        again.startAgain(leader, kept);
        again.notifier.becomeLeader(again.now);
        QCOMPARE(again.deliver(), 0);
    }

    // ---- Notifications

    void aRepeatedNotificationReportsWhatThisLeaderSent()
    {
        TestNode node(ann);
        TestNode other(ben);
        node.notifier.becomeLeader(node.now);
        const RecordPointer hook = node.registerHook(appHook);
        node.write(app);
        const quint64 first = node.stateFor(appHook);
        node.end(node.due().at(0), false);
        // Another leader has notified it of a later state.
        Checkpoint later = *node.notifier.checkpoints().find(hook->path());
        later.leader = ben;
        later.succeed(*node.notifier.checkpoints().find(hook->path()));
        later.state = first + 1;
        later.isAccepted = true;
        node.notifier.receive(later, node.now);
        QCOMPARE(node.notifier.checkpoints().find(hook->path())->state, first + 1);
        node.now += 60'000;
        QCOMPARE(node.due().size(), size_t(1));
        QCOMPARE(node.notifier.checkpoints().find(hook->path())->state, first);
    }

    void aRepeatedNotificationClaimsNoLaterState()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.registerHook(appHook);
        node.write(app);
        const quint64 first = node.stateFor(appHook);
        const auto sent = node.due();
        node.end(sent.at(0), false);
        // The Notifier has not received this one yet. The receiver may skip the repeated id.
        node.store.apply(TestNode(ben).write(app));
        node.now += 60'000;
        const auto again = node.due();
        QCOMPARE(again.at(0).id, sent.at(0).id);
        QCOMPARE(node.notifier.checkpoints().find(at(appHook))->state, first);
    }

    void anEventIsNamedAfterWhatBecameOfTheSubject_data()
    {
        using Changes = std::map<ResourcePath, bool>;
        QTest::addColumn<QByteArray>("hook");
        QTest::addColumn<Changes>("changes");
        QTest::addColumn<bool>("more");
        QTest::addColumn<QByteArray>("event");
        const ResourcePath shop = at("/app/shop");
        const ResourcePath gone = at("/app/gone");
        const ResourcePath host = at("/srv/web/h1");
        const ResourcePath goneHost = at("/srv/web/h2");
        QTest::newRow("created") << appHook << Changes{{shop, false}} << false << QByteArray("created");
        QTest::newRow("replaced") << appHook << Changes{{shop, true}} << false << QByteArray("replaced");
        QTest::newRow("deleted") << QByteArray("/app/gone/web-hooks/h") << Changes{{gone, true}} << false
                                 << QByteArray("deleted");
        QTest::newRow("created and deleted")
            << QByteArray("/app/gone/web-hooks/h") << Changes{{gone, false}} << false << QByteArray("deleted");
        QTest::newRow("something") << appHook << Changes{} << true << QByteArray("replaced");
        QTest::newRow("something, and nothing is left")
            << QByteArray("/app/gone/web-hooks/h") << Changes{} << true << QByteArray("deleted");
        QTest::newRow("a host came") << serviceHook << Changes{{host, false}} << false << QByteArray("created");
        QTest::newRow("a host came, another went")
            << serviceHook << Changes{{host, false}, {goneHost, true}} << false << QByteArray("replaced");
        QTest::newRow("hosts came, and more")
            << serviceHook << Changes{{host, false}} << true << QByteArray("replaced");
        QTest::newRow("hosts changed, not known which") << serviceHook << Changes{} << true << QByteArray("replaced");
    }
    void anEventIsNamedAfterWhatBecameOfTheSubject()
    {
        using Changes = std::map<ResourcePath, bool>;
        QFETCH(const QByteArray, hook);
        QFETCH(const Changes, changes);
        QFETCH(const bool, more);
        QFETCH(const QByteArray, event);
        TestNode node(ann);
        node.write(app);
        node.write("/srv/web/h1", "{}");
        const Notification notification
            = notificationOf({.hook = at(hook), .summary = {.changes = changes, .more = more}}, node.store, "http://n");
        QVERIFY2(notification.body.contains("\"event\": \"" + event + '"'), notification.body);
    }

    void aNotificationNamesTheHookItsSubjectAndTheTimeOfTheNewestChange()
    {
        TestNode node(ann);
        const RecordPointer host = node.write("/srv/web/h1", "{}");
        const ChangeSummary summary{.changes = {{host->path(), false}, {at("/srv/web/h2"), false}}, .time = host->time};
        QCOMPARE(notificationOf({.hook = at(serviceHook), .summary = summary}, node.store, "http://n:6553").body,
                 "{\"name\": \"h\", \"uri\": \"http://n:6553/srv/web\", \"event\": \"replaced\", \"updated_at\": \""
                     + host->time.toUpdatedAt() + "\", \"changes\": [\"/srv/web/h1\", \"/srv/web/h2\"]}");
    }

    void whereNotAllChangesAreKnownNoneAreListed()
    {
        TestNode node(ann);
        node.write("/srv/web/h1", "{}");
        const ChangeSummary summary = unknownChange(node.store, at(serviceHook).subject());
        QVERIFY(
            !notificationOf({.hook = at(serviceHook), .summary = summary}, node.store, {}).body.contains("changes"));
    }

    void aNewLeaderStillMarksAnEmergency()
    {
        TestNode node(ann);
        node.registerHook(appHook);
        node.apply(RecordPointer(Record::create(at(app), HybridTime::fromMicroseconds(tick()), ben, Record::Kind::Value,
                                                "{}\n", {}, {}, {}, withEmergency({}))));
        node.notifier.becomeLeader(node.now);
        QVERIFY(notificationOf(node.due().at(0), node.store, {}).body.contains("\"emergency\": true"));
    }

    void reviewsAndReadingsWakeNoHook()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        node.write(app);
        node.registerHook(appHook);
        node.registerHook(app + "/web-hooks/chat", chatState(node.store, at(app), {}),
                          "  \"endpoint\": \"slack+http://receiver:80/a\",\n");
        for (const char *part : {"/rollout/readings", "/rollout/reviews/a"})
            node.write(app + part);
        QCOMPARE(node.deliver(), 0);
        node.notifier.stepDown();
        node.notifier.becomeLeader(node.now);
        QCOMPARE(node.deliver(), 0);
    }

    void aNewChatKnowsTheChangesThatFollowAtOnce()
    {
        TestNode node(ann);
        node.notifier.becomeLeader(node.now);
        TestNode writer(ann); // It is ahead: both records are in the Store before the first commit is processed.
        const RecordPointer chat = writer.registerHook(appHook, 0, "  \"endpoint\": \"slack+http://receiver:80/a\",\n");
        const std::vector<Change> changes{node.store.apply(chat), node.store.apply(writer.write(app))};
        for (const Change &change : changes)
            node.notifier.committed({.changes = {change}}, node.now);
        const std::vector<ChatNote> notes = node.due().at(0).summary.chat.notes;
        QCOMPARE(notes.size(), size_t(1));
        QCOMPARE(notes.front().kind, ChatNote::Kind::Created);
    }

    void aChatBlamesNoHostForAMetric()
    {
        for (const auto &[cause, words] : {std::pair("metric", "above its limit"), {"no-data", "no value"}}) {
            const ChatNote note{.kind = ChatNote::Kind::RolloutTakenBack, .names = {host}, .cause = HostCause(cause)};
            const QByteArray text = ChatMessage{"nesoi", at(app), {{note}}}.print(ChatService::Slack);
            QVERIFY2(text.contains(words) && !text.contains(host), text);
        }
    }

    void aTestSaysThatItIsOne()
    {
        const Notification one = testNotification(at(appHook), "http://n", 1);
        QCOMPARE(one.body, QByteArray("{\"name\": \"h\", \"uri\": \"http://n/app/shop\", \"event\": \"test\"}"));
        QVERIFY(one.id != testNotification(at(appHook), "http://n", 2).id);
    }
};

QTEST_APPLESS_MAIN(TestNotifier)

} // namespace tst_notifier

#include "tst_notifier.moc"
