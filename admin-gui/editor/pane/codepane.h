// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "editor/pane/editortheme.h"
#include "editor/pane/scintilla.h"
#include "editor/text/jsontext.h"

#include <QByteArray>

#include <vector>

namespace nesoi
{

/// A QScintilla widget with the look of the console: syntax colours that match the palette, a fixed-width font, and
/// text from left to right in every language. The editor, the difference view and the merge view use it.
///
/// Texts are UTF-8. Positions are offsets in bytes. Line numbers begin with 0. The pane keeps every byte of a text.
/// Typed and pasted lines end like its first line.
class CodePane : public QsciScintilla
{
    Q_OBJECT

public:
    /// Marks of whole lines.
    enum Marker {
        AddedLine,
        RemovedLine,
        ConflictLine,
        FillerLine,
        PatchLine,
        PatchSign,
        ErrorSign,
        CurrentSign,
        PlaceSign,
        WarningSign
    };
    /// Marks of text ranges. The lexer uses the numbers below 8.
    enum Indicator { ErrorMark = 8, AddedMark, RemovedMark, MatchMark, WarningMark };
    enum Margin { NumberMargin, SignMargin, FoldMargin };
    /// Styles of line numbers.
    enum NumberStyle { PlainNumber = STYLE_LINENUMBER, AddedNumber = 40, RemovedNumber, ConflictNumber };

    explicit CodePane(QWidget *parent = nullptr);

    /// Chooses the syntax for colours and folding. It is JSON at first.
    void setFormat(ConfigFormat format);
    [[nodiscard]] ConfigFormat format() const { return m_format; }
    void setWrapping(bool on);
    [[nodiscard]] bool isWrapping() const { return wrapMode() != WrapNone; }

    /// Replaces the text, clears the undo history and marks the text as unmodified. A read-only pane stays read-only.
    void setBytes(const QByteArray &utf8);
    [[nodiscard]] QByteArray bytes() const;
    [[nodiscard]] QByteArray lineEnd() const; ///< Returns the bytes that Enter types.
    /// Replaces a range as if the user had typed it. This is a single undo step.
    void replaceRange(const TextRange &range, const QByteArray &utf8);
    /// Inserts a text, which must not contain a NUL character. If it follows the last insertion, both are undone in one
    /// step.
    void insertBytes(qsizetype offset, const QByteArray &utf8);

    [[nodiscard]] qsizetype caret() const;
    /// Moves the caret to this position, scrolls to its line and unfolds it.
    void goTo(qsizetype offset);
    void select(const TextRange &range);
    [[nodiscard]] TextRange selection() const; ///< Returns an empty range at the caret if nothing is selected.
    [[nodiscard]] qsizetype matchingBracket(qsizetype offset) const; ///< Returns −1 if there is none.
    [[nodiscard]] int lineAt(qsizetype offset) const;
    [[nodiscard]] int columnAt(qsizetype offset) const; ///< Returns the column in characters, from 0.
    [[nodiscard]] qsizetype lineBegin(int line) const;

    /// Returns the first matches of a text. maxCount: their maximum number. If matchCase is false, ignores case, also
    /// of non-ASCII letters.
    [[nodiscard]] std::vector<TextRange> findAll(const QString &query, bool matchCase, size_t maxCount) const;

    void mark(Indicator indicator, const TextRange &range);
    void unmark(Indicator indicator, const TextRange &range);
    void clearMarks(Indicator indicator);

    /// Shows arrows that fold and unfold the content of brackets.
    void showFolding();

    [[nodiscard]] const EditorTheme &theme() const { return m_theme; }

    /// Replaces the line numbers by texts that the owner sets with setMarginText(). They are right-aligned. widest: the
    /// widest one.
    void setLineNumberTexts(const QString &widest);

Q_SIGNALS:
    void zoomed(int points); ///< points: difference from the normal font size.

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    bool event(QEvent *event) override;
    QByteArray fromMimeData(const QMimeData *source, bool &rectangular) const override;

private:
    void setUpText();
    void setUpMarks();
    void applyTheme();
    void styleText(const QFont &font);
    void adoptLineEnd(QByteArrayView text) const;
    void fitMargins();
    [[nodiscard]] TextRange clamped(const TextRange &range) const;
    long send(unsigned int message, quintptr wParam = 0, qintptr lParam = 0) const; // NOLINT(*-use-nodiscard)

    ConfigFormat m_format = ConfigFormat::Json;
    EditorTheme m_theme;
    QString m_widestNumber; ///< Null: the width follows from the number of lines.
};

} // namespace nesoi
