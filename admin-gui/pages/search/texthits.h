// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/jsontext.h"
#include "resource/resourcepath.h"

#include <QList>
#include <QMap>
#include <QString>

namespace nesoi
{

/// A text to find in the contents of resources.
struct TextQuery {
    static constexpr int maxSize = 200; ///< In characters. Nodes refuse longer texts.

    QString text;
    QByteArray path{}; ///< Only what is below this path, such as "/app". Empty: everything.
    bool matchCase = false; ///< If false, ignores case as TextFinder does.
    bool wholeWord = false; ///< A word consists of letters, digits, "_" and "-", like the parts of a host name.

    bool operator==(const TextQuery &) const = default;
};

/// An occurrence of the text in a resource.
struct SearchHit {
    TextRange range;
    int line = 0; ///< Counts from 1.
    bool isInFile = false; ///< Range and line are those of the application's file, not of the document.
    bool isEscaped = false; ///< It is inside a JSON string, so quotes and backslashes in a new text must be escaped.
    bool isReplaceable = true;
    bool isChosen = true;
    QByteArray file{}; ///< The path of the file, if it is in a folder.
};

/// A resource and the places at which it contains a text.
struct TextMatch {
    ResourcePath path;
    QByteArray document; ///< As storedText() returns it.
    QByteArray schema{}; ///< Of an application. Empty: it has none.
    QMap<QByteArray, QByteArray> files{}; ///< The texts of the files with hits, by SearchHit::file.
    QList<SearchHit> hits{}; ///< First those in files, each kind in the order of its text.

    [[nodiscard]] QByteArray textOf(const SearchHit &hit) const { return hit.isInFile ? files[hit.file] : document; }
};

/// Finds a text in a resource. Inside a JSON string, it finds the escaped form. Elsewhere the text is JSON, such as
/// `"ttl": 30`. The values of a file count only if the file itself does not contain the text.
[[nodiscard]] TextMatch findHits(const ResourcePath &path, const QByteArray &document, const TextQuery &query);

/// Returns the document in which the chosen hits are replaced. It may be invalid.
[[nodiscard]] QByteArray replaceHits(const TextMatch &match, const QByteArray &replacement);

} // namespace nesoi
