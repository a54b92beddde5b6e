// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/contrast.h"

#include <QColor>
#include <QPalette>

#include <vector>

namespace nesoi
{

/// Makes the colour lighter or darker until it has enough contrast to the background for text.
[[nodiscard]] QColor readable(const QColor &colour, const QColor &background);

/// The colours of the editor. They are derived from the palette, so they follow the light or dark theme and the user's
/// colours. Each text colour has a contrast of at least 4.5:1 to each background.
struct EditorTheme {
    bool isDark = false;

    // Backgrounds
    QColor paper;
    QColor caretLine;
    QColor margin;
    QColor brace; ///< Background of a bracket and its counterpart.
    QColor match; ///< Background of search results.
    QColor addedLine;
    QColor addedWord;
    QColor removedLine;
    QColor removedWord;
    QColor conflictLine;
    QColor patchLine; ///< Background of a line that a patch overrides.
    QColor filler; ///< Fills rows that exist only on the other side.

    // Text
    QColor text;
    QColor muted; ///< Line numbers and punctuation.
    QColor name;
    QColor string;
    QColor number;
    QColor word; ///< true, false, null
    QColor escape;
    QColor error;
    QColor added;
    QColor removed;
    QColor conflict; ///< Also for warnings.

    // Lines and marks
    QColor guide; ///< Indentation guides. They need no high contrast.
    QColor current; ///< The selected change or conflict.

    [[nodiscard]] static EditorTheme from(const QPalette &palette);

    [[nodiscard]] std::vector<QColor> backgrounds() const;

    bool operator==(const EditorTheme &) const = default;
};

} // namespace nesoi
