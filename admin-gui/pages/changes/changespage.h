// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/pagecontext.h"
#include "editing/versiondiff.h"
#include "editing/versionlist.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QDateTime;
class QPushButton;

namespace nesoi
{

class ChangeSearchBar;
class DiffView;
class Label;
class RightsNotice;

/// Shows who changed what and when, with the differences. Old versions can be restored, also those of deleted
/// resources, several changes can be undone at once, and the cluster can be compared with an earlier point in time.
class ChangesPage : public QWidget
{
    Q_OBJECT

public:
    explicit ChangesPage(PageContext context, QWidget *parent = nullptr);

    /// Shows all versions at a path, without other filters. selection: the path, or that of placeOfChange().
    void select(const QString &selection);
    /// Reads the whole history. Then writes the listed changes to a file, the oldest first: as lines of JSON if its
    /// name ends in ".jsonl", otherwise as text.
    void exportTo(const QString &file);

    [[nodiscard]] VersionList &versions() const { return *m_versions; }
    [[nodiscard]] DiffView &diff() const { return m_diff->view(); }

private:
    /// What is compared with the selected version.
    enum class Other : quint8 { Before, Now };

    void createLayout();
    void connectSignals();
    void retranslate();
    void applyQuery();
    void readPath();
    void selectWanted();
    void showState();
    void showSelection();
    void showSummary();
    void showDifference();
    void undo();
    void applyAgain();
    void merge();
    void askForTime();
    void compareWithTime(const QDateTime &time);
    void askToExport();
    void writeFile(const QString &file);
    [[nodiscard]] QList<ShownVersion> selectedChanges() const; ///< Without the rollouts.

    PageContext m_context;
    QByteArray m_path; ///< The list shows the changes at this path. Empty: all.
    qint64 m_wanted = 0; ///< The change to select when it has been read, as for placeOfChange(). 0: none.

    Label *m_title;
    Label *m_hint;
    QPushButton *m_compareTime;
    QPushButton *m_pause;
    QPushButton *m_export;
    ChangeSearchBar *m_search;
    RightsNotice *m_rights;
    Label *m_summary;
    QPushButton *m_loadAll;
    QCheckBox *m_hosts;
    VersionList *m_versions;
    QComboBox *m_other;
    Label *m_selection; ///< Names the change that the difference shows and the buttons act on.
    Label *m_outcome; ///< Of a rollout, or of a change that was overwritten.
    QPushButton *m_applyAgain;
    QPushButton *m_merge;
    QPushButton *m_restore;
    QPushButton *m_undo;
    VersionDiff *m_diff;
};

} // namespace nesoi
