// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "configuration.h"

#include <algorithm>

namespace nesoi
{

Result<Json, Problem> configurationFor(const Instance &instance, const Json &document)
{
    const auto config = document.find("config");
    if (config == document.end())
        return Problem{"The document has no member `config`."};
    Json result = *config;
    const auto patches = document.find("for");
    if (patches == document.end())
        return result;
    if (!patches->is_object())
        return Problem{"The member `for` must be an object with labels or names of hosts."};

    std::vector<std::string> keys = instance.labels;
    if (std::find(keys.begin(), keys.end(), instance.host) == keys.end())
        keys.push_back(instance.host);
    for (const std::string &key : keys) {
        if (const auto patch = patches->find(key); patch != patches->end())
            result.merge_patch(*patch);
    }
    return result;
}

} // namespace nesoi
