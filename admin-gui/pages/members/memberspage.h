// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/metricsreader.h"
#include "editing/pagecontext.h"

#include <QTimer>
#include <QWidget>

class QAction;
class QSortFilterProxyModel;
class QTableView;

namespace nesoi
{

class ClusterMap;
class Label;
class MemberDetail;
class MemberModel;
struct MemberStatus;

/// Shows the nodes of the cluster on a map and in a table, and describes the selected one.
class MembersPage : public QWidget
{
    Q_OBJECT

public:
    /// The objects that context refers to must outlive the page.
    explicit MembersPage(PageContext context, QWidget *parent = nullptr);

    void select(const QString &id); ///< id: a member, from Place::selection.

    [[nodiscard]] QList<PageEntry> entries() const; ///< For the window's menus.

private:
    enum class SelectedBy : quint8 { User, Program };

    void setUpTable();
    void createLayout();
    void connectSignals();
    void showStatus();
    void showState();
    void showAge();
    void showProblems();
    void setSelected(const QByteArray &id, SelectedBy selectedBy);
    void showSelected();
    void selectRow();
    void connectToSelected();
    void copy();
    void retranslate();
    [[nodiscard]] const MemberStatus *selectedMember() const;

    PageContext m_context;
    MetricsReader m_metrics;
    QTimer m_ageTimer; ///< Runs while no node can be reached.
    QByteArray m_selectedId{}; ///< Id of the selected member; empty: none.
    bool m_isSelecting = false; ///< The page is updating the selection in its views, so it ignores their signals.

    QAction *m_connectHere;
    QAction *m_compare;
    QAction *m_copyAddress;
    QAction *m_remove;
    QAction *m_handOver;
    Label *m_title;
    Label *m_hint;
    Label *m_voters;
    ClusterMap *m_map;
    MemberModel *m_model;
    QSortFilterProxyModel *m_sorted;
    QTableView *m_table;
    MemberDetail *m_detail;
};

} // namespace nesoi
