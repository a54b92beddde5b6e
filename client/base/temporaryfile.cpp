// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/temporaryfile.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <ctime>

namespace nesoi::client
{

namespace
{

void removeIfUnlocked(const std::filesystem::path &path)
{
    constexpr std::time_t maxSecondsUntilLock = 3600;
    using Status = struct stat;
    Status status{};
    if (lstat(path.c_str(), &status) != 0 || (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)))
        return;
    std::error_code error;
    if (std::filesystem::is_empty(path, error) && status.st_mtime > std::time(nullptr) - maxSecondsUntilLock)
        return; // It may be so new that it has no lock yet.
    const int file = open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return;
    if (flock(file, LOCK_SH | LOCK_NB) == 0)
        std::filesystem::remove_all(path, error);
    close(file);
}

} // namespace

TemporaryFile createTemporaryFile(const std::filesystem::path &folder, const char *prefix, const std::string &extension)
{
    TemporaryFile file{.path = folder / (prefix + ("XXXXXX" + extension))};
    file.descriptor = mkostemps(file.path.data(), static_cast<int>(extension.size()), O_CLOEXEC);
    if (file.descriptor >= 0)
        flock(file.descriptor, LOCK_EX | LOCK_NB);
    return file;
}

TemporaryFile createTemporaryFolder(const std::filesystem::path &parent)
{
    TemporaryFile folder{.path = parent / (TemporaryFile::forVerifying + std::string("XXXXXX"))};
    if (mkdtemp(folder.path.data()) != nullptr)
        folder.descriptor = open(folder.path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (folder.descriptor >= 0)
        flock(folder.descriptor, LOCK_EX | LOCK_NB);
    return folder;
}

void removeAbandonedFiles(const std::filesystem::path &folder)
{
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename();
        if (name.starts_with(TemporaryFile::forReplacing) || name.starts_with(TemporaryFile::forVerifying))
            removeIfUnlocked(entry->path());
    }
}

} // namespace nesoi::client
