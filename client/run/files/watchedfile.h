// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/offline.h"
#include "run/files/filewriter.h"
#include "run/files/watchedpath.h"

#include <sys/stat.h>

#include <optional>
#include <string>

namespace nesoi::client
{

/// Writes a file, logs when something else changes it, and keeps a copy of an edit before it overwrites that.
///
/// It reads the file only if its status has changed. A record in the cache tells the next start, and other instances,
/// what was written. A stream is only written.
class WatchedFile : public WatchedPath
{
public:
    /// expectsEdits: an edit that readEdit() returns is no problem.
    WatchedFile(EventLoop &loop, const std::string &path, Overwrite overwrite, bool expectsEdits);

    void start() override;
    void adopt() override;
    void expect(Content content) override;
    [[nodiscard]] const Content &expected() const override { return m_expected; }
    bool compare() override;
    [[nodiscard]] bool hasKnownEdit() const override { return !m_logged.empty() && !m_isLoggedEditExpected; }
    [[nodiscard]] Content read() const override;
    std::optional<Error> write(const Content &content, Overwrite overwrite) override;
    std::optional<Error> place(const std::string &bytes) override;
    std::optional<Error> putBack(const Content &before) override;
    [[nodiscard]] int writeError() const override { return m_writer.error(); }

    /// Expects these bytes as if write() had written them. Any other content of the file is an edit.
    void assumeWritten(const std::string &bytes);
    /// Like read(), but also returns nothing for an empty file, which is more likely the result of a crash.
    [[nodiscard]] Content readEdit() const;

    /// Returns whether a link, a folder or a special file has taken the place of the regular file.
    [[nodiscard]] bool isDisplaced() const;
    [[nodiscard]] bool isStream() const { return !S_ISREG(m_entry.stx_mode) && m_writer.isStream(); }
    /// Return the permissions that a write gives the file, unless it is new.
    [[nodiscard]] const std::optional<FilePermissions> &permissions() const { return m_record.permissions; }
    static std::optional<FilePermissions> recordedPermissions(const std::string &path);
    /// Returns whether the record says that the last write() had these bytes.
    static bool wasLastWritten(const std::string &path, const std::string &bytes);
    /// Returns whether the last write of any run is known to have had other bytes.
    [[nodiscard]] bool wasWrittenWithOther(const std::string &bytes) const;

private:
    using Status = struct statx;
    using Checksum = std::string; ///< Empty if it is not known

    struct Record {
        Checksum written;
        Checksum placed;
        std::optional<FilePermissions> permissions;
    };

    static Record readRecord(const CacheEntry &entry);
    void saveRecord() const;
    [[nodiscard]] bool writeRecord(const Checksum &placed) const;
    [[nodiscard]] Checksum readChecksum() const;
    void notePermissions();
    void logEdit(const Status &status, bool differs);
    void keepEdit();
    std::optional<Error> change(const Content &content, Overwrite overwrite);

    std::string m_path;
    bool m_expectsEdits;
    FileWriter m_writer;
    CacheEntry m_recordEntry;
    Timer m_timer;
    Record m_record;
    Content m_expected;
    Checksum m_expectedSum;
    Checksum m_found; ///< At the last comparison
    Checksum m_logged; ///< Of the edit that the log has reported
    bool m_isLoggedEditExpected = false;
    Checksum m_kept; ///< Of the edit that has a copy
    std::string m_stamp; ///< While the file has this stamp, m_found is valid.
    Status m_entry{}; ///< Of the path itself, when the permissions were noted
    Status m_target{}; ///< The same, but at the end of its links
};

} // namespace nesoi::client
