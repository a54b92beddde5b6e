// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/lastaction.h"

namespace nesoi::client
{

namespace
{

/// Returns nothing if the program keeps its content.
std::optional<InstanceAction> actionFor(const Ledger &ledger)
{
    using enum InstanceAction;
    const SharedOffer wanted = ledger.wanted();
    if (!ledger.wantsOtherContent())
        return std::nullopt;
    if (ledger.restored() && ledger.restored()->offer == wanted)
        return Retry;
    if (ledger.isFallingBack())
        return Fallback;
    if (!wanted->isCandidate())
        return wanted->version() < ledger.usedVersion() ? Rollback : Change;
    if (wanted->version() > ledger.storedVersion() || ledger.turn().reason() == TurnReason::Waves)
        return Rollout;
    return ledger.wasStoppedFailing() ? Retry : Change;
}

} // namespace

bool LastAction::wouldHide(const std::optional<LastAction> &earlier) const
{
    return cause == InstanceAction::Hosts && earlier && earlier->cause == InstanceAction::Retry;
}

ConfigValue LastAction::toJson() const
{
    ConfigValue object{ConfigValue::Type::Object};
    if (!application.empty())
        object.set("application", ConfigValue::string(application));
    object.set("cause", ConfigValue::string(std::string(instanceActionNames.at(static_cast<std::size_t>(cause)))));
    object.set("restart", jsonBoolean(isRestart));
    return object;
}

std::optional<LastAction> nextAction(const Controller &controller, const LedgersByPath &ledgers, bool hasTemplates,
                                     bool isRestart)
{
    LastAction first{InstanceAction::Hosts, {}, isRestart};
    for (const auto &[path, ledger] : ledgers) {
        if (const auto cause = actionFor(*ledger); cause && *cause < first.cause)
            first = {*cause, path, isRestart};
    }
    // Otherwise the files are from an earlier run, or the program has exited on its signal.
    const bool mayHaveNewHosts = hasTemplates && controller.isRunning() && !controller.isLoaded();
    return first.application.empty() && !mayHaveNewHosts ? std::nullopt : std::optional(first);
}

} // namespace nesoi::client
