// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rules/lastaction.h"
#include "rules/reportrule.h"
#include "system/model/registry.h"

#include <array>
#include <optional>
#include <string>

namespace nesoi::simulation
{

/// Writes the host of one process and its reports, as Registration, HealthReporter and RolloutReporter do. For a
/// job, it writes nothing.
class SystemHost
{
public:
    struct Notes {
        struct Application {
            std::string used{};
            std::optional<RefusedVersion> refusal{};
            bool refusesRollout = false;
            std::optional<LateState> late{};
            std::optional<TurnReport> turn{};

            bool operator==(const Application &) const = default;
        };
        std::array<Application, Script::applications.size()> applications{};
        std::optional<DoubtState> doubt{};
        std::string awaitsHostsSince{};
        std::optional<std::chrono::seconds> restartLimit{};
        bool isTrial = false;

        bool operator==(const Notes &) const = default;
    };

    SystemHost(const SystemWorld &world, Registry &registry, Machine &machine);

    void setNotes(Notes notes);
    void setAction(std::optional<client::LastAction> action);
    [[nodiscard]] bool hasAction() const { return m_action.has_value(); }
    void enter(InstanceState state);
    void expectStart(client::ReportRule::Duration limit) { m_rule.expectStart(limit, m_world.steadyNow()); }
    void stopUnasked() { m_rule.stopUnasked("Simulated", m_world.steadyNow()); }
    /// The process was told to stop. rollout: the one that must learn of this, or an empty string.
    void noteStop(Script::Application application, const std::string &rollout);
    /// Sends a heartbeat after a success.
    void checked(bool isHealthy);
    void remove();
    /// See Registration::letExpire().
    [[nodiscard]] std::optional<VirtualTime> letExpire();
    /// Sends the reports that are due.
    void sendReports();

    [[nodiscard]] const Notes &notes() const { return m_notes; }
    [[nodiscard]] bool awaitsFirstSuccess() const { return !m_mayBeRegistered || m_isLeftToExpire; }

private:
    struct Health {
        InstanceState state = InstanceState::Waiting;
        bool isInterrupted = false;
        std::optional<client::LastAction> action{};
        Notes notes{};

        bool operator==(const Health &) const = default;
    };

    [[nodiscard]] ConfigValue attributes() const;
    [[nodiscard]] Document hostDocument() const;
    void sendHealth(RegistryNode &node, const client::ReportRule::Report &report);
    void sendRolloutReport(RegistryNode &node);
    void logRefusals(const Notes &notes) const;

    const SystemWorld &m_world;
    Registry &m_registry;
    Machine &m_machine;
    const VirtualTime m_startedAt = m_world.now();
    client::ReportRule m_rule;
    Notes m_notes;
    std::optional<client::LastAction> m_action;
    std::optional<Document> m_document; ///< Of the host, until the notes change
    bool m_mayBeRegistered = false;
    bool m_isLeftToExpire = false;
    bool m_hasFloor = false;
    std::array<std::string, Script::applications.size()> m_rolloutsAtStop;
    bool m_owesRolloutReport = false;
    VirtualTime m_expiresAt = 0;
    std::optional<Health> m_sent;
    VirtualTime m_sentAt = longAgo;
    VirtualTime m_failurePause = 0;
};

} // namespace nesoi::simulation
