// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"
#include "store/record.h"
#include "store/recordqueue.h"

#include <QByteArray>

#include <map>
#include <span>
#include <vector>

namespace nesoi
{

class Store;

inline constexpr QByteArrayView exportVersion("1");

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
    bool hasGaps = false; ///< The parsed file says that it is incomplete.

    [[nodiscard]] QByteArray print() const;
    /// Parses a file. Its paths and texts are neither checked nor made canonical. maxDepth: of a resource.
    [[nodiscard]] static Result<ExportDocument, ExportError> parse(QByteArrayView file, int maxDepth);

    bool operator==(const ExportDocument &) const = default;
};

/// Prints the format of ExportDocument part by part. Each function appends to `out`.
class ExportPrinter
{
public:
    ExportPrinter(const QByteArray &cluster, const QByteArray &exportedAt);

    /// Adds a resource. They must come in the order of their paths.
    void add(QByteArray &out, const Record &record);
    /// text: as in ExportDocument::resources.
    void add(QByteArray &out, QByteArrayView path, QByteArrayView text);
    /// Ends the file. members: further ones after `resources`, each as in ",\n  \"key\": value".
    void finish(QByteArray &out, QByteArrayView members = {});

private:
    QByteArray m_head; ///< Empty once it is printed.
};

/// Returns whether any of these filter paths (pathfilter.h) selects a record, also one of an unknown kind. paths:
/// sorted.
[[nodiscard]] bool anySelects(std::span<const QByteArray> paths, const Record &record);

/// The applications, schemas, hosts and web-hooks that a Store has at one moment, in the order of their paths. It needs
/// almost no memory, and can be read on any thread.
class ExportRecords
{
public:
    enum class Tombstones : quint8 { Excluded, Included }; ///< They may be of any kind.

    /// paths: filter paths (pathfilter.h), sorted.
    ExportRecords(const Store &store, std::vector<QByteArray> paths, Tombstones tombstones = Tombstones::Excluded);

    [[nodiscard]] bool isEmpty() const;
    /// Removes the first record. Returns null in its place if the paths do not select it, so that the caller can pause.
    [[nodiscard]] RecordPointer takeFirst();

private:
    std::vector<RecordQueue> m_queues;
    std::vector<QByteArray> m_paths;
};

/// Returns the canonical text of a document without `updated_at`.
[[nodiscard]] QByteArray withoutUpdatedAt(const QByteArray &text);

/// Returns a text that clients have seen in a form that a PUT accepts. `"secret": true` keeps the current secret of a
/// web-hook, so it is left out if there is none, for example because the web-hook was deleted. The same holds
/// for `nesoi_authorization`, also if the endpoint differs.
[[nodiscard]] QByteArray writableText(const Store &store, const ResourcePath &path, const QByteArray &text);

} // namespace nesoi
