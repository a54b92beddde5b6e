// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/reviewwarnings.h"

#include "common/text/names.h"
#include "instances/countingservices.h"
#include "instances/instances.h"
#include "rollout/requests/reviews.h"
#include "rollout/requests/rolloutplan.h"
#include "rollout/requests/startrequest.h"
#include "secrets/pins.h"
#include "secrets/secretversion.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace nesoi
{

namespace
{

ApiWarning warningWithNames(WarningKind kind, const std::string &beginning, std::vector<std::string> names)
{
    const ApiWarning warning
        = ApiWarning::of(kind, beginning + listOf(names) + '.').with("count", jsonNumber(names.size()));
    names.resize(std::min(names.size(), maxListedNames));
    return warning.with("names", arrayOfTexts(names));
}

ApiWarnings warnOfDisabledHosts(const Store &store, const IsHostAlive &isAlive, const Record &proposal)
{
    const auto isDisabled = [&store](const Record &host) {
        return host.pathKind() == ResourceKind::Host && store.maintenanceOf(host.path());
    };
    const CountingServices counting(store, proposal.path().subject(), CountingServices::Purpose::Rollouts);
    std::vector<std::string> hosts;
    for (const Instance &instance : instancesOf(store, isAlive, proposal.path().subject(), {.filter = isDisabled})) {
        if (instance.runs() && counting.includesHost(instance.path))
            hosts.push_back(instance.path.text().toStdString());
    }
    if (hosts.empty())
        return {};
    return {warningWithNames("disabled-hosts",
                             "These instances are out of service, and get the change without trying it: ", hosts)};
}

/// Chooses the instances as the leader will, because a proposal that cannot start is lost with its approvals.
ApiWarnings warnOfFailingStart(const Store &store, const IsHostAlive &isAlive, const Record &record)
{
    const auto proposal = RolloutProposal::parse(record);
    const RecordPointer base = store.find(record.path().subject());
    if (!proposal || !base || proposal->base != base->version())
        return {};
    const auto options = RolloutOptions::parse(proposal->options);
    if (!options)
        return {};
    const auto problem = checkInstancesForRollout(store, isAlive, *base, proposal->candidate, *options);
    if (!problem || mayStoreUntested(*options, *problem))
        return {};
    return {ApiWarning::of("no-instances",
                           "No instance can try the change now, so it fails if it is approved. Wait until one is back.")
                .with("fails", jsonBoolean(true))};
}

/// Says who has stored the values, because no difference shows them.
ApiWarnings warnOfNewPins(const Store &store, const Record &proposal)
{
    const auto parsed = mentionsSecrets(proposal.body()) ? RolloutProposal::parse(proposal) : std::nullopt;
    const RecordPointer base = store.find(proposal.path().subject());
    if (!parsed || !base)
        return {};
    SecretPins present = secretPinsIn(base->body());
    std::map<std::string, std::vector<std::string>> secretsByClient;
    for (const auto &[name, id] : secretPinsIn(parsed->candidate.text)) {
        if (present[name] == id)
            continue;
        const auto version = findSecretVersion(store, name, id);
        secretsByClient[std::string(version ? asStd((*version)->client()) : "an unknown client")].push_back(name);
    }
    ApiWarnings warnings;
    for (const auto &[client, names] : secretsByClient)
        warnings.push_back(
            warningWithNames("new-pins",
                             "The change pins values that " + client + " has stored for these secrets: ", names)
                .with("by", client));
    return warnings;
}

bool mayReview(const Store &store, const Token &token, const ResourcePath &application)
{
    const PolicyPointer policy = store.policyOf(application);
    return token.rules.allows(Right::Write, application.text())
        || (policy && namesClient(policy->approvers, token.client(), token.person));
}

} // namespace

ApiWarnings warnReviewer(const NodeContext &node, const TokenPointer &access, const Record &proposal)
{
    if (proposalStateOf(proposal.body()) != ProposalState::Waiting)
        return {};
    const auto isAlive = [&node](const ResourcePath &host) { return node.liveness.isAlive(host); };
    ApiWarnings warnings = warnOfAuthor(node.store, proposal);
    if (!access || mayReview(node.store, *access, proposal.path().subject()))
        std::ranges::move(warnOfNewPins(node.store, proposal), std::back_inserter(warnings));
    std::ranges::move(warnOfFailingStart(node.store, isAlive, proposal), std::back_inserter(warnings));
    std::ranges::move(warnOfDisabledHosts(node.store, isAlive, proposal), std::back_inserter(warnings));
    std::ranges::move(warnOfLastInstances(node.store, isAlive, proposal), std::back_inserter(warnings));
    return warnings;
}

} // namespace nesoi
