// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/catalog.h"

#include "client/catalog/statuswatch.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr auto countsInterval = 100ms;

} // namespace

Catalog::Catalog(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_applications(client)
    , m_services(client)
    , m_hooks(client)
    , m_maintenance(client, m_services)
{
    connect(&client, &ClusterClient::reloadNeeded, this, &Catalog::reload);
    connect(&client, &ClusterClient::changed, this, &Catalog::enqueue);
    connect(&client, &ClusterClient::collectionChanged, this, &Catalog::collectionChanged);
    connect(&client, &ClusterClient::clusterLeft, this, [this] {
        m_pending.clear();
        m_nextPending = 0;
        for (CatalogPart *part : m_parts)
            part->clear();
        updateCounts();
    });
    const StatusWatch &status = StatusWatch::of(client);
    connect(&status, &StatusWatch::changed, this, [this, &status] { m_services.setStatus(status.report()); });
    m_applyTimer.setSingleShot(true);
    connect(&m_applyTimer, &QTimer::timeout, this, &Catalog::applyPending);
    m_countsTimer.setSingleShot(true);
    connect(&m_countsTimer, &QTimer::timeout, this, &Catalog::updateCounts);
    for (CatalogPart *part : m_parts)
        connect(part, &CatalogPart::completed, this, &Catalog::updateCounts);
    const std::initializer_list<const TableSignals *> tables{&applications(), &services(), &hosts(), &hooks()};
    for (const TableSignals *table : tables) {
        connect(table, &TableSignals::inserted, this, &Catalog::updateCountsSoon);
        connect(table, &TableSignals::removed, this, &Catalog::updateCountsSoon);
        connect(table, &TableSignals::changed, this, &Catalog::updateCountsSoon);
    }
}

void Catalog::reload()
{
    m_pending.clear();
    m_nextPending = 0;
    for (CatalogPart *part : m_parts)
        part->reload();
    updateCounts();
}

void Catalog::enqueue(const ChangeEvent &event)
{
    if (m_pending.size() - m_nextPending >= maxPending) {
        reload();
        return;
    }
    m_pending.append(event);
    if (!m_applyTimer.isActive())
        m_applyTimer.start(0);
}

void Catalog::applyPending()
{
    QElapsedTimer timer;
    timer.start();
    while (m_nextPending < m_pending.size()) {
        if (timer.elapsed() >= timeSlice.count()) {
            m_applyTimer.start(timeSlice); // Lets the event loop process other events.
            return;
        }
        const ChangeEvent event = m_pending.at(m_nextPending++);
        apply(event);
    }
    m_pending.clear();
    m_nextPending = 0;
}

void Catalog::apply(const ChangeEvent &event)
{
    switch (event.path.kind()) {
    case ResourcePath::Kind::Application:
        m_applications.apply(event);
        break;
    case ResourcePath::Kind::Host:
        m_services.apply(event);
        break;
    case ResourcePath::Kind::Hook:
        m_hooks.apply(event);
        break;
    case ResourcePath::Kind::Maintenance:
        m_maintenance.apply(event);
        return; // The host has an event of its own.
    default:
        return;
    }
    Q_EMIT changed(event);
}

QStringList Catalog::subjectPaths() const
{
    QStringList paths;
    paths.reserve(applications().size() + services().size());
    for (const ApplicationRow &row : applications().rows())
        paths << u"/app/"_s + QString::fromLatin1(row.name);
    for (const ServiceRow &row : services().rows())
        paths << u"/srv/"_s + QString::fromLatin1(row.name);
    return paths;
}

void Catalog::collectionChanged(const QByteArray &path)
{
    if (path == ResourcePath::applications().text())
        m_applications.reload();
    else if (path == ResourcePath::services().text())
        m_services.reload();
    else if (path == ResourcePath::allMaintenance().text())
        m_maintenance.reload();
    else
        m_hooks.reload();
    updateCounts();
}

void Catalog::updateCountsSoon()
{
    if (!m_countsTimer.isActive())
        m_countsTimer.start(countsInterval);
}

void Catalog::updateCounts()
{
    m_countsTimer.stop();
    CatalogCounts counts{applications().size(), services().size(), hosts().size()};
    for (const ServiceRow &service : services().rows()) {
        counts.expiredHosts += service.expired;
        counts.outOfServiceHosts += service.outOfService;
    }
    counts.hooks = hooks().size();
    const CatalogProgress progress{counts.applications + counts.hosts + counts.hooks,
                                   std::ranges::all_of(m_parts, [](const CatalogPart *p) { return p->isComplete(); })};
    if (std::exchange(m_counts, counts) != counts)
        Q_EMIT countsChanged(m_counts);
    if (std::exchange(m_progress, progress) != progress)
        Q_EMIT progressChanged(m_progress);
}

} // namespace nesoi
