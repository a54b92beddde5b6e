// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/masterrule.h"

#include <QTest>

#include <chrono>
#include <string>
#include <vector>

namespace tst_masterrule
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;
using Host = MasterRule::Host;
using State = MasterRule::State;

namespace
{

/// The instance "b" with a ttl of 12 seconds, and its clock. Its requests take no time.
struct Voter {
    MasterRule rule{"b", "instance-b", 12s};
    MasterRule::Time now{1h};

    [[nodiscard]] State state() const { return rule.self().state; }
    [[nodiscard]] std::string heartbeat() const { return printCompact(jsonObject(rule.attributes())); }
    void wait(std::chrono::milliseconds time) { rule.advanceTo(now += time); }
    void sendHeartbeat(const std::string &updatedAt = "10:00") { rule.confirmHeartbeat(now, updatedAt, now); }
    /// Receives its own host and these others.
    void see(std::vector<Host> hosts = {})
    {
        hosts.push_back(rule.self());
        rule.observe(hosts, now, now);
    }
    void win()
    {
        see();
        sendHeartbeat();
        wait(MasterRule::spreadTime);
        see();
    }
};

Host other(const std::string &name, State state, const std::string &since = {})
{
    return {.name = name, .instance = "instance-" + name, .state = state, .since = since};
}

State stateOf(const std::string &entry)
{
    return MasterRule::parseHost(parseResponse(entry)).state;
}

} // namespace

class MasterRuleTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void instanceWithoutRivalsBecomesCandidateAndThenMaster()
    {
        Voter b;
        QCOMPARE(b.state(), State::Standby);
        b.see({other("a", State::Standby)});
        QCOMPARE(b.state(), State::Candidate);
        b.sendHeartbeat("10:07");
        b.wait(MasterRule::spreadTime);
        b.see({other("a", State::Standby)});
        QCOMPARE(b.state(), State::Master);
        QCOMPARE(b.rule.self().since, "10:07");
    }

    void candidateDoesNotWinBeforeANodeHasStoredItsHeartbeat()
    {
        Voter b;
        b.see();
        b.wait(5s);
        b.see();
        QCOMPARE(b.state(), State::Candidate);
    }

    void heartbeatFromBeforeTheCandidacyDoesNotCount()
    {
        Voter b;
        b.see();
        b.rule.confirmHeartbeat(b.now - 1ms, "10:00", b.now);
        b.wait(5s);
        b.see();
        QCOMPARE(b.state(), State::Candidate);
    }

    void candidateWinsOnlyByARequestThatWasSentAfterTheSpreadTime()
    {
        Voter b;
        b.see();
        b.sendHeartbeat();
        QCOMPARE(b.rule.waitEnd(), b.now + MasterRule::spreadTime);
        b.rule.observe({b.rule.self()}, b.rule.waitEnd() - 1ms, b.now + 5s);
        QCOMPARE(b.state(), State::Candidate);
        b.rule.observe({b.rule.self()}, b.rule.waitEnd(), b.now + 5s);
        QCOMPARE(b.state(), State::Master);
    }

    void standbyStaysWhileThereIsAMasterOrACandidate()
    {
        for (const Host &rival : {other("a", State::Candidate), other("c", State::Candidate),
                                  other("a", State::Master, "9:00"), other("c", State::Master, "9:00")}) {
            Voter b;
            b.see({rival});
            QCOMPARE(b.state(), State::Standby);
        }
    }

    void candidateYieldsToACandidateWithASmallerName()
    {
        Voter b;
        b.see();
        b.see({other("a", State::Candidate)});
        QCOMPARE(b.state(), State::Standby);
        QCOMPARE(b.rule.reason(), "The host a has this role.");
    }

    void candidateWaitsUntilACandidateWithAGreaterNameHasYielded()
    {
        Voter b;
        b.see();
        b.sendHeartbeat();
        b.wait(MasterRule::spreadTime);
        b.see({other("c", State::Candidate)});
        QCOMPARE(b.state(), State::Candidate);
        b.see({other("c", State::Standby)});
        QCOMPARE(b.state(), State::Master);
    }

    void masterKeepsItsRoleWhenACandidateAppears()
    {
        Voter b;
        b.win();
        b.see({other("a", State::Candidate)});
        QCOMPARE(b.state(), State::Master);
    }

    void laterOfTwoMastersStays()
    {
        Voter b;
        b.win();
        b.sendHeartbeat("10:30");
        b.see({other("c", State::Master, "09:59")});
        QCOMPARE(b.state(), State::Master);
        b.see({other("a", State::Master, "10:01")});
        QCOMPARE(b.state(), State::Standby);
    }

    void greaterNameDecidesBetweenMastersOfTheSameTime()
    {
        Voter b;
        b.win();
        b.see({other("a", State::Master, "10:00")});
        QCOMPARE(b.state(), State::Master);
        b.see({other("c", State::Master, "10:00")});
        QCOMPARE(b.state(), State::Standby);
    }

    void masterYieldsToAFixedMaster()
    {
        Voter b;
        b.win();
        b.see({{.name = "a", .instance = {}, .state = State::Master, .since = {}}});
        QCOMPARE(b.state(), State::Standby);
    }

    void roleEndsThreeQuartersOfTheTtlAfterTheLastConfirmedHeartbeatWasSent()
    {
        Voter b;
        b.win();
        b.rule.confirmHeartbeat(b.now, "10:01", b.now + 2s);
        QCOMPARE(b.rule.leaseEnd(), b.now + 9s);
        b.wait(9s - 1ms);
        QCOMPARE(b.state(), State::Master);
        b.wait(1ms);
        QCOMPARE(b.state(), State::Standby);
    }

    void confirmationAfterTheLeaseDoesNotRestoreTheRole()
    {
        Voter b;
        b.win();
        b.rule.confirmHeartbeat(b.rule.leaseEnd() - 1s, "10:01", b.rule.leaseEnd());
        QCOMPARE(b.state(), State::Standby);
    }

    void masterResignsIfItsHostIsNotListed()
    {
        Voter b;
        b.win();
        b.rule.observe({other("a", State::Standby)}, b.now, b.now);
        QCOMPARE(b.state(), State::Standby);
    }

    void masterWhoseHostWasDeletedLeavesTheRoleToOthersForAWhile()
    {
        Voter b;
        b.win();
        b.rule.observe({}, b.now, b.now);
        b.see();
        QCOMPARE(b.state(), State::Standby);
        b.wait(MasterRule::recoveryTime);
        b.see();
        QCOMPARE(b.state(), State::Candidate);
    }

    void masterResignsIfAnotherInstanceHasItsName()
    {
        Voter b;
        b.win();
        b.rule.observe({{.name = "b", .instance = "other", .state = State::Standby, .since = {}}}, b.now, b.now);
        QCOMPARE(b.state(), State::Standby);
    }

    void instanceThatIsHeldBackWaitsForTheRecoveryTime()
    {
        Voter b;
        b.rule.holdBack(b.now);
        b.wait(MasterRule::recoveryTime - 1ms);
        b.see();
        QCOMPARE(b.state(), State::Standby);
        b.wait(1ms);
        b.see();
        QCOMPARE(b.state(), State::Candidate);
    }

    void masterWhoseProgramStopsLeavesTheRoleToOthersForAWhile()
    {
        Voter b;
        b.win();
        b.rule.programStops(b.now);
        QCOMPARE(b.state(), State::Standby);
        QCOMPARE(b.rule.waitEnd(), b.now + 3s);
    }

    void standbyWhoseProgramRestartsIsNotHeldBack()
    {
        Voter b;
        b.rule.programStops(b.now);
        b.see();
        QCOMPARE(b.state(), State::Candidate);
    }

    void instanceThatDeclinesTheRoleLeavesItToOthersForAWhile()
    {
        Voter b;
        b.win();
        b.rule.declineRole("The role file cannot be written.", b.now);
        QCOMPARE(b.state(), State::Standby);
        QCOMPARE(b.rule.waitEnd(), b.now + 3s);
    }

    void reasonIsThatOfTheLostRole()
    {
        Voter b;
        b.win();
        b.rule.programStops(b.now);
        b.see({other("a", State::Master, "10:01")});
        QCOMPARE(b.rule.reason(), "The program is stopping.");
    }

    void heartbeatsAnnounceEachState()
    {
        Voter b;
        QCOMPARE(b.heartbeat(), R"({"election":{"instance":"instance-b"},"master":false})");
        b.see();
        QCOMPARE(b.heartbeat(), R"({"election":{"candidate":true,"instance":"instance-b"},"master":false})");
        b.win();
        QCOMPARE(b.heartbeat(), R"({"election":{"instance":"instance-b","since":"10:00"},"master":true})");
    }

    void othersReadTheStateFromAHeartbeat()
    {
        Voter b;
        QCOMPARE(stateOf(b.heartbeat()), State::Standby);
        b.see();
        QCOMPARE(stateOf(b.heartbeat()), State::Candidate);
        b.win();
        const Host host = MasterRule::parseHost(jsonObject({{"b", jsonObject(b.rule.attributes())}}).at("b"));
        QCOMPARE(host.state, State::Master);
        QCOMPARE(host.name, "b");
        QCOMPARE(host.instance, "instance-b");
        QCOMPARE(host.since, "10:00");
    }

    void attributeMasterCountsOnlyForAHostWithoutElection()
    {
        QCOMPARE(stateOf(R"({"master": true})"), State::Master);
        QCOMPARE(stateOf(R"({"master": true, "election": {"instance": "a"}})"), State::Standby);
    }

    void hostWithUnexpectedAttributesIsAStandby()
    {
        for (const char *entry :
             {"7", R"({"master": "true"})", R"({"election": [1]})", R"({"election": {"candidate": true}})",
              R"({"election": {"instance": 1, "since": "9"}})"})
            QCOMPARE(stateOf(entry), State::Standby);
    }
};

QTEST_APPLESS_MAIN(MasterRuleTest)

} // namespace tst_masterrule

#include "tst_masterrule.moc"
