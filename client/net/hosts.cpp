// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/hosts.h"
#include "base/document.h"
#include "config/rollout/rolloutstate.h"

#include <cstddef>
#include <map>

namespace nesoi
{

std::map<std::string, RefusedVersion> refusedApplications(const ConfigValue &host)
{
    constexpr std::size_t maxDetail = 200;
    std::map<std::string, RefusedVersion> refusals;
    for (const ConfigValue &refused : memberOf(host, host_attribute::refused).children) {
        const std::string &version = memberOf(refused, "version").text;
        if (isVersionOfApplication(refused.key, version))
            refusals[refused.key]
                = {memberOf(refused, "cause").text, memberOf(refused, "detail").text.substr(0, maxDetail), version};
    }
    return refusals;
}

} // namespace nesoi
