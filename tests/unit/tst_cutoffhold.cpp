// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/cutoffhold.h"

#include <QTest>

namespace tst_cutoffhold
{

using namespace nesoi;

namespace
{

constexpr MonotonicMs interval = 500;
constexpr MonotonicMs tenMinutes = 600'000;
constexpr MonotonicMs started = 1000;
constexpr MonotonicMs cut = 60'000; // The last datagram of the majority arrives.
constexpr MonotonicMs detected = cut + 2000;
constexpr MonotonicMs healed = 90'000;

qint64 clusterTimeAt(MonotonicMs time)
{
    return 1'700'000'000'000'000 + time * 1000;
}

quint64 heartbeatAt(MonotonicMs time)
{
    return static_cast<quint64>(time / interval);
}

/// Gives a CutOffHold the facts that a node would give it.
struct Node {
    CutOffHold hold{CutOffHold::Settings{}};
    Membership members{Membership::Settings{}};
    MonotonicMs now = 0;
    MonotonicMs heardAt = -1;
    bool isAlone = false;
    bool isReady = true;

    void tickWithMajority(MonotonicMs time)
    {
        now = time;
        hold.noteMajority(members, isAlone, now);
    }
    void tickCutOff(MonotonicMs time)
    {
        now = time;
        hold.noteCutOff({.heardAt = heardAt,
                         .clusterTimeUs = clusterTimeAt(now),
                         .heartbeat = heartbeatAt(now),
                         .isReady = isReady},
                        now);
    }
    /// Runs with a majority until the cut, and detects the cut.
    void runIntoCut()
    {
        tickWithMajority(started);
        heardAt = cut;
        tickWithMajority(detected - 50);
        tickCutOff(detected);
    }
    /// Adds a member that is live from this time on.
    const KnownMember &meet(MonotonicMs time)
    {
        return *members.reportHeartbeat(NodeId{members.all().size() + 1}, 1, 1, false, time);
    }
    /// Stays cut off until a member comes back, and returns that member.
    const KnownMember &heal(MonotonicMs time)
    {
        tickCutOff(time);
        heardAt = time;
        return meet(time);
    }

    [[nodiscard]] ExpiryHorizon horizon() const { return hold.horizon(heardAt, isAlone, now); }
    [[nodiscard]] bool isHeld() const { return horizon().isHeld; }
    [[nodiscard]] bool expiresHostDueAt(MonotonicMs time) const { return time * 1000 <= horizon().untilUs; }
};

} // namespace

class TestCutOffHold : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noHostExpiresBeforeTheFirstTick();
    void theOnlyMemberExpiresHostsAtOnce();
    void aHostExpiresWhenAMajorityHasBeenHeardSinceItWasDue();
    void withoutDatagramsOfAMajorityAHostExpiresAfterTwentyIntervals();
    void aShortHoldAlsoShortensTheseTwentyIntervals();
    void aNodeThatIsCutOffExpiresOnlyHostsThatWereDueBeforeTheCut();
    void hostsExpireAsUsualTenMinutesAfterTheCutWasDetected();
    void aHoldOfZeroTurnsAllRulesOff();
    void afterHealingHostsStayForTenIntervals();
    void afterHealingHostsStayUntilTheNodeHasCompared();
    void aComparisonWithAMemberOfTheSameMinorityDoesNotCount();
    void aComparisonThatBeganDuringTheCutDoesNotCount();
    void anotherCutNeedsAnotherComparison();
    void waitingForAComparisonEndsWithTheTenMinutes();
    void aMajorityByRemovalOfMembersNeedsNoComparison();
    void aLaterCutGetsItsOwnTenMinutes();
    void afterANormalStartTheComparisonSuffices();
    void aNodeThatWasReadyWhileCutOffSinceItsStartWaitsTenIntervals();
    void theDataFileNamesTheTimeOfTheCutOnlyDuringTheHold();
    void aRestartKeepsTheHostsAndBeginsTheTenMinutesAgain();
    void aCutAfterARestartHasItsOwnTime();
};

void TestCutOffHold::noHostExpiresBeforeTheFirstTick()
{
    const Node node{.now = started, .isAlone = true};
    QVERIFY(node.isHeld());
    QVERIFY(!node.expiresHostDueAt(1));
}

void TestCutOffHold::theOnlyMemberExpiresHostsAtOnce()
{
    Node node{.isAlone = true};
    node.tickWithMajority(started);
    QVERIFY(!node.isHeld());
    QVERIFY(node.expiresHostDueAt(started + 1)); // It does not wait for the next tick.
    QCOMPARE(node.horizon().majorityUs, ExpiryHorizon().majorityUs);
}

void TestCutOffHold::aHostExpiresWhenAMajorityHasBeenHeardSinceItWasDue()
{
    Node node{.heardAt = 4999};
    node.tickWithMajority(started);
    node.tickWithMajority(5000);
    QVERIFY(!node.expiresHostDueAt(5000));
    node.heardAt = 5000;
    QVERIFY(node.expiresHostDueAt(5000));
    QVERIFY(!node.isHeld());
}

void TestCutOffHold::withoutDatagramsOfAMajorityAHostExpiresAfterTwentyIntervals()
{
    constexpr MonotonicMs due = 30'000;
    Node node{.heardAt = started};
    node.tickWithMajority(started);
    node.tickWithMajority(due + 20 * interval - 1);
    QVERIFY(!node.expiresHostDueAt(due));
    node.tickWithMajority(due + 20 * interval);
    QVERIFY(node.expiresHostDueAt(due));
    QCOMPARE(node.horizon().majorityUs / 1000, started); // This time never rests on an assumption.
}

void TestCutOffHold::aShortHoldAlsoShortensTheseTwentyIntervals()
{
    Node node{.hold = CutOffHold({.holdMs = 3000})};
    node.tickWithMajority(started);
    node.tickWithMajority(33'000);
    QVERIFY(node.expiresHostDueAt(30'000));
    QVERIFY(!node.expiresHostDueAt(30'001));
}

void TestCutOffHold::aNodeThatIsCutOffExpiresOnlyHostsThatWereDueBeforeTheCut()
{
    Node node;
    node.runIntoCut();
    node.tickCutOff(detected + tenMinutes - 1);
    QVERIFY(node.isHeld());
    QVERIFY(node.expiresHostDueAt(cut));
    QVERIFY(!node.expiresHostDueAt(cut + 1));
}

void TestCutOffHold::hostsExpireAsUsualTenMinutesAfterTheCutWasDetected()
{
    Node node;
    node.runIntoCut();
    for (const MonotonicMs time : {detected + tenMinutes, detected + tenMinutes + 50, detected + 2 * tenMinutes}) {
        node.tickCutOff(time);
        QVERIFY(!node.isHeld());
        QVERIFY(node.expiresHostDueAt(time));
    }
}

void TestCutOffHold::aHoldOfZeroTurnsAllRulesOff()
{
    Node node{.hold = CutOffHold({.holdMs = 0})};
    QVERIFY(node.expiresHostDueAt(started));
    node.runIntoCut();
    QVERIFY(!node.isHeld());
    QVERIFY(node.expiresHostDueAt(detected));
    QCOMPARE(node.hold.heldSince(detected), 0);
    QCOMPARE(node.horizon().majorityUs / 1000, cut); // Rollouts still need to know this.
}

void TestCutOffHold::afterHealingHostsStayForTenIntervals()
{
    Node node;
    node.runIntoCut();
    node.hold.noteCompared(node.heal(healed), heartbeatAt(healed));
    node.tickWithMajority(healed + 10 * interval - 1);
    QVERIFY(node.isHeld());
    QVERIFY(!node.expiresHostDueAt(cut + 1));
    node.tickWithMajority(healed + 10 * interval);
    QVERIFY(!node.isHeld());
    QVERIFY(node.expiresHostDueAt(healed));
}

void TestCutOffHold::afterHealingHostsStayUntilTheNodeHasCompared()
{
    Node node;
    node.runIntoCut();
    const KnownMember &returned = node.heal(healed);
    node.tickWithMajority(healed + 30'000);
    QVERIFY(node.isHeld());
    node.hold.noteCompared(returned, heartbeatAt(node.now));
    node.tickWithMajority(node.now + 50);
    QVERIFY(!node.isHeld());
}

void TestCutOffHold::aComparisonWithAMemberOfTheSameMinorityDoesNotCount()
{
    Node node;
    const KnownMember &neighbour = node.meet(started);
    node.runIntoCut();
    node.heal(healed);
    node.hold.noteCompared(neighbour, heartbeatAt(healed));
    node.tickWithMajority(healed + 30'000);
    QVERIFY(node.isHeld());
}

void TestCutOffHold::aComparisonThatBeganDuringTheCutDoesNotCount()
{
    Node node;
    node.runIntoCut();
    node.hold.noteCompared(node.heal(healed), heartbeatAt(healed) - 1);
    node.tickWithMajority(healed + 30'000);
    QVERIFY(node.isHeld());
}

void TestCutOffHold::anotherCutNeedsAnotherComparison()
{
    Node node;
    node.runIntoCut();
    node.hold.noteCompared(node.heal(healed), heartbeatAt(healed));
    node.tickWithMajority(healed + 50);
    node.heal(healed + 3000);
    node.tickWithMajority(healed + 30'000);
    QVERIFY(node.isHeld());
    QVERIFY(!node.expiresHostDueAt(cut + 1));
}

void TestCutOffHold::waitingForAComparisonEndsWithTheTenMinutes()
{
    Node node;
    node.runIntoCut();
    node.heal(healed);
    node.tickWithMajority(detected + tenMinutes - 1);
    QVERIFY(node.isHeld());
    node.tickWithMajority(detected + tenMinutes);
    QVERIFY(!node.isHeld());
    QVERIFY(node.expiresHostDueAt(healed));
}

void TestCutOffHold::aMajorityByRemovalOfMembersNeedsNoComparison()
{
    Node node;
    node.meet(started);
    node.runIntoCut();
    node.tickWithMajority(detected + 10 * interval - 1);
    QVERIFY(node.isHeld());
    node.tickWithMajority(detected + 10 * interval);
    QVERIFY(!node.isHeld());
}

void TestCutOffHold::aLaterCutGetsItsOwnTenMinutes()
{
    constexpr MonotonicMs laterCut = 2 * tenMinutes;
    Node node;
    node.runIntoCut();
    node.heal(laterCut);
    node.tickWithMajority(laterCut + 50);
    node.tickCutOff(laterCut + 2000);
    node.tickCutOff(laterCut + 2000 + tenMinutes - 1);
    QVERIFY(node.expiresHostDueAt(laterCut));
    QVERIFY(!node.expiresHostDueAt(laterCut + 1));
}

void TestCutOffHold::afterANormalStartTheComparisonSuffices()
{
    Node node{.isReady = false};
    const KnownMember &member = node.heal(started);
    node.tickWithMajority(started + 50);
    QVERIFY(node.isHeld());
    node.hold.noteCompared(member, heartbeatAt(started));
    node.tickWithMajority(started + 100);
    QVERIFY(!node.isHeld());
}

void TestCutOffHold::aNodeThatWasReadyWhileCutOffSinceItsStartWaitsTenIntervals()
{
    Node node{.isReady = false};
    node.tickCutOff(started);
    node.isReady = true;
    node.hold.noteCompared(node.heal(healed), heartbeatAt(healed));
    node.tickWithMajority(healed + 10 * interval - 1);
    QVERIFY(node.isHeld());
    node.tickWithMajority(healed + 10 * interval);
    QVERIFY(!node.isHeld());
}

void TestCutOffHold::theDataFileNamesTheTimeOfTheCutOnlyDuringTheHold()
{
    Node node;
    node.tickWithMajority(started);
    QCOMPARE(node.hold.heldSince(started), 0);
    node.runIntoCut();
    node.tickCutOff(healed);
    QCOMPARE(node.hold.heldSince(healed), clusterTimeAt(cut));
    QCOMPARE(node.hold.heldSince(detected + tenMinutes), 0);
}

void TestCutOffHold::aRestartKeepsTheHostsAndBeginsTheTenMinutesAgain()
{
    constexpr MonotonicMs restarted = cut + tenMinutes / 2;
    Node node{.isReady = false};
    node.hold.restore(clusterTimeAt(cut), restarted - 50);
    QCOMPARE(node.hold.heldSince(restarted - 50), clusterTimeAt(cut));
    node.tickCutOff(restarted);
    node.tickCutOff(restarted + tenMinutes - 1);
    QCOMPARE(node.hold.heldSince(node.now), clusterTimeAt(cut));
    QVERIFY(!node.expiresHostDueAt(restarted));
    node.tickCutOff(restarted + tenMinutes);
    QVERIFY(node.expiresHostDueAt(restarted));
}

void TestCutOffHold::aCutAfterARestartHasItsOwnTime()
{
    Node node;
    node.hold.restore(clusterTimeAt(0), started);
    node.runIntoCut();
    QCOMPARE(node.hold.heldSince(detected), clusterTimeAt(cut));
}

QTEST_APPLESS_MAIN(TestCutOffHold)

} // namespace tst_cutoffhold

#include "tst_cutoffhold.moc"
