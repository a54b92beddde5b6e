// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "pages/compare/comparedialog.h"
#include "shell/connection/connection.h"

#include <QObject>

class QSettings;

namespace nesoi
{

class Catalog;
class ClusterClient;
class MainWindow;

/// Compares the cluster of a window with another cluster or a file: the menu entry "Compare With…".
class Comparisons : public QObject
{
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    Comparisons(MainWindow &window, ClusterClient &client, const Catalog &catalog, QSettings &settings);

    /// Asks for the other cluster or the file. path: only resources whose path contains this text are shown.
    void choose(const QString &path = {});

private:
    void compareWithCluster(const Connection &connection, const QString &path);
    void compareWithFile(const QString &file, const QString &path);
    CompareDialog &open(const CompareDialog::Side &other, const QString &path);

    MainWindow &m_window;
    ClusterClient &m_client;
    const Catalog &m_catalog;
    QSettings &m_settings;
};

} // namespace nesoi
