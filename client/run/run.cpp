// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/run.h"

#include "net/offline.h"
#include "run/sidecar.h"
#include "run/supervisor.h"

#include <utility>

namespace nesoi::client
{

int run(Nodes nodes, RunOptions options)
{
    reserveStandardDescriptors();
    removeAbandonedCacheFiles();
    nodes.isCommand = false;
    if (options.spreads) {
        nodes.spreadKey = options.host ? options.host->path() : options.instance.host;
        spreadOverNodes(nodes.urls, nodes.spreadKey);
    }
    if (options.hasProgram())
        return Supervisor(std::move(nodes), std::move(options)).exec();
    return Sidecar(std::move(nodes), std::move(options)).exec();
}

} // namespace nesoi::client
