// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/namepattern.h"
#include "resource/resourcepath.h"
#include "shell/connection/connection.h"
#include "shell/look/dialog.h"

#include <array>
#include <optional>

class QComboBox;
class QLineEdit;
class QPushButton;
class QRadioButton;

namespace nesoi
{

class Label;

/// Asks for another cluster or an exported file with which the user wants to compare a cluster, or for two
/// patterns for its own applications.
class CompareWithDialog : public Dialog
{
    Q_OBJECT

public:
    /// cluster: name of the cluster that is compared. saved: the connections that are offered.
    CompareWithDialog(QString cluster, const QList<Connection> &saved, QWidget *parent = nullptr);

    /// Also asks for an application to compare this one with, and offers its own cluster instead of a file.
    void askForApplication(const ResourcePath &own, const QStringList &suggestions);
    [[nodiscard]] std::optional<ResourcePath> application() const; ///< Returns the one that the user has entered.

Q_SIGNALS:
    void ownClusterChosen();
    void clusterChosen(const nesoi::Connection &connection);
    void patternsChosen(const nesoi::NamePattern &left, const nesoi::NamePattern &right);
    void fileChosen(const QString &file);

private:
    void retranslate();
    void check();
    void checkPatterns();
    void choose();
    void askForFile();
    [[nodiscard]] bool isOwnCluster() const;
    /// Returns the saved connection with this name, or the addresses that the user has typed.
    [[nodiscard]] Result<Connection, AddressError> chosen() const;

    const QString m_cluster;
    const QList<Connection> m_saved;
    std::optional<ResourcePath> m_ownApplication;
    Label *m_applicationLabel;
    QLineEdit *m_application;
    Label *m_label;
    QComboBox *m_other;
    QRadioButton *m_byCluster; ///< It replaces m_label, unless an application is compared.
    QRadioButton *m_byPatterns;
    QWidget *m_patternFields;
    std::array<QLineEdit *, 2> m_patterns;
    Label *m_patternHint;
    Label *m_problem;
    QPushButton *m_file;
    QPushButton *m_compare;
};

} // namespace nesoi
