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

/// The instances of an application, divided into those that can try a candidate and those that cannot.
class CandidateHosts
{
public:
    /// The arguments must outlive it. planner: gets each instance that counts. If it is null, this object keeps only
    /// one host of each kind, which is enough for check().
    CandidateHosts(const Store &store, const IsHostAlive &isAlive, const Record &base, const Document &candidate,
                   const RolloutOptions &options, StepPlanner *planner);

    /// Leaves out the hosts that a change of patches does not reach. Returns `no-instances` if none is left, or if a
    /// patch must not stay untested.
    [[nodiscard]] std::optional<Problem> check();

    std::vector<PlannedHost> hosts;
    std::vector<RolloutHost> skipped;
    std::vector<QByteArray> untestedPatches;

private:
    void add(const Instance &instance);
    [[nodiscard]] std::optional<Problem> keepPatchedHosts();

    const Record &m_base;
    const RolloutOptions &m_options;
    const PolicyPointer m_policy;
    const bool m_isRetry; ///< It changes the hosts that lack the base.
    StepPlanner *m_planner;
    PatchedChange m_change;
};

CandidateHosts::CandidateHosts(const Store &store, const IsHostAlive &isAlive, const Record &base,
                               const Document &candidate, const RolloutOptions &options, StepPlanner *planner)
    : m_base(base)
    , m_options(options)
    , m_policy(store.policyOf(candidate.path))
    , m_isRetry(options.retries && hasContentOf(base, candidate))
    , m_planner(planner)
    , m_change(base.body(), candidate.text)
{
    constexpr size_t maxOutsiders = 100; // Any token can add such hosts. They must not fill the record.
    std::map<HostCause::Kind, std::vector<RolloutHost>> outsiders;
    const CountingServices counting(store, candidate.path, CountingServices::Purpose::Rollouts);
    for (const Instance &instance : instancesOf(store, isAlive, candidate.path)) {
        if (!instance.host || !instance.use)
            continue;
        const auto cause = instance.isTrusted ? HostCause::OtherService : HostCause::NoPermission;
        if (instance.isTrusted && counting.includesHost(instance.path))
            add(instance);
        else if (outsiders[cause].size() < maxOutsiders)
            outsiders[cause].push_back({instance.path.text().toStdString(), cause});
    }
    for (const auto &[cause, others] : outsiders) // They come last, because a refusal names only the first few.
        skipped.insert(skipped.end(), others.begin(), others.end());
}

void CandidateHosts::add(const Instance &instance)
{
    const HostReport &report = *instance.use;
    const WaveLabels::Site site = m_planner ? m_planner->addInstance(instance) : WaveLabels::Site();
    if (const auto cause = instance.isOutOfService ? HostCause::Maintenance : causeToSkip(report, instance.isAlive())) {
        if (m_planner && (!m_change.changesPatches() || m_change.reaches(instance)))
            skipped.push_back({instance.path.text().toStdString(), *cause});
        return;
    }
    const PatchedChange::Effect effect = m_isRetry ? PatchedChange::Effect() : m_change.addInstance(instance);
    PlannedHost host{.path = instance.path,
                     .site = site,
                     .hasLabel
                     = !m_options.label.isEmpty() && std::ranges::count(instance.labels(), asStd(m_options.label)) > 0,
                     .isChanged = m_isRetry ? report.usedVersion != m_base.time.toUpdatedAt() : effect.isReached,
                     .isMaster = isMaster(instance.host->body()),
                     .isReached = effect.isReached,
                     .isOwner = effect.isOwner,
                     .isOldClient = m_options.maxUnavailable && !report.takesTurns,
                     .isUnproven = report.isUnproven,
                     .startTimeout = instance.startTimeout()};
    const auto kindOf = [](const PlannedHost &one) { return std::tuple(one.hasLabel, one.isReached, one.isOwner); };
    if (m_planner || std::ranges::count(hosts, kindOf(host), kindOf) == 0)
        hosts.push_back(std::move(host));
}

std::optional<Problem> CandidateHosts::check()
{
    const QByteArray application = m_base.pathText().toByteArray();
    if (hosts.empty())
        return noInstances("of " + application, skipped, m_policy.get());
    if (!m_options.label.isEmpty() && std::ranges::none_of(hosts, &PlannedHost::hasLabel)) {
        Problem problem = noInstances("of " + application + " with this label", skipped, m_policy.get());
        problem.subtype = "no-label";
        return problem;
    }
    return m_change.changesPatches() ? keepPatchedHosts() : std::nullopt;
}

std::optional<Problem> CandidateHosts::keepPatchedHosts()
{
    const auto takesPart = m_change.isTriedByOwners() ? &PlannedHost::isOwner : &PlannedHost::isReached;
    std::erase_if(hosts, [takesPart](const PlannedHost &host) { return !(host.*takesPart); });
    untestedPatches = m_change.untriedPatches();
    SomeNames<10> names;
    for (const QByteArray &name : untestedPatches)
        names.add(toByteArray(abbreviate(name.toStdString())));
    if (hosts.empty() || (!names.isEmpty() && (!m_options.allowsUntested || (m_policy && m_policy->forbidsUntested))))
        return noInstances("with the patch for " + names.toText(), skipped, m_policy.get());
    if (!m_options.label.isEmpty()) // The usual canaries may all be in other sites.
        std::ranges::min_element(hosts, {}, &PlannedHost::group)->hasLabel = true;
    return std::nullopt;
}

} // namespace

Result<RolloutPlan, Problem> planRollout(const Store &store, const IsHostAlive &isAlive, const Record &base,
                                         const Document &candidate, const RolloutOptions &options)
{
    StepPlanner planner(options);
    CandidateHosts found(store, isAlive, base, candidate, options, &planner);
    if (auto problem = found.check())
        return *std::move(problem);
    RolloutPlan plan;
    plan.skipped = std::move(found.skipped);
    plan.untestedPatches = std::move(found.untestedPatches);
    for (const PlannedHost &host : found.hosts) {
        if (host.isOldClient)
            plan.oldClients.push_back(host.path.text());
        if (host.isUnproven)
            plan.unproven.push_back(host.path.text());
        plan.startTimeout = std::max(plan.startTimeout, host.startTimeout);
    }
    auto steps = planner.divide(std::move(found.hosts));
    if (!steps)
        return steps.error();
    plan.steps = *std::move(steps);
    plan.waves = planner.waves();
    return plan;
}

std::optional<Problem> checkInstancesForRollout(const Store &store, const IsHostAlive &isAlive, const Record &base,
                                                const Document &candidate, const RolloutOptions &options)
{
    return CandidateHosts(store, isAlive, base, candidate, options, nullptr).check();
}

std::vector<std::string> findLastInstances(const Store &store, const IsHostAlive &isAlive,
                                           const ResourcePath &application)
{
    const auto serves = [&](const Record &host) {
        return host.pathKind() == ResourceKind::Host && isAlive(host.path()) && !store.maintenanceOf(host.path());
    };
    const auto servesAlone = [&](const ResourcePath &service) {
        int count = 0;
        for (RecordQueue rest = store.allMembers(service).first; !rest.isEmpty() && count < 2;)
            count += serves(*rest.takeFirst()) ? 1 : 0;
        return count == 1;
    };
    const CountingServices counting(store, application, CountingServices::Purpose::Rollouts);
    std::vector<std::string> last;
    std::optional<ResourcePath> service;
    InstanceHosts hosts(store, application, serves);
    while (const std::optional<ResourcePath> path = hosts.takeNext()) {
        if (std::exchange(service, path->collection()) == path->collection())
            continue;
        const RecordPointer host = store.find(*path);
        if (host && (store.policyOf(*service) || store.policyOf(application)) && counting.includes(*service)
            && WriterCheck().passes(store, *host, *path, application) && HostReport::parse(*host, application)
            && servesAlone(*service))
            last.emplace_back(asStd(path->text()));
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
