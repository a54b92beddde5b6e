// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/apirequest.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"

#include <QByteArray>

#include <optional>

namespace nesoi
{

/// A version of a resource, as received from a node.
struct ResourceSnapshot {
    /// The part that users edit, as canonical JSON. It does not contain members that Nesoi adds and that differ between
    /// any two versions: `updated_at`, and the delivery state of a web-hook.
    QByteArray text;
    QByteArray etag{}; ///< Includes the quotes. Empty if the resource does not exist (yet).
    qint64 updatedAt = 0; ///< Microseconds since 1970; 0: none, as for web-hooks.

    bool operator==(const ResourceSnapshot &) const = default;
};

/// Returns nothing if the response does not contain a JSON object.
[[nodiscard]] std::optional<ResourceSnapshot> parseSnapshot(const ResourcePath &path, const ApiResponse &response);

/// Returns whether both ETags identify the same content. The ETag of a web-hook can end with "+STATE", which describes
/// its deliveries and is ignored here.
[[nodiscard]] bool isSameEtag(const QByteArray &one, const QByteArray &other);

/// Returns whether a stored text is what a node makes of the sent one, to which it may add values, a file and pins.
/// before: the text that the sent one was to replace. A null text means that the resource does not exist.
[[nodiscard]] bool isResultOfWrite(const ResourcePath &path, const QByteArray &stored, const QByteArray &sent,
                                   const QByteArray &before);

/// Returns the reason why a node would not accept this text, or nothing. It applies the same rules as the node (core).
/// base: the version that the text replaces; null: none.
[[nodiscard]] std::optional<Problem> findProblem(const ResourcePath &path, const QByteArray &text,
                                                 const ResourceSnapshot *base);

/// Returns a document without its name and time, so that the caller can give it another name. Returns the text
/// unchanged if it is not a JSON object.
[[nodiscard]] QByteArray withoutName(const QByteArray &text);

} // namespace nesoi
