// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "filewriter.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstring>

namespace nesoi
{

namespace
{

/// Writes all of a text. Returns false and sets errno if this fails.
bool writeAll(int file, std::string_view text)
{
    while (!text.empty()) {
        const ssize_t written = write(file, text.data(), text.size());
        if (written < 0 && errno != EINTR)
            return false;
        text.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(written, 0)));
    }
    return true;
}

} // namespace

std::optional<Problem> replaceFile(const std::string &path, std::string_view text)
{
    std::string temporary = path + ".XXXXXX";
    const int file = mkostemp(temporary.data(), O_CLOEXEC);
    if (file < 0)
        return Problem{path + " cannot be written: " + std::strerror(errno) + '.'};

    struct stat previous {
    };
    bool isWritten = true;
    if (stat(path.c_str(), &previous) == 0) {
        // Only root can give a file to another user. Then the new file must not be readable for more users than before.
        const bool keepsOwner = fchown(file, previous.st_uid, previous.st_gid) == 0;
        isWritten = fchmod(file, previous.st_mode & (keepsOwner ? 0777U : 0700U)) == 0;
    }
    isWritten = isWritten && writeAll(file, text) && fsync(file) == 0 && rename(temporary.c_str(), path.c_str()) == 0;
    const int error = errno;
    close(file);
    if (isWritten)
        return std::nullopt;
    unlink(temporary.c_str());
    return Problem{path + " cannot be written: " + std::strerror(error) + '.'
                   + (error == EBUSY ? " If it is mounted in a container, mount its folder instead." : "")};
}

} // namespace nesoi
