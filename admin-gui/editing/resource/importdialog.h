// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/importjob.h"

#include <QDialog>

#include <functional>

class QProgressBar;
class QPushButton;
class QTreeView;

namespace nesoi
{

class DiffView;
class ImportModel;
class Label;

/// Writes the resources of an exported file to a cluster. First it shows what would happen to each resource, without
/// changing any. It starts to write when the user confirms it.
class ImportDialog : public QDialog
{
    Q_OBJECT

public:
    /// file: its content. title: returns the title in the current language. client: must outlive this object.
    ImportDialog(ClusterClient &client, const QByteArray &file, std::function<QString()> title,
                 QWidget *parent = nullptr);

    [[nodiscard]] const ImportJob &job() const { return *m_job; }

    void reject() override; ///< Stops an import in progress; otherwise closes the dialog.

private:
    enum class Phase : quint8 { Planning, Planned, Applying, Finished, Unreadable };

    void createLayout();
    void retranslate();
    void apply();
    void setPhase(Phase phase);
    void showDifference();
    [[nodiscard]] bool isWritten(int row) const; ///< Returns whether the resource would be created or replaced.
    void showProgress(qsizetype done, qsizetype total);
    [[nodiscard]] QString summary() const;
    [[nodiscard]] qsizetype pendingCount() const; ///< How many resources still have to be created or replaced.

    const std::function<QString()> m_titleText;
    ImportJob *m_job;
    ImportModel *m_model;
    Phase m_phase = Phase::Planning;
    QString m_reason; ///< Why the file is unreadable.
    Label *m_title;
    Label *m_summary;
    QTreeView *m_table;
    DiffView *m_diff;
    QProgressBar *m_progress;
    QPushButton *m_cancel;
    QPushButton *m_import;
};

} // namespace nesoi
