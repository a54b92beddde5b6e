// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/deliveredfile.h"
#include "base/output.h"

#include <filesystem>
#include <tuple>
#include <utility>

namespace nesoi
{

DeliveredFile::DeliveredFile(EventLoop &loop, std::string path, const RunOptions &options)
    : m_path(std::move(path))
    , m_options(options)
    , m_writer(loop, m_path)
{
}

void DeliveredFile::start()
{
    if (!isRegular())
        return;
    if (const std::optional<std::string> kept = placementFile().read())
        m_placement = Placement{.before = kept->empty() ? std::nullopt : std::optional(kept->substr(1))};
    putBack();
    m_owesReload = m_options.reloads() && reloadMarkOf(m_path).read();
    if (m_options.reloads())
        m_loaded = m_original = content();
    m_hasLeftover = readGoodFile(m_path).has_value();
    if (m_options.hasProgram())
        dropLeftover();
}

void DeliveredFile::dropLeftover()
{
    if (m_hasLeftover && !(m_placement && m_placement->bytes))
        restoreGoodFile();
}

bool DeliveredFile::needsWrite(bool isStart, bool hasChanged) const
{
    // A stream is read once, so it is not written for a program that is about to be stopped.
    const bool waitsForStart = isStream() && m_options.onChange == RunOptions::OnChange::Restart;
    return isStart || (hasChanged && !waitsForStart);
}

std::optional<Error> DeliveredFile::write(const Configuration &content, bool isNeeded, const std::string &position,
                                          Overwrite overwrite)
{
    if (m_path.empty())
        return std::nullopt;
    if (std::optional<Error> problem = isNeeded ? writeGood(content.bytes, overwrite) : std::nullopt)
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
std::optional<Error> DeliveredFile::writeGood(const std::string &bytes, Overwrite overwrite)
{
    std::optional<Error> problem = replace(bytes, overwrite);
    const std::optional<Configuration> good = problem && !isStream() ? readGoodFile(m_path) : std::nullopt;
    if (!good)
        return problem;
    removeGoodFile(m_path);
    problem = replace(bytes, overwrite);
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
    return replace(bytes, Overwrite::IfIrreplaceable);
}

/// Writes the bytes, and ends a placement.
std::optional<Error> DeliveredFile::replace(const std::string &bytes, Overwrite overwrite)
{
    m_hasLeftover = false;
    std::optional<std::string> before = m_options.reloads() || !m_options.hasProgram() ? content() : std::nullopt;
    const bool isThere = !m_options.hasProgram() && before == bytes; // The service may watch its file.
    if (!isThere && m_options.reloads() && !std::exchange(m_owesReload, true) && isRegular()) {
        m_loaded = std::move(before);
        std::ignore = reloadMarkOf(m_path).write({});
    }
    std::optional<Error> problem
        = (m_placement ? hasPlaced(bytes) : isThere) ? std::nullopt : m_writer.write(bytes, overwrite);
    if (!problem && std::exchange(m_placement, std::nullopt))
        placementFile().remove();
    return problem;
}

/// Returns what the file has apart from a placement, or nothing if it is missing.
std::optional<std::string> DeliveredFile::content() const
{
    if (m_placement)
        return m_placement->before;
    return isRegular() ? readRegularFile(m_path) : std::nullopt;
}

void DeliveredFile::removeFile() const
{
    std::error_code error;
    std::filesystem::remove(std::filesystem::canonical(m_path, error), error);
}

void DeliveredFile::confirmLoad()
{
    m_loaded.reset();
    if (std::exchange(m_owesReload, false) && isRegular())
        reloadMarkOf(m_path).remove();
}

std::optional<Error> DeliveredFile::writeBack(const std::optional<std::string> &bytes, bool isNeeded)
{
    if (!isNeeded || !isRegular())
        return std::nullopt;
    std::optional<Error> problem
        = write({bytes.value_or(""), ConfigFormat::Text}, true, {}, Overwrite::AlsoIfDiskIsFull);
    if (!bytes)
        removeFile();
    return problem;
}

bool DeliveredFile::restoreGoodFile()
{
    putBack();
    const std::optional<Configuration> good = isRegular() ? readGoodFile(m_path) : std::nullopt;
    if (!good)
        return false;
    const std::optional<Error> problem = write(*good, true, {}, Overwrite::AlsoIfDiskIsFull);
    log(problem ? problem->text : m_path + " has the version from before the rollout again.");
    return !problem;
}

void DeliveredFile::keepCandidate() const
{
    if (isRegular())
        removeGoodFile(m_path);
}

void DeliveredFile::warnIfPublic()
{
    namespace fs = std::filesystem;
    if (std::exchange(m_hasCheckedMode, true) || !isRegular())
        return;
    std::error_code error;
    const fs::perms mode = fs::status(m_path, error).permissions();
    if (!error && (mode & fs::perms::others_read) != fs::perms::none)
        warnOfPublicSecret(m_path);
}

std::optional<Error> DeliveredFile::place(const std::string &bytes)
{
    if (!isRegular() || hasPlaced(bytes))
        return std::nullopt;
    if (!m_placement) {
        std::optional<std::string> before = readRegularFile(m_path);
        if (before == bytes)
            return std::nullopt;
        if (std::error_code error; !before && std::filesystem::exists(m_path, error))
            return Error{m_path + " cannot be read, so it could not be put back after the verification."};
        m_placement = Placement{.before = std::move(before)};
        if (!keepPlacement() && !std::exchange(m_hasWarned, true))
            log(copyProblem("verification").text);
    }
    m_placement->bytes = bytes;
    std::optional<Error> problem = m_writer.write(bytes);
    if (problem) // A part of the file may be overwritten.
        putBack();
    return problem;
}

/// The copy is empty if there was no file. Otherwise it has a line break, and then the content.
bool DeliveredFile::keepPlacement() const
{
    return placementFile().write(m_placement->before ? '\n' + *m_placement->before : std::string());
}

void DeliveredFile::putBack()
{
    if (!m_placement)
        return;
    m_placement->bytes.reset();
    const std::optional<std::string> &before = m_placement->before;
    std::optional<Error> problem;
    if (!before)
        removeFile();
    else if (readRegularFile(m_path) != before)
        problem = m_writer.write(*before, Overwrite::AlsoIfDiskIsFull);
    placementFile().remove();
    if (problem) // The copy may have had the last free space.
        problem = m_writer.write(*before, Overwrite::AlsoIfDiskIsFull);
    if (!problem) {
        m_placement.reset();
        return;
    }
    log(problem->text);
    std::ignore = keepPlacement();
}

std::optional<Configuration> DeliveredFile::readLast() const
{
    return isRegular() && !m_placement && !readGoodFile(m_path) ? readLastFile(m_path) : std::nullopt;
}

Error DeliveredFile::copyProblem(const std::string &occasion) const
{
    return {"No copy of " + m_path + " can be kept during the " + occasion
            + ". Make its folder writable, or set XDG_CACHE_HOME to a folder of this user with free space."};
}

void warnOfPublicSecret(const std::string &path)
{
    log("Warning: " + path + " gets a secret, and its mode lets all users read it. Use chmod o-r.");
}

} // namespace nesoi
