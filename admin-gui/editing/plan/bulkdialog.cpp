// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/bulkdialog.h"

#include "editor/diffview.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>
#include <QSignalBlocker>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeWidget>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int indexRole = Qt::UserRole; ///< Index of a row's item. The rows are sorted, the items are not.

} // namespace

BulkDialog::BulkDialog(BulkChange *change, QWidget *parent)
    : QDialog(parent)
    , m_change(change)
    , m_title(new Label(Label::Rank::Title, this))
    , m_summary(new Label(Label::Rank::Body, this))
    , m_list(new QTreeWidget(this))
    , m_detail(new QStackedWidget(this))
    , m_notice(new EmptyState(symbol(u"info"_s), this))
    , m_diff(new DiffView(this))
    , m_progress(new QProgressBar(this))
    , m_cancel(new QPushButton(this))
    , m_send(new QPushButton(this))
{
    change->setParent(this);
    QList<QTreeWidgetItem *> rows;
    for (qsizetype i = 0; i < change->items().size(); ++i) {
        auto *row = new QTreeWidgetItem(QStringList{QString::fromLatin1(change->items().at(i).path.text())});
        row->setData(Resource, indexRole, i);
        rows << row;
    }
    m_list->setColumnCount(2);
    m_list->addTopLevelItems(rows);
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
    prepare();
}

void BulkDialog::createLayout()
{
    m_summary->setObjectName(u"summary"_s);
    m_list->setObjectName(u"items"_s);
    m_cancel->setObjectName(u"cancel"_s);
    m_send->setObjectName(u"send"_s);
    m_title->setWordWrap(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_detail->addWidget(m_notice);
    m_detail->addWidget(m_diff);
    m_progress->setTextVisible(false);
    QSizePolicy stays = m_progress->sizePolicy();
    stays.setRetainSizeWhenHidden(true);
    m_progress->setSizePolicy(stays);
    m_send->setDefault(true);
    m_cancel->setAutoDefault(false);

    auto *splitter = new QSplitter(this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_list);
    splitter->addWidget(m_detail);
    splitter->setSizes({380, 700});
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch();
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_send);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 18);
    column->setSpacing(12);
    column->addWidget(m_title);
    column->addWidget(m_summary);
    column->addWidget(splitter, 1);
    column->addWidget(m_progress);
    column->addLayout(buttons);
    resize(1100, 660);
    setSizeGripEnabled(true);
}

void BulkDialog::connectSignals()
{
    connect(m_change, &BulkChange::finished, this, &BulkDialog::stepFinished);
    connect(m_change, &BulkChange::progressed, this, [this](qsizetype done, qsizetype total) {
        m_progress->setRange(0, static_cast<int>(total));
        m_progress->setValue(static_cast<int>(done));
    });
    connect(m_list, &QTreeWidget::currentItemChanged, this, &BulkDialog::showDifference);
    connect(m_list, &QTreeWidget::itemChanged, this, &BulkDialog::choose);
    connect(m_cancel, &QPushButton::clicked, this, &BulkDialog::reject);
    connect(m_send, &QPushButton::clicked, this, &BulkDialog::proceed);
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter})
        connect(new QShortcut(Qt::CTRL | key, this), &QShortcut::activated, m_send, &QPushButton::click);
}

// ---- Steps

void BulkDialog::prepare()
{
    setPhase(Phase::Reading);
    m_change->prepare();
}

void BulkDialog::proceed()
{
    if (m_phase == Phase::Failed) {
        prepare();
    } else {
        setPhase(Phase::Sending);
        m_change->apply();
    }
}

void BulkDialog::stepFinished()
{
    const bool isRead = m_change->count(BulkChange::State::Unread) + m_change->count(BulkChange::State::Failed) == 0;
    if (m_phase == Phase::Reading)
        setPhase(isRead ? Phase::Reviewing : Phase::Failed);
    else if (isRead && m_change->count(BulkChange::State::Ready) == 0)
        accept();
    else
        setPhase(Phase::Failed);
}

void BulkDialog::reject()
{
    if (m_phase == Phase::Sending)
        m_change->stop();
    else
        QDialog::reject();
}

void BulkDialog::setPhase(Phase phase)
{
    m_phase = phase;
    const bool isBusy = phase == Phase::Reading || phase == Phase::Sending;
    m_progress->setVisible(isBusy);
    m_progress->setRange(0, 0);
    m_list->setEnabled(!isBusy);
    if (!isBusy)
        showItems();
    updateTexts();
    if (m_send->isEnabled())
        m_send->setFocus();
    else
        m_cancel->setFocus();
}

// ---- Resources

/// Shows those first that cannot be changed, and selects the first one that can.
void BulkDialog::showItems()
{
    const QSignalBlocker blocker(m_list);
    for (int i = 0; i < m_list->topLevelItemCount(); ++i)
        showItem(*m_list->topLevelItem(i));
    m_list->sortItems(Result, Qt::DescendingOrder);
    m_list->setColumnHidden(Result, m_list->topLevelItem(0)->text(Result).isEmpty());
    QTreeWidgetItem *current = nullptr;
    for (int i = 0; i < m_list->topLevelItemCount(); ++i) {
        QTreeWidgetItem *row = m_list->topLevelItem(i);
        const bool canChoose = row->data(Resource, Qt::CheckStateRole).isValid();
        if (!row->isHidden() && (canChoose || !current))
            current = row;
        if (canChoose)
            break;
    }
    m_list->setCurrentItem(current);
    showDifference();
}

void BulkDialog::showItem(QTreeWidgetItem &row) const
{
    const BulkChange::Item &item = itemOf(row);
    const bool canChoose = item.state == BulkChange::State::Ready && m_phase == Phase::Reviewing;
    row.setData(Resource, Qt::CheckStateRole,
                canChoose ? QVariant(item.isChosen ? Qt::Checked : Qt::Unchecked) : QVariant());
    row.setText(Result, item.reason);
    row.setToolTip(Result, item.reason);
    row.setForeground(Result, Theme::current().bad);
    row.setHidden(item.state == BulkChange::State::Done || (m_phase == Phase::Failed && !item.isChosen));
}

const BulkChange::Item &BulkDialog::itemOf(const QTreeWidgetItem &row) const
{
    return m_change->items().at(row.data(Resource, indexRole).toLongLong());
}

void BulkDialog::choose(QTreeWidgetItem *row)
{
    m_change->setChosen(row->data(Resource, indexRole).toLongLong(), row->checkState(Resource) == Qt::Checked);
    updateTexts();
}

void BulkDialog::showDifference()
{
    const QTreeWidgetItem *row = m_list->currentItem();
    if (!row)
        return;
    const BulkChange::Item &item = itemOf(*row);
    const bool isReady = item.state == BulkChange::State::Ready;
    if (isReady)
        m_diff->setTexts(item.now.text, item.text);
    else
        m_notice->setTexts(row->text(Resource), item.reason);
    m_detail->setCurrentWidget(isReady ? static_cast<QWidget *>(m_diff) : m_notice);
}

// ---- Texts

QString BulkDialog::summary() const
{
    const int refused = static_cast<int>(m_change->count(BulkChange::State::Refused));
    QString text;
    switch (m_phase) {
    case Phase::Reading:
        return tr("Reading the resources. Nothing has been changed yet.");
    case Phase::Reviewing:
        //: %1: address of a node.
        text = tr("%Ln resource(s) will be changed on %1.", nullptr,
                  static_cast<int>(m_change->count(BulkChange::State::Ready)))
                   .arg(m_change->client().state().node.toText());
        break;
    case Phase::Sending:
        return tr("Sending…");
    case Phase::Failed:
        text = tr("%Ln resource(s) changed. The others are in the list.", nullptr,
                  static_cast<int>(m_change->count(BulkChange::State::Done)));
        break;
    }
    if (refused > 0)
        text += u' ' + tr("%Ln cannot be changed: the list says why.", nullptr, refused);
    return text;
}

void BulkDialog::updateTexts()
{
    m_summary->setText(summary());
    const bool isReviewing = m_phase == Phase::Reviewing;
    m_send->setEnabled(m_phase == Phase::Failed || (isReviewing && m_change->count(BulkChange::State::Ready) > 0));
    //: Button: reads the resources again that could not be changed, and shows the differences.
    m_send->setText(m_phase == Phase::Failed ? tr("&Review Again")
                                             //: Button: sends the displayed changes to the node.
                                             : tr("&Send"));
    m_send->setToolTip(QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText));
    if (m_phase == Phase::Sending)
        //: Button: stops sending changes. Resources that were not changed yet stay as they are.
        m_cancel->setText(tr("&Stop"));
    else
        m_cancel->setText(m_phase == Phase::Failed ? tr("&Close") : tr("Cancel"));
}

void BulkDialog::retranslate()
{
    setWindowTitle(tr("Review the Changes"));
    m_title->setText(m_change->title());
    //: Titles of two columns: path of a resource, and whether it was changed, or why not.
    m_list->setHeaderLabels({tr("Resource"), tr("Result")});
    m_list->setAccessibleName(tr("Resources"));
    m_progress->setAccessibleName(tr("Progress"));
    //: Titles of two texts: the stored one, and the one after a change is sent.
    m_diff->setTitles(tr("Now"), tr("After sending"));
    updateTexts();
}

} // namespace nesoi
