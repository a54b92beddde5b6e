// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/review/differencelines.h"
#include "common/values/secretreferences.h"
#include "common/values/value.h"

#include <string>
#include <string_view>

// The pins of secrets as a request names them: a reference that is ordinary text has the pin "none".

namespace nesoi
{

inline constexpr std::string_view textPin = "none";

/// Returns a pin for each secret that the document of an application refers to, and the mark of each reference with an
/// encoding.
SecretPins pinsOfReferences(const ConfigValue &document);

/// Returns the pins that a write must name to get from one document to the other. The node keeps all others.
SecretPins changedPins(const ConfigValue &before, const ConfigValue &after);

/// Appends a parameter to the query for each pin.
std::string withPinParameters(std::string path, const SecretPins &pins);

/// Replaces these pins in a document, for a comparison.
void setPins(ConfigValue &document, const SecretPins &pins);

/// Returns whether a member of a document holds pins. A host has a number with the same name.
bool isPinsMember(const ConfigValue &member);

/// Returns a line such as "secret db: 3f0a… → 9a41…" for each pin that differs.
DifferenceLines describePinChanges(const ConfigValue &before, const ConfigValue &after);

} // namespace nesoi
