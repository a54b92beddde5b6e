// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/versionname.h"

namespace nesoi
{

namespace
{

constexpr std::size_t shortVersionSize = 7;
constexpr std::string_view shortVersionDigits = "0123456789abcdef";

} // namespace

std::string shortVersionName(std::int64_t microseconds)
{
    // Fibonacci hashing, which keeps close timestamps apart. Users write these names down, so it must never change.
    std::uint64_t hash = static_cast<std::uint64_t>(microseconds) * 0x9e3779b97f4a7c15U;
    std::string name;
    for (; name.size() < shortVersionSize; hash <<= 4U)
        name += shortVersionDigits[hash >> 60U];
    return name;
}

bool isShortVersionName(std::string_view text)
{
    return text.size() == shortVersionSize && text.find_first_not_of(shortVersionDigits) == std::string_view::npos;
}

} // namespace nesoi
