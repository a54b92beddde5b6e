// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/pane/codepane.h"
#include "editor/text/linediff.h"

#include <QWidget>

class QLabel;

namespace nesoi
{

/// A read-only text for comparisons, with a title above it. Numbers and signs are next to its lines.
class PaneColumn : public QWidget
{
    Q_OBJECT

public:
    /// The look of a line: its background and sign. A note, such as a fold, can be clicked.
    enum class Look : quint8 { Plain, Added, Removed, Conflict, Resolved, Filler, Note };

    struct Row {
        QByteArray text{};
        Look look = Look::Plain;
        QString number{};
        std::vector<ByteRange> words{}; ///< Those that are marked.
    };

    explicit PaneColumn(QWidget *parent = nullptr);

    void setTitle(const QString &title);
    void setTitleVisible(bool visible);
    /// widestNumber: the widest number of these rows, and of those that setLook() will get.
    void setRows(const std::vector<Row> &rows, const QString &widestNumber);
    void setLook(int row, Look look, const QString &number);
    /// Wraps the long lines of both columns. Space below the shorter line of a row keeps the rows side by side.
    void wrapBeside(PaneColumn &other);
    /// Marks the rows of the selected change or conflict and scrolls to them.
    void setCurrent(const LineRange &rows);

    [[nodiscard]] CodePane &pane() const { return *m_pane; }

Q_SIGNALS:
    void foldClicked(int row);

private:
    void alignRows(PaneColumn &other);

    QLabel *m_title;
    CodePane *m_pane;
    QList<long> m_alignedFor; ///< The sizes that both columns had after alignRows().
};

/// Synchronizes scrolling and zooming of several panes.
void linkPanes(const QList<CodePane *> &panes);

} // namespace nesoi
