// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/application.h"
#include "rollout/leader/rolloutdriver.h"
#include "rollout/requests/rolloutplan.h"
#include "rollout/requests/startrequest.h"
#include "rolloutnode.h"
#include "store/recordfields.h"
#include "store/version.h"

#include <QByteArrayList>
#include <QTest>

#include <vector>

namespace tst_rolloutrules
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// A node whose rollout has just begun: a first, then b and c, with a bake of 10 s.
struct Started : Node {
    Started()
    {
        fill();
        start();
    }
};

} // namespace

class TestRolloutRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // ---- The record

    void theCandidateIsPromotedByteForByte_data()
    {
        QTest::addColumn<QByteArray>("text");
        const auto file = parseFileMembers(ConfigFormat::Yaml, "z: 1.50 # \"state\": é\r\na: [1e3, {}]\n", {});
        QTest::newRow("a file") << replaceConfigFile(shop, {}, *file)->text;
        QTest::newRow("order and numbers")
            << application("{'z': 1.50, 'a': [1E3, -0, {'state': 'promoted', 'b': []}]}", ", 'zone': {'y': 1}").text;
        QTest::newRow("the deepest") << application(QByteArray(999, '[') + QByteArray(999, ']')).text;
    }
    void theCandidateIsPromotedByteForByte()
    {
        QFETCH(const QByteArray, text);
        Node node;
        node.fill();
        Document candidate = *parseDocument(shop, text, storedLimits);
        QCOMPARE(typeOf(node.start(candidate)), "done");
        QCOMPARE(node.record()->body().toByteArray().count("updated_at"), 1);
        QCOMPARE(node.rollout().candidate.text, text);
        node.promote();
        node.run(3);
        const RecordPointer promoted = node.store.find(shop);
        candidate.stamp(promoted->time.toUpdatedAt());
        QCOMPARE(promoted->body().toByteArray(), candidate.text);
        QCOMPARE(promoted->client().toByteArray(), "alice");
        QCOMPARE(reasonOf(*promoted), "a larger pool");
    }

    void theRecordIsCanonical()
    {
        Node node;
        node.fill();
        node.heartbeat("old", "old", {});
        node.start(application("2"), {.bake = "0.25", .timeout = "604800"});
        const QByteArray text = node.record()->body().toByteArray();
        QCOMPARE(parseCanonicalObject(text, 10)->print(), text);
        QCOMPARE(topLevelMember(text, "bake").toByteArray(), "0.25");
        QCOMPARE(topLevelMember(text, "timeout").toByteArray(), "604800");
        QCOMPARE(topLevelMember(text, "version").toByteArray(), topLevelMember(text, "updated_at").toByteArray());
        QCOMPARE(node.rollout().skipped, (std::vector<RolloutHost>{{"/srv/web/old", HostCause::OldClient}}));
    }

    void anInvalidRecordIsLeftAloneAndCanBeReplaced_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *before, const char *after) {
            QTest::newRow(after) << QByteArray(before) << QByteArray(after);
        };
        row("'step': 1", "'step': 3");
        row("'step': 1", "'step': -1");
        row("'bake': 10", "'bake': 1e300");
        row("'/srv/web/b'", "'/tokens/b'");
        row("'/srv/web/b'", "'/srv/web/a'");
        row("'name': 'shop'", "'name': 'other'");
        row("'version': '2026", "'version': '1026");
        row("'version': '2026-06", "'version': '2026-66");
        row("'base_tag'", "'tag'");
        row("'running'", "'promoted'");
        row("'steps': [", "'steps': {");
        row("'alice'", QByteArray('\'' + QByteArray(300, 'x') + '\'').constData());
    }
    void anInvalidRecordIsLeftAloneAndCanBeReplaced()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        Started node;
        node.edit(before, after);
        QVERIFY(!Rollout::parse(*node.record()));
        QVERIFY(!node.advance().isBusy);
        QCOMPARE(typeOf(node.abort()), "conflict");
        QCOMPARE(typeOf(node.start()), "done");
    }

    void whatALaterReleaseHasAddedStays()
    {
        Started node;
        node.edit("'bake'", "'alarm': {'z': 1, 'a': 2},\n  'bake'");
        node.promote();
        QVERIFY(node.record()->body().contains(json("'alarm': {\n    'z': 1,\n    'a': 2\n  }")));
        node.edit("'promoting'", "'paused'");
        QVERIFY(!node.advance().isBusy);
        QCOMPARE(typeOf(node.start()), "rollout-running");
    }

    // ---- Options and plan

    void invalidOptionsAreRefused()
    {
        const auto isRefused = [](const RolloutOptions::Parameters &parameters) {
            const auto options = RolloutOptions::parse(parameters);
            return !options && options.error().status == 400;
        };
        for (const char *steps : {"", "0", "0%", "101%", "2,1", "50%,50%", "1,", "-1", " 1", "1.5", "%", "99999999999"})
            QVERIFY2(isRefused({.steps = steps}), steps);
        for (const char *time : {"", "-1", "1e3", "nan", "inf", ".5", "1.2.3", "604801", "30s"})
            QVERIFY2(isRefused({.bake = time}) && isRefused({.timeout = time}), time);
        QByteArray many = "1";
        for (int count = 2; count <= 51; ++count)
            many += ',' + QByteArray::number(count);
        QVERIFY(isRefused({.steps = many}));
        QVERIFY(isRefused({.timeout = "0.5"}) && !isRefused({.bake = "0"}));
        QVERIFY(isRefused({.label = ""}) && isRefused({.label = QByteArray(257, 'x')}));
    }

    void stepsAreCumulative()
    {
        Node node;
        node.write({.document = application("1")});
        for (const char host : QByteArray("abcdefghijkl"))
            node.heartbeat(QByteArray(1, host), "old",
                           host < 'k' ? ", 'nesoi_rollout': 1" : ", 'nesoi_rollout': 1, 'labels': ['canary']");
        QCOMPARE(node.plan({}), "a | b c | d e f g h i j k l");
        QCOMPARE(node.plan({.steps = "2,10%,50%"}), "a b | c d e f | g h i j k l");
        QCOMPARE(node.plan({.steps = "20,30"}), "a b c d e f g h i j k l");
        QCOMPARE(node.plan({.label = "canary"}), "k l | a b c d e f g h i j");
        QCOMPARE(node.plan({.steps = "1,25%", .label = "canary"}), "k l | a | b c d e f g h i j");
        QVERIFY(node.plan({.label = "none"}).contains("with this label"));
    }

    void mastersComeLastAndServicesTakeTurns()
    {
        Node node;
        node.write({.document = application("1")});
        node.heartbeat("/srv/db/master", "old", ", 'nesoi_rollout': 1, 'master': true");
        for (const char *host : {"/srv/db/d1", "/srv/db/d2", "/srv/only/o1", "w1", "w2", "w3", "w4"})
            node.heartbeat(host, "old");
        QCOMPARE(node.plan({.steps = "1,3,7"}), "w1 | d1 w2 | d2 o1 w3 w4 | master");
    }

    void hostsWhosePatchHidesTheChangeComeLast()
    {
        const QByteArray patches = ", 'for': {'a': {'max': 5}, 'small': {'max': 7}, 'c': {'min': 1}}";
        Node node;
        node.fill();
        node.write({.document = application("{'max': 1}", patches)});
        node.heartbeat("b", "old", ", 'nesoi_rollout': 1, 'labels': ['small']");
        node.heartbeat("d", "old");
        QCOMPARE(node.plan({.steps = "50%"}, "{'max': 2}", patches), "c | d a b");
        QCOMPARE(node.plan({.steps = "50%"}, "{'max': 1, 'new': 1}", patches), "a b | c d");
    }

    void withoutAnInstanceTheOthersAreNamed()
    {
        Node node;
        node.write({.document = application("1")});
        node.heartbeat("a", "old", {});
        node.heartbeat("b", "old", ", 'nesoi_rollout': 0");
        node.heartbeat("c", "old");
        node.dead = {"c"};
        QCOMPARE(typeOf(node.start()), "no-instances");
        QVERIFY(node.plan({}).contains("(/srv/web/a has an older nesoi, /srv/web/b does not reload its configuration, "
                                       "/srv/web/c has expired)"));
        QVERIFY(!node.record());
    }

    void thousandsOfHostsArePromoted()
    {
        Node node;
        node.write({.document = application("1")});
        QByteArrayList hosts;
        for (int number = 0; number < 3000; ++number) {
            hosts.append('h' + QByteArray::number(number));
            node.heartbeat(hosts.back(), "old");
        }
        node.start(application("2"), {.bake = "0"});
        const Rollout rollout = node.rollout();
        QCOMPARE(rollout.steps.at(1).size(), size_t(749));
        for (int round = 0; round < 6; ++round) {
            for (const QByteArray &host : hosts)
                node.heartbeat(host, rollout.version());
            node.run(0.2);
        }
        node.run(1);
        QCOMPARE(node.state(), "promoted");
    }

    // ---- Requests

    void aStartIsRefusedWithAReason()
    {
        Node node;
        node.fill();
        QCOMPARE(typeOf(node.start(application("1"))), "no-change");
        const RolloutStart conditional{node.store.find(shop), application("2"), {}, {EntityTagList::parse("\"x\"")}};
        QCOMPARE(startRollout(node.store, node.isAlive(), conditional, node.caller()).error().status, 412);
        const auto outdated = node.prepare(application("2"), {});
        node.write({.document = application("3")});
        QCOMPARE(typeOf(node.write(*outdated)), "conflict");
        const auto rival = node.prepare(application("4"), {});
        QCOMPARE(typeOf(node.start()), "done");
        QCOMPARE(typeOf(node.write(*rival)), "rollout-running");
        QCOMPARE(typeOf(node.start()), "rollout-running");
    }

    void requestsCanBeRepeatedButNotReversed()
    {
        Started node;
        QCOMPARE(typeOf(node.abort("2020-01-01 00:00:00.000000")), "rollout-ended");
        QCOMPARE(typeOf(node.abort(node.rollout().version())), "done");
        QVERIFY(isRolloutAsRequested(node.abort().problem.value()));
        QCOMPARE(typeOf(node.promote()), "rollout-ended");
        QCOMPARE(typeOf(node.start()), "done");
        QCOMPARE(typeOf(node.promote()), "done");
        QVERIFY(isRolloutAsRequested(node.promote().problem.value()));
        node.run(3);
        QVERIFY(isRolloutAsRequested(node.promote().problem.value()));
        QCOMPARE(typeOf(node.abort()), "rollout-ended");
        QCOMPARE(typeOf(Node().abort()), "not-found");
    }

    void aLateAbortDoesNotUndoAPromotion()
    {
        Started leader;
        Node other(2);
        other.receiveAll(leader);
        const WriteRequest earlier = abortRollout(leader.store, shop, {}, leader.caller());
        leader.promote();
        leader.run(3);
        QCOMPARE(typeOf(leader.write(earlier)), "rollout-ended");
        other.skew = 3600 * second;
        QCOMPARE(typeOf(other.abort()), "done");
        leader.receive(other.record());
        other.receive(leader.record());
        QCOMPARE(leader.state(), "promoted");
        QCOMPARE(other.state(), "promoted");
    }

    void aNewRolloutBeatsAllRecordsOfTheLastOneWhateverTheClock()
    {
        Started leader;
        Node behind(2);
        behind.skew = -3600 * second;
        behind.receiveAll(leader);
        behind.abort();
        QCOMPARE(typeOf(behind.start(application("3"))), "done");
        leader.promote();
        leader.run(3);
        QCOMPARE(leader.state(), "promoted");
        QVERIFY(supersedes(*behind.record(), *leader.record()));
        leader.receive(behind.record());
        leader.run(1);
        QCOMPARE(leader.state(), "superseded");
    }

    void twoDraftsOfOneStateHaveDifferentVersions()
    {
        Started node;
        WriteRequest request = abortRollout(node.store, shop, {}, node.caller());
        node.inBatch([&](Batch &batch) {
            QVERIFY(batch.draft(request).record->version() != batch.draft(request).record->version());
        });
    }

    void aFullStoreRefusesOnlyTheStart()
    {
        Started aborted;
        aborted.maxStorage = 1;
        QCOMPARE(typeOf(aborted.abort()), "done");
        QCOMPARE(typeOf(aborted.start(application('\'' + QByteArray(500, 'x') + '\''))), "storage-full");

        Started silent;
        silent.maxStorage = 1;
        silent.run(61);
        QCOMPARE(silent.state(), "taken-back /srv/web/a silent");

        Node promoted;
        promoted.fill();
        promoted.start(application("1000"));
        promoted.maxStorage = 1;
        promoted.promote();
        promoted.run(3);
        QCOMPARE(promoted.config(), "1000");
    }

    // ---- The leader

    void healthyHostsTakeARolloutThroughItsSteps()
    {
        Node node;
        node.fill();
        std::vector<Version> versions{{node.start().record}};
        const auto stateAfter = [&](double seconds, const QByteArrayList &healthy) {
            node.run(seconds, healthy);
            if (node.record() != versions.front().record)
                versions.insert(versions.begin(), {.record = node.record(), .textHash = versions.size()});
            return node.state();
        };
        QCOMPARE(stateAfter(10, {"a"}), "running 1");
        QCOMPARE(stateAfter(2, {"a"}), "running 2");
        QCOMPARE(stateAfter(20, {"a", "b"}), "running 2");
        QCOMPARE(stateAfter(11.1, {"a", "b", "c"}), "promoting");
        QCOMPARE(node.config(), "1");
        QCOMPARE(stateAfter(0.1, {}), "promoted");
        QCOMPARE(node.config(), "2");
        QVERIFY(!node.advance().isBusy);
        relateVersions(versions, node.record()->time);
        for (const Version &version : versions)
            QVERIFY(!version.isOverwritten && !version.followsGap);
    }

    void aHostMustSendAHeartbeatAfterTheBake()
    {
        Started node;
        node.run(9, {"a"});
        node.run(5);
        QCOMPARE(node.state(), "running 1");
        node.dead = {"a"};
        node.run(0.1);
        QCOMPARE(node.state(), "taken-back /srv/web/a expired");
        QCOMPARE(node.config(), "1");
    }

    void aDelayedHeartbeatProvesNothingButAClockThatIsSetBackOnlyDelays()
    {
        Started node;
        node.run(1, {"a"});
        node.skew = -3600 * second;
        node.run(14, {"a"});
        QCOMPARE(node.state(), "running 1");
        node.run(3, {"a"});
        QCOMPARE(node.state(), "running 2");
    }

    void aRefusalTakesARolloutBack()
    {
        Started node;
        const auto refuse = [&](const QByteArray &host, const QByteArray &version) {
            node.heartbeat(host, "old",
                           ", 'refused': {'/app/shop': {'cause': 'exit', 'detail': '" + QByteArray(5000, 'x')
                               + "', 'version': '" + version + "'}}");
            node.run(0.1);
        };
        refuse("a", "earlier");
        refuse("b", node.rollout().version());
        QCOMPARE(node.state(), "running 1");
        refuse("a", node.rollout().version());
        QCOMPARE(node.state(), "taken-back /srv/web/a exit");
        QCOMPARE(node.rollout().failure.value().detail.size(), 300U);
    }

    void aRestartBeginsTheBakeAgain_data()
    {
        QTest::addColumn<double>("pause");
        QTest::newRow("seen") << 1.0;
        QTest::newRow("between two calls") << 0.0;
    }
    void aRestartBeginsTheBakeAgain()
    {
        QFETCH(const double, pause);
        Started node;
        node.remove(pathOf("/srv/web/a"));
        node.run(20);
        node.run(8, {"a"});
        node.remove(pathOf("/srv/web/a"));
        node.run(pause);
        node.run(10, {"a"});
        QCOMPARE(node.state(), "running 1");
        node.run(2, {"a"});
        QCOMPARE(node.state(), "running 2");
    }

    void anotherAttributeDoesNotBeginTheBakeAgain()
    {
        Started node;
        for (int turn = 0; turn < 12; ++turn) {
            node.heartbeat("a", node.rollout().version(), ", 'load': " + QByteArray::number(turn));
            node.run(1);
        }
        QCOMPARE(node.state(), "running 2");
    }

    void aHostThatKeepsRestartingTakesARolloutBack()
    {
        Started node;
        for (int restart = 0; restart <= StepWatch::maxRestarts; ++restart) {
            QCOMPARE(node.state(), "running 1");
            node.run(2, {"a"});
            node.remove(pathOf("/srv/web/a"));
            node.run(1);
        }
        QCOMPARE(node.state(), "taken-back /srv/web/a silent");
    }

    void aHostThatIsKilledAndBackBeforeItExpiresHasRestarted()
    {
        Started node;
        for (int process = 0; process <= StepWatch::maxRestarts + 1; ++process) {
            QCOMPARE(node.state(), "running 1");
            for (int turn = 0; turn < 4; ++turn) {
                node.heartbeat("a", node.rollout().version(), ", 'nesoi_trial': '" + QByteArray::number(process) + "'");
                node.run(1);
            }
        }
        QCOMPARE(node.state(), "taken-back /srv/web/a silent");
    }

    void hostsThatEndBeforeTheirTurnAreSkipped()
    {
        Node node;
        node.fill();
        node.heartbeat("d", "old");
        node.start(application("2"), {.steps = "1,2", .bake = "10"});
        node.dead = {"b"};
        node.remove(pathOf("/srv/web/c"));
        node.run(12, {"a"});
        QCOMPARE(node.state(), "running 2");
        QCOMPARE(namesIn(node.rollout().steps), "a | d");
        QCOMPARE(node.rollout().skipped,
                 (std::vector<RolloutHost>{{"/srv/web/b", HostCause::Dead}, {"/srv/web/c", HostCause::Dead}}));
    }

    void aNewLeaderForgivesAnExpiryAndBakesAgain()
    {
        Started node;
        node.run(8, {"a"});
        node.leads = false;
        node.dead = {"a"};
        node.run(70);
        node.leads = true;
        node.run(5);
        node.dead = {};
        node.run(10, {"a"});
        QCOMPARE(node.state(), "running 1");
        node.run(2, {"a"});
        QCOMPARE(node.state(), "running 2");
    }

    void aLeaderActsOnlyAfterItHasHeardFromAMajority()
    {
        Started node;
        node.run(3);
        node.horizon.majorityUs = node.steady;
        node.promote();
        node.run(5);
        QVERIFY(node.advance().needsHorizon);
        node.horizon = {.isHeld = true};
        node.run(5);
        QCOMPARE(node.config(), "1");
        node.horizon = {.majorityUs = node.steady + 3 * second};
        node.run(3);
        QCOMPARE(node.config(), "2");
    }

    void aLeaderThatWasFrozenWaitsForWhatItHasMissed()
    {
        Started node;
        node.run(3);
        node.promote();
        node.steady += 30 * second;
        node.run(4);
        QCOMPARE(node.config(), "1");
        node.write({.document = application("3")});
        node.run(4);
        QCOMPARE(node.state(), "superseded");
    }

    void aPauseBeginsBakeAndTimeoutAgain()
    {
        Started node;
        node.run(50);
        node.steady += 30 * second;
        node.run(50);
        node.run(8, {"a"});
        node.steady += 30 * second;
        node.run(14, {"a"});
        QCOMPARE(node.state(), "running 1");
        node.run(3, {"a"});
        QCOMPARE(node.state(), "running 2");
    }

    void aWriteJustBeforeThePromotionWins()
    {
        Started node;
        node.run(3);
        node.promote();
        RolloutMove move = node.advance().moves.at(0);
        node.write({.document = application("3")});
        node.inBatch([&](Batch &batch) { QVERIFY(move.apply(batch).empty()); });
        QCOMPARE(typeOf(node.abort()), "rollout-ended");
        node.run(2);
        QCOMPARE(node.state(), "superseded");
        QCOMPARE(node.config(), "3");
    }

    void aWriteOfTheCandidateIsAPromotionIfInstancesCanTellItFromTheBase()
    {
        for (const auto &[skew, isOfOldNode] : {std::pair(0, false), {-3600, false}, {-3600, true}}) {
            Started node;
            node.run(2);
            node.skew = skew * second;
            Document candidate = application("2");
            candidate.ticks = isOfOldNode ? 1 : 0; // 0.3.0 writes just one tick after the base.
            node.write({.document = candidate});
            node.run(0.1);
            QCOMPARE(node.state(), isOfOldNode ? "superseded" : "promoted");
        }
    }

    void eitherHalfOfAPromotionIsCompleted()
    {
        Started leader;
        Node withApplication(2);
        Node withRollout(3);
        withApplication.receiveAll(leader);
        withRollout.receiveAll(leader);
        leader.promote();
        leader.run(3);
        withApplication.receive(leader.store.find(shop));
        withApplication.run(0.1);
        QCOMPARE(withApplication.state(), "promoted");

        withRollout.skew = 3600 * second;
        withRollout.receive(leader.record());
        QCOMPARE(typeOf(withRollout.start(application("3"))), "rollout-running");
        withRollout.run(3);
        // With the same time, it cannot replace a write that has followed the first promotion.
        QCOMPARE(withRollout.store.find(shop)->body().toByteArray(), leader.store.find(shop)->body().toByteArray());
    }

    void aRolloutThatArrivesBeforeItsBaseWaitsForIt()
    {
        Started origin;
        Node patient(2);
        Node abandoned(3);
        for (Node *leader : {&patient, &abandoned}) {
            leader->receive(origin.record());
            leader->run(30);
        }
        patient.receiveAll(origin);
        patient.run(12, {"a"});
        QCOMPARE(patient.state(), "running 2");
        abandoned.run(31);
        QVERIFY(!abandoned.record());
    }

    void aRolloutIsDeletedWithItsApplication()
    {
        Started running;
        running.remove(shop);
        running.run(0.1);
        QCOMPARE(running.state(), "superseded");
        running.run(0.1);
        QVERIFY(!running.record());

        Started ended;
        ended.abort();
        ended.run(3); // The leader finishes the rollback.
        QVERIFY(!ended.advance().isBusy);
        ended.remove(shop);
        ended.run(0.1);
        QVERIFY(!ended.record());
        QVERIFY(!ended.store.find(shop.part(ResourceKind::Rollout).part(ResourceKind::Turns)));
        ended.skew = -3600 * second;
        ended.fill();
        QCOMPARE(typeOf(ended.start()), "done");
        QCOMPARE(ended.record()->time.toUpdatedAt(), ended.rollout().version());
    }
};

QTEST_APPLESS_MAIN(TestRolloutRules)

} // namespace tst_rolloutrules

#include "tst_rolloutrules.moc"
