// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/versionpair.h"

#include <QByteArray>
#include <QWidget>

#include <array>
#include <set>
#include <vector>

class QAction;
class QCheckBox;
class QLabel;
class QSplitter;

namespace nesoi
{

class PaneColumn;

/// Shows the differences between two versions of a resource, side by side with synchronized scrolling, or one below the
/// other. Changed words are highlighted. F7 and Alt+Down go to the next change, Shift+F7 and Alt+Up to the previous
/// one. Signs (+, −) have the same meaning as the colours. Long lines wrap. Unchanged lines are folded, and so are the
/// unchanged ends of very long lines.
///
/// QWidget::actions() returns the actions. Their shortcuts work while the view has the keyboard focus.
class DiffView : public QWidget
{
    Q_OBJECT

public:
    explicit DiffView(QWidget *parent = nullptr);

    /// Shows two versions of a resource: the lines of its file, and its other members if they differ. Secrets are
    /// masked until the user asks, also those that the application's schema marks. A null text is a missing resource.
    void setDocuments(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                      const QByteArray &schemaText = {});
    /// Sets the titles of the two texts. The default is "Before" and "After".
    void setTitles(const QString &before, const QString &after);

    [[nodiscard]] int changeCount() const { return static_cast<int>(m_changes.size()); }
    [[nodiscard]] int removedLines() const;
    /// Marks some lines of the text before, or else of the text after, and scrolls to them. An empty range stands for
    /// the lines that are added there.
    void goToLines(const LineRange &lines, bool isBefore);
    /// Scrolls to the file of a folder that has this title, if there is one. Returns false if no folder is shown.
    bool goToFile(const QString &title);
    [[nodiscard]] bool showsSecrets() const;

Q_SIGNALS:
    void showsSecretsChanged();

private:
    /// A row on the screen: a line of the text before, of the text after, or of both.
    struct Row {
        int before; ///< Line of the text before. −1: none.
        int after;
        LinePair pair; ///< The lines that are compared word by word. In unified mode, they have two rows.
        int change = -1; ///< Index of the change. −1: the line is unchanged.
        int folded = 0; ///< Number of unchanged lines, from this one on, for which the row stands.
    };

    /// One of the two texts.
    struct Side {
        MaskedText text;
        Lines lines;
        Lines maskedLines;
        ConfigFormat format = ConfigFormat::Json;
        QString title; ///< Null: the default title.
        PaneColumn *column = nullptr;
    };

    QAction *makeAction(const char *icon, const QList<QKeySequence> &keys);
    [[nodiscard]] bool isUnified() const;
    void showHeader();
    void appendUnchanged(int before, int after, int count);
    void appendChange(int index);
    void unfold(int row);
    void render();
    void renderColumn(const Side &side);
    [[nodiscard]] std::array<QByteArray, 2> shownLines(const LinePair &pair) const;
    void goToChange(int index);
    void markRows(const LineRange &rows);

    Side m_before; ///< Its column is hidden in unified mode. The other one then shows all rows.
    Side m_after;
    std::vector<LineChange> m_changes;
    std::vector<Row> m_rows;
    std::set<int> m_unfolded; ///< First lines of the folds that were opened, in the text before.
    int m_current = -1;
    bool m_hasFolder = false;
    QByteArray m_path; ///< Of the resource. Secrets are masked again when it changes.

    QLabel *m_summary;
    QLabel *m_counter;
    QLabel *m_nothing;
    QCheckBox *m_secrets;
    QCheckBox *m_allLines;
    QSplitter *m_columns;
    QAction *m_next;
    QAction *m_previous;
    QAction *m_toggle;
};

} // namespace nesoi
