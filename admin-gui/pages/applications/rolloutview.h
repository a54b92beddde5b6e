// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "pages/applications/rolloutplans.h"
#include "pages/applications/rolloutwatch.h"

#include <QWidget>

class QPushButton;

namespace nesoi
{

class BannerStack;
class InstanceModel;
class Label;
class ResourceEditor;
class RolloutMetrics;
class RolloutStepBars;

/// The last rollout or proposal of the application in an editor. It hides itself once the application has changed
/// again. The user can approve, reject, promote, abort and undo a change. The view adds a button and a banner to the
/// editor.
class RolloutView : public QWidget
{
    Q_OBJECT

public:
    /// All arguments must outlive this object.
    RolloutView(PageContext &context, ResourceEditor &editor, RolloutWatch &watch, const InstanceModel &instances);

    [[nodiscard]] QAction *startAction() const { return m_start; } ///< Rolls out the edited configuration.
    [[nodiscard]] const RolloutWatch &watch() const { return m_watch; }
    /// Returns the newest version of the application. The editor may have an older one.
    [[nodiscard]] const ResourceSnapshot &stored() const { return m_now; }

Q_SIGNALS:
    void changed();
    void wanted(); ///< The user has started a rollout, or asks to see it.

private:
    void createLayout();
    void connectSignals();
    [[nodiscard]] QPushButton *addButton(const char *name, const std::function<void()> &does);
    void retranslate();
    void showState();
    void showProgress();
    void showHint(const QString &state);
    void enableActions();
    void offerVerdicts();
    void offer(QPushButton *button, bool isOffered);
    [[nodiscard]] bool policyAllowsPromotion() const;

    void judge(bool approves);
    void end(decltype(RolloutPlans::abort) makePlan);
    void undo();
    void editCandidate();

    PageContext &m_context;
    ResourceEditor &m_editor;
    RolloutWatch &m_watch;
    const InstanceModel &m_instances;
    ResourceSnapshot m_now;
    QString m_hintedState; ///< What the banner in the tab "Configuration" says. Empty: there is none.
    QByteArray m_clearedEtag; ///< The version for which a rollout has removed the banner with "Undo".
    QAction *m_start;
    QPushButton *m_startButton;
    Label *m_state;
    QPushButton *m_approve;
    QPushButton *m_reject;
    QPushButton *m_abort;
    QPushButton *m_promote;
    QPushButton *m_undo;
    QPushButton *m_edit;
    QPushButton *m_signIn;
    Label *m_obstacle; ///< Why the user may not approve.
    Label *m_failure;
    Label *m_risks;
    RolloutStepBars *m_steps;
    Label *m_details;
    RolloutMetrics *m_metrics;
    BannerStack *m_hints;
};

} // namespace nesoi
