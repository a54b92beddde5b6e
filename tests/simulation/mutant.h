// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>

#include <array>
#include <optional>

namespace nesoi::simulation
{

/// A deliberate error in the algorithm. The simulator must find it. Mutants only change what enters and leaves the code
/// of nesoid, which does not know about them.
enum class Mutant : quint8 {
    None,
    SkipPart, ///< Comparisons leave out some parts.
    IgnoreTombstone, ///< Does not write deletions that come from other nodes.
    WallClockOnly, ///< Uses the wall clock instead of the hybrid clock.
    DropAtOnce, ///< Drops tombstones whether they are old or not.
    AnswerBeforeSync, ///< Acknowledges and gossips writes that are not yet on disk.
    FirstWriterWins, ///< Ignores records of other nodes if it already has one with the same path.
    AssumeAccepted, ///< A new leader believes that the notifications of the one before were accepted.
    DropOnFailure, ///< A delivery that failed counts as accepted.
    SleepThroughGossip, ///< Changes of other nodes do not wake waiting clients.
    Overstay, ///< Reads wait longer than their time.
    SkipOnResume, ///< A resumed stream skips one change.
    LateExpiry, ///< Notices deaths three seconds late.
    OwnClock, ///< Uses its own wall clock for the times of writes and the ages of hosts.
    AllReap, ///< Nodes that do not lead delete dead hosts, too.
    ForgetNewFile, ///< After a restart, a data file counts as having the cluster's data.
    MuteDeath, ///< Web-hooks are not notified of deaths.
    ExpireCutOff, ///< A node that is cut off expires hosts.
    ExpireUnconfirmed, ///< Expires hosts until it has detected that it is cut off.
    ExpireAtHealing, ///< Expires hosts as soon as it sees a majority again.
    ReapCutOff, ///< A node that is cut off deletes hosts when its hold is over.
    ReapAtHealing, ///< Deletes hosts as soon as it sees a majority again.
    IgnoreOwnDeath, ///< A node overlooks that a majority considers it dead.
    TrustTheDeaf, ///< A node overlooks that one which is cut off considers it dead.
    NeedAllLinks, ///< A node with one broken link ignores all others.
    ForgetMembers, ///< A restart loses the list of members.
    ForgetVoters, ///< A restart loses the list of voters.
    ForceVoters, ///< Each change of the voters is forced.
    CopyToAnyNode, ///< Nodes without a vote count for a majority of copies.
    KeepAliveAsWrite, ///< A keep-alive has the time of its request, like a PUT.
    TrustStoredTimes, ///< After a restart, a node forgets that hosts were kept alive.
    ForgetDeaths, ///< Does not store that a host which was kept alive has expired.
    NoRevocation, ///< The newest write of a token wins, also with a secret that was deleted.
    LeaderAgrees, ///< The leader accepts a conditional write although it has a later version.
    ForgetVerdicts, ///< The leader decides a repeated call again.
    ConfirmWithoutCopy, ///< A member confirms a copy that it has not stored.
    NoDetours, ///< Calls only take the direct link.
    NoWitnesses, ///< A node does not ask others about a suspect.
    HideTime, ///< The confirmation of a copy does not say what time it is.
    ExpireAfterJump, ///< Expires hosts before it has caught up after a jump of the time.
    ReadyAfterJump, ///< Stays ready after a jump of the time.
    RollOutCutOff, ///< A leader without a majority moves rollouts on, and reverts.
    AbortByClock, ///< The abort of a rollout has the time of its request, not a rank.
    TryOutOfTurn, ///< All instances of a step take the candidate together.
    ReturnOutOfTurn, ///< Healthy instances return as soon as they see a rollback.
    ReturnAtNextRollout, ///< Instances that wait for their turn return as soon as they see a new rollout.
    NoReturnTimer, ///< Instances return only when a leader gives them their turn.
    NoSubstitute, ///< A step passes when all its instances are gone.
    MuteStop, ///< Instances do not report that they are stopped.
    MuteFailure, ///< Instances do not say that they have refused a candidate.
    FailureAsStop, ///< An instance that is stopped while it fails reports only the stop.
    CrashAsStop, ///< An instance reports its crash as a stop.
    ForgetRefusal, ///< An instance loses its refusals when it is stopped.
    TolerateMore, ///< A rollout tolerates more failures than its client has asked for.
    ReportByHeartbeat, ///< A report also writes the host.
    SkipPolicy, ///< Writes of an application go around its policy.
    ForgetAuthor, ///< A proposal names another client, so its author can approve it.
    KeepProposalId, ///< A proposal gets the id of the one that it replaces.
    RebaseProposal, ///< A proposal keeps waiting on the new base when its application changes.
    NeverStart, ///< The leader does not start approved proposals.
    MissingAsZero, ///< An empty result of a query counts as 0.
    CachedReading, ///< A query gets the last good response again.
    MeasureOthers, ///< A query measures the instances without the candidate.
    CountTheDead, ///< Expired hosts count for a revert.
    RevertTooFar, ///< A revert stores an older version than the replaced one.
    RevertUnchecked, ///< A revert skips the schema.
    RevertOne, ///< Of two applications that were refused together, only one is reverted.
    RevertDuringChange, ///< A revert overlooks a rollout or a proposal that has just begun.
    RevertByClock, ///< A revert has the time at which it is written.
    ForgetRevert, ///< A revert has no mark, so it can be reverted.
    NeverRevert, ///< The leader does not write its reverts.
    SwapWaves, ///< The second site comes first.
    BlameLostSite, ///< After the first step, the leader forgets the sites.
    LoseCanary, ///< Each expired host counts as a lost site.
    LeaveOutMore, ///< A rollout leaves out more sites than its client has allowed.
    ReturnTogether, ///< The end of a rollback also releases the lost sites.
    LateTogether, ///< All latecomers are the first.
    LateForever, ///< No latecomer gets its turn.
    IgnoreRefusal, ///< Latecomers try a version that a neighbour has refused.
    KeepWaves, ///< A direct write keeps the fields of the last promotion.
    BlameAtOnce, ///< Instances fall back and refuse a version without evidence.
    ShortProbation, ///< A probation ends after a tenth of its time.
    DoubleBudget, ///< The restart budget is twice as large as the operator has asked for.
    EmptyBelowFloor, ///< Discovery lists no host of a service whose floor is broken.
    LongDrain, ///< A restart drains for three minutes.
    SuccessAsCrash, ///< The rules are told that each exit code is 1.
    MissWrites, ///< A running instance overlooks new versions.
    HideDeploy, ///< An instance reports only the restarts of Nesoi.
    HostsOutOfTurn, ///< A restart for new hosts counts as a reload.
    HideMaster, ///< A master does not say that it is one.
    NoScout, ///< No failing instance is told to try the stored version.
    ForgetWait, ///< An instance does not say since when it waits.
    ForgetUndo, ///< An instance does not say that it has had a version before.
    HideAction, ///< An instance does not say why it was restarted.
    CountAllServices, ///< The policy does not name the services of production.
};

struct MutantName {
    QByteArrayView name;
    Mutant mutant;
};
extern const std::array<MutantName, 95> mutantNames;

[[nodiscard]] std::optional<Mutant> mutantFromText(QByteArrayView text);
[[nodiscard]] QByteArrayView toText(Mutant mutant);

} // namespace nesoi::simulation
