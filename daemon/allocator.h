// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

namespace nesoi
{

/// The stack of each thread under `ulimit -d` or `ulimit -v`, which count all of it. It is what glibc gives a thread if
/// the stack has no limit.
inline constexpr qint64 limitedStackBytes = 2 << 20;

/// Returns the soft limit of a resource such as RLIMIT_DATA, or the largest number if it has none.
[[nodiscard]] qint64 softLimitOf(int resource);

/// Under `ulimit -d` or `ulimit -v`, makes all threads share one heap of the C library. This may run the program again
/// in the same process, so call it first.
///
/// These limits count addresses. mimalloc gives each thread its own, and keeps them, so a node would need the sum of
/// what each of its threads has ever needed.
void shareOneHeapIfLimited(char *argv[]);

/// Makes mimalloc commit only the memory that it uses, for a node that gets `ulimit -d` while it runs. By default, each
/// of its threads makes 32 MiB writable at once, and a few such steps can pass the limit between two measurements.
void commitMemoryOnDemand();

/// Returns freed memory to the system, and makes mimalloc do so at once from now on. This costs some speed.
void releaseFreedMemory();

} // namespace nesoi
