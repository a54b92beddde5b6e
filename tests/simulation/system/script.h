// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "timeline.h"

#include <QByteArray>

#include <array>
#include <vector>

namespace nesoi::simulation
{

/// The shape of a service and all that happens to it. It depends on the seed alone, so that runs with different
/// protections can be compared.
struct Script {
    static constexpr size_t maxSites = 3; ///< Each has a node, even if it has no instances.
    static constexpr VirtualTime begin = 15 * second; ///< Of the requests. The first instances serve by then.
    static constexpr VirtualTime end = 7 * minute; ///< Of the requests. All faults are over by then.
    static constexpr VirtualTime probation = 90 * second;
    static constexpr VirtualTime drain = 2 * second;

    /// A policy protects the shop. The flags have none.
    enum Application : quint8 { Shop, Flags };
    static constexpr std::array applications{Shop, Flags};

    enum class Flaw : quint8 { None, CannotStart, Stalls, Crashes, Fails };
    struct Config {
        Application application = Shop;
        Flaw flaw = Flaw::None;
        VirtualTime flawDelay = 0; ///< How long the program works before it crashes or fails
    };

    enum class Action : quint8 {
        Write,
        Emergency,
        RollOut,
        Rotate,
        DatabaseFails,
        Maintenance,
        Kill,
        Replace, ///< An instance is lost for good, and a new one starts.
        Mute, ///< Instances serve, but reach no node.
        LoseNode,
        CutSite,
    };
    struct Event {
        VirtualTime time = 0;
        Action action = Action::Write;
        std::vector<size_t> targets{}; ///< Configurations, instances or sites
        VirtualTime length = 0;
    };

    size_t sites = 1;
    size_t instances = 1;
    VirtualTime ttl = 0;
    VirtualTime startTime = 0; ///< Of the program
    VirtualTime bake = 0;
    int budget = 0; ///< In percent
    double load = 0; ///< The share of the capacity of all instances that the requests need
    double databaseShare = 0; ///< Of the requests
    bool exitsWithoutDatabase = false; ///< Otherwise the program only fails its health check.
    bool revokesEarly = false; ///< The operator revokes a password although instances may still fall back to it.
    std::vector<Config> configs{{Shop}, {Flags}}; ///< The first two are stored at the start.
    std::vector<Event> events{};

    [[nodiscard]] static Script generate(quint64 seed);
    [[nodiscard]] QByteArray describe() const;
    [[nodiscard]] QByteArray describe(const Event &event) const;
};

} // namespace nesoi::simulation
