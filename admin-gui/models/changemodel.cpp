// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/changemodel.h"

#include "client/transport/clusterclient.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace nesoi
{

ChangeModel::ChangeModel(QObject *parent)
    : RowModel(parent)
{
    const auto resource = [](const RecentChange &row) {
        const QString path = QString::fromLatin1(row.path.text());
        //: %1: path of a host.
        return row.earlier == 0 ? path : tr("%1, and %Ln more change(s) of hosts", nullptr, row.earlier).arg(path);
    };
    //: Title of a column: when something changed.
    addAgeColumn(QT_TR_NOOP("When"), &RecentChange::updatedAt);
    //: Title of a column: what happened to a resource ("created").
    addColumn({QT_TR_NOOP("What"), [](const RecentChange &row) { return changeKindText(row.kind); }});
    //: Title of a column: the path of the resource that changed ("/app/shop").
    addColumn({QT_TR_NOOP("Resource"), resource});
    setRole(PathRole, [](const RecentChange &row) { return row.path.text(); });
    setRole(StateRole, [](const RecentChange &row) { return static_cast<int>(row.kind); });
}

void ChangeModel::followHistory(ClusterClient &client)
{
    connect(&client, &ClusterClient::clusterLeft, this, &ChangeModel::clear);
    connect(&client, &ClusterClient::reloadNeeded, this, [this, &client] { readHistory(client); });
    if (client.isOnline())
        readHistory(client);
}

void ChangeModel::readHistory(ClusterClient &client)
{
    const ApiRequest request{.path = "/history", .query = {{"limit", QByteArray::number(maxRows)}}};
    m_request = client.send(request, this, [this](const ApiResponse &response) {
        const qint64 known
            = rowCount() == 0 ? 0 : std::ranges::max(m_rows.rows(), {}, &RecentChange::updatedAt).updatedAt;
        m_history = parseVersions(response.body).value_or(QList<ShownVersion>());
        for (auto version = m_history.crbegin(); version != m_history.crend(); ++version) {
            if (version->updatedAt > known)
                addRow(*version);
        }
        for (const ChangeEvent &event : std::exchange(m_pending, {}))
            add(event);
    });
}

void ChangeModel::add(const ChangeEvent &event)
{
    const auto isRepeated = [&event](const ShownVersion &version) {
        return version.updatedAt == event.updatedAt && version.path == event.path
            && event.kind <= ChangeEvent::Kind::Deleted;
    };
    if (m_request.isActive())
        m_pending << event;
    else if (std::ranges::none_of(m_history, isRepeated))
        addRow(event);
}

void ChangeModel::addRow(const ChangeEvent &event)
{
    const auto isReport = [](const ChangeEvent &one) {
        return one.path.kind() == ResourcePath::Kind::Host && one.kind <= ChangeEvent::Kind::Deleted;
    };
    if (rowCount() > 0 && isReport(event) && isReport(at(0)))
        m_rows.set(0, {event, at(0).number, at(0).earlier + 1});
    else
        m_rows.put({event, rowCount() > 0 ? at(0).number + 1 : 0});
    m_rows.remove(maxRows, m_rows.size() - 1);
}

void ChangeModel::clear()
{
    m_request.cancel();
    m_pending.clear();
    m_rows.clear();
}

bool ChangeModel::matches(int row, QByteArrayView folded) const
{
    return containsFolded(change(row).path.text(), folded);
}

QString changeKindText(ChangeEvent::Kind kind)
{
    switch (kind) {
    case ChangeEvent::Kind::Created:
        //: What happened to a resource.
        return QCoreApplication::translate("nesoi::ChangeModel", "created");
    case ChangeEvent::Kind::Replaced:
        //: What happened to a resource: its content was changed.
        return QCoreApplication::translate("nesoi::ChangeModel", "changed");
    case ChangeEvent::Kind::Deleted:
        //: What happened to a resource.
        return QCoreApplication::translate("nesoi::ChangeModel", "deleted");
    case ChangeEvent::Kind::Expired:
        //: What happened to a host: its last heartbeat is too long ago.
        return QCoreApplication::translate("nesoi::ChangeModel", "expired");
    case ChangeEvent::Kind::Revived:
        //: What happened to a host: it had expired and sent a heartbeat again.
        return QCoreApplication::translate("nesoi::ChangeModel", "came back");
    }
    return {};
}

} // namespace nesoi
