// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace nesoi
{

/// Shown while there is no connection, also if the first attempt has failed. It has a field for an address, buttons for
/// the saved connections, and a command that starts a node for testing.
class WelcomePage : public QWidget
{
    Q_OBJECT

public:
    explicit WelcomePage(QWidget *parent = nullptr);

    void setSaved(const QList<Connection> &saved);
    void setAttempt(const QStringList &addresses); ///< Puts the addresses that the console tries into the field.
    void setFailure(const QString &reason); ///< Says why they cannot be reached. Empty: the attempt has not failed.

Q_SIGNALS:
    void connectRequested(const nesoi::Connection &connection);
    void retryRequested();
    void manageRequested();
    void importRequested();

private:
    void createLayout();
    [[nodiscard]] bool showsFailure() const;
    void check();
    void connectTo();
    void retranslate();

    QStringList m_attempt;
    QString m_failure;

    QLabel *m_title;
    QLabel *m_text;
    QLabel *m_addressLabel;
    QLineEdit *m_address;
    QPushButton *m_connect;
    QLabel *m_problem;
    QLabel *m_savedTitle;
    QVBoxLayout *m_saved;
    QPushButton *m_import;
    QPushButton *m_manage;
    QLabel *m_tryTitle;
    QLabel *m_tryText;
    QLineEdit *m_command;
    QPushButton *m_copy;
};

} // namespace nesoi
