// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/statuswatch.h"
#include "shell/window/navigator.h"

#include <QWidget>

class QPushButton;
class QTreeWidget;

namespace nesoi
{

class Label;

/// Says why a service lacks instances, lists the unhealthy ones, and leads to the change that came just before. It is
/// hidden while there is no such problem.
class ServiceProblems : public QWidget
{
    Q_OBJECT

public:
    ServiceProblems(const ClusterClient &client, QWidget *parent); ///< client: must outlive this object.

    void follow(const QByteArray &service); ///< service: its name. Empty: none.

Q_SIGNALS:
    void placeChosen(const nesoi::Place &place);

private:
    void showEntries();
    void showInstances();

    StatusWatch m_status;
    Place m_changes; ///< What the button opens.
    Label *m_summary;
    QPushButton *m_showChanges;
    QTreeWidget *m_instances;
};

} // namespace nesoi
