// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/exitcode.h"

namespace nesoi::client
{

/// From now on, the process logs an error and exits with this code if an allocation fails.
///
/// An exception would not do, because it cannot pass the callbacks of libcurl or a destructor.
void exitIfOutOfMemory(ExitCode exitCode);

} // namespace nesoi::client
