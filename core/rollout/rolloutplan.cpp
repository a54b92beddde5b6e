// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutplan.h"

#include "config/formats/format.h"
#include "config/text/names.h"
#include "config/values/secretreferences.h"
#include "resource/policy.h"
#include "resource/somenames.h"
#include "rollout/stepplanner.h"

#include <algorithm>
#include <map>
#include <span>

namespace nesoi
{

namespace
{

/// Finds out whether the patches in `for` hide a change from an instance.
class PatchedChange
{
public:
    PatchedChange(QByteArrayView base, QByteArrayView candidate)
        : m_cost(base.size() + candidate.size())
    {
        if (topLevelMember(candidate, "for") != "{")
            return;
        auto before = parseStrictJson(asStd(base));
        auto after = parseStrictJson(asStd(candidate));
        if (!before || !after || !before->find("config") || !after->find("config") || !after->find("for"))
            return;
        m_before = *before->find("config");
        m_after = *after->find("config");
        m_pinsBefore = secretPinsOf(*before);
        m_pinsAfter = secretPinsOf(*after);
        for (const ConfigValue &patch : after->find("for")->children)
            m_patches.emplace(patch.key, patch);
    }

    /// Returns true if the instance gets other values, or if it would take too long to find out.
    bool reaches(const std::vector<QByteArray> &labels, const QByteArray &host)
    {
        std::vector<std::string> keys = patchNames(labels, asStd(host));
        std::erase_if(keys, [this](const std::string &key) { return !m_patches.contains(key); });
        if (const auto known = m_results.find(keys); known != m_results.end())
            return known->second;
        m_budget -= m_cost * std::ssize(keys);
        if (m_patches.empty() || m_budget < 0)
            return true;
        return m_results[keys] = patched(m_before, m_pinsBefore, keys) != patched(m_after, m_pinsAfter, keys);
    }

private:
    /// Returns the values of an instance, followed by the versions of its secrets.
    [[nodiscard]] std::string patched(ConfigValue values, const SecretPins &pins,
                                      const std::vector<std::string> &keys) const
    {
        for (const std::string &key : keys)
            applyMergePatch(values, m_patches.at(key));
        std::string text = printCompact(values);
        for (const std::string &name : secretsReferredIn(values))
            text += ' ' + (pins.contains(name) ? pins.at(name) : "");
        return text;
    }

    const qint64 m_cost; ///< Of applying one patch, at most.
    qint64 m_budget = qint64(64) << 20;
    ConfigValue m_before;
    ConfigValue m_after;
    SecretPins m_pinsBefore;
    SecretPins m_pinsAfter;
    std::map<std::string, ConfigValue> m_patches;
    std::map<std::vector<std::string>, bool> m_results;
};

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
    Problem problem{409, "no-instances",
                    "Nothing was changed, because no instance " + what + " could try the change"
                        + (names.isEmpty() ? "" : " (" + names.toText() + ')')
                        + ": start one with `nesoi run --app NAME --srv SERVICE`, or "};
    if (policy && policy->forbidsUntested) {
        problem.detail
            += "write it with --emergency --reason TEXT. The policy \"" + policy->name + "\" forbids untested changes.";
        problem.subtype = "untested-forbidden";
    } else {
        problem.detail += policy ? "allow an untested change." : "write the change without a rollout.";
    }
    return problem;
}

} // namespace

Result<RolloutPlan, Problem> planRollout(const Store &store, const IsHostAlive &isAlive, const Record &base,
                                         const Document &candidate, const RolloutOptions &options)
{
    constexpr size_t maxWithoutPermission = 100; // Any token can add such hosts. They must not fill the record.
    size_t withoutPermission = 0;
    PatchedChange change(base.body(), candidate.text);
    const bool isRetry = options.retries && hasContentOf(base, candidate); // It changes the hosts that lack the base.
    std::vector<PlannedHost> hosts;
    StepPlanner planner(options);
    RolloutPlan plan;
    for (const RecordPointer &host : store.recordsMentioning(candidate.path, ResourceKind::Host)) {
        const std::optional<HostReport> report = HostReport::parse(*host, candidate.path);
        if (!report)
            continue;
        const ResourcePath path = host->path();
        if (!WriterCheck().passes(store, *host, path, candidate.path)) {
            if (++withoutPermission <= maxWithoutPermission)
                plan.skipped.push_back({path.text().toStdString(), HostCause::NoPermission});
            continue;
        }
        const WaveLabels::Site site = planner.addInstance(path, *report, isAlive(path));
        const auto cause = store.maintenanceOf(path) ? HostCause::Maintenance : causeToSkip(*report, isAlive(path));
        if (cause) {
            plan.skipped.push_back({path.text().toStdString(), *cause});
            continue;
        }
        if (options.maxUnavailable && !report->takesTurns)
            plan.oldClients.push_back(path.text());
        if (report->isUnproven)
            plan.unproven.push_back(path.text());
        hosts.push_back({.path = path,
                         .site = site,
                         .hasLabel = !options.label.isEmpty() && std::ranges::count(report->labels, options.label) > 0,
                         .isChanged = isRetry ? report->usedVersion != base.time.toUpdatedAt()
                                              : change.reaches(report->labels, path.name().toByteArray()),
                         .isMaster = isMaster(host->body())});
    }
    const PolicyPointer policy = store.policyOf(candidate.path);
    if (hosts.empty())
        return noInstances("of " + candidate.path.text(), plan.skipped, policy.get());
    if (!options.label.isEmpty() && std::ranges::none_of(hosts, &PlannedHost::hasLabel)) {
        Problem problem = noInstances("of " + candidate.path.text() + " with this label", plan.skipped, policy.get());
        problem.subtype = "no-label";
        return problem;
    }
    auto steps = planner.divide(hosts);
    if (!steps)
        return steps.error();
    plan.steps = *std::move(steps);
    plan.waves = planner.waves();
    return plan;
}

} // namespace nesoi
