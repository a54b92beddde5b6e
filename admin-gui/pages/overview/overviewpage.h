// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/health/healthsummary.h"
#include "editing/consolepage.h"
#include "editing/pagecontext.h"

#include <QWidget>

class QScrollArea;
class QStackedWidget;
class QTableView;

namespace nesoi
{

class IssueList;
class ChangeModel;
class ClusterMap;
class ClusterRecorder;
struct ChangeEvent;
class FirstSteps;
class Label;
class OverviewTiles;
class Sparkline;

/// Summarizes the state of the cluster: numbers of resources, problems, recent changes and a small map. Each of them
/// links to a page with details. If the cluster is empty, FirstSteps replaces the recent changes.
class OverviewPage : public QWidget
{
    Q_OBJECT

public:
    /// recorder and the objects that context refers to must outlive the page.
    OverviewPage(PageContext context, const ClusterRecorder &recorder, QWidget *parent = nullptr);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void createLayout();
    void connectSignals();
    void refresh();
    void showChanges();
    void openChange(const QModelIndex &index);
    void openIssue(const HealthIssue &issue);
    void showCopiedBanner();
    void retranslate();
    [[nodiscard]] bool isEmpty() const;
    [[nodiscard]] HealthFacts facts() const;

    PageContext m_context;
    const ClusterRecorder &m_recorder;

    Label *m_title;
    Label *m_hint;
    OverviewTiles *m_tiles;
    Label *m_healthTitle;
    IssueList *m_health;
    QStackedWidget *m_below; ///< Shows the first steps or the recent changes.
    FirstSteps *m_firstSteps;
    QScrollArea *m_firstStepsArea;
    QWidget *m_changesPanel;
    Label *m_changesTitle;
    Label *m_rate;
    Sparkline *m_rateLine; ///< Changes per second during the last minutes.
    Label *m_noChanges;
    ChangeModel *m_changes;
    QTableView *m_table;
    QWidget *m_mapPanel; ///< Contains the map and its title.
    Label *m_mapTitle;
    ClusterMap *m_map;
};

[[nodiscard]] ConsolePage overviewPage(const PageContext &context, const ClusterRecorder &recorder);

} // namespace nesoi
