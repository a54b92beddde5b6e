// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>

namespace nesoi
{

// Conversions of a resource's text between nodes, files and the editor. Numbers keep their exact text.

/// Returns the text in the form in which it can be written again, as canonical JSON: without the members that nodes add
/// (`updated_at`, the delivery state of a web-hook, and the secret of a new token). Returns nothing if the text is no
/// JSON object.
[[nodiscard]] std::optional<QByteArray> storedText(ResourcePath::Kind kind, QByteArrayView text);

/// Like storedText(), but with the name from the path. A text that is no JSON object stays as it is.
[[nodiscard]] QByteArray renamedText(const ResourcePath &path, const QByteArray &text);

/// Returns the text of an application with the pins of another one, which may be null.
[[nodiscard]] QByteArray withPinsOf(const QByteArray &text, QByteArrayView other);

/// Returns whether the text has a member such as `"secret": true`. The web-hook then has a secret that nodes never
/// return, so it cannot be copied.
[[nodiscard]] bool hasHiddenSecret(QByteArrayView text);
/// Returns the keys of those secrets: `secret` and `nesoi_authorization`.
[[nodiscard]] QByteArrayList hiddenSecretsOf(QByteArrayView text);
/// Returns a web-hook without the hidden secrets that a node cannot take from its current text, and would refuse.
[[nodiscard]] QByteArray withoutLostSecrets(const QByteArray &text, QByteArrayView current);

/// Converts the text of a CollectionMember to the form that GET of the resource returns: removes two spaces per line.
[[nodiscard]] QByteArray withoutIndent(QByteArrayView memberText);

} // namespace nesoi
