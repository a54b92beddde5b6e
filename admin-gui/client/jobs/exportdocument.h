// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"
#include "result.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace nesoi
{

/// A file with exported resources. Users can archive it, compare it, edit it and import it again. Version 1 of the
/// format:
///
///     {
///       "cluster": "nesoi",
///       "exported_at": "2026-11-24 21:13:33.123456",
///       "nesoi_export": 1,
///       "resources": {
///         "/app/dm": {
///           "config": {},
///           "name": "dm"
///         },
///         "/srv/web/host1": { … }
///       }
///     }
///
/// The file is UTF-8 JSON, indented by two spaces, with a line break at the end. Keys are sorted, except inside
/// `config` and `for` of applications. Equal content gives equal text, which helps version control.
///
/// `resources` contains applications, hosts and web-hooks by path, as GET returns them, but without the members that
/// nodes add (`updated_at` and the delivery state of a web-hook). Numbers keep their exact text. A web-hook with a
/// secret has `"secret": true`, because nodes never return the secret. To import such a web-hook, it must exist
/// already, or the user must write the secret into the file.
///
/// `cluster` and `exported_at` are information for the user. The import ignores them and unknown members.
struct ExportDocument {
    static constexpr int version = 1;

    struct Resource {
        QByteArray path; ///< After an import: as written in the file, even if it is invalid.
        QByteArray text; ///< Canonical JSON.

        bool operator==(const Resource &) const = default;
    };
    QByteArray cluster;
    QByteArray exportedAt;
    QList<Resource> resources{}; ///< Sorted by path, compared as bytes.

    [[nodiscard]] QByteArray print() const;
    /// Parses a file. The error is a sentence for the user. May take a second for large files: do not call it in the
    /// GUI thread.
    [[nodiscard]] static Result<ExportDocument, QString> parse(QByteArrayView text);

    bool operator==(const ExportDocument &) const = default;
};

} // namespace nesoi
