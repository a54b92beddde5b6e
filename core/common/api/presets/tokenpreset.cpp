// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/presets/tokenpreset.h"

#include <cstddef>

namespace nesoi
{

namespace
{

/// Adds a rule for an application or a service, without its web-hooks. Their URLs may contain passwords. No rule can
/// hide the web-hooks below a prefix.
void grantWithoutWebHooks(PermissionsByPath &rules, const std::string &path, const std::string &permission)
{
    if (rules[path] != "write")
        rules[path] = permission;
    if (!path.ends_with('*'))
        rules[path + "/web-hooks"] = "none";
}

/// Adds what `nesoi run --srv SERVICE[/HOST]` needs. The rule for a host also covers its reports to rollouts.
void grantRegistration(PermissionsByPath &rules, const std::string &value, bool elects)
{
    const std::size_t slash = value.find('/');
    const std::string service = value.substr(0, slash);
    const std::string host = slash == std::string::npos ? "*" : value.substr(slash + 1);
    if (host == "*") {
        grantWithoutWebHooks(rules, "/srv/" + service, "write");
        return;
    }
    rules["/srv/" + value] = "write";
    if (host.ends_with('*')) // Compat(0.2.0): On these nodes, the prefix web* also covers the web-hooks.
        rules["/srv/" + service + "/web-hooks"] = "none";
    else
        rules["/srv/" + value + "/maintenance"] = "read";
    if (elects)
        grantWithoutWebHooks(rules, "/srv/" + service, "read");
}

} // namespace

std::vector<std::string> tokenRoles()
{
    return {"instance", "ci", "reader", "oncall", "prometheus"};
}

PermissionsByPath permissionsOf(const TokenPreset &preset)
{
    if (preset.role == "oncall") // Only a writer of /tokens can change policies.
        return {{"/", "write"}, {"/secrets", "store"}, {"/tokens", "read"}};
    PermissionsByPath rules;
    for (const std::string &application : preset.applications)
        grantWithoutWebHooks(rules, "/app/" + application, preset.role == "ci" ? "write" : "read");
    for (const std::string &service : preset.discoveredServices)
        grantWithoutWebHooks(rules, "/srv/" + service, "read");
    for (const std::string &service : preset.services) {
        if (preset.role == "instance")
            grantRegistration(rules, service, preset.elects);
        else
            grantWithoutWebHooks(rules, "/srv/" + service, "read");
    }
    if (preset.role == "reader" && rules.empty())
        return {{"/app", "read"}, {"/srv", "read"}};
    if (preset.role == "prometheus") {
        if (preset.services.empty())
            rules["/srv"] = "read";
        rules["/metrics"] = "read";
    }
    return rules;
}

} // namespace nesoi
