// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/candidaterule.h"
#include "rules/controller.h"
#include "system/model/registry.h"

#include <string>

namespace nesoi::simulation
{

/// Feeds the Ledger of one application from the nodes, as ApplicationWatch, CandidateWatch and TurnWatch do.
class SystemWatch
{
public:
    /// What outlasts a process.
    struct Disk {
        client::Ledger::Memory memory{};
        client::SharedOffer file{}; ///< Never a candidate, because the good file is kept beside that.
        std::string lastFailure{};
        RecordVersion position{};
    };

    SystemWatch(const SystemWorld &world, Registry &registry, const Machine &machine, Script::Application application,
                client::Controller &controller, Disk &disk);

    /// Returns whether the Controller may have another plan. node: null if the instance reaches none.
    [[nodiscard]] bool poll(RegistryNode *node);
    /// Call it before each plan.
    void follow();
    /// Returns false if the disk is too full.
    [[nodiscard]] bool write(const client::SharedOffer &offer);

    /// Returns whether no timer is due until this time.
    [[nodiscard]] bool isIdleUntil(VirtualTime time) const;
    [[nodiscard]] client::Ledger &ledger() const { return m_ledger; }
    [[nodiscard]] const CandidateRule &rule() const { return m_rule; }

private:
    void readApplication(RegistryNode &node);
    void readPart(const Store &store);
    void offerCandidate();
    void askForPlace(RegistryNode *node);
    void keepMemory();
    [[nodiscard]] bool canWrite(const client::SharedOffer &offer) const;
    [[nodiscard]] bool isDiskFull() const { return m_world.now() < m_machine.diskFullUntil; }
    [[nodiscard]] bool hasHost() const { return !m_world.script.isJob(); }

    const SystemWorld &m_world;
    Registry &m_registry;
    const Machine &m_machine;
    const ResourcePath &m_path;
    client::Controller &m_controller;
    Disk &m_disk;
    client::Ledger &m_ledger;
    std::pair<const RegistryNode *, quint64> m_revision; ///< At the last read

    RecordPointer m_application;
    client::SharedOffer m_postponed; ///< The stored version, until the program has the one that the others run
    TurnPlace m_startPlace;

    CandidateRule m_rule;
    std::string m_meaning; ///< Of the last part
    std::optional<CandidateRule::Time> m_refreshedAt;
    RecordPointer m_rollout; ///< The last one that the rule has accepted
    client::SharedOffer m_candidate;

    client::Controller::Queue m_queue = client::Controller::Queue::None;
    VirtualTime m_asksAt = farAhead;
};

} // namespace nesoi::simulation
