// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/candidaterule.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "common/files/formats/format.h"
#include "rolloutnode.h"

#include <QByteArrayList>
#include <QTest>

#include <string>

namespace tst_rolloutturns
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// A leader whose rollout has just begun, with hosts that take turns. Their names are letters. The bake time is 1 s,
/// and the timeout is 10 s.
struct Fleet : Node {
    explicit Fleet(const QByteArray &hosts, RolloutOptions::Parameters parameters = {})
    {
        write({.document = application("1")});
        back(hosts);
        parameters.steps = parameters.steps.value_or("1");
        parameters.bake = parameters.bake.value_or("1");
        parameters.timeout = "10";
        start(application("2"), parameters);
        run(0.2);
    }

    /// The hosts from "u" on belong to a second service.
    static ResourcePath host(char name)
    {
        return pathOf((name < 'u' ? "/srv/web/" : "/srv/work/") + QByteArray(1, name));
    }
    void beat(const QByteArray &hosts, const QByteArray &version)
    {
        for (const char name : hosts)
            heartbeat(host(name).text(), version, ", 'nesoi_rollout': 1, 'nesoi_turns': 1");
    }
    void back(const QByteArray &hosts) { beat(hosts, store.find(shop)->time.toUpdatedAt()); }
    /// Lets time pass, in which these hosts are healthy with the candidate.
    void serve(const QByteArray &hosts, int seconds)
    {
        for (int i = 0; i < seconds; ++i) {
            beat(hosts, rollout().version());
            run(1);
        }
    }
    void report(char name, const QByteArray &attribute, const QByteArray &value)
    {
        const QByteArray body = "{'" + attribute + "': {'/app/shop': " + value + "}}";
        write({.document = *parseDocument(host(name).part(ResourceKind::Report), json(body), {})});
    }
    void refuse(char name, const QByteArray &cause)
    {
        report(name, "refused", "{'cause': '" + cause + "', 'version': '" + rollout().version() + "'}");
    }
    void stop(char name)
    {
        remove(host(name));
        report(name, "stopped", "'" + rollout().version() + "'");
    }
    /// Brings the hosts "abcd" to the bake of their last step.
    void reachAll()
    {
        serve("a", 3);
        for (const char *hosts : {"ab", "abc"})
            serve(hosts, 3);
        serve("abcd", 1);
    }

    [[nodiscard]] bool hasReport(char name) const { return store.holds(host(name).part(ResourceKind::Report)); }
    /// Returns a text such as "trying 3".
    [[nodiscard]] QByteArray turns() const
    {
        const RolloutTurns given = turnsIn(store.find(shop.part(ResourceKind::Rollout).part(ResourceKind::Turns)));
        if (given.phase == RolloutTurns::Phase::Returned)
            return "returned";
        return (given.phase == RolloutTurns::Phase::Trying ? "trying " : "returning ")
            + QByteArray::number(qint64(given.count));
    }
};

QByteArray causesIn(const std::vector<RolloutHost> &hosts)
{
    QByteArrayList texts;
    for (const RolloutHost &host : hosts)
        texts.append(toByteArray(host.path).right(1) + ' ' + toByteArray(host.cause.name()));
    return texts.join(", ");
}

} // namespace

class TestRolloutTurns : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theDefaultTimeoutAllowsForTheSlowestInstance_data()
    {
        QTest::addColumn<QByteArray>("attribute");
        QTest::addColumn<QByteArray>("timeout");
        QTest::addColumn<int>("seconds");
        const auto row = [](const char *name, const QByteArray &attribute, const QByteArray &timeout, int seconds) {
            QTest::newRow(name) << attribute << timeout << seconds;
        };
        row("slow", "200", "", 200);
        row("a shorter timeout", "200", "60", 60);
        row("a longer timeout", "100", "150", 150);
        row("quick", "5", "", 60);
        row("negative", "-200", "", 60);
        row("no number", "'200'", "", 60);
    }

    void theDefaultTimeoutAllowsForTheSlowestInstance()
    {
        QFETCH(const QByteArray, attribute);
        QFETCH(const QByteArray, timeout);
        QFETCH(const int, seconds);
        Node node;
        node.write({.document = application("1")});
        node.heartbeat("a", "old", ", 'nesoi_rollout': 1, 'nesoi_turns': 1");
        node.heartbeat("b", "old", ", 'nesoi_rollout': 1, 'nesoi_turns': 1, 'nesoi_start_timeout': " + attribute);
        node.heartbeat("skipped", "old", ", 'nesoi_rollout': 0, 'nesoi_start_timeout': 1000");
        node.start(application("2"), {.timeout = timeout.isEmpty() ? std::nullopt : std::optional(timeout)});
        node.run(seconds);
        QCOMPARE(node.state(), "running 1");

        RolloutSeats seats(parseJsonOrNull(asStd(node.record()->body())));
        seats.setTurns(turnsIn(node.store.find(shop.part(ResourceKind::Turns))));
        const RolloutPart part = seats.partOf("/srv/web/a");
        QCOMPARE(toByteArray(part.timeout), timeout);
        CandidateRule rule("/srv/web/a", {});
        rule.observe(parseJsonOrNull(part.print("{}")), {});
        QVERIFY(rule.timeout() == std::chrono::seconds(seconds));
        QCOMPARE(RolloutRecord::parse(asStd(node.record()->body())).value().healthTimeout().count(), seconds);

        node.run(5);
        QCOMPARE(node.state(), "taken-back /srv/web/a silent");
    }

    // ---- The limit

    void sharesAreRoundedDownButABatchIsNeverEmpty()
    {
        QCOMPARE(InstanceShare::parse("25%")->of(11), 2);
        QCOMPARE(InstanceShare::parse("25%")->of(3), 0);
        QCOMPARE(InstanceShare::parse("25%")->batchOf(3), 1);
        QCOMPARE(InstanceShare::parse("3")->batchOf(100), 3);
        for (const char *text : {"", "%", "-1", "-0", "+1", "1.5", "101%", "1%%", " 1", "99999999999"})
            QVERIFY2(!InstanceShare::parse(text), text);
    }

    void aBatchFollowsWhenTheLastOneHasSettled()
    {
        Fleet fleet("abcdefgh");
        QCOMPARE(fleet.turns(), "trying 1");
        fleet.serve("a", 3);
        QCOMPARE(fleet.state(), "running 2");
        QCOMPARE(fleet.turns(), "trying 3");
        fleet.serve("ab", 5);
        fleet.serve("abc", 1);
        QCOMPARE(fleet.turns(), "trying 3");
        fleet.serve("abc", 2);
        QCOMPARE(fleet.turns(), "trying 5");
    }

    void eachServiceHasItsOwnLimit()
    {
        const Fleet fleet("abcduvwx", {.steps = "100%"});
        QCOMPARE(namesIn(fleet.rollout().steps), "a u b v c w d x");
        QCOMPARE(fleet.turns(), "trying 2");
    }

    void theTimeoutBeginsAtTheTurnOfAHost()
    {
        Fleet fleet("abc", {.steps = "100%"});
        fleet.run(9);
        fleet.serve("a", 3);
        QCOMPARE(fleet.turns(), "trying 2");
        fleet.serve("a", 11);
        QCOMPARE(fleet.state(), "running 1");
        fleet.serve("a", 2);
        QCOMPARE(fleet.state(), "taken-back /srv/web/b silent");
        QCOMPARE(fleet.rollout().reached, 2);
    }

    void aNewLeaderContinuesWithTheStoredTurns()
    {
        Fleet fleet("abcd", {.steps = "100%"});
        fleet.serve("a", 3);
        fleet.leads = false;
        fleet.run(1);
        fleet.leads = true;
        fleet.serve("a", 5);
        QCOMPARE(fleet.turns(), "trying 2");
        fleet.serve("ab", 3);
        QCOMPARE(fleet.turns(), "trying 3");
    }

    void aRolloutContinuesWithoutTurnsAfterAnOldLeaderHasBegunAStep()
    {
        Fleet fleet("abc");
        fleet.edit("'step': 1", "'step': 2");
        QVERIFY(!fleet.rollout().maxUnavailable);
        fleet.serve("abc", 4);
        QCOMPARE(fleet.state(), "promoted");
    }

    // ---- Hosts that stop or fail

    void anotherHostReplacesAStoppedCanary()
    {
        Fleet fleet("abc", {.bake = "5"});
        fleet.serve("a", 4);
        fleet.stop('a');
        fleet.run(3);
        QCOMPARE(fleet.turns(), "trying 2");
        fleet.serve("b", 5);
        QCOMPARE(fleet.state(), "running 1");
        fleet.serve("b", 2);
        QCOMPARE(fleet.state(), "running 2");
        QCOMPARE(namesIn(fleet.rollout().steps), "b | c");
        QCOMPARE(causesIn(fleet.rollout().skipped), "a stopped");
    }

    void noStepPassesIfAllHostsAreStopped()
    {
        Fleet fleet("a", {.bake = "5"});
        fleet.serve("a", 2);
        fleet.stop('a');
        fleet.run(11);
        QCOMPARE(fleet.state(), "taken-back /srv/web/a silent");
    }

    void aHostThatIsBackFromAStopCountsAgain()
    {
        Fleet fleet("a", {.bake = "5"});
        fleet.serve("a", 2);
        fleet.report('a', "stopped", "'" + fleet.rollout().version() + "'"); // Its deletion was lost.
        fleet.run(1);
        fleet.serve("a", 2);
        fleet.remove(Fleet::host('a'));
        fleet.run(14);
        QCOMPARE(fleet.state(), "taken-back /srv/web/a silent");
        QCOMPARE(causesIn(fleet.rollout().skipped), "");
    }

    void aReportEndsTheFirstStepAtOnceWhateverIsTolerated()
    {
        Fleet fleet("abc", {.tolerate = "100%"});
        fleet.remove(Fleet::host('a'));
        fleet.refuse('a', "check");
        fleet.run(0.1);
        QCOMPARE(fleet.state(), "taken-back /srv/web/a check");
        QVERIFY(!fleet.store.find(Fleet::host('a')));
    }

    void theNextBatchWaitsForAToleratedHost()
    {
        Fleet fleet("abcd", {.tolerate = "1"});
        fleet.serve("a", 3);
        fleet.remove(Fleet::host('b'));
        fleet.refuse('b', "exit");
        fleet.serve("a", 5);
        QCOMPARE(fleet.turns(), "trying 2");
        fleet.back("b");
        fleet.serve("a", 3);
        QCOMPARE(fleet.turns(), "trying 3");
        fleet.serve("ac", 3);
        fleet.serve("acd", 4);
        QCOMPARE(fleet.state(), "promoted");
        QCOMPARE(causesIn(fleet.rollout().tolerated), "b exit");
        QVERIFY(fleet.store.liveRecords(ResourceKind::Report).empty());
    }

    void aStopDoesNotUndoAFailure()
    {
        Fleet fleet("abcd", {.tolerate = "1"});
        fleet.serve("a", 3);
        fleet.refuse('b', "verify");
        fleet.serve("a", 1);
        fleet.stop('b');
        fleet.serve("a", 3);
        fleet.refuse('c', "verify");
        fleet.run(0.1);
        QCOMPARE(fleet.rollout().state, RolloutState::TakenBack);
    }

    // ---- Rollbacks

    void healthyHostsReturnInBatches()
    {
        Fleet fleet("abcd", {.steps = "100%", .bake = "600"});
        fleet.reachAll();
        fleet.abort();
        fleet.run(3);
        QCOMPARE(fleet.turns(), "returning 1");
        fleet.remove(Fleet::host('a'));
        fleet.run(5);
        fleet.back("a");
        fleet.run(1);
        QCOMPARE(fleet.turns(), "returning 1");
        fleet.run(2);
        QCOMPARE(fleet.turns(), "returning 2");
        fleet.run(10); // The leader waits no longer for b.
        QCOMPARE(fleet.turns(), "returning 3");
    }

    void aFailingHostUsesUpTheLimitOfARollback()
    {
        Fleet fleet("abcd", {.steps = "100%", .bake = "600"});
        fleet.reachAll();
        fleet.remove(Fleet::host('d'));
        fleet.refuse('d', "exit");
        fleet.run(6);
        QCOMPARE(fleet.state(), "taken-back /srv/web/d exit");
        QCOMPARE(fleet.turns(), "trying 4");
        fleet.back("d");
        fleet.run(3);
        QCOMPARE(fleet.turns(), "returning 1");
    }

    void aHostThatIsHealthyAgainAfterItsRefusalGetsATurnToReturn()
    {
        Fleet fleet("abcd", {.steps = "100%", .bake = "600"});
        fleet.reachAll();
        fleet.refuse('a', "check");
        fleet.serve("abcd", 4);
        QCOMPARE(fleet.turns(), "returning 1");
    }

    void aRollbackWaitsForABatchThatTheAbortDidNotKnow()
    {
        Fleet fleet("abcd", {.steps = "100%"});
        const WriteRequest abort = abortRollout(fleet.store, shop, {}, fleet.caller());
        fleet.serve("a", 3);
        fleet.remove(Fleet::host('b'));
        fleet.write(abort);
        QCOMPARE(fleet.rollout().reached, 1);
        fleet.run(6);
        QCOMPARE(fleet.turns(), "trying 2");
    }

    void aNewRolloutWaitsUntilTheFailedCanaryIsBack()
    {
        Fleet fleet("abcd");
        fleet.remove(Fleet::host('a'));
        fleet.refuse('a', "exit");
        fleet.run(0.2);
        const std::string failed = fleet.rollout().version().toStdString();
        const ResourcePath path = fleet.rollout().path().part(ResourceKind::Turns);
        QCOMPARE(typeOf(fleet.start(application("3"))), "done");
        fleet.run(6);
        QCOMPARE(turnsIn(fleet.store.find(path)).version, failed);
        fleet.back("a");
        fleet.run(3);
        QVERIFY(turnsIn(fleet.store.find(path)).isTrying(asStd(fleet.rollout().version()), 1));
    }

    void anAbortCanSkipTheBatchesBeforeOrDuringARollback()
    {
        for (const bool hasBegun : {false, true}) {
            Fleet fleet("abcd", {.steps = "100%", .bake = "600"});
            fleet.reachAll();
            if (hasBegun)
                fleet.abort();
            fleet.run(3);
            QCOMPARE(typeOf(fleet.write(abortRolloutNow(fleet.store, shop, {}, fleet.caller()))), "done");
            QCOMPARE(fleet.state(), "aborted");
            QCOMPARE(fleet.rollout().returnsNow, !hasBegun);
            QCOMPARE(fleet.turns(), hasBegun ? "returned" : "trying 4");
            QVERIFY(!fleet.advance().isBusy);
        }
    }

    void anAbortWithoutAMajorityReleasesOnlyTheFirstHost()
    {
        for (const bool isCutOff : {false, true}) {
            Fleet fleet("abcd", {.steps = "100%", .bake = "600"});
            fleet.reachAll();
            RolloutCaller caller = fleet.caller();
            caller.isCutOff = isCutOff;
            QCOMPARE(typeOf(fleet.write(abortRollout(fleet.store, shop, {}, caller))), "done");
            const RolloutSeats seats(parseJsonOrNull(
                fleet.store.find(shop.part(ResourceKind::Rollout))->body().toByteArray().toStdString()));
            QCOMPARE(seats.partOf("/srv/web/a").mayReturn, isCutOff);
            QVERIFY(!seats.partOf("/srv/web/b").mayReturn);
        }
    }

    // ---- The deletion of reports

    void aReportOutlastsItsHostUntilTheRolloutEndsInAnyWay()
    {
        for (const QByteArray end : {"abort now", "abort twice", "write", "abort and write", "delete"}) {
            Fleet fleet("abcd", {.bake = "600"});
            fleet.stop('d');
            fleet.serve("a", 12);
            if (end == "abort twice" || end == "abort and write")
                fleet.abort();
            fleet.run(1);
            QVERIFY2(fleet.hasReport('d'), end);
            if (end == "delete")
                fleet.remove(shop);
            else if (end.endsWith("write"))
                fleet.write({.document = application("3")});
            else
                fleet.write(abortRolloutNow(fleet.store, shop, {}, fleet.caller()));
            fleet.run(0.5);
            QVERIFY2(!fleet.hasReport('d') && !fleet.advance().isBusy, end);
        }
    }

    void aReportThatArrivesAfterTheEndIsDeletedByThisLeaderOrTheNext()
    {
        for (const bool leads : {true, false}) {
            Fleet fleet("ab");
            fleet.write(abortRolloutNow(fleet.store, shop, {}, fleet.caller()));
            fleet.leads = leads;
            fleet.run(1);
            fleet.refuse('a', "exit");
            fleet.leads = true;
            fleet.run(9);
            QVERIFY(fleet.hasReport('a') && fleet.advance().isBusy);
            fleet.run(2);
            QVERIFY(!fleet.hasReport('a'));
        }
    }

    void aReportForAnUnknownRolloutStaysAsLongAsItsHost()
    {
        Fleet fleet("ab");
        fleet.report('b', "stopped", "'2999-01-01 00:00:00.000000'");
        fleet.write(abortRolloutNow(fleet.store, shop, {}, fleet.caller()));
        fleet.run(11);
        QVERIFY(fleet.hasReport('b') && !fleet.advance().isBusy);
        fleet.remove(Fleet::host('b'));
        fleet.run(11);
        QVERIFY(!fleet.hasReport('b'));
    }

    void aLeaderDeletesAReportOnlyAfterItHasHeardFromAMajority()
    {
        Fleet fleet("ab");
        fleet.stop('b');
        fleet.write(abortRolloutNow(fleet.store, shop, {}, fleet.caller()));
        fleet.horizon.majorityUs = fleet.steady;
        fleet.run(11);
        QVERIFY(fleet.hasReport('b') && fleet.advance().needsHorizon);
        fleet.horizon.majorityUs = fleet.steady;
        fleet.run(0.1);
        QVERIFY(!fleet.hasReport('b'));
    }

    void betweenTwoPassesTheLeaderReadsOnlyNoticedRollouts()
    {
        Fleet fleet("ab");
        fleet.refuse('a', "exit");
        const RolloutDriver::Situation soon{.leads = true, .steadyNow = fleet.steady + 1, .clusterNow = fleet.now()};
        const RolloutDriver::Progress progress = fleet.driver.advance(soon);
        QVERIFY(progress.moves.empty() && progress.isBusy);
        QCOMPARE(progress.pause, RolloutDriver::interval - 1);
        fleet.driver.notice(fleet.rollout().path());
        QCOMPARE(fleet.driver.advance(soon).moves.size(), size_t(1));
    }
};

QTEST_APPLESS_MAIN(TestRolloutTurns)

} // namespace tst_rolloutturns

#include "tst_rolloutturns.moc"
