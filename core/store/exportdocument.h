// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"
#include "store/record.h"

#include <QByteArray>

#include <map>
#include <span>
#include <vector>

namespace nesoi
{

class Store;

/// The reason why a file is no ExportDocument.
struct ExportError {
    Problem problem; ///< The response to POST /import.
    QByteArray syntax{}; ///< What is wrong with the JSON text; empty: nothing.
    QByteArray version{}; ///< The file's version of the format, if only that is wrong.
};

/// The format of GET /export, POST /import and the console's files. Equal content gives equal text.
///
///     {
///       "cluster": "nesoi",
///       "exported_at": "2026-11-24 21:13:33.123456",
///       "nesoi_export": 1,
///       "resources": { "/app/dm": { "config": {}, "name": "dm" }, … }
///     }
struct ExportDocument {
    QByteArray cluster{}; ///< For the reader. An import ignores it, like the time and unknown members.
    QByteArray exportedAt{};
    std::map<QByteArray, QByteArray> resources{}; ///< Canonical texts by path, without secrets and `updated_at`.

    void add(const Record &record);
    [[nodiscard]] QByteArray print() const;
    /// Parses a file. Its paths and texts are neither checked nor made canonical. maxDepth: of a resource.
    [[nodiscard]] static Result<ExportDocument, ExportError> parse(QByteArrayView file, int maxDepth);

    bool operator==(const ExportDocument &) const = default;
};

/// Returns all applications, hosts and web-hooks that these filter paths select (pathfilter.h).
[[nodiscard]] std::vector<RecordPointer> recordsToExport(const Store &store, std::span<const QByteArray> paths);

/// Returns a text that clients have seen in a form that a PUT accepts. `"secret": true` keeps the current secret of a
/// web-hook, so it is left out if there is none, for example because the web-hook was deleted.
[[nodiscard]] QByteArray writableText(const Store &store, const ResourcePath &path, const QByteArray &text);

} // namespace nesoi
