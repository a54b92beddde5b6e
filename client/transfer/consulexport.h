// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "base/uploadfile.h"

#include <string>
#include <vector>

namespace nesoi::client
{

/// An entry of the file that `consul kv export` prints.
struct ConsulKey {
    std::string name; ///< Valid UTF-8
    std::string value; ///< Any bytes
    bool hasFlags = false;
    bool hasNamespace = false; ///< Its namespace or its partition is not the default one.
};

/// Returns whether the file begins like one of `consul kv export`: it is an array, and Nesoi's exports are objects.
[[nodiscard]] bool isConsulExport(const UploadFile &file);

/// Returns the keys of such a file, sorted by name. A key that is repeated with the same value counts once.
[[nodiscard]] Result<std::vector<ConsulKey>, Error> readConsulExport(const UploadFile &file);

} // namespace nesoi::client
