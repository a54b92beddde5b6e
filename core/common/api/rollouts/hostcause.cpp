// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/hostcause.h"

#include "common/api/problems/oldsentences.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace nesoi
{

namespace
{

/// In the order of the kinds. A subcause follows its cause.
constexpr auto hostCauses = [] {
    using enum HostCause::Kind;
    using enum HostCause::Group;
    return std::to_array<HostCause::Row>({
        {Other, FailedHost, "", "has not become healthy"},
        {Verify, FailedHost, "verify", "has refused the file", "its --verify command refuses the change"},
        {Exit, FailedHost, "exit", "has exited", "its program has exited since the change"},
        {Check, FailedHost, "check", "is failing its health check", "its health check has failed since the change"},
        {Write, FailedHost, "write", "cannot write the file", "it cannot write the new file"},
        {Template, FailedHost, "template", "has not become healthy", "its template cannot be rendered with the change"},
        {Secret, FailedHost, "secret", "cannot use a secret", "it cannot deliver a secret"},
        {Patch, FailedHost, "patch", "cannot apply its patches", "its patches cannot be applied together"},
        {Reload, FailedHost, "reload", "has failed to reload", "its reload or restart has failed with the change"},
        {Expired, FailedHost, "expired", "has expired", "it has expired since the change"},
        {Silent, FailedHost, "silent", "has not become healthy"},
        {Restarts, FailedHost, "silent", "has not become healthy", "", "restarts"},
        {Ended, FailedHost, "silent", "has not become healthy", "", "ended"},
        {Metric, FailedChange, "metric", "a metric is above its limit"},
        {NoData, FailedChange, "no-data", "Prometheus has given no value for a metric"},
        {Invalid, FailedChange, "invalid", "the candidate can no longer be stored"},
        {SiteLost, FailedChange, "site-lost", "a site is out of reach"},
        {Dead, Skipped, "dead", "has expired", "not alive"},
        {CutOff, Skipped, "cut-off", "is out of reach", "the site is out of reach"},
        {Stopped, Skipped, "stopped", "was stopped", "stopped during the rollout"},
        {Maintenance, Skipped, "maintenance", "is out of service", "out of service"},
        {NoPermission, Skipped, "no-permission", "was registered with a token that may not read the application",
         "its token may not read the application"},
        {OtherService, Skipped, "other-service", "is in a service that the policy does not name",
         "the policy does not name the service, which gets the change at the promotion"},
        {NoReload, Skipped, "no-reload", "does not reload its configuration",
         "the program does not reload its configuration"},
        {OldClient, Skipped, "old-client", "has an older nesoi", "nesoi is too old for rollouts"},
    });
}();
static_assert(std::ranges::is_sorted(hostCauses, {}, &HostCause::Row::kind));
static_assert(hostCauses.size() == hostCauses.back().kind + 1U);

} // namespace

HostCause::HostCause(Kind kind)
    : m_row(&hostCauses.at(kind))
    , m_name(m_row->name)
{
}

HostCause::HostCause(std::string name, std::string_view subcause)
    : m_row(&hostCauses[Other])
    , m_name(std::move(name))
{
    for (const Row &known : hostCauses) {
        if (known.name == m_name && (known.subcause.empty() || known.subcause == subcause))
            m_row = &known;
    }
}

RolloutHost RolloutHost::parse(const ConfigValue &object)
{
    RolloutHost host{.path = stringMember(object, "host"), .detail = stringMember(object, "detail")};
    host.cause
        = HostCause(stringMember(object, "cause"),
                    object.find("subcause") ? stringMember(object, "subcause") : subcauseInOldSentence(host.detail));
    const std::string code
        = object.find("exit_code") ? object.at("exit_code").text : exitCodeInOldSentence(host.detail);
    if (int number = 0; std::from_chars(code.data(), code.data() + code.size(), number).ec == std::errc())
        host.exitCode = number;
    return host;
}

ConfigValue RolloutHost::toJson() const
{
    ConfigValue object{ConfigValue::Type::Object};
    object.set("cause", ConfigValue::string(cause.name()));
    if (!detail.empty())
        object.set("detail", ConfigValue::string(detail));
    if (exitCode) // Compat(0.3.0): Its API describes a failure as an object of strings.
        object.set("exit_code", ConfigValue::string(std::to_string(*exitCode)));
    object.set("host", ConfigValue::string(path));
    if (!cause.row().subcause.empty())
        object.set("subcause", ConfigValue::string(std::string(cause.row().subcause)));
    return object;
}

RefusedVersion RefusedVersion::parse(const ConfigValue &object)
{
    const RolloutHost host = RolloutHost::parse(object);
    return {host.cause, host.detail, stringMember(object, "version"), host.exitCode};
}

} // namespace nesoi
