// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"
#include "editor/text/linediff.h"

#include <QByteArray>
#include <QWidget>

#include <array>
#include <set>
#include <vector>

class QAction;
class QCheckBox;
class QLabel;
class QStackedWidget;

namespace nesoi
{

class PaneColumn;
class ResourcePath;
struct MaskedText;

/// Shows the differences between two texts, side by side with synchronized scrolling, or one below the other. Changed
/// words are highlighted. F7 and Alt+Down go to the next change, Shift+F7 and Alt+Up to the previous one. Signs (+, −)
/// have the same meaning as the colours. Long lines wrap. Unchanged lines are folded, and so are the unchanged ends of
/// very long lines.
///
/// QWidget::actions() returns the actions. Their shortcuts work while the view has the keyboard focus.
class DiffView : public QWidget
{
    Q_OBJECT

public:
    enum class Mode : quint8 { SideBySide, Unified };

    explicit DiffView(QWidget *parent = nullptr);
    ~DiffView() override;

    /// Sets the texts (UTF-8) and selects the first change.
    void setTexts(const QByteArray &before, const QByteArray &after);
    /// Shows two versions of a resource: the lines of its file, and its other members if they differ. Secrets are
    /// masked until the user asks, also those that the application's schema marks. A null text is a missing resource.
    void setDocuments(const ResourcePath &path, const QByteArray &before, const QByteArray &after,
                      const QByteArray &schemaText = {});
    /// Sets the titles of the two texts. The default is "Before" and "After".
    void setTitles(const QString &before, const QString &after);

    [[nodiscard]] Mode mode() const { return m_mode; }
    void setMode(Mode mode);

    [[nodiscard]] int changeCount() const { return static_cast<int>(m_changes.size()); }
    [[nodiscard]] int currentChange() const { return m_current; } ///< Returns −1 if there are no changes.
    [[nodiscard]] int addedLines() const;
    [[nodiscard]] int removedLines() const;
    [[nodiscard]] QString summary() const; ///< Returns a text such as "3 lines added, 1 line removed".

    void goToNext();
    void goToPrevious();
    /// Marks some lines of the text before, or else of the text after, and scrolls to them. An empty range stands for
    /// the lines that are added there.
    void goToLines(const LineRange &lines, bool isBefore);
    [[nodiscard]] bool showsSecrets() const;

Q_SIGNALS:
    void modeChanged(Mode mode);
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
        QByteArray text;
        QByteArray maskedText;
        Lines lines;
        Lines maskedLines;
        int heading = -1; ///< The line between a file and the other members. −1: none.
        ConfigFormat format = ConfigFormat::Json;
        QString title; ///< Null: the default title.
        PaneColumn *column = nullptr;

        [[nodiscard]] QString number(int line) const;
    };

    void addActions();
    void retranslate();
    void setParts(const std::vector<std::array<MaskedText, 2>> &parts);
    void appendUnchanged(int before, int after, int count);
    void appendChange(int index);
    void unfold(int row);
    void render();
    void renderColumn(const Side &side);
    [[nodiscard]] std::array<QByteArray, 2> shownLines(const LinePair &pair) const;
    void goToChange(int index);
    void markRows(const LineRange &rows);
    void showSummary();

    Mode m_mode = Mode::SideBySide;
    Side m_before; ///< Its column is hidden in unified mode. The other one then shows all rows.
    Side m_after;
    std::vector<LineChange> m_changes;
    std::vector<Row> m_rows;
    std::set<int> m_unfolded; ///< First lines of the folds that were opened, in the text before.
    int m_current = -1;
    QByteArray m_path; ///< Of the resource. Secrets are masked again when it changes.

    QLabel *m_summary;
    QLabel *m_counter;
    QLabel *m_nothing;
    QCheckBox *m_secrets;
    QCheckBox *m_allLines;
    QStackedWidget *m_stack;
    QAction *m_next;
    QAction *m_previous;
    QAction *m_toggle;
};

} // namespace nesoi
