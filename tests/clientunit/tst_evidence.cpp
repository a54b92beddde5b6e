// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "controllerdriver.h"

#include <QTest>

namespace tst_evidence
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

/// An instance of a service that has been healthy with v1. The text of each version is its name.
struct Peer : ControllerDriver {
    explicit Peer(Ledger::Memory memory = {})
        : ControllerDriver(
            {.notice = Controller::Notice::Direct, .hasHealthCheck = true, .ttl = 10s, .fallback = 10min},
            {.hasPeers = true, .lot = 2}, std::move(memory))
    {
        deliver("v1", "v1");
        check(true);
    }

    void live(std::chrono::seconds time, bool isHealthy)
    {
        for (; time > 0s; --time) {
            check(isHealthy);
            if (place && controller.queueOf(ledger) != Controller::Queue::None)
                controller.observePlace(ledger, *place, now);
            wait(1s);
        }
    }
    void runSecondVersion()
    {
        deliver("v2", "v2");
        live(41s, true);
    }
    void crashAndRestart()
    {
        QVERIFY(crash());
        act();
    }
    void enqueue(const std::string &version = "v2")
    {
        ledger.store(makeOffer(Offer::Source::Application, version, "v2"), TurnReason::Budget);
    }

    std::optional<TurnPlace> place = TurnPlace{.version = "v2",
                                               .timeout = 1min,
                                               .bake = 10s,
                                               .batchesAhead = 0,
                                               .isUntried = true,
                                               .advice = DoubtAdvice::Wait};
};

} // namespace

class EvidenceTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theAdviceDecidesWhenAnInstanceFallsBack()
    {
        using enum DoubtAdvice;
        const auto secondsUntilFallback = [](std::optional<DoubtAdvice> advice, bool hasNode = true) {
            Peer peer;
            peer.runSecondVersion();
            peer.place->advice = advice;
            if (!hasNode)
                peer.place.reset();
            int seconds = 0;
            for (; peer.wanted() == "v2" && seconds < 200; ++seconds)
                peer.live(1s, false);
            return seconds;
        };
        QCOMPARE(secondsUntilFallback(std::nullopt), 7);
        QCOMPARE(secondsUntilFallback(Alone), 7);
        QCOMPARE(secondsUntilFallback(Compare), 7);
        QCOMPARE(secondsUntilFallback(Follow), 12);
        QCOMPARE(secondsUntilFallback(Wait), 62);
        QCOMPARE(secondsUntilFallback(Keep, false), 62);
        QCOMPARE(secondsUntilFallback(Keep), 200);
    }

    void aLivenessProbeEndsTheWaitForAComparison()
    {
        const auto wantedAfterStop = [](DoubtAdvice advice, std::chrono::seconds failing) {
            Peer peer;
            peer.runSecondVersion();
            peer.place->advice = advice;
            peer.live(failing, false);
            peer.controller.stoppedFromOutside(peer.now);
            return peer.wanted();
        };
        QCOMPARE(wantedAfterStop(DoubtAdvice::Wait, 20s), "v1");
        QCOMPARE(wantedAfterStop(DoubtAdvice::Wait, 3s), "v2");
        QCOMPARE(wantedAfterStop(DoubtAdvice::Keep, 20s), "v2");
    }

    void aVersionThatWasNeverHealthyNeedsNoEvidence()
    {
        Peer peer;
        peer.deliver("v2", "v2");
        peer.live(1s, true); // The program may not have read it yet.
        peer.live(8s, false);
        peer.live(30s, true);
        QCOMPARE(peer.refused(), "v2 check");
        QVERIFY(!peer.ledger.turnState());
    }

    void aVersionThatCannotStartTakesNoHealthyOneWithIt()
    {
        Peer peer;
        Ledger &other = peer.addApplication({.hasPeers = true});
        other.store(makeOffer(Offer::Source::Application, "w1", "good"));
        peer.runSecondVersion();
        other.store(makeOffer(Offer::Source::Application, "w2", "bad"));
        peer.act();
        peer.crashAndRestart();
        QCOMPARE(Peer::textOf(other.wanted()), "good");
        QCOMPARE(peer.wanted(), "v2");
    }

    void aCandidateHasTheStoredVersionAsItsFallback()
    {
        Peer peer;
        QVERIFY(peer.ledger.fallbacks().empty());
        peer.rollOut("v2", "v2");
        peer.act();
        QCOMPARE(peer.ledger.fallbacks(), std::vector{peer.ledger.good()});
    }

    void aRemovedPasswordRestoresOnlyItsRotation()
    {
        Peer peer;
        Ledger &other = peer.addApplication({.hasPeers = true});
        for (const char *version : {"w1", "w2"}) {
            other.store(std::make_shared<const Offer>(
                Offer{{.bytes = version, .version = version, .pins = {{"db", version}}}}));
            peer.live(5s, true);
        }
        peer.runSecondVersion();
        for (const char *versions : {"v1 w1", "v1 w2", "v1 w1"}) {
            peer.crashAndRestart();
            QCOMPARE(peer.wanted() + ' ' + Peer::textOf(other.wanted()), versions);
        }
        QVERIFY(!peer.crash());
    }

    void aSecondTrialOutlastsTheFirstOne()
    {
        Peer peer;
        peer.runSecondVersion();
        peer.crashAndRestart();
        QCOMPARE(peer.wanted(), "v1");
        QCOMPARE(peer.ledger.turnState(), TurnState::Suspected);
        peer.live(60s, true);
        QCOMPARE(peer.ledger.turnState(), TurnState::Retrying);
        peer.crashAndRestart();
        peer.live(60s, true);
        QCOMPARE(peer.ledger.turnState(), TurnState::Blamed);
        QCOMPARE(peer.refused(), "v2 exit");
    }

    void aVersionIsClearedOnlyTwice()
    {
        Peer peer;
        peer.runSecondVersion();
        for (const TurnState state : {TurnState::Cleared, TurnState::Cleared, TurnState::Blamed}) {
            peer.crashAndRestart();
            peer.live(10s, true);
            while (peer.ledger.turnState() == TurnState::Retrying)
                peer.live(1s, true);
            QCOMPARE(peer.ledger.turnState(), state);
        }
    }

    void theNextRunKnowsThatAVersionWasHealthy()
    {
        Peer first;
        first.runSecondVersion();
        first.crashAndRestart();
        QVERIFY(!first.crash());
        Peer next(first.ledger.memory());
        next.deliver("v2", "v2");
        next.crashAndRestart();
        QCOMPARE(next.ledger.turnState(), TurnState::Suspected);
    }

    void aSuspectComesBackIfTheEarlierVersionFails()
    {
        Peer peer;
        peer.runSecondVersion();
        peer.place->batchesAhead = 5;
        peer.crashAndRestart();
        peer.live(20s, true);
        QCOMPARE(peer.wanted(), "v1");
        peer.live(9s, false);
        QCOMPARE(peer.wanted(), "v2");
    }

    void aVersionThatExitsIsNotTriedAgainAndAgainInAnOutage()
    {
        Peer peer;
        peer.deliver("v2", "v2");
        int starts = 0;
        for (int seconds = 0; seconds < 240; ++seconds) {
            if (peer.wanted() == "v2") {
                ++starts;
                peer.crashAndRestart();
            }
            peer.live(1s, false);
        }
        QCOMPARE(starts, 2);
    }

    void aBadVersionDoesNotOutlastAnOutageForLong()
    {
        for (const bool wasHealthy : {false, true}) {
            Peer peer;
            peer.place->batchesAhead = 5;
            peer.place->advice = DoubtAdvice::Alone;
            peer.deliver("v2", "v2");
            if (wasHealthy) {
                peer.live(20s, true);
                peer.crashAndRestart();
                peer.live(5s, true);
            }
            peer.live(25s, false);
            QCOMPARE(peer.wanted(), "v2");
            for (int seconds = 0; seconds < 50; ++seconds)
                peer.live(1s, peer.wanted() == "v1");
            QCOMPARE(peer.wanted(), "v1");
            QCOMPARE(peer.ledger.turnState(), TurnState::Suspected);
        }
    }

    void aFailingInstanceTriesAWithheldVersionUnlessAnotherOneDoes_data()
    {
        QTest::addColumn<bool>("isHeld");
        QTest::addColumn<std::optional<DoubtAdvice>>("advice");
        using enum DoubtAdvice;
        for (const bool isHeld : {false, true}) {
            const char *kind = isHeld ? "held" : "waiting";
            QTest::addRow("%s, old node", kind) << isHeld << std::optional<DoubtAdvice>();
            for (const DoubtAdvice advice : {Alone, Compare, Follow, Keep})
                QTest::addRow("%s, %s", kind, doubtAdviceNames.at(size_t(advice)).data())
                    << isHeld << std::optional(advice);
        }
    }

    void aFailingInstanceTriesAWithheldVersionUnlessAnotherOneDoes()
    {
        QFETCH(const bool, isHeld);
        QFETCH(const std::optional<DoubtAdvice>, advice);
        Peer peer;
        peer.place->scoutAdvice = advice;
        peer.place->batchesAhead = 3;
        peer.place->isHeld = isHeld;
        peer.enqueue();
        peer.live(30s, true);
        peer.live(2s, false);
        QCOMPARE(peer.wanted(), "v1");
        peer.live(6s, false);
        QCOMPARE(peer.wanted(), advice == DoubtAdvice::Keep ? "v1" : "v2");
    }

    void aVersionThatAnOutageHasExcusedNeedsAnotherTurn()
    {
        Peer peer;
        peer.place->batchesAhead = 3;
        peer.enqueue();
        peer.live(55s, false);
        QCOMPARE(peer.wanted(), "v1");
        peer.live(10s, true);
        QCOMPARE(peer.ledger.turnState(), TurnState::Waiting);
    }

    void withoutNodesTheWaitEnds()
    {
        Peer peer;
        peer.place.reset();
        peer.enqueue();
        peer.live(400s, true);
        QCOMPARE(peer.wanted(), "v1");
        peer.live(20s, true);
        QCOMPARE(peer.ledger.turnState(), TurnState::Passed);
    }

    void aRepeatedWriteDoesNotEndTheTrial()
    {
        Peer peer;
        peer.enqueue();
        peer.live(8s, true);
        peer.enqueue("v3");
        QCOMPARE(peer.wanted(), "v2");
        QCOMPARE(peer.good(), "v1");
    }

    void aStopDoesNotMakeACanaryRefuse()
    {
        Peer peer;
        peer.enqueue();
        peer.live(6s, true);
        peer.live(3s, false);
        peer.controller.stoppedFromOutside(peer.now);
        QCOMPARE(peer.refused(), "none");
    }

    void aFileThatCannotBeWrittenCostsOnlyTheTurn()
    {
        Peer peer;
        peer.enqueue();
        for (int attempt = 0; attempt < 3; ++attempt) {
            for (; peer.wanted() == "v1"; peer.now += 1s)
                peer.controller.observePlace(peer.ledger, *peer.place, peer.now);
            peer.failWrite();
            QCOMPARE(peer.refused(), "v2 write");
            QCOMPARE(peer.ledger.turnState(), TurnState::Waiting);
        }
        peer.live(20s, true);
        QCOMPARE(peer.refused(), "none");
        QCOMPARE(peer.ledger.turnState(), TurnState::Passed);
    }

    void aVersionThatArrivesInAnOutageGetsASecondTrial()
    {
        Peer peer;
        peer.live(2s, false);
        peer.deliver("v2", "v2");
        peer.live(9s, false);
        QCOMPARE(peer.wanted(), "v1");
        peer.live(20s, true);
        QCOMPARE(peer.ledger.turnState(), TurnState::Cleared);
    }

    void aTurnHasAllVersionsThatTheCanaryHasPassedWith()
    {
        // The answer about the other application is as old as it can be when this instance learns of the success.
        for (const bool isHeld : {false, true}) {
            Peer peer;
            Ledger &other = peer.addApplication({.hasPeers = true});
            other.store(makeOffer(Offer::Source::Application, "v1", "v1"));
            peer.live(1s, true);
            peer.enqueue();
            other.store(makeOffer(Offer::Source::Application, "v2", "v2"), TurnReason::Budget);
            const TurnPlace first{.version = "v2", .batchesAhead = 0, .advice = DoubtAdvice::Wait};
            peer.place->batchesAhead = 9;
            peer.place->awaitsCanary = true;
            peer.live(10s, true);
            TurnPlace outdated = *peer.place;
            outdated.isHeld = isHeld;
            const std::chrono::seconds pause = peer.controller.observePlace(other, outdated, peer.now);

            peer.place = first;
            peer.live(pause, true);
            QCOMPARE(peer.wanted(), "v1");
            peer.controller.observePlace(other, first, peer.now);
            peer.live(TurnPlace::gatheringTime, true);
            QCOMPARE(peer.wanted(), "v2");
            QCOMPARE(Peer::textOf(other.wanted()), "v2");
        }
    }
};

QTEST_APPLESS_MAIN(EvidenceTest)

} // namespace tst_evidence

#include "tst_evidence.moc"
