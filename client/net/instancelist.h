// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "common/review/differencelines.h"
#include "net/nodes.h"

#include <functional>
#include <limits>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The pages of GET /instances, joined. If a later page fails, `incomplete` has the reason `interrupted`.
struct InstanceList {
    struct Options {
        std::size_t limit = std::numeric_limits<std::size_t>::max(); ///< No page follows once it has that many.
        /// Gets each instance, and returns whether the list keeps it. If it is null, the list keeps all.
        std::function<bool(const ConfigValue &instance)> visit{};
        bool needsCurrentData = false; ///< HttpRequest::needsCurrentData
    };

    InstanceList(Nodes &nodes, const std::string &path, const Options &options);
    InstanceList(Nodes &nodes, const std::string &path);
    InstanceList(Nodes &nodes, const std::string &path, int limit);

    [[nodiscard]] const std::vector<ConfigValue> &instances() const { return json.at("instances").children; }

    HttpResponse response; ///< For the first page
    ConfigValue json;
    std::size_t count = 0; ///< Of the instances, including those that it has not kept
    bool hasLaterPages = false;
    std::string doubt; ///< A sentence if the request has failed, or if instances may be missing
};

/// Returns "web1" for the entry of /srv/shop/web1.
std::string hostNameOf(const ConfigValue &instance);
PatchCombination patchNamesOf(const ConfigValue &instance);

/// Gives an instance without labels those that its host has registered, or warns. If several services have such a host,
/// those count that use the application. application: a path; may be empty.
Instance withRegisteredLabels(Nodes &nodes, Instance instance, const std::string &application = {});

/// Like describeDifferences(), with the combinations of patches that the instances of this application have.
std::vector<std::string> describeLiveDifferences(Nodes &nodes, const std::string &path, const ConfigValue &before,
                                                 const ConfigValue &after, DifferenceOptions options);

} // namespace nesoi::client
