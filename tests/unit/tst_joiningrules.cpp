// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/joining.h"

#include <QTest>

namespace tst_joiningrules
{

using namespace nesoi;

namespace
{

constexpr MonotonicMs fiveSeconds = 5000;
constexpr Joining::Facts allSeedsKnown{.areSeedsKnown = true};
constexpr Joining::Facts afterAnHour{.runningMs = 3'600'000, .areSeedsKnown = true};
constexpr NetworkAddress anyAddress{.port = 6553};

/// Adds a live member whose details have arrived. It is not ready unless it has another priority.
KnownMember &addMember(Membership &members, DataState data, int level = currentLevel, int priority = minPriority)
{
    const NodeId id{members.all().size() + 1};
    members.updateDetails({.id = id,
                           .generation = 1,
                           .revision = 1,
                           .address = anyAddress,
                           .priority = priority,
                           .version = VersionAndLevel{"1.0", level, data}.toText()},
                          0);
    return *members.find(id);
}

/// Lets all members fall silent until they are dead.
void killAll(Membership &members)
{
    for (MonotonicMs now = 0; !members.peers().empty(); now += 50) {
        members.advance(now);
        (void)members.takeDueProbes(now, 100);
    }
}

} // namespace

class TestJoiningRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNodeWithoutSeedsBeginsAClusterAtOnce();
    void aNodeWithASilentSeedBeginsAfterFiveSeconds();
    void newNodesBeginAtOnceWhenAllHaveProposedIt();
    void aMemberThatProposesNothingDelaysTheBeginningByFiveSeconds();
    void aProposalIsWithdrawnWhileASeedIsSilent();
    void aLiveMemberThatMayHaveDataPreventsABeginning();
    void aNodeThatHasSeenDataBeginsNoClusterWhenItsHolderDies();
    void aMemberWithAPartOfTheDataShowsThatAClusterExists();
    void aNodeThatHasReceivedRecordsBeginsNoCluster();
    void anInterruptedCopyStaysIncompleteAfterARestart();
    void neverWaitsForAMemberWithDataEvenWithoutSeeds();
    void alwaysBeginsWithAPartOfTheData();
    void alwaysBeginsOnlyWhenNoMemberWithDataIsAlive();
    void theSettingHasNoEffectOnANodeThatHasHadTheData();
    void aNewNodeCopiesOnlyFromMembersWithTheData();
    void aMemberOfLevel0IsASourceWhenItIsReady();
    void aMemberOfLevel0ThatIsNotReadyIsTheLastResortAfterFiveSeconds();
    void aNodeServesOnlyWhenItsDataFileIsMarked();
    void aMarkThatTheDiskRefusesIsRepeated();
    void aNodeThatHasBegunAClusterIsNotSetBackByAMemberWithData();
};

void TestJoiningRules::aNodeWithoutSeedsBeginsAClusterAtOnce()
{
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(!joining.isComplete());
    QVERIFY(joining.advance(Membership({}), allSeedsKnown).beginsCluster);
    QVERIFY(joining.isComplete());
}

void TestJoiningRules::aNodeWithASilentSeedBeginsAfterFiveSeconds()
{
    const Membership members({});
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(!joining.advance(members, {.runningMs = fiveSeconds - 1}).beginsCluster);
    QVERIFY(!joining.proposesCluster());
    QVERIFY(joining.advance(members, {.runningMs = fiveSeconds}).beginsCluster);
}

void TestJoiningRules::newNodesBeginAtOnceWhenAllHaveProposedIt()
{
    Membership members({});
    addMember(members, DataState::None).proposesCluster = true;
    KnownMember &last = addMember(members, DataState::None);
    Joining joining(BeginAlone::IfEmpty, {});
    const Joining::Decision first = joining.advance(members, allSeedsKnown);
    QVERIFY(first.sendsProposal);
    QVERIFY(!first.beginsCluster);

    last.proposesCluster = true;
    const Joining::Decision second = joining.advance(members, allSeedsKnown);
    QVERIFY(!second.sendsProposal);
    QVERIFY(second.beginsCluster);
}

void TestJoiningRules::aMemberThatProposesNothingDelaysTheBeginningByFiveSeconds()
{
    Membership members({});
    addMember(members, DataState::None);
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(!joining.advance(members, {.runningMs = fiveSeconds - 1, .areSeedsKnown = true}).beginsCluster);
    QVERIFY(joining.advance(members, {.runningMs = fiveSeconds, .areSeedsKnown = true}).beginsCluster);
}

void TestJoiningRules::aProposalIsWithdrawnWhileASeedIsSilent()
{
    Membership members({});
    addMember(members, DataState::None);
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(joining.advance(members, allSeedsKnown).sendsProposal);
    QVERIFY(joining.proposesCluster());
    QVERIFY(!joining.advance(members, {.areSeedsKnown = false}).sendsProposal);
    QVERIFY(!joining.proposesCluster());
    QVERIFY(joining.advance(members, allSeedsKnown).sendsProposal);
}

void TestJoiningRules::aLiveMemberThatMayHaveDataPreventsABeginning()
{
    Membership members({});
    members.reportHeartbeat(NodeId{1}, 1, 1, false, 0); // Its details have not arrived.
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(!joining.advance(members, afterAnHour).beginsCluster);
    QCOMPARE(joining.state(), DataState::None);
}

void TestJoiningRules::aNodeThatHasSeenDataBeginsNoClusterWhenItsHolderDies()
{
    Membership members({});
    addMember(members, DataState::None);
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(joining.advance(members, allSeedsKnown).sendsProposal);

    const KnownMember &holder = addMember(members, DataState::Complete);
    QVERIFY(joining.noteSender(holder));
    QCOMPARE(joining.state(), DataState::Partial);
    QVERIFY(!joining.proposesCluster());
    QVERIFY(!joining.noteSender(holder));

    killAll(members);
    QVERIFY(!joining.advance(members, afterAnHour).beginsCluster);
    QVERIFY(!joining.advance(Membership({}), afterAnHour).beginsCluster); // The members are forgotten.
}

void TestJoiningRules::aMemberWithAPartOfTheDataShowsThatAClusterExists()
{
    Membership members({});
    addMember(members, DataState::Partial);
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(joining.advance(members, allSeedsKnown).publishesState);
    QCOMPARE(joining.state(), DataState::Partial);
    QVERIFY(!joining.advance(members, afterAnHour).publishesState);
    QVERIFY(!joining.isComplete());
}

void TestJoiningRules::aNodeThatHasReceivedRecordsBeginsNoCluster()
{
    Joining joining(BeginAlone::IfEmpty, {});
    const Joining::Decision decision
        = joining.advance(Membership({}), {.runningMs = fiveSeconds, .areSeedsKnown = true, .hasRecords = true});
    QVERIFY(decision.publishesState);
    QVERIFY(!decision.beginsCluster);
}

void TestJoiningRules::anInterruptedCopyStaysIncompleteAfterARestart()
{
    Joining joining(BeginAlone::IfEmpty, {.hasRecords = true});
    QCOMPARE(joining.state(), DataState::Partial);
    QVERIFY(!joining.advance(Membership({}), afterAnHour).beginsCluster);
    QVERIFY(!joining.hasData());
}

void TestJoiningRules::neverWaitsForAMemberWithDataEvenWithoutSeeds()
{
    Membership members({});
    Joining joining(BeginAlone::Never, {});
    QVERIFY(!joining.advance(members, afterAnHour).beginsCluster);
    QVERIFY(!joining.proposesCluster());

    QVERIFY(joining.mayCompareWith(addMember(members, DataState::Complete), members, 0));
    joining.noteCopied();
    QVERIFY(joining.isComplete());
}

void TestJoiningRules::alwaysBeginsWithAPartOfTheData()
{
    Membership members({});
    addMember(members, DataState::Partial);
    Joining joining(BeginAlone::Always, {.hasRecords = true});
    QVERIFY(!joining.advance(members, {.runningMs = fiveSeconds - 1}).beginsCluster);
    QVERIFY(joining.advance(members, {.runningMs = fiveSeconds}).beginsCluster);
}

void TestJoiningRules::alwaysBeginsOnlyWhenNoMemberWithDataIsAlive()
{
    Membership members({});
    addMember(members, DataState::Complete);
    Joining joining(BeginAlone::Always, {});
    QVERIFY(!joining.advance(members, afterAnHour).beginsCluster);
    killAll(members);
    QVERIFY(joining.advance(members, afterAnHour).beginsCluster);
}

void TestJoiningRules::theSettingHasNoEffectOnANodeThatHasHadTheData()
{
    for (const BeginAlone setting : {BeginAlone::Never, BeginAlone::IfEmpty, BeginAlone::Always}) {
        Joining joining(setting, {.isMarked = true, .hasRecords = true});
        const Joining::Decision decision = joining.advance(Membership({}), {.areSeedsKnown = true, .hasRecords = true});
        QVERIFY(!decision.publishesState && !decision.sendsProposal && !decision.beginsCluster);
        QVERIFY(joining.hasData());
        QVERIFY(!joining.takeDataToMark());
    }
}

void TestJoiningRules::aNewNodeCopiesOnlyFromMembersWithTheData()
{
    Membership members({});
    const Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(!joining.mayCompareWith(addMember(members, DataState::None), members, fiveSeconds));
    QVERIFY(!joining.mayCompareWith(addMember(members, DataState::Partial), members, fiveSeconds));
    const KnownMember &withoutDetails = *members.reportHeartbeat(NodeId{99}, 1, 1, false, 0);
    QVERIFY(!joining.mayCompareWith(withoutDetails, members, fiveSeconds));
    QVERIFY(joining.mayCompareWith(addMember(members, DataState::Complete), members, 0));
}

// Compat(0.1.0): This release does not say whether it has the data.
void TestJoiningRules::aMemberOfLevel0IsASourceWhenItIsReady()
{
    Membership members({});
    const Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(joining.mayCompareWith(addMember(members, DataState::Complete, 0, 0), members, 0));

    KnownMember &neverLeading = addMember(members, DataState::Complete, 0, minPriority);
    QVERIFY(!joining.mayCompareWith(neverLeading, members, 0));
    neverLeading.comparedHeartbeat = 1;
    QVERIFY(joining.mayCompareWith(neverLeading, members, 0));
}

// Compat(0.1.0): A node of this release may wait for the new node before it is ready.
void TestJoiningRules::aMemberOfLevel0ThatIsNotReadyIsTheLastResortAfterFiveSeconds()
{
    Membership members({});
    const KnownMember &old = addMember(members, DataState::Complete, 0);
    const Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(!joining.mayCompareWith(old, members, fiveSeconds - 1));
    QVERIFY(joining.mayCompareWith(old, members, fiveSeconds));
    addMember(members, DataState::Complete);
    QVERIFY(!joining.mayCompareWith(old, members, fiveSeconds));
}

void TestJoiningRules::aNodeServesOnlyWhenItsDataFileIsMarked()
{
    Joining joining(BeginAlone::IfEmpty, {.hasRecords = true});
    QVERIFY(!joining.takeDataToMark());
    joining.noteCopied();
    QVERIFY(joining.takeDataToMark());
    QVERIFY(!joining.takeDataToMark());
    QVERIFY(!joining.hasData());
    QCOMPARE(joining.state(), DataState::Partial);

    QVERIFY(joining.marked(true));
    QVERIFY(joining.hasData());
    QCOMPARE(joining.state(), DataState::Complete);
    QVERIFY(!joining.takeDataToMark());
}

void TestJoiningRules::aMarkThatTheDiskRefusesIsRepeated()
{
    Joining joining(BeginAlone::IfEmpty, {});
    joining.noteCopied();
    QVERIFY(joining.takeDataToMark());
    QVERIFY(!joining.marked(false));
    QVERIFY(!joining.hasData());
    QVERIFY(joining.takeDataToMark());
}

void TestJoiningRules::aNodeThatHasBegunAClusterIsNotSetBackByAMemberWithData()
{
    Membership members({});
    Joining joining(BeginAlone::IfEmpty, {});
    QVERIFY(joining.advance(members, allSeedsKnown).beginsCluster);
    QVERIFY(!joining.noteSender(addMember(members, DataState::Complete)));
    QVERIFY(!joining.advance(members, allSeedsKnown).publishesState);
    QVERIFY(joining.takeDataToMark());
}

QTEST_APPLESS_MAIN(TestJoiningRules)

} // namespace tst_joiningrules

#include "tst_joiningrules.moc"
