// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutpart.h"
#include "common/files/formats/format.h"
#include "instances/refusals.h"
#include "rolloutnode.h"
#include "store/recordfields.h"
#include "turns/latecomers.h"

#include <QTest>

#include <map>

namespace tst_waves
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// A leader with instances that follow their parts at once. The first letter of a name is its site. The ttl is 6 s, the
/// bake time 2 s, and the timeout 20 s.
struct Sites : Node {
    explicit Sites(const QByteArray &names)
    {
        write({.document = application("1")});
        for (const QByteArray &name : names.split(' '))
            used[name] = store.find(shop)->time.toUpdatedAt();
        live(1);
    }

    QByteArray begin(RolloutOptions::Parameters parameters = {.waves = "a,b"})
    {
        parameters.bake = "2";
        parameters.timeout = "20";
        return typeOf(start(application("2"), parameters));
    }
    void beat(const QByteArray &name, const QByteArray &more = {})
    {
        heartbeat(name, used[name],
                  ", 'nesoi_rollout': 1, 'nesoi_turns': 1, 'labels': ['" + name.left(1) + "']" + more);
        heardAt[name] = steady;
        dead.erase(name);
    }
    void live(int seconds)
    {
        for (int i = 0; i < seconds; ++i) {
            for (auto &[name, version] : used) {
                if (silent.contains(name) && steady >= heardAt[name] + 6 * second)
                    dead.insert(name);
                if (silent.contains(name))
                    continue;
                if (const RolloutPart own = record() ? part(name) : RolloutPart(); own.mayTry || own.mayReturn)
                    version = toByteArray(own.mayTry ? own.version : own.base);
                beat(name);
            }
            run(1);
        }
    }
    /// Lets time pass until a host has reported the candidate.
    void reach(const QByteArray &name)
    {
        for (int i = 0; i < 100 && used[name] != rollout().version(); ++i)
            live(1);
    }

    [[nodiscard]] RolloutTurns turns() const { return turnsIn(store.find(shop.part(ResourceKind::Turns))); }
    [[nodiscard]] RolloutPart part(const QByteArray &name) const
    {
        RolloutSeats seats(parseJsonOrNull(asStd(record()->body())));
        seats.setTurns(turns());
        return seats.partOf("/srv/web/" + name.toStdString());
    }

    std::map<QByteArray, QByteArray> used;
    std::map<QByteArray, qint64> heardAt;
    QByteArray silent; ///< The names of the hosts that send nothing.
};

} // namespace

class TestWaves : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theSiteIsTheFirstLabelOfTheWaves()
    {
        const WaveLabels labels = WaveLabels::parse("pilot,shop-*");
        using Labels = std::vector<std::string>;
        QCOMPARE(labels.siteOf(Labels{"shop-2", "pilot"}).label, "pilot");
        QCOMPARE(labels.siteOf(Labels{"shop-2", "big", "shop-1"}).label, "shop-1");
        QCOMPARE(labels.siteOf(Labels{"shop", "shop-\n"}).label, "");
        for (const char *text : {"", ",", "a,", "a,a", "a b", "*a", "a**"})
            QVERIFY2(WaveLabels::parse(text).entries.empty(), text);
    }

    void eachWaveHasItsOwnSteps()
    {
        Sites sites("a1 a2 b1 b2 c1 c2 x1 x2");
        QCOMPARE(sites.plan({.waves = "b,a,c"}), "b1 | b2 | a1 | a2 | c1 | c2 | x1 | x2");
        QCOMPARE(sites.plan({.waves = "c,*", .waveSteps = "1,75%"}), "c1 | c2 | a1 | b1 a2 b2 | x1 | x2");
        QCOMPARE(sites.begin({.waveSteps = "1"}), "bad-query");
        QCOMPARE(sites.begin({.steps = "100%", .waves = "a,d,b", .waveSteps = "2"}), "done");
        QCOMPARE(sites.rollout().waves.unusedLabels, std::vector<std::string>{"d"});
        sites.run(1);
        QCOMPARE(sites.turns().count, 2);
    }

    void tooManyWavesMustBeGrouped()
    {
        Sites sites("a1");
        for (int i = 0; i < 101; ++i)
            sites.heartbeat(QByteArray::number(i), "old",
                            ", 'nesoi_rollout': 1, 'labels': ['s" + QByteArray::number(i) + "']");
        QVERIFY(sites.plan({.waves = "s*"}).contains("--wave-steps"));
    }

    void aPolicyGivesItsWavesAndRefusesOthers()
    {
        Sites sites("a1 b1 b2 b3");
        sites.putPolicy("prod", "shop", ", 'waves': 'a,b', 'max_first_step': 1");
        for (const RolloutOptions::Parameters &other :
             {RolloutOptions::Parameters{.waves = "b,a"}, {.waveSteps = "2"}, {.label = "a"}, {.steps = "2"}})
            QCOMPARE(sites.begin(other), "policy-violation");
        QCOMPARE(sites.begin({.tolerateSites = "1"}), "done");
        QCOMPARE(namesIn(sites.rollout().steps), "a1 | b1 | b2 b3");
    }

    void silenceIsJudged_data()
    {
        QTest::addColumn<QString>("reached");
        QTest::addColumn<QString>("silent");
        QTest::addColumn<int>("seconds");
        QTest::addColumn<QString>("result");
        QTest::newRow("a short cut in the wave") << "a1"
                                                 << "a1 a2 a3" << 20 << "promoted";
        QTest::newRow("a short cut after the wave") << "b1"
                                                    << "a1 a2 a3" << 20 << "promoted";
        QTest::newRow("a longer cut before the wave") << "a1"
                                                      << "b1 b2" << 27 << "promoted";
        QTest::newRow("a long cut in the wave") << "a1"
                                                << "a1 a2 a3" << 30 << "taken-back /srv/web/a1 site-lost";
        QTest::newRow("a long cut before the wave") << "a1"
                                                    << "b1 b2" << 50 << "taken-back /srv/web/b1 site-lost";
        QTest::newRow("all have the change") << "a3"
                                             << "a1 a2 a3" << 8 << "taken-back /srv/web/a1 expired";
        QTest::newRow("the first canary") << "a1"
                                          << "a1" << 8 << "taken-back /srv/web/a1 expired";
        QTest::newRow("the second canary") << "b1"
                                           << "b1" << 8 << "taken-back /srv/web/b1 expired";
        QTest::newRow("a tolerated host") << "a2"
                                          << "a2" << 50 << "promoted";
    }

    void silenceIsJudged()
    {
        QFETCH(const QString, reached);
        QFETCH(const QString, silent);
        QFETCH(const int, seconds);
        Sites sites("a1 a2 a3 b1 b2");
        sites.begin({.tolerate = "1", .waves = "a,b"});
        sites.reach(reached.toLatin1());
        sites.silent = silent.toLatin1();
        sites.live(seconds);
        sites.silent = sites.silent.left(2); // The hosts do not come back at the same moment.
        sites.live(4);
        sites.silent.clear();
        sites.live(30);
        QTEST(QString::fromLatin1(sites.state()), "result");
    }

    void aNeighbourThatHasDiedEarlierDoesNotClearTheChange()
    {
        Sites sites("a1 a2");
        sites.start(application("2"), {.bake = "60", .waves = "a"});
        sites.silent = "a2";
        sites.live(15);
        sites.silent = "a1 a2";
        sites.live(8);
        QCOMPARE(sites.state(), "taken-back /srv/web/a1 expired");
    }

    void theOnlyInstanceOfASiteCanBeLostDuringItsRestart()
    {
        Sites sites("a1");
        sites.begin();
        sites.run(1);
        sites.remove(pathOf("/srv/web/a1"));
        sites.run(20);
        QVERIFY(sites.turns().lost.empty());
        sites.run(25);
        QCOMPARE(sites.state(), "taken-back /srv/web/a1 site-lost");
    }

    void aNewInstanceShowsThatItsSiteIsNotLost()
    {
        Sites sites("a1");
        sites.begin();
        sites.used["a2"] = sites.used["a1"];
        sites.silent = "a1";
        sites.live(20);
        QCOMPARE(sites.state(), "taken-back /srv/web/a1 expired");
    }

    void aCanaryThatStaysSilentAfterTheCutHasFailed()
    {
        Sites sites("a1 a2");
        sites.begin();
        sites.reach("a1");
        sites.silent = "a1 a2";
        sites.live(10);
        QCOMPARE(sites.turns().lost, std::vector<std::string>{"a"});
        sites.silent = "a1";
        sites.live(8);
        QCOMPARE(sites.state(), "taken-back /srv/web/a1 expired");
    }

    void aSiteThatIsLeftOutKeepsItsSeatsAndTheNextOneHasACanary()
    {
        Sites sites("a1 a2 b1 b2");
        sites.begin({.waves = "a,b", .tolerateSites = "1"});
        sites.reach("a1");
        sites.silent = "a1 a2";
        sites.live(50);
        QCOMPARE(sites.state(), "promoted");
        QCOMPARE(namesIn(sites.rollout().steps), "a1 a2 b1 | b2");
        QCOMPARE(sites.rollout().skipped,
                 (std::vector<RolloutHost>{{"/srv/web/a1", HostCause::CutOff}, {"/srv/web/a2", HostCause::CutOff}}));
    }

    void noChangeIsPromotedWithoutAnySite()
    {
        Sites sites("a1 a2 b1 b2");
        sites.begin({.waves = "a,b", .tolerateSites = "100%"});
        sites.silent = "a1 a2 b1 b2";
        sites.live(60);
        QCOMPARE(sites.state(), "taken-back /srv/web/a1 site-lost");
    }

    void aRollbackPassesOverALostSiteWithoutReleasingIt()
    {
        Sites sites("a1 a2 b1 b2");
        sites.begin();
        sites.reach("b1");
        sites.silent = "a1 a2";
        sites.live(35);
        QCOMPARE(sites.turns().phase, RolloutTurns::Phase::Returned);
        QVERIFY(sites.part("b1").mayReturn && !sites.part("a1").mayReturn);
        QCOMPARE(sites.part("a2").seat->batchesAhead, 1);
        sites.write(abortRolloutNow(sites.store, shop, {}, sites.caller()));
        QVERIFY(sites.part("a2").mayReturn);
    }

    void aRollbackWaitsForAHostThatExpiresAfterItsRefusal()
    {
        Sites sites("a1 b1");
        sites.begin();
        sites.reach("b1");
        sites.silent = "b1";
        const QByteArray report = "{'refused': {'/app/shop': {'version': '" + sites.rollout().version() + "'}}}";
        sites.write({.document = *parseDocument(pathOf("/srv/web/b1/report"), json(report), {})});
        sites.live(15);
        QCOMPARE(sites.turns().phase, RolloutTurns::Phase::Returning);
        QVERIFY(sites.turns().lost.empty());
    }

    void aRollbackEndsAgainAfterAFormerLeaderHasGivenTurns()
    {
        Sites sites("a1 a2 b1 b2");
        sites.begin();
        Node former;
        former.receiveAll(sites);
        sites.silent = "a1";
        sites.live(40);
        QCOMPARE(sites.turns().phase, RolloutTurns::Phase::Returned);
        former.steady = sites.steady;
        former.run(10);
        sites.receive(former.store.find(shop.part(ResourceKind::Turns)));
        QCOMPARE(sites.turns().phase, RolloutTurns::Phase::Trying);
        sites.live(40);
        QCOMPARE(sites.turns().phase, RolloutTurns::Phase::Returned);
    }

    void aLatecomerWaitsForANeighbourThatHasMissedARollback()
    {
        Sites sites("a1 a2 b1 b2");
        sites.begin();
        sites.reach("a1");
        sites.silent = "a1 a2";
        sites.live(40);
        sites.beat("a1");
        sites.beat("a2", ", 'nesoi_late': {'/app/shop': 'waiting'}");
        Latecomers latecomers(sites.store, sites.isAlive());
        QCOMPARE(latecomers.placeOf(shop, pathOf("/srv/web/a2"), sites.now()).value().batchesAhead, 1U);
    }

    void latecomersQueueInTheirSite()
    {
        Sites sites("a1 a2 a3 b1 b2");
        sites.begin();
        sites.promote();
        sites.run(3);
        for (const char *name : {"a2", "a3", "b2"})
            sites.beat(name, ", 'nesoi_late': {'/app/shop': 'waiting'}");
        Latecomers latecomers(sites.store, sites.isAlive());
        const auto placeOf = [&](const char *name) {
            sites.run(1);
            return latecomers.placeOf(shop, pathOf(QByteArray("/srv/web/") + name), sites.now()).value();
        };
        QCOMPARE(placeOf("a2").batchesAhead, 0U);
        sites.remove(pathOf("/srv/web/a2"));
        QCOMPARE(placeOf("a3").batchesAhead, 1U);
        QCOMPARE(placeOf("b2").batchesAhead, 0U);
        sites.run(10); // Now it is like a node that has never seen a2.
        QCOMPARE(placeOf("a3").batchesAhead, 1U);
        sites.beat("a2",
                   ", 'refused': {'/app/shop': {'version': '" + sites.store.find(shop)->time.toUpdatedAt() + "'}}");
        QCOMPARE(placeOf("a3").refusedBy, "/srv/web/a2");
        QCOMPARE(placeOf("b2").refusedBy, "");
        sites.remove(pathOf("/srv/web/a2")); // It restarts.
        QCOMPARE(placeOf("a3").refusedBy, "/srv/web/a2");
        sites.start(application("3"));
        QVERIFY(placeOf("b2").isPaused);
    }

    void aLatecomerThatCannotWriteOrHasStoppedHoldsNobodyUp()
    {
        Sites sites("a1 a2 a3 b1");
        sites.begin();
        sites.promote();
        sites.run(3);
        const QByteArray waiting = ", 'nesoi_late': {'/app/shop': 'waiting'}";
        const QByteArray stored = sites.store.find(shop)->time.toUpdatedAt();
        sites.beat("a2", waiting + ", 'refused': {'/app/shop': {'cause': 'write', 'version': '" + stored + "'}}");
        sites.beat("a3", waiting);
        sites.remove(pathOf("/srv/web/a1"));
        const QByteArray report = "{'nesoi_state': 'stopped', 'reason': 'So it is.', 'labels': ['a'], "
                                  "'nesoi_late': {'/app/shop': 'trying'}}";
        sites.write({.document = *parseDocument(pathOf("/srv/web/a1/health"), json(report), {})});
        Latecomers latecomers(sites.store, sites.isAlive());
        const TurnPlace place = latecomers.placeOf(shop, pathOf("/srv/web/a3"), sites.now()).value();
        QCOMPARE(place.refusedBy, "");
        QCOMPARE(place.batchesAhead, 0U);
        QCOMPARE(latecomers.placeOf(shop, pathOf("/srv/web/a2"), sites.now()).value().batchesAhead, 1U);
    }

    void aSlowLatecomerGetsItsTimeUnlessTheRolloutHasATimeout()
    {
        using namespace std::chrono_literals;
        for (const bool hasTimeout : {false, true}) {
            Sites sites("a1 a2 b1");
            const std::optional<QByteArray> timeout = hasTimeout ? std::optional<QByteArray>("60") : std::nullopt;
            sites.start(application("2"), {.bake = "5", .timeout = timeout, .waves = "a,b"});
            sites.promote();
            sites.run(3);
            sites.beat("a1", ", 'nesoi_late': {'/app/shop': 'waiting'}, 'nesoi_start_timeout': 200");
            sites.beat("a2", ", 'nesoi_late': {'/app/shop': 'waiting'}");
            Latecomers latecomers(sites.store, sites.isAlive());
            const auto placeOf = [&](const char *name) {
                return latecomers.placeOf(shop, pathOf(QByteArray("/srv/web/") + name), sites.now()).value();
            };
            QVERIFY(placeOf("a1").timeout == (hasTimeout ? 60s : 200s));
            QVERIFY(placeOf("a2").timeout == 60s);
            QVERIFY(placeOf("a2").patience() == (hasTimeout ? 130s : 410s));
            QVERIFY(placeOf("b1").patience() == 130s);
        }
    }

    void aReportReplacesTheGuessThatADeletedHostIsRestarting_data()
    {
        QTest::addColumn<QByteArray>("state");
        QTest::addColumn<bool>("holdsOwnSite");
        QTest::addColumn<bool>("holdsOtherSite");
        QTest::newRow("restarting") << QByteArray("restarting") << true << false;
        QTest::newRow("starting") << QByteArray("starting") << true << true;
        QTest::newRow("stopped") << QByteArray("stopped") << false << false;
    }

    void aReportReplacesTheGuessThatADeletedHostIsRestarting()
    {
        QFETCH(const QByteArray, state);
        QFETCH(const bool, holdsOwnSite);
        QFETCH(const bool, holdsOtherSite);
        Sites sites("a1 a2 b1");
        sites.begin();
        sites.promote();
        sites.run(3);
        for (const char *name : {"a2", "b1"})
            sites.beat(name, ", 'nesoi_late': {'/app/shop': 'waiting'}");
        sites.remove(pathOf("/srv/web/a1"));
        const QByteArray report = "{'nesoi_state': '" + state + "', 'reason': 'So it is.', 'labels': ['a'], "
            + "'using': {'/app/shop': '" + sites.used["a1"] + "'}}";
        sites.write({.document = *parseDocument(pathOf("/srv/web/a1/health"), json(report), {})});
        sites.run(1);
        Latecomers latecomers(sites.store, sites.isAlive());
        const auto waits = [&](const char *host) {
            return latecomers.placeOf(shop, pathOf(host), sites.now()).value().batchesAhead == 1U;
        };
        QCOMPARE(waits("/srv/web/a2"), holdsOwnSite);
        QCOMPARE(waits("/srv/web/b1"), holdsOtherSite);

        const RecordPointer stored = sites.store.find(shop);
        sites.dead.insert("b1");
        sites.beat("a2", ", 'refused': {'/app/shop': {'version': '" + stored->time.toUpdatedAt() + "'}}");
        const RefusalTally tally = RefusalTally::of(sites.store, sites.isAlive(), *stored);
        QCOMPARE(tally.awaitsRestarts(sites.store, *stored, sites.now()), holdsOwnSite);
    }

    void theRefusalOfALaterCandidateCanStandForThatOfTheStoredVersion_data()
    {
        QTest::addColumn<bool>("usesStored");
        QTest::addColumn<bool>("isLate");
        QTest::addColumn<bool>("hasRefused");
        QTest::newRow("it has returned to the earlier version") << false << false << true;
        QTest::newRow("it has returned to the stored version") << true << false << false;
        QTest::newRow("it is still late") << false << true << false;
    }

    void theRefusalOfALaterCandidateCanStandForThatOfTheStoredVersion()
    {
        QFETCH(const bool, usesStored);
        QFETCH(const bool, isLate);
        QFETCH(const bool, hasRefused);
        const QByteArray late = ", 'nesoi_late': {'/app/shop': 'waiting'}";
        Sites sites("a1 b1 b2");
        sites.begin();
        sites.promote();
        sites.run(3);
        const RecordPointer stored = sites.store.find(shop);
        QCOMPARE(typeOf(sites.start(application("3"))), "done");
        if (usesStored)
            sites.used["b1"] = stored->time.toUpdatedAt();
        const QByteArray refusal = ", 'refused': {'/app/shop': {'version': '" + sites.rollout().version() + "'}}";
        sites.beat("b1", refusal + (isLate ? late : QByteArray()));
        sites.beat("b2", late);

        Latecomers latecomers(sites.store, sites.isAlive());
        const TurnPlace place = latecomers.placeOf(shop, pathOf("/srv/web/b2"), sites.now()).value();
        QCOMPARE(place.refusedBy, hasRefused ? "/srv/web/b1" : "");
        QCOMPARE(place.batchesAhead, isLate ? 1U : 0U);
        QCOMPARE(std::ssize(RefusalTally::of(sites.store, sites.isAlive(), *stored).returned), hasRefused ? 1 : 0);
    }

    void onlyAPromotionThatCanWaitHasRulesForLatecomers()
    {
        for (const RolloutOptions::Parameters &parameters :
             {RolloutOptions::Parameters{}, {.waves = "a"}, {.urgent = "true", .waves = "a"}}) {
            Sites sites("a1");
            sites.write({.document = application("0"), .fields = printRecordField(RecordTag::RevertedPins, "db:1 ")});
            sites.begin(parameters);
            sites.live(10);
            QCOMPARE(sites.config(), "2");
            QCOMPARE(hasLatecomerRules(*sites.store.find(shop)), parameters.waves && !parameters.urgent);
            QCOMPARE(recordFieldIn(sites.store.find(shop)->fields(), RecordTag::RevertedPins).toByteArray(), "db:1 ");
            sites.write({.document = application("2")});
            QVERIFY(!hasLatecomerRules(*sites.store.find(shop)));
        }
    }

    void anUntestedChangeWithWavesHasThemToo()
    {
        Sites sites("a1");
        sites.silent = "a1";
        sites.live(8);
        sites.begin({.allowUntested = "true", .waves = "a"});
        sites.live(10);
        QVERIFY(hasLatecomerRules(*sites.store.find(shop)));
    }
};

QTEST_APPLESS_MAIN(TestWaves)

} // namespace tst_waves

#include "tst_waves.moc"
