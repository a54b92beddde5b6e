// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/watchposition.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/versions.h"
#include "common/text/names.h"

#include <algorithm>
#include <array>
#include <cinttypes>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <iomanip>
#include <sstream>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t versionSize = 33; ///< "TIME-AUTHOR", each with 16 hexadecimal digits
constexpr std::size_t maxRemovedMembers = 1000;
constexpr std::time_t secondsPerDay = 86'400;
constexpr const char *singleName = "-";
constexpr char latestMark = '!'; ///< Begins the key of latestVersion(), and sorts it before all names.

bool isVersion(std::string_view text)
{
    constexpr std::string_view digits = "0123456789abcdef";
    return text.size() == versionSize && text.find_first_not_of(digits) == 16 && text[16] == '-'
        && text.find_first_not_of(digits, 17) == std::string_view::npos;
}

/// Returns the least version of this time.
std::string versionAt(std::time_t seconds, std::uint64_t microseconds)
{
    const std::uint64_t milliseconds
        = static_cast<std::uint64_t>(std::max<std::time_t>(seconds, 0)) * 1000 + microseconds / 1000;
    const std::uint64_t ticks = (milliseconds << 16U) + (microseconds % 1000 << 16U) / 1000; // As in HybridTime
    std::array<char, versionSize + 1> text{};
    std::snprintf(text.data(), text.size(), "%016" PRIx64 "-0000000000000000", ticks);
    return text.data();
}

std::string versionOfYesterday()
{
    return versionAt(std::time(nullptr) - secondsPerDay, 0);
}

bool hasLatestVersion(const MemberVersions &members)
{
    return !members.empty() && members.begin()->first.starts_with(latestMark);
}

MemberVersions::const_iterator newestMember(const MemberVersions &members)
{
    if (hasLatestVersion(members)) // A member can have the later time of a keep-alive, which a restart loses.
        return members.begin();
    return std::ranges::max_element(members, {}, &MemberVersions::value_type::second);
}

} // namespace

std::string versionOfTag(const std::string &etag)
{
    // Proxies add text before and after the version, and so do web-hooks.
    const std::string version = etag.substr(etag.find('"') + 1, versionSize);
    return isVersion(version) ? version : std::string();
}

std::string versionOfTime(const std::string &updatedAt)
{
    const std::optional<std::int64_t> time = parseUpdatedAt(updatedAt);
    return time ? versionAt(*time / 1'000'000, static_cast<std::uint64_t>(*time % 1'000'000)) : std::string();
}

MemberVersions latestVersion(const std::string &name, const std::string &updatedAt)
{
    const std::string version = versionOfTime(updatedAt);
    return isName(name) && !version.empty() ? MemberVersions{{latestMark + name, version}} : MemberVersions();
}

std::string newestVersion(const MemberVersions &members)
{
    return members.empty() ? std::string() : newestMember(members)->second;
}

WatchPosition::WatchPosition(std::string path, const std::string &text)
    : m_path(std::move(path))
    , m_isSingle(matchesPath(m_path,
                             {"/app/*", "/app/*/config", "/srv/*/*", "/tokens/*", "/policies/*", "/app/*/web-hooks/*",
                              "/srv/*/web-hooks/*", "/prefix-hooks/*/*"})
                 && !matchesPath(m_path, {"/srv/*/web-hooks"}))
{
    std::istringstream words(text);
    std::string savedPath;
    std::string name;
    std::string version;
    if (!(words >> savedPath >> name >> version) || savedPath != m_path || !isName(name) || !isVersion(version))
        return;
    advance({{name, version}});
    while (m_removed.size() < maxRemovedMembers && words >> name)
        m_removed.insert(name);
}

std::string WatchPosition::toText() const
{
    std::string text = m_path + ' ' + m_name + ' ' + m_version;
    for (const std::string &name : m_removed)
        text += ' ' + name;
    return text;
}

std::string WatchPosition::updatedAt() const
{
    if (m_version.empty())
        return {};
    const std::uint64_t ticks = std::stoull(m_version, nullptr, 16);
    const std::uint64_t microseconds = (ticks >> 16U) * 1000 + ((ticks & 0xffffU) * 1000 >> 16U); // As in HybridTime
    const auto seconds = static_cast<std::time_t>(microseconds / 1'000'000);
    std::tm time{};
    gmtime_r(&seconds, &time);
    std::ostringstream text;
    text << std::put_time(&time, "%F %T.") << std::setfill('0') << std::setw(6) << microseconds % 1'000'000;
    return text.str();
}

MemberVersions WatchPosition::versionsIn(const HttpResponse &response) const
{
    MemberVersions members;
    const auto add = [&](const std::string &name, std::string version) {
        if (isName(name) && !version.empty())
            members.emplace(name, std::move(version));
    };
    if (response.status == 200 && m_isSingle) {
        std::string version = versionOfTag(response.etag);
        if (version.empty() && !isConfigPath(m_path)) // A proxy has removed or replaced the ETag.
            version = versionOfTime(parseResponse(response.body).at("updated_at").text);
        add(singleName, std::move(version));
    } else if (response.status == 200 && matchesPath(m_path, {"/app", "/srv/*", "/tokens", "/policies"})) {
        const ConfigValue collection = parseResponse(response.body);
        for (const ConfigValue &member : collection.children)
            add(member.key, versionOfTime(member.at("updated_at").text));
    }
    return members;
}

bool WatchPosition::isOlder(const MemberVersions &members, bool hasSeenNewest) const
{
    if (m_version.empty() || isLater(members))
        return false;
    // A host that is put back in service keeps its version.
    const bool mayReturn = hasParameter(m_path, "alive") || hasParameter(m_path, "prefer");
    if (!mayReturn && hasReturnedMember(members))
        return true;
    if (hasLatestVersion(members) && members.begin()->second == m_version)
        return false;
    if (const auto newest = members.find(m_name); newest != members.end())
        return newest->second < m_version;
    // A node that lacks the newest member of a collection may never have had it, and lack other changes, too. But its
    // proof, the tombstone, may be gone after a day.
    return !hasSeenNewest && !(m_removed.contains(m_name) && (m_isSingle || m_version < versionOfYesterday()));
}

bool WatchPosition::hasReturnedMember(const MemberVersions &members) const
{
    return !isLater(members)
        && std::ranges::any_of(m_removed, [&](const std::string &name) { return members.contains(name); });
}

std::string WatchPosition::seenPath() const
{
    std::string path = m_path.substr(0, m_path.find('?'));
    if (!m_isSingle)
        path += (path.ends_with('/') ? "" : "/") + m_name;
    return path + "?seen=" + m_version;
}

void WatchPosition::advance(const MemberVersions &members)
{
    if (isLater(members)) {
        m_name = newestMember(members)->first;
        m_version = newestVersion(members);
        m_removed.clear();
        if (m_name.starts_with(latestMark))
            m_name.erase(0, 1);
        if (!members.contains(m_name))
            m_removed.insert(m_name);
    } else {
        std::erase_if(m_removed, [&](const std::string &name) { return members.contains(name); });
        for (const auto &[name, version] : m_members) {
            if (!members.contains(name) && !name.starts_with(latestMark) && m_removed.size() < maxRemovedMembers)
                m_removed.insert(name);
        }
    }
    m_members = members;
}

} // namespace nesoi::client
