// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/reviews.h"
#include "rolloutnode.h"
#include "store/recordfields.h"

#include <QTest>

namespace tst_proposals
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

const ResourcePath proposalPath = shop.part(ResourceKind::Proposal);
const ResourcePath policyPath = pathOf("/policies/prod");

struct Leader : Node {
    using Node::Node;

    /// Stores an application with hosts and a policy, and proposes a change as "alice".
    void propose(const QByteArray &policy = ", 'approvals': 1", const RolloutOptions::Parameters &parameters = {})
    {
        fill();
        putPolicy("prod", "shop", policy);
        start(application("2"), parameters);
    }
    QByteArray review(const QByteArray &reviewer, bool approves = true)
    {
        const auto request = reviewProposal(store, {shop, proposal().id, approves}, {reviewer, "a reason", now()});
        return request ? typeOf(write(*request)) : request.error().type + ' ' + request.error().subtype;
    }
    void receiveFrom(const Node &other, std::initializer_list<ResourcePath> paths)
    {
        for (const ResourcePath &path : paths)
            receive(other.store.findIncludingTombstone(path));
    }
    /// Receives the proposal, its reviews and the hosts.
    void receiveProposal(const Node &other)
    {
        receiveFrom(other, {proposalPath, pathOf("/srv/web/a"), pathOf("/srv/web/b"), pathOf("/srv/web/c")});
        for (const RecordPointer &record : other.store.liveRecords(ResourceKind::Review))
            receive(record);
    }
    /// Lets time pass, and returns the state of the proposal.
    QByteArray after(double seconds)
    {
        run(seconds);
        return store.holds(proposalPath) ? proposalStateName(proposal().state).toByteArray() : "deleted";
    }

    [[nodiscard]] RolloutProposal proposal() const { return RolloutProposal::parse(*store.find(proposalPath)).value(); }
    [[nodiscard]] QByteArray approvers() const
    {
        return ReviewTally::of(store, proposal(), store.policyOf(shop).get()).approvers.join(' ');
    }
};

} // namespace

class TestProposals : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSubjectCountsOnceWhateverItsToken()
    {
        Leader node;
        node.client = "sso/alice";
        node.propose(", 'approvals': 2");
        QCOMPARE(node.review("vpn/alice"), "forbidden own-proposal");
        QCOMPARE(node.review("anonymous"), "forbidden no-approver");
        QCOMPARE(node.review("sso/bob"), "done");
        QCOMPARE(node.review("vpn/bob"), "done");
        QCOMPARE(node.approvers(), "vpn/bob");
        QCOMPARE(node.after(5), "waiting");
        QVERIFY(!node.record());
        QCOMPARE(node.review("sso/carol"), "done");
        QCOMPARE(node.after(0.2), "started");
        QCOMPARE(node.rollout().approvedBy.size(), 2);
    }

    void theApprovalOfADeletedTokenDoesNotCount()
    {
        Leader node;
        const ResourcePath token = pathOf("/tokens/sso");
        node.write({.document = *parseDocument(token, json("{'name': 'sso', 'allow': {}}"), {}, {.newSecret = "s"})});
        node.propose(", 'approvals': 2");
        node.review("sso/bob");
        QCOMPARE(node.after(3), "waiting");
        QCOMPARE(node.proposal().approvedBy, {"sso/bob"});
        node.remove(token);
        node.review("oncall");
        QCOMPARE(node.after(3), "waiting");
        QCOMPARE(node.proposal().approvedBy, {"oncall"});
    }

    void onlyThoseCountThatThePolicyNamesNow()
    {
        Leader node;
        node.propose(", 'approvals': 3, 'approvers': ['team', 'sso/bob']");
        QCOMPARE(node.review("sso/carol"), "forbidden no-approver");
        node.review("sso/bob");
        node.review("team/dave");
        QCOMPARE(node.approvers(), "sso/bob team/dave");
        node.putPolicy("prod", "shop", ", 'approvals': 1, 'approvers': ['team']");
        QCOMPARE(node.approvers(), "team/dave");
        QCOMPARE(node.after(5), "waiting"); // It still needs as many as when it was proposed.
    }

    void onlyARepeatedProposalKeepsItsApprovals()
    {
        Leader node;
        node.propose(", 'approvals': 2");
        node.review("bob");
        QVERIFY(isRolloutAsRequested(node.start(application("2"), {}).problem.value()));
        QCOMPARE(node.approvers(), "bob");
        QCOMPARE(typeOf(node.start(application("3"), {})), "done");
        QCOMPARE(node.approvers(), "");
    }

    void aRejectionWinsAgainstApprovals()
    {
        Leader node;
        node.propose();
        node.review("bob");
        node.review("carol", false);
        QCOMPARE(node.after(3), "rejected");
        QCOMPARE(node.proposal().rejectedBy, "carol");
        QVERIFY(!node.record());
    }

    void theLeaderTriesTheMetricBeforeItStarts()
    {
        Leader node;
        node.propose({}, {.steps = "1", .metric = "{{candidates}} {{others}}", .metricLimit = "1"});
        QCOMPARE(node.after(5), "waiting");
        QCOMPARE(node.queries.first(), "a b|c");
        node.reading.value = 2;
        QCOMPARE(node.after(1.5), "started");
        QCOMPARE(node.state(), "running 1");
    }

    void aStartIsNotRepeatedIfOnlyHalfOfItHasArrived_data()
    {
        QTest::addColumn<bool>("hasRollout");
        QTest::newRow("the rollout") << true;
        QTest::newRow("the proposal") << false;
    }
    void aStartIsNotRepeatedIfOnlyHalfOfItHasArrived()
    {
        QFETCH(const bool, hasRollout);
        Leader first;
        Leader next(2);
        first.propose();
        first.review("bob");
        next.receiveFrom(first, {shop, policyPath});
        next.receiveProposal(first);
        QCOMPARE(first.after(3), "started");
        first.abort();
        next.receiveFrom(first, {hasRollout ? first.record()->path() : proposalPath});
        QCOMPARE(next.after(5), "started");
        QCOMPARE(next.proposal().rollout, first.rollout().version());
        QCOMPARE(next.record() ? next.state() : "none", hasRollout ? "aborted" : "none");
    }

    void instancesThatReturnAtOnceTryTheChange()
    {
        Leader node;
        node.propose(", 'approvals': 1", {.allowUntested = "true"});
        QCOMPARE(node.after(10), "waiting");
        node.dead = {"a", "b", "c"};
        node.review("bob");
        QCOMPARE(node.after(4), "waiting");
        node.dead.clear();
        QCOMPARE(node.after(2), "started");
    }

    void anUntestedChangeIsStoredOnce()
    {
        Leader first;
        Leader next(2);
        first.dead = {"a", "b", "c"};
        first.propose(", 'approvals': 1", {.allowUntested = "true"});
        QCOMPARE(first.after(10), "waiting");
        first.review("bob");
        next.receiveProposal(first);
        QCOMPARE(first.after(7), "stored");
        QCOMPARE(first.config(), "2");
        QCOMPARE(approversIn(first.store.find(shop)->fields()), {"bob"});
        next.receiveFrom(first, {shop, policyPath});
        QCOMPARE(next.after(3), "stored");
        QVERIFY(haveSameVersion(next.store.find(shop), first.store.find(shop)));
    }

    void aLeaderThatIsBehindWaitsForAWhile_data()
    {
        QTest::addColumn<QByteArray>("missing");
        QTest::addColumn<QByteArray>("end");
        QTest::newRow("policy") << QByteArray("policy") << QByteArray("failed");
        QTest::newRow("base") << QByteArray("base") << QByteArray("superseded");
        QTest::newRow("application") << QByteArray("application") << QByteArray("superseded");
    }
    void aLeaderThatIsBehindWaitsForAWhile()
    {
        QFETCH(const QByteArray, missing);
        QFETCH(const QByteArray, end);
        for (const bool arrives : {true, false}) {
            Leader first;
            Leader next(2);
            first.write({.document = application("0")});
            if (missing == "base")
                next.receiveFrom(first, {shop});
            first.propose();
            first.review("bob");
            next.receiveProposal(first);
            next.receiveFrom(first, {missing == "policy" ? shop : policyPath});
            QCOMPARE(next.after(55), "waiting");
            if (arrives)
                next.receiveFrom(first, {shop, policyPath});
            QCOMPARE(next.after(10), arrives ? "started" : end);
            QCOMPARE(bool(next.record()), arrives);
        }
    }

    void aProposalEndsWithItsBase()
    {
        Leader node;
        node.propose();
        node.review("bob");
        node.write({.document = application("3")});
        QCOMPARE(node.review("carol"), "proposal-ended ");
        QCOMPARE(node.after(3), "superseded");
        node.remove(shop);
        QCOMPARE(node.after(1), "deleted");
        QVERIFY(node.store.liveRecords(ResourceKind::Review).empty());
    }
};

QTEST_APPLESS_MAIN(TestProposals)

} // namespace tst_proposals

#include "tst_proposals.moc"
