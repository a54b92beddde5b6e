// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "editor/text/linemerge.h"

#include <QByteArray>
#include <QTimer>
#include <QWidget>

#include <array>
#include <functional>
#include <optional>
#include <vector>

class QAction;
class QLabel;
class QPushButton;

namespace nesoi
{

class JsonEditor;
class PaneColumn;
struct TextRange;

/// Merges the changes of two users after a 412 response. Three columns show my version, the version on which both are
/// based, and their version. Below them is the result. It already contains all changes that do not conflict. For each
/// conflict, the user takes my version, theirs or both, or edits the result.
///
/// An open conflict is a placeholder line in the result ("<<<<<<< 1 >>>>>>>"). A conflict is resolved if its line no
/// longer exists. So undo and manual edits need no special code. The result can be saved if no conflict is open and the
/// text is valid.
///
/// QWidget::actions() returns the actions: Alt+1, Alt+2 and Alt+3 take mine, theirs or both. F7 and Shift+F7 go to the
/// next and previous conflict. Ctrl+Enter saves.
class MergeView : public QWidget
{
    Q_OBJECT

public:
    enum class Choice : quint8 { Mine, Theirs, Both };

    explicit MergeView(QWidget *parent = nullptr);

    /// Sets the three texts (UTF-8). They are converted to canonical JSON, so that only differences in content count.
    /// path: of the resource.
    void setTexts(const QByteArray &mine, const QByteArray &base, const QByteArray &theirs, const QByteArray &path);

    /// Sets three versions of a file, which are merged as they are. Each of their lines must have an end.
    void setFiles(const QByteArray &mine, const QByteArray &base, const QByteArray &theirs, ConfigFormat format);

    [[nodiscard]] int conflictCount() const { return static_cast<int>(m_conflicts.size()); }
    [[nodiscard]] int conflictsLeft() const;
    [[nodiscard]] int currentConflict() const { return m_current; } ///< Returns −1 if there is none.
    void goToNext();
    void goToPrevious();
    /// Resolves the current conflict with this version, and goes to the next open one. Can also replace an earlier
    /// choice, unless the user has edited it since.
    void resolve(Choice choice);
    [[nodiscard]] bool canResolve() const;

    /// Returns the editor of the result. Callers may set a check there.
    [[nodiscard]] JsonEditor &result() const { return *m_result; }
    [[nodiscard]] bool canSave() const;
    void save();

Q_SIGNALS:
    void saveRequested(const QByteArray &json);
    void cancelled();

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Conflict {
        size_t chunk; ///< Index in m_chunks.
        int marker = -1; ///< Scintilla's handle of the marker at the first line of `chosenText`. −1: none.
        QByteArray chosenText{};
    };
    enum Side : quint8 { Mine, Base, Theirs };

    void mergeTexts(std::optional<ConfigFormat> format);
    QAction *addAction(const QKeySequence &key, const std::function<void()> &run);
    void createLayout();
    void retranslate();

    [[nodiscard]] const LineRange &rangeOf(const MergeChunk &chunk, Side side) const;
    [[nodiscard]] QByteArray linesOfSide(const MergeChunk &chunk, Side side) const;
    [[nodiscard]] QByteArray textOf(const MergeChunk &chunk, Choice choice) const;
    [[nodiscard]] QByteArray placeholder(int conflict) const;
    [[nodiscard]] QByteArray merged() const;
    void renderSide(Side side);
    void styleConflict(int conflict, bool isOpen);

    /// Returns the open conflicts, each with the line of its placeholder in the result.
    [[nodiscard]] std::vector<std::pair<int, int>> openConflicts() const;
    /// Returns the range of the result that take() would replace. Nothing if the user has resolved the conflict by
    /// editing.
    [[nodiscard]] std::optional<TextRange> rangeInResult(int conflict) const;
    void goToConflict(int conflict);
    void refresh();
    void showState();

    std::array<QByteArray, 3> m_texts;
    std::array<Lines, 3> m_lines; ///< The lines of m_texts.
    std::vector<MergeChunk> m_chunks;
    std::vector<int> m_rows; ///< First row of each chunk in the columns.
    std::vector<Conflict> m_conflicts;
    int m_current = -1;
    QTimer m_refreshTimer; ///< Delays refresh(), because Scintilla allows no changes in its change notification.

    std::array<PaneColumn *, 3> m_columns{};
    QLabel *m_state;
    QLabel *m_merged;
    QLabel *m_counter;
    QLabel *m_resultTitle;
    JsonEditor *m_result;
    QPushButton *m_save;
    QPushButton *m_cancel;
    QAction *m_takeMine;
    QAction *m_takeTheirs;
    QAction *m_takeBoth;
    QAction *m_next;
    QAction *m_previous;
    QAction *m_saveAction;
};

} // namespace nesoi
