// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/formats/configfile.h"
#include "config/values/secretreferences.h"
#include "config/values/value.h"
#include "result.h"

#include <functional>
#include <map>
#include <string>

// Replaces references to secrets by their values. A reference to another name stays, and no value is searched for
// references again.

namespace nesoi
{

using SecretValues = std::map<std::string, std::string, std::less<>>; ///< UTF-8, by the names of their secrets

struct SecretRefusal {
    std::string detail; ///< Sentences that name the secret. They quote nothing of a value or of the file.
};

/// Replaces the references in all strings. Each string keeps the spelling that has its references.
[[nodiscard]] Result<ConfigValue, SecretRefusal> withSecretValues(ConfigValue config, const SecretValues &secrets);

/// Writes the values into a file, with the quotes and escapes that their places need. A text gets them as they are.
///
/// The result is parsed again. It is refused if it has other values, or if the usual readers of the format would not
/// agree on them.
[[nodiscard]] Result<ConfigFile, SecretRefusal> withSecretValues(const ConfigFile &file, const SecretValues &secrets);

/// Returns why not even the simplest value could replace the references to these secrets, or an empty text.
[[nodiscard]] std::string_view whyReferencesAreUnusable(const ConfigFile &file, const SecretNames &names);

} // namespace nesoi
