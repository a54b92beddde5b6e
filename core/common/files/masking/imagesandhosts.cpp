// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/masking/imagesandhosts.h"

#include "common/files/formats/parsers.h"
#include "common/files/masking/secretlines.h"
#include "common/files/masking/secrets.h"

#include <algorithm>
#include <cstddef>

namespace nesoi
{

namespace
{

/// Returns whether a text is a tag such as 8, v2, 1.27.3-alpine or latest.
bool looksLikeImageTag(std::string_view tag)
{
    constexpr std::size_t maxNumberBytes = 12;
    constexpr std::size_t maxTagBytes = 32;
    const std::string_view number = tag.substr(0, tag.find('-')).substr(tag.starts_with('v') ? 1 : 0);
    const bool isDotted = number.contains('.') && number.size() <= maxNumberBytes && tag.size() <= maxTagBytes;
    const bool isNumber = !number.empty() && consistsOf(number, "0123456789.");
    return (isNumber && (isDotted || tag.size() <= (tag.starts_with('v') ? 3U : 2U)))
        || isListed(tag, {"edge", "latest", "main", "nightly", "stable"});
}

bool looksLikePort(std::string_view text)
{
    return !text.empty() && consistsOf(text, "0123456789") && !text.starts_with('0')
        && (text.size() < 5 || (text.size() == 5 && text <= "65535"));
}

/// Returns whether a name ends like that of a server, as token-service and secrets.example.com do.
bool endsLikeServer(std::string_view name)
{
    const std::size_t last = name.find_last_of("-.") + 1;
    const bool hasDomain = last > 0 && name[last - 1] == '.'
        && isListed(name.substr(last), {"com", "consul", "example", "internal", "io", "lan", "local", "net", "org"});
    return hasDomain
        || isListed(name.substr(last),
                    {"api", "broker", "controller", "gateway", "manager", "operator", "proxy", "server", "service",
                     "store", "svc", "vault"});
}

} // namespace

bool beginsWithDigest(std::string_view text)
{
    constexpr std::string_view start = "@sha256:";
    constexpr std::size_t digits = 64;
    return text.starts_with(start) && text.size() >= start.size() + digits
        && consistsOf(text.substr(start.size(), digits), "0123456789abcdef");
}

bool namesImageOrHost(std::string_view before, std::string_view name, std::string_view after)
{
    if (beginsWithDigest(after))
        return true;
    if (!after.starts_with(':') || name.starts_with('-') || !consistsOf(name, "abcdefghijklmnopqrstuvwxyz0123456789-."))
        return false;
    const std::size_t end = std::min(after.find_first_not_of(nameCharacters, 1), after.size());
    const std::string_view value = after.substr(1, end - 1);
    const std::string_view rest = after.substr(end);
    if (beginsWithDigest(rest))
        return true;
    if (!hasPart(" \t\r\"',;/)]}", rest.substr(0, 1)))
        return false;
    const bool isTag = looksLikeImageTag(value) && !rest.starts_with('/');
    if (isTag && before.ends_with('/'))
        return true;
    if (name.contains("pass") || name.contains("pw")) // People choose passwords that look like ports.
        return false;
    if (endsLikeServer(name))
        return isTag || looksLikePort(value);
    return !isSecretName(name) // Such as "auth"
        && (isTag || isListed(value, {"80", "443", "3000", "4000", "5000", "8000", "8080", "8081", "8443", "9000"}));
}

} // namespace nesoi
