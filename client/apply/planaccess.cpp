// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/planaccess.h"

#include "base/apipath.h"
#include "base/output.h"

#include <cstdlib>

namespace nesoi::client
{

namespace
{

/// Ends the sentence "The policy prod …". Returns an empty text if the policy allows the change.
std::string objectionOf(const ConfigValue &policy, const PlannedChange &change, const ApplyOptions &options)
{
    if (change.action == PlannedChange::Action::Delete)
        return "protects " + change.path + ". To delete it: nesoi delete " + change.path + " --emergency --reason TEXT";
    if (!options.rollout)
        return "protects " + change.path + ". To roll out this change, repeat the command with --rollout.";
    const std::string &bake = options.rollout->bake;
    const std::string minimum = numberMember(policy, "min_bake");
    if (std::strtod(bake.c_str(), nullptr) >= std::strtod(minimum.c_str(), nullptr))
        return {};
    return "needs a bake time of at least " + minimum + " s for " + change.path + ". Change `bake` in "
        + options.projectFile + ", or --bake.";
}

} // namespace

bool checkRightsForPlan(Nodes &nodes, const Plan &plan)
{
    const ConfigValue index = parseResponse(sendAndWait(nodes, commandRequest("GET", "/")).body);
    const ConfigValue *rules = index.at("token").find("allow");
    bool hasAll = true;
    for (const PlannedChange &change : plan.changes) {
        if (rules != nullptr && permissionOn(*rules, change.path) != "write") {
            log("The token " + index.at("token").at("name").text + " has no write permission on " + change.path + '.');
            hasAll = false;
        }
    }
    return hasAll;
}

bool checkPoliciesForPlan(Nodes &nodes, const Plan &plan, const ApplyOptions &options)
{
    using enum PlannedChange::Action;
    const bool checksReplacements = !options.rollout
        || (!options.environment.empty() && !options.rollout->bake.empty() && !options.rollout->isUrgent);
    EventLoop loop;
    bool allowsAll = true;
    for (const PlannedChange &change : plan.changes) {
        const bool isChecked = change.action == Delete || (change.action == Replace && checksReplacements);
        if (!isChecked || isSchemaPath(change.path) || nodes.isEmergency)
            continue;
        const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", change.path + "/policy"));
        if (response.status == 0 || isUnknownRoute(response)) // Compat(0.2.0): These nodes have no policies.
            break;
        const ConfigValue policy = parseResponse(response.body);
        const std::string objection = response.status == 200 ? objectionOf(policy, change, options) : "";
        if (!objection.empty()) {
            log("The policy " + stringMember(policy, "name") + ' ' + objection);
            allowsAll = false;
        }
    }
    return allowsAll;
}

} // namespace nesoi::client
