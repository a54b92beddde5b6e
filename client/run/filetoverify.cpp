// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/filetoverify.h"
#include "base/regularfile.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

constexpr std::string_view verifiedPrefix = ".nesoi-verify-";

/// Returns the folders in the order in which they are tried. The last one is $TMPDIR.
std::vector<std::filesystem::path> foldersToVerify(const std::string &original)
{
    namespace fs = std::filesystem;
    std::error_code error;
    const char *variable = std::getenv("TMPDIR");
    const fs::path temporary = variable != nullptr && *variable == '/' ? variable : "/tmp";
    const fs::path folder = fs::absolute(original, error).parent_path();
    if (fs::equivalent(folder, "/dev", error))
        return {temporary};
    return {folder, temporary};
}

void removeIfUnlocked(const std::filesystem::path &path)
{
    const int file = open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return;
    // An empty file may be so new that it has no lock yet.
    if (flock(file, LOCK_EX | LOCK_NB) == 0 && lseek(file, 0, SEEK_END) > 0)
        unlink(path.c_str());
    close(file);
}

} // namespace

FileToVerify::FileToVerify(std::string original)
    : m_original(std::move(original))
{
    for (const std::filesystem::path &folder : foldersToVerify(m_original)) {
        std::error_code error;
        for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
             entry.increment(error)) {
            if (entry->path().filename().string().starts_with(verifiedPrefix))
                removeIfUnlocked(entry->path());
        }
    }
}

std::optional<Error> FileToVerify::create(std::string_view bytes)
{
    remove();
    const std::string name = std::filesystem::path(m_original).filename();
    const std::string extension = name.substr(std::min(name.find('.'), name.size()));
    const std::vector<std::filesystem::path> folders = foldersToVerify(m_original);
    int error = 0;
    for (const std::filesystem::path &folder : folders) {
        std::string path = folder / (std::string(verifiedPrefix) + "XXXXXX" + extension);
        m_descriptor = mkostemps(path.data(), static_cast<int>(extension.size()), O_CLOEXEC);
        if (m_descriptor >= 0) {
            m_path = std::move(path);
            flock(m_descriptor, LOCK_EX | LOCK_NB);
            if (&folder != &folders.back()) // Elsewhere, the folder of the original would not protect it.
                imitatePermissions(m_original, m_descriptor);
            if (writeToDescriptor(m_descriptor, bytes))
                return std::nullopt;
        }
        error = errno;
        remove();
    }
    return writeProblem("A file for --verify in " + folders.back().string(), error);
}

void FileToVerify::remove()
{
    if (m_descriptor < 0)
        return;
    unlink(std::exchange(m_path, {}).c_str());
    close(std::exchange(m_descriptor, -1));
}

} // namespace nesoi
