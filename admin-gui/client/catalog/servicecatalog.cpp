// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/servicecatalog.h"

#include "client/catalog/attentionreport.h"
#include "client/catalog/rowparser.h"
#include "client/catalog/servicesurvey.h"
#include "client/jobs/requestqueue.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <iterator>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// The service in focus is only read every second if it has at most this many hosts.
constexpr qsizetype maxFollowedHosts = 500;

QList<QByteArray> hostNames(QByteArrayView json)
{
    const QJsonDocument document = QJsonDocument::fromJson(QByteArray::fromRawData(json.data(), json.size()));
    const QJsonArray hosts = document.object().value("hosts"_L1).toArray();
    QList<QByteArray> names;
    for (const auto &name : hosts)
        names.append(name.toString().toLatin1());
    std::ranges::sort(names);
    return names;
}

} // namespace

ServiceCatalog::ServiceCatalog(ClusterClient &client, QObject *parent)
    : CatalogPart(parent)
    , m_client(client)
    , m_reader(client, ResourcePath::services().text(), 250)
{
    connect(&m_reader, &CollectionReader::pageRead, this, &ServiceCatalog::mergeServices);
    connect(&m_reader, &CollectionReader::finished, this, [this] {
        m_changedMeanwhile.clear();
        m_survey.reset();
        m_isListed = true;
        checkComplete();
    });
    m_focusTimer.setInterval(focusInterval);
    connect(&m_focusTimer, &QTimer::timeout, this, [this] {
        const auto [first, end] = rangeOf(m_focus);
        if (end > first && end - first <= maxFollowedHosts)
            readLater(m_focus, true);
    });
    connect(&m_masterTimer, &QTimer::timeout, this, &ServiceCatalog::readContestedServices);
    m_masterTimer.start(masterInterval);
}

ServiceCatalog::~ServiceCatalog() = default;

void ServiceCatalog::setFocus(const QByteArray &service)
{
    if (service == m_focus)
        return;
    m_focus = service;
    if (service.isEmpty()) {
        m_focusTimer.stop();
        return;
    }
    m_focusTimer.start();
    if (m_services.find(service) >= 0)
        readLater(service, true);
}

void ServiceCatalog::setOutOfService(Reasons hosts)
{
    QSet<QByteArray> services;
    for (const Reasons *reasons : {&m_outOfService, &hosts}) {
        for (auto host = reasons->keyBegin(); host != reasons->keyEnd(); ++host)
            services.insert(host->collection().name().toByteArray());
    }
    m_outOfService = std::move(hosts);
    for (const QByteArray &service : std::as_const(services)) {
        const auto [first, end] = rangeOf(service);
        for (qsizetype i = first; i < end; ++i) {
            HostRow host = m_hosts.at(i);
            markOutOfService(host);
            if (m_hosts.at(i).isOutOfService && !host.isOutOfService)
                readLater(service, true); // To find out whether it is alive.
            if (host != m_hosts.at(i))
                m_hosts.set(i, std::move(host));
        }
        updateServiceRow(service, false);
    }
}

void ServiceCatalog::markOutOfService(HostRow &host) const
{
    host.isOutOfService = !m_outOfService.isEmpty() && m_outOfService.contains(host.path());
    host.reason = host.isOutOfService ? m_outOfService.value(host.path()) : QByteArray();
}

void ServiceCatalog::setStatus(const AttentionReport &status)
{
    QHash<QByteArray, int> troubled;
    for (const AttentionEntry &entry : status.entries) {
        const bool matters = entry.isOutage() || entry.type == StatusType::FloorHolding;
        if (const QByteArray service = matters ? entry.service() : QByteArray(); !service.isEmpty())
            troubled[service] += entry.details["held"_L1].toInt();
    }
    const QHash<QByteArray, int> before = std::exchange(m_troubled, troubled);
    QByteArrayList services = before.keys() + troubled.keys();
    std::ranges::sort(services); // Appending rows is faster than inserting them.
    for (const QByteArray &service : std::as_const(services)) {
        if (before.contains(service) != troubled.contains(service))
            updateServiceRow(service, false);
        if (before.value(service) != troubled.value(service))
            readLater(service);
    }
}

void ServiceCatalog::reload()
{
    stopReading();
    m_batches = std::make_unique<RequestQueue>(m_client);
    connect(m_batches.get(), &RequestQueue::finished, this, &ServiceCatalog::checkComplete);
    m_survey = std::make_unique<ServiceSurvey>(m_client);
    connect(m_survey.get(), &ServiceSurvey::finished, &m_reader, &CollectionReader::start);
}

void ServiceCatalog::stopReading()
{
    m_isListed = false;
    m_isComplete = false;
    m_reader.stop();
    m_survey.reset();
    m_batches.reset();
    m_changedMeanwhile.clear();
    m_readQueue.clear();
    m_queued.clear();
    m_justListed.clear();
    m_readers.clear();
    m_singleReads.clear();
}

void ServiceCatalog::clear()
{
    stopReading();
    m_troubled.clear();
    m_services.clear();
    m_hosts.clear();
}

void ServiceCatalog::apply(const ChangeEvent &event)
{
    using Kind = ChangeEvent::Kind;
    const QByteArray service = event.path.collection().name().toByteArray();
    const QByteArray host = event.path.name().toByteArray();
    noteChange(service, host);
    const qsizetype at = m_hosts.find({service, host});
    if (event.kind == Kind::Deleted) {
        if (at >= 0)
            m_hosts.remove(at, at);
        if (auto single = m_singleReads.find(service); single != m_singleReads.end())
            single->second.erase(host);
        updateServiceRow(service, false);
        return;
    }
    HostRow row = at >= 0 ? m_hosts.at(at) : HostRow{.service = service, .name = host};
    row.updatedAt = event.updatedAt;
    row.isAlive = event.kind != Kind::Expired;
    row.isHeld = row.isHeld && !row.isAlive;
    markOutOfService(row);
    m_hosts.put(std::move(row));
    updateServiceRow(service, false);
    if (event.kind != Kind::Expired)
        readHost(service, host);
}

/// Merges a page of services, and schedules reading the hosts of each service on it.
void ServiceCatalog::mergeServices(const CollectionPage &page)
{
    insertNewServices(page);
    QSet<QByteArray> listed;
    for (const CollectionMember &member : page.members) {
        const QByteArray service = member.name.toByteArray();
        listed.insert(service);
        if (!m_changedMeanwhile.contains(service)) {
            mergeNames(service, hostNames(member.text));
            m_justListed.insert(service);
        }
    }
    const qsizetype first = page.after.isEmpty() ? 0 : upperBound(m_services, QByteArrayView(page.after));
    const qsizetype end = page.isLast ? m_services.size() : upperBound(m_services, QByteArrayView(page.last()));
    QList<QByteArray> gone;
    for (qsizetype at = first; at < end; ++at) {
        const QByteArray service = m_services.at(at).name;
        if (!listed.contains(service) && !m_changedMeanwhile.contains(service))
            gone.append(service);
        else if (page.members.size() < minBatchedServices || !readInBatches(service))
            readLater(service);
    }
    for (const QByteArray &service : gone)
        mergeNames(service, {});
}

/// Adds adjacent new services of a page in one step, because each insertion makes views visit all rows.
void ServiceCatalog::insertNewServices(const CollectionPage &page)
{
    QList<ServiceRow> rows;
    for (const CollectionMember &member : page.members) {
        const QByteArray service = member.name.toByteArray();
        if (m_services.find(service) < 0 && !m_changedMeanwhile.contains(service))
            rows.append({.name = service});
    }
    if (rows.isEmpty())
        return;
    const qsizetype at = m_services.lowerBound(rows.first().name);
    if (at == m_services.lowerBound(rows.last().name))
        m_services.replace(at, at, std::move(rows));
}

void ServiceCatalog::mergeNames(const QByteArray &service, const QList<QByteArray> &names)
{
    const auto [first, end] = rangeOf(service);
    QList<HostRow> fresh;
    fresh.reserve(names.size());
    for (const QByteArray &name : names) {
        const qsizetype at = m_hosts.find({service, name});
        fresh.append(at >= 0 ? m_hosts.at(at) : HostRow{.service = service, .name = name});
    }
    m_hosts.replace(first, end, std::move(fresh));
    updateServiceRow(service, false);
}

void ServiceCatalog::mergeHosts(ServiceReader &reader, const QByteArray &after, const QByteArray &last,
                                QList<HostRow> hosts)
{
    const QByteArray &service = reader.service();
    for (HostRow &host : hosts) { // isTrustedMaster depends on all hosts, so only updateServiceRow() changes it.
        const qsizetype at = m_hosts.find(host.key());
        host.isTrustedMaster = at >= 0 && m_hosts.at(at).isTrustedMaster;
        markOutOfService(host);
    }
    const auto [first, end] = rangeOf(service);
    const qsizetype from = after.isEmpty() ? first : upperBound(m_hosts, {service, after});
    const qsizetype to = last.isEmpty() ? end : upperBound(m_hosts, {service, last});
    mergeRows(m_hosts, from, to, std::move(hosts), reader.changedMeanwhile, &HostRow::name);
    updateServiceRow(service, last.isEmpty());
}

/// Reads the hosts of a service together with those of others. Returns false if it needs a request of its own.
bool ServiceCatalog::readInBatches(const QByteArray &service)
{
    const auto [first, end] = rangeOf(service);
    const ServiceSurvey::Alive alive = m_survey->aliveIn(service);
    if (alive == ServiceSurvey::Alive::Unknown || end - first > maxBatchedHosts || !m_justListed.remove(service))
        return false;
    const auto unread = std::make_shared<qsizetype>(end - first);
    for (qsizetype at = first; at < end; ++at) {
        HostRow host = m_hosts.at(at);
        host.isAlive = alive == ServiceSurvey::Alive::All;
        host.isHeld = false;
        m_batches->add(ApiRequest::get(host.path()), [=, this, name = host.name](const ApiResponse &response) {
            if (!mergeHost(service, name, response))
                readLater(service);
            else if (--*unread == 0)
                updateServiceRow(service, false);
        });
        m_hosts.set(at, std::move(host));
    }
    return true;
}

void ServiceCatalog::readLater(const QByteArray &service, bool first)
{
    if (m_queued.contains(service)) {
        if (!first)
            return;
        std::erase(m_readQueue, service);
    }
    m_queued.insert(service);
    if (first)
        m_readQueue.push_front(service);
    else
        m_readQueue.push_back(service);
    readNext();
}

void ServiceCatalog::readNext()
{
    auto next = m_readQueue.begin();
    while (m_client.isOnline() && m_readers.size() < maxReads && next != m_readQueue.end()) {
        if (m_readers.contains(*next)) { // It is being read now. readerFinished() reads it once more.
            ++next;
            continue;
        }
        const QByteArray service = *next;
        next = m_readQueue.erase(next);
        m_queued.remove(service);
        auto reader = std::make_unique<ServiceReader>(m_client, service);
        connect(reader.get(), &ServiceReader::hostsRead, this,
                [this, read = reader.get()](const QByteArray &after, const QByteArray &last,
                                            const QList<HostRow> &hosts) { mergeHosts(*read, after, last, hosts); });
        // Queued, because readerFinished() deletes the reader, which must not happen within its own signal.
        connect(
            reader.get(), &ServiceReader::finished, this, [this, service] { readerFinished(service); },
            Qt::QueuedConnection);
        QByteArrayList names;
        if (m_justListed.remove(service)) {
            for (auto [row, end] = rangeOf(service); row < end; ++row)
                names << m_hosts.at(row).name;
        }
        reader->start(names);
        m_readers.emplace(service, std::move(reader));
    }
}

void ServiceCatalog::readerFinished(const QByteArray &service)
{
    m_readers.erase(service);
    readNext();
    checkComplete();
}

void ServiceCatalog::checkComplete()
{
    if (m_isListed && m_readQueue.empty() && m_readers.empty() && m_batches->isIdle())
        markComplete();
}

void ServiceCatalog::readHost(const QByteArray &service, const QByteArray &host)
{
    auto &requests = m_singleReads[service];
    const bool areMany = std::ssize(requests) >= maxSingleHosts && !requests.contains(host);
    if (areMany || m_queued.contains(service)) {
        readLater(service);
        return;
    }
    requests[host]
        = m_client.send(ApiRequest::get(*ResourcePath::services().member(service)->member(host)), this,
                        [this, service, host](const ApiResponse &response) { hostRead(service, host, response); });
}

void ServiceCatalog::hostRead(const QByteArray &service, const QByteArray &host, const ApiResponse &response)
{
    const auto single = m_singleReads.find(service);
    if (single != m_singleReads.end()) {
        single->second.erase(host);
        if (single->second.empty())
            m_singleReads.erase(single);
    }
    if (mergeHost(service, host, response)) // If an event is newer than this response, it has started another request.
        updateServiceRow(service, false);
}

/// Returns false if the response has no host, or if an event has outdated it.
bool ServiceCatalog::mergeHost(const QByteArray &service, const QByteArray &host, const ApiResponse &response)
{
    const qsizetype at = m_hosts.find({service, host});
    auto row = response.ok() ? parseHostRow(service, response.body) : std::nullopt;
    if (at < 0 || !row || row->updatedAt < m_hosts.at(at).updatedAt)
        return false;
    const HostRow &known = m_hosts.at(at);
    row->isAlive = known.isAlive || row->ttl <= 0;
    row->isHeld = known.isHeld;
    row->isTrustedMaster = known.isTrustedMaster;
    markOutOfService(*row);
    m_hosts.set(at, *std::move(row));
    return true;
}

void ServiceCatalog::readContestedServices()
{
    if (!m_client.isOnline() || !m_readQueue.empty())
        return;
    const HostRow *candidate = nullptr;
    for (const HostRow &host : m_hosts.rows()) {
        if (!host.isMaster)
            continue;
        if (candidate && candidate->service == host.service)
            readLater(host.service);
        candidate = &host;
    }
}

void ServiceCatalog::noteChange(const QByteArray &service, const QByteArray &host)
{
    if (m_survey)
        m_changedMeanwhile.insert(service);
    if (const auto read = m_readers.find(service); read != m_readers.end())
        read->second->changedMeanwhile.insert(host);
}

/// Updates the row of the service after a change of its hosts. isRead: all hosts have been read.
void ServiceCatalog::updateServiceRow(const QByteArray &service, bool isRead)
{
    const auto [first, end] = rangeOf(service);
    const qsizetype at = m_services.find(service);
    if (first == end && !m_troubled.contains(service)) {
        if (at >= 0)
            m_services.remove(at, at);
        return;
    }
    ServiceRow row{.name = service, .hosts = end - first};
    bool areRead = true; // Hosts that were read one by one after events may complete the service, too.
    qsizetype master = -1;
    for (qsizetype i = first; i < end; ++i) {
        const HostRow &host = m_hosts.at(i);
        areRead = areRead && host.isRead;
        row.expired += host.isExpired() ? 1 : 0;
        row.outOfService += host.isOutOfService ? 1 : 0;
        row.updatedAt = std::max(row.updatedAt, host.updatedAt);
        if (host.isMaster && (master < 0 || host.updatedAt > m_hosts.at(master).updatedAt))
            master = i;
    }
    for (qsizetype i = first; i < end; ++i) {
        if (m_hosts.at(i).isTrustedMaster != (i == master)) {
            HostRow host = m_hosts.at(i);
            host.isTrustedMaster = i == master;
            m_hosts.set(i, std::move(host));
        }
    }
    row.isRead = isRead || areRead || (at >= 0 && m_services.at(at).isRead);
    if (master >= 0)
        row.master = m_hosts.at(master).name;
    m_services.put(std::move(row));
}

std::pair<qsizetype, qsizetype> ServiceCatalog::rangeOf(const QByteArray &service) const
{
    const qsizetype first = m_hosts.lowerBound({service, {}});
    const auto end = std::upper_bound(m_hosts.rows().begin() + first, m_hosts.rows().end(), service,
                                      [](const QByteArray &name, const HostRow &row) { return name < row.service; });
    return {first, end - m_hosts.rows().begin()};
}

} // namespace nesoi
