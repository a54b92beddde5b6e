// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"
#include "shell/look/dialog.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListWidget;

namespace nesoi
{

/// Lets the user edit the saved connections. The caller must save connections() after the dialog was accepted. Cancel
/// discards all changes.
class ConnectionDialog : public Dialog
{
    Q_OBJECT

public:
    explicit ConnectionDialog(const QList<Connection> &saved, QWidget *parent = nullptr);

    /// Returns the connections to save.
    [[nodiscard]] const QList<Connection> &connections() const { return m_connections; }

Q_SIGNALS:
    // The user has pressed a button for a connection. These are emitted after accepted().
    void connectChosen(const nesoi::Connection &connection);
    void newWindowChosen(const nesoi::Connection &connection);
    void signInChosen(const nesoi::Connection &connection);
    void signOutChosen(const nesoi::Connection &connection);

private:
    using Choice = void (ConnectionDialog::*)(const Connection &);

    void createLayout();
    /// Gives a button its text, and lets it emit a signal for the current connection.
    QPushButton *addChoice(QPushButton *button, const QString &text, Choice choice);
    void add();
    void removeCurrent();
    void showCurrent();
    void applyEdits();
    void check();
    void choose(Choice choice);
    void save();
    void updateListEntry(int row);
    [[nodiscard]] int current() const;

    QList<Connection> m_connections;
    QList<QString> m_drafts{}; ///< For each connection, the addresses as the user typed them, valid or not.

    QListWidget *m_list;
    QPushButton *m_remove;
    QLineEdit *m_name;
    QLineEdit *m_addresses;
    Label *m_problem;
    QComboBox *m_colour; ///< In the order of Connection::Colour.
    QCheckBox *m_readOnly;
    Label *m_lastUsed;
    QPushButton *m_save;
    QList<QPushButton *> m_choices{}; ///< Buttons that need valid addresses
};

} // namespace nesoi
