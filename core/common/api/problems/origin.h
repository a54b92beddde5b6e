// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/problems/apiproblem.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace nesoi
{

/// The parts of a response that show whether a node has sent it.
struct ResponseMarks {
    long status = 0;
    std::string_view contentType;
    std::string_view cacheControl;
    std::string_view entityTag;
    bool hasUsersText = false; ///< The header Nesoi-Format or Nesoi-Secret-Version is there.
    std::string_view body; ///< For a status of 2xx, its beginning is enough.
};

/// Returns false for the response of something else than a node, such as the sign-in page of a proxy. It relies only on
/// what all released nodes send, outside of the view of Consul's API. One mark is enough, because proxies may remove or
/// replace headers.
inline bool isFromNode(const ResponseMarks &response)
{
    const auto isType = [&response](std::string_view type) { return response.contentType.starts_with(type); };
    const auto begins = [&response](std::string_view text) { return response.body.starts_with(text); };
    if (response.status >= 400) { // The response to HEAD has no body.
        return response.body.empty() ? isType("application/problem+json")
                                     : !ApiProblem::parse(response.body).type.empty();
    }
    if (response.status / 100 != 2)
        return response.status == 304;
    if (response.status == 204)
        return !response.cacheControl.empty();

    // The tag of a version begins with 16 hexadecimal digits and a hyphen.
    const std::string_view tag = response.entityTag.substr(response.entityTag.find('"') + 1);
    if (response.hasUsersText || (tag.find_first_not_of("0123456789abcdef") == 16 && tag[16] == '-'))
        return !isType("text/html"); // Nodes serve a stored page as plain text.
    if (isType("application/json")) {
        return response.cacheControl == "no-cache" || response.cacheControl == "private, no-cache"
            || std::ranges::any_of(std::array{"{\n  \"", "[\n  ", "{}\n", "[]\n"}, begins);
    }
    return isType("application/x-ndjson") || isType("text/event-stream") || isType("text/plain; version=0.0.4");
}

} // namespace nesoi
