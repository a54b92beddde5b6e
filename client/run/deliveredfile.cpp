// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/deliveredfile.h"
#include "base/output.h"
#include "net/offline.h"

#include <filesystem>
#include <tuple>
#include <utility>

namespace nesoi
{

DeliveredFile::DeliveredFile(EventLoop &loop, std::string path)
    : m_path(std::move(path))
    , m_writer(loop, m_path)
{
}

std::optional<Error> DeliveredFile::write(const Configuration &content, bool isNeeded, const std::string &position)
{
    if (m_path.empty() || (m_placement && !isNeeded))
        return std::nullopt;
    if (std::optional<Error> problem = isNeeded ? writeGood(content.bytes) : std::nullopt)
        return problem;
    if (isStream())
        return std::nullopt;
    recordFormat(m_path, content.format);
    if (!position.empty())
        recordPosition(m_path, position);
    removeGoodFile(m_path);
    return std::nullopt;
}

/// The candidate may have filled the disk. Then only the copy of the good version has the space for that version.
std::optional<Error> DeliveredFile::writeGood(const std::string &bytes)
{
    std::optional<Error> problem = replace(bytes);
    const std::optional<Configuration> good = problem && !isStream() ? readGoodFile(m_path) : std::nullopt;
    if (!good)
        return problem;
    removeGoodFile(m_path);
    problem = replace(bytes);
    if (problem)
        std::ignore = keepGoodFile(m_path, *good);
    return problem;
}

std::optional<Error> DeliveredFile::writeCandidate(const std::string &bytes, const Configuration &good, bool isNeeded)
{
    if (m_path.empty() || !isNeeded)
        return std::nullopt;
    if (!isStream() && !keepGoodFile(m_path, good))
        return copyProblem("rollout");
    return replace(bytes);
}

/// Writes the bytes, and ends a placement.
std::optional<Error> DeliveredFile::replace(const std::string &bytes)
{
    std::optional<Error> problem = hasPlaced(bytes) ? std::nullopt : m_writer.write(bytes);
    if (!problem)
        m_placement.reset();
    return problem;
}

void DeliveredFile::restoreGoodFile()
{
    putBack();
    const std::optional<Configuration> good = isRegular() ? readGoodFile(m_path) : std::nullopt;
    if (!good)
        return;
    const std::optional<Error> problem = write(*good, true);
    log(problem ? problem->text : m_path + " has the version from before the rollout again.");
}

std::optional<Error> DeliveredFile::place(const std::string &bytes)
{
    if (!isRegular() || hasPlaced(bytes))
        return std::nullopt;
    putBack();
    Placement placement{.bytes = bytes, .before = readRegularFile(m_path)};
    if (placement.before == bytes)
        return std::nullopt;
    if (std::error_code error; !placement.before && std::filesystem::exists(m_path, error))
        return Error{m_path + " cannot be read, so it could not be put back after the verification."};
    if (const std::optional<Configuration> last = readLastFile(m_path))
        placement.format = last->format;
    if (placement.before && !readGoodFile(m_path)) {
        placement.hasKeptGoodFile = keepGoodFile(
            m_path, {.bytes = *placement.before, .format = placement.format.value_or(ConfigFormat::Text)});
        if (!placement.hasKeptGoodFile)
            return copyProblem("verification");
    }
    m_placement = std::move(placement);
    std::optional<Error> problem = m_writer.write(bytes);
    if (problem) // A part of the file may be overwritten.
        putBack();
    return problem;
}

void DeliveredFile::putBack()
{
    const std::optional<Placement> placement = std::exchange(m_placement, std::nullopt);
    if (!placement)
        return;
    if (std::error_code error; !placement->before) {
        std::filesystem::remove(std::filesystem::canonical(m_path, error), error);
        return;
    }
    const bool hasCandidate = !placement->hasKeptGoodFile;
    if (const std::optional<Error> problem
        = hasCandidate ? replace(*placement->before) : writeGood(*placement->before)) {
        log(problem->text);
        return;
    }
    if (placement->format)
        recordFormat(m_path, *placement->format);
    if (!hasCandidate)
        removeGoodFile(m_path);
}

Error DeliveredFile::copyProblem(const std::string &occasion) const
{
    return {"No copy of " + m_path + " can be kept during the " + occasion
            + ". Make its folder writable, or set XDG_CACHE_HOME to a folder of this user with free space."};
}

} // namespace nesoi
