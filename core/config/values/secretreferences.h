// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/values/value.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

// References to secrets in configurations, and their pins (docs/reference/secrets.md).

namespace nesoi
{

inline constexpr std::string_view secretReferenceStart = "nesoi-secret(";
inline constexpr std::string_view secretPinsMember = "nesoi_secrets";

/// A `nesoi-secret(NAME)` in a text.
struct SecretReference {
    std::size_t begin = 0;
    std::size_t end = 0; ///< Behind the ")".
    std::string_view name; ///< Points into the text.
};

using SecretNames = std::set<std::string, std::less<>>;
using SecretPins = std::map<std::string, std::string, std::less<>>; ///< The ids of versions, by their secrets' names.

/// Returns whether a text is the id of a version of a secret.
[[nodiscard]] bool isSecretVersionId(std::string_view text);

[[nodiscard]] std::vector<SecretReference> findSecretReferences(std::string_view text);

/// Returns the names that the strings in a value refer to. Keys do not count.
[[nodiscard]] SecretNames secretsReferredIn(const ConfigValue &value);

/// Returns the names that `config` and `for` in the document of an application refer to.
[[nodiscard]] SecretNames secretsReferredBy(const ConfigValue &document);

/// Returns the valid pins in the document of an application. A reference without a pin is ordinary text.
[[nodiscard]] SecretPins secretPinsOf(const ConfigValue &document);

} // namespace nesoi
