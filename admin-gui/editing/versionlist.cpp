// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/versionlist.h"

#include "shell/language/keeptranslated.h"

#include <QHeaderView>
#include <QLocale>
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

/// The history does not tell what has changed in a host. But its own reports have no reason.
bool isMadeByHost(const ShownVersion &version)
{
    return version.path.kind() == ResourcePath::Kind::Host && version.reason.isEmpty();
}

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
    setAllColumnsShowFocus(true);
    setSelectionMode(ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setStretchLastSection(false);
    header()->setResizeContentsPrecision(0);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(VersionModel::Resource, QHeaderView::Stretch);
    header()->setSectionResizeMode(VersionModel::Reason, QHeaderView::Stretch);
    setShowsHosts(false);
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(500ms);
    connect(&m_refresh, &QTimer::timeout, this, &VersionList::readChanges);
    const auto readSoon = [this] {
        if (isVisible() && !m_refresh.isActive())
            m_refresh.start();
    };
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
    m_rows->setCondition([this](int row) { return m_showsHosts || !isMadeByHost(m_versions->at(row)); });
    readOn();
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

// ---- What is missing

bool VersionList::isComplete() const
{
    return m_isRead && m_failure.isEmpty() && m_gap.isEmpty() && !m_versions->hasOlder();
}

QString VersionList::summary() const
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
    if (const auto hidden = m_showsHosts ? 0 : std::ranges::count_if(all, isMadeByHost))
        caveats << tr("%Ln change(s) of hosts are left out.", nullptr, static_cast<int>(hidden));
    if (const auto gaps = std::ranges::count_if(all, &ShownVersion::followsGap))
        caveats << tr("The history has %Ln gap(s): some versions are not kept.", nullptr, static_cast<int>(gaps));
    const auto isSilent = [](const MemberStatus &member) {
        return member.state == MemberStatus::State::Suspect || member.state == MemberStatus::State::Dead;
    };
    if (const auto silent = std::ranges::count_if(m_client.status().members, isSilent))
        caveats << tr("%Ln node(s) cannot be reached, and may have more changes.", nullptr, static_cast<int>(silent));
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
    m_failure.clear();
    m_versions->clear();
    for (const auto &done : std::exchange(m_waiting, {}))
        done();
    readChanges();
}

void VersionList::readAll(std::function<void()> done)
{
    m_waiting << std::move(done);
    if (!m_request.isActive() && (!m_isRead || !std::exchange(m_failure, {}).isEmpty()))
        read(m_gap);
    readOn();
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
        else if (hasFewRows || !m_waiting.isEmpty() || !m_rows->filter().isEmpty())
            readOlder();
    }
    Q_EMIT summaryChanged();
    if (m_request.isActive())
        return;
    for (const auto &done : std::exchange(m_waiting, {}))
        done();
}

void VersionList::readOlder()
{
    if (m_versions->hasOlder() && !m_request.isActive())
        read(m_versions->versions().last().etag);
}

void VersionList::read(const QByteArray &before)
{
    ApiRequest request{.path = "/history"};
    request.query.append({"limit", QByteArray::number(before.isEmpty() ? rowsAtFirst : rowsAtOnce)});
    if (!m_path.isEmpty())
        request.query.append({"path", m_path});
    if (!before.isEmpty())
        request.query.append({"before", before});
    m_request
        = m_client.send(request, this, [this, before](const ApiResponse &response) { processPage(before, response); });
    if (!m_isRead)
        Q_EMIT summaryChanged();
}

void VersionList::processPage(const QByteArray &before, const ApiResponse &response)
{
    const auto page = response.ok() ? parseVersions(response.body) : std::nullopt;
    m_failure = page ? QString() : response.reason();
    if (page)
        addPage(before, *page, response.hasNext);
    readOn();
}

void VersionList::addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore)
{
    // Rows stay where they are, unless the user looks at the newest ones.
    const QPersistentModelIndex top = verticalScrollBar()->value() > 0 ? indexAt({0, 0}) : QModelIndex();
    const QByteArray gap = m_versions->addPage(before, page, hasMore);
    m_isRead = true;
    if (before == m_gap) {
        m_gap = gap;
        if (!before.isEmpty() && gap.isEmpty())
            m_refresh.start(); // There may be newer ones.
    }
    if (top.isValid())
        scrollTo(top, PositionAtTop);
    if (!selectionModel()->hasSelection() && m_rows->rowCount() > 0)
        setCurrentIndex(m_rows->index(0, 0));
    else
        reportSelection();
}

} // namespace nesoi
