// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "template/templatehosts.h"

#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"

#include <arpa/inet.h>
#include <strings.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <cstdio>
#include <tuple>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxHostText = 1024; ///< Three times this is less than nginx accepts for a word.

bool consistsOf(std::string_view text, std::string_view punctuation)
{
    return std::ranges::all_of(text, [&](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || punctuation.contains(c);
    });
}

/// Percent-encodes each byte that could end a word in a configuration file.
ConfigValue encodeWord(std::string_view text)
{
    std::string word;
    for (const char c : text) {
        std::array<char, 4> bytes{c};
        if (!consistsOf({&c, 1}, "._-:/+%"))
            std::snprintf(bytes.data(), bytes.size(), "%%%02X", static_cast<unsigned char>(c));
        word += bytes.data();
    }
    return ConfigValue::string(std::move(word));
}

/// Returns the usual spelling of an IP address, or an empty string if the text is none.
std::string normalizeIp(int family, const std::string &text)
{
    in6_addr binary{};
    std::array<char, INET6_ADDRSTRLEN> result{};
    if (inet_pton(family, text.c_str(), &binary) == 1)
        inet_ntop(family, &binary, result.data(), result.size());
    return result.data();
}

bool isMachineName(std::string_view text)
{
    if (text.ends_with('.'))
        text.remove_suffix(1);
    if (text.empty() || text.size() > 253 || !consistsOf(text, "._-") || text.front() == '-' || text.front() == '.'
        || text.back() == '.' || text.contains(".."))
        return false;
    // Resolvers read "127.1" as an address, and nginx reads "unix:80" as the path of a socket.
    const bool isUnix = text.size() == 4 && strncasecmp(text.data(), "unix", 4) == 0;
    return !isUnix && text.substr(text.rfind('.') + 1).find_first_not_of("0123456789") != std::string_view::npos;
}

/// Returns 0 if the text is no port.
std::uint16_t parseEndpointPort(std::string_view text)
{
    std::uint16_t port = 0;
    const char *end = text.data() + text.size();
    return std::from_chars(text.data(), end, port).ptr == end ? port : std::uint16_t{0};
}

/// Returns the members `address`, `ip` and `port` for "HOST:PORT", or nothing if it names no machine and port.
std::optional<ConfigValue> parseAuthority(std::string_view text, std::string_view usualPort)
{
    const std::size_t colon = text.ends_with(']') ? std::string_view::npos : text.rfind(':');
    const std::uint16_t port = parseEndpointPort(colon == std::string_view::npos ? usualPort : text.substr(colon + 1));
    const std::string host(text.substr(0, colon));
    const bool hasBrackets = host.starts_with('[') && host.ends_with(']');
    const std::string ip
        = hasBrackets ? normalizeIp(AF_INET6, host.substr(1, host.size() - 2)) : normalizeIp(AF_INET, host);
    if (port == 0 || (ip.empty() && !isMachineName(host)))
        return std::nullopt;
    ConfigValue endpoint{ConfigValue::Type::Object};
    endpoint.set("address", ConfigValue::string(hasBrackets ? '[' + ip + ']' : host));
    endpoint.set("ip", ip.empty() ? ConfigValue() : ConfigValue::string(ip));
    endpoint.set("port", {ConfigValue::Type::Number, std::to_string(port)});
    return endpoint;
}

/// Parses a URI or "HOST:PORT". Leaves out user, password, query and fragment.
std::optional<ConfigValue> parseCheckedEndpoint(std::string_view text)
{
    const std::size_t schemeEnd = text.find("://");
    std::string scheme(schemeEnd == std::string_view::npos ? "" : text.substr(0, schemeEnd));
    if (text.size() > maxHostText || text.contains('\0') || !consistsOf(scheme, "+-.:"))
        return std::nullopt;
    std::ranges::transform(scheme, scheme.begin(), [](char c) { return c >= 'A' ? static_cast<char>(c | ' ') : c; });
    text.remove_prefix(schemeEnd == std::string_view::npos ? 0 : schemeEnd + 3);
    text = text.substr(0, text.find_first_of("?#"));
    const std::string_view authority = text.substr(0, text.find('/'));
    const std::string_view usualPort = scheme == "http" ? "80" : scheme == "https" ? "443" : "0";
    std::optional<ConfigValue> endpoint = parseAuthority(authority.substr(authority.rfind('@') + 1), usualPort);
    if (endpoint) {
        endpoint->set("scheme", ConfigValue::string(scheme));
        endpoint->set("path", encodeWord(text.substr(authority.size())));
    }
    return endpoint;
}

bool isShortScalar(const ConfigValue &value)
{
    return !isCollection(value) && value.text.size() <= maxHostText;
}

/// Returns a scalar or an array of scalars. Everything else becomes null.
ConfigValue encodeAttribute(const ConfigValue &value)
{
    if (isShortScalar(value))
        return {value.type, encodeWord(value.text).text};
    if (value.type != ConfigValue::Type::Array)
        return {};
    ConfigValue array{ConfigValue::Type::Array};
    for (const ConfigValue &element : value.children) {
        if (isShortScalar(element) && element.type != ConfigValue::Type::Null)
            array.children.push_back(encodeAttribute(element));
    }
    return array;
}

/// Gives nested members keys with dots. In a section, the members of an object would hide checked ones like `address`.
void addAttribute(ObjectBuilder &attributes, const std::string &key, const ConfigValue &value)
{
    if (key.size() > maxHostText)
        return;
    if (value.type != ConfigValue::Type::Object) {
        attributes.set(key, encodeAttribute(value));
        return;
    }
    for (const ConfigValue &member : value.children)
        addAttribute(attributes, key + '.' + member.key, member);
}

ConfigValue checkHost(const ConfigValue &document, bool isMaster)
{
    ObjectBuilder endpoints;
    for (const ConfigValue &endpoint : document.at("endpoints").children) {
        if (std::optional<ConfigValue> checked = parseCheckedEndpoint(endpoint.text))
            endpoints.set(endpoint.key, *std::move(checked));
    }
    ObjectBuilder attributes;
    for (const ConfigValue &member : document.children) {
        if (member.key != "endpoints" && member.key != "updated_at")
            addAttribute(attributes, member.key, member);
    }
    ConfigValue host{ConfigValue::Type::Object};
    host.set("name", encodeWord(document.key));
    host.set("master", {ConfigValue::Type::Boolean, isMaster ? "true" : "false"});
    host.set("labels", encodeAttribute(document.at("labels")));
    host.set("endpoints", std::move(endpoints).finish());
    host.set("attributes", std::move(attributes).finish());
    return host;
}

bool hasHostLabel(const ConfigValue &host, const std::string &label)
{
    return std::ranges::count(host.at("labels").children, label, &ConfigValue::text) > 0;
}

bool isPreferredHost(const ConfigValue &host, const HostSelection &selection)
{
    return !selection.preferredLabel.empty() && hasHostLabel(host, selection.preferredLabel)
        && !isHeldHost(host.at("attributes"));
}

bool hasSelectedRole(const ConfigValue &host, const HostSelection &selection)
{
    return (!selection.needsMaster || host.at("master").text == "true")
        && (selection.label.empty() || hasHostLabel(host, selection.label));
}

std::string describeLeftOutHosts(const std::vector<std::string> &names, const HostSelection &selection)
{
    if (names.empty())
        return {};
    const std::string others = names.size() > 1 ? " and " + std::to_string(names.size() - 1) + " more are" : " is";
    return "The host /srv/" + selection.service + '/' + names.front() + others + " left out: no endpoint \""
        + selection.endpoint + "\" with a valid " + (selection.needsIp ? "IP address" : "address") + " and port.";
}

} // namespace

Result<HostSelection, Error> HostSelection::parse(std::string_view text, std::string_view ownLabel)
{
    const std::string_view list = text.substr(0, text.find('?'));
    HostSelection selection{.service = std::string(list.substr(0, list.find(':')))};
    selection.endpoint = list.substr(std::min(selection.service.size() + 1, list.size()));
    if (!isName(selection.service) || list.ends_with(':'))
        return Error{"Hosts are named srv/SERVICE or srv/SERVICE:ENDPOINT, such as srv/shop:http."};
    for (std::string_view rest = text.substr(list.size()); !rest.empty();) {
        const std::string_view filter = rest.substr(1, rest.find('&', 1) - 1);
        rest.remove_prefix(filter.size() + 1);
        if (filter == "ip" && !selection.endpoint.empty())
            selection.needsIp = true;
        else if (filter == "master")
            selection.needsMaster = true;
        else if (filter.starts_with("label=") && isName(filter.substr(6)) && selection.label.empty())
            selection.label = filter.substr(6);
        else if (filter == "prefer" && ownLabel.empty())
            return Error{"The filter prefer needs a label. Add --label to the command, or write prefer=LABEL."};
        else if (filter == "prefer" && selection.preferredLabel.empty())
            selection.preferredLabel = ownLabel;
        else if (filter.starts_with("prefer=") && isName(filter.substr(7)) && selection.preferredLabel.empty())
            selection.preferredLabel = filter.substr(7);
        else
            return Error{
                "The filters are master, one label=LABEL, one prefer or prefer=LABEL and, with an endpoint, ip."};
    }
    return selection;
}

bool HostSelection::accepts(const ConfigValue &host) const
{
    return hasSelectedRole(host, *this)
        && (endpoint.empty() || !host.at("endpoints").at(endpoint).at(needsIp ? "ip" : "address").text.empty());
}

std::optional<ConfigValue> HostReader::read(std::string_view body)
{
    ConfigValue documents = parseResponse(body);
    const auto isHost = [](const ConfigValue &document) { return document.find("updated_at") != nullptr; };
    if (documents.type != ConfigValue::Type::Object || !std::ranges::all_of(documents.children, isHost))
        return std::nullopt;
    std::ranges::sort(documents.children, {}, &ConfigValue::key);
    chooseMaster(documents);
    ConfigValue hosts{ConfigValue::Type::Array};
    for (const ConfigValue &document : documents.children)
        hosts.children.push_back(checkHost(document, document.key == m_master));
    return hosts;
}

/// Of several masters, a node returns the one with the last heartbeat. Here only a new one replaces the present one.
void HostReader::chooseMaster(const ConfigValue &hosts)
{
    std::set<std::string> claimants;
    std::tuple<bool, bool, std::string, std::string> best; // Is new, is the present one, time, name
    for (const ConfigValue &host : hosts.children) {
        if (printCompact(host.at("master")) != "true")
            continue;
        claimants.insert(host.key);
        best = std::max(
            best,
            std::tuple(!m_claimants.contains(host.key), host.key == m_master, host.at("updated_at").text, host.key));
    }
    m_claimants = std::move(claimants);
    m_master = std::get<3>(best);
}

SelectedHosts selectHosts(const ConfigValue &hosts, const HostSelection &selection)
{
    SelectedHosts selected;
    std::vector<std::string> leftOut;
    const bool hasPreferred = std::ranges::any_of(hosts.children, [&](const ConfigValue &host) {
        return isPreferredHost(host, selection) && selection.accepts(host);
    });
    for (const ConfigValue &host : hosts.children) {
        if (!hasSelectedRole(host, selection) || (hasPreferred && !isPreferredHost(host, selection)))
            continue;
        const ConfigValue &endpoint = host.at("endpoints").at(selection.endpoint);
        if (selection.endpoint.empty()) {
            selected.hosts.children.push_back(host);
        } else if (!selection.accepts(host)) {
            leftOut.push_back(host.at("name").text);
        } else {
            std::vector<ConfigValue> &members = selected.hosts.children.emplace_back(host).children;
            members.insert(members.end(), endpoint.children.begin(), endpoint.children.end());
        }
    }
    selected.warning = describeLeftOutHosts(leftOut, selection);
    return selected;
}

bool areMostGone(const ConfigValue &before, const ConfigValue &after)
{
    if (after.children.empty())
        return false;
    const auto identityOf
        = [](const ConfigValue &entry) { return entry.at("name").text + printCompact(entry.at("endpoints")); };
    std::map<std::string, const ConfigValue *> entries;
    for (const ConfigValue &entry : after.children)
        entries.emplace(identityOf(entry), &entry);
    std::size_t gone = 0;
    for (const ConfigValue &entry : before.children) {
        const auto found = entries.find(identityOf(entry));
        const auto hasLostHosts = [&found](const ConfigValue &member) {
            return member.key.starts_with("hosts") && areMostGone(member, found->second->at(member.key));
        };
        if (found == entries.end())
            ++gone;
        else if (!entry.find("endpoints") && std::ranges::any_of(entry.children, hasLostHosts))
            return true;
    }
    return before.children.empty() || 2 * gone > before.children.size();
}

bool hasBecomeEmpty(const ConfigValue &before, const ConfigValue &after)
{
    if (after.children.empty())
        return !before.children.empty();
    std::map<std::string, const ConfigValue *> services;
    for (const ConfigValue &entry : after.children) {
        if (!entry.find("endpoints"))
            services.emplace(entry.at("name").text, &entry);
    }
    return std::ranges::any_of(before.children, [&services](const ConfigValue &entry) {
        const auto found = services.find(entry.at("name").text);
        return found != services.end() && std::ranges::any_of(entry.children, [&found](const ConfigValue &member) {
                   return member.key.starts_with("hosts") && hasBecomeEmpty(member, found->second->at(member.key));
               });
    });
}

} // namespace nesoi::client
