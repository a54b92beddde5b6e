// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/changeset.h"

#include <QWidget>

class QTreeView;

namespace nesoi
{

class ChangeListModel;
class DiffView;
class Label;

/// Lists the changes of a ChangeSet with a box for each, above the text that the chosen ones give.
class ChangeView : public QWidget
{
    Q_OBJECT

public:
    explicit ChangeView(QWidget *parent = nullptr);

    /// Shows a copy of the set. canChoose: if false, the list has no boxes.
    void setChanges(const ChangeSet &changes, bool canChoose = true);
    /// Shows the two versions as equals, each in a column with this title. Call it before setChanges().
    void setSides(const QString &left, const QString &right);
    /// Returns the set with the user's choice.
    [[nodiscard]] const ChangeSet &changes() const;
    [[nodiscard]] DiffView &diff() const { return *m_diff; }

Q_SIGNALS:
    void choiceChanged(); ///< The user has checked or unchecked a box.

private:
    void showResult();
    void showCurrent();

    ChangeListModel *m_model;
    QTreeView *m_list;
    Label *m_count;
    Label *m_problem;
    DiffView *m_diff;
};

} // namespace nesoi
