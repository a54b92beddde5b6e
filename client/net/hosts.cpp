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
    for (const ConfigValue &refused : host.at(host_attribute::refused).children) {
        RefusedVersion refusal = RefusedVersion::parse(refused);
        refusal.detail = refusal.detail.substr(0, maxDetail);
        if (isVersionOfApplication(refused.key, refusal.version))
            refusals[refused.key] = refusal;
    }
    return refusals;
}

} // namespace nesoi
