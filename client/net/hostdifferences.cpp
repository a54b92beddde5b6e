// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/hostdifferences.h"
#include "base/apipath.h"
#include "base/document.h"
#include "common/text/names.h"

#include <algorithm>
#include <string_view>

namespace nesoi::client
{

namespace
{

bool isValidDifference(const ConfigValue &difference)
{
    const ConfigValue &hosts = difference.at("hosts");
    return isName(stringMember(difference, "state")) && difference.find("since") != nullptr
        && hosts.type == ConfigValue::Type::Object && std::ranges::all_of(hosts.children, [](const ConfigValue &host) {
               return isName(host.key) && (host.type == ConfigValue::Type::Null || host.find("updated_at") != nullptr);
           });
}

std::string printListedHost(const ConfigValue &host)
{
    const std::string alone = printIndented(host);
    std::string text = "\n  \"" + host.key + "\": ";
    for (const char c : std::string_view(alone).substr(0, alone.size() - 1)) {
        text += c;
        if (c == '\n')
            text += "  ";
    }
    return text;
}

} // namespace

bool HostDifferences::existFor(const std::string &path)
{
    for (std::size_t at = path.find('?'); at != std::string::npos; at = path.find('&', at + 1)) {
        const std::string parameter = path.substr(at + 1, path.find('&', at + 1) - at - 1);
        if (parameter != "alive=true" && parameter != "alive=false" && !parameter.starts_with("prefer="))
            return false;
    }
    return matchesPath(path, {"/srv/*"});
}

bool HostDifferences::isDifference(const ConfigValue &body)
{
    return body.at("state").type == ConfigValue::Type::String; // A host with this name is an object.
}

std::string HostDifferences::nextPath(const std::string &path) const
{
    return withParameter(path, "since=" + m_state);
}

bool HostDifferences::apply(const ConfigValue &difference)
{
    const bool isWhole = difference.at("since").type == ConfigValue::Type::Null;
    const bool fits = isValidDifference(difference) && (isWhole || stringMember(difference, "since") == m_state);
    if (isWhole || !fits)
        *this = {};
    if (!fits)
        return false;
    m_state = stringMember(difference, "state");
    for (const ConfigValue &host : difference.at("hosts").children) {
        if (host.type == ConfigValue::Type::Null)
            m_hosts.erase(host.key);
        else
            m_hosts[host.key] = {printListedHost(host), versionOfTime(stringMember(host, "updated_at"))};
    }
    const ConfigValue &latest = difference.at("latest");
    m_latest = latestVersion(stringMember(latest, "host"), stringMember(latest, "time"));
    return true;
}

std::string HostDifferences::printList() const
{
    std::string list;
    for (const auto &[name, host] : m_hosts)
        list.append(list.empty() ? "{" : ",").append(host.text);
    list += m_hosts.empty() ? "{}\n" : "\n}\n";
    return list;
}

MemberVersions HostDifferences::versions() const
{
    MemberVersions members = m_latest;
    for (const auto &[name, host] : m_hosts) {
        if (!host.version.empty())
            members.emplace_hint(members.end(), name, host.version);
    }
    return members;
}

} // namespace nesoi::client
