// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/pane/codepane.h"

#include <QTimer>
#include <QWidget>

#include <vector>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace nesoi
{

/// A search bar for a pane. It marks and counts all matches and goes from one to the next; after the last one, it
/// continues with the first. It is hidden until open() is called. Escape closes it and returns the keyboard focus to
/// the pane.
class FindBar : public QWidget
{
    Q_OBJECT

public:
    /// pane: must outlive the bar.
    explicit FindBar(CodePane &pane, QWidget *parent = nullptr);

    /// Shows the bar and searches for the selected text of the pane.
    void open();
    void openReplace(); ///< Like open(), but also shows a field for a replacement if the text can be edited.
    void close();
    void next() { step(true); }
    void previous() { step(false); }

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void retranslate();
    void search();
    void replace(); ///< Replaces the selected match, if there is one, and selects the next.
    void replaceAll();
    void step(bool forwards);
    void select(size_t index);
    void showCount(qsizetype current);

    CodePane &m_pane;
    QLineEdit *m_query;
    QCheckBox *m_matchCase;
    QLabel *m_count;
    QToolButton *m_previous;
    QToolButton *m_next;
    QToolButton *m_close;
    QWidget *m_replaceRow;
    QLineEdit *m_replacement;
    QPushButton *m_replace;
    QPushButton *m_replaceAll;
    QTimer m_searchTimer; ///< Delays the search until the user stops typing.
    std::vector<TextRange> m_matches;
    qsizetype m_current = -1; ///< Index in m_matches.
};

} // namespace nesoi
