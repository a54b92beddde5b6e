// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "allocator.h"

#include <QByteArray>

#include <algorithm>
#include <filesystem>
#include <limits>

#include <dlfcn.h>
#include <malloc.h>
#include <pthread.h>
#include <sys/auxv.h>
#include <sys/resource.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

constexpr qint64 noLimit = std::numeric_limits<qint64>::max();

/// Returns null if the program is built without mimalloc.
auto findOptionSetterOfMimalloc()
{
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): dlsym() knows no types.
    return reinterpret_cast<void (*)(int, long)>(dlsym(RTLD_DEFAULT, "mi_option_set"));
}

/// The first library that has malloc() and `new` provides them. Returns only if it is done, or impossible.
void runAgainWithoutMimalloc(char *argv[])
{
    const QByteArray libraries = ":libc.so.6:libstdc++.so.6";
    const QByteArray preloaded = qgetenv("LD_PRELOAD");
    std::error_code error;
    const auto program = std::filesystem::read_symlink("/proc/self/exe", error);
    // A program with capabilities ignores the variable.
    if (!findOptionSetterOfMimalloc() || preloaded.endsWith(libraries) || getauxval(AT_SECURE) != 0 || error)
        return;
    qputenv("LD_PRELOAD", QByteArray(preloaded + libraries));
    execv(program.c_str(), argv);
}

} // namespace

qint64 softLimitOf(int resource)
{
    rlimit limit{RLIM_INFINITY, RLIM_INFINITY};
    getrlimit(resource, &limit);
    return limit.rlim_cur == RLIM_INFINITY ? noLimit : qint64(std::min<quint64>(limit.rlim_cur, noLimit));
}

void shareOneHeapIfLimited(char *argv[])
{
    if (softLimitOf(RLIMIT_DATA) == noLimit && softLimitOf(RLIMIT_AS) == noLimit)
        return;
    runAgainWithoutMimalloc(argv);
    mallopt(M_ARENA_MAX, 1);
    pthread_attr_t attributes{};
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, limitedStackBytes);
    pthread_setattr_default_np(&attributes);
    pthread_attr_destroy(&attributes);
}

void commitMemoryOnDemand()
{
    constexpr int eagerCommit = 3; // mi_option_eager_commit, which mimalloc 3 ignores
    static const auto setOption = findOptionSetterOfMimalloc();
    if (setOption && softLimitOf(RLIMIT_DATA) != noLimit)
        setOption(eagerCommit, 0);
}

void releaseFreedMemory()
{
    constexpr int purgeDelay = 15; // mi_option_decommit_delay in mimalloc 2.0, and mi_option_purge_delay since
    static const auto setOption = findOptionSetterOfMimalloc();
    if (setOption)
        setOption(purgeDelay, 0);
    malloc_trim(0);
}

} // namespace nesoi
