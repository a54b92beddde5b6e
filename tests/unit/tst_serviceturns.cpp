// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rolloutnode.h"
#include "store/recordfields.h"
#include "turns/latecomers.h"
#include "turns/serviceturns.h"

#include <QTest>

namespace tst_serviceturns
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// The hosts a to e wait for a direct write, with a budget of two.
struct Service : Node {
    explicit Service(const QByteArray &fields = {})
    {
        put("/policies/web", "{'name': 'web', 'covers': '/srv/web', 'restart_budget': 2}");
        write({.document = application("1")});
        before = store.find(shop)->time.toUpdatedAt();
        run(1);
        write({.document = application("2"), .fields = fields});
        stored = store.find(shop)->time.toUpdatedAt();
        for (const char *host : {"a", "b", "c", "d", "e"})
            heartbeat(host, before, turn("waiting"));
    }

    void put(const QByteArray &path, const QByteArray &body)
    {
        write({.document = *parseDocument(pathOf(path), json(body), {})});
    }
    [[nodiscard]] QByteArray turn(const QByteArray &state, const QByteArray &more = {}) const
    {
        return ", 'nesoi_turn': {'/app/shop': {'version': '" + stored + "', 'state': '" + state + "'" + more + "}}";
    }
    void refuse(const QByteArray &host, const QByteArray &more = {})
    {
        heartbeat(host, before, ", 'refused': {'/app/shop': {'version': '" + stored + "'}}" + more);
    }
    void failToWrite(const QByteArray &host)
    {
        heartbeat(host, before,
                  ", 'refused': {'/app/shop': {'cause': 'write', 'version': '" + stored + "'}}" + turn("waiting"));
    }
    /// Replaces the host with a report from its turn.
    void leave(const QByteArray &host, const QByteArray &state, const QByteArray &more = {})
    {
        remove(pathOf("/srv/web/" + host));
        run(0.1);
        put("/srv/web/" + host + "/health",
            "{'nesoi_state': '" + state + "', 'reason': 'So it is.', 'nesoi_interrupted': true, "
                + "'nesoi_late': {'/app/shop': 'trying'}" + turn("trying") + more + '}');
    }
    /// Replaces the host with the report of a stop from outside.
    void stop(const QByteArray &host)
    {
        remove(pathOf("/srv/web/" + host));
        run(0.1);
        put("/srv/web/" + host + "/health", "{'nesoi_state': 'stopped', 'reason': 'So it is.'" + turn("waiting") + '}');
    }
    void fail(const QByteArray &host, const QByteArray &version, const QByteArray &lateState)
    {
        run(0.1);
        put("/srv/web/" + host + "/health",
            "{'detail': 'x', 'using': {'/app/shop': '" + version + "'}, 'nesoi_late': {'/app/shop': '" + lateState
                + "'}}");
    }
    void doubt(const QByteArray &host, const QByteArray &state)
    {
        run(0.1);
        put("/srv/web/" + host + "/health",
            "{'detail': 'x', 'using': {'/app/shop': '" + stored + "'}, 'nesoi_doubt': '" + state + "'}");
    }
    TurnPlace place(const QByteArray &host)
    {
        run(1);
        return turns.placeOf(*store.find(shop), pathOf("/srv/web/" + host), now());
    }
    /// Returns the names of those that may go ahead.
    QByteArray next()
    {
        QByteArray names;
        for (const char *host : {"a", "b", "c", "d", "e"})
            names += place(host).batchesAhead == 0U ? host : "";
        return names;
    }

    QByteArray before;
    QByteArray stored;
    ServiceTurns turns{store, isAlive()};
};

} // namespace

class TestServiceTurns : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theOthersFollowOnlyAReportedSuccess()
    {
        Service service;
        service.heartbeat("e", service.stored); // The change does not concern it.
        QCOMPARE(service.next(), "a");
        QCOMPARE(toByteArray(service.place("new").startVersion), service.before);
        service.heartbeat("a", service.stored, service.turn("passed"));
        QCOMPARE(service.next(), "bc");
        QCOMPARE(service.place("new").startVersion, "");
    }

    void aSuccessOutlastsItsProcessButNotAFailure()
    {
        Service service;
        service.heartbeat("a", service.stored, service.turn("passed"));
        QCOMPARE(service.next(), "bc");
        service.heartbeat("a", service.stored);
        QVERIFY(!service.place("b").isUntried);
        service.refuse("a");
        QVERIFY(service.place("b").isUntried);
    }

    void aCanaryWhoseReportIsLostStaysTheOnlyOne()
    {
        Service service;
        QCOMPARE(service.next(), "a");
        service.remove(pathOf("/srv/web/a"));
        QCOMPARE(service.next(), "");
        for (int seconds = 0; seconds < 120; ++seconds)
            service.place("b");
        QCOMPARE(service.next(), "b");
    }

    void anInstanceThatHasJustServedUsesTheBudgetForAMinute()
    {
        Service service;
        service.heartbeat("a", service.stored, service.turn("passed"));
        QCOMPARE(service.next(), "bc");
        service.dead.insert("b");
        QCOMPARE(service.next(), "c");
        service.run(60);
        QCOMPARE(service.next(), "cd");
    }

    void aTurnDoesNotGetBetweenTwoStepsOfADeploy()
    {
        Service service;
        service.heartbeat("a", service.stored, service.turn("passed"));
        service.stop("e");
        QCOMPARE(service.next(), "b");
        service.heartbeat("e", service.stored);
        QCOMPARE(service.next(), "b");
        service.run(5);
        QCOMPARE(service.next(), "bc");
    }

    void onlyOneStoppedInstanceStartsWithAnUntriedVersion()
    {
        Service service;
        service.stop("d");
        service.stop("e");
        QVERIFY(service.place("d").mayStartWithIt);
        QVERIFY(!service.place("e").mayStartWithIt);
        QVERIFY(!service.place("new").mayStartWithIt);
    }

    void theLastServingInstanceWaitsForANewOne()
    {
        Service service;
        for (const char *host : {"b", "c", "d", "e"})
            service.remove(pathOf(QByteArray("/srv/web/") + host));
        service.put("/srv/web/new/health", "{'nesoi_state': 'starting', 'reason': 'So it is.'}");
        QCOMPARE(service.next(), "");
        service.run(60);
        QCOMPARE(service.next(), "a");
    }

    void theLongestWaitComesFirstAndTheMasterLast()
    {
        Service service;
        service.heartbeat("a", service.before, service.turn("waiting") + ", 'master': true");
        service.heartbeat("d", service.before, service.turn("waiting", ", 'since': '" + service.before + "'"));
        QCOMPARE(service.next(), "d");
        service.heartbeat("d", service.stored, service.turn("passed"));
        QCOMPARE(service.next(), "bc");
        service.turns.setOrder(TurnOrder::Names);
        QCOMPARE(service.next(), "ab");
    }

    void latecomersOfASiteGoInTheOrderOfTheService()
    {
        Service service(withRecordField({}, RecordTag::Waves, "site-* 1 60000 3000"));
        const QByteArray late = service.turn("waiting") + ", 'nesoi_late': {'/app/shop': 'waiting'}";
        service.heartbeat("a", service.before, late + ", 'master': true");
        service.heartbeat("b", service.before, late);
        Latecomers latecomers(service.store, service.isAlive());
        const auto batchesAhead = [&](const QByteArray &host) {
            return latecomers.placeInService(shop, pathOf("/srv/web/" + host), service.now())->batchesAhead;
        };
        QCOMPARE(batchesAhead("b"), 0U);
        QVERIFY(batchesAhead("a") > 0U);
    }

    void anUndoNeedsNoCanaryButTwoRefusalsHoldIt()
    {
        Service service;
        service.heartbeat("e", service.before, service.turn("waiting", ", 'undo': true"));
        QCOMPARE(service.next(), "ab");
        QCOMPARE(service.place("new").startVersion, "");
        service.refuse("a");
        service.refuse("b");
        QVERIFY(service.place("c").isHeld);
    }

    void aHoldOutlastsTheRefusalsButNotTheVersion()
    {
        Service service;
        service.refuse("a");
        QCOMPARE(service.next(), "b");
        service.refuse("b");
        QVERIFY(service.place("c").isHeld);
        service.heartbeat("c", service.before, service.turn("held"));
        service.remove(pathOf("/srv/web/a"));
        service.remove(pathOf("/srv/web/b"));
        QVERIFY(service.place("d").isHeld);
        service.write({.document = application("3")});
        QVERIFY(!service.place("d").isHeld);
    }

    void aMissingSecretHoldsNothingBack()
    {
        Service service;
        for (const char *host : {"a", "b"})
            service.heartbeat(host, service.before,
                              ", 'refused': {'/app/shop': {'cause': 'secret', 'version': '" + service.stored + "'}}");
        QCOMPARE(service.next(), "c");
    }

    void instancesThatCannotWriteGoLastAndHoldNothingBack()
    {
        Service service;
        for (const char *host : {"a", "b", "c"})
            service.failToWrite(host);
        QCOMPARE(service.next(), "d");
        QVERIFY(!service.place("e").isHeld);
        service.heartbeat("d", service.stored, service.turn("passed"));
        const QByteArray next = service.next();
        QVERIFY(next.size() == 2 && next.endsWith('e'));
        QCOMPARE(service.turns.activityOf(pathOf("/srv/web"), service.now()).waiting, 1U);
    }

    void instancesThatCannotWriteTakeTurnsAmongThemselves()
    {
        Service service;
        for (const char *host : {"a", "b", "c", "d", "e"})
            service.failToWrite(host);
        for (const char *host : {"a", "b", "c", "d", "e"}) {
            int secondsAtFront = 0;
            for (int second = 0; second < 5 * 15; ++second)
                secondsAtFront += service.place(host).batchesAhead == 0U ? 1 : 0;
            QCOMPARE(secondsAtFront, 15);
        }
    }

    void nobodyFollowsAnInstanceThatCannotWrite()
    {
        Service service;
        service.failToWrite("a");
        service.doubt("b", "waiting");
        QCOMPARE(service.place("b").advice, DoubtAdvice::Compare);
    }

    void aSlowCanaryKeepsItsTurnForTwiceItsStartTimeout()
    {
        using namespace std::chrono_literals;
        Service service;
        service.refuse("e");
        service.leave("a", "starting", ", 'nesoi_start_timeout': 100");
        service.run(180);
        QCOMPARE(service.next(), "");
        const TurnPlace place = TurnPlace::parse(parseJsonOrNull(service.place("b").print()));
        QVERIFY(!place.isHeld && place.timeout == 60s && place.patience() == 215s);
        service.run(20);
        QVERIFY(service.place("b").isHeld);
    }

    void stoppedCanariesPassTheirTurnOnAndHoldNothingBack()
    {
        Service service;
        for (const char *host : {"a", "b"})
            service.leave(host, "stopped", ", 'refused': {'/app/shop': {'version': '" + service.stored + "'}}");
        QCOMPARE(service.next(), "");
        service.run(200);
        QCOMPARE(service.next(), "c");
    }

    void noRefusalStopsARevert()
    {
        Service service(withRevertTime({}, epoch));
        service.refuse("a");
        service.refuse("b");
        QCOMPARE(service.next(), "cd");
    }

    void oneFailingInstanceTriesAHeldVersionForAll()
    {
        using enum DoubtAdvice;
        Service service;
        for (const char *host : {"a", "b", "c", "d", "e"})
            service.fail(host, service.before, "held-back");
        QCOMPARE(service.place("a").scoutAdvice, Compare);
        QCOMPARE(service.place("b").scoutAdvice, Keep);
        service.fail("a", service.stored, "trying");
        service.run(15);
        QCOMPARE(service.place("b").scoutAdvice, Keep);
        service.heartbeat("a", service.stored, service.turn("trying"));
        QCOMPARE(service.place("b").scoutAdvice, Follow);
    }

    void oneFailingInstanceComparesForAll()
    {
        using enum DoubtAdvice;
        Service service;
        service.doubt("a", "waiting-again");
        service.doubt("b", "waiting");
        QCOMPARE(service.place("a").advice, Wait);
        QCOMPARE(service.place("b").advice, Compare);
        service.doubt("b", "comparing");
        QCOMPARE(service.place("a").advice, Wait);
        service.doubt("b", "excused");
        QCOMPARE(service.place("a").advice, Keep);
        service.run(30);
        service.doubt("c", "waiting");
        QCOMPARE(service.place("c").advice, Compare);
        service.refuse("c", service.turn("suspected"));
        QCOMPARE(service.place("a").advice, Follow);
    }
};

QTEST_APPLESS_MAIN(TestServiceTurns)

} // namespace tst_serviceturns

#include "tst_serviceturns.moc"
