// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/health/healthsummary.h"

#include <QList>
#include <QWidget>

class QLabel;
class QVBoxLayout;

namespace nesoi
{

class IssueButton;
class Label;

/// Lists the problems of the cluster, the most severe first, or says that there are none.
class IssueList : public QWidget
{
    Q_OBJECT

public:
    explicit IssueList(QWidget &page); ///< page: the parent. Its first Tab stops are the problems.

    /// Reuses the existing buttons, so that the focus does not move.
    void setEntries(const QList<HealthIssue> &entries);

Q_SIGNALS:
    void chosen(const nesoi::HealthIssue &issue);

private:
    void showIcon();

    QWidget &m_page;
    QVBoxLayout *m_column;
    QWidget *m_noIssues;
    QLabel *m_icon;
    Label *m_noIssuesText;
    QList<IssueButton *> m_buttons{};
};

} // namespace nesoi
