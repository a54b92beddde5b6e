// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"

#include <QDialog>

#include <optional>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace nesoi
{

/// Lets the user edit the saved connections. The caller must save connections() after the dialog was accepted. Cancel
/// discards all changes.
class ConnectionDialog : public QDialog
{
    Q_OBJECT

public:
    explicit ConnectionDialog(const QList<Connection> &saved, QWidget *parent = nullptr);

    /// Returns the connections to save.
    [[nodiscard]] const QList<Connection> &connections() const { return m_connections; }
    /// Returns the connection that the user wants to open now, or nothing.
    [[nodiscard]] const std::optional<Connection> &chosen() const { return m_chosen; }
    [[nodiscard]] bool isForNewWindow() const
    {
        return m_isForNewWindow;
    } ///< chosen() is to be opened in a new window.

private:
    void createLayout();
    void add();
    void removeCurrent();
    void showCurrent();
    void applyEdits();
    void check();
    void connectTo();
    void save();
    void retranslate();
    void updateListEntry(int row);
    [[nodiscard]] int current() const;

    QList<Connection> m_connections;
    QList<QString> m_drafts{}; ///< For each connection, the addresses as the user typed them, valid or not.
    std::optional<Connection> m_chosen{};
    bool m_isForNewWindow = false;

    QLabel *m_title;
    QListWidget *m_list;
    QPushButton *m_add;
    QPushButton *m_remove;
    QLabel *m_nameLabel;
    QLineEdit *m_name;
    QLabel *m_addressesLabel;
    QLineEdit *m_addresses;
    QLabel *m_hint;
    QLabel *m_problem;
    QLabel *m_colourLabel;
    QComboBox *m_colour; ///< In the order of Connection::Colour.
    QCheckBox *m_readOnly;
    QLabel *m_lastUsed;
    QPushButton *m_cancel;
    QPushButton *m_save;
    QPushButton *m_newWindow;
    QPushButton *m_connect;
};

} // namespace nesoi
