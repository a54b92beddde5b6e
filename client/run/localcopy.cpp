// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/localcopy.h"
#include "base/output.h"

#include <tuple>
#include <utility>

namespace nesoi
{

LocalCopy::LocalCopy(EventLoop &loop, const Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options)
    : m_name(application.name)
    , m_file(application.file)
    , m_instance(options.instance)
    , m_writer(loop, m_file)
    , m_cache(application.name, nodes.urls)
    , m_cachedPosition("version", {m_cache.path()})
{
}

SharedOffer LocalCopy::read() const
{
    if (!needsCache()) {
        std::optional<Configuration> last = readGoodFile(m_file) ? std::nullopt : readLastFile(m_file);
        return last ? std::make_shared<const Offer>(Offer{*std::move(last), Offer::Source::File}) : nullptr;
    }
    Result<Configuration, Error> cached = configurationFor(m_instance, m_cache.read().value_or(""));
    if (!cached)
        return nullptr;
    cached->version.clear(); // The attribute `using` names only versions that a node has sent.
    return std::make_shared<const Offer>(Offer{*std::move(cached), Offer::Source::Cache});
}

std::string LocalCopy::position() const
{
    const std::string position = needsCache() ? m_cachedPosition.read().value_or("") : recordedPosition(m_file);
    // Without the last configuration, an older one is better than none.
    return !position.empty() && read() ? position : std::string();
}

void LocalCopy::cache(const Offer &application)
{
    if (!needsCache())
        return;
    if (m_cache.write(application.document))
        std::ignore = m_cachedPosition.write(application.position);
    else if (!std::exchange(m_hasWarned, true))
        log("No copy of /app/" + m_name
            + " can be kept for a start while no node is reachable. To keep one, set XDG_CACHE_HOME to a folder of "
              "this user with free space, or use --app NAME=FILE.");
}

std::optional<Error> LocalCopy::write(const Offer &offer, bool isNeeded)
{
    if (m_file.empty())
        return std::nullopt;
    if (std::optional<Error> problem = isNeeded ? writeGood(offer.configuration.bytes) : std::nullopt)
        return problem;
    if (isStream())
        return std::nullopt;
    recordFormat(m_file, offer.configuration.format);
    if (offer.source == Offer::Source::Application)
        recordPosition(m_file, offer.position);
    removeGoodFile(m_file);
    return std::nullopt;
}

/// The candidate may have filled the disk. Then only the copy of the good version has the space for that version.
std::optional<Error> LocalCopy::writeGood(const std::string &bytes)
{
    std::optional<Error> problem = m_writer.write(bytes);
    const std::optional<Configuration> good = problem && !isStream() ? readGoodFile(m_file) : std::nullopt;
    if (!good)
        return problem;
    removeGoodFile(m_file);
    problem = m_writer.write(bytes);
    if (problem)
        std::ignore = keepGoodFile(m_file, *good);
    return problem;
}

std::optional<Error> LocalCopy::writeCandidate(const Offer &candidate, const Offer &good, bool isNeeded)
{
    if (m_file.empty() || !isNeeded)
        return std::nullopt;
    if (!isStream() && !keepGoodFile(m_file, good.configuration))
        return Error{"No copy of " + m_file
                     + " can be kept during the rollout. Make its folder writable, or set XDG_CACHE_HOME to a folder "
                       "of this user with free space."};
    return m_writer.write(candidate.configuration.bytes);
}

void LocalCopy::restoreGoodFile()
{
    std::optional<Configuration> good = needsCache() ? std::nullopt : readGoodFile(m_file);
    if (!good)
        return;
    const std::optional<Error> problem = write({*std::move(good), Offer::Source::File}, true);
    log(problem ? problem->text : m_file + " has the version from before the rollout again.");
}

} // namespace nesoi
