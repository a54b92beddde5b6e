// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/compare/comparedialog.h"

#include "client/jobs/resourcetexts.h"
#include "editing/plan/planrollout.h"
#include "editing/resource/importplan.h"
#include "editing/rightsnotice.h"
#include "editor/changeview.h"
#include "editor/diffview.h"
#include "pages/compare/copyplan.h"
#include "shell/connection/connectionband.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/shortening.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSplitter>
#include <QTreeWidget>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int differenceRole = Qt::UserRole; ///< Index in ComparisonJob::differences().

/// Returns whether this is the path of a host, or of the mark that takes one out of service.
bool isAboutHost(const QByteArray &path)
{
    const auto record = ResourcePath::fromKnownRecordText(path);
    return record && (record->kind() == ResourceKind::Host || record->kind() == ResourceKind::Maintenance);
}

} // namespace

CompareDialog::CompareDialog(Sides sides, QWidget *parent)
    : Dialog(parent)
    , m_sides(std::move(sides))
    , m_job(new ComparisonJob({m_sides[0].content, m_sides[1].content}, this))
    , m_kinds(named("kinds", new QComboBox(this)))
    , m_filter(named("filter", new QLineEdit(this)))
    , m_hosts(named("hosts", new QCheckBox(this)))
    , m_list(named("differences", new QTreeWidget(this)))
    , m_summary(named("summary", new Label(Label::Rank::Hint, this)))
    , m_problem(named("problem", new Label(Label::Rank::Problem, this)))
    , m_copied(named("copied", new Label(Label::Rank::Body, this)))
    , m_keys(m_sides[0].content.application ? new ChangeView(this) : nullptr)
    , m_diff(m_keys ? &m_keys->diff() : new DiffView(this))
    , m_copy{addButton(u"copyToLeft"_s), addButton(u"copyToRight"_s)}
{
    createLayout();
    connect(m_job, &ComparisonJob::finished, this, [this] {
        m_isRead = true;
        showRows(m_lastRow);
        if (m_keys && !m_keys->changes().changes().isEmpty())
            m_keys->setFocus();
    });
    connect(m_job, &ComparisonJob::failed, this, &CompareDialog::showFailure);
    for (const Side &side : m_sides) {
        if (!side.content.client)
            continue;
        connect(side.content.client, &ClusterClient::rightsChanged, this, &CompareDialog::showSelection);
        // What another token has read must not stay.
        connect(side.content.client, &ClusterClient::clusterLeft, this, &CompareDialog::read);
        connect(side.content.client, &ClusterClient::stateChanged, this, [this] {
            if (!m_isRead)
                read();
        });
    }
    connect(m_kinds, &QComboBox::currentIndexChanged, this, [this] { showRows(0); });
    connect(m_filter, &QLineEdit::textChanged, this, [this] { showRows(0); });
    connect(m_hosts, &QCheckBox::toggled, this, [this] { showRows(0); });
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &CompareDialog::showSelection);
    for (size_t i = 0; i < m_copy.size(); ++i)
        connect(m_copy.at(i), &QPushButton::clicked, this, [this, i] { copyTo(i); });
    keepTranslated(*this, [this] { retranslate(); });
    read();
}

void CompareDialog::createLayout()
{
    m_copied->hide();
    m_kinds->addItems({{}, {}, {}, {}}); // In the order of Kind.
    m_filter->setClearButtonEnabled(true);
    m_hosts->setChecked(isOverTime()); // The hosts of two clusters always differ.
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setItemDelegate(new ShorteningDelegate(m_list));
    m_list->setAllColumnsShowFocus(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setColumnCount(2);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->resizeSection(1, 140);

    QHBoxLayout *sides = boxRow(8, {});
    for (size_t i = 0; i < m_sides.size(); ++i) {
        const Side &side = m_sides.at(i);
        auto *band = new ConnectionBand(this);
        band->setState(side.shown);
        band->setVisible(!m_keys || !isOneCluster());
        m_rights.at(i) = side.content.client ? new RightsNotice(*side.content.client, {}, this) : nullptr;
        QVBoxLayout *column = boxColumn(8, {band, freeSpace});
        if (m_rights.at(i))
            column->insertWidget(1, m_rights.at(i));
        sides->addLayout(column, 1);
        m_copy.at(i)->setVisible(side.target.has_value());
    }
    auto *splitter = new QSplitter(this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_list);
    auto *detail = new QWidget(this); // It keeps the room while the difference is hidden.
    boxColumn(0, {m_keys ? BoxItem(m_keys) : BoxItem(m_diff)}, detail);
    splitter->addWidget(detail);
    splitter->setSizes({360, 840});
    splitter->setStretchFactor(1, 1);
    addContent({sides, boxRow(8, {m_kinds, {m_filter, 1}, m_hosts}), {splitter, 1}, m_summary, m_problem, m_copied});
    resize(1240, 680);
    setSizeGripEnabled(true);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_kinds, m_filter, m_hosts, m_list})
        widget->setVisible(!m_keys);
    if (!m_keys)
        m_list->setFocus();
}

// ---- Reading

/// Compares both sides as soon as they are connected.
void CompareDialog::read()
{
    m_isRead = false;
    m_job->stop();
    m_problem->hide();
    for (RightsNotice *notice : m_rights) {
        if (notice)
            notice->setPath(m_keys || isOverTime() ? "" : "/");
    }
    m_lastRow = std::max(0, m_list->currentIndex().row());
    m_list->clear();
    const bool isConnected = std::ranges::all_of(
        m_sides, [](const Side &side) { return !side.content.client || side.content.client->isOnline(); });
    if (isConnected)
        m_job->start();
    showSelection();
    showSummary();
}

void CompareDialog::showFailure(size_t side, const QString &reason)
{
    //: %1: name of a cluster or a file, or a time. %2: a sentence.
    m_problem->setText(tr("%1 could not be read. %2").arg(titleOf(side), reason));
    m_problem->show();
    m_summary->clear();
    if (m_rights.at(side))
        m_rights.at(side)->setPath("/");
}

// ---- Display

void CompareDialog::filter(const QString &path)
{
    if (isAboutHost(path.toLatin1()))
        m_hosts->setChecked(true);
    m_filter->setText(path);
}

CompareDialog::Kind CompareDialog::kindOf(const Difference &difference)
{
    if (difference.texts[1].isNull())
        return Kind::OnlyLeft;
    return difference.texts[0].isNull() ? Kind::OnlyRight : Kind::Different;
}

bool CompareDialog::matchesFilter(const QByteArray &path) const
{
    return (m_hosts->isChecked() || !isAboutHost(path))
        && QString::fromUtf8(path).contains(m_filter->text(), Qt::CaseInsensitive);
}

/// Lists the differences that match the filters, and selects one of them.
void CompareDialog::showRows(int current)
{
    if (!m_isRead)
        return;
    m_list->clear();
    const auto kind = static_cast<Kind>(m_kinds->currentIndex());
    QList<QTreeWidgetItem *> items;
    for (qsizetype i = 0; i < m_job->differences().size(); ++i) {
        const Difference &difference = m_job->differences().at(i);
        if ((kind != Kind::All && kind != kindOf(difference)) || !matchesFilter(difference.path))
            continue;
        items << new QTreeWidgetItem({QString::fromUtf8(difference.path), kindText(kindOf(difference))});
        items.last()->setData(0, differenceRole, i);
    }
    m_list->addTopLevelItems(items);
    m_list->setCurrentItem(items.value(std::min(current, static_cast<int>(items.size()) - 1)));
    showGaps();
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
    m_diff->setVisible(current != nullptr); // It would say that nothing has changed.
    const Difference shown = current ? differenceOf(*current) : Difference{};
    if (m_keys)
        showKeys(shown);
    else
        m_diff->setDocuments(ResourcePath::fromKnownRecordText(shown.path).value_or(ResourcePath::applications()),
                             shown.texts[0], shown.texts[1], shown.schemas);
    for (size_t i = 0; i < m_copy.size(); ++i) {
        const Side &side = m_sides.at(i);
        const auto mayWrite = [&side](const Difference &one) {
            const auto path
                = side.content.application ? side.content.application : ResourcePath::fromKnownRecordText(one.path);
            return !path || side.target->client.mayWrite(*path);
        };
        const QList<Difference> selected = selectedFor(i);
        const bool differs = !selected.isEmpty() && (!m_keys || !m_keys->changes().changes().isEmpty());
        m_copy.at(i)->setEnabled(side.target && differs && std::ranges::all_of(selected, mayWrite));
    }
}

void CompareDialog::showKeys(const Difference &pair)
{
    // The secrets of two clusters never have the same versions.
    const auto shown
        = [this](const QByteArray &text) { return withoutName(isOneCluster() ? text : withPinsOf(text, {})); };
    m_keys->setSides(titleOf(0), titleOf(1));
    m_keys->setChanges({*m_sides[0].content.application, shown(pair.texts[0]), shown(pair.texts[1]), pair.schemas},
                       false);
}

/// Says what the comparison could not see.
void CompareDialog::showGaps()
{
    QStringList gaps;
    if (m_job->hasGaps())
        gaps << tr("The file is incomplete: its field “gaps” lists what is missing.");
    QByteArrayList hidden = m_job->hidden();
    hidden.removeIf([this](const QByteArray &path) { return !matchesFilter(path); });
    if (!hidden.isEmpty())
        //: %1: a list of paths.
        gaps << tr("Not compared, because you may read them on only one side: %1").arg(ImportPlan::shortList(hidden));
    m_problem->showText(gaps.join(u'\n'));
}

QString CompareDialog::keysSummary() const
{
    for (size_t i = 0; i < m_sides.size(); ++i) {
        if (m_job->differences().first().texts.at(i).isNull())
            //: %1: name of an application.
            return tr("%1 does not exist.").arg(titleOf(i));
    }
    return tr("Differences: %L1. Schemas and web-hooks are not compared.").arg(m_keys->changes().changes().size());
}

QString CompareDialog::titleOf(size_t side) const
{
    const Side &one = m_sides.at(side);
    if (!one.content.application)
        return one.shown.title;
    const QString name = QString::fromLatin1(one.content.application->name());
    return isOneCluster() ? name : u"%1 (%2)"_s.arg(name, one.shown.title);
}

void CompareDialog::showSummary()
{
    if (m_isRead && m_keys)
        return m_summary->setText(keysSummary());
    if (m_isRead) {
        const QLocale locale;
        //: %1 to %3 are numbers of resources.
        m_summary->setText(tr("Differences: %1 of %2 are shown. Equal: %3.")
                               .arg(locale.toString(m_list->topLevelItemCount()),
                                    locale.toString(m_job->differences().size()),
                                    locale.toString(m_job->equalCount())));
        return;
    }
    QString text = tr("Comparing…");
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

Plan CompareDialog::planFor(size_t to) const
{
    const Side &side = m_sides.at(to);
    if (side.content.application)
        return CopyPlan::ofKeys(m_job->differences().first(), 1 - to, *side.content.application, isOneCluster());
    Plan plan = CopyPlan::ofResources(selectedFor(to), 1 - to, isOverTime());
    if (!side.leftOut->isEmpty())
        plan.preselect = [earlier = *side.leftOut](ChangeSet &set) { set.leaveOutAgain(earlier.value(set.path())); };
    return plan;
}

/// Shows what would be written, and writes it if the user confirms.
void CompareDialog::copyTo(size_t to)
{
    const Side &side = m_sides.at(to);
    Plan plan = planFor(to);
    const QString name = titleOf(to);
    //: Title of a dialog. %1: name of a cluster. %2: a time.
    plan.title = isOverTime() ? tr("Restore %1 to Its State at %2").arg(name, m_sides.at(1 - to).shown.title)
                              //: Title of a dialog. %1: name of a cluster.
                              : tr("Copy to %1").arg(name);
    plan.doneText = [name, isRestore = isOverTime()](int count) {
        //: %1: name of a cluster.
        return (isRestore ? tr("%Ln resource(s) restored in %1", nullptr, count)
                          //: %1: name of a cluster.
                          : tr("%Ln resource(s) copied to %1", nullptr, count))
            .arg(name);
    };
    if (m_keys)
        //: %1: name of an application.
        plan.doneText = [name](int) { return tr("The chosen keys were copied to %1").arg(name); };
    plan.changed = [owner = side.owner] {}; // The banner with "Undo" keeps it.
    plan.finished = [this, to, doneText = plan.doneText](const PlanResult &result) {
        for (const PlanItem &item : result) {
            if (item.changes && !m_keys)
                m_sides.at(to).leftOut->insert(item.path, item.changes->leftOut());
        }
        const auto count = static_cast<int>(std::ranges::count_if(result, &PlanItem::isStored));
        //: %1: what was done.
        const QString stored
            = count > 0 ? tr("%1. The “Undo” button is in the main window.").arg(doneText(count)) : QString();
        m_copied->setText(QString(stored + u'\n' + PlanRollout::resultText(result)).trimmed());
        m_copied->setVisible(!m_copied->text().isEmpty());
        read();
    };
    review(*side.target, std::move(plan), *this);
}

// ---- Language

void CompareDialog::retranslate()
{
    const QString left = titleOf(0);
    const QString right = titleOf(1);
    //: Title of a dialog. Both are names of clusters or files, or times.
    setHeading(tr("Compare %1 With %2").arg(left, right));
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
        const QString name = fontMetrics().elidedText(titleOf(i), Qt::ElideMiddle, 360).replace(u'&', u"&&"_s);
        //: Button: brings back the earlier versions of the selected resources.
        m_copy.at(i)->setText(isOverTime() ? tr("&Restore…")
                                           //: Button: copies the selected resources to a cluster. %1: its name.
                                           : tr("Copy to %1…").arg(name));
        m_copy.at(i)->setToolTip(side.shown.isReadOnly ? tr("This connection is read-only")
                                                       : tr("Shows the difference before anything is sent"));
    }
    cancelButton().setText(tr("&Close"));
    showRows(std::max(0, m_list->currentIndex().row()));
    showSummary();
}

} // namespace nesoi
