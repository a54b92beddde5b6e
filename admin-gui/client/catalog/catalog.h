// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/applicationcatalog.h"
#include "client/catalog/hookcatalog.h"
#include "client/catalog/maintenancecatalog.h"
#include "client/catalog/servicecatalog.h"

#include <QList>
#include <QObject>
#include <QTimer>

#include <array>

namespace nesoi
{

/// How much of the catalog has been read.
struct CatalogProgress {
    qsizetype resources = 0; ///< Number of known applications, hosts and web-hooks.
    bool isComplete = false; ///< All resources have been read.

    bool operator==(const CatalogProgress &) const = default;
};

/// Numbers for the overview page.
struct CatalogCounts {
    qsizetype applications = 0;
    qsizetype services = 0;
    qsizetype hosts = 0;
    qsizetype expiredHosts = 0;
    qsizetype hooks = 0;
    qsizetype outOfServiceHosts = 0; ///< A review updates its warnings when this changes.

    bool operator==(const CatalogCounts &) const = default;
};

/// All resources of the cluster: names, times and what lists show. It reads them once and then follows events. It holds
/// no documents, so 100,000 resources need only a few tens of megabytes.
///
/// It processes events and pages in small portions. So it never blocks the event loop for more than a few milliseconds.
/// While the client is offline, the catalog keeps the last known data; ClusterClient::lastContact() returns its age.
/// After a reconnect it reads everything again, but reports only what has changed.
///
/// Threads: one, with Qt's event loop.
class Catalog : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::milliseconds timeSlice{4}; ///< Maximum time to process events without a pause.
    /// Maximum number of waiting events. If there are more, the catalog reads everything again instead.
    static constexpr qsizetype maxPending = 20'000;

    explicit Catalog(ClusterClient &client, QObject *parent = nullptr); ///< client: must outlive the catalog.

    [[nodiscard]] const SortedTable<ApplicationRow> &applications() const { return m_applications.table(); }
    [[nodiscard]] const SortedTable<ServiceRow> &services() const { return m_services.services(); }
    [[nodiscard]] const SortedTable<HostRow> &hosts() const { return m_services.hosts(); }
    [[nodiscard]] const SortedTable<HookRow> &hooks() const { return m_hooks.table(); }

    /// Compat(0.1.0): returns whether the node can take hosts out of service.
    [[nodiscard]] bool knowsMaintenance() const { return m_maintenance.isSupported(); }

    /// Returns the paths of all applications and services, such as "/app/shop".
    [[nodiscard]] QStringList subjectPaths() const;

    void setFocus(const QByteArray &service) { m_services.setFocus(service); } ///< See ServiceCatalog::setFocus().
    /// follow: true while web-hooks are shown. See HookCatalog.
    void followHooks(bool follow) { m_hooks.setFollowed(follow); }

    [[nodiscard]] const CatalogProgress &progress() const { return m_progress; }
    [[nodiscard]] const CatalogCounts &counts() const { return m_counts; }

Q_SIGNALS:
    /// Emitted at most ten times a second, and when complete.
    void progressChanged(const nesoi::CatalogProgress &progress);
    void countsChanged(const nesoi::CatalogCounts &counts); ///< Emitted at most ten times a second.
    void changed(const nesoi::ChangeEvent &event); ///< Emitted after the catalog has processed the event.

private:
    void reload();
    void enqueue(const ChangeEvent &event);
    void applyPending();
    void apply(const ChangeEvent &event);
    void collectionChanged(const QByteArray &path);
    void updateCountsSoon();
    void updateCounts();

    ApplicationCatalog m_applications;
    ServiceCatalog m_services;
    HookCatalog m_hooks;
    MaintenanceCatalog m_maintenance;
    const std::array<CatalogPart *, 4> m_parts{&m_maintenance, &m_applications, &m_services, &m_hooks};
    QList<ChangeEvent> m_pending;
    qsizetype m_nextPending = 0;
    QTimer m_applyTimer;
    QTimer m_countsTimer;
    CatalogProgress m_progress;
    CatalogCounts m_counts;
};

} // namespace nesoi
