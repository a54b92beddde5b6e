// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/bulkchange.h"

#include <QDialog>

class QProgressBar;
class QPushButton;
class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace nesoi
{

class DiffView;
class EmptyState;
class Label;

/// Shows what a BulkChange would do to each resource. The user can leave some out, and then sends the others. The
/// dialog is accepted if this succeeds. Otherwise it stays open, says what went wrong, and offers to review the rest
/// again.
///
/// Ctrl+Enter sends the changes.
class BulkDialog : public QDialog
{
    Q_OBJECT

public:
    /// change: becomes a child of the dialog.
    explicit BulkDialog(BulkChange *change, QWidget *parent = nullptr);

    [[nodiscard]] const BulkChange &change() const { return *m_change; }
    [[nodiscard]] DiffView &diff() const { return *m_diff; }

    void reject() override; ///< Stops if changes are being sent; otherwise closes the dialog.

private:
    enum class Phase : quint8 { Reading, Reviewing, Sending, Failed };
    enum Column : quint8 { Resource, Result };

    void createLayout();
    void connectSignals();
    void retranslate();
    void prepare();
    void proceed();
    void stepFinished();
    void setPhase(Phase phase);
    void showItems();
    void showItem(QTreeWidgetItem &row) const;
    [[nodiscard]] const BulkChange::Item &itemOf(const QTreeWidgetItem &row) const;
    void showDifference();
    void choose(QTreeWidgetItem *row);
    void updateTexts();
    [[nodiscard]] QString summary() const;

    BulkChange *m_change;
    Phase m_phase = Phase::Reading;
    Label *m_title;
    Label *m_summary;
    QTreeWidget *m_list;
    QStackedWidget *m_detail;
    EmptyState *m_notice; ///< Shown instead of the difference if there is none, because the resource cannot be changed.
    DiffView *m_diff;
    QProgressBar *m_progress;
    QPushButton *m_cancel;
    QPushButton *m_send;
};

} // namespace nesoi
