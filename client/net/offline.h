// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

// What `nesoi run` and `nesoi watch` keep for their next start.

constexpr std::size_t maxOfflineBytes = std::size_t{1} << 30; ///< The largest --max-body of a node

/// Returns FNV-1a in decimal, which stays the same after an upgrade, unlike std::hash.
std::string stableHashOf(std::string_view bytes);

/// Resolves no links. Returns an empty path if the working directory is gone.
std::filesystem::path absolutePathOf(const std::string &file);

/// A file in a cache folder that only this user can open.
class CacheEntry
{
public:
    /// Entries with the same name and the same keys, in any order, are the same file.
    CacheEntry(const std::string &name, std::vector<std::string> keys);

    [[nodiscard]] std::optional<std::string> read() const;
    /// Returns false if there is no usable cache folder.
    [[nodiscard]] bool write(std::string_view bytes) const;
    void remove() const;

    [[nodiscard]] const std::string &path() const { return m_path.native(); }
    /// Returns the same entry in a private folder in $TMPDIR, or else in memory. It may not survive a reboot.
    [[nodiscard]] CacheEntry temporary() const;

private:
    std::filesystem::path m_folder;
    std::filesystem::path m_path;
};

/// Returns the entry of this kind that belongs to a file.
CacheEntry cacheEntryOf(const std::string &file, const std::string &kind);

/// Removes what killed processes were writing to the cache.
void removeAbandonedCacheFiles();

/// A hidden file beside a regular file, or else an entry in the cache. Only this user can read it.
class SideFile
{
public:
    /// The hidden file is .FILE.nesoi-KIND.
    SideFile(const std::string &file, const std::string &kind);
    /// Uses only the cache.
    explicit SideFile(CacheEntry entry);

    [[nodiscard]] std::optional<std::string> read() const;
    /// Returns false if neither place is writable.
    [[nodiscard]] bool write(std::string_view bytes) const;
    /// Overwrites the file in place, which works on a full disk unless it grows. A crash may leave it damaged.
    [[nodiscard]] bool overwrite(std::string_view bytes) const;
    /// Writes to the cache, or else to CacheEntry::temporary(), because a program may include all files of its folder.
    /// Returns the path of the file, or an empty one.
    [[nodiscard]] std::string writeOutsideFolder(std::string_view bytes) const;
    void remove() const;

private:
    [[nodiscard]] std::string usablePath() const;

    std::string m_beside;
    CacheEntry m_entry;
};

/// Returns nothing unless the path names a regular file that can be read.
std::optional<std::string> readRegularFile(const std::string &path, std::size_t maxBytes = maxOfflineBytes);

/// Records the format of a regular file for readLastFile(): in an extended attribute, or else in the cache.
void recordFormat(const std::string &file, ConfigFormat format);
/// Returns nothing unless `nesoi run` has written this file.
std::optional<ConfigFormat> recordedFormat(const std::string &file);

/// Records which version a regular file has, in the same way. position: OrderedWatch::position().
void recordPosition(const std::string &file, const std::string &position);

/// Returns an empty string if nothing was recorded.
std::string recordedPosition(const std::string &file);

/// Returns the configuration in a regular file, unless it is missing or damaged. If its format was not recorded, the
/// format is guessed, and the result has a warning.
std::optional<Configuration> readLastFile(const std::string &file);

/// Returns the configuration in the bytes of such a file, unless they are damaged.
std::optional<Configuration> parseLastFile(const std::string &bytes, ConfigFormat format);

/// Copies an edit outside the program's folder, and logs the result. edit: nothing if it cannot be read.
bool keepEditedFile(const std::string &file, const std::optional<std::string> &edit);

/// Keeps the good version of a regular file before that gets a candidate: in a hidden file beside it, or else in the
/// cache. While this copy exists, the file is not to be trusted. Returns false if it cannot be written.
[[nodiscard]] bool keepGoodFile(const std::string &file, const Configuration &good);

/// Returns the bytes and the format that keepGoodFile() has kept.
std::optional<Configuration> readGoodFile(const std::string &file);

void removeGoodFile(const std::string &file);

} // namespace nesoi::client
