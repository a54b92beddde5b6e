// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QWidget>

class QProgressBar;
class QPushButton;
class QTreeView;

namespace nesoi
{

class InstanceModel;
class Label;
class ResourceEditor;
class RolloutView;
class RunningDiff;

/// The tab "Instances" of the application in an editor: its problems, its rollout, and what each instance runs. The
/// difference opens on demand. The tab adds itself to the editor.
class InstancesTab : public QWidget
{
    Q_OBJECT

public:
    /// context and instances must outlive this object. editor: becomes its owner. The tab takes the rollout.
    InstancesTab(PageContext &context, ResourceEditor &editor, InstanceModel &instances, RolloutView &rollout);

    /// Opens the tab, and also the difference from the version that works, if that is not the stored one.
    void showProblem();

private:
    void createList();
    void createLayout();
    void connectSignals();
    void retranslate();
    void refresh();
    void showProblems();
    void showTurns();
    void showReason();
    void showDifference();
    void hurry();
    [[nodiscard]] QString lostSitesText() const;
    [[nodiscard]] QString caveat() const;
    [[nodiscard]] QByteArray path() const; ///< Of the application. Empty: none is open.

    PageContext &m_context;
    ResourceEditor &m_editor;
    InstanceModel &m_instances;
    RolloutView &m_rollout;
    Label *m_problems;
    QPushButton *m_restore;
    QPushButton *m_showsDifference;
    QPushButton *m_hurry;
    Label *m_turnsText;
    QProgressBar *m_turns;
    QTreeView *m_list;
    Label *m_reason;
    RunningDiff *m_difference;
    Label *m_caveat;
};

} // namespace nesoi
