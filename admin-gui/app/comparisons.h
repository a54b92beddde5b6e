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
class CompareWithDialog;
class MainWindow;

/// Compares the cluster of a window with another cluster or a file, or applications with each other.
class Comparisons : public QObject
{
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    Comparisons(MainWindow &window, ClusterClient &client, const Catalog &catalog, QSettings &settings);

    /// Asks for the other cluster or the file. path: only resources whose path contains this text are shown.
    void choose(const QString &path = {});
    /// Compares two applications of this cluster. If there is only one, asks for the other one and its cluster.
    void compareApplications(const QList<ResourcePath> &paths);

private:
    using Side = CompareDialog::Side;
    using Application = std::optional<ResourcePath>; ///< Nothing: the whole cluster.

    CompareWithDialog *makeChoice();
    CompareDialog &compareWithCluster(const Connection &connection, const Application &left, const Application &right);
    CompareDialog &compareWithNodeOrCluster(const Connection &connection);
    void compareWithFile(const QString &file, const QString &path);
    [[nodiscard]] Side ownSide(const Application &application) const;
    CompareDialog &open(CompareDialog::Sides sides);

    MainWindow &m_window;
    ClusterClient &m_client;
    const Catalog &m_catalog;
    QSettings &m_settings;
    QHash<QString, std::shared_ptr<CompareDialog::LeftOut>> m_leftOut; ///< By the title of the target.
};

} // namespace nesoi
