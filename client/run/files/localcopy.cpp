// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/localcopy.h"
#include "base/output.h"

#include <filesystem>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

/// The values that one template has accepted may not suit the template of another program.
std::vector<std::string> cacheKeysOf(const Nodes &nodes, const RunOptions::Application &application,
                                     const RunOptions &options)
{
    std::vector<std::string> keys = nodes.cacheKeys();
    for (const RunOptions::Rendering &rendering : options.renderings) {
        std::error_code error;
        if (application.isOnlyInTemplates && rendering.source.applications.contains(application.name))
            keys.push_back(std::filesystem::absolute(rendering.output.file, error));
    }
    return keys;
}

} // namespace

LocalCopy::LocalCopy(DeliveredFile &file, const Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options)
    : m_file(file)
    , m_name(application.name)
    , m_instance(options.instance)
    , m_cache(application.name, cacheKeysOf(nodes, application, options))
    , m_cachedPosition("version", {m_cache.path()})
    , m_hasWarned(application.isOnlyInTemplates) // The rendered file suffices for a start.
{
}

SharedOffer LocalCopy::read() const
{
    if (m_file.isRegular()) {
        m_file.dropLeftover();
        std::optional<Configuration> last = m_file.readLast();
        return last ? std::make_shared<const Offer>(Offer{*std::move(last), Offer::Source::File}) : nullptr;
    }
    std::optional<Configuration> cached
        = keptConfigurationFor(m_instance, m_cache.read().value_or(""), !m_file.path().empty());
    if (!cached)
        return nullptr;
    cached->version.clear(); // The attribute `using` names only versions that a node has sent.
    return std::make_shared<const Offer>(Offer{*std::move(cached), Offer::Source::Cache});
}

std::string LocalCopy::position() const
{
    const std::string position
        = m_file.isRegular() ? recordedPosition(m_file.path()) : m_cachedPosition.read().value_or("");
    // Without the last configuration, an older one is better than none.
    return !position.empty() && (m_file.hasLeftover() || read()) ? position : std::string();
}

void LocalCopy::cache(const Offer &application)
{
    if (m_file.isRegular() || application.document.empty()) // The latter has come from this copy.
        return;
    if (m_cache.write(application.document))
        std::ignore = m_cachedPosition.write(application.position);
    else if (!std::exchange(m_hasWarned, true))
        log("No copy of /app/" + m_name
            + " can be kept for a start while no node is reachable. To keep one, set XDG_CACHE_HOME to a folder of "
              "this user with free space, or use --app NAME=FILE.");
}

} // namespace nesoi
