// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/immutablevfs.h"

#include <algorithm>
#include <cerrno>

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/stat.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

struct ImmutableFile : sqlite3_file {
    int descriptor;

    static int of(sqlite3_file *file) { return static_cast<ImmutableFile *>(file)->descriptor; }
};

int readImmutable(sqlite3_file *file, void *buffer, int size, sqlite3_int64 offset)
{
    char *next = static_cast<char *>(buffer);
    char *const end = next + size;
    while (next != end) {
        const ssize_t bytes = pread(ImmutableFile::of(file), next, size_t(end - next), offset);
        if (bytes < 0 && errno == EINTR)
            continue;
        if (bytes <= 0) {
            std::fill(next, end, '\0');
            return bytes == 0 ? SQLITE_IOERR_SHORT_READ : SQLITE_IOERR_READ;
        }
        next += bytes;
        offset += bytes;
    }
    return SQLITE_OK;
}

sqlite3_io_methods immutableMethods()
{
    sqlite3_io_methods methods = {};
    methods.iVersion = 1;
    methods.xClose
        = [](sqlite3_file *file) { return ::close(ImmutableFile::of(file)) == 0 ? SQLITE_OK : SQLITE_IOERR; };
    methods.xRead = readImmutable;
    methods.xWrite = [](sqlite3_file *, const void *, int, sqlite3_int64) { return SQLITE_READONLY; };
    methods.xTruncate = [](sqlite3_file *, sqlite3_int64) { return SQLITE_READONLY; };
    methods.xFileSize = [](sqlite3_file *file, sqlite3_int64 *size) {
        struct stat status = {};
        const bool isKnown = fstat(ImmutableFile::of(file), &status) == 0;
        *size = status.st_size;
        return isKnown ? SQLITE_OK : SQLITE_IOERR_FSTAT;
    };
    methods.xSync = methods.xLock = methods.xUnlock = [](sqlite3_file *, int) { return SQLITE_OK; };
    methods.xCheckReservedLock = [](sqlite3_file *, int *isLocked) {
        *isLocked = 0;
        return SQLITE_OK;
    };
    methods.xFileControl = [](sqlite3_file *, int, void *) { return SQLITE_NOTFOUND; };
    methods.xSectorSize = [](sqlite3_file *) { return 0; };
    methods.xDeviceCharacteristics = [](sqlite3_file *) { return SQLITE_IOCAP_IMMUTABLE; };
    return methods;
}

int openImmutable(sqlite3_vfs *, const char *name, sqlite3_file *file, int flags, int *resultFlags)
{
    if (!name) { // A temporary file for sorting.
        sqlite3_vfs *real = sqlite3_vfs_find(nullptr);
        return real->xOpen(real, name, file, flags, resultFlags);
    }
    file->pMethods = nullptr;
    const int descriptor = (flags & SQLITE_OPEN_MAIN_DB) != 0 ? ::open(name, O_RDONLY | O_NONBLOCK | O_CLOEXEC) : -1;
    if (descriptor < 0)
        return SQLITE_CANTOPEN;
    static const sqlite3_io_methods methods = immutableMethods();
    static_cast<ImmutableFile *>(file)->descriptor = descriptor;
    file->pMethods = &methods;
    if (resultFlags)
        *resultFlags = SQLITE_OPEN_READONLY;
    return SQLITE_OK;
}

} // namespace

QByteArray immutableVfs()
{
    static sqlite3_vfs vfs = [] {
        sqlite3_vfs own = *sqlite3_vfs_find(nullptr);
        own.zName = "nesoi-immutable";
        own.szOsFile = std::max(own.szOsFile, int(sizeof(ImmutableFile)));
        own.xOpen = openImmutable;
        own.xFullPathname = [](sqlite3_vfs *, const char *name, int size, char *result) {
            sqlite3_snprintf(size, result, "%s", name);
            return SQLITE_OK;
        };
        return own;
    }();
    [[maybe_unused]] static const int registered = sqlite3_vfs_register(&vfs, 0);
    return vfs.zName;
}

} // namespace nesoi
