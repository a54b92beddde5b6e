// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "net/offline.h"
#include "run/files/editmemory.h"
#include "run/files/watchedfile.h"
#include "run/files/watchedfolder.h"
#include "run/run.h"

#include <optional>
#include <string>

namespace nesoi::client
{

/// The file of an application or a template, as the program reads it. A folder counts as one file.
///
/// While it has a candidate, or bytes that are placed for a verification, a SideFile has what it must return to. So the
/// next start can repair it if this process is killed. Another one exists while the file waits for a reload command.
///
/// With --keep-edits, an edit stands in for the bytes that were written. Callers see only those bytes.
class DeliveredFile
{
public:
    /// path: empty if there is no file. Then all functions succeed without any effect.
    DeliveredFile(EventLoop &loop, std::string path, const RunOptions &options);
    /// Its path may also be a folder.
    DeliveredFile(EventLoop &loop, const RunOptions::Application &application, const RunOptions &options);

    /// Call it before an application is written or placed. Refuses a folder for a file, and a file for a folder. A
    /// missing path becomes what the application is.
    [[nodiscard]] std::optional<Error> prepare(bool isFolder);
    [[nodiscard]] bool isFolder() const { return m_folder.has_value(); }
    /// Returns whether a folder has files of two versions, which the program must not get. Each access tries a repair.
    [[nodiscard]] bool isMixed() const { return m_folder && m_folder->isMixed(); }
    [[nodiscard]] bool hasStrayFile() const { return m_folder && m_folder->hasStrayFile(); }
    /// Returns whether there is something that the program can read, whatever it contains.
    [[nodiscard]] bool exists() const;

    /// Repairs what a killed process has left. But a service that is still running keeps its candidate, which may have
    /// been promoted, until the first write or dropLeftover().
    void start();
    [[nodiscard]] bool hasLeftover() const { return m_hasLeftover; }
    void dropLeftover();

    /// Call it before a write. Until a start, the files that leave a folder stay for the program that is to be
    /// restarted.
    void setStarting(bool isStart) { m_isStarting = isStart; }
    /// Returns `isNeeded` for the writes. isStart: the program starts next. hasChanged: it lacks the new bytes.
    [[nodiscard]] bool needsWrite(bool isStart, bool hasChanged) const;
    /// Writes a version that is no candidate. isNeeded: false if the program has these bytes. position: optional; see
    /// recordPosition().
    std::optional<Error> write(const Configuration &content, bool isNeeded, const std::string &position = {},
                               Overwrite overwrite = Overwrite::IfIrreplaceable);
    /// Like write(), but keeps the good version first.
    std::optional<Error> writeCandidate(const Configuration &content, const Configuration &good, bool isNeeded);
    /// Returns whether the last write to the file has failed because of a full disk or a quota.
    [[nodiscard]] bool isOutOfSpace() const { return isLackOfSpace(target().writeError()); }
    /// Returns whether the program may start although that write has failed. Other causes need a correction.
    [[nodiscard]] bool allowsStartWithLastFile() const;
    /// Puts the good version back if the file may have a candidate or placed bytes. Returns whether it had the former.
    bool restoreGoodFile();
    /// The candidate has become the good version.
    void keepCandidate() const;

    /// Returns whether something else has edited or deleted the file, unless --keep-edits keeps that edit. A
    /// verification must then place() its content.
    [[nodiscard]] bool isEdited();
    /// Undoes that, unless bytes are placed. Call it before the program is made to read its files. Logs a failure.
    void restoreIfEdited();
    [[nodiscard]] bool hasKnownEdit() const { return target().hasKnownEdit(); }

    /// The file is about to get a secret. It keeps its mode, because the program may read it as another user.
    void warnIfPublic();

    /// Returns whether the file has changed since the last confirmLoad(), even in an earlier run.
    [[nodiscard]] bool owesReload() const { return m_owesReload; }
    /// The program has loaded the file.
    void confirmLoad();
    /// Return what the file had at that time, and at the start. They return nothing if it was missing.
    [[nodiscard]] std::optional<std::string> loaded() const { return m_owesReload ? m_loaded : content(); }
    [[nodiscard]] const std::optional<std::string> &original() const { return m_original; }
    /// Writes one of these.
    std::optional<Error> writeBack(const std::optional<std::string> &bytes, bool isNeeded);

    /// Lets a regular file have these bytes until putBack(), or until a write that is needed.
    std::optional<Error> place(const std::string &bytes);
    [[nodiscard]] bool hasPlaced(const std::string &bytes) const { return m_placement && m_placement->bytes == bytes; }
    void putBack();

    /// Returns readLastFile(), unless the file may have a candidate or placed bytes. The file is then expected to stay
    /// as it is, even with an edit. So call this only while the program has no configuration.
    [[nodiscard]] std::optional<Configuration> readLast();
    [[nodiscard]] const std::string &path() const { return m_path; }
    /// Returns the file after which each SideFile is named.
    [[nodiscard]] const std::string &anchor() const { return m_anchor; }
    /// Returns the last position of write(), even from an earlier run, or an empty string.
    [[nodiscard]] std::string position() const;
    /// Returns whether the path names, or will name, a file that stores its content.
    [[nodiscard]] bool isRegular() const { return !m_path.empty() && !isStream(); }
    [[nodiscard]] bool isStream() const { return m_file.isStream(); }

private:
    struct Placement {
        std::optional<std::string> bytes{}; ///< Nothing if it is not known what the file has
        std::optional<std::string> before{}; ///< Nothing if the file did not exist
        bool awaitsRestart = false; ///< It is no verification, but has the files that leave. putBack() keeps it.
    };

    [[nodiscard]] WatchedPath &target() { return m_folder ? static_cast<WatchedPath &>(*m_folder) : m_file; }
    [[nodiscard]] const WatchedPath &target() const
    {
        return m_folder ? static_cast<const WatchedPath &>(*m_folder) : m_file;
    }
    void becomeFolder();
    [[nodiscard]] std::optional<Error> writeGood(const Configuration &content, Overwrite overwrite);
    [[nodiscard]] std::optional<Error> replace(const Configuration &next, Overwrite overwrite);
    [[nodiscard]] bool writeWithLeavingFiles(const std::string &bytes);
    void endWaitForRestart();
    void recallBase();
    void undoEditOfStoppingProgram();
    void noteBase(const Configuration &content, const std::string &position);
    [[nodiscard]] std::optional<std::string> keptEdit();
    [[nodiscard]] std::optional<Error> changeBase(const Configuration &next, Overwrite overwrite);
    [[nodiscard]] std::optional<std::string> content() const;
    [[nodiscard]] std::optional<Error> writeSafely(const std::string &bytes, Overwrite overwrite);
    void recordVersion() const;
    [[nodiscard]] bool keepPlacement() const;
    [[nodiscard]] SideFile placementFile() const { return {m_anchor, "placed"}; }
    [[nodiscard]] Error copyProblem(const std::string &occasion) const;

    EventLoop &m_loop;
    std::string m_path;
    std::string m_anchor;
    const RunOptions::Application *m_application = nullptr; ///< Null for a template
    const RunOptions &m_options;
    WatchedFile m_file;
    std::optional<WatchedFolder> m_folder; ///< Stands in for m_file
    bool m_hasOtherKind = false; ///< The last application was a file.
    EditMemory m_edits; ///< Has no base without --keep-edits
    /// With --keep-edits, what the file must have when the pending restart of the program ends
    std::optional<std::string> m_bytesForRestart;
    std::optional<ConfigFormat> m_format; ///< Of the last write(), for a file that is restored
    std::string m_position; ///< Likewise
    std::optional<Placement> m_placement;
    bool m_isStarting = true;
    bool m_hasLeftover = false;
    bool m_owesReload = false;
    std::optional<std::string> m_loaded; ///< content() before the reload was owed
    std::optional<std::string> m_original; ///< Only with a reload command
    bool m_hasWarned = false; ///< That a placement cannot be kept
    bool m_hasCheckedMode = false;
};

/// Returns DeliveredFile::anchor() of a folder. Its hidden files are inside it, because it may be the only volume.
inline std::string anchorOfFolder(const RunOptions::Application &application)
{
    return application.file + '/' + application.name + ".folder";
}

/// Returns why the application and its path do not go together. At least one of them must be a folder.
std::optional<Error> checkKind(const RunOptions::Application &application, bool isFolder, const RunOptions &options);

/// Returns the file that exists while DeliveredFile::owesReload().
inline SideFile reloadMarkOf(const std::string &path)
{
    return {path, "reload"};
}

/// Returns whether a start with --keep-edits would leave a file as it is, although it does not have these bytes.
bool wouldKeepEdit(const std::string &path, const std::string &bytes);

/// Returns what the nodes are told about a failed write: the reason of a problem such as writeProblem(), without its
/// path. In a folder, the path is a part of the configuration, which not every reader of a host may see.
std::string describeWriteFailure(const Error &problem);

void warnOfPublicSecret(const std::string &path);

} // namespace nesoi::client
