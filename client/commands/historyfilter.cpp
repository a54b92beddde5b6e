// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/historyfilter.h"
#include "base/apipath.h"
#include "commands/common/options.h"
#include "common/files/differences/changedkeys.h"
#include "common/text/duration.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <ctime>

namespace nesoi::client
{

namespace
{

std::string printUtcTime(std::time_t time)
{
    std::tm fields{};
    std::array<char, 64> text{};
    return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S", gmtime_r(&time, &fields))};
}

/// Returns 0 for a time that begins with "today", and 1 for "yesterday".
std::optional<int> daysAgoOf(const std::string &time)
{
    const std::string day = toLowerCase(time.substr(0, time.find(' ')));
    return day == "today" ? std::optional(0) : day == "yesterday" ? std::optional(1) : std::nullopt;
}

std::optional<Error> normalizeTimeOption(const std::string &option, std::string &value, std::optional<std::time_t> now)
{
    constexpr std::array formats{"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d"};
    if (value.empty())
        return std::nullopt;
    if (const auto age = parseDuration(value)) {
        if (now)
            value
                = printUtcTime(std::max<std::time_t>(*now - std::chrono::ceil<std::chrono::seconds>(*age).count(), 0));
        return std::nullopt;
    }
    std::string text = value.substr(0, value.size() - (value.ends_with('Z') ? 1 : 0));
    const std::optional<int> daysAgo = daysAgoOf(text);
    if (daysAgo) {
        const std::string day = printUtcTime(now.value_or(std::time(nullptr)) - *daysAgo * std::time_t{86'400});
        text.replace(0, text.find(' '), day.substr(0, day.find(' ')));
    }
    std::ranges::replace(text, 'T', ' ');
    for (const char *format : formats) {
        std::tm fields{};
        const char *rest = strptime(text.c_str(), format, &fields);
        if (rest != nullptr && *rest == 0 && printUtcTime(timegm(&fields)).starts_with(text)) {
            if (now || !daysAgo)
                value = text;
            return std::nullopt;
        }
    }
    return wrongValue(option
                          + " needs an age such as 2h or 7d, or a time in UTC as YYYY-MM-DD [HH:MM[:SS]], in which the "
                            "day can also be today or yesterday",
                      value);
}

} // namespace

std::vector<Option> HistoryFilter::options()
{
    std::vector<Option> all{
        {"--key KEY", &key, "Shows only changes of this key, such as pool.max"},
        {"--by NAME", &author, "Shows only changes by this token or address"},
        {"--since TIME", &since,
         "Shows only changes from this time on: an age such\nas 2h, or a day in UTC with an optional HH:MM[:SS].\n"
         "The day is YYYY-MM-DD, today or yesterday"},
        {"--until TIME", &until, "Shows only changes up to and including this time"},
    };
    for (Option &option : all)
        option.refusesEmptyValue = true;
    all.push_back({"--no-hosts", &hidesHosts, "Leaves out changes of hosts that have no reason"});
    return all;
}

std::optional<Error> HistoryFilter::normalize(std::optional<std::time_t> now)
{
    if (auto error = normalizeTimeOption("--since", since, now))
        return error;
    if (auto error = normalizeTimeOption("--until", until, now))
        return error;
    if (!dependsOnNow() && since.substr(0, until.size()) > until)
        return Error{"--since must not be later than --until."};
    return std::nullopt;
}

bool HistoryFilter::dependsOnNow() const
{
    return parseDuration(since) || parseDuration(until) || daysAgoOf(since) || daysAgoOf(until);
}

bool HistoryFilter::admits(const ConfigValue &entry) const
{
    // Compat(0.2.0): These nodes do not leave out the hosts themselves.
    if (hidesHosts && matchesPath(entry.at("path").text, {"/srv/*/*"}) && entry.find("reason") == nullptr)
        return false;
    // The author of a JWT's change is TOKEN/SUBJECT.
    return (author.empty() || ('/' + entry.at("by").text + '/').find('/' + author + '/') != std::string::npos)
        && entry.at("updated_at").text.substr(0, until.size()) <= until;
}

std::vector<std::string> HistoryFilter::wantedKeysOf(const ConfigValue &entry) const
{
    std::vector<std::string> keys;
    for (const ConfigValue &changed : entry.at("keys").children) {
        if (isKeyWanted(changed.text, key))
            keys.push_back(changed.text);
    }
    return keys;
}

} // namespace nesoi::client
