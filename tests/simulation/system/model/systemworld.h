// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"
#include "system/systemrun.h"

#include <chrono>
#include <deque>
#include <limits>
#include <set>

namespace nesoi::simulation
{

class Registry;

constexpr VirtualTime longAgo = -60 * minute;
constexpr VirtualTime farAhead = std::numeric_limits<VirtualTime>::max();

/// The truth about one instance.
struct Machine {
    using Configs = std::array<size_t, Script::applications.size()>;

    size_t number = 0;
    size_t site = 0;
    ResourcePath host;
    bool isMaster = false;
    Configs configs{}; ///< Those with which the program was started last
    size_t code = 0; ///< The release of the program that was started last
    size_t installedCode = 0;
    std::optional<VirtualTime> runsSince{}; ///< The start of `nesoi run`; nothing if it does not run
    std::optional<VirtualTime> readyAt{}; ///< The end of the program's start; nothing if it does not run
    bool keepsConnection = false; ///< The running program still reaches the database at a closed address.
    bool isTerminating = false; ///< `nesoi run` has got SIGTERM, and no program has been started since.
    bool isStopping = false; ///< The program has got SIGTERM, and serves no more requests.
    VirtualTime succeededAt = longAgo; ///< The last time that the program has finished its work, and exited with 0
    VirtualTime healthyAt = longAgo; ///< The last time that the program was healthy
    std::optional<VirtualTime> heardSince{}; ///< A node has had all heartbeats since this time.
    std::set<size_t> healthyConfigs{}; ///< Those with which a health check has ever passed
    VirtualTime downUntil = longAgo;
    VirtualTime mutedUntil = longAgo;
    VirtualTime diskFullUntil = longAgo;
    VirtualTime inServiceFrom = longAgo;
    bool isRetired = false; ///< It is being stopped for good, or is gone.
};

/// Is notified of what happens in the world.
class SystemObserver
{
public:
    virtual ~SystemObserver() = default;

    /// An event of the script has had its effect.
    virtual void happened(const Script::Event & /*event*/) { }
    virtual void started(const Machine & /*machine*/) { }
    virtual void checked(const Machine & /*machine*/, bool /*isHealthy*/) { }
    /// `nesoi run` takes the program out of discovery, to restart it with these configurations.
    virtual void interrupts(const Machine & /*machine*/, const Machine::Configs & /*next*/) { }
    /// The program is about to exit.
    virtual void exits(const Machine & /*machine*/) { }
    virtual void reverted(size_t /*config*/) { }
    virtual void tick(Registry & /*registry*/) { }
};

/// The truth about a run. Nodes and instances know it only by its effects.
struct SystemWorld {
    struct Site {
        VirtualTime databaseDownUntil = longAgo;
        VirtualTime nodeDownUntil = longAgo;
        VirtualTime cutUntil = longAgo;
    };

    SystemWorld(const SystemScenario &wanted, const TraceLog::Listener &listener);
    Q_DISABLE_COPY_MOVE(SystemWorld)

    [[nodiscard]] static const ResourcePath &service();
    [[nodiscard]] static const ResourcePath &pathOf(Script::Application application);
    [[nodiscard]] static size_t configIn(QByteArrayView document);

    [[nodiscard]] VirtualTime now() const { return timeline.now(); }
    [[nodiscard]] qint64 clusterNow() const;
    [[nodiscard]] std::chrono::steady_clock::time_point steadyNow() const { return steadyTime(now()); }
    [[nodiscard]] static std::chrono::steady_clock::time_point steadyTime(VirtualTime time);
    /// Lets time pass. The clocks of the nodes leave out the idle part, so that no host expires without its heartbeats.
    void advance(VirtualTime time, VirtualTime idlePart);
    /// Notes that something changes at this time, so that the run takes short steps around it.
    void expectChange(VirtualTime time) { m_changeTimes.insert(time); }
    /// Returns whether the effects of all changes are over, and none is expected until this time.
    [[nodiscard]] bool isQuietUntil(VirtualTime time) const;

    [[nodiscard]] Setup setup() const { return scenario.setup.value_or(Setup::All); }
    [[nodiscard]] bool has(Protection protection) const;
    [[nodiscard]] bool has(Mutant mutant) const { return scenario.mutant == mutant; }
    [[nodiscard]] VirtualTime restartTime() const { return script.restartTime(startTime); }

    /// Returns whether two sites have been connected for this time.
    [[nodiscard]] bool areConnected(size_t a, size_t b, VirtualTime time = 0) const;
    [[nodiscard]] bool isFlawed(size_t config) const { return script.configs[config].flaw != Script::Flaw::None; }
    [[nodiscard]] bool hasPassword(size_t config) const { return !revokedPasswords.contains(passwords[config]); }
    [[nodiscard]] bool isDatabaseUp(const Machine &machine) const;
    /// Returns whether a configuration of the shop suits the database and a release of the program.
    [[nodiscard]] bool fits(size_t config, size_t release) const;
    [[nodiscard]] bool hasDatabase(const Machine &machine) const;
    /// Returns whether the program would work without any fault if it was started with these configurations now.
    [[nodiscard]] bool wouldWork(const Machine &machine, const Machine::Configs &configs) const;
    /// Returns whether the program serves the requests that need no database.
    [[nodiscard]] bool responds(const Machine &machine) const;
    [[nodiscard]] bool isHealthy(const Machine &machine) const { return responds(machine) && hasDatabase(machine); }
    /// Returns the share of its requests that the program serves if it is not overloaded.
    [[nodiscard]] double successRate(const Machine &machine) const;
    /// Returns whether the program exits with an error now.
    [[nodiscard]] bool crashes(const Machine &machine) const;

    void log(const Machine &machine, const std::function<QByteArray()> &text) const;
    void notify(auto function, auto &&...arguments) const
    {
        for (SystemObserver *observer : observers)
            (observer->*function)(arguments...);
    }

    const SystemScenario scenario;
    const Script script;
    Timeline timeline;
    TraceLog trace;
    std::vector<SystemObserver *> observers;
    std::array<Site, Script::maxSites> sites;
    std::deque<Machine> machines;
    VirtualTime startTime = script.startTime; ///< Of the program
    size_t code = 0; ///< The release of the program that new instances get
    size_t hostList = 0; ///< Changes with the hosts that the template lists
    size_t oldestAddress = 0; ///< The database has this address, the newest one, and those in between.
    size_t newestAddress = 0;
    std::vector<size_t> passwords; ///< For each configuration, the one that has introduced its password
    std::set<size_t> revokedPasswords;

private:
    [[nodiscard]] bool showsFlaw(const Machine &machine, Script::Flaw early, Script::Flaw late) const;

    std::set<VirtualTime> m_changeTimes;
    VirtualTime m_idleTime = 0; ///< The sum of all idle parts
    VirtualTime m_idleUntil = 0;
};

} // namespace nesoi::simulation
