// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/tokenrules.h"
#include "base/output.h"
#include "commands/common/update.h"
#include "commands/tokendocument.h"
#include "common/files/formats/configfile.h"
#include "common/values/secretreferences.h"
#include "net/clustertime.h"
#include "net/refusal.h"

#include <optional>
#include <utility>

namespace nesoi::client
{

namespace
{

/// isRetry: an earlier write, whose response was lost, may have removed the rules.
std::optional<Error> checkTokenToChange(const ConfigValue &token, const TokenRuleChanges &changes, bool isRetry)
{
    const std::string beginning = "The token " + changes.name;
    if (changes.name == "admin")
        return Error{"The administrator's token has no rules that you can change."};
    if (token.at("allow").type != ConfigValue::Type::Object)
        return Error{beginning + " does not exist. Create it with `nesoi token create`."};
    if (token.find("revoked") != nullptr) // A write would make it valid again.
        return Error{beginning + " is revoked. Delete it with `nesoi token revoke`, and create it again."};
    std::vector<std::string> unknown = changes.removedPaths;
    std::erase_if(unknown, [&token](const std::string &path) { return token.at("allow").find(path) != nullptr; });
    if (unknown.empty() || isRetry)
        return std::nullopt;
    return Error{beginning + " has no rule for " + listOf(unknown) + ", and is unchanged. To see its rules, use "
                 + "`nesoi get /tokens/" + changes.name + "`."};
}

} // namespace

int grantPinnedSecrets(CommonOptions &common, const std::vector<std::string> &applications, ConfigValue &token)
{
    ConfigValue allow = token.at("allow");
    std::vector<std::string> granted;
    EventLoop loop;
    for (const std::string &name : applications) {
        const HttpResponse response = sendAndWait(loop, common.nodes, comparisonRequest("/app/" + name));
        if (response.status != 200)
            return reportRefusal(response, common.printsJson,
                                 response.status == 404 ? "For --with-secrets, store the application first." : "");
        const ConfigValue application = parseResponse(response.body);
        const SecretPins pins = secretPinsOf(application);
        for (const std::string &secret : secretsReferredBy(application)) {
            if (pins.contains(secret) && allow.find("/secrets/" + secret) == nullptr) {
                allow.set("/secrets/" + secret, jsonString("read"));
                granted.push_back(secret);
            }
        }
    }
    log("--with-secrets adds " + (granted.empty() ? "no secret" : listOf(granted, granted.size()))
        + ". To add a later one, use `nesoi token set " + stringMember(token, "name")
        + " --allow /secrets/NAME=read`.");
    token.set("allow", std::move(allow));
    return Success;
}

int setTokenRules(CommonOptions &common, const TokenRuleChanges &changes)
{
    PermissionsByPath added;
    if (const std::optional<Error> problem = addRules(added, changes.rules))
        return logError(problem->text, WrongUsage);
    if (added.empty() && changes.removedPaths.empty() && changes.expires.empty())
        return logError("Name the rules to change, with --allow or --remove, or use --expires.", WrongUsage);
    std::optional<ConfigValue> expiry;
    if (!changes.expires.empty() && changes.expires != "never") {
        const std::optional<std::time_t> now = requestClusterTime(common.nodes);
        if (!now)
            return NoNode;
        const Result<ConfigValue, Error> time = makeExpiry(changes.expires, *now);
        if (!time)
            return logError(time.error().text, WrongUsage);
        expiry = *time;
    }
    bool isRetry = false;
    const auto change = [&](ConfigValue token) -> Result<ConfigValue, Error> {
        if (const std::optional<Error> problem = checkTokenToChange(token, changes, std::exchange(isRetry, true)))
            return *problem;
        ConfigValue allow = token.at("allow");
        for (const std::string &path : changes.removedPaths)
            allow.remove(path);
        for (const auto &[path, permission] : added)
            allow.set(path, jsonString(permission));
        token.set("allow", std::move(allow));
        if (expiry)
            token.set("expires", *expiry);
        else if (changes.expires == "never")
            token.remove("expires");
        return token;
    };
    const Result<ResourceUpdate, Error> update = updateResource(common.nodes, "/tokens/" + changes.name, change);
    return update ? reportUpdate(common, *update) : logError(update.error().text);
}

} // namespace nesoi::client
