// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// For LD_PRELOAD. Kills the process after its change of the file system with the number in KILL_AFTER_STEP.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static pid_t process;
static int remaining;

__attribute__((constructor)) static void begin(void)
{
    process = getpid();
    remaining = atoi(getenv("KILL_AFTER_STEP"));
    unsetenv("LD_PRELOAD");
}

#define STEP(name, parameters, arguments) \
    int name parameters \
    { \
        const int result = ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))arguments; \
        if (result == 0 && getpid() == process && --remaining == 0) \
            raise(SIGKILL); \
        return result; \
    }

STEP(renameat, (int from, const char *old, int to, const char *name), (from, old, to, name))
STEP(symlinkat, (const char *target, int folder, const char *name), (target, folder, name))
STEP(mkdirat, (int folder, const char *name, mode_t mode), (folder, name, mode))
STEP(unlinkat, (int folder, const char *name, int flags), (folder, name, flags))
STEP(unlink, (const char *name), (name))
STEP(fchmod, (int file, mode_t mode), (file, mode))
STEP(fallocate, (int file, int mode, off_t offset, off_t size), (file, mode, offset, size))
STEP(ftruncate, (int file, off_t size), (file, size))
STEP(fsync, (int file), (file))
