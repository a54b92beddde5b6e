// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rules/doubtrule.h"
#include "rules/hoststurn.h"
#include "rules/ledger/ledger.h"
#include "rules/reloadrule.h"
#include "rules/trialrule.h"

#include <chrono>
#include <list>
#include <optional>
#include <vector>

namespace nesoi::client
{

/// Makes the decisions of `nesoi run`: what the files should hold, what happens next, and which version is to blame
/// for a failure. It has a Ledger for each application, and no I/O and no clock.
///
/// After each event, also one of a ledger, and at dueTime(), call advanceTo() and plan() until the action is Wait.
/// Store Ledger::memory() before each action.
class Controller
{
public:
    using Time = Ledger::Time;
    using Duration = Ledger::Duration;

    /// How the program learns of new files. Direct is a signal to the child, or its restart.
    enum class Notice { None, Direct, ReloadCommand, RestartCommand };
    struct Options {
        Notice notice = Notice::None;
        bool interrupts = false; ///< The notice takes the program out of discovery.
        bool hasChild = true;
        bool hasHealthCheck = false; ///< Otherwise each check passes.
        std::optional<std::chrono::seconds> ttl{}; ///< Nothing without a host. Then there are no checks at all.
        Duration fallback{};
        Duration startTimeout{}; ///< 0 if it is not given
    };

    enum class Program {
        Waiting, ///< For its configuration
        Prepared, ///< Its files are written, as far as possible.
        Running,
        AskedToExit, ///< It has got a signal such as SIGINT since its last change, so no version is blamed.
        Restarting, ///< Until all its processes have exited
        Stopping,
    };

    /// How files compare with what they should hold. Of several, the first in this list counts.
    enum class Files {
        Unavailable, ///< A first rendering or verification is pending.
        Unwritten,
        Changed,
        NoHosts, ///< Like NewHosts, but a list has become empty.
        NewHosts, ///< Only the hosts in a template differ, and most of the old ones still exist.
        Renamed, ///< Only the names of versions differ.
        HeldBack, ///< New hosts wait for Action::Retry.
        Current,
    };

    enum class Action {
        Wait,
        Prepare, ///< Like Write, but also for unchanged files, because the program starts next.
        Start, ///< Call started().
        Abort, ///< The program cannot start. Unless you call stop(), there is another attempt later.
        Write, ///< Call written() or Ledger::writeFailed() for each version, and writeFailed() if any file has failed.
        Announce, ///< Tell the program of its files. Then call loaded(), restart() or the functions for a reload.
        Retry, ///< Release the renderings that are held back.
    };
    struct Plan {
        Action action = Action::Wait;
        std::vector<SharedOffer> versions{}; ///< What the files should hold, in the order of addLedger()
    };

    enum class ReloadFailure {
        MayBeStarting, ///< The service may not have started yet.
        Ignored, ///< `nesoi run` is being stopped.
        OtherFiles,
        Unexplained, ///< No version is to blame. If a rendering is, replace it and call hurry().
    };

    /// The queue in which the instance needs its place.
    enum class Queue { None, Site, Service };

    explicit Controller(Options options);
    /// Sets the times in the options. The reference stays valid.
    Ledger &addLedger(Ledger::Options options, Ledger::Memory memory);

    /// isDisplaced: another instance has the host, so the candidates and the turns of that host are not for this one.
    void setDisplaced(bool isDisplaced);
    void advanceTo(Time now);
    /// renderings: the state of the files of templates. splay: the delay for a change that is seen for the first time.
    [[nodiscard]] Plan plan(Files renderings, Duration splay, Time now);
    [[nodiscard]] std::optional<Time> dueTime() const;

    [[nodiscard]] Queue queueOf(const Ledger &ledger) const;
    /// A node has responded. place: empty if it has refused the request. Returns the time until the next one.
    std::chrono::seconds observePlace(Ledger &ledger, const TurnPlace &place, Time now);
    /// Returns null unless a restart for new hosts waits for its turn.
    [[nodiscard]] HostsTurn *hostsTurn() { return m_hostsTurn ? &*m_hostsTurn : nullptr; }

    void written(Ledger &ledger, const SharedOffer &offer, Time now);
    void renderingChanged() { m_delivery = Delivery::Written; }
    void writeFailed(const Plan &plan, Time now);
    /// The next write does not wait for --splay.
    void hurry() { m_writeAt = Time(); }

    /// owesReload: a service that was already running may lack the files.
    void started(bool owesReload, Time now);
    void loaded(Time now);
    /// A user has told the program to read its files.
    void confirmFiles();
    /// A reload command is due outside a plan, because files were repaired.
    void announce() { m_delivery = Delivery::Announced; }
    void reloadStarted(Time now) { m_reloads.commandStarted(now); }
    void reloadSucceeded(Time now);
    /// isConclusive: false if the command may only have waited for the stop of this process.
    ReloadFailure reloadFailed(const RefusedVersion &failure, bool isConclusive, Time now);

    /// isJustStarted: false if the program may have been running for a while.
    void beginChecks(bool isJustStarted, Time now);
    /// Returns an upper limit for the time until the next check.
    Duration checked(bool isHealthy, Time now);
    /// A check has failed without a response from the program. Call it before checked().
    void foundNoProgram();
    /// Returns whether turns are under way, and only a failed check can tell the others that a deploy uses the budget.
    [[nodiscard]] bool watchesForDeploy() const;

    /// The program has exited, or cannot be started. Afterwards it is Restarting or Stopping.
    void exited(const RefusedVersion &failure, Time now);
    /// All processes of the program that is Restarting have exited.
    void readyToRestart();
    void askedToExit();
    /// The program was told to exit. A liveness probe does that, too. So if the program is neither healthy nor within
    /// its usual start, this refuses the candidate of a rollout, and a second time lets it try another stored version.
    void stoppedFromOutside(Time now);
    /// The program is restarted for a change.
    void restart(Time now);
    void stop(Time now) { halt(Program::Stopping, now); }

    [[nodiscard]] Program program() const { return m_program; }
    [[nodiscard]] bool isRunning() const { return m_program == Program::Running || m_program == Program::AskedToExit; }
    /// Returns whether the last health check has passed, and the program has not been stopped since.
    [[nodiscard]] bool isHealthy() const { return m_lastCheck == Check::Passed; }
    /// Returns whether the program has what is written.
    [[nodiscard]] bool isLoaded() const { return m_delivery == Delivery::Loaded; }
    /// Returns whether a reload command is due or running. The files must not change meanwhile.
    [[nodiscard]] bool isReloading() const { return hasCommand() && m_delivery == Delivery::Announced; }
    [[nodiscard]] bool isTrying() const;
    /// Like isTrying(), but only for the candidate of a rollout.
    [[nodiscard]] bool isTryingCandidate() const;
    /// Returns whether the version that the program has got last has failed.
    [[nodiscard]] bool isFallingBack() const;
    [[nodiscard]] std::optional<DoubtState> doubtState() const;
    [[nodiscard]] DoubtAdvice advice() const { return m_doubt ? m_doubt->advice() : DoubtAdvice::Unheard; }
    [[nodiscard]] Duration expectedStart() const { return m_trial.start().expected(); }
    /// Returns how long the nodes should wait for a restart, unless their usual time is enough. stopTime: the longest
    /// time for the drain and the stop.
    [[nodiscard]] std::optional<std::chrono::seconds> restartLimit(Duration stopTime) const;
    [[nodiscard]] bool isReloadFailing() const { return m_reloads.keepsFailing(); }

private:
    enum class Delivery { Loaded, Written, Announced, Failed };
    enum class Check { None, Failed, Passed };
    enum class Exit { Failure, Success, Unclear, Terminated };

    [[nodiscard]] bool mustKeepFiles() const;
    [[nodiscard]] Action planStart(Files renderings, Time now);
    [[nodiscard]] Action planChange(Files renderings, Duration splay, Time now);
    [[nodiscard]] bool retryReload(Time now);
    void load(Time now);
    void followTrial(Time now);
    void followDoubt(Time now);
    void followScout(Time now);
    void observeScoutAdvice(std::optional<DoubtAdvice> advice, Time now);
    [[nodiscard]] const Ledger *scoutedLedger() const;
    [[nodiscard]] bool mayTryStored(Time now) const { return !m_scout || now >= m_scout->switchesAt(); }
    [[nodiscard]] bool needsWaitingVersion(Time now) const;
    bool skipQueues(bool evenIfHeld, Time now);
    void tryTogether();
    [[nodiscard]] bool awaitsTurnForHosts(Files files, Time now);
    [[nodiscard]] const Ledger *doubtedLedger() const;
    [[nodiscard]] std::optional<Time> failsAt() const;
    void followChecks(Time now);
    void giveUpChecks(Time now);
    [[nodiscard]] Exit classifyExit(const RefusedVersion &failure, Time now) const;
    void shareHabits();
    bool fallBack(const RefusedVersion &failure, Time now);
    bool restoreRotations(const RefusedVersion &failure, Time now);
    [[nodiscard]] bool needsLastResort(const HostCause &cause) const;
    bool restore(const RefusedVersion &failure, Time now);
    void halt(Program next, Time now);
    [[nodiscard]] Files compareFiles(Files renderings) const;
    [[nodiscard]] std::vector<SharedOffer> wantedVersions() const;
    [[nodiscard]] bool isJob() const { return m_lastRun.count() > 0 && !m_options.hasHealthCheck; }
    /// Returns whether the program has once succeeded, and this run has not been much shorter than that one.
    [[nodiscard]] bool mayHaveFinished(Time now) const;
    [[nodiscard]] bool hasCommand() const { return m_options.notice >= Notice::ReloadCommand; }
    [[nodiscard]] bool isWriteDue(Time now) const { return m_writeAt && now >= *m_writeAt; }

    Options m_options;
    std::list<Ledger> m_ledgers;
    TrialRule m_trial;
    std::optional<DoubtRule> m_doubt;
    std::optional<DoubtRule> m_scout; ///< Decides when a failing program tries the stored version that it lacks.
    std::optional<HostsTurn> m_hostsTurn;
    bool m_hasCompared = false; ///< Since the last check that has passed
    ReloadRule m_reloads;
    Program m_program = Program::Waiting;
    Delivery m_delivery = Delivery::Loaded;
    Check m_firstCheck = Check::None;
    Check m_lastCheck = Check::None;
    std::chrono::seconds m_lastRun{}; ///< See Ledger::Habits.
    Duration m_longestRun = std::chrono::seconds(1); ///< How long the program has run before a change, at most
    bool m_hasHistory = false; ///< An earlier run has left versions. Compat(0.5.0): It has left no start time.
    Time m_startedAt;
    Time m_skippedAt; ///< See skipQueues().
    std::optional<Time> m_changedAt; ///< When the program was last signalled, reloaded or restarted for a change
    std::optional<Time> m_writeAt; ///< Set while a change waits for --splay, or for another attempt
    std::optional<Time> m_comparesAgainAt;
    Duration m_comparisonPause{}; ///< The last one in this outage for a version that is probably bad
};

} // namespace nesoi::client
