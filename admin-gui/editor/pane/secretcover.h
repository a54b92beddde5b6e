// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/masking.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace nesoi
{

class CodePane;

/// Paints bars over the secrets in a pane. It never changes the text, so a mask cannot be saved or copied as a value.
class SecretCover : public QObject
{
    Q_OBJECT

public:
    static constexpr int indicator = 21; ///< Of Scintilla.

    /// Covers the secrets that the masker finds, also after each change of the text. Nothing: shows them.
    static void set(CodePane &pane, const std::optional<EditorMasker> &masker);

private:
    explicit SecretCover(CodePane &pane);

    void invalidate();
    void cover();
    void coverLine(qsizetype offset, QByteArrayView line, QByteArrayView masked);

    CodePane &m_pane;
    std::optional<EditorMasker> m_masker;
    QTimer m_pause; ///< Runs while the user types in a long text.
    bool m_isOutdated = false; ///< The bars are placed again before the pane is painted.
};

} // namespace nesoi
