// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/tokendocument.h"
#include "commands/common/options.h"
#include "common/text/duration.h"
#include "common/text/encoding.h"
#include "common/text/names.h"
#include "net/credentials.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <limits>
#include <map>
#include <optional>
#include <utility>

namespace nesoi::client
{

namespace
{

bool isNameOrPrefix(const std::string &text)
{
    return text == "*" || isName(text.substr(0, text.size() - (text.ends_with('*') ? 1 : 0)));
}

/// Returns whether a text is SERVICE or SERVICE/HOST, where HOST can also be a prefix or have a claim.
bool isPlaceOfInstance(const std::string &text)
{
    const std::size_t slash = text.find('/');
    const std::string host = slash == std::string::npos ? "*" : text.substr(slash + 1);
    return isName(text.substr(0, slash)) && host != "web-hooks" && (isNameOrPrefix(host) || host.contains('{'));
}

std::optional<Error> checkPresetNames(const TokenPreset &preset, bool readsSecrets)
{
    for (const std::string &application : preset.applications) {
        if (!isNameOrPrefix(application))
            return wrongValue("--app needs a name or a prefix, such as shop or shop-*", application);
        if (readsSecrets && !isName(application))
            return wrongValue("--with-secrets needs the full name of each application in --app", application);
    }
    const bool isInstance = preset.role == "instance";
    for (const std::string &service : isInstance ? preset.discoveredServices : preset.services) {
        if (!isNameOrPrefix(service))
            return wrongValue("A service to read must be a name or a prefix, such as shop or shop-*", service);
    }
    const auto wrong = std::ranges::find_if_not(preset.services, isPlaceOfInstance);
    if (isInstance && wrong != preset.services.end())
        return wrongValue("--srv needs a service and perhaps a host, such as shop, shop/web1 or shop/{CLAIM}", *wrong);
    return std::nullopt;
}

std::optional<Error> checkPreset(const TokenPreset &preset, bool readsSecrets)
{
    const std::string &role = preset.role;
    const bool hasNames
        = !preset.applications.empty() || !preset.services.empty() || !preset.discoveredServices.empty();
    if (std::ranges::count(tokenRoles(), role) == 0)
        return wrongValue("--preset must be instance, ci, reader, oncall or prometheus", role);
    if (role == "oncall" && hasNames)
        return Error{"--preset oncall covers all applications and services. To limit it, use --allow."};
    if (role == "prometheus" && !preset.applications.empty())
        return Error{"--preset prometheus reads no applications. To limit what it discovers, use --srv."};
    if (role != "instance" && (preset.elects || !preset.discoveredServices.empty()))
        return Error{"--elect and --discover need --preset instance. Here, --srv names the services to read."};
    if (role != "instance" && readsSecrets)
        return Error{"--with-secrets needs --preset instance. To read or write a reference, a token needs no secret."};
    if (role == "ci" && preset.applications.empty())
        return Error{"--preset ci needs the applications that the job changes, such as --app shop."};
    if (role == "instance" && !hasNames)
        return Error{"--preset instance needs the --app and --srv of the instance, such as --app shop --srv shop."};
    return checkPresetNames(preset, readsSecrets);
}

Result<ConfigValue, Error> makeAllow(const TokenArguments &arguments)
{
    PermissionsByPath rules;
    if (!arguments.preset.role.empty()) {
        if (std::optional<Error> problem = checkPreset(arguments.preset, arguments.readsSecrets))
            return *problem;
        rules = permissionsOf(arguments.preset);
    }
    if (std::optional<Error> problem = addRules(rules, arguments.rules))
        return *problem;
    if (rules.empty())
        return Error{"Give the token permissions, with --preset or --allow."};
    JsonMembers allow;
    for (const auto &[path, permission] : rules) {
        if (arguments.issuer.empty() && path.contains('{'))
            return Error{"The rule for " + path + " uses a claim, so the token needs --issuer."};
        allow[path] = jsonString(permission);
    }
    return jsonObject(allow);
}

Result<ConfigValue, Error> makeQuota(const std::string &text)
{
    const std::size_t unit = std::string_view("KMG").find(static_cast<char>(std::toupper(text.back() & 0x7f)));
    const bool hasUnit = unit != std::string_view::npos;
    const std::size_t shift = hasUnit ? 10 * (unit + 1) : 0;
    const char *end = text.data() + text.size() - (hasUnit ? 1 : 0);
    std::int64_t number = 0;
    if (std::from_chars(text.data(), end, number).ptr != end || number <= 0
        || number > std::numeric_limits<std::int64_t>::max() >> shift)
        return wrongValue("--quota needs a number of bytes above 0, such as 65536, 500K, 10M or 1G", text);
    return ConfigValue{ConfigValue::Type::Number, std::to_string(number << shift)};
}

Result<ConfigValue, Error> makeClaims(const std::vector<std::string> &assignments)
{
    JsonMembers claims;
    for (const std::string &assignment : assignments) {
        const std::size_t sign = assignment.find('=');
        if (sign == 0 || sign == std::string::npos || sign + 1 == assignment.size())
            return wrongValue("--claim needs a name and a value, such as groups=ops", assignment);
        const std::string value = assignment.substr(sign + 1);
        ConfigValue &values = claims[assignment.substr(0, sign)];
        values.type = ConfigValue::Type::Array;
        values.children.push_back(jsonString(value));
        if (value == "true" || value == "false") // Some issuers send a string, and others a boolean.
            values.children.push_back(jsonBoolean(value == "true"));
    }
    if (claims.empty())
        return Error{"--issuer needs at least one --claim. Otherwise all users of the issuer could sign in."};
    for (auto &[name, values] : claims) {
        if (values.children.size() == 1)
            values = ConfigValue(values.children.front());
    }
    return jsonObject(claims);
}

Result<ConfigValue, Error> makeTrust(const TokenArguments &arguments)
{
    const Result<ConfigValue, Error> claims = makeClaims(arguments.claims);
    if (!claims)
        return claims.error();
    JsonMembers trust{{"issuer", jsonString(arguments.issuer)},
                      {"audience", jsonString(arguments.audience.empty() ? "nesoi" : arguments.audience)},
                      {"claims", *claims}};
    if (!arguments.subjectClaim.empty())
        trust["subject"] = jsonString(arguments.subjectClaim);
    if (!arguments.issuerCertificates.empty()) {
        CredentialFile file;
        if (const std::optional<Error> problem = file.open(arguments.issuerCertificates))
            return Error{"--issuer-ca: " + problem->text};
        if (file.text().contains("PRIVATE KEY"))
            return Error{"--issuer-ca: " + arguments.issuerCertificates + " has a private key. Use only certificates."};
        trust["ca"] = jsonString(file.text());
    }
    if (!arguments.keys.empty()) {
        const Result<std::string, Error> bytes = readFile(arguments.keys, 1U << 20U);
        if (!bytes)
            return Error{"--jwks: " + bytes.error().text};
        trust["keys"] = parseResponse(normalizeUnicode(*bytes));
        if (trust["keys"].find("keys") == nullptr)
            return Error{"--jwks: " + arguments.keys + " must have a JWK set, which is JSON with the field `keys`."};
    }
    return jsonObject(trust);
}

} // namespace

std::optional<Error> addRules(PermissionsByPath &rules, const std::vector<std::string> &texts)
{
    for (const std::string &rule : texts) {
        const std::size_t sign = rule.rfind('=');
        const std::string permission = rule.substr(sign + 1);
        const bool isKnown = permission == "read" || permission == "write" || permission == "none"
            || (permission == "store" && rule.starts_with("/secrets"));
        if (!rule.starts_with('/') || !isKnown)
            return wrongValue(
                "--allow needs a path and read, write or none, such as /app/shop=read, or store for a secret", rule);
        rules[rule.substr(0, sign)] = permission;
    }
    return std::nullopt;
}

Result<ConfigValue, Error> makeExpiry(const std::string &text, std::time_t now)
{
    const std::chrono::milliseconds lifetime = parseDuration(text).value_or(std::chrono::milliseconds());
    const std::time_t end = now + std::chrono::ceil<std::chrono::seconds>(lifetime).count();
    std::tm fields{};
    std::array<char, 64> formatted{};
    std::strftime(formatted.data(), formatted.size(), "%Y-%m-%d %H:%M:%S", gmtime_r(&end, &fields));
    if (lifetime.count() > 0)
        return jsonString(formatted.data());
    const std::string time = text.contains(' ') ? text : text + " 00:00:00";
    if (fnmatch("[0-9]*-*-* *:*:*", time.c_str(), 0) != 0 || time <= formatted.data())
        return wrongValue("--expires needs a duration such as 90d, or a future time in UTC as YYYY-MM-DD [HH:MM:SS]",
                          text);
    return jsonString(time);
}

Result<ConfigValue, Error> makeTokenDocument(const TokenArguments &arguments, std::time_t now)
{
    std::map<std::string, Result<ConfigValue, Error>> parts{{"allow", makeAllow(arguments)}};
    if (!arguments.expires.empty())
        parts.emplace("expires", makeExpiry(arguments.expires, now));
    if (!arguments.quota.empty())
        parts.emplace("quota", makeQuota(arguments.quota));
    if (!arguments.issuer.empty())
        parts.emplace("trust", makeTrust(arguments));
    JsonMembers document{{"name", jsonString(arguments.name)}};
    for (const auto &[name, part] : parts) {
        if (!part)
            return part.error();
        document[name] = *part;
    }
    return jsonObject(document);
}

} // namespace nesoi::client
