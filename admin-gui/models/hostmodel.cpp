// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/hostmodel.h"

#include "client/transport/timeparser.h"
#include "models/agetext.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Converts {"/app/shop": "2026-10-31 13:15:00.000000"} to "shop: 3 min ago". print: prints the time.
template <typename Print>
QStringList usedVersionTexts(const QByteArray &usedVersions, Print print)
{
    const QJsonObject object = QJsonDocument::fromJson(usedVersions).object();
    QStringList texts;
    for (auto version = object.begin(); version != object.end(); ++version) {
        const auto time = parseTime(version.value().toString().toLatin1());
        if (time && version.key().startsWith("/app/"_L1)) // Otherwise, this member is the user's own.
            texts.append(version.key().section(u'/', -1) + ": "_L1 + print(*time));
    }
    return texts;
}

} // namespace

HostModel::HostModel(const SortedTable<HostRow> &table, QObject *parent)
    : TableModel(parent)
    , m_table(table)
{
    follow(m_rows);
    setAgeColumns({Configuration, Updated});
    connect(&table, &TableSignals::inserted, this, &HostModel::updateRows);
    connect(&table, &TableSignals::changed, this, &HostModel::updateRows);
    connect(&table, &TableSignals::aboutToRemove, this, &HostModel::removeHosts);
}

void HostModel::setService(const QByteArray &service)
{
    if (service == m_service && !m_showsExpired)
        return;
    m_rows.clear();
    m_service = service;
    m_showsExpired = false;
    update();
}

void HostModel::showExpired()
{
    m_rows.clear();
    m_service.clear();
    m_showsExpired = true;
    update();
}

int HostModel::rowOf(QByteArrayView service, QByteArrayView name) const
{
    return static_cast<int>(m_rows.find({service, name}));
}

bool HostModel::isShown(const HostRow &row) const
{
    return m_showsExpired ? !row.isAlive : row.service == m_service;
}

void HostModel::update()
{
    QList<HostRow> shown;
    // The hosts of a service are consecutive rows.
    auto row = m_table.rows().begin() + (m_showsExpired ? 0 : m_table.lowerBound({m_service, {}}));
    for (; row != m_table.rows().end() && (m_showsExpired || isShown(*row)); ++row) {
        if (isShown(*row))
            shown.append(*row);
    }
    m_rows.replace(0, m_rows.size(), std::move(shown));
}

void HostModel::updateRows(qsizetype first, qsizetype last)
{
    if (first != last) {
        update();
        return;
    }
    const HostRow &row = m_table.at(first);
    if (isShown(row))
        m_rows.put(row);
    else if (const qsizetype at = m_rows.find(row.key()); at >= 0) // The host has come back.
        m_rows.remove(at, at);
}

void HostModel::removeHosts(qsizetype first, qsizetype last)
{
    // Both tables have the same order.
    const auto end = m_table.at(last).key();
    m_rows.remove(m_rows.lowerBound(m_table.at(first).key()), m_rows.lowerBound(end) - (m_rows.find(end) < 0 ? 1 : 0));
}

int HostModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int HostModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant HostModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const HostRow &row = m_rows.at(index.row());
    const int column = index.column();
    switch (role) {
    case Qt::DisplayRole:
        return textOf(row, column);
    case Qt::ToolTipRole:
        return toolTipOf(row, column);
    case Qt::TextAlignmentRole:
        return column == Ttl ? QVariant(Qt::AlignRight | Qt::AlignVCenter) : QVariant();
    case SortRole:
        return sortKeyOf(row, column);
    case PathRole:
        return row.path().text();
    case StateRole:
        return static_cast<int>(stateOf(row));
    default:
        return {};
    }
}

HostModel::State HostModel::stateOf(const HostRow &row)
{
    if (!row.isRead)
        return State::Unknown;
    return row.isAlive ? State::Alive : State::Expired;
}

QString HostModel::textOf(const HostRow &row, int column)
{
    switch (column) {
    case Name:
        return QString::fromLatin1(row.name);
    case Status:
        if (!row.isRead)
            return {};
        //: State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.
        return row.isAlive ? tr("alive")
                           //: State of a host: its last heartbeat is longer ago than its lifetime (TTL).
                           : tr("expired");
    case Endpoints:
        return endpointTexts(row.endpoints).join(u", "_s);
    case Master:
        if (row.isTrustedMaster)
            //: Of a host: it is the master of its service.
            return tr("master");
        //: Of a host: it says that it is the master, but another host has said so more recently.
        return row.isMaster ? tr("outdated") : QString();
    case Ttl:
        return row.ttl > 0 ? durationText(row.ttl) : QString();
    case Configuration:
        return usedVersionTexts(row.usedVersions, [](qint64 time) { return ageText(time, nowMicroseconds()); })
            .join(u", "_s);
    case Service:
        return QString::fromLatin1(row.service);
    default:
        return ageText(row.updatedAt, nowMicroseconds());
    }
}

QString HostModel::toolTipOf(const HostRow &row, int column)
{
    if (column == Updated)
        return timeText(row.updatedAt);
    if (column == Endpoints)
        return endpointTexts(row.endpoints).join(u'\n');
    if (column == Configuration)
        return usedVersionTexts(row.usedVersions, timeText).join(u'\n');
    if (column == Master && row.isMaster && !row.isTrustedMaster)
        return tr("It says that it is the master, but another host said so later: clients trust that one.");
    return textOf(row, column);
}

QVariant HostModel::sortKeyOf(const HostRow &row, int column)
{
    switch (column) {
    case Status:
        return static_cast<int>(stateOf(row));
    case Master:
        return row.isTrustedMaster ? 0 : (row.isMaster ? 1 : 2);
    case Ttl:
        return row.ttl;
    case Updated:
        return row.updatedAt;
    default:
        return textOf(row, column);
    }
}

QVariant HostModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole && section == Ttl)
        return QVariant(Qt::AlignRight | Qt::AlignVCenter); // Same alignment as the cells below.
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Name:
        //: Title of a column: the name of a host of a service.
        return tr("Host");
    case Status:
        //: Title of a column: whether a host is alive or expired.
        return tr("State");
    case Endpoints:
        //: Title of a column: the URLs of a host.
        return tr("Endpoints");
    case Master:
        //: Title of a column: whether the host is the master.
        return tr("Master");
    case Ttl:
        //: Title of a column: how long a host stays alive without a heartbeat (time to live).
        return tr("Lifetime");
    case Configuration:
        //: Title of a column: which versions of which applications a host uses, such as "shop: 3 min ago".
        return tr("Configuration");
    case Service:
        //: Title of a column: the service to which a host belongs.
        return tr("Service");
    default:
        //: Title of a column: when the host was last changed or sent its last heartbeat.
        return tr("Updated");
    }
}

bool HostModel::matches(int row, QByteArrayView folded) const
{
    const HostRow &host = m_rows.at(row);
    return containsFolded(host.name, folded) || containsFolded(host.endpoints, folded)
        || (m_showsExpired && containsFolded(host.service, folded));
}

QStringList endpointTexts(const QByteArray &endpoints)
{
    const QJsonObject object = QJsonDocument::fromJson(endpoints).object();
    QStringList texts;
    for (auto endpoint = object.begin(); endpoint != object.end(); ++endpoint)
        texts.append(endpoint.key() + ": "_L1 + endpoint.value().toString());
    return texts;
}

} // namespace nesoi
