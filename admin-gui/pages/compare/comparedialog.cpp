// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/compare/comparedialog.h"

#include "editing/resource/importdialog.h"
#include "editor/diffview.h"
#include "shell/connection/connectionband.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/label.h"
#include "store/exportdocument.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int differenceRole = Qt::UserRole; ///< Index in ComparisonJob::differences().

} // namespace

CompareDialog::CompareDialog(Sides sides, QWidget *parent)
    : QDialog(parent)
    , m_sides(std::move(sides))
    , m_job(new ComparisonJob({m_sides[0].content, m_sides[1].content}, this))
    , m_bands{new ConnectionBand(this), new ConnectionBand(this)}
    , m_kinds(new QComboBox(this))
    , m_filter(new QLineEdit(this))
    , m_hosts(new QCheckBox(this))
    , m_list(new QTreeWidget(this))
    , m_summary(new Label(Label::Rank::Hint, this))
    , m_diff(new DiffView(this))
    , m_copy{new QPushButton(this), new QPushButton(this)}
    , m_close(new QPushButton(this))
{
    createLayout();
    connect(m_job, &ComparisonJob::finished, this, [this] {
        m_isRead = true;
        showRows(m_lastRow);
    });
    connect(m_job, &ComparisonJob::failed, this, [this](const QString &reason) {
        m_failure = reason;
        showSummary();
    });
    for (const Side &side : m_sides) {
        if (side.content.client) {
            connect(side.content.client, &ClusterClient::stateChanged, this, [this] {
                if (!m_isRead)
                    read();
            });
        }
    }
    connect(m_kinds, &QComboBox::currentIndexChanged, this, [this] { showRows(0); });
    connect(m_filter, &QLineEdit::textChanged, this, [this] { showRows(0); });
    connect(m_hosts, &QCheckBox::toggled, this, [this] { showRows(0); });
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &CompareDialog::showSelection);
    for (size_t i = 0; i < m_copy.size(); ++i)
        connect(m_copy.at(i), &QPushButton::clicked, this, [this, i] { copyTo(i); });
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    keepTranslated(*this, [this] { retranslate(); });
    read();
}

void CompareDialog::createLayout()
{
    m_kinds->setObjectName(u"kinds"_s);
    m_filter->setObjectName(u"filter"_s);
    m_hosts->setObjectName(u"hosts"_s);
    m_list->setObjectName(u"differences"_s);
    m_summary->setObjectName(u"summary"_s);
    m_copy[0]->setObjectName(u"copyToLeft"_s);
    m_copy[1]->setObjectName(u"copyToRight"_s);
    m_close->setObjectName(u"close"_s);
    m_kinds->addItems({{}, {}, {}, {}}); // In the order of Kind.
    m_filter->setClearButtonEnabled(true);
    // The hosts of two clusters always differ.
    m_hosts->setChecked(m_sides[0].content.client == m_sides[1].content.client);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setColumnCount(2);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);

    auto *bands = new QHBoxLayout;
    bands->setSpacing(8);
    for (size_t i = 0; i < m_bands.size(); ++i) {
        m_bands.at(i)->setState(m_sides.at(i).shown);
        bands->addWidget(m_bands.at(i), 1);
    }
    auto *filters = new QHBoxLayout;
    filters->setSpacing(8);
    filters->addWidget(m_kinds);
    filters->addWidget(m_filter, 1);
    filters->addWidget(m_hosts);
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_list);
    splitter->addWidget(m_diff);
    splitter->setSizes({220, 340});
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    for (size_t i = 0; i < m_copy.size(); ++i) {
        m_copy.at(i)->setAutoDefault(false);
        m_copy.at(i)->setVisible(m_sides.at(i).target != nullptr);
        buttons->addWidget(m_copy.at(i));
    }
    buttons->addStretch();
    buttons->addWidget(m_close);
    m_close->setAutoDefault(false);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 18);
    column->setSpacing(12);
    column->addLayout(bands);
    column->addLayout(filters);
    column->addWidget(splitter, 1);
    column->addWidget(m_summary);
    column->addLayout(buttons);
    resize(1040, 720);
    setSizeGripEnabled(true);
    m_list->setFocus();
}

// ---- Reading

/// Compares both sides as soon as they are connected.
void CompareDialog::read()
{
    m_isRead = false;
    m_failure.clear();
    m_lastRow = std::max(0, m_list->currentIndex().row());
    m_list->clear();
    const bool isConnected = std::ranges::all_of(
        m_sides, [](const Side &side) { return !side.content.client || side.content.client->isOnline(); });
    if (isConnected)
        m_job->start();
    showSelection();
    showSummary();
}

// ---- Display

void CompareDialog::filter(const QString &path)
{
    const auto record = ResourcePath::fromKnownRecordText(path.toLatin1());
    if (record && record->kind() == ResourcePath::Kind::Host)
        m_hosts->setChecked(true);
    m_filter->setText(path);
}

CompareDialog::Kind CompareDialog::kindOf(const Difference &difference)
{
    if (difference.texts[1].isNull())
        return Kind::OnlyLeft;
    return difference.texts[0].isNull() ? Kind::OnlyRight : Kind::Different;
}

bool CompareDialog::isShown(const Difference &difference) const
{
    const auto kind = static_cast<Kind>(m_kinds->currentIndex());
    if (kind != Kind::All && kind != kindOf(difference))
        return false;
    const auto path = ResourcePath::fromKnownRecordText(difference.path);
    if (path && path->kind() == ResourcePath::Kind::Host && !m_hosts->isChecked())
        return false;
    return QString::fromUtf8(difference.path).contains(m_filter->text(), Qt::CaseInsensitive);
}

/// Lists the differences that match the filters, and selects one of them.
void CompareDialog::showRows(int current)
{
    if (!m_isRead)
        return;
    m_list->clear();
    QList<QTreeWidgetItem *> items;
    for (qsizetype i = 0; i < m_job->differences().size(); ++i) {
        const Difference &difference = m_job->differences().at(i);
        if (!isShown(difference))
            continue;
        items << new QTreeWidgetItem({QString::fromUtf8(difference.path), kindText(kindOf(difference))});
        items.last()->setData(0, differenceRole, i);
    }
    m_list->addTopLevelItems(items);
    m_list->setCurrentItem(items.value(std::min(current, static_cast<int>(items.size()) - 1)));
    showSelection();
    showSummary();
}

const ComparisonJob::Difference &CompareDialog::differenceOf(const QTreeWidgetItem &item) const
{
    return m_job->differences().at(item.data(0, differenceRole).toLongLong());
}

QList<ComparisonJob::Difference> CompareDialog::selectedFor(size_t to) const
{
    QList<Difference> selected;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        const QTreeWidgetItem &item = *m_list->topLevelItem(row);
        if (item.isSelected() && !differenceOf(item).texts.at(1 - to).isNull())
            selected << differenceOf(item);
    }
    return selected;
}

void CompareDialog::showSelection()
{
    const QTreeWidgetItem *current = m_list->currentItem();
    const Difference shown = current ? differenceOf(*current) : Difference{};
    m_diff->setTexts(shown.texts[0], shown.texts[1]);
    for (size_t i = 0; i < m_copy.size(); ++i) {
        const ClusterClient *target = m_sides.at(i).target;
        const QList<Difference> selected = selectedFor(i);
        m_copy.at(i)->setEnabled(target && !selected.isEmpty()
                                 && std::ranges::all_of(selected, [target](const Difference &one) {
                                        const auto path = ResourcePath::fromKnownRecordText(one.path);
                                        return !path || target->mayWrite(*path);
                                    }));
    }
}

void CompareDialog::showSummary()
{
    if (m_isRead) {
        const QLocale locale;
        //: %1 to %3 are numbers of resources.
        m_summary->setText(tr("Differences: %1 of %2 are shown. Equal: %3.")
                               .arg(locale.toString(m_list->topLevelItemCount()),
                                    locale.toString(m_job->differences().size()),
                                    locale.toString(m_job->equalCount())));
        return;
    }
    QString text = m_failure.isEmpty() ? tr("Comparing…") : m_failure;
    for (const Side &side : m_sides) {
        if (!side.content.client || side.content.client->isOnline())
            continue;
        const QString &reason = side.content.client->state().reason;
        //: %1: name of a cluster.
        text = reason.isEmpty() ? tr("Connecting to %1…").arg(side.shown.title) : reason;
    }
    m_summary->setText(text);
}

QString CompareDialog::kindText(Kind kind) const
{
    switch (kind) {
    case Kind::All:
        break;
    case Kind::OnlyLeft:
        //: A resource exists only there. %1: name of a cluster or a file, or a time.
        return tr("only in %1").arg(m_sides[0].shown.title);
    case Kind::OnlyRight:
        return tr("only in %1").arg(m_sides[1].shown.title);
    case Kind::Different:
        //: A resource exists in two clusters, but with different contents.
        return tr("different");
    }
    return tr("All differences");
}

// ---- Copying

/// Shows what would be written, and writes it if the user confirms.
void CompareDialog::copyTo(size_t to)
{
    const Side &side = m_sides.at(to);
    ExportDocument document;
    for (const Difference &difference : selectedFor(to))
        document.resources.emplace(difference.path, difference.texts.at(1 - to));
    const QString title = side.shown.title;
    //: Title of a dialog. %1: name of a cluster.
    auto *review = new ImportDialog(
        *side.target, document.print(), [title] { return tr("Copy to %1").arg(title); }, this);
    review->setAttribute(Qt::WA_DeleteOnClose);
    ConnectionBand::addTo(*review, side.shown);
    connect(review, &QDialog::finished, this, &CompareDialog::read);
    review->open();
}

// ---- Language

void CompareDialog::retranslate()
{
    const QString left = m_sides[0].shown.title;
    const QString right = m_sides[1].shown.title;
    //: Title of a dialog. Both are names of clusters or files, or times.
    setWindowTitle(tr("Compare %1 With %2").arg(left, right));
    m_diff->setTitles(left, right);
    for (int i = 0; i < m_kinds->count(); ++i)
        m_kinds->setItemText(i, kindText(static_cast<Kind>(i)));
    m_kinds->setAccessibleName(tr("Which differences are shown"));
    m_filter->setPlaceholderText(tr("Filter by path"));
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_hosts->setText(tr("&Hosts"));
    m_hosts->setToolTip(tr("The hosts of two clusters always differ"));
    m_list->setHeaderLabels({tr("Resource"), tr("Difference")});
    m_list->setAccessibleName(tr("Differences"));
    for (size_t i = 0; i < m_copy.size(); ++i) {
        const Side &side = m_sides.at(i);
        //: Button: copies the selected resources to a cluster. %1: its name.
        m_copy.at(i)->setText(tr("Copy to %1…").arg(QString(side.shown.title).replace(u'&', u"&&"_s)));
        m_copy.at(i)->setToolTip(side.shown.isReadOnly ? tr("This connection is read-only")
                                                       : tr("Shows the difference before anything is sent"));
    }
    m_close->setText(tr("&Close"));
    showRows(std::max(0, m_list->currentIndex().row()));
    showSummary();
}

} // namespace nesoi
