// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "timeline.h"

#include <QByteArray>

#include <algorithm>
#include <array>
#include <vector>

namespace nesoi::simulation
{

/// The shape of a service and all that happens to it. It does not depend on the set-up, so that runs with different
/// protections can be compared.
struct Script {
    static constexpr size_t maxSites = 3; ///< Each has a node, even if it has no instances.
    static constexpr VirtualTime maxStopTime = 30 * second; ///< Then `nesoi run` kills the program.
    static constexpr int jitterPercent = 20; ///< Of the start time, in both directions

    /// If the set-up has a policy for an application, it protects the shop. The flags have none.
    enum Application : quint8 { Shop, Flags };
    static constexpr std::array applications{Shop, Flags};

    enum class Flaw : quint8 {
        None,
        CannotStart,
        Stalls,
        Errs, ///< Half of the requests fail, but the health check passes.
        Crashes,
        Fails,
    };
    struct Config {
        Application application = Shop;
        Flaw flaw = Flaw::None;
        VirtualTime flawDelay = 0; ///< How long the program works before it crashes or fails
        size_t address = 0; ///< Of the database. Only the shop has this and the following values.
        bool hasNewPassword = false;
        size_t oldestCode = 0; ///< The first release of the program that works with it
        size_t newestCode = 0; ///< The last such release
    };

    enum class Action : quint8 {
        Write,
        Emergency,
        Undo, ///< Stores an earlier configuration again.
        RollOut,
        Rotate,
        DatabaseFails,
        Maintenance,
        Kill,
        Replace, ///< An instance is lost for good, and a new one starts.
        Mute, ///< Instances serve, but reach no node.
        LoseNode,
        CutSite,
        Stop, ///< Instances get SIGTERM, and start again.
        ScaleOut, ///< A new instance starts, and later an old one is stopped for good.
        ScaleIn, ///< The same in the opposite order
        FillDisk,
        Deploy, ///< Restarts one instance after the other, each when the one before is healthy.
        DeployCode, ///< The same with the next release of the program
        ChangeHosts, ///< Those that a template lists
        Grow, ///< From now on, the length of the event is the start time.
        OpenAddress, ///< The next address of the database begins to work.
        CloseAddress, ///< The oldest one stops working. Targets keep their connection until they restart.
    };
    struct Event {
        VirtualTime time = 0;
        Action action = Action::Write;
        std::vector<size_t> targets{}; ///< Configurations, instances or sites
        VirtualTime length = 0;

        [[nodiscard]] bool isChange() const { return action <= Action::Rotate; }
    };

    /// A main event, the disturbances that hit it, and the quiet time after them.
    struct Episode {
        QByteArray kind;
        VirtualTime begin = 0;
        VirtualTime end = 0;
        VirtualTime startTime = 0; ///< Of the program
        bool hasFlaw = false; ///< A flawed version is written, or is still stored at the beginning.
        bool beginsWithFlaw = false; ///< So an instance may have no good version to fall back to.
        bool endsOldVersion = false; ///< An address closes, or new code comes.
    };

    enum class Program : quint8 {
        Server,
        Worker, ///< It exits with 0 once in each period, and is started again.
        Job, ///< A timer starts it once in each period. It has no host.
    };

    // The service
    size_t sites = 1;
    size_t instances = 1;
    VirtualTime ttl = 6 * second;
    VirtualTime bake = 3 * second;
    int budget = 25; ///< In percent
    double load = 0.5; ///< The share of the capacity of all instances that the requests need
    double databaseShare = 0.5; ///< Of the requests
    double masterShare = 0; ///< Of the requests. If there are any, the first instance is the master.
    VirtualTime probeTime = 0; ///< If this is set, a liveness probe stops an instance that is unhealthy for this time.
    bool revokesEarly = false; ///< The operator revokes a password although instances may still fall back to it.

    // The program
    Program program = Program::Server;
    VirtualTime startTime = 0; ///< Until it grows
    VirtualTime stopTime = 0;
    VirtualTime workTime = 0; ///< After its start, a job works for this time, and a worker at least for this time.
    VirtualTime period = 0; ///< Of a worker or a job
    bool exitsWithoutDatabase = false; ///< Otherwise the program only fails its health check.

    // The options of `nesoi run`
    VirtualTime probation = 90 * second;
    VirtualTime drain = 2 * second;
    bool hasHealthCheck = true;
    bool restartsOnChange = true; ///< Only a job can do without.
    bool hasTemplate = false;

    VirtualTime begin = 15 * second; ///< Of the requests. The first instances serve by then.
    VirtualTime end = 7 * minute; ///< Of the requests. All faults are over by then.
    std::vector<Config> configs{{Shop}, {Flags}}; ///< The first two are stored at the start.
    std::vector<Event> events{};
    std::vector<Episode> episodes{}; ///< Empty if the events overlap freely

    [[nodiscard]] bool isJob() const { return program == Program::Job; }
    /// Returns how many instances the restart budget allows to be interrupted.
    [[nodiscard]] size_t batchSize() const { return std::max<size_t>(1, instances * size_t(budget) / 100); }
    /// Returns the time of one restart: noticing, drain, stop and start. For a job, that is the time until its next
    /// run.
    [[nodiscard]] VirtualTime restartTime(VirtualTime start) const;
    /// Returns the first multiple of the period that is not before this time.
    [[nodiscard]] VirtualTime nextPeriod(VirtualTime time) const { return (time + period - 1) / period * period; }

    [[nodiscard]] QByteArray describe() const;
    [[nodiscard]] QByteArray describe(const Event &event) const;
    [[nodiscard]] QByteArray describe(const Episode &episode) const;
};

[[nodiscard]] QByteArray inSeconds(VirtualTime time);

} // namespace nesoi::simulation
