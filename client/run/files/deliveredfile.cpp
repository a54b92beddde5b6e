// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/deliveredfile.h"
#include "base/output.h"
#include "common/text/encoding.h"
#include "run/files/writetarget.h"

#include <filesystem>
#include <tuple>
#include <utility>

namespace nesoi::client
{

DeliveredFile::DeliveredFile(EventLoop &loop, std::string path, const RunOptions &options)
    : m_loop(loop)
    , m_path(std::move(path))
    , m_anchor(m_path)
    , m_options(options)
    , m_file(loop, m_path, options.overwrite, options.keepsEdits)
    , m_edits(m_path)
{
}

DeliveredFile::DeliveredFile(EventLoop &loop, const RunOptions::Application &application, const RunOptions &options)
    : DeliveredFile(loop, application.file, options)
{
    m_application = &application;
    if (namesFolder(m_path))
        becomeFolder();
}

void DeliveredFile::becomeFolder()
{
    m_folder.emplace(m_loop, *m_application, m_options);
    m_anchor = anchorOfFolder(*m_application);
}

std::optional<Error> DeliveredFile::prepare(bool isFolder)
{
    if (m_application == nullptr || m_path.empty() || (!isFolder && !m_folder))
        return std::nullopt;
    m_hasOtherKind = !isFolder;
    if (std::optional<Error> problem = checkKind(*m_application, isFolder, m_options))
        return problem;
    if (!m_folder) {
        becomeFolder();
        start();
    }
    return m_folder->create();
}

bool DeliveredFile::exists() const
{
    std::error_code error;
    if (m_folder)
        return std::filesystem::is_directory(m_path, error) && !isMixed() && !m_hasOtherKind;
    return m_path.empty() || isStream() || std::filesystem::is_regular_file(m_path, error);
}

bool DeliveredFile::allowsStartWithLastFile() const
{
    if (!m_options.hasProgram())
        return false;
    if (m_folder) // Its paths come with the version, so any write can fail although the command line is right.
        return content() && exists() && !m_options.keepsEdits;
    return (isOutOfSpace() || target().writeError() == EROFS) && recordedFormat(m_path);
}

std::string DeliveredFile::position() const
{
    return m_folder ? SideFile(m_anchor, "version").read().value_or("") : recordedPosition(m_path);
}

void DeliveredFile::start()
{
    if (!isRegular())
        return;
    target().start();
    if (const std::optional<std::string> kept = placementFile().read()) {
        m_placement = Placement{.before = kept->empty() ? std::nullopt : std::optional(kept->substr(1))};
        const WatchedFile::Content before = m_placement->before;
        putBack();
        target().expect(before);
    }
    if (m_options.keepsEdits)
        recallBase();
    else
        m_edits.remove();
    m_owesReload = m_options.reloads() && reloadMarkOf(m_anchor).read();
    if (m_options.reloads())
        m_loaded = m_original = content();
    m_hasLeftover = readGoodFile(m_anchor).has_value();
    if (m_options.hasProgram())
        dropLeftover();
}

void DeliveredFile::recallBase()
{
    m_edits.load();
    const std::optional<EditMemory::Base> &base = m_edits.base();
    if (base && m_file.wasWrittenWithOther(base->bytes)) // An older release has written it since.
        return m_edits.leaveBase(std::nullopt, {});
    if (!base || m_placement || !m_file.readEdit())
        return;
    m_file.assumeWritten(base->bytes);
    m_format = base->format;
    m_position = base->position;
    recordVersion(); // A program that replaces the file drops its extended attributes.
}

void DeliveredFile::noteBase(const Configuration &content, const std::string &position)
{
    if (m_options.keepsEdits && isRegular() && target().expected() == content.bytes)
        m_edits.setBase({content.bytes, content.format, content.version, position});
}

/// Returns what the file has apart from a placement, if that is an edit which --keep-edits keeps.
std::optional<std::string> DeliveredFile::keptEdit()
{
    const std::optional<EditMemory::Base> &base = m_edits.base();
    if (!base || (!m_placement && !target().compare()) || target().expected() != base->bytes)
        return std::nullopt;
    std::optional<std::string> edit = m_placement ? m_placement->before : m_file.readEdit();
    return edit != base->bytes && edit != "" ? std::move(edit) : std::nullopt;
}

/// A program that saves its settings before it exits would replace the new version with the old values.
void DeliveredFile::undoEditOfStoppingProgram()
{
    if (!m_bytesForRestart || !m_edits.base() || m_placement || target().read() == m_bytesForRestart)
        return;
    const std::optional<Error> problem = writeSafely(*m_bytesForRestart, Overwrite::AlsoIfDiskIsFull);
    log(problem ? problem->text : m_path + " is restored, because it was edited before the program could load it.");
    m_file.assumeWritten(m_edits.base()->bytes);
    recordVersion();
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
    if (std::optional<Error> problem = isNeeded ? writeGood(content, overwrite) : std::nullopt)
        return problem;
    if (isStream())
        return std::nullopt;
    m_format = content.format;
    if (!position.empty())
        m_position = position;
    recordVersion();
    noteBase(content, m_position);
    removeGoodFile(m_anchor);
    return std::nullopt;
}

void DeliveredFile::recordVersion() const
{
    if (m_folder && !m_position.empty())
        std::ignore = SideFile(m_anchor, "version").write(m_position);
    if (m_folder || !m_format || m_file.isDisplaced())
        return;
    recordFormat(m_path, *m_format);
    if (!m_position.empty())
        recordPosition(m_path, m_position);
}

bool DeliveredFile::isEdited()
{
    const bool differs = m_placement ? m_placement->before != target().expected() : target().compare();
    return differs && !keptEdit();
}

void DeliveredFile::restoreIfEdited()
{
    undoEditOfStoppingProgram();
    if (m_placement || !isEdited())
        return;
    const std::optional<Error> problem = writeSafely(*content(), Overwrite::AlsoIfDiskIsFull);
    log(problem ? problem->text : m_path + " is restored.");
    if (!problem)
        recordVersion();
}

/// The candidate may have filled the disk. Then only the copy of the good version has the space for that version.
std::optional<Error> DeliveredFile::writeGood(const Configuration &content, Overwrite overwrite)
{
    std::optional<Error> problem = replace(content, overwrite);
    const std::optional<Configuration> good = problem && !isStream() ? readGoodFile(m_anchor) : std::nullopt;
    if (!good)
        return problem;
    removeGoodFile(m_anchor);
    problem = replace(content, overwrite);
    if (problem)
        std::ignore = keepGoodFile(m_anchor, *good);
    return problem;
}

std::optional<Error> DeliveredFile::writeCandidate(const Configuration &content, const Configuration &good,
                                                   bool isNeeded)
{
    if (m_path.empty() || !isNeeded)
        return std::nullopt;
    if (!isStream() && !keepGoodFile(m_anchor, good))
        return copyProblem("rollout");
    return replace(content, Overwrite::IfIrreplaceable);
}

/// Writes the bytes unless the file keeps an edit of them, and ends a placement.
std::optional<Error> DeliveredFile::replace(const Configuration &next, Overwrite overwrite)
{
    m_hasLeftover = false;
    undoEditOfStoppingProgram();
    if (writeWithLeavingFiles(next.bytes))
        return std::nullopt;
    endWaitForRestart();
    if (m_options.keepsEdits && m_edits.isNew() && isRegular() && wouldKeepEdit(m_path, next.bytes)) {
        putBack();
        if (m_file.readEdit()) { // It is from before the first run with --keep-edits.
            m_file.assumeWritten(next.bytes);
            noteBase(next, {});
        }
    }
    if (target().expected() == next.bytes && keptEdit()) {
        putBack();
        return std::nullopt;
    }
    if (!m_placement && !target().expected() && isRegular()) // The file may have been created since the start.
        target().adopt();
    std::optional<std::string> before = content();
    const bool isThere = !m_options.hasProgram()
        && (m_folder && !m_placement ? m_folder->has(next.bytes) : before == next.bytes && !isEdited());
    if (!isThere && m_options.reloads() && !std::exchange(m_owesReload, true) && isRegular()) {
        m_loaded = std::move(before);
        std::ignore = reloadMarkOf(m_anchor).write({});
    }
    std::optional<Error> problem
        = m_options.keepsEdits && isRegular() ? changeBase(next, overwrite) : writeSafely(next.bytes, overwrite);
    if (!problem && std::exchange(m_placement, std::nullopt))
        placementFile().remove();
    return problem;
}

/// A program that is to be restarted serves until its drain and its stop have ended, and may open its files for each
/// request. So the files that leave a folder stay as a placement, which also ends if this process is killed.
/// Returns false if the bytes need an ordinary write.
bool DeliveredFile::writeWithLeavingFiles(const std::string &bytes)
{
    const bool restarts = m_options.hasProgram() && m_options.onChange == RunOptions::OnChange::Restart;
    if (!m_folder || !restarts || m_isStarting || (m_placement && !m_placement->awaitsRestart))
        return false;
    const std::optional<FolderContent> present = FolderContent::parse(m_folder->read().value_or(""));
    std::optional<FolderContent> both = FolderContent::parse(bytes);
    if (!present || !both || !both->keepFilesOf(*present))
        return false;
    const std::optional<Placement> earlier = std::exchange(m_placement, Placement{both->print(), bytes, true});
    if (keepPlacement() && !m_folder->place(*m_placement->bytes)) {
        m_folder->expect(bytes);
        return true;
    }
    m_placement = earlier;
    if (!m_placement || !keepPlacement())
        placementFile().remove();
    return false;
}

void DeliveredFile::endWaitForRestart()
{
    if (m_placement)
        m_placement->awaitsRestart = false;
}

/// Sets the present edit aside, and writes the new bytes. If the file returns to a version, it gets its edit back.
std::optional<Error> DeliveredFile::changeBase(const Configuration &next, Overwrite overwrite)
{
    const std::optional<EditMemory::Base> base = m_edits.base();
    const std::optional<std::string> before = target().read();
    const std::optional<std::string> edit = m_edits.earlierEditOf(next);
    m_edits.leaveBase(keptEdit(), next.version);
    if (std::optional<Error> problem = writeSafely(edit.value_or(next.bytes), overwrite)) {
        if (base && target().read() == before) // Otherwise a part of the file is overwritten, which is no edit.
            m_edits.setBase(*base);
        return problem;
    }
    if (edit) {
        log(m_path + " gets back the edit that it had with this version.");
        m_file.assumeWritten(next.bytes);
    }
    noteBase(next, m_position);
    if (m_options.onChange == RunOptions::OnChange::Restart)
        m_bytesForRestart = edit.value_or(next.bytes);
    return std::nullopt;
}

/// With --in-place, a kill could leave a mix of two versions. The copy of a placement lets the next start finish the
/// write.
std::optional<Error> DeliveredFile::writeSafely(const std::string &bytes, Overwrite overwrite)
{
    if (m_options.overwrite == Overwrite::Always && !m_folder && !m_placement
        && target().read().value_or(bytes) != bytes) {
        std::ignore = placementFile().write('\n' + bytes);
        std::optional<Error> problem = target().write(bytes, overwrite);
        placementFile().remove();
        if (!isOutOfSpace()) // Otherwise the copy may have had the last free space.
            return problem;
    }
    return target().write(bytes, overwrite);
}

/// Returns what the file has apart from a placement or an edit, or nothing if it is missing.
std::optional<std::string> DeliveredFile::content() const
{
    return isRegular() ? target().expected() : std::nullopt;
}

void DeliveredFile::confirmLoad()
{
    m_loaded.reset();
    m_bytesForRestart.reset();
    if (std::exchange(m_owesReload, false) && isRegular())
        reloadMarkOf(m_anchor).remove();
}

std::optional<Error> DeliveredFile::writeBack(const std::optional<std::string> &bytes, bool isNeeded)
{
    if (!isNeeded || !isRegular())
        return std::nullopt;
    std::optional<Error> problem
        = write({bytes.value_or(""), ConfigFormat::Text}, true, {}, Overwrite::AlsoIfDiskIsFull);
    if (!bytes) {
        m_edits.leaveBase(std::nullopt, {});
        target().write(std::nullopt, Overwrite::IfIrreplaceable);
    }
    return problem;
}

bool DeliveredFile::restoreGoodFile()
{
    endWaitForRestart();
    putBack();
    undoEditOfStoppingProgram();
    const std::optional<Configuration> good = isRegular() ? readGoodFile(m_anchor) : std::nullopt;
    if (!good)
        return false;
    const std::optional<Error> problem = write(*good, true, {}, Overwrite::AlsoIfDiskIsFull);
    log(problem ? problem->text : m_path + " has its last good version again.");
    return !problem;
}

void DeliveredFile::keepCandidate() const
{
    if (isRegular())
        removeGoodFile(m_anchor);
}

void DeliveredFile::warnIfPublic()
{
    if (std::exchange(m_hasCheckedMode, true) || !isRegular() || m_folder)
        return;
    m_file.compare();
    if (m_file.permissions() && (m_file.permissions()->mode & S_IROTH) != 0)
        warnOfPublicSecret(m_path);
}

std::optional<Error> DeliveredFile::place(const std::string &bytes)
{
    if (!isRegular() || hasPlaced(bytes))
        return std::nullopt;
    if (!m_placement) {
        if (std::error_code error; !m_folder && !m_file.read() && std::filesystem::exists(m_path, error))
            restoreIfEdited(); // A link or a huge edit could not be put back.
        std::optional<std::string> before = target().read();
        if (m_folder ? m_folder->has(bytes) : before == bytes)
            return std::nullopt;
        if (std::error_code error; !m_folder && !before && std::filesystem::exists(m_path, error))
            return Error{m_path + " cannot be read, so it could not be put back after the verification."};
        m_placement = Placement{.before = std::move(before)};
        if (!keepPlacement() && !std::exchange(m_hasWarned, true))
            log(copyProblem("verification").text);
    }
    endWaitForRestart();
    m_placement->bytes = bytes;
    std::optional<Error> problem = target().place(bytes);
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
    if (!m_placement || m_placement->awaitsRestart)
        return;
    m_placement->bytes.reset();
    const std::optional<std::string> &before = m_placement->before;
    std::optional<Error> problem = target().putBack(before);
    placementFile().remove();
    if (problem) // The copy may have had the last free space.
        problem = target().putBack(before);
    if (!problem) {
        m_placement.reset();
        return;
    }
    log(problem->text);
    std::ignore = keepPlacement();
}

std::optional<Configuration> DeliveredFile::readLast()
{
    if (!isRegular() || m_placement || readGoodFile(m_anchor))
        return std::nullopt;
    if (keptEdit()) // Otherwise the stored version would count as a change when a node responds.
        return parseLastFile(m_edits.base()->bytes, m_edits.base()->format);
    target().adopt();
    if (m_folder)
        return isMixed() ? std::nullopt : parseLastFile(content().value_or(""), ConfigFormat::Folder);
    std::optional<Configuration> last = readLastFile(m_path);
    if (last && last->warning.empty())
        m_format = last->format;
    return last;
}

Error DeliveredFile::copyProblem(const std::string &occasion) const
{
    return {"No copy of " + m_path + " can be kept during the " + occasion
            + ". Make its folder writable, or set XDG_CACHE_HOME to a folder of this user with free space."};
}

std::optional<Error> checkKind(const RunOptions::Application &application, bool isFolder, const RunOptions &options)
{
    if (!isFolder)
        return Error{application.file + " cannot be written: it is a folder. Name a file, because /app/"
                     + application.name + " is one."};
    if (options.keepsEdits)
        return Error{"--keep-edits does not work with a folder, and /app/" + application.name
                     + " is one. Remove the option."};
    const Result<WriteTarget, Error> target = WriteTarget::checked(withoutEndSlash(application.file), true);
    return target ? std::nullopt : std::optional(target.error());
}

std::string describeWriteFailure(const Error &problem)
{
    const std::size_t reason = problem.text.rfind(" cannot be written");
    return reason == std::string::npos || !isUtf8(problem.text.substr(reason))
        ? "The file cannot be written. The log of the instance says why."
        : "The file" + problem.text.substr(reason);
}

bool wouldKeepEdit(const std::string &path, const std::string &bytes)
{
    if (readRegularFile(path).value_or("").empty())
        return false;
    EditMemory memory(path);
    memory.load();
    if (memory.isNew())
        return WatchedFile::wasLastWritten(path, bytes);
    return memory.base() && memory.base()->bytes == bytes;
}

void warnOfPublicSecret(const std::string &path)
{
    log("Warning: " + path + " gets a secret, and its mode lets all users read it. Use chmod o-r.");
}

} // namespace nesoi::client
