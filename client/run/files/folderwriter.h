// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/foldercontent.h"
#include "net/offline.h"
#include "run/files/folderentry.h"
#include "run/run.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// One access to the files that an application has in a folder. Other instances wait until the object is destroyed.
///
/// A private subfolder has the last whole version, the one that is being written, a note for each path that was taken
/// over, and the originals. So a write can be undone after any step. See docs/internals/run.md#folders.
class FolderWriter
{
public:
    /// Whether something was there before, by the paths that are taken over
    using Notes = std::map<std::string, bool>;
    using StrayFiles = std::map<std::string, std::filesystem::path>;

    /// What an instance knows from its earlier accesses. It counts if a backup or a deployment has replaced the private
    /// subfolder since.
    struct Memory {
        FolderContent written;
        Notes notes;
        /// The permissions of files that have left, by path and whether they had a secret. A rollback restores them.
        std::map<std::pair<std::string, bool>, FilePermissions> departed;
    };

    /// Only reads.
    FolderWriter(const RunOptions::Application &application, const RunOptions &options, Memory memory = {});

    /// Returns the last whole version. It has no files before the first write.
    [[nodiscard]] const FolderContent &written() const { return m_versions.front(); }
    /// Returns that version with its present edits, or nothing if none of its files is left.
    [[nodiscard]] std::optional<FolderContent> read() const;
    /// Returns whether a write would change none of the program's files.
    [[nodiscard]] bool has(const FolderContent &content) const;
    /// Returns whether a write was interrupted, and is not undone yet.
    [[nodiscard]] bool isMixed() const { return m_isMixed; }

    // If these return false, problem() says why.
    /// Finds what is in the way of a write.
    [[nodiscard]] bool check(const FolderContent &next);
    /// Creates the folder if it is missing.
    [[nodiscard]] bool create();
    /// After a failure, the folder has its last whole version again, unless isMixed().
    [[nodiscard]] bool write(const std::string &bytes, Overwrite overwrite);
    /// Undoes an interrupted write.
    bool repair();

    /// Returns the files that have left the application but stay because of an edit, and the note that lists each.
    /// Removes the notes of those that are gone.
    [[nodiscard]] StrayFiles findStrayFiles();

    /// Returns what the next access should know.
    [[nodiscard]] Memory memory() const;
    [[nodiscard]] const std::optional<Error> &problem() const { return m_problem; }
    [[nodiscard]] int error() const { return m_error; } ///< The errno of problem(), or 0

private:
    void load();
    void preferMemory();
    void restoreNotes();
    [[nodiscard]] bool checkPath(const std::string &path, bool isSubfolder);
    [[nodiscard]] bool checkOwner(const std::string &path, const ConfigFile &file);
    [[nodiscard]] bool takeOver(const std::string &path);
    [[nodiscard]] bool apply(const FolderContent &next, Overwrite overwrite);
    [[nodiscard]] bool vacate(const std::string &path, const FolderContent &next, std::vector<std::string> &returning);
    [[nodiscard]] bool giveBack(const std::string &path, Overwrite overwrite);
    [[nodiscard]] bool deliver(const std::string &path, const FolderContent &next, Overwrite overwrite);
    [[nodiscard]] bool claim(const std::string &path, bool mayStay);
    void dropNote(const std::string &path);
    void noteStrayFile(const std::string &path);
    [[nodiscard]] bool isStray(const std::string &path) const;
    [[nodiscard]] bool isEdited(const std::string &path) const;
    void keepEdit(const std::string &path) const;
    [[nodiscard]] FolderEntry storeEntry(const std::string &path, const char *extension) const;
    bool fail(const FolderEntry &entry);
    bool fail(std::string text, int error = 0);

    const RunOptions &m_options;
    Memory m_memory;
    std::string m_name;
    FolderEntry m_root;
    FolderEntry m_store;
    CacheEntry m_checksumEntry; ///< Of the version that an instance of this user has written last
    std::shared_ptr<const int> m_lock;
    std::map<std::filesystem::path, std::string> m_reserved; ///< The paths of other options, and their names
    std::string m_bytes; ///< Of the last whole version
    std::vector<FolderContent> m_versions{1}; ///< That version, and then those that may have reached some files
    Notes m_notes;
    /// By the names of all applications in the folder. They may be gone, or taken over again.
    std::map<std::string, std::set<std::string>> m_strayFiles;
    bool m_isMixed = false;
    bool m_isStoreReplaced = false;
    bool m_isUsable = true;
    std::optional<Error> m_problem;
    int m_error = 0;
};

} // namespace nesoi::client
