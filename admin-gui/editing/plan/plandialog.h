// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/planeffects.h"
#include "editing/plan/planrun.h"
#include "shell/look/dialog.h"

#include <algorithm>

class QLineEdit;
class QProgressBar;
class QTreeView;

namespace nesoi
{

class ChangeView;
class DeliveryFields;
class PlanModel;

/// Shows what a Plan would do. The user can leave resources and single changes out, and then sends the rest, also with
/// Ctrl+Enter. The dialog is accepted if this succeeds. Otherwise it says what went wrong, and offers another review.
///
/// Typed text goes to the reason from the start, and never presses a button or ticks a box.
class PlanDialog : public Dialog
{
    Q_OBJECT

public:
    enum class Phase : quint8 { Reading, Reviewing, Sending, Failed };

    PlanDialog(PlanTarget target, Plan plan, QWidget *parent);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] const PlanRun &run() const { return m_run; }
    [[nodiscard]] QLineEdit &reasonField() const { return *m_reason; }
    [[nodiscard]] ApiRequest::Query rolloutOptions() const; ///< Returns what the fields have now.
    [[nodiscard]] bool hasLeftCluster() const { return m_hasLeftCluster; }

    void reject() override; ///< Stops if changes are being sent; otherwise closes the dialog.

private:
    void createLayout();
    void connectSignals();
    void redirectTyping();
    [[nodiscard]] QWidget &typingTarget(); ///< Returns the field for the reason, or the dialog if it has none.
    void proceed();
    void stepFinished();
    void setPhase(Phase phase);
    void showChanges();
    void updateTexts();
    void updateButtons();
    void showNotices();
    [[nodiscard]] qsizetype currentIndex() const; ///< Of the item that is shown. −1: none.
    [[nodiscard]] QString summary() const;
    template <typename Predicate>
    [[nodiscard]] int count(Predicate predicate) const
    {
        return static_cast<int>(std::ranges::count_if(m_run.items(), predicate));
    }

    const PlanTarget m_target;
    PlanRun m_run;
    PlanEffects m_effects;
    Phase m_phase = Phase::Reading;
    bool m_hasLeftCluster = false;
    PlanModel *m_model;
    Label *m_summary;
    QTreeView *m_list;
    BannerStack *m_notices; ///< About the resource that is shown.
    ChangeView *m_changes;
    Label *m_notes;
    DeliveryFields *m_delivery;
    QLineEdit *m_reason;
    QProgressBar *m_progress;
    QPushButton *m_send;
};

} // namespace nesoi
