// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/importdialog.h"

#include "editing/resource/importmodel.h"
#include "editor/diffview.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/label.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QTreeView>
#include <QVBoxLayout>

namespace nesoi
{

using namespace Qt::StringLiterals;

using Action = ImportJob::Action;

ImportDialog::ImportDialog(ClusterClient &client, const QByteArray &file, std::function<QString()> title,
                           QWidget *parent)
    : QDialog(parent)
    , m_titleText(std::move(title))
    , m_job(new ImportJob(client, file, this))
    , m_model(new ImportModel(*m_job, this))
    , m_title(new Label(Label::Rank::Title, this))
    , m_summary(new Label(Label::Rank::Body, this))
    , m_table(new QTreeView(this))
    , m_diff(new DiffView(this))
    , m_progress(new QProgressBar(this))
    , m_cancel(new QPushButton(this))
    , m_import(new QPushButton(this))
{
    m_summary->setObjectName(u"summary"_s);
    m_table->setObjectName(u"items"_s);
    m_cancel->setObjectName(u"cancel"_s);
    m_import->setObjectName(u"import"_s);
    createLayout();
    connect(m_job, &ImportJob::progressed, this, &ImportDialog::showProgress);
    connect(m_job, &ImportJob::planned, this, [this] {
        setPhase(Phase::Planned);
        int row = 0; // Selects the first resource that would change.
        while (row < m_job->items().size() && !isWritten(row))
            ++row;
        m_table->setCurrentIndex(m_model->index(row, 0));
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &ImportDialog::showDifference);
    connect(m_job, &ImportJob::finished, this, [this] { setPhase(Phase::Finished); });
    connect(m_job, &ImportJob::failed, this, [this](const QString &reason) {
        m_reason = reason;
        setPhase(Phase::Unreadable);
    });
    connect(m_cancel, &QPushButton::clicked, this, &ImportDialog::reject);
    connect(m_import, &QPushButton::clicked, this, &ImportDialog::apply);
    keepTranslated(*this, [this] { retranslate(); });
    m_job->plan();
}

void ImportDialog::createLayout()
{
    m_table->setModel(m_model);
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setTextElideMode(Qt::ElideMiddle);
    m_table->header()->setResizeContentsPrecision(0);
    m_table->header()->setSectionResizeMode(ImportModel::Path, QHeaderView::Stretch);
    m_table->header()->setSectionResizeMode(ImportModel::Action, QHeaderView::ResizeToContents);
    m_table->header()->setSectionResizeMode(ImportModel::Outcome, QHeaderView::Stretch);
    m_progress->setTextVisible(false);
    QSizePolicy stays = m_progress->sizePolicy();
    stays.setRetainSizeWhenHidden(true);
    m_progress->setSizePolicy(stays);
    m_import->setDefault(true);
    m_cancel->setAutoDefault(false);

    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_table);
    splitter->addWidget(m_diff);
    splitter->setSizes({180, 300});
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch();
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_import);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 18);
    column->setSpacing(14);
    column->addWidget(m_title);
    column->addWidget(m_summary);
    column->addWidget(splitter, 1);
    column->addWidget(m_progress);
    column->addLayout(buttons);
    resize(960, 680);
    setSizeGripEnabled(true);
}

bool ImportDialog::isWritten(int row) const
{
    const Action action = m_job->items().at(row).action;
    return action == Action::Create || action == Action::Replace;
}

/// Shows what would change in the current resource.
void ImportDialog::showDifference()
{
    const int row = m_table->currentIndex().row();
    const bool hasDifference = row >= 0 && isWritten(row);
    m_diff->setTexts(hasDifference ? m_job->replacedText(row) : QByteArray(),
                     hasDifference ? m_job->newText(row) : QByteArray());
}

void ImportDialog::apply()
{
    setPhase(Phase::Applying);
    m_job->apply();
}

void ImportDialog::reject()
{
    if (m_phase == Phase::Applying) {
        m_job->cancel();
        return;
    }
    m_job->cancel();
    QDialog::reject();
}

qsizetype ImportDialog::pendingCount() const
{
    return m_job->count(Action::Create) + m_job->count(Action::Replace) - m_job->count(ImportJob::Result::Done);
}

QString ImportDialog::summary() const
{
    const QLocale locale;
    const auto counted = [&](Action action) { return locale.toString(m_job->count(action)); };
    switch (m_phase) {
    case Phase::Planning:
        return tr("Comparing with what is there…");
    case Phase::Planned:
        //: What an import would do. %1 to %4 are numbers of resources.
        return tr("Nothing has been changed yet. Create: %1, replace: %2, unchanged: %3, refused: %4.")
            .arg(counted(Action::Create), counted(Action::Replace), counted(Action::Unchanged),
                 counted(Action::Refuse));
    case Phase::Applying:
        return tr("Sending…");
    case Phase::Finished:
        //: What an import has done. %1 to %3 are numbers of resources.
        return tr("Written: %1, failed: %2, not tried: %3.")
            .arg(locale.toString(m_job->count(ImportJob::Result::Done)),
                 locale.toString(m_job->count(ImportJob::Result::Failed)),
                 locale.toString(m_job->count(ImportJob::Result::Pending)));
    case Phase::Unreadable:
        break;
    }
    return m_reason;
}

void ImportDialog::setPhase(Phase phase)
{
    m_phase = phase;
    const bool isBusy = phase == Phase::Planning || phase == Phase::Applying;
    m_progress->setVisible(isBusy);
    m_progress->setRange(0, 0);
    m_summary->setText(summary());
    const bool canApply = (phase == Phase::Planned || phase == Phase::Finished) && pendingCount() > 0;
    m_import->setEnabled(canApply);
    m_import->setVisible(phase != Phase::Unreadable && (phase != Phase::Finished || canApply));
    //: Button: sends the resources that were not written yet.
    m_import->setText(phase == Phase::Finished ? tr("Try the &Rest Again")
                                               //: Button: writes the listed resources to the cluster.
                                               : tr("&Send"));
    if (phase == Phase::Applying)
        //: Button: stops writing. Resources that were not written yet are not changed.
        m_cancel->setText(tr("&Stop"));
    else
        m_cancel->setText(phase == Phase::Finished || phase == Phase::Unreadable ? tr("&Close") : tr("Cancel"));
    if (canApply)
        m_import->setFocus();
    else
        m_cancel->setFocus();
}

void ImportDialog::showProgress(qsizetype done, qsizetype total)
{
    m_progress->setRange(0, static_cast<int>(total));
    m_progress->setValue(static_cast<int>(done));
}

void ImportDialog::retranslate()
{
    setWindowTitle(m_titleText());
    m_title->setText(m_titleText());
    //: Titles of two texts: the stored one, and the one after a change is sent.
    m_diff->setTitles(tr("Now"), tr("After sending"));
    m_table->setAccessibleName(tr("What happens to each resource"));
    m_progress->setAccessibleName(tr("Progress"));
    m_model->retranslate();
    setPhase(m_phase);
}

} // namespace nesoi
