// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/instances/hostattributes.h"

#include "common/text/names.h"

#include <fnmatch.h>

namespace nesoi
{

bool isVersionOfApplication(const std::string &path, const std::string &version)
{
    return path.starts_with("/app/") && isName(path.substr(5)) && fnmatch("[0-9]*-*-* *:*:*", version.c_str(), 0) == 0;
}

std::map<std::string, std::string> usedApplications(const ConfigValue &host)
{
    std::map<std::string, std::string> versions;
    for (const ConfigValue &used : host.at(host_attribute::used).children) {
        if (isVersionOfApplication(used.key, used.text))
            versions[used.key] = used.text;
    }
    return versions;
}

bool isHeldHost(const ConfigValue &host)
{
    return host.at(host_attribute::held).text == "true";
}

} // namespace nesoi
