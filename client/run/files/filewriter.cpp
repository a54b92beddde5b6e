// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/filewriter.h"
#include "base/output.h"
#include "base/regularfile.h"
#include "base/temporaryfile.h"
#include "run/files/writetarget.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace fs = std::filesystem;

FileWriter::FileWriter(EventLoop &loop, std::string path, Overwrite overwrite)
    : m_path(std::move(path))
    , m_overwrite(overwrite)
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
        removeAbandonedFiles(WriteTarget::of(m_path).path.parent_path());
}

FileWriter::~FileWriter()
{
    if (m_stream >= 0)
        close(m_stream);
}

bool FileWriter::isStream() const
{
    return namesStream(m_path);
}

std::optional<Error> FileWriter::write(const std::string &bytes, Overwrite overwrite,
                                       const std::optional<FilePermissions> &permissions)
{
    m_error = 0;
    const Result<WriteTarget, Error> target = WriteTarget::checked(m_path);
    if (!target)
        return target.error();
    if (const std::optional<int> descriptor = target->ownDescriptor())
        return writeToDescriptor(*descriptor, bytes) ? std::nullopt : std::optional(writeProblem(m_path, errno));
    if (std::error_code error; fs::is_other(m_path, error) || target->isDescriptor) {
        m_pending = bytes;
        return continueStream();
    }
    const Result<std::string, int> warning
        = writeRegularFile(target->path, bytes, std::max(overwrite, m_overwrite), permissions);
    if (!warning) {
        m_error = warning.error();
        return writeProblem(target->path, m_error);
    }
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

} // namespace nesoi::client
