// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/statuswatch.h"
#include "editing/pagecontext.h"

#include <QTimer>
#include <QWidget>

#include <map>

class QLabel;
class QPushButton;

namespace nesoi
{

class Label;
class StatusList;
struct Tile;
class TileList;
class VersionList;

/// Shows what the person on call needs: problems and rollouts, what runs, and then the recent changes. Each of them
/// links to a page with details. An empty cluster gets the first steps instead.
class OverviewPage : public QWidget
{
    Q_OBJECT

public:
    /// The objects that context refers to must outlive the page.
    explicit OverviewPage(PageContext context, QWidget *parent = nullptr);

protected:
    void hideEvent(QHideEvent * /*event*/) override { m_watches.clear(); }

private:
    void createLayout();
    void connectSignals();
    void showCluster();
    void showStatus();
    void showTilesSoon();
    void showNodes();
    void showApplications();
    [[nodiscard]] Tile tileOf(const QByteArray &application);
    void showChanges();
    void acknowledge(const AttentionEntry &entry);
    void openChange(const QModelIndex &index);
    [[nodiscard]] QString caveat() const;

    PageContext m_context;
    Label *m_title;
    Label *m_hint;
    Label *m_statusTitle;
    Label *m_statusScope;
    StatusList *m_status;
    QLabel *m_verdictIcon;
    Label *m_verdict; ///< Says that all is well, or why the list may lack something.
    QPushButton *m_signIn;
    Label *m_nodesTitle;
    TileList *m_nodes;
    Label *m_applicationsTitle;
    Label *m_applicationsHint;
    TileList *m_applications;
    QWidget *m_firstSteps;
    Label *m_changesTitle;
    Label *m_changesSummary;
    VersionList *m_changes;
    std::map<QByteArray, StatusWatch> m_watches; ///< The instances of each application that has a visible tile.
    QTimer m_tilesTimer;
};

} // namespace nesoi
