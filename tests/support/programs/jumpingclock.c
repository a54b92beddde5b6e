// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Adds the seconds in the file JUMPING_CLOCK to the clocks of a process that has this library in LD_PRELOAD.
// libfaketime cannot do this for a node, because it does not convert the deadlines of pthread_cond_clockwait().

#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define REAL(function) ((__typeof__(function) *)dlsym(RTLD_NEXT, #function))

static const int64_t noSeconds = 0;
static const volatile int64_t *seconds = &noSeconds;

__attribute__((constructor)) static void mapFile(void)
{
    const int file = open(getenv("JUMPING_CLOCK"), O_RDONLY);
    seconds = mmap(NULL, sizeof *seconds, PROT_READ, MAP_SHARED, file, 0);
    if (seconds == MAP_FAILED)
        abort();
    close(file);
}

static struct timespec toRealTime(struct timespec time)
{
    const int64_t real = time.tv_sec - *seconds;
    time.tv_sec = real > 0 ? real : 0;
    return time;
}

int clock_gettime(clockid_t clock, struct timespec *time)
{
    const int result = REAL(clock_gettime)(clock, time);
    if (clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID)
        time->tv_sec += *seconds;
    return result;
}

int gettimeofday(struct timeval *time, void *zone)
{
    const int result = REAL(gettimeofday)(time, zone);
    time->tv_sec += *seconds;
    return result;
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock,
                           const struct timespec *deadline)
{
    const struct timespec real = toRealTime(*deadline);
    return REAL(pthread_cond_clockwait)(condition, mutex, clock, &real);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline)
{
    const struct timespec real = toRealTime(*deadline);
    return REAL(pthread_cond_timedwait)(condition, mutex, &real);
}
