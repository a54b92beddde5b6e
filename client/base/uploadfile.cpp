// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/uploadfile.h"

#include "base/progress.h"
#include "base/regularfile.h"
#include "common/text/encoding.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t blockBytes = 65536;
constexpr std::size_t maxPipeBytesInMemory = 16U << 20U; ///< Smaller pipes need no folder that is writable.
constexpr std::uint64_t maxPipeBytes = std::uint64_t{16} << 30U; ///< An endless pipe must not fill the disk.

Error readProblem(const std::string &path)
{
    return {path + " cannot be read: " + std::strerror(errno) + '.'};
}

/// Returns the folder for large temporary files. That is not /tmp, which is often in memory.
std::string largeTemporaryFolder()
{
    const char *folder = std::getenv("TMPDIR");
    if (folder != nullptr && *folder != '\0')
        return folder;
    return access("/var/tmp", W_OK) == 0 ? "/var/tmp" : "/tmp";
}

/// Returns the descriptor of a new file that has no name, or -1.
int createNamelessFile(const std::string &folder)
{
    std::string name = folder + "/nesoi-XXXXXX";
    const int file = mkostemp(name.data(), O_CLOEXEC);
    if (file >= 0)
        unlink(name.c_str());
    return file;
}

} // namespace

UploadFile::~UploadFile()
{
    if (m_rest >= 0)
        close(m_rest);
}

std::optional<Error> UploadFile::open(const std::string &path)
{
    m_rest = path == "-" ? dup(STDIN_FILENO) : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    using Status = struct stat;
    Status status{};
    if (m_rest < 0 || fstat(m_rest, &status) != 0)
        return readProblem(path);
    const bool hasSize = S_ISREG(status.st_mode) && status.st_size > 0;
    const std::size_t headBytes = hasSize ? blockBytes : maxPipeBytesInMemory;
    m_head.reserve(headBytes + blockBytes);
    std::array<char, blockBytes> block{};
    while (m_head.size() <= headBytes) {
        const ssize_t count = ::read(m_rest, block.data(), block.size());
        if (count <= 0)
            return count < 0 ? std::optional(readProblem(path)) : std::nullopt;
        m_head.append(block.data(), static_cast<std::size_t>(count));
    }
    if (!hasSize && !mayBeUsable())
        return Error{(path == "-" ? "The input" : path) + " is neither an export nor a backup."};
    if (!hasSize)
        return copyRestOfPipe(path);
    m_restOffset = lseek(m_rest, 0, SEEK_CUR);
    m_restSize = static_cast<std::uint64_t>(std::max<off_t>(status.st_size - m_restOffset, 0));
    return std::nullopt;
}

std::optional<Error> UploadFile::copyRestOfPipe(const std::string &path)
{
    const std::string folder = largeTemporaryFolder();
    const auto copyProblem = [&] {
        return Error{"The input cannot be copied to " + folder + ": " + std::strerror(errno)
                     + ". Name a regular file, or set TMPDIR to a folder with enough space."};
    };
    Progress progress;
    const int pipe = std::exchange(m_rest, createNamelessFile(folder));
    std::optional<Error> problem = m_rest < 0 ? std::optional(copyProblem()) : std::nullopt;
    std::array<char, blockBytes> block{};
    for (ssize_t count = 0; !problem && (count = ::read(pipe, block.data(), block.size())) != 0;) {
        if (count < 0)
            problem = readProblem(path);
        else if (size() > maxPipeBytes)
            problem = Error{"A pipe may have at most 16 GiB. Save the input in a regular file, and name that."};
        else if (!writeToDescriptor(m_rest, {block.data(), static_cast<std::size_t>(count)}))
            problem = copyProblem();
        else
            m_restSize += static_cast<std::uint64_t>(count);
        progress.show("reading, " + megabytes(size()));
    }
    close(pipe);
    return problem;
}

/// Returns whether the beginning is that of a backup, or of JSON, which may have comments.
bool UploadFile::mayBeUsable() const
{
    const std::string text = normalizeUnicode(std::string_view(m_head).substr(0, blockBytes));
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    return isGzip() || isDataFile() || (first != std::string::npos && first == text.find_first_of("{[#/"));
}

bool UploadFile::isExport() const
{
    const std::string beginning = normalizeUnicode(std::string_view(m_head).substr(0, blockBytes));
    return !isDataFile() && beginning.contains("\"nesoi_export\"");
}

std::optional<std::size_t> UploadFile::read(std::uint64_t offset, std::span<char> buffer) const
{
    if (offset < m_head.size())
        return m_head.copy(buffer.data(), buffer.size(), offset);
    if (offset >= size())
        return 0;
    const ssize_t count = pread(m_rest, buffer.data(), std::min<std::uint64_t>(buffer.size(), size() - offset),
                                m_restOffset + static_cast<off_t>(offset - m_head.size()));
    return count > 0 ? std::optional(static_cast<std::size_t>(count)) : std::nullopt;
}

} // namespace nesoi::client
