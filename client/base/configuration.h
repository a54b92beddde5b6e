// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "base/offer.h"
#include "common/files/editing/secretvalues.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

/// The instance of a program that asks for its configuration.
struct Instance {
    std::vector<std::string> labels; ///< The patch of a later label overrides those of earlier ones.
    std::string host;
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

} // namespace nesoi::client
