// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>

namespace nesoi
{

/// What decides how much memory a JSON text needs when it is parsed. Its size says little: a megabyte of "0," becomes a
/// tree of a hundred megabytes.
struct JsonShape {
    qint64 values = 1;
    qint64 members = 0; ///< Those of the values that have a key.
    qint64 canonicalBytes = 0;
    qint64 dottedKeyBytes = 0; ///< Sum of the full keys of all values, such as "servers[0].port".
    qint64 valuesInStrings = 0; ///< About how many values its strings have if they are files.

    /// Measures a text in one pass and almost without memory. The text may be malformed.
    [[nodiscard]] static JsonShape of(QByteArrayView text);

    /// Returns the most memory that the text needs while it becomes a ConfigValue.
    [[nodiscard]] qint64 treeBytes() const { return values * 320 + canonicalBytes; }
    /// Returns the same for the files in its strings, with the outlines of their sources.
    [[nodiscard]] qint64 fileBytes() const { return valuesInStrings * 500; }
};

} // namespace nesoi
