// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/pagelinks.h"

#include "common/text/webencoding.h"

#include <algorithm>
#include <iterator>

namespace nesoi
{

bool isPageUrl(std::string_view text)
{
    if (!text.starts_with("http://") && !text.starts_with("https://"))
        return false;
    text.remove_prefix(text.find('/') + 2);
    const std::string_view host = text.substr(0, text.find('/'));
    const auto isAllowed = [](char c) { return c > ' ' && c < '\x7F' && c != '?' && c != '#'; };
    return !host.empty() && !host.contains('@') && std::ranges::all_of(text, isAllowed);
}

std::string linkToResource(std::string_view page, std::string_view path)
{
    return std::string(page).append("#").append(path);
}

std::string linkToHistory(std::string_view page, std::string_view path)
{
    return linkToResource(page, path) + "/history";
}

std::string linkToRollout(std::string_view page, std::string_view path, std::string_view proposal,
                          std::string_view version)
{
    std::string link = linkToResource(page, path) + "/rollout";
    if (!proposal.empty())
        return link + "?proposal=" + percentEncoded(proposal);
    if (!version.empty())
        link += "?version=";
    std::ranges::copy_if(version, std::back_inserter(link), [](char c) { return c >= '0' && c <= '9'; });
    return link;
}

} // namespace nesoi
