// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/verify/filetoverify.h"
#include "base/regularfile.h"
#include "base/temporaryfile.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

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

} // namespace

FileToVerify::FileToVerify(std::string original)
    : m_original(std::move(original))
{
    std::ranges::for_each(foldersToVerify(m_original), removeAbandonedFiles);
}

std::optional<Error> FileToVerify::create(std::string_view bytes)
{
    remove();
    const std::string name = std::filesystem::path(m_original).filename();
    const std::string extension = name.substr(std::min(name.find('.'), name.size()));
    const std::vector<std::filesystem::path> folders = foldersToVerify(m_original);
    int error = 0;
    for (const std::filesystem::path &folder : folders) {
        TemporaryFile file = createTemporaryFile(folder, TemporaryFile::forVerifying, extension);
        m_descriptor = file.descriptor;
        if (m_descriptor >= 0) {
            m_path = std::move(file.path);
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

} // namespace nesoi::client
