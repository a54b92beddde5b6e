// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/versionlist.h"

#include "common/files/differences/changedkeys.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/shortening.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QHeaderView>
#include <QLocale>
#include <QMetaMethod>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr int rowsAtFirst = 100;
constexpr int rowsAtOnce = 1000; // Maximum of GET /history.
constexpr int maxRowsUnasked = 5000; // If nearly all rows are hidden, the list reads up to these to find others.

/// Compat(0.2.0): These nodes do not leave out the reports of hosts, which have no reason.
bool isMadeByHost(const ShownVersion &version)
{
    return version.path.kind() == ResourcePath::Kind::Host && version.reason.isEmpty();
}

/// Shows an overwritten change as a warning.
class VersionDelegate : public ShorteningDelegate
{
public:
    using ShorteningDelegate::ShorteningDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        ShorteningDelegate::initStyleOption(option, index);
        if (index.column() != VersionModel::What || !index.data(TableModel::StateRole).toBool())
            return;
        const QColor colour = Theme::current().warning;
        option->icon = symbol(u"warning"_s, colour);
        option->features |= QStyleOptionViewItem::HasDecoration;
        option->decorationSize = QSize(16, 16);
        option->font.setBold(true);
        option->palette.setColor(QPalette::Text, colour);
    }
};

} // namespace

VersionList::VersionList(ClusterClient &client, QWidget *parent)
    : QTreeView(parent)
    , m_client(client)
    , m_versions(new VersionModel(this))
    , m_rows(new FilterModel(*m_versions, this))
{
    setObjectName(u"versions"_s);
    setModel(m_rows);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setItemDelegate(new VersionDelegate(this));
    setAllColumnsShowFocus(true);
    setSelectionMode(ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setStretchLastSection(false);
    header()->setResizeContentsPrecision(0);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(VersionModel::Keys, QHeaderView::Stretch);
    header()->setSectionResizeMode(VersionModel::Reason, QHeaderView::Stretch);
    setSearch({});
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(500ms);
    connect(&m_refresh, &QTimer::timeout, this, &VersionList::readChanges);
    const auto readSoon = [this] {
        if (isVisible() && !m_refresh.isActive())
            m_refresh.start();
    };
    connect(&m_poll, &QTimer::timeout, this, readSoon);
    connect(&client, &ClusterClient::reloadNeeded, this, readSoon);
    connect(&client, &ClusterClient::changed, this, readSoon);
    connect(&client, &ClusterClient::collectionChanged, this, readSoon);
    connect(&client, &ClusterClient::clusterLeft, this, &VersionList::restart);
    connect(&client, &ClusterClient::statusRead, this, &VersionList::summaryChanged);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &VersionList::reportSelection);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        if (value > 0 && value == verticalScrollBar()->maximum())
            readOlder();
    });
    keepTranslated(*this, [this] {
        setAccessibleName(tr("Changes"));
        m_versions->retranslate();
    });
}

void VersionList::setPath(const QByteArray &path)
{
    m_path = path;
    restart();
}

void VersionList::setFilter(const QString &text)
{
    m_rows->setFilter(text);
    readOn();
}

void VersionList::setShowsHosts(bool showsHosts)
{
    m_showsHosts = showsHosts;
    restart();
}

void VersionList::showRollouts()
{
    m_showsRollouts = true;
    m_poll.start(3s);
    restart();
}

void VersionList::setSearch(const VersionSearch &search)
{
    m_search = search;
    m_rows->setCondition([this](int row) { return isWanted(m_versions->at(row)); });
    readOn();
}

/// Returns whether a version meets all conditions that do not depend on its keys.
bool VersionList::isInScope(const ShownVersion &version) const
{
    return (m_showsHosts || !isMadeByHost(version)) && version.updatedAt >= m_search.since
        && version.updatedAt < m_search.until
        && (m_search.author.isEmpty() || version.by.contains(m_search.author, Qt::CaseInsensitive));
}

bool VersionList::isWanted(const ShownVersion &version) const
{
    const auto matches
        = [wanted = m_search.key.toStdString()](const QString &key) { return isKeyWanted(key.toStdString(), wanted); };
    return isInScope(version) && (m_search.key.isEmpty() || std::ranges::any_of(version.keys, matches));
}

void VersionList::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    readChanges();
}

const ShownVersion &VersionList::version(int row) const
{
    return m_versions->at(m_rows->mapToSource(m_rows->index(row, 0)).row());
}

QList<ShownVersion> VersionList::selectedVersions() const
{
    QModelIndexList selected = selectionModel()->selectedRows();
    std::ranges::sort(selected, {}, &QModelIndex::row);
    QList<ShownVersion> versions;
    for (const QModelIndex &index : std::as_const(selected))
        versions << version(index.row());
    return versions;
}

/// Emits selectionRead() if necessary. Qt also reports a change if rows are inserted above the selected one.
void VersionList::reportSelection()
{
    const QList<ShownVersion> selected = selectedVersions();
    const std::pair state(selected,
                          selected.isEmpty() ? QByteArray() : m_versions->newestOf(selected.constFirst().path));
    if (std::exchange(m_reported, state) != state)
        Q_EMIT selectionRead();
}

/// Keeps a long path or author from pushing the keys and the reason out of the list.
int VersionList::sizeHintForColumn(int column) const
{
    constexpr int maxCharacters = 32;
    return std::min(QTreeView::sizeHintForColumn(column), maxCharacters * fontMetrics().averageCharWidth());
}

// ---- What is missing

bool VersionList::needsOlder() const
{
    return m_versions->hasOlder() && m_versions->versions().last().updatedAt >= m_search.since;
}

bool VersionList::isComplete() const
{
    return m_isRead && m_failure.isEmpty() && m_gap.isEmpty() && !needsOlder();
}

QString VersionList::summary() const
{
    return (QStringList(countText()) + caveats()).join(u' ');
}

QString VersionList::countText() const
{
    const int count = m_versions->rowCount();
    if (!m_failure.isEmpty())
        return tr("The history could not be read. %1").arg(m_failure);
    if (!m_isRead || isReading())
        return tr("Reading the history: %Ln change(s) so far…", nullptr, count);
    if (!isComplete())
        return tr("Only the newest %Ln change(s) have been read.", nullptr, count);
    if (m_rows->rowCount() < count)
        //: %1: the number of changes that the filter leaves.
        return tr("%1 of %Ln change(s).", nullptr, count).arg(QLocale().toString(m_rows->rowCount()));
    return count == 0 ? tr("The history has no changes here.") : tr("%Ln change(s).", nullptr, count);
}

QStringList VersionList::caveats() const
{
    QStringList caveats;
    const QList<ShownVersion> &all = m_versions->versions();
    if (!m_showsHosts && (m_path.size() <= 1 || m_path.startsWith("/srv")))
        caveats << tr("Changes of hosts are left out.");
    const auto lacksKeys = [this](const ShownVersion &version) { return !version.hasAllKeys && isInScope(version); };
    const bool needsKeys = !m_search.key.isEmpty() || !m_rows->filter().isEmpty();
    if (m_isOldNode)
        caveats << tr("This node is too old to list changed keys and rollouts.");
    else if (const auto unknown = needsKeys ? std::ranges::count_if(all, lacksKeys) : 0)
        caveats << tr("The keys of %Ln change(s) are not fully known.", nullptr, static_cast<int>(unknown));
    const auto gaps = std::ranges::count_if(all, &ShownVersion::followsGap);
    if (gaps > 0)
        caveats << tr("The history has %Ln gap(s): some versions are not kept.", nullptr, static_cast<int>(gaps));
    const auto isSilent
        = [](const MemberStatus &member) { return !member.isAlive() && member.state != MemberStatus::State::Left; };
    if (const auto silent = std::ranges::count_if(m_client.status().members, isSilent))
        caveats << tr("%Ln node(s) cannot be reached, and may have more changes.", nullptr, static_cast<int>(silent));
    else if (gaps == 0 && !m_incompletePages.isEmpty())
        caveats << tr("The node reports that some versions are missing.");
    return caveats;
}

// ---- Reading

void VersionList::showEvent(QShowEvent *event)
{
    QTreeView::showEvent(event);
    readChanges();
}

void VersionList::restart()
{
    m_request.cancel();
    m_isRead = false;
    m_gap.clear();
    m_fresh.clear();
    m_incompletePages.clear();
    m_failure.clear();
    m_versions->clear();
    stopReadingAll();
    readChanges();
}

void VersionList::readAll(std::function<void()> done)
{
    m_waiting << std::move(done);
    if (!m_request.isActive() && (!m_isRead || !std::exchange(m_failure, {}).isEmpty()))
        read(m_gap);
    readOn();
}

void VersionList::stopReadingAll()
{
    for (const auto &done : std::exchange(m_waiting, {}))
        done();
}

void VersionList::readChanges()
{
    if (!isVisible() || (m_isPaused && m_isRead))
        return; // showEvent() and setPaused() read them.
    if (m_request.isActive())
        m_refresh.start();
    else
        read(m_gap);
}

/// Reads the next page if it is needed. If only a few rows are shown, the user cannot scroll to ask for it.
void VersionList::readOn()
{
    const bool hasFewRows = m_rows->rowCount() < rowsAtFirst && m_versions->rowCount() < maxRowsUnasked;
    if (!m_request.isActive() && m_failure.isEmpty()) {
        if (!m_gap.isEmpty())
            read(m_gap);
        else if (hasFewRows || !m_waiting.isEmpty() || !m_rows->filter().isEmpty() || m_search != VersionSearch())
            readOlder();
        if (!m_request.isActive())
            rereadOlderRollout();
    }
    Q_EMIT summaryChanged();
    if (!m_request.isActive())
        stopReadingAll();
}

void VersionList::readOlder()
{
    if (needsOlder() && !m_request.isActive())
        read(m_versions->versions().last().etag);
}

/// A rollout keeps its place in the list when its state changes. So the newest page does not show each such change.
void VersionList::rereadOlderRollout()
{
    const QList<ShownVersion> &all = m_versions->versions();
    const QByteArray fresh = std::exchange(m_fresh, {});
    const auto stale = std::ranges::find_if(all, [&fresh](const ShownVersion &version) {
        return version.rollout && version.rollout->isInProgress() && version.etag < fresh;
    });
    if (stale != all.end() && stale != all.begin())
        read((stale - 1)->etag, true);
}

void VersionList::read(const QByteArray &before, bool isRepeated)
{
    ApiRequest request{.path = "/history",
                       .query = {{"keys", "true"},
                                 {"hosts", m_showsHosts ? "true" : "false"},
                                 {"rollouts", m_showsRollouts ? "true" : "false"}}};
    request.query.append({"limit", QByteArray::number(before.isEmpty() || isRepeated ? rowsAtFirst : rowsAtOnce)});
    if (!m_path.isEmpty())
        request.query.append({"path", m_path});
    if (!before.isEmpty())
        request.query.append({"before", before});
    m_isRefreshing = m_isRead && (before.isEmpty() || isRepeated);
    m_request
        = m_client.send(request, this, [this, before](const ApiResponse &response) { processPage(before, response); });
    if (!m_isRead)
        Q_EMIT summaryChanged();
}

void VersionList::processPage(const QByteArray &before, const ApiResponse &response)
{
    const auto page = response.ok() ? parseVersions(response.body) : std::nullopt;
    m_failure = page ? QString() : response.reason();
    if (page && !page->isEmpty()) {
        m_isOldNode = !response.body.contains(R"("keys":)");
        m_fresh = page->last().etag;
    }
    if (page) {
        m_incompletePages.remove(before);
        if (response.lacksHistory)
            m_incompletePages.insert(before);
        addPage(before, *page, response.hasNext);
    }
    readOn();
}

void VersionList::addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore)
{
    // Rows stay where they are, unless the user looks at the newest ones.
    const QPersistentModelIndex top = verticalScrollBar()->value() > 0 ? indexAt({0, 0}) : QModelIndex();
    // If a view shows the selected change, its row stays in sight.
    const bool keepsCurrent = isSignalConnected(QMetaMethod::fromSignal(&VersionList::selectionRead))
        && visualRect(currentIndex()).intersects(viewport()->rect());
    const QByteArray gap = m_versions->addPage(before, page, hasMore);
    m_isRead = true;
    if (before == m_gap) {
        m_gap = gap;
        if (!before.isEmpty() && gap.isEmpty())
            m_refresh.start(); // There may be newer ones.
    }
    if (top.isValid())
        scrollTo(top, PositionAtTop);
    else if (keepsCurrent)
        scrollTo(currentIndex());
    if (!selectionModel()->hasSelection() && m_rows->rowCount() > 0)
        setCurrentIndex(m_rows->index(0, 0));
    else
        reportSelection();
}

} // namespace nesoi
