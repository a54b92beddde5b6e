// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutrisks.h"
#include "common/text/names.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace nesoi
{

std::vector<OptionRisk> findOptionRisks(const std::vector<ConfigValue> &options)
{
    using enum OptionRisk::Kind;
    std::vector<OptionRisk> risks;
    const bool hasLabel = std::ranges::count(options, "label", &ConfigValue::key) > 0;
    for (const ConfigValue &option : options) {
        const std::string value = option.text.substr(0, option.text.find(','));
        const double number = std::strtod(value.c_str(), nullptr);
        if (option.key == "allow_untested" && value == "true")
            risks.push_back({Untested, value});
        else if (option.key == "label")
            risks.push_back({Label, option.text});
        else if (option.key == "steps" && !hasLabel && value != "1")
            risks.push_back({FirstStep, value});
        else if (option.key == "bake" && number < 30)
            risks.push_back({ShortBake, value});
        else if (option.key == "max_unavailable" && number > (value.ends_with('%') ? 25 : 1))
            risks.push_back({Unavailable, value});
        else if (option.key == "tolerate" && number > 0)
            risks.push_back({Failures, value});
        else if (option.key == "tolerate_sites" && number > 0)
            risks.push_back({LostSites, value});
    }
    return risks;
}

std::string describeRisk(const OptionRisk &risk)
{
    using enum OptionRisk::Kind;
    const std::string instances = risk.value == "100%" ? "all instances" : risk.value + " of the instances";
    switch (risk.kind) {
    case Label:
        return "The first step changes all instances with the label " + risk.value + ", instead of one canary.";
    case FirstStep:
        return "The first step changes " + instances + ", instead of one canary.";
    case ShortBake:
        return "Each step is watched for only " + risk.value + " s, instead of the usual 30 s.";
    case Unavailable:
        return "In each service, " + instances + " may be unavailable at the same time.";
    case Failures:
        return "After the first step, " + instances + " may fail without a rollback.";
    case LostSites:
        return "The rollout may leave out " + risk.value + " of the sites if they fall silent.";
    case Untested:
        break;
    }
    return "If no instance can try the change, it is stored untested, like a direct write.";
}

ApiWarnings warnOfPlan(const RolloutRecord &rollout)
{
    const std::set<std::string> services = rollout.services();
    std::set<std::string> skipped;
    for (const RolloutHost &host : rollout.skipped) {
        if (!host.cause.isOfOutsider())
            skipped.insert(host.path.substr(0, host.path.rfind('/')));
    }
    for (const std::vector<std::string> &hosts : rollout.steps) {
        for (const std::string &host : hosts)
            skipped.erase(host.substr(0, host.rfind('/')));
    }
    const std::string prefix = services.size() == 1 ? *services.begin() + '/' : ""; // Sentences leave it out.
    ApiWarnings warnings;
    const auto add = [&](WarningKind kind, const char *before, std::vector<std::string> names, const char *after) {
        std::vector<std::string> shown = names;
        for (std::string &name : shown)
            name.erase(0, name.starts_with(prefix) ? prefix.size() : 0);
        names.resize(std::min(names.size(), maxListedNames));
        if (!names.empty())
            warnings.push_back(ApiWarning::of(kind, before + listOf(shown) + after)
                                   .with("names", arrayOfTexts(names))
                                   .with("count", jsonNumber(shown.size())));
    };
    add("skipped-services", "The rollout skips all instances of ", {skipped.begin(), skipped.end()},
        ". They get the change untested when it is promoted.");
    // Compat(0.2.0): Its nodes give no turns, and its instances take none.
    if (!rollout.maxUnavailable)
        warnings.push_back(
            ApiWarning::of("old-nodes",
                           "A node runs an older release, so the rollout uses the old rules: the instances of a step "
                           "change at once, and so do all instances in a rollback. Upgrade nesoid on all nodes."));
    add("old-clients",
        "Instances with nesoi 0.2.0 change with their whole step, and roll back at once. Upgrade nesoi on ",
        rollout.oldClients, ".");
    add("empty-sites", "No live instance is in the site ", rollout.waves.unusedLabels,
        ". Check --waves, and --label of nesoi run. A site that is cut off gets the change when it is back.");
    // Compat(0.3.0): Its instances take no turns as latecomers.
    add("old-latecomers",
        "Instances with nesoi 0.3.0 or older change together if they miss the promotion. Upgrade nesoi on ",
        rollout.waves.oldClients, ".");
    add("unproven-reload", "", rollout.unproven,
        " cannot show that the program has loaded the file, and may pass without trying it. Give nesoi run a health "
        "check that fails after a rejected reload, with --check-proves-reload. Or use --on-change restart, or without "
        "a program, --restart and any health check.");
    add("last-instances", "No other instance serves besides ", rollout.lastInstances,
        ". If it restarts for this change, or fails with it, its service is interrupted.");
    add("untested-patches", "no instance can try the patch for ", rollout.untestedPatches,
        ", so it will be stored untested.");
    return warnings;
}

} // namespace nesoi
