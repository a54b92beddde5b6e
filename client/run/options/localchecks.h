// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <string>

namespace nesoi::client
{

// What a dry run finds out about this machine, without changing it.

/// Returns the file that the first word of a command starts, or why it cannot be started.
Result<std::string, Error> findExecutable(const std::string &word);

/// What a file is like after a write.
struct WritableFile {
    enum class Kind {
        Created, ///< It does not exist before the write. Only its owner can read it.
        Restricted,
        Public, ///< All users can read it.
        Stream,
    };

    Kind kind;
    std::string permissions{}; ///< Such as "owner root:www-data, mode 640"; empty for a stream
};

/// Returns an error if FileWriter could not change this file.
Result<WritableFile, Error> checkWritable(const std::string &file);

} // namespace nesoi::client
