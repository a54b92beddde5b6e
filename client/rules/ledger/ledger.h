// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "rules/ledger/entry.h"
#include "rules/ledger/turnrule.h"
#include "rules/startlimit.h"

#include <algorithm>
#include <chrono>
#include <list>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// The versions of one application on one instance, each in a LedgerEntry. It has no I/O and no clock.
///
/// The program gets the candidate of a rollout, or else the last usable version that was stored. A version is first
/// *wanted*, then *written* to the files, and then *loaded*. Names of versions are times, and empty for a local copy.
/// checkInvariants() states what is always true.
class Ledger
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    enum class Content { File, Values, FileAndValues, OnlyTemplates }; ///< What the program gets
    struct Options {
        Content content = Content::File;
        bool verifies = false; ///< New content must be verified or rendered before it is accepted.
        bool waitsForStart = false; ///< A running program gets no changes, because it has only variables.
        Duration probation{}; ///< With 0, a stored version is proven as soon as it is loaded.
        Duration startTimeout{}; ///< 0 if it is not given
        bool hasPeers = false; ///< The instance can take turns with the others of its service.
        std::size_t lot = 0; ///< See TurnRule::losePatience().
    };

    using Entry = LedgerEntry;
    struct Transition {
        VersionState from; ///< The same as that of the entry if only its Turn has changed
        Entry to;
    };

    /// What is known of the program, whatever its version.
    struct Habits {
        StartLimit::Memory starts{};
        std::chrono::seconds lastRun{}; ///< Until it has last succeeded with exit code 0, as a job does; or 0

        bool operator==(const Habits &) const = default;
    };

    /// What the next start of `nesoi run` needs.
    struct Memory {
        std::vector<SharedOffer> versions{}; ///< The proven one, and up to two later ones on probation
        std::optional<RefusedVersion> refusal{}; ///< The program has returned from this one to the last of `versions`.
        SharedOffer refused{}; ///< Its content, if that is known
        std::optional<RefusedVersion> candidateRefusal{};
        std::string healthyVersion{}; ///< It is not proven, but one failure is not enough to blame it.
        /// Set while `refusal` is only Comparing. The value is Evidence::missedStartTime().
        std::optional<std::chrono::seconds> comparison{};
        std::string stoppedVersion{}; ///< See noteStop().
        std::string retriedVersion{}; ///< See retryRefused().
        std::string restoredVersion{}; ///< The file has had it before, and is to get it back.
        Habits habits{};

        /// Forgets the refusal, but only once for each version.
        void retryRefused();

        bool operator==(const Memory &) const = default;
    };

    Ledger(Options options, Memory memory);
    Ledger(Ledger &&) = default;

    // Where versions come from

    /// A node has sent this version. reason: why a running program has to wait for it. hasOtherPatches: it has changed
    /// `for`. Under a budget, the ledger takes it only after the present trial, unless it is an undo.
    void store(const SharedOffer &offer, TurnReason reason = TurnReason::None, bool hasOtherPatches = false);
    /// base: the version of the application that the rollout changes. candidate: null unless this host is to try it.
    void setRollout(std::string base, SharedOffer candidate);
    /// A node has sent the host's place. Controller::observePlace() calls this.
    void observePlace(const TurnPlace &place, bool isFree, Time now, bool awaitsOthers = false);
    /// No stored version is available, so the program needs what the last run has left. copy: may be null.
    void useLocalCopy(const SharedOffer &copy);
    /// The nodes were restored to an older version, on which their rollouts build. kept: good() or the local copy,
    /// named.
    void keepAfterRecovery(const SharedOffer &kept, std::string restoredVersion);
    /// Names the files from before the first version, to which a reload command can return.
    void setOriginal(SharedOffer original) { m_original = std::move(original); }

    // Verifying and writing

    /// toVerify() has passed, or has this failure.
    void verified(const std::optional<RefusedVersion> &failure);
    /// A file with wanted() cannot be written. That refuses a candidate. A late version waits for another turn, and a
    /// regular one stays wanted. detail: for the report.
    void writeFailed(std::string detail = "The file cannot be written.");
    /// The first write has failed, and the files still have this. The program may start with it unless it is refused.
    void keepFiles(const SharedOffer &copy);

    // What happens to the program. That concerns all its applications, so the Controller calls these.

    void advanceTo(Time now);
    /// The instance has its turn for another application.
    void shareTurn(bool hasJustBegun);
    /// The program fails. Returns true if that gives a version its turn.
    bool skipQueue(bool evenIfHeld);
    /// Takes the version that was stored during a trial, once that is over. isFailing: then it need not be.
    void takeNext(bool isFailing);
    /// Ends the chance for tryTogether(). If that has begun a trial, the version is refused or waits again.
    void stopTryingTogether();
    /// Gives the stored version a turn at once. Call it only if hasFailedAlone() or mayJoinTrial().
    void tryTogether();
    void losePatience(Time now);
    void setDisplaced(bool isDisplaced);
    void write(const SharedOffer &offer, Time now);
    /// Lets the first version return to the files from before it.
    void proveOriginal();
    /// The program has got what is written. Does nothing if it had that before, unless it has just started.
    void load(Time now);
    /// Nothing tells the program of what is written. Call it before load().
    void leaveUnconfirmed();
    void confirm() { m_lastConfirmed.reset(); }
    /// The program has started, and its health checks begin.
    void beginStart(Time now) { m_startingSince = now; }
    void check(bool isHealthy, Time now);
    /// A check has passed. isChecked: it says more than that the program is running.
    void noteHealth(bool isChecked, Time now);
    /// The program has done its work and exited, which proves the version that it has had.
    void succeed(Time now);
    /// Something else stops the failing program. Returns true if another version is worth a trial, because
    /// this one was stopped before, without any health in between.
    [[nodiscard]] bool noteStop();
    /// The program has failed with its version, so its next start may try a withheld one.
    void noteExit() { m_stoppedVersion = usedVersion(); }
    /// The program has exited, and no version is to blame. The cause may also hit the one that it gets next.
    void noteOutage() { m_isFailing = true; }
    /// Returns whether noteStop(), noteExit() or skipQueue() has noted the version that the program has.
    [[nodiscard]] bool wasStoppedFailing() const
    {
        return !m_stoppedVersion.empty() && m_stoppedVersion == usedVersion();
    }
    void stop() { m_loadedAt.reset(); }
    void remember(Habits habits) { m_habits = habits; }
    /// Call it at each failure, before likelyCause().
    void noteFailure(const HostCause &cause, Time now);
    /// Blames likelyCause(), so that another version is wanted. Returns false if there is none to return to.
    bool fallBack(const RefusedVersion &failure, Time now);
    /// No version explains the failure. Returns true if this shows that the earlier version is no better than a later
    /// one, which is then Restored. isLastResort: this includes the version of withholdsStored().
    bool restore(const RefusedVersion &failure, bool isLastResort, Time now);
    /// The service was down, and has come up with the earlier version. So a failed reload gets one more attempt.
    void retryReload();
    /// The common cause of the failures of both versions may have gone, so the earlier one is worth another look.
    void compareAgain(HostCause::Kind cause);

    // Answers

    /// Returns what the files should hold, or null if the program cannot start yet.
    [[nodiscard]] SharedOffer wanted() const { return offerOf(wantedEntry()); }
    /// Returns the version to which the program returns from a candidate, or null.
    [[nodiscard]] SharedOffer good() const { return offerOf(goodEntry()); }
    /// Returns the version that needs verified(), or else a rejected one that may pass another time, or null.
    [[nodiscard]] SharedOffer toVerify() const { return offerOf(entryToVerify()); }
    [[nodiscard]] const SharedOffer &written() const { return m_writtenOffer; }
    /// Returns whether wanted() differs from written() for the program.
    [[nodiscard]] bool hasChanged() const { return !m_written || differ(*wanted(), *m_writtenOffer); }
    /// Returns whether wanted() differs from what the program has got last.
    [[nodiscard]] bool wantsOtherContent() const
    {
        return wanted() && (!m_loadedOffer || differ(*wanted(), *m_loadedOffer));
    }
    /// Returns whether the program returns to wanted(), which it has had before. That must work on a full disk, too.
    [[nodiscard]] bool wantsEarlierContent() const;
    /// Returns whether two versions differ for the program.
    [[nodiscard]] bool differ(const Offer &a, const Offer &b) const;
    /// Returns whether written() is a candidate or late, and has not failed.
    [[nodiscard]] bool isTrying() const { return m_written && !m_written->isRegular() && isUsable(m_written->state()); }
    /// Return what the host reports.
    [[nodiscard]] std::string usedVersion() const { return m_loadedOffer ? m_loadedOffer->version() : ""; }
    [[nodiscard]] std::optional<RefusedVersion> refusal() const;
    [[nodiscard]] std::optional<LateState> lateState() const;
    [[nodiscard]] std::optional<TurnReport> turnReport() const;
    [[nodiscard]] std::optional<TurnState> turnState() const; ///< Of storedVersion()
    [[nodiscard]] std::string storedVersion() const { return m_stored ? m_stored->version() : ""; }
    [[nodiscard]] std::vector<SharedOffer> fallbacks() const;
    /// Returns what the program surely had if nothing has told it of usedVersion(). Otherwise returns null.
    [[nodiscard]] const SharedOffer &lastConfirmed() const { return m_lastConfirmed; }
    /// Returns the version for which the instance needs observePlace(), or an empty string.
    [[nodiscard]] std::string awaitedVersion() const;
    [[nodiscard]] const TurnRule &turn() const { return m_turn; }
    [[nodiscard]] Memory memory() const;
    /// Returns the changes of states since the last call.
    [[nodiscard]] std::vector<Transition> takeTransitions() { return std::exchange(m_transitions, {}); }

    // Answers for the Controller

    [[nodiscard]] const Options &options() const { return m_options; }
    [[nodiscard]] bool canAskPeers() const { return m_options.hasPeers && !m_isDisplaced; }
    /// Returns the version that may have caused a failure and can be replaced, or null. It may have failed before.
    [[nodiscard]] const Entry *likelyCause(const HostCause &cause) const;
    /// Returns the version with which a failing health check matters, or null.
    [[nodiscard]] SharedOffer watched() const;
    /// Returns when the loaded version is proven, or nothing unless only time has to pass.
    [[nodiscard]] std::optional<Time> probationEnd() const;
    /// Returns whether the program may start with what is written, even if another version is wanted.
    [[nodiscard]] bool canStart() const;
    [[nodiscard]] bool isTryingCandidate() const { return isTrying() && m_written->isCandidate(); }
    /// Returns whether the version that the program has got last has failed.
    [[nodiscard]] bool isFallingBack() const;
    /// Returns whether the program has an earlier version, whose health decides on a later one.
    [[nodiscard]] bool isReturning() const;
    /// Returns whether a stored version has failed to load, and the files have the version before it.
    [[nodiscard]] bool hasReturnedFromReload() const;
    /// Returns whether the program has fallen back to other secrets than those with which it has last been healthy.
    [[nodiscard]] bool hasLeftRotation(const HostCause &cause) const;
    /// Returns the last version that is Restored after an exit or failed health checks, or null.
    [[nodiscard]] const Entry *restored() const;
    /// Returns whether the program has an earlier version because the stored one has failed. A change of its
    /// surroundings, such as a database that moves, can reverse that.
    [[nodiscard]] bool withholdsStored() const;
    [[nodiscard]] bool hasEarlierVersion() const { return isReturning() || withholdsStored(); }
    /// Returns whether the last attempt to write the stored version has failed.
    [[nodiscard]] bool isUnwritable() const;
    /// Returns whether the stored version waits for a turn that could begin now.
    [[nodiscard]] bool mayBeginTurn() const;
    /// Returns whether the stored version is held back, and no node has chosen this instance to try it.
    [[nodiscard]] bool leavesTrialToScout() const;
    /// Returns whether the stored version has just failed its first trial, and no other application was part of that.
    [[nodiscard]] bool hasFailedAlone() const;
    /// Returns the state of the stored version if tryTogether() has begun its trial. Otherwise returns nothing.
    [[nodiscard]] std::optional<VersionState> jointState() const;
    /// Returns whether the stored version is refused or held back, although it may work with another application's.
    [[nodiscard]] bool mayJoinTrial() const;
    /// Leaves out the wait for advice, which concerns all applications.
    [[nodiscard]] std::optional<DoubtState> doubtState() const;

private:
    using enum VersionState;
    using enum VersionEvent;

    /// Whether the present turn of the stored version involves other applications.
    enum class Company { None, Possible, Joined };
    struct Arrival {
        SharedOffer offer;
        TurnReason reason;
        bool hasOtherPatches;
    };

    void apply(const Entry &entry, VersionEvent event);
    void apply(const Entry &entry, TurnEvent event);
    void fail(const Entry &entry, VersionEvent event, RefusedVersion failure);
    void recall();
    const Entry *addCopy(const SharedOffer &copy);
    void take(const Arrival &arrival);
    void keepResult(const Entry &entry);
    void enqueue(const Entry &entry);
    void beginTurn();
    void loseTurn();
    void loseTurnUnwritten();
    void makeLate(const Entry &stored);
    void passTurn();
    void noteServing();
    void settleTurn();
    void concludeComparison(const Entry &entry, Time now);
    void prove();
    void accept(const Entry &entry, VersionEvent event);
    void supersede(const Entry &entry, const Entry &successor);
    void settle();
    void checkInvariants() const;
    [[nodiscard]] std::list<Entry>::iterator positionOf(const Entry &entry);
    [[nodiscard]] Evidence &evidenceOf(const Entry &entry) { return positionOf(entry)->evidence; }
    [[nodiscard]] const Entry *wantedEntry() const;
    [[nodiscard]] const Entry *goodEntry() const;
    [[nodiscard]] std::vector<const Entry *> storedBefore(const Entry &entry) const;
    [[nodiscard]] const Entry *entryNamed(const std::string &version) const;
    [[nodiscard]] const Entry *storedEntry() const { return m_stored ? entryNamed(m_stored->version()) : nullptr; }
    [[nodiscard]] bool isWaiting() const { return storedEntry() && storedEntry()->turn() == Turn::Waiting; }
    [[nodiscard]] const Entry *laterRefusalOf(const Offer &offer) const;
    [[nodiscard]] const Entry *candidateEntry() const;
    [[nodiscard]] const Entry *entryToVerify() const;
    [[nodiscard]] bool has(VersionState state) const;
    [[nodiscard]] bool dependsOnEarlier(const Entry &entry) const;
    [[nodiscard]] bool needsSecondFailure(const Entry &entry) const;
    [[nodiscard]] bool needsSecondTrial(const Entry &entry) const;
    [[nodiscard]] bool isInFirstTrial() const;
    [[nodiscard]] bool hasServedWith(const Offer &offer) const;
    [[nodiscard]] Duration secondTrialTime() const;
    [[nodiscard]] bool isReported(const Entry &entry) const;
    [[nodiscard]] SharedOffer storedAsCandidate() const;
    [[nodiscard]] static SharedOffer offerOf(const Entry *entry) { return entry ? entry->offer : nullptr; }

    /// Returns null if no entry matches.
    [[nodiscard]] const Entry *findLast(const auto &matches) const
    {
        const auto entry = std::find_if(m_entries.rbegin(), m_entries.rend(), matches);
        return entry != m_entries.rend() ? &*entry : nullptr;
    }

    Options m_options;
    std::list<Entry> m_entries; ///< In the order of their arrival
    std::vector<Transition> m_transitions;
    std::optional<Memory> m_memory; ///< Of the last run, until the nodes have had their chance to replace it
    std::string m_healthyBefore; ///< Its Memory::healthyVersion
    std::string m_stoppedVersion;
    std::string m_retriedVersion;
    std::string m_restoredBefore; ///< Memory::restoredVersion of the last run
    Habits m_habits;

    // What the nodes have said
    SharedOffer m_stored;
    std::optional<Arrival> m_next; ///< It replaces m_stored after the trial of that.
    std::optional<std::string> m_restoredVersion; ///< See keepAfterRecovery(); until a node sends another version
    std::string m_base;
    const Entry *m_offered = nullptr;
    TurnRule m_turn;
    std::string m_waitsSince; ///< See TurnReport.
    Company m_company = Company::None;
    bool m_isDisplaced = false;
    std::string m_foreignCandidate; ///< The last version that a rollout has offered while another instance had the host

    // What the files and the program have
    SharedOffer m_original;
    SharedOffer m_unwritable;
    SharedOffer m_unwritableEarlier; ///< A version before the stored one whose write has failed
    std::string m_writeFailure; ///< The detail of the last writeFailed()
    const Entry *m_written = nullptr;
    SharedOffer m_writtenOffer; ///< Its entry may have got a new name since.
    const Entry *m_loaded = nullptr;
    SharedOffer m_loadedOffer; ///< With its name at that time
    SharedOffer m_lastConfirmed;
    std::vector<SharedOffer> m_served; ///< The last few contents with which the program has been healthy
    std::optional<Time> m_loadedAt; ///< The start of the trial of m_loaded; nothing while the program is stopped
    Time m_contentSince; ///< When the running program has got the content of m_loaded
    bool m_hasStartedWithIt = false;
    std::optional<Time> m_startingSince; ///< Until the first health check passes
    /// The program has been healthy since its start, but not at the last check. noteOutage() also sets it.
    bool m_isFailing = false;
    const Entry *m_replacedCandidate = nullptr; ///< A program does not say when it has stopped using it.
    Time m_replacedAt;
};

} // namespace nesoi::client
