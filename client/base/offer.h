// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/hostcause.h"
#include "common/files/formats/configfile.h"
#include "common/values/secretreferences.h"

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// What one instance gets of an application.
struct Configuration {
    std::string bytes{}; ///< The file, or what FolderContent::print() returns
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

/// Returns a string, number or boolean for a variable. A decimal number keeps the `+` and the leading zeros that its
/// file has.
[[nodiscard]] std::string variableValue(const ConfigValue &scalar);

/// Returns whether two values are the same for variables and templates, including the order of their keys.
[[nodiscard]] bool areSameForPrograms(const ConfigValue &a, const ConfigValue &b);

/// A version of a configuration that `nesoi run` can give to its program.
struct Offer {
    /// Original stands for the files from before the first version. It has no values, so no template can use it.
    enum class Source { Application, Rollout, File, Cache, Original };

    Configuration configuration;
    Source source = Source::Application;
    std::string document{}; ///< See documentToKeep(); only for Source::Application
    std::string position{}; ///< OrderedWatch::position(); only for Source::Application
    std::optional<double> timeout{}; ///< That of the rollout in seconds, if its user has set one
    /// When the leader of the rollout stops waiting for this instance to become healthy, if that is known
    std::optional<std::chrono::steady_clock::time_point> dueAt{};
    /// RefusedVersion::detail if a secret or a patch cannot be delivered. No program may get such an offer.
    std::string failure{};
    HostCause::Kind failureCause = HostCause::Secret;

    [[nodiscard]] bool isCandidate() const { return source == Source::Rollout; }
    [[nodiscard]] bool isOriginal() const { return source == Source::Original; }
    [[nodiscard]] const std::string &version() const { return configuration.version; }
};

using SharedOffer = std::shared_ptr<const Offer>;
using Offers = std::map<std::string, SharedOffer>; ///< By the names of their applications; none is null

/// Returns the offer for a version that has a `config`, but for which configurationFor() has failed.
inline SharedOffer unpatchableOffer(const std::string &version, Offer::Source source)
{
    return std::make_shared<const Offer>(Offer{.configuration = {.version = version},
                                               .source = source,
                                               .failure = "Its patches cannot be applied together.",
                                               .failureCause = HostCause::Patch});
}

using Versions = std::map<std::string, std::string>; ///< By the paths of their applications
using Refusals = std::map<std::string, RefusedVersion>; ///< By the paths of their applications

} // namespace nesoi::client
