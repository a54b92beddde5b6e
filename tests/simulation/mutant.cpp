// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "mutant.h"

#include <algorithm>

namespace nesoi::simulation
{

const std::array<MutantName, 95> mutantNames{{
    {"none", Mutant::None},
    {"skip-part", Mutant::SkipPart},
    {"ignore-tombstone", Mutant::IgnoreTombstone},
    {"wall-clock-only", Mutant::WallClockOnly},
    {"drop-at-once", Mutant::DropAtOnce},
    {"answer-before-sync", Mutant::AnswerBeforeSync},
    {"first-writer-wins", Mutant::FirstWriterWins},
    {"assume-accepted", Mutant::AssumeAccepted},
    {"drop-on-failure", Mutant::DropOnFailure},
    {"sleep-through-gossip", Mutant::SleepThroughGossip},
    {"overstay", Mutant::Overstay},
    {"skip-on-resume", Mutant::SkipOnResume},
    {"late-expiry", Mutant::LateExpiry},
    {"own-clock", Mutant::OwnClock},
    {"all-reap", Mutant::AllReap},
    {"forget-new-file", Mutant::ForgetNewFile},
    {"mute-death", Mutant::MuteDeath},
    {"expire-cut-off", Mutant::ExpireCutOff},
    {"expire-unconfirmed", Mutant::ExpireUnconfirmed},
    {"expire-at-healing", Mutant::ExpireAtHealing},
    {"reap-cut-off", Mutant::ReapCutOff},
    {"reap-at-healing", Mutant::ReapAtHealing},
    {"ignore-own-death", Mutant::IgnoreOwnDeath},
    {"trust-the-deaf", Mutant::TrustTheDeaf},
    {"need-all-links", Mutant::NeedAllLinks},
    {"forget-members", Mutant::ForgetMembers},
    {"forget-voters", Mutant::ForgetVoters},
    {"force-voters", Mutant::ForceVoters},
    {"copy-to-any-node", Mutant::CopyToAnyNode},
    {"keep-alive-as-write", Mutant::KeepAliveAsWrite},
    {"trust-stored-times", Mutant::TrustStoredTimes},
    {"forget-deaths", Mutant::ForgetDeaths},
    {"no-revocation", Mutant::NoRevocation},
    {"leader-agrees", Mutant::LeaderAgrees},
    {"forget-verdicts", Mutant::ForgetVerdicts},
    {"confirm-without-copy", Mutant::ConfirmWithoutCopy},
    {"no-detours", Mutant::NoDetours},
    {"no-witnesses", Mutant::NoWitnesses},
    {"hide-time", Mutant::HideTime},
    {"expire-after-jump", Mutant::ExpireAfterJump},
    {"ready-after-jump", Mutant::ReadyAfterJump},
    {"roll-out-cut-off", Mutant::RollOutCutOff},
    {"abort-by-clock", Mutant::AbortByClock},
    {"try-out-of-turn", Mutant::TryOutOfTurn},
    {"return-out-of-turn", Mutant::ReturnOutOfTurn},
    {"return-at-next-rollout", Mutant::ReturnAtNextRollout},
    {"no-return-timer", Mutant::NoReturnTimer},
    {"no-substitute", Mutant::NoSubstitute},
    {"mute-stop", Mutant::MuteStop},
    {"mute-failure", Mutant::MuteFailure},
    {"failure-as-stop", Mutant::FailureAsStop},
    {"crash-as-stop", Mutant::CrashAsStop},
    {"forget-refusal", Mutant::ForgetRefusal},
    {"tolerate-more", Mutant::TolerateMore},
    {"report-by-heartbeat", Mutant::ReportByHeartbeat},
    {"skip-policy", Mutant::SkipPolicy},
    {"forget-author", Mutant::ForgetAuthor},
    {"keep-proposal-id", Mutant::KeepProposalId},
    {"rebase-proposal", Mutant::RebaseProposal},
    {"never-start", Mutant::NeverStart},
    {"missing-as-zero", Mutant::MissingAsZero},
    {"cached-reading", Mutant::CachedReading},
    {"measure-others", Mutant::MeasureOthers},
    {"count-the-dead", Mutant::CountTheDead},
    {"revert-too-far", Mutant::RevertTooFar},
    {"revert-unchecked", Mutant::RevertUnchecked},
    {"revert-one", Mutant::RevertOne},
    {"revert-during-change", Mutant::RevertDuringChange},
    {"revert-by-clock", Mutant::RevertByClock},
    {"forget-revert", Mutant::ForgetRevert},
    {"never-revert", Mutant::NeverRevert},
    {"swap-waves", Mutant::SwapWaves},
    {"blame-lost-site", Mutant::BlameLostSite},
    {"lose-canary", Mutant::LoseCanary},
    {"leave-out-more", Mutant::LeaveOutMore},
    {"return-together", Mutant::ReturnTogether},
    {"late-together", Mutant::LateTogether},
    {"late-forever", Mutant::LateForever},
    {"ignore-refusal", Mutant::IgnoreRefusal},
    {"keep-waves", Mutant::KeepWaves},
    {"blame-at-once", Mutant::BlameAtOnce},
    {"short-probation", Mutant::ShortProbation},
    {"double-budget", Mutant::DoubleBudget},
    {"empty-below-floor", Mutant::EmptyBelowFloor},
    {"long-drain", Mutant::LongDrain},
    {"success-as-crash", Mutant::SuccessAsCrash},
    {"miss-writes", Mutant::MissWrites},
    {"hide-deploy", Mutant::HideDeploy},
    {"hosts-out-of-turn", Mutant::HostsOutOfTurn},
    {"hide-master", Mutant::HideMaster},
    {"no-scout", Mutant::NoScout},
    {"forget-wait", Mutant::ForgetWait},
    {"forget-undo", Mutant::ForgetUndo},
    {"hide-action", Mutant::HideAction},
    {"count-all-services", Mutant::CountAllServices},
}};

std::optional<Mutant> mutantFromText(QByteArrayView text)
{
    const auto found = std::ranges::find(mutantNames, text, &MutantName::name);
    return found == mutantNames.end() ? std::nullopt : std::optional(found->mutant);
}

QByteArrayView toText(Mutant mutant)
{
    return std::ranges::find(mutantNames, mutant, &MutantName::mutant)->name;
}

} // namespace nesoi::simulation
