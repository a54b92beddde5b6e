// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

namespace nesoi::client
{

enum ExitCode {
    Success = 0,
    Failure = 1, ///< The node refused the request, the resource does not exist, or the output cannot be written.
    WrongUsage = 2,
    NoNode = 3, ///< No node has responded.
};

} // namespace nesoi::client
