// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "model/checker.h"
#include "model/world.h"

#include <cstddef>
#include <optional>
#include <vector>

namespace nesoi::client::model
{

/// The exception that ends a run of `nesoi`.
struct Exit {
};

/// One run of `nesoi run`. It connects a real Controller to the World, as client/run connects it to the machine.
class Instance
{
public:
    Instance(World &world, std::vector<Checker> &checkers);

    /// Carries out all that is due. Call it after each of the events below.
    void reconcile();
    /// Lets requests, commands and the health check make progress, and reconciles after each.
    void tick();
    /// age: how many versions the node is behind.
    void receive(std::size_t application, std::size_t age = 0, bool lacksSecret = false);
    void programExited();
    void killAfter(std::optional<std::size_t> steps) { m_stepsLeft = steps; }

    [[nodiscard]] std::optional<Time> dueTime() const { return m_controller.dueTime(); }
    void checkOutcome() const;

private:
    struct Watch {
        Application &application;
        Checker &checker;
        Ledger &ledger;
        Version received{};
        bool lacksSecret = false;
        std::string rollout{}; ///< The base and the candidate that were last received
        SharedOffer rejected{};
    };

    void receive(Watch &watch, const Version &version, bool lacksSecret);
    void poll(Watch &watch);
    void verify(Watch &watch);
    void useLocalCopy(Watch &watch);
    void storeMemory(Watch &watch);
    void carryOut(const Controller::Plan &plan);
    void write(const Controller::Plan &plan);
    bool write(Watch &watch, const SharedOffer &offer);
    void start();
    void announce();
    void finishCommand();
    void offerFiles();
    void loadFiles(bool isStart);
    void checkHealth();
    void passKillPoint();

    World &m_world;
    Controller m_controller;
    std::vector<Watch> m_watches;
    std::optional<std::size_t> m_stepsLeft;
};

} // namespace nesoi::client::model
