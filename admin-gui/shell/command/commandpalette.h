// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/command/command.h"

#include <QFrame>
#include <QPointer>

class QLabel;
class QLineEdit;
class QListView;
class QSettings;

namespace nesoi
{

class CommandModel;

/// Finds and runs commands by a few letters of their names, without the mouse. It consists of a field over the window
/// and a list of matches, the best one first. Enter runs the selected command. Esc closes the palette and returns the
/// focus to the previous widget. The settings remember recently used commands.
class CommandPalette : public QFrame
{
    Q_OBJECT

public:
    /// Becomes a child of the window and opens over its contents. settings: must outlive this object.
    CommandPalette(QSettings &settings, QWidget *window);

    /// source: must outlive this object.
    void addSource(CommandSource &source);
    void setTextCommand(const TextCommand &command) { m_textCommand = command; }
    void open();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void find();
    [[nodiscard]] QString text() const; ///< Returns what the user has typed, for the TextCommand.
    void updatePosition();
    void dismiss();
    void restoreFocus();
    void runCurrent();
    bool handleKey(QKeyEvent &event);
    void select(int row);
    void retranslate();

    QSettings &m_settings;
    QList<CommandSource *> m_sources{};
    TextCommand m_textCommand{};
    QStringList m_recent{}; ///< Ids of recently used commands, the latest first.
    CommandModel *m_model;
    QLineEdit *m_query;
    QListView *m_list;
    QLabel *m_noMatches;
    QLabel *m_warning;
    QPointer<QWidget> m_previousFocus{};
};

} // namespace nesoi
