// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace nesoi
{

struct AttentionEntry;
class Label;
class StatusList;
class VersionList;

/// Shows what the person on call needs: problems and rollouts, and then the recent changes. Each of them links to a
/// page with details.
class OverviewPage : public QWidget
{
    Q_OBJECT

public:
    /// The objects that context refers to must outlive the page.
    explicit OverviewPage(PageContext context, QWidget *parent = nullptr);

private:
    void createLayout();
    void connectSignals();
    void showCluster();
    void showStatus();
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
    Label *m_changesTitle;
    Label *m_changesSummary;
    VersionList *m_changes;
};

} // namespace nesoi
