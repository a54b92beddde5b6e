// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"
#include "script.h"
#include "systemrun.h"

#include <chrono>
#include <deque>
#include <limits>
#include <set>

namespace nesoi::simulation
{

constexpr VirtualTime longAgo = -60 * minute;
constexpr VirtualTime farAhead = std::numeric_limits<VirtualTime>::max();

/// The truth about one instance.
struct Machine {
    using Configs = std::array<size_t, Script::applications.size()>;

    size_t number = 0;
    size_t site = 0;
    ResourcePath host;
    Configs configs{}; ///< Those with which the program was started last
    std::optional<VirtualTime> readyAt{}; ///< The end of the program's start; nothing if it does not run
    std::optional<VirtualTime> heardSince{}; ///< A node has had all heartbeats since this time.
    std::set<size_t> healthyConfigs{}; ///< Those with which a health check has ever passed
    VirtualTime downUntil = longAgo;
    VirtualTime mutedUntil = longAgo;
    VirtualTime inServiceFrom = longAgo;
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
    [[nodiscard]] qint64 clusterNow() const { return 1'782'000'000'000'000 + now(); }
    [[nodiscard]] std::chrono::steady_clock::time_point steadyNow() const;
    [[nodiscard]] bool has(Protection protection) const { return scenario.without != protection; }
    [[nodiscard]] bool has(Mutant mutant) const { return scenario.mutant == mutant; }

    /// Returns whether two sites have been connected for this time.
    [[nodiscard]] bool areConnected(size_t a, size_t b, VirtualTime time = 0) const;
    [[nodiscard]] bool isFlawed(size_t config) const { return script.configs[config].flaw != Script::Flaw::None; }
    [[nodiscard]] bool hasPassword(size_t config) const { return !revokedPasswords.contains(passwords[config]); }
    [[nodiscard]] bool hasDatabase(const Machine &machine) const;
    /// Returns whether the program serves the requests that need no database.
    [[nodiscard]] bool responds(const Machine &machine) const;
    [[nodiscard]] bool isHealthy(const Machine &machine) const { return responds(machine) && hasDatabase(machine); }
    /// Returns whether the program exits by itself now.
    [[nodiscard]] bool crashes(const Machine &machine) const;
    void log(const Machine &machine, const std::function<QByteArray()> &text) const;

    const SystemScenario scenario;
    const Script script;
    Timeline timeline;
    TraceLog trace;
    std::array<Site, Script::maxSites> sites;
    std::deque<Machine> machines;
    std::vector<size_t> passwords; ///< For each configuration, the one that has introduced its password
    std::set<size_t> revokedPasswords;

private:
    [[nodiscard]] bool showsFlaw(const Machine &machine, Script::Flaw early, Script::Flaw late) const;
};

} // namespace nesoi::simulation
