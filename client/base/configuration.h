// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "config/editing/secretvalues.h"
#include "config/formats/configfile.h"
#include "config/values/secretreferences.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// The instance of a program that asks for its configuration.
struct Instance {
    std::vector<std::string> labels; ///< The patch of a later label overrides those of earlier ones.
    std::string host;
};

/// What one instance gets of an application.
struct Configuration {
    std::string bytes{}; ///< The file
    ConfigFormat format = ConfigFormat::Json;
    ConfigValue values{}; ///< With their spelling
    ConfigFormat storedFormat = format; ///< EffectiveFile::storedFormat, which decides the names of variables
    std::string version{}; ///< `updated_at` of the document; empty if it is unknown
    std::string warning{}; ///< Sentences for the user; usually empty
    SecretPins pins{}; ///< Of the secrets that the values refer to. Only withSecrets() replaces the references.
    SecretNames marks{}; ///< Of the references with an encoding that are resolved
    std::vector<std::string> secretWarnings{}; ///< About values in the file that a common reader would get wrong
    ConfigFile file{}; ///< The source of the bytes, as long as there are references to replace
};

/// Returns the configuration of an application for one instance. This is the application's file, unless the patches
/// (RFC 7396) in the member `for` change it for the labels or the host. documentText: the response of a node.
Result<Configuration, Error> configurationFor(const Instance &instance, std::string_view documentText);

/// Returns `for` of an application as the object that a command changes, including patches that are still ignored.
Result<ConfigValue, Error> patchesToChange(const ConfigValue &document);

/// Returns a configuration with the values of its secrets. needsFile: if not, it has no bytes, so that no value is
/// refused because of the format. A problem quotes no value.
Result<Configuration, Error> withSecrets(Configuration configuration, const SecretValues &secrets, bool needsFile);

/// Returns what an instance keeps of a document for its next start. With secrets, this has no `config`, so that an
/// earlier release ignores it.
[[nodiscard]] std::string documentToKeep(const std::string &documentText, const SecretValues &secrets);

/// Does configurationFor() and withSecrets() for a text of documentToKeep(). Returns nothing if it is damaged, or if it
/// lacks a secret.
std::optional<Configuration> keptConfigurationFor(const Instance &instance, std::string_view kept, bool needsFile);

/// Returns a string, number or boolean for a variable. A decimal number keeps the `+` and the leading zeros that its
/// file has.
[[nodiscard]] std::string variableValue(const ConfigValue &scalar);

/// Returns whether two values are the same for variables and templates, including the order of their keys.
[[nodiscard]] bool areSameForPrograms(const ConfigValue &a, const ConfigValue &b);

} // namespace nesoi
