// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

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
/// The value of a *mark* among the pins, such as `"db|url": "resolved"`. Without its mark, a reference with an encoding
/// is ordinary text, as it was for release 0.3.0.
inline constexpr std::string_view resolvedMark = "resolved";
inline constexpr std::string_view binaryEncoding = "base64-decode";

/// A `nesoi-secret(NAME)` or `nesoi-secret(NAME|ENCODING)` in a text.
struct SecretReference {
    std::size_t begin = 0;
    std::size_t end = 0; ///< Behind the ")".
    std::string_view key; ///< NAME or NAME|ENCODING. Points into the text.
};

using SecretNames = std::set<std::string, std::less<>>;
using SecretPins = std::map<std::string, std::string, std::less<>>; ///< The ids of versions, by their secrets' names.

/// Returns whether a text is the id of a version of a secret.
[[nodiscard]] bool isSecretVersionId(std::string_view text);

/// Returns whether a text is a name, which `|` and a known encoding may follow.
[[nodiscard]] bool isReferenceKey(std::string_view text);
[[nodiscard]] std::string secretOfKey(std::string_view key);
[[nodiscard]] SecretNames secretsOfKeys(const SecretNames &keys);
[[nodiscard]] std::string_view encodingOfKey(std::string_view key); ///< Empty if it has none.

[[nodiscard]] std::vector<SecretReference> findSecretReferences(std::string_view text);

/// Returns the SecretReference::key of each reference in the strings of a value. The keys of objects do not count.
[[nodiscard]] SecretNames referenceKeysIn(const ConfigValue &value);

/// Returns the names that the strings in a value refer to.
[[nodiscard]] SecretNames secretsReferredIn(const ConfigValue &value);

/// Returns the valid pins in the document of an application. A reference without a pin is ordinary text.
[[nodiscard]] SecretPins secretPinsOf(const ConfigValue &document);

/// Returns the keys of the references that the document of an application marks as resolved.
[[nodiscard]] SecretNames secretMarksOf(const ConfigValue &document);

} // namespace nesoi
