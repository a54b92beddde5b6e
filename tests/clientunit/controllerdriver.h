// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "offers.h"
#include "rules/controller.h"

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// Sends a Controller the events of one instance, step by step. Versions belong to the first application.
struct ControllerDriver {
    using Action = Controller::Action;

    explicit ControllerDriver(Controller::Options program, Ledger::Options application = {}, Ledger::Memory memory = {})
        : options(program)
        , controller(program)
        , ledger(addApplication(application, std::move(memory)))
    {
    }

    Ledger &addApplication(Ledger::Options application = {}, Ledger::Memory memory = {})
    {
        return *ledgers.emplace_back(&controller.addLedger(application, std::move(memory)));
    }
    /// Returns the next run of `nesoi`.
    [[nodiscard]] ControllerDriver nextRun() const { return ControllerDriver(options, {}, ledger.memory()); }

    void put(const std::string &version, const std::string &text)
    {
        ledger.store(makeOffer(Offer::Source::Application, version, text));
    }
    void rollOut(const std::string &version, const std::string &text, const std::string &base = "v1")
    {
        ledger.setRollout(base, makeOffer(Offer::Source::Rollout, version, text));
    }
    void rollBack(const std::string &base = "v1") { ledger.setRollout(base, nullptr); }
    void findLocalCopy(const std::string &text = "local")
    {
        ledger.useLocalCopy(makeOffer(Offer::Source::File, "", text));
    }
    void passVerification() { ledger.verified(std::nullopt); }
    void failVerification(HostCause::Kind cause = HostCause::Verify) { ledger.verified(RefusedVersion{cause, ""}); }

    Controller::Plan plan()
    {
        if (controller.program() == Controller::Program::Restarting)
            controller.readyToRestart();
        controller.advanceTo(now);
        const Controller::Plan first = controller.plan(Controller::Files::Current, {}, now);
        return first.action != Action::Wait ? first : controller.plan(Controller::Files::Current, {}, now);
    }
    void write(const Controller::Plan &next)
    {
        for (std::size_t i = 0; i < ledgers.size(); ++i)
            controller.written(*ledgers[i], next.versions[i], now);
    }
    void failWrite()
    {
        const Controller::Plan next = plan();
        ledger.writeFailed();
        controller.writeFailed(next, now);
    }
    /// Carries out all actions that are due. A reload command keeps running.
    void act()
    {
        for (Controller::Plan next = plan(); next.action != Action::Wait; next = plan()) {
            if (next.action == Action::Prepare || next.action == Action::Write) {
                write(next);
            } else if (next.action == Action::Start) {
                controller.started(false, now);
                controller.beginChecks(true, now);
            } else if (next.action == Action::Announce) {
                controller.isReloading() ? controller.reloadStarted(now) : controller.loaded(now);
            }
        }
    }
    void deliver(const std::string &version, const std::string &text)
    {
        put(version, text);
        act();
    }
    void wait(Controller::Duration time)
    {
        now += time;
        act();
    }
    void passReload()
    {
        controller.reloadSucceeded(now);
        act();
    }
    Controller::ReloadFailure failReload()
    {
        const Controller::ReloadFailure result = controller.reloadFailed({HostCause::Reload, ""}, true, now);
        act();
        return result;
    }
    void check(bool isHealthy) { controller.checked(isHealthy, now); }
    /// Lets the health check fail until that has an effect, if it has any.
    void failChecks()
    {
        check(false);
        check(false);
        now += *options.ttl;
        controller.advanceTo(now);
    }
    /// Returns whether the program is to be started again.
    bool crash()
    {
        controller.exited({HostCause::Exit, ""}, now);
        return controller.program() == Controller::Program::Restarting;
    }

    /// Returns the file of a version, or "none".
    static std::string textOf(const SharedOffer &offer) { return offer ? offer->configuration.bytes : "none"; }
    [[nodiscard]] std::string wanted() const { return textOf(ledger.wanted()); }
    [[nodiscard]] std::string good() const { return textOf(ledger.good()); }
    [[nodiscard]] std::string refused() const
    {
        const std::optional<RefusedVersion> refusal = ledger.refusal();
        return refusal ? refusal->version + ' ' + refusal->cause.name() : "none";
    }
    /// Returns the file that needs its first verification.
    [[nodiscard]] std::string toVerify() const { return textOf(isRejected() ? nullptr : ledger.toVerify()); }
    /// Returns the refused file that another verification may accept.
    [[nodiscard]] std::string toVerifyAgain() const { return textOf(isRejected() ? ledger.toVerify() : nullptr); }
    [[nodiscard]] bool isRejected() const
    {
        return ledger.toVerify() && ledger.refusal() && ledger.refusal()->version == ledger.toVerify()->version();
    }

    Controller::Options options;
    Controller controller;
    std::vector<Ledger *> ledgers;
    Ledger &ledger;
    Controller::Time now{std::chrono::hours(1)};
};

} // namespace nesoi::client
