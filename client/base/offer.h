// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "config/rollout/hostcause.h"

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace nesoi
{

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

} // namespace nesoi
