// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/secretreferences.h"
#include "common/values/value.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

// What can be said about the references in the document of an application without its secrets.

namespace nesoi
{

inline constexpr std::size_t maxPins = 256;
inline constexpr char tooManySecrets[] = "An application can refer to at most 256 secrets: split it.";

struct ReferenceRefusal {
    std::string detail; ///< Sentences that quote nothing of the file
    std::string entry{}; ///< The path of the file in a folder
    std::string label{}; ///< Of the patch that has this entry
};

/// Refuses a file in which a program would get a reference, or which no instance could deliver.
/// referred: the referenceKeysOf() the document. pins: with the marks. base: the text of the version that it replaces.
[[nodiscard]] std::optional<ReferenceRefusal> findUnusableReference(const ConfigValue &document,
                                                                    const SecretNames &referred, const SecretPins &pins,
                                                                    std::string_view base = {});

/// Returns whether a key or a value has "nesoi-secret(" without being a reference.
[[nodiscard]] bool hasMalformedReference(const ConfigValue &document);
inline constexpr char malformedReferenceWarning[]
    = "A program will get the text nesoi-secret( as it is. A reference must stand in a value, as nesoi-secret(NAME) "
      "without quotes, blanks or slashes. Its filter can be url, json, xml or base64-decode.";

} // namespace nesoi
