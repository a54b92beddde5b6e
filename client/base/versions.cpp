// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/versions.h"
#include "base/apipath.h"
#include "common/text/versionname.h"

#include <unistd.h>

#include <charconv>
#include <ctime>

namespace nesoi::client
{

std::optional<std::int64_t> parseUpdatedAt(const std::string &updatedAt)
{
    std::tm time{};
    const char *rest = strptime(updatedAt.c_str(), "%Y-%m-%d %H:%M:%S.", &time);
    const std::string fraction = rest != nullptr ? rest : "";
    const std::int64_t seconds = timegm(&time);
    if (fraction.size() != 6 || fraction.find_first_not_of("0123456789") != std::string::npos || seconds < 0)
        return std::nullopt;
    return seconds * 1'000'000 + std::stol(fraction);
}

std::string shortVersionOf(const std::string &updatedAt)
{
    const std::optional<std::int64_t> microseconds = parseUpdatedAt(updatedAt);
    return microseconds ? shortVersionName(*microseconds) : updatedAt;
}

std::string shownVersion(const std::string &updatedAt, const std::string &formForScripts)
{
    return isatty(STDOUT_FILENO) != 0 ? shortVersionOf(updatedAt) : formForScripts;
}

std::optional<std::string> shownVersionOfTag(const std::string &etag)
{
    std::optional<std::string> name = versionName(etag);
    std::uint64_t ticks = 0; // As in HybridTime: milliseconds, and 16 bits for their fraction
    if (!name || isatty(STDOUT_FILENO) == 0
        || std::from_chars(name->data(), name->data() + name->size(), ticks, 16).ec != std::errc())
        return name;
    return shortVersionName(static_cast<std::int64_t>((ticks >> 16U) * 1000 + ((ticks & 0xffffU) * 1000 >> 16U)));
}

} // namespace nesoi::client
