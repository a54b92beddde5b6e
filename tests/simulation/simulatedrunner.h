// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "cluster.h"
#include "rules/controller.h"

#include <chrono>
#include <vector>

namespace nesoi::simulation
{

/// One process of `nesoi run --on-change restart`. It carries out the plans of the real Controller, with files that can
/// always be written and a program that exits as soon as it is told to.
class SimulatedRunner
{
public:
    static constexpr std::chrono::seconds ttl{3};

    struct Options {
        std::chrono::seconds fallback{};
        bool verifies = false;
    };

    /// memories: one for each application.
    SimulatedRunner(Cluster &cluster, Options options, const std::vector<client::Ledger::Memory> &memories);
    Q_DISABLE_COPY_MOVE(SimulatedRunner)

    /// Returns a version whose file has the `config` of a document.
    [[nodiscard]] static client::Offer offerOf(const QByteArray &version, QByteArrayView document);
    [[nodiscard]] static client::SharedOffer offerOf(const Record &application);

    /// Acts until the Controller waits. Returns true if it has started the program, with what the ledgers have written.
    [[nodiscard]] bool followPlan();
    /// Returns what the next process finds on the disk.
    [[nodiscard]] std::vector<client::Ledger::Memory> memories() const;
    [[nodiscard]] client::Controller &controller() { return m_controller; }
    [[nodiscard]] client::Ledger &ledger(size_t application = 0) { return *m_ledgers.at(application); }
    [[nodiscard]] client::Controller::Time now() const;

private:
    void act(const client::Controller::Plan &plan);

    Cluster &m_cluster;
    const Options m_options;
    client::Controller m_controller;
    std::vector<client::Ledger *> m_ledgers;
};

} // namespace nesoi::simulation
