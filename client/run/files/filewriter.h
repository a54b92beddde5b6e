// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/regularfile.h"
#include "net/eventloop.h"

#include <optional>
#include <string>

namespace nesoi::client
{

/// Writes to whatever a path names. Follows symbolic links, and replaces nothing but regular files.
class FileWriter
{
public:
    /// overwrite: applies to each write that does not ask for more.
    FileWriter(EventLoop &loop, std::string path, Overwrite overwrite = Overwrite::IfIrreplaceable);
    ~FileWriter();
    FileWriter(const FileWriter &) = delete;
    FileWriter &operator=(const FileWriter &) = delete;

    /// Returns why this failed. A FIFO gets the bytes later, when it has a reader.
    std::optional<Error> write(const std::string &bytes, Overwrite overwrite = Overwrite::IfIrreplaceable,
                               const std::optional<FilePermissions> &permissions = {});
    /// Returns the errno of the last write to a regular file, or 0.
    [[nodiscard]] int error() const { return m_error; }

    /// Returns whether the path names something that does not store its content: a device, a FIFO or a descriptor.
    [[nodiscard]] bool isStream() const;
    [[nodiscard]] bool writesInPlace() const { return m_overwrite == Overwrite::Always; }

private:
    std::optional<Error> continueStream();

    std::string m_path;
    Overwrite m_overwrite;
    std::string m_warning; ///< The last one that was logged
    int m_error = 0;
    Timer m_retry;
    int m_stream = -1; ///< File descriptor of the FIFO or device while it is written
    std::string m_inFlight; ///< What m_stream has not accepted yet
    std::optional<std::string> m_pending; ///< The content for the next reader
};

} // namespace nesoi::client
