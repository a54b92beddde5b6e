// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/rolloutplan.h"

#include "common/api/rollouts/rolloutrisks.h"
#include "instances/countingservices.h"
#include "instances/instances.h"
#include "resource/policy.h"
#include "resource/somenames.h"
#include "rollout/records/proposal.h"
#include "rollout/requests/patchedchange.h"
#include "rollout/requests/stepplanner.h"

#include <algorithm>
#include <map>
#include <span>

namespace nesoi
{

namespace
{

/// Returns nothing if the host can try a candidate.
std::optional<HostCause::Kind> causeToSkip(const HostReport &report, bool isAlive)
{
    if (!isAlive)
        return HostCause::Dead;
    if (report.support == HostReport::Support::TriesCandidates)
        return std::nullopt;
    return report.support == HostReport::Support::OldClient ? HostCause::OldClient : HostCause::NoReload;
}

Problem noInstances(const QByteArray &what, std::span<const RolloutHost> skipped, const Policy *policy)
{
    SomeNames<10> names;
    for (const RolloutHost &host : skipped)
        names.add(toByteArray((host.path + ' ').append(host.cause.row().predicate)));
    const bool hasExpired
        = std::ranges::any_of(skipped, [](const auto &host) { return host.cause == HostCause::Dead; });
    Problem problem{409, "no-instances",
                    "Nothing was changed, because no instance " + what + " could try the change"
                        + (names.isEmpty() ? "" : " (" + names.toText() + ')')
                        + (hasExpired ? ": see `nesoi instances` and bring one back, or "
                                      : ": start one with `nesoi run --app NAME --srv SERVICE`, or ")};
    if (policy && policy->forbidsUntested) {
        problem.detail
            += "write it with --emergency --reason TEXT. The policy \"" + policy->name + "\" forbids untested changes.";
        problem.subtype = "untested-forbidden";
    } else {
        problem.detail += policy ? "allow an untested change." : "write the change without a rollout.";
    }
    return problem;
}

/// Leaves out the hosts that a change of patches does not reach. Returns `no-instances` if none is left, or if a patch
/// must not stay untested.
std::optional<Problem> keepPatchedHosts(PatchedChange &change, std::vector<PlannedHost> &hosts, RolloutPlan &plan,
                                        const RolloutOptions &options, const Policy *policy)
{
    const auto isSpared = [paths = change.participants()](const QByteArray &host) { return !paths.contains(host); };
    std::erase_if(hosts, [&isSpared](const PlannedHost &host) { return isSpared(host.path.text()); });
    std::erase_if(plan.oldClients, isSpared);
    std::erase_if(plan.unproven, isSpared);
    plan.untestedPatches = change.untriedPatches();
    SomeNames<10> names;
    for (const QByteArray &name : plan.untestedPatches)
        names.add(toByteArray(abbreviate(name.toStdString())));
    if (hosts.empty() || (!names.isEmpty() && (!options.allowsUntested || (policy && policy->forbidsUntested))))
        return noInstances("with the patch for " + names.toText(), plan.skipped, policy);
    if (!options.label.isEmpty()) // The usual canaries may all be in other sites.
        std::ranges::min_element(hosts, {}, &PlannedHost::group)->hasLabel = true;
    return std::nullopt;
}

} // namespace

Result<RolloutPlan, Problem> planRollout(const Store &store, const IsHostAlive &isAlive, const Record &base,
                                         const Document &candidate, const RolloutOptions &options)
{
    constexpr size_t maxOutsiders = 100; // Any token can add such hosts. They must not fill the record.
    std::map<HostCause::Kind, std::vector<RolloutHost>> outsiders;
    const CountingServices counting(store, candidate.path, CountingServices::Purpose::Rollouts);
    PatchedChange change(base.body(), candidate.text);
    const bool isRetry = options.retries && hasContentOf(base, candidate); // It changes the hosts that lack the base.
    std::vector<PlannedHost> hosts;
    StepPlanner planner(options);
    RolloutPlan plan;
    for (const Instance &instance : instancesOf(store, isAlive, candidate.path)) {
        const std::optional<HostReport> &report = instance.use;
        if (!instance.host || !report)
            continue;
        const ResourcePath &path = instance.path;
        if (!instance.isTrusted || !counting.includesHost(path)) {
            const auto cause = instance.isTrusted ? HostCause::OtherService : HostCause::NoPermission;
            if (outsiders[cause].size() < maxOutsiders)
                outsiders[cause].push_back({path.text().toStdString(), cause});
            continue;
        }
        const WaveLabels::Site site = planner.addInstance(path, *report, instance.isAlive());
        const auto cause = instance.isOutOfService ? HostCause::Maintenance : causeToSkip(*report, instance.isAlive());
        if (cause) {
            if (!change.changesPatches() || change.reaches(*report, path))
                plan.skipped.push_back({path.text().toStdString(), *cause});
            continue;
        }
        if (options.maxUnavailable && !report->takesTurns)
            plan.oldClients.push_back(path.text());
        if (report->isUnproven)
            plan.unproven.push_back(path.text());
        hosts.push_back(
            {.path = path,
             .site = site,
             .hasLabel = !options.label.isEmpty() && std::ranges::count(report->labels, options.label) > 0,
             .isChanged = isRetry ? report->usedVersion != base.time.toUpdatedAt() : change.addInstance(*report, path),
             .isMaster = isMaster(instance.host->body()),
             .startTimeout = instance.startTimeout()});
    }
    for (const auto &[cause, skipped] : outsiders) // They come last, because a refusal names only the first few.
        plan.skipped.insert(plan.skipped.end(), skipped.begin(), skipped.end());
    const PolicyPointer policy = store.policyOf(candidate.path);
    if (hosts.empty())
        return noInstances("of " + candidate.path.text(), plan.skipped, policy.get());
    if (!options.label.isEmpty() && std::ranges::none_of(hosts, &PlannedHost::hasLabel)) {
        Problem problem = noInstances("of " + candidate.path.text() + " with this label", plan.skipped, policy.get());
        problem.subtype = "no-label";
        return problem;
    }
    if (auto problem
        = change.changesPatches() ? keepPatchedHosts(change, hosts, plan, options, policy.get()) : std::nullopt)
        return *std::move(problem);
    plan.startTimeout = std::ranges::max_element(hosts, {}, &PlannedHost::startTimeout)->startTimeout;
    auto steps = planner.divide(hosts);
    if (!steps)
        return steps.error();
    plan.steps = *std::move(steps);
    plan.waves = planner.waves();
    return plan;
}

std::vector<std::string> findLastInstances(const Store &store, const IsHostAlive &isAlive,
                                           const ResourcePath &application)
{
    const auto serves
        = [&](const RecordPointer &host) { return isAlive(host->path()) && !store.maintenanceOf(host->path()); };
    std::map<ResourcePath, std::vector<RecordPointer>> services;
    for (const RecordPointer &host : store.recordsMentioning(application, ResourceKind::Host)) {
        if (auto &hosts = services[host->path().collection()]; hosts.size() < 2 && serves(host))
            hosts.push_back(host);
    }
    const CountingServices counting(store, application, CountingServices::Purpose::Rollouts);
    std::vector<std::string> last;
    for (const auto &[service, hosts] : services) {
        if (hosts.size() == 1 && (store.policyOf(service) || store.policyOf(application)) && counting.includes(service)
            && WriterCheck().passes(store, *hosts.front(), hosts.front()->path(), application)
            && HostReport::parse(*hosts.front(), application)
            && std::ranges::count_if(store.members(service, {}).records, serves) == 1)
            last.emplace_back(asStd(hosts.front()->pathText()));
    }
    return last;
}

ApiWarnings warnOfLastInstances(const Store &store, const IsHostAlive &isAlive, const Record &proposal)
{
    const auto isThatWarning = [](const ConfigValue &warning) { return warning.at("kind").text == "last-instances"; };
    if (proposalStateOf(proposal.body()) != ProposalState::Waiting
        || std::ranges::any_of(entriesOf(proposal, "warnings"), isThatWarning))
        return {};
    RolloutRecord plan;
    plan.maxUnavailable.emplace();
    plan.lastInstances = findLastInstances(store, isAlive, proposal.path().subject());
    return warnOfPlan(plan);
}

} // namespace nesoi
