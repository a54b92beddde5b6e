// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/members/memberspage.h"

#include "charts/map/clustermap.h"
#include "client/catalog/statuswatch.h"
#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "editing/rightsnotice.h"
#include "models/membermodel.h"
#include "models/membertexts.h"
#include "models/statustexts.h"
#include "pages/compare/comparedialog.h"
#include "pages/members/handoverdialog.h"
#include "pages/members/memberdetail.h"
#include "pages/members/removenodedialog.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QAction>
#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QHeaderView>
#include <QSortFilterProxyModel>
#include <QStyledItemDelegate>
#include <QTableView>

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

class NodeStateDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        const Theme theme = Theme::current();
        // In the order of MemberStatus::State.
        const std::pair warning(u"warning"_s, theme.warning);
        const std::array looks{std::pair(u"good"_s, theme.good),
                               warning,
                               std::pair(u"error"_s, theme.bad),
                               std::pair(u"idle"_s, theme.mutedText),
                               warning,
                               warning,
                               warning};
        const auto &[name, colour] = looks.at(index.data(TableModel::StateRole).toUInt());
        option->icon = symbol(name, colour);
        option->features |= QStyleOptionViewItem::HasDecoration;
        option->decorationSize = QSize(16, 16);
    }
};

} // namespace

MembersPage::MembersPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_metrics(m_context.client)
    , m_connectHere(named("connectHere", new QAction(symbol(u"connection"_s), {}, this)))
    , m_compare(named("compareNode", new QAction(symbol(u"sidebyside"_s), {}, this)))
    , m_copyAddress(named("copyAddress", new QAction(symbol(u"copy"_s), {}, this)))
    , m_remove(named("removeNode", new QAction(symbol(u"remove"_s), {}, this)))
    , m_handOver(named("handOverVote", new QAction(symbol(u"members"_s), {}, this)))
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_voters(new Label(Label::Rank::Hint, this))
    , m_map(named("map", new ClusterMap(this)))
    , m_model(new MemberModel(this))
    , m_sorted(new QSortFilterProxyModel(this))
    , m_table(named("nodes", new QTableView(this))) // Compat(0.3.0): ignores its saved columns.
    , m_detail(new MemberDetail(*m_connectHere, *m_compare, *m_copyAddress, *m_remove, *m_handOver, this))
{
    m_copyAddress->setShortcut(QKeySequence(u"Ctrl+Shift+C"_s));
    setUpTable();
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] {
        m_model->retranslate();
        showStatus();
    });
}

void MembersPage::setUpTable()
{
    m_sorted->setSourceModel(m_model);
    m_sorted->setSortRole(TableModel::SortRole);
    m_table->setModel(m_sorted);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setSortingEnabled(true);
    m_table->sortByColumn(MemberModel::Address, Qt::AscendingOrder);
    m_table->setShowGrid(false);
    m_table->setTabKeyNavigation(false);
    m_table->setWordWrap(false);
    m_table->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);
    m_table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum); // The map gets the height that the rows leave.
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setDefaultSectionSize(m_table->fontMetrics().height() + 14);
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setMinimumSectionSize(6 * fontMetrics().height());
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_table->setItemDelegateForColumn(MemberModel::Status, new NodeStateDelegate(m_table));
}

void MembersPage::createLayout()
{
    for (QWidget *view : std::initializer_list<QWidget *>{m_table, m_map}) {
        view->addActions({m_connectHere, m_compare, m_copyAddress, m_remove, m_handOver});
        view->setContextMenuPolicy(Qt::ActionsContextMenu);
    }

    auto *notice = new RightsNotice(m_context.client, "/metrics", this);
    QLayout *head = boxRow(20, {m_title, {boxColumn(2, {m_hint, m_voters}), 2}, {notice, 1}});
    boxColumn(10, {head, {m_map, 1}, {m_table, 1}, m_detail}, this)->setContentsMargins(20, 16, 20, 16);
    m_map->setFocusPolicy(Qt::ClickFocus); // After a click on the map, the arrow keys work in the table.
    forwardFocus(*m_map, *m_table);
    forwardFocus(*this, *m_table);
}

void MembersPage::connectSignals()
{
    const ClusterClient &client = m_context.client;
    connect(&client, &ClusterClient::statusRead, this, &MembersPage::showStatus);
    connect(&client, &ClusterClient::stateChanged, this, &MembersPage::showState);
    connect(&client, &ClusterClient::rightsChanged, this, &MembersPage::showProblems);
    connect(&m_ageTimer, &QTimer::timeout, this, &MembersPage::showAge);
    connect(&StatusWatch::of(m_context.client), &StatusWatch::changed, this, &MembersPage::showProblems);

    connect(m_map, &ClusterMap::currentChanged, this,
            [this](const QByteArray &id) { setSelected(id, SelectedBy::User); });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &rows) {
                if (!rows.isEmpty())
                    setSelected(rows.first().topLeft().data(TableModel::PathRole).toByteArray(), SelectedBy::User);
            });
    connect(m_table, &QTableView::activated, m_detail, &MemberDetail::focusFirst);
    connect(m_connectHere, &QAction::triggered, this, &MembersPage::connectToSelected);
    connect(m_copyAddress, &QAction::triggered, this, &MembersPage::copy);
    connect(m_compare, &QAction::triggered, this, [this] {
        if (const MemberStatus *member = selectedMember())
            CompareDialog::openForNodes(m_context.client, *member, *this);
    });
    connect(m_remove, &QAction::triggered, this, [this] {
        if (const MemberStatus *member = selectedMember())
            (new RemoveNodeDialog(m_context, *member, this))->open();
    });
    connect(m_handOver, &QAction::triggered, this, [this] {
        if (const MemberStatus *member = selectedMember())
            (new HandOverDialog(m_context, *member, this))->open();
    });
}

QList<PageEntry> MembersPage::entries() const
{
    return {{WindowMenus::Menu::Edit, m_copyAddress},
            {WindowMenus::Menu::Edit, m_compare},
            {WindowMenus::Menu::Go, m_connectHere}};
}

void MembersPage::select(const QString &id)
{
    setSelected(id.toLatin1(), SelectedBy::Program);
}

void MembersPage::showStatus()
{
    const ClusterStatus &status = m_context.client.status();
    if (status.members.isEmpty())
        m_map->clear();
    else
        m_map->setCluster(status);
    m_isSelecting = true;
    m_model->setStatus(status, [this](const QByteArray &id) { return m_metrics.loadOf(id); });
    if (selectedMember() == nullptr)
        m_selectedId.clear();
    m_map->setCurrent(m_selectedId);
    selectRow();
    m_isSelecting = false;
    showSelected();
    retranslate();
}

void MembersPage::showState()
{
    if (m_context.client.status().members.isEmpty())
        showStatus(); // The client has left the cluster.
    if (m_context.client.state().phase != ConnectionState::Phase::Offline)
        m_ageTimer.stop();
    else if (!m_ageTimer.isActive())
        m_ageTimer.start(1s);
    showAge();
    showSelected();
    retranslate();
}

/// Tells the map how long ago a node answered last, if none answers now.
void MembersPage::showAge()
{
    const QDateTime contact = m_context.client.lastContact();
    const std::chrono::seconds age(std::max<qint64>(0, contact.secsTo(QDateTime::currentDateTimeUtc())));
    m_map->setAge(m_ageTimer.isActive() && contact.isValid() ? std::optional(age) : std::nullopt);
}

void MembersPage::showProblems()
{
    QStringList lines;
    for (const AttentionEntry &entry : StatusWatch::of(m_context.client).report().entries) {
        // The entry of a node that is dead or has left also says what to do about its vote.
        if (!m_selectedId.isEmpty() && entry.member() == m_selectedId && entry.type != StatusType::VoterAbsent) {
            const StatusTexts::Description description = StatusTexts::describe(entry);
            lines << description.summary + u' ' + description.nextStep;
        }
    }
    // Without the permission, the notice says why the table has no numbers.
    if (const QString failure = m_metrics.loadOf(m_selectedId).failure;
        !failure.isEmpty() && m_context.client.readable("/metrics") == Readable::All)
        lines << failure;
    const MemberStatus *const member = selectedMember();
    const ClusterStatus &cluster = m_context.client.status();
    // If the majority is running elsewhere, a removal could create a second one.
    const bool isDead = member != nullptr && member->state == MemberStatus::State::Dead
        && !(cluster.isCutOff && std::ranges::any_of(cluster.members, &MemberStatus::isBeyondPartition));
    const QString obstacle = RemoveNodeDialog::obstacle(m_context.client);
    // The cluster refuses to remove a voter.
    const bool isVoter = member != nullptr && !MemberTexts::vote(*member, cluster).isEmpty();
    const bool canHandOver = isVoter && !cluster.isCutOff && !cluster.areVotersChanging && m_context.client.isOnline();
    m_handOver->setVisible(canHandOver && obstacle.isEmpty());
    if (isDead && !obstacle.isEmpty() && (canHandOver || !isVoter))
        lines << (isVoter ? tr("Only an administrator with a writable connection can hand over the vote.") : obstacle);
    m_remove->setVisible(isDead && !isVoter && obstacle.isEmpty() && m_context.client.isOnline());
    m_detail->setHints(lines);
}

void MembersPage::setSelected(const QByteArray &id, SelectedBy selectedBy)
{
    if (m_isSelecting || id == m_selectedId)
        return;
    m_selectedId = id;
    m_isSelecting = true;
    m_map->setCurrent(id);
    selectRow();
    m_isSelecting = false;
    showSelected();
    if (selectedBy == SelectedBy::User && !id.isEmpty())
        m_context.visit(placeOfMember(id));
}

void MembersPage::selectRow()
{
    QItemSelectionModel &selection = *m_table->selectionModel();
    const int row = m_model->rowOf(m_selectedId);
    if (row < 0) {
        if (selection.currentIndex().isValid())
            selection.clear();
        return;
    }
    const int column = std::max(0, selection.currentIndex().column());
    const QModelIndex index = m_sorted->mapFromSource(m_model->index(row, column));
    if (index == selection.currentIndex() && selection.isSelected(index))
        return;
    selection.setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_table->scrollTo(index);
}

const MemberStatus *MembersPage::selectedMember() const
{
    const QList<MemberStatus> &members = m_context.client.status().members;
    const auto found = std::ranges::find(members, m_selectedId, &MemberStatus::id);
    return m_selectedId.isEmpty() || found == members.end() ? nullptr : &*found;
}

void MembersPage::showSelected()
{
    const MemberStatus *const member = selectedMember();
    const ClusterStatus &cluster = m_context.client.status();
    if (member == nullptr)
        m_detail->showNone();
    else
        m_detail->showMember(*member, cluster);
    m_metrics.prefer(m_selectedId);
    showProblems();
    m_copyAddress->setEnabled(member != nullptr);
    const bool isEntry = member != nullptr && member->id == cluster.self && m_context.client.isOnline();
    m_connectHere->setEnabled(member != nullptr && !isEntry && m_context.client.addressOf(*member).has_value());
    m_compare->setEnabled(m_connectHere->isEnabled() && m_context.client.isOnline());
}

void MembersPage::connectToSelected()
{
    const MemberStatus *const member = selectedMember();
    if (member == nullptr)
        return;
    if (const auto address = m_context.client.addressOf(*member))
        m_context.client.moveTo(*address);
}

void MembersPage::copy()
{
    const MemberStatus *const member = selectedMember();
    if (member == nullptr)
        return;
    QGuiApplication::clipboard()->setText(member->address);
    //: %1 is a node's address.
    const QString text = tr("Copied %1.").arg(MemberTexts::isolated(member->address));
    m_context.banners.post(Banner::done(text, u"copied"_s, 3s));
}

void MembersPage::retranslate()
{
    m_title->setText(tr("Nodes"));
    const ClusterClient &client = m_context.client;
    m_hint->setText(client.status().cluster.isEmpty()
                        ? QString()
                        //: %1 is the name of a cluster, %2 the address of the node to which the console is connected.
                        : tr("Cluster “%1”, as %2 sees it")
                              .arg(client.status().cluster, MemberTexts::isolated(client.state().node.toText())));
    m_voters->showText(MemberTexts::voters(client.status()));
    //: Connects the console to the selected node of the cluster.
    m_connectHere->setText(tr("Connect to this &Node"));
    //: Compares the data of the selected node with that of the node to which the console is connected.
    m_compare->setText(tr("Co&mpare With This Node"));
    m_copyAddress->setText(tr("Copy A&ddress"));
    m_remove->setText(tr("&Remove from Cluster…"));
    m_handOver->setText(tr("&Hand Over Vote…"));
    m_table->setAccessibleName(tr("Nodes"));
}

} // namespace nesoi
