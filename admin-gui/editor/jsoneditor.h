// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/texterrors.h"

#include <QByteArray>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <optional>
#include <utility>
#include <vector>

class QAction;
class QHBoxLayout;
class QLabel;

namespace nesoi
{

class CodePane;
class FindBar;
struct TextEdit;
struct TextRange;

/// Edits a JSON text or a configuration file (UTF-8) and marks errors: first syntax errors, then those that a check
/// reports. If there are none, it marks warnings. It checks the text when the user stops typing, and in isValid().
///
/// QWidget::actions() returns the actions (undo, format, find, …) for use in menus. Their shortcuts work while the
/// editor has the keyboard focus.
class JsonEditor : public QWidget
{
    Q_OBJECT

public:
    /// Returns the problem of a syntactically valid text, with a JSON Pointer (RFC 6901) to its place, or nothing.
    using Check = std::function<std::optional<Problem>(const QByteArray &json)>;

    enum class Action : quint8 {
        Undo,
        Redo,
        Cut,
        Copy,
        Paste,
        Format,
        Find,
        Replace,
        FindNext,
        FindPrevious,
        GoToLine,
        GoToError,
        Wrap,
        ZoomIn,
        ZoomOut,
        ZoomReset,
    };
    static constexpr int actionCount = 16;

    explicit JsonEditor(QWidget *parent = nullptr);

    /// Chooses the syntax: that of a file, or nothing for strict JSON, which is the default.
    void setFormat(std::optional<ConfigFormat> format);
    [[nodiscard]] std::optional<ConfigFormat> fileFormat() const { return m_format; }
    /// Says that the text is only the configuration of an application. The check's problems refer to the whole
    /// document. chooser: lets the user choose the format. It is shown below the text, and may be null.
    void setConfiguration(QWidget *chooser);
    /// Lets the actions of this editor act on another one while that is visible. So menus need only one set of them.
    void addStandIn(JsonEditor *editor) { m_standIns << editor; }
    /// Returns the editor on which the actions act.
    [[nodiscard]] JsonEditor &acting();

    /// Replaces the text, clears the undo history and marks the text as unmodified.
    void setText(const QByteArray &json);
    /// Replaces the whole text, or a range of it, as an edit that can be undone.
    void replaceText(const QByteArray &json);
    void replaceText(const TextRange &range, const QByteArray &json);
    /// Changes a part of the text. Successive insertions at the same place can be undone in one step, like typing.
    void apply(const TextEdit &edit);
    [[nodiscard]] QByteArray text() const;

    /// Sets the check for syntactically valid texts. The default check finds what nodes refuse in any resource
    /// (parseCanonicalObject()).
    void setCheck(Check check);
    /// Sets the function that returns the warnings about a text without errors. They do not make it invalid.
    void setWarningCheck(std::function<std::vector<FileWarning>()> check) { m_warningCheck = std::move(check); }
    /// Switches all checks on or off. If they are off, no errors are marked, and isValid() returns false. Useful while
    /// the text is not JSON yet.
    void setChecking(bool on);
    [[nodiscard]] bool isChecking() const { return m_isChecking; }
    void check(); ///< Checks the text now.
    /// Returns whether the text has no errors. Checks it first if it has changed since the last check.
    [[nodiscard]] bool isValid();
    /// Marks a problem that a node has reported. The mark stays until the text changes.
    void showProblem(const Problem &problem);
    /// Returns the position and description of the error or warning. Empty if none is known.
    [[nodiscard]] QString message() const;
    /// Returns the first of the errors that are marked; null if there is none.
    [[nodiscard]] const TextError *error() const { return m_errors.isEmpty() ? nullptr : &m_errors.first(); }
    /// Returns what the check or a node has found. Nothing if the syntax is wrong.
    [[nodiscard]] const std::optional<Problem> &problem() const { return m_problem; }

    [[nodiscard]] bool isModified() const;
    void setModified(bool modified);
    [[nodiscard]] bool isReadOnly() const;
    void setReadOnly(bool readOnly);

    /// Formats the text. If it is not valid JSON, goes to the error instead. The caret stays at the same character.
    void format();
    void find();
    void askForLine();
    void goTo(qsizetype offset); ///< offset: in bytes.
    /// Goes to the first error or warning, or to the next one if the caret is at one.
    void goToError();
    /// Selects the match of a text that is closest to a line, which counts from 0.
    void selectNear(const QString &match, int line);

    [[nodiscard]] QAction *action(Action action) const;
    /// Sets the name of the text for screen readers.
    void setTextName(const QString &name);
    [[nodiscard]] CodePane &pane() const { return *m_pane; }

Q_SIGNALS:
    void textChanged();
    void modificationChanged(bool modified);
    void checked(bool valid); ///< Also emitted when a node has reported a problem.

protected:
    bool event(QEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void addActions();
    void addAction(Action action, const QKeySequence &key, const std::function<void(JsonEditor &)> &run);
    void findAgain(void (FindBar::*step)());
    void connectPane();
    void retranslate();
    void showErrors(QList<TextError> errors);
    [[nodiscard]] const QList<TextError> &marked() const { return m_errors.isEmpty() ? m_warnings : m_errors; }
    [[nodiscard]] const TextError &currentError() const;
    void showMessage();
    void showPosition();
    void enableActions();

    CodePane *m_pane;
    FindBar *m_findBar;
    QLabel *m_message;
    QLabel *m_position;
    QHBoxLayout *m_foot;
    QList<JsonEditor *> m_standIns;
    std::optional<ConfigFormat> m_format;
    bool m_isConfiguration = false;
    QTimer m_checkTimer;
    Check m_check;
    std::function<std::vector<FileWarning>()> m_warningCheck;
    bool m_isChecking = true;
    bool m_isCheckDue = true; ///< The text has changed since the last check.
    QList<TextError> m_errors; ///< In the order of the text.
    QList<TextError> m_warnings; ///< The same. Empty if there are errors.
    std::optional<Problem> m_problem;
};

} // namespace nesoi
