// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/changes/versionlist.h"

#include "shell/language/keeptranslated.h"

#include <QHeaderView>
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
constexpr int minSearchedRows = 5000; // If a filter matches few rows, at least these are searched.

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
    connect(&client, &ClusterClient::clusterLeft, this, [this] {
        m_request.cancel();
        m_gap.clear();
        m_hasMore = false;
        m_versions->clear();
    });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &VersionList::reportSelection);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        if (value == verticalScrollBar()->maximum())
            readMore();
    });
    keepTranslated(*this, [this] { retranslate(); });
}

void VersionList::setPath(const QByteArray &path)
{
    m_path = path;
    m_isOtherPath = true;
    m_gap.clear();
    read({});
}

void VersionList::setFilter(const QString &text)
{
    m_rows->setFilter(text);
    searchMore();
}

void VersionList::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    readChanges();
}

const ShownVersion &VersionList::version(int row) const
{
    return m_versions->version(m_rows->mapToSource(m_rows->index(row, 0)).row());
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

// ---- Reading

void VersionList::showEvent(QShowEvent *event)
{
    QTreeView::showEvent(event);
    if (m_versions->rowCount() == 0 || m_isOtherPath)
        read({});
    else
        readChanges();
}

void VersionList::readChanges()
{
    if (m_isPaused)
        return;
    if (m_request.isActive())
        m_refresh.start();
    else
        read(m_gap);
}

void VersionList::readMore()
{
    const int count = m_versions->rowCount();
    if (m_hasMore && count > 0 && count < VersionModel::maxRows && !m_request.isActive())
        read(m_versions->version(count - 1).etag);
}

/// Reads older versions if the filter leaves only a few rows, because then the user cannot scroll.
void VersionList::searchMore()
{
    if (m_rows->rowCount() < rowsAtFirst && m_versions->rowCount() < minSearchedRows)
        readMore();
}

void VersionList::read(const QByteArray &before)
{
    if (!isVisible())
        return; // showEvent() reads them.
    ApiRequest request{.path = "/history"};
    request.query.append({"limit", QByteArray::number(before.isEmpty() ? rowsAtFirst : rowsAtOnce)});
    if (!m_path.isEmpty())
        request.query.append({"path", m_path});
    if (!before.isEmpty())
        request.query.append({"before", before});
    m_request
        = m_client.send(request, this, [this, before](const ApiResponse &response) { processPage(before, response); });
}

void VersionList::processPage(const QByteArray &before, const ApiResponse &response)
{
    const auto page = response.ok() ? parseVersions(response.body) : std::nullopt;
    if (!page) {
        Q_EMIT failed(response.reason());
        return;
    }
    // Rows stay where they are, unless the user looks at the newest ones.
    const QPersistentModelIndex top = verticalScrollBar()->value() > 0 ? indexAt({0, 0}) : QModelIndex();
    addPage(before, *page, response.hasNext);
    if (top.isValid())
        scrollTo(top, PositionAtTop);
    if (!selectionModel()->hasSelection() && m_rows->rowCount() > 0)
        setCurrentIndex(m_rows->index(0, 0));
    else
        reportSelection();
    if (!m_gap.isEmpty())
        readChanges();
    else
        searchMore();
}

void VersionList::addPage(const QByteArray &before, const QList<ShownVersion> &page, bool hasMore)
{
    const bool isGap = before == m_gap;
    // The first page of another path replaces all rows.
    const QByteArray gap = m_versions->addPage(before, page, !std::exchange(m_isOtherPath, false) && hasMore);
    if (isGap)
        m_gap = gap;
    if (isGap && !before.isEmpty() && gap.isEmpty())
        m_refresh.start(); // There may be newer ones.
    const int last = m_versions->rowCount() - 1;
    if (last < 0 || page.isEmpty() || m_versions->version(last).etag == page.last().etag)
        m_hasMore = hasMore && !page.isEmpty(); // Pages of newer nodes may have only events that are unknown here.
}

// ---- Language

void VersionList::retranslate()
{
    setAccessibleName(tr("Changes"));
    m_versions->retranslate();
}

} // namespace nesoi
