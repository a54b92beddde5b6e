// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"
#include "common/api/rollouts/candidaterule.h"
#include "common/api/rollouts/rolloutpart.h"
#include "net/nodenames.h"

#include <QTest>

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace tst_rolloutpart
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;

namespace
{

constexpr RolloutTurns::Phase returningPhase = RolloutTurns::Phase::Returning;

/// Returns the part of a host in a rollout with the steps "a | b | c d", in which one host may be unavailable for 10 s.
RolloutPart partOf(char host, const std::string &state, int step, const RolloutTurns &turns = {},
                   const std::string &version = "v2")
{
    RolloutSeats seats(parseResponse(R"({"base": "v1", "max_unavailable": "1", "timeout": 10, "version": ")" + version
                                     + R"(", "state": ")" + state + R"(", "step": )" + std::to_string(step)
                                     + R"(, "steps": [["/srv/s/a"], ["/srv/s/b"], ["/srv/s/c", "/srv/s/d"]]})"));
    seats.setTurns(turns);
    return seats.partOf(std::string("/srv/s/") + host);
}

/// The host "d", which gets parts as they are printed.
struct PartReader {
    bool receive(const RolloutPart &part) { return rule.observe(parseResponse(part.print("{}")), now); }
    void tryAndAbort()
    {
        receive(partOf('d', "running", 3, {.version = "v2", .step = 3, .count = 4}));
        receive(partOf('d', "aborted", 3));
    }

    CandidateRule rule{"/srv/s/d", {}};
    CandidateRule::Time now{1h};
};

} // namespace

class RolloutPartTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void meaningIgnoresTheStepsAndBatchesOfOthers()
    {
        const RolloutTurns third{.version = "v2", .step = 3, .count = 3};
        QCOMPARE(partOf('d', "running", 3, third).meaning(), partOf('d', "running", 1).meaning());
        QVERIFY(partOf('c', "running", 3, third).meaning() != partOf('c', "running", 1).meaning());
        QCOMPARE(partOf('a', "promoting", 3, third).meaning(), partOf('a', "running", 2).meaning());
        RolloutPart movedUp = partOf('c', "running", 3, third);
        --movedUp.seat.value().index;
        QVERIFY(movedUp.meaning() != partOf('c', "running", 3, third).meaning());
        const RolloutTurns back{.version = "v2", .phase = returningPhase, .count = 3};
        QCOMPARE(partOf('d', "aborted", 3, back).meaning(), partOf('d', "aborted", 3).meaning());
        QVERIFY(partOf('c', "aborted", 3, back).meaning() != partOf('c', "aborted", 3).meaning());
    }

    void candidateComesOnlyWithTheTurnAndNotAfterThePromotion()
    {
        const auto hasCandidate
            = [](const RolloutPart &part) { return parseResponse(part.print("{}")).find("application") != nullptr; };
        QVERIFY(hasCandidate(partOf('a', "running", 2)));
        QVERIFY(!hasCandidate(partOf('b', "running", 2)));
        QVERIFY(!hasCandidate(partOf('a', "promoted", 3)));
        PartReader d;
        d.receive(partOf('d', "promoted", 3, {.version = "v2", .step = 3, .count = 4}));
        QCOMPARE(d.rule.candidate(), "");
    }

    void hostNeedsNoTurnsRecordToTryAndToReturn()
    {
        PartReader d;
        d.receive(partOf('d', "running", 3));
        QVERIFY(!d.rule.awaitsTurn());
        d.tryAndAbort();
        QVERIFY(d.rule.isWithdrawn() && !d.rule.awaitsTurn());
        d.receive(partOf('d', "aborted", 3, {.version = "v2", .phase = returningPhase, .count = 4}));
        QCOMPARE(d.rule.candidate(), "");
    }

    void hostLooksForProgressBeforeItReturnsByItself()
    {
        PartReader d;
        d.tryAndAbort();
        QVERIFY(d.rule.refreshTime() == d.now + 58s);
        d.now += 58s;
        const RolloutPart progress = partOf('d', "aborted", 3, {.version = "v2", .phase = returningPhase, .count = 2});
        d.receive(progress);
        QVERIFY(d.rule.dueTime() == d.now + 30s);
        d.now += 28s;
        d.receive(progress);
        QVERIFY(d.rule.dueTime() == d.now + 2s);
    }

    void hostWithTheCandidateOfAnEarlierRolloutFollowsTheTurns()
    {
        PartReader d;
        d.tryAndAbort();
        d.receive(partOf('d', "running", 1, {}, "v3"));
        QVERIFY(d.rule.awaitsTurn());
        d.rule.observeTurns({.version = "v2", .phase = returningPhase, .count = 4}, d.now);
        QCOMPARE(d.rule.candidate(), "");
    }

    void earlierStepIsALossOnlyIfItMeansSomethingElse()
    {
        PartReader d;
        d.receive(partOf('d', "running", 3));
        QVERIFY(d.receive(partOf('d', "running", 1)));
        QVERIFY(!d.rule.dueTime());
        d.receive(partOf('d', "running", 3, {.version = "v2", .step = 3, .count = 4}));
        QVERIFY(!d.receive(partOf('d', "running", 1)));
        QVERIFY(d.rule.dueTime() == d.now + CandidateRule::lossDelay);
    }

    void fleetIsSpreadEvenlyAlsoWhenANodeFails()
    {
        std::map<std::vector<std::string>, int> orders;
        for (int number = 0; number < 6000; ++number) {
            std::vector<std::string> urls{"http://node1:6553", "http://node2:6553", "http://node3:6553"};
            spreadOverNodes(urls, "/srv/shop/web" + std::to_string(number));
            ++orders[urls];
        }
        QCOMPARE(orders.size(), 6U);
        for (const auto &[order, count] : orders)
            QVERIFY(count > 850 && count < 1150);
    }
};

QTEST_APPLESS_MAIN(RolloutPartTest)

} // namespace tst_rolloutpart

#include "tst_rolloutpart.moc"
