// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/options/localchecks.h"
#include "base/regularfile.h"
#include "run/files/writetarget.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cassert>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace nesoi::client
{

namespace
{

/// Returns errno, or 0.
int accessError(const std::filesystem::path &path, int mode)
{
    return faccessat(AT_FDCWD, path.c_str(), mode, AT_EACCESS) == 0 ? 0 : errno;
}

int executionError(const std::string &file)
{
    std::error_code ignored;
    const int error = accessError(file, X_OK);
    return error == 0 && !std::filesystem::is_regular_file(file, ignored) ? EACCES : error;
}

/// Returns the program after the "#!" of a script, or an empty text.
std::string interpreterOf(const std::string &file)
{
    std::array<char, 256> head{}; // Linux reads no more.
    std::ifstream(file).getline(head.data(), head.size());
    std::string line = head.data();
    if (!line.starts_with("#!"))
        return {};
    line.erase(0, line.find_first_not_of(" \t", 2));
    return line.substr(0, line.find_first_of(" \t"));
}

/// Returns the name for an ID in /etc/passwd or /etc/group, or else the number. A static program cannot use NSS.
std::string accountName(const char *table, unsigned id)
{
    std::ifstream lines(table);
    for (std::string line; std::getline(lines, line);) {
        const std::size_t end = line.find(':');
        if (line.substr(line.find(':', end + 1) + 1).starts_with(std::to_string(id) + ':'))
            return line.substr(0, end);
    }
    return std::to_string(id);
}

} // namespace

Result<std::string, Error> findExecutable(const std::string &word)
{
    const bool isPath = word.contains('/');
    const char *variable = std::getenv("PATH");
    std::istringstream folders(std::string(isPath ? "" : variable != nullptr ? variable : "/bin:/usr/bin") + ':');
    std::string reason = "It is not in PATH";
    for (std::string folder; std::getline(folders, folder, ':');) {
        std::string file = std::filesystem::path(folder) / word;
        if (const int error = executionError(file); error != 0) {
            if (isPath || accessError(file, F_OK) == 0)
                reason = std::strerror(error);
            continue;
        }
        const std::string interpreter = interpreterOf(file);
        if (interpreter.empty() || executionError(interpreter) == 0)
            return file;
        reason = interpreter.ends_with('\r') ? "The script has Windows line endings"
                                             : "Its interpreter " + interpreter + " is missing or not executable";
    }
    return Error{word + " cannot be started: " + reason + '.'};
}

Result<WritableFile, Error> checkWritable(const std::string &file)
{
    const Result<WriteTarget, Error> target = WriteTarget::checked(file);
    if (!target)
        return target.error();
    using enum WritableFile::Kind;
    using Status = struct stat;
    Status status{};
    Status folder{};
    const bool exists = stat(file.c_str(), &status) == 0;
    const bool isStream = target->isDescriptor || (exists && !S_ISREG(status.st_mode));
    const int error = target->ownDescriptor() ? 0 : accessError(file, W_OK);
    if (error != 0 && (isStream || (exists && error != EACCES)))
        return writeProblem(file, error);
    if (isStream)
        return WritableFile{Stream};
    if (error != 0) { // It takes a new file.
        if (const int folderError = accessError(target->path.parent_path(), W_OK | X_OK); folderError != 0)
            return writeProblem(file, folderError);
        stat(target->path.parent_path().c_str(), &folder);
        if (exists && (folder.st_mode & S_ISVTX) != 0 && status.st_uid != geteuid() && folder.st_uid != geteuid())
            return writeProblem(file, error);
        status.st_uid = geteuid();
        if (!exists || (status.st_gid != getegid() && group_member(status.st_gid) == 0)) {
            status.st_gid = (folder.st_mode & S_ISGID) != 0 ? folder.st_gid : getegid();
            status.st_mode = exists ? status.st_mode & 0700U : 0600U;
        }
    }
    std::ostringstream permissions;
    permissions << "owner " << accountName("/etc/passwd", status.st_uid) << ':'
                << accountName("/etc/group", status.st_gid) << ", mode " << std::oct << (status.st_mode & 0777U);
    const WritableFile::Kind kind = (status.st_mode & S_IROTH) != 0 ? Public : Restricted;
    assert(exists || kind != Public);
    return WritableFile{exists ? kind : Created, permissions.str()};
}

} // namespace nesoi::client
