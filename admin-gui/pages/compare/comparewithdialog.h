// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"
#include "shell/look/dialog.h"

#include <optional>

class QComboBox;
class QPushButton;

namespace nesoi
{

class Label;

/// Asks for another cluster or an exported file with which the user wants to compare a cluster.
class CompareWithDialog : public Dialog
{
    Q_OBJECT

public:
    /// cluster: name of the cluster that is compared. saved: the connections that are offered.
    CompareWithDialog(QString cluster, const QList<Connection> &saved, QWidget *parent = nullptr);

Q_SIGNALS:
    void clusterChosen(const nesoi::Connection &connection);
    void fileChosen(const QString &file);

private:
    void retranslate();
    void check();
    void choose();
    void askForFile();
    /// Returns the saved connection with this name, or the addresses that the user has typed.
    [[nodiscard]] Result<Connection, AddressError> chosen() const;

    const QString m_cluster;
    const QList<Connection> m_saved;
    Label *m_label;
    QComboBox *m_other;
    Label *m_problem;
    QPushButton *m_file;
    QPushButton *m_compare;
};

} // namespace nesoi
