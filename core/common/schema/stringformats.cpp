// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/stringformats.h"

#include <functional>
#include <map>

namespace nesoi::json_schema
{

namespace
{

using StringFormats = std::map<std::string, StringRule, std::less<>>;

/// Returns the pattern for an IPv6 address by RFC 3986, section 3.2.2.
std::string ipv6Pattern(const std::string &ipv4)
{
    const std::string group = "[0-9A-Fa-f]{1,4}";
    const std::string last32Bits = "(" + group + ":" + group + "|" + ipv4 + ")";
    const auto groups = [&](const std::string &count) { return "(" + group + ":){" + count + "}"; };
    const auto upTo = [&](int count) { return "(" + groups("0," + std::to_string(count - 1)) + group + ")?::"; };
    std::string pattern = "(" + groups("6") + last32Bits + "|::" + groups("5") + last32Bits;
    for (int before = 1; before <= 5; ++before)
        pattern += "|" + upTo(before) + groups(std::to_string(5 - before)) + last32Bits;
    return pattern + "|" + upTo(6) + group + "|" + upTo(7) + ")";
}

/// Returns the pattern for what follows the scheme of a URI by RFC 3986.
std::string afterSchemePattern(const std::string &ipv6)
{
    const auto text = [](const std::string &more) { return "([-\\w.~!$&'()*+,;=" + more + "]++|%[0-9A-Fa-f]{2})*+"; };
    const std::string host = "(\\[(" + ipv6 + "|[vV][0-9A-Fa-f]+\\.[-\\w.~!$&'()*+,;=:]+)\\]|" + text("") + ")";
    const std::string authority = "//(" + text(":") + "@)?" + host + "(:\\d*)?(?=[/?#]|$)";
    return "(" + authority + "|(?!//))" + text(":@/") + "(\\?" + text(":@/?") + ")?(#" + text(":@/?") + ")?";
}

StringFormats compileStringFormats()
{
    const std::string leapYear = R"((\d\d(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00))";
    const std::string date
        = R"((\d{4}-((0[1-9]|1[0-2])-(0[1-9]|1\d|2[0-8])|(0[13-9]|1[0-2])-(29|30)|(0[13578]|1[02])-31)|)" + leapYear
        + "-02-29)";
    const std::string minute = R"(([01]\d|2[0-3]):[0-5]\d)";
    const std::string time = minute + R"(:([0-5]\d|60)(\.\d+)?([Zz]|[+-])" + minute + ")";
    const std::string byte = R"((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d))";
    const std::string ipv4 = "(" + byte + "\\.){3}" + byte;
    const std::string ipv6 = ipv6Pattern(ipv4);
    const std::string label = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    const std::string hostname = "(?=.{1,253}$)" + label + "(\\." + label + ")*";
    const std::string atom = "[-\\w!#$%&'*+/=?^`{|}~]+";
    const std::string mailbox = "(" + atom + "(\\." + atom + R"()*|"([ !#-\[\]-~]|\\[ -~])*"))";
    const std::string scheme = "[A-Za-z][A-Za-z0-9+.-]*:";
    const std::string afterScheme = afterSchemePattern(ipv6);

    StringFormats formats;
    const auto add = [&](const char *name, const std::string &pattern, const std::string &what) {
        formats.emplace(name, StringRule{*Pattern::compile("^" + pattern + "$"), "must be " + what});
    };
    add("date", date, "a date such as 2026-12-31");
    add("time", time, "a time with its zone, such as 23:59:00Z");
    add("date-time", date + "[Tt]" + time, "a date and time such as 2026-12-31T23:59:00Z");
    add("ipv4", ipv4, "an IPv4 address");
    add("ipv6", ipv6, "an IPv6 address");
    add("hostname", hostname, "a host name");
    add("email", mailbox + "@(" + hostname + "|\\[(" + ipv4 + "|IPv6:" + ipv6 + ")\\])", "an email address");
    add("uri", scheme + afterScheme, "a URI with a scheme, such as https://example.org/");
    add("uri-reference", "(" + scheme + "|(?![^/?#:]*:))" + afterScheme, "a URI or a relative reference");
    return formats;
}

} // namespace

const StringRule *findStringFormat(std::string_view name)
{
    static const StringFormats formats = compileStringFormats();
    const auto format = formats.find(name);
    return format == formats.end() ? nullptr : &format->second;
}

} // namespace nesoi::json_schema
