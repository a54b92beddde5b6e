// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/secretreferences.h"
#include "common/values/value.h"
#include "result.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

// Replaces references to secrets by their values. A reference to another name stays, and no value is searched for
// references again.

namespace nesoi
{

using SecretValues = std::map<std::string, std::string, std::less<>>; ///< UTF-8, by SecretReference::key

struct SecretRefusal {
    std::string detail; ///< Sentences that name the secret. They quote nothing of a value or of the file.
};

/// Adds the encoded value for each mark whose secret is there. Base64 stays a text until it is written into its file.
[[nodiscard]] Result<SecretValues, SecretRefusal> withEncodedValues(SecretValues secrets, const SecretNames &marks);

/// Returns the key of a reference with `base64-decode` if a text has only that, apart from white space at its end.
/// Otherwise returns an empty text.
[[nodiscard]] std::string_view binaryReferenceOf(const ConfigFile &file);

/// Replaces the references in all strings. Each string keeps the spelling that has its references.
[[nodiscard]] Result<ConfigValue, SecretRefusal> withSecretValues(ConfigValue config, const SecretValues &secrets);

/// Writes the values into a file, with the quotes and escapes that their places need. A text gets them as they are.
/// In a folder, each file gets them in its own way.
///
/// The result is parsed again. It is refused if it has other values, or if the usual readers of the format would not
/// agree on them.
[[nodiscard]] Result<ConfigFile, SecretRefusal> withSecretValues(const ConfigFile &file, const SecretValues &secrets);

/// Returns warnings about the first values that a common reader would get wrong because of these secrets. They quote
/// nothing of a value, but the names of the readers tell a little about its characters.
[[nodiscard]] std::vector<std::string> warnOfMisreadSecrets(const ConfigFile &file, const SecretValues &secrets);

/// Returns why not even the simplest value could replace the references to these secrets, or an empty text.
/// file: no folder.
[[nodiscard]] std::string_view whyReferencesAreUnusable(const ConfigFile &file, const SecretNames &names);

} // namespace nesoi
