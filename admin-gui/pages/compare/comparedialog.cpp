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
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/shortening.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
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
    , m_views(new QStackedWidget(this))
    , m_equal(named("equal", new EmptyState(symbol(u"good"_s, Theme::current().good), this)))
    , m_undecided(named("undecided", new EmptyState(symbol(u"info"_s), this)))
    , m_failed(named("failed", new EmptyState(symbol(u"error"_s, Theme::current().bad), this)))
    , m_summary(named("summary", new Label(Label::Rank::Hint, this)))
    , m_problem(named("problem", new Label(Label::Rank::Problem, this)))
    , m_copied(named("copied", new Label(Label::Rank::Body, this)))
    , m_keys(isOnePair() || m_sides[0].content.pattern ? new ChangeView(this) : nullptr)
    , m_diff(m_keys ? &m_keys->diff() : new DiffView(this))
    , m_copy{addButton(u"copyToLeft"_s), addButton(u"copyToRight"_s)}
{
    createLayout();
    connect(m_job, &ComparisonJob::finished, this, [this] {
        m_isRead = true;
        showRows(m_lastRow);
        if (m_views->currentIndex() == 0 && !m_filter->hasFocus())
            isOnePair() ? m_keys->setFocus() : m_list->setFocus();
    });
    connect(m_job, &ComparisonJob::failed, this, [this](size_t side, const QString &reason, bool isUnreachable) {
        m_failure = Failure{side, reason, isUnreachable};
        showSummary();
    });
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

CompareDialog &CompareDialog::openForNodes(ClusterClient &client, const MemberStatus &member, QWidget &parent)
{
    const auto sideOf = [&client](const NodeAddress &node) {
        return Side{{.title = NodeAddress{node.host, node.port}.toText()}, {.client = &client, .node = node}};
    };
    auto *dialog = new CompareDialog(
        {sideOf(client.state().node), sideOf(client.addressOf(member).value_or(NodeAddress()))}, &parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // These nodes must not get the token of another cluster.
    connect(&client, &ClusterClient::targetChanged, dialog, [dialog, &client] {
        client.disconnect(dialog);
        dialog->reject();
    });
    dialog->open();
    return *dialog;
}

void CompareDialog::createLayout()
{
    m_copied->hide();
    m_kinds->addItems({{}, {}, {}, {}}); // In the order of Kind.
    m_filter->setClearButtonEnabled(true);
    m_hosts->setChecked(isOneCluster()); // The hosts of two clusters always differ.
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setItemDelegate(new ShorteningDelegate(m_list));
    m_list->setAllColumnsShowFocus(true);
    m_list->setSelectionMode(m_keys ? QAbstractItemView::SingleSelection : QAbstractItemView::ExtendedSelection);
    m_list->setColumnCount(2);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);

    QHBoxLayout *sides = boxRow(8, {});
    for (size_t i = 0; i < m_sides.size(); ++i) {
        const Side &side = m_sides.at(i);
        auto *band = new ConnectionBand(this);
        band->setState(side.shown);
        band->setVisible(!m_keys || !isOneCluster());
        const bool hasOwnToken = side.content.client && (i == 0 || !isOneCluster());
        m_rights.at(i) = hasOwnToken ? new RightsNotice(*side.content.client, {}, this) : nullptr;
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
    splitter->setSizes({isOfNodes() ? 440 : 360, 840});
    splitter->setStretchFactor(1, 1);
    for (QWidget *view : std::initializer_list<QWidget *>{splitter, m_equal, m_undecided, m_failed})
        m_views->addWidget(view);
    QPushButton *retry = named("retry", m_failed->addButton());
    keepTranslated(*retry, [retry] { retry->setText(tr("&Try Again")); });
    connect(retry, &QPushButton::clicked, this, [this] {
        for (const Side &side : m_sides) {
            if (side.content.client)
                side.content.client->retryNow();
        }
        read();
    });
    addContent({sides, boxRow(8, {m_kinds, {m_filter, 1}, m_hosts}), {m_views, 1}, m_summary, m_problem, m_copied});
    resize(1240, 680);
    setSizeGripEnabled(true);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_kinds, m_filter, m_list})
        widget->setVisible(!isOnePair());
    m_hosts->setVisible(!m_keys);
}

// ---- Reading

/// Compares both sides as soon as they are connected.
void CompareDialog::read()
{
    m_isRead = false;
    m_job->stop();
    m_failure.reset();
    m_problem->hide();
    const QByteArray scope = m_keys ? "/app" : "/";
    for (RightsNotice *notice : m_rights) {
        if (notice)
            notice->setPath(isOnePair() || isOverTime() ? QByteArray() : scope);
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

void CompareDialog::showFailure(const Failure &failure)
{
    if (failure.isUnreachable)
        //: %1: name of a cluster, or address of a node.
        return showOutcome(*m_failed, tr("Cannot reach %1").arg(m_sides.at(failure.side).shown.title), failure.reason);
    showOutcome(*m_failed, tr("Nothing was compared"));
    //: %1: name of a cluster or a file, or a time. %2: a sentence.
    m_problem->showText(tr("%1 could not be read. %2").arg(titleOf(failure.side), failure.reason));
    if (RightsNotice *notice = m_rights.at(isOneCluster() ? 0 : failure.side))
        notice->setPath("/");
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
        QString name = QString::fromUtf8(difference.path);
        if (name.isEmpty()) // The pair has an empty stem.
            name = titleOf(difference.pair[0] ? 0 : 1).remove(u'*');
        items << new QTreeWidgetItem({name, kindText(kindOf(difference))});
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

ComparisonJob::Difference CompareDialog::shownDifference() const
{
    // The selected row enables the buttons, so the pair that is shown and copied must come from it, too.
    const QTreeWidgetItem *item = m_list->currentItem();
    if (m_keys && !m_list->selectedItems().isEmpty())
        item = m_list->selectedItems().constFirst();
    return item ? differenceOf(*item) : Difference{};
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
    const Difference shown = shownDifference();
    if (m_keys)
        showKeys(shown);
    else
        m_diff->setDocuments(ResourcePath::fromKnownRecordText(shown.path).value_or(ResourcePath::applications()),
                             shown.texts[0], shown.texts[1], shown.schemas);
    for (size_t i = 0; i < m_copy.size(); ++i) {
        const Side &side = m_sides.at(i);
        const auto mayWrite = [this, &side, i](const Difference &one) {
            if (m_keys)
                return one.pair.at(i) && side.target->client.mayWrite(*one.pair.at(i));
            const auto path = ResourcePath::fromKnownRecordText(one.path);
            return !path || side.target->client.mayWrite(*path);
        };
        const QList<Difference> selected = selectedFor(i);
        const bool differs = !selected.isEmpty() && (!m_keys || !m_keys->changes().changes().isEmpty());
        m_copy.at(i)->setEnabled(side.target && differs && std::ranges::all_of(selected, mayWrite));
    }
    labelCopyButtons();
}

void CompareDialog::showKeys(const Difference &pair)
{
    // The secrets of two clusters never have the same versions.
    const auto shown
        = [this](const QByteArray &text) { return withoutName(isOneCluster() ? text : withPinsOf(text, {})); };
    m_keys->setSides(nameOf(0), nameOf(1));
    const ResourcePath path = pair.pair[0].value_or(pair.pair[1].value_or(ResourcePath::applications()));
    m_keys->setChanges({path, shown(pair.texts[0]), shown(pair.texts[1]), pair.schemas}, false);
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
    if (one.content.pattern)
        return one.content.pattern->text();
    if (!one.content.application)
        return one.shown.title;
    const QString name = QString::fromLatin1(one.content.application->name());
    return isOneCluster() ? name : u"%1 (%2)"_s.arg(name, one.shown.title);
}

QString CompareDialog::nameOf(size_t side) const
{
    const auto path = isOnePair() ? std::nullopt : shownDifference().pair.at(side);
    return path ? QString::fromLatin1(path->name()) : titleOf(side);
}

void CompareDialog::showSummary()
{
    m_summary->clear();
    if (m_isRead)
        return showResult();
    if (m_failure)
        return showFailure(*m_failure);
    showOutcome(*m_undecided, tr("Comparing…"));
    for (size_t i = 0; i < m_sides.size(); ++i) {
        const ClusterClient *client = m_sides.at(i).content.client;
        if (!client || client->isOnline())
            continue;
        const ConnectionState &state = client->state();
        if (state.phase == ConnectionState::Phase::Offline)
            return showFailure({i, state.reason, !state.needsToken && !state.needsHttps});
        //: %1: name of a cluster.
        showOutcome(*m_undecided, tr("Connecting to %1…").arg(m_sides.at(i).shown.title), state.reason);
    }
}

/// Shows the differences, or says why the list has none.
void CompareDialog::showResult()
{
    const QList<Difference> &all = m_job->differences();
    const QLocale locale;
    m_summary->setText(isOnePair() ? keysSummary()
                                   //: %1 to %3 are numbers of resources.
                                   : tr("Differences: %1 of %2 are shown. Equal: %3.")
                                         .arg(locale.toString(m_list->topLevelItemCount()), locale.toString(all.size()),
                                              locale.toString(m_job->equalCount())));
    const QString leftOut = m_keys ? tr("Schemas and web-hooks are not compared.")
                                   : tr("Tokens, policies, secrets and rollouts are not compared.");
    const bool isEqualPair = isOnePair() && !all.first().texts[0].isNull() && m_keys->changes().changes().isEmpty();
    const bool onlyHostsDiffer = !m_hosts->isChecked() && std::ranges::all_of(all, isAboutHost, &Difference::path);
    if (isEqualPair)
        showOutcome(*m_equal, tr("The two applications are equal"), leftOut);
    else if (m_list->topLevelItemCount() > 0)
        m_views->setCurrentIndex(0);
    else if (!all.isEmpty() && !onlyHostsDiffer)
        showOutcome(*m_undecided, tr("No difference matches the filters"));
    else if (m_job->hasGaps() || !m_job->hidden().isEmpty())
        showOutcome(*m_undecided, tr("No differences, but not everything could be compared"));
    else if (!all.isEmpty())
        showOutcome(*m_equal, tr("Only the hosts differ"), leftOut);
    else if (m_keys && m_job->equalCount() == 0)
        //: Both are patterns for names, such as staging-*.
        showOutcome(*m_undecided, tr("No application matches %1 or %2").arg(titleOf(0), titleOf(1)));
    else
        showOutcome(*m_equal, equalText(), leftOut);
}

QString CompareDialog::equalText() const
{
    const auto count = static_cast<int>(m_job->equalCount());
    if (m_keys)
        return tr("Equal: %Ln pair(s) of applications", nullptr, count);
    return isOfNodes() ? tr("Equal: %Ln resource(s) on each node", nullptr, count)
                       : tr("Equal: %Ln resource(s) on each side", nullptr, count);
}

void CompareDialog::showOutcome(EmptyState &outcome, const QString &title, const QString &hint)
{
    outcome.setTexts(title, hint);
    m_views->setCurrentWidget(&outcome);
}

QString CompareDialog::kindText(Kind kind) const
{
    switch (kind) {
    case Kind::All:
        break;
    case Kind::OnlyLeft:
        //: A resource exists only there. %1: name of a cluster or a file, or a time.
        return tr("only in %1").arg(titleOf(0));
    case Kind::OnlyRight:
        return tr("only in %1").arg(titleOf(1));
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
    if (m_keys) {
        const Difference pair = shownDifference();
        return CopyPlan::ofKeys(pair, 1 - to, *pair.pair.at(to), isOneCluster());
    }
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
    const QString name = nameOf(to);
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
    if (!m_keys)
        m_diff->setTitles(left, right);
    for (int i = 0; i < m_kinds->count(); ++i)
        m_kinds->setItemText(i, kindText(static_cast<Kind>(i)));
    m_kinds->setAccessibleName(tr("Which differences are shown"));
    m_filter->setPlaceholderText(m_keys ? tr("Filter by name") : tr("Filter by path"));
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_hosts->setText(tr("&Hosts"));
    m_hosts->setToolTip(isOneCluster() ? QString() : tr("The hosts of two clusters always differ"));
    m_list->setHeaderLabels({m_keys ? tr("Application") : tr("Resource"), tr("Difference")});
    m_list->setAccessibleName(tr("Differences"));
    cancelButton().setText(tr("&Close"));
    labelCopyButtons();
    showRows(std::max(0, m_list->currentIndex().row()));
    showSummary();
}

void CompareDialog::labelCopyButtons()
{
    for (size_t i = 0; i < m_copy.size(); ++i) {
        const Side &side = m_sides.at(i);
        const QString name = fontMetrics().elidedText(nameOf(i), Qt::ElideMiddle, 360).replace(u'&', u"&&"_s);
        //: Button: brings back the earlier versions of the selected resources.
        m_copy.at(i)->setText(isOverTime() ? tr("&Restore…")
                                           //: Button: copies the selected resources to a cluster. %1: its name.
                                           : tr("Copy to %1…").arg(name));
        m_copy.at(i)->setToolTip(side.shown.isReadOnly ? tr("This connection is read-only")
                                                       : tr("Shows the difference before anything is sent"));
    }
}

} // namespace nesoi
