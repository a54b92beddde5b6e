// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/secretreferences.h"
#include "common/values/value.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>

// Tries each patch alone, because it is unknown which labels an instance will have.

namespace nesoi
{

struct PatchRefusal {
    enum class Cause : std::uint8_t { Misfit, Reference, TooMany };

    Cause cause = Cause::Misfit;
    std::string detail{}; ///< Sentences that quote no value
    std::string label{}; ///< Empty for TooMany
};

/// Returns the first patch that cannot be written into a file that is not JSON. patches: of patchesOf().
[[nodiscard]] std::optional<PatchRefusal> findUnfitPatch(const ConfigFile &file, std::span<const ConfigValue> patches,
                                                         const SecretPins &pins);

/// Returns the first patch that leaves no valid folder. It parses no file.
[[nodiscard]] std::optional<PatchRefusal> findUnfitFolderPatch(ConfigValue entries,
                                                               std::span<const ConfigValue> patches);

} // namespace nesoi
