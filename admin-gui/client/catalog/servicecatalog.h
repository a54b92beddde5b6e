// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogpart.h"
#include "client/catalog/catalogrows.h"
#include "client/catalog/servicereader.h"

#include <QHash>
#include <QSet>
#include <QTimer>

#include <deque>
#include <memory>
#include <unordered_map>

namespace nesoi
{

struct AttentionReport;
class RequestQueue;
class ServiceSurvey;

/// All services and their hosts, sorted by name. It first reads all names. Then it reads the hosts of each service in
/// the background, beginning with the service that the user looks at. If there are many small services, they share
/// their requests.
///
/// After an event, it reads only this host; after many events, the whole service. If several hosts of a service have
/// `"master": true`, the last heartbeat decides which one clients use. Heartbeats cause no events, so the catalog reads
/// such services every few seconds.
///
/// Threads: one, with Qt's event loop.
class ServiceCatalog : public CatalogPart
{
    Q_OBJECT

public:
    static constexpr size_t maxReads = 4; ///< Maximum number of services that are read at the same time.
    /// Upper limit per service for reading hosts one by one. If there are more, the whole service is read.
    static constexpr qsizetype maxSingleHosts = 8;
    static constexpr qsizetype minBatchedServices = 30; ///< With fewer services on a page, each gets its own request.
    static constexpr qsizetype maxBatchedHosts = 16; ///< A service with more hosts gets its own request.
    static constexpr std::chrono::seconds focusInterval{1};
    static constexpr std::chrono::seconds masterInterval{5};

    explicit ServiceCatalog(ClusterClient &client, QObject *parent = nullptr);
    ~ServiceCatalog() override;

    [[nodiscard]] const SortedTable<ServiceRow> &services() const { return m_services; }
    /// The hosts of a service are consecutive rows.
    [[nodiscard]] const SortedTable<HostRow> &hosts() const { return m_hosts; }

    /// Sets the service that the user looks at. Its hosts are read first, and again every second, because heartbeats
    /// cause no events. Empty: none.
    void setFocus(const QByteArray &service);

    using Reasons = QHash<ResourcePath, QByteArray>; ///< By the path of the host.
    void setOutOfService(Reasons hosts);
    /// Lists the services that have a problem even if they have no host, and follows the hosts that floors hold.
    void setStatus(const AttentionReport &status);

    void reload() override;
    void apply(const ChangeEvent &event) override;
    void clear() override;

private:
    void stopReading();
    void mergeServices(const CollectionPage &page);
    void insertNewServices(const CollectionPage &page);
    void mergeNames(const QByteArray &service, const QList<QByteArray> &names);
    void mergeHosts(ServiceReader &reader, const QByteArray &after, const QByteArray &last, QList<HostRow> hosts);
    bool mergeHost(const QByteArray &service, const QByteArray &host, const ApiResponse &response);
    [[nodiscard]] bool readInBatches(const QByteArray &service);
    void readLater(const QByteArray &service, bool first = false);
    void readNext();
    void readerFinished(const QByteArray &service);
    void checkComplete();
    void readHost(const QByteArray &service, const QByteArray &host);
    void hostRead(const QByteArray &service, const QByteArray &host, const ApiResponse &response);
    void readContestedServices();
    void noteChange(const QByteArray &service, const QByteArray &host);
    void markOutOfService(HostRow &host) const;
    void updateServiceRow(const QByteArray &service, bool isRead);
    /// Returns the first row and the row after the last one.
    [[nodiscard]] std::pair<qsizetype, qsizetype> rangeOf(const QByteArray &service) const;

    ClusterClient &m_client;
    CollectionReader m_reader;
    SortedTable<ServiceRow> m_services;
    SortedTable<HostRow> m_hosts;
    QSet<QByteArray> m_changedMeanwhile; ///< Services with events since the reading of the list began.
    std::deque<QByteArray> m_readQueue;
    QSet<QByteArray> m_queued; ///< The services in m_readQueue.
    QSet<QByteArray> m_justListed; ///< Those of them whose hosts are all known by name.
    std::unordered_map<QByteArray, std::unique_ptr<ServiceReader>> m_readers; ///< Keys are the names of the services.
    /// Hosts that are read one by one after events, by the names of the service and the host.
    std::unordered_map<QByteArray, std::unordered_map<QByteArray, RequestHandle>> m_singleReads;
    std::unique_ptr<ServiceSurvey> m_survey; ///< Exists until the list has been read.
    std::unique_ptr<RequestQueue> m_batches;
    QHash<QByteArray, int> m_troubled; ///< The services that setStatus() follows, with their numbers of held hosts.
    Reasons m_outOfService;
    QByteArray m_focus;
    QTimer m_focusTimer;
    QTimer m_masterTimer;
    bool m_isListed = false;
};

} // namespace nesoi
