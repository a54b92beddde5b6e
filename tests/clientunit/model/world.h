// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "model/sequence.h"
#include "rules/controller.h"

#include <chrono>
#include <cstddef>
#include <random>
#include <string>
#include <vector>

namespace nesoi::client::model
{

using Time = Controller::Time;
using Duration = Controller::Duration;
using Notice = Controller::Notice;

/// A version as the nodes have it. Its text begins with its effect: good, crashing, sick, unloadable or invalid.
struct Version {
    std::string name{};
    std::string text{};
    bool hadWaves = false;
    int patches = 0; ///< Counts the changes of the patches of other instances.
};

struct Application {
    std::string name;

    // On the nodes
    std::vector<Version> history{};
    Version candidate{}; ///< It has no name unless a rollout is running.
    std::string base{};

    // On the disk
    SharedOffer file{};
    SharedOffer goodFile{}; ///< It is kept beside a candidate, and the next run puts it back.
    Ledger::Memory memory{};
    bool isUnwritable = false;

    // In the program
    SharedOffer given{}; ///< What `nesoi` has last handed over
    std::string running{}; ///< The text. A service that restarts by itself reads its file without `nesoi`.
};

/// The exception that ends a sequence.
struct Violation {
    std::string text;
};

/// Everything around `nesoi run`, which outlives its process.
struct World {
    std::minstd_rand random;
    Mutant mutant = Mutant::None;
    Controller::Options options{};
    bool restartsOnChange = false;
    bool verifies = false;
    bool hasBudget = false;
    Duration splay{};

    std::vector<Application> applications{};
    Time now{std::chrono::hours(1)};
    bool isProgramUp = false;
    bool isDatabaseDown = false; ///< Each health check fails.
    bool isCommandBroken = false;
    bool areNodesDown = false;
    bool isHeldBack = false; ///< Latecomers get no turn.
    DoubtAdvice advice = DoubtAdvice::Alone;
    bool owesReload = false; ///< The marker on the disk
    std::string trace{};

    std::size_t randomBelow(std::size_t limit) { return random() % limit; }
    bool oneIn(std::size_t cases) { return randomBelow(cases) == 0; }
    [[nodiscard]] bool hasCommand() const { return options.notice >= Notice::ReloadCommand; }
    [[nodiscard]] bool hasFallback() const { return options.fallback > Duration(); }
    [[nodiscard]] bool keepsVersions() const { return hasFallback() || hasCommand(); }

    /// Adds a line with these words to the trace.
    void log(const auto &...words)
    {
        trace += std::to_string((now - Time(std::chrono::hours(1))) / std::chrono::seconds(1)) + " s:";
        (trace.append(" ").append(words), ...);
        trace += '\n';
    }
};

inline std::string textOf(const SharedOffer &offer)
{
    return offer ? offer->configuration.bytes : "nothing";
}

inline std::string describe(const SharedOffer &offer)
{
    return offer->version() + '=' + textOf(offer) + (offer->isCandidate() ? " (candidate)" : "");
}

} // namespace nesoi::client::model
