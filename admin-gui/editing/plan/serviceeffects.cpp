// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/serviceeffects.h"

#include "client/catalog/catalog.h"
#include "editing/plan/planeffects.h"

#include <QSet>

#include <map>

namespace nesoi
{

namespace
{

/// The names of the hosts that a plan takes from one service, and of those that it creates there.
struct HostChanges {
    QSet<QByteArray> leaving;
    QSet<QByteArray> created;
};

std::map<ResourcePath, HostChanges> hostChangesByService(const QList<PlanItem> &items)
{
    std::map<ResourcePath, HostChanges> services;
    for (const PlanItem &item : items) {
        const bool isHost = item.path.kind() == ResourceKind::Host;
        if (!item.isToSend() || (!isHost && item.path.kind() != ResourceKind::Maintenance))
            continue;
        const ResourcePath host = isHost ? item.path : item.path.collection();
        if (isHost ? item.text.isNull() : !item.text.isNull())
            services[host.collection()].leaving << host.name().toByteArray();
        else if (isHost && item.before.text.isNull())
            services[host.collection()].created << host.name().toByteArray();
    }
    return services;
}

} // namespace

ServiceEffects::ServiceEffects(const PlanTarget &target, const QList<PlanItem> &items)
{
    const SortedTable<HostRow> &hosts = target.catalog.hosts();
    for (const auto &[service, changes] : hostChangesByService(items)) {
        const bool isKnown
            = target.catalog.progress().isComplete && target.client.readable(service.text()) == Readable::All;
        bool losesHost = !isKnown && !changes.leaving.isEmpty();
        QStringList staying;
        for (const QByteArray &name : changes.created - changes.leaving)
            staying << QString::fromLatin1(name);
        for (auto row = hosts.lowerBound({service.name(), {}});
             row < hosts.size() && hosts.at(row).service == service.name(); ++row) {
            const HostRow &host = hosts.at(row);
            if (!host.isRead || !host.isAlive || host.isOutOfService)
                continue;
            if (changes.leaving.contains(host.name))
                losesHost = true;
            else
                staying << QString::fromLatin1(host.name);
        }
        if (!losesHost)
            continue;
        const QString name = QString::fromLatin1(service.name());
        if (!staying.isEmpty())
            //: %1: name of a service. %2: names of hosts.
            notes << tr("Hosts that stay in service in %1: %2").arg(name, joinFirst(staying, QStringLiteral(", "), 5));
        else if (isKnown)
            //: %1: name of a service.
            warnings << tr("%1 will have no host left that clients can use.").arg(name);
        else
            //: %1: name of a service.
            warnings << tr("%1 may have no host left. The console does not know all of its hosts.").arg(name);
    }
}

} // namespace nesoi
