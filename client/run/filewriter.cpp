// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/filewriter.h"
#include "base/output.h"
#include "base/regularfile.h"
#include "base/temporaryfile.h"
#include "process/program.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

namespace fs = std::filesystem;

/// The end of a chain of symbolic links. It need not exist.
struct LinkTarget {
    fs::path path;
    bool isDescriptor = false; ///< The path is a link in /proc, which names an open file.
    std::vector<uid_t> linkOwners{};
};

bool isInProc(const fs::path &folder)
{
    using SystemStatus = struct statfs;
    SystemStatus status{};
    return statfs(folder.c_str(), &status) == 0 && status.f_type == PROC_SUPER_MAGIC;
}

std::optional<uid_t> ownerOf(const fs::path &path)
{
    using Status = struct stat;
    Status status{};
    return lstat(path.c_str(), &status) == 0 ? std::optional(status.st_uid) : std::nullopt;
}

LinkTarget followLinks(const std::string &path)
{
    constexpr std::size_t maxLinks = 40; // As in Linux
    std::error_code error;
    LinkTarget target{fs::absolute(path, error)};
    while (target.linkOwners.size() < maxLinks && fs::is_symlink(target.path, error)) {
        target.isDescriptor = isInProc(target.path.parent_path());
        if (target.isDescriptor)
            break;
        target.linkOwners.push_back(ownerOf(target.path).value_or(0));
        target.path = target.path.parent_path() / fs::read_symlink(target.path, error);
    }
    return target;
}

/// Returns whether the link of a user would let root write a file that is not that user's.
bool isUnsafeForRoot(const LinkTarget &target)
{
    std::optional<uid_t> owner = ownerOf(target.path);
    if (!owner)
        owner = ownerOf(target.path.parent_path() / ".");
    const std::optional<uid_t> system = ownerOf("/"); // In a user namespace, this is not 0.
    return geteuid() == 0 && owner && std::any_of(target.linkOwners.begin(), target.linkOwners.end(), [&](uid_t user) {
               return user != 0 && user != system && user != owner;
           });
}

} // namespace

FileWriter::FileWriter(EventLoop &loop, std::string path)
    : m_path(std::move(path))
    , m_retry(loop, [this] {
        if (const std::optional<Error> problem = continueStream())
            log(problem->text);
    })
{
    if (m_path.empty())
        return;
    std::error_code error;
    removeAbandonedFiles(fs::absolute(m_path, error).parent_path()); // A SideFile lies beside the link.
    if (fs::is_symlink(m_path, error))
        removeAbandonedFiles(followLinks(m_path).path.parent_path());
}

FileWriter::~FileWriter()
{
    if (m_stream >= 0)
        close(m_stream);
}

bool FileWriter::isStream() const
{
    std::error_code error;
    return fs::is_other(m_path, error) || followLinks(m_path).isDescriptor;
}

std::optional<Error> FileWriter::write(const std::string &bytes)
{
    std::error_code error;
    const fs::file_status status = fs::status(m_path, error);
    if (error && error.value() != ENOENT)
        return writeProblem(m_path, error.value());
    const LinkTarget target = followLinks(m_path);
    if (isUnsafeForRoot(target))
        return Error{m_path + " cannot be written: the owner of the link does not own " + target.path.string()
                     + ". Name that file, or give the link to root."};

    if (target.isDescriptor && fs::equivalent(target.path.parent_path(), "/proc/self/fd", error)) {
        const int descriptor = std::atoi(target.path.filename().c_str());
        if (!isInheritedDescriptor(descriptor))
            return writeProblem(m_path, EBADF);
        return writeToDescriptor(descriptor, bytes) ? std::nullopt : std::optional(writeProblem(m_path, errno));
    }
    if (fs::is_directory(status) || fs::is_socket(status) || fs::is_block_file(status)) {
        const char *special = fs::is_socket(status) ? "socket" : "block device";
        return Error{m_path + " cannot be written: it is a " + (fs::is_directory(status) ? "folder" : special)
                     + ". Name a file."};
    }
    if (fs::is_other(status) || target.isDescriptor) {
        m_pending = bytes;
        return continueStream();
    }
    const Result<std::string, Error> warning = writeRegularFile(target.path, bytes);
    if (!warning)
        return warning.error();
    if (!warning->empty() && *warning != std::exchange(m_warning, *warning))
        log(*warning);
    return std::nullopt;
}

/// Writes what the stream accepts now. It never waits, because the reader may be a program that has not started yet.
std::optional<Error> FileWriter::continueStream()
{
    m_retry.stop();
    int error = 0;
    if (m_stream < 0 && m_pending) {
        m_stream = open(m_path.c_str(), O_WRONLY | O_APPEND | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
        if (m_stream < 0) {
            error = errno;
            if (std::error_code ignored; error != ENXIO || !fs::is_fifo(m_path, ignored))
                return writeProblem(m_path, error);
            m_retry.start(100ms);
            return std::nullopt;
        }
        m_inFlight = std::move(*m_pending);
        m_pending.reset();
    }
    while (!m_inFlight.empty() && error == 0) {
        const ssize_t written = ::write(m_stream, m_inFlight.data(), m_inFlight.size());
        if (written > 0)
            m_inFlight.erase(0, static_cast<std::size_t>(written));
        else
            error = written < 0 ? errno : EIO;
    }
    if (error == EAGAIN) {
        m_retry.start(10ms);
        return std::nullopt;
    }
    close(std::exchange(m_stream, -1));
    if (m_pending)
        m_retry.start(100ms);
    return error == 0 || error == EPIPE ? std::nullopt : std::optional(writeProblem(m_path, error));
}

} // namespace nesoi
