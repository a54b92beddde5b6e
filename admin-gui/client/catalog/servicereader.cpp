// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/servicereader.h"

#include "client/catalog/rowparser.h"
#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <functional>

namespace nesoi
{

namespace
{

bool isHeldMember(const CollectionMember &host)
{
    const QByteArrayView text = host.text;
    return text.contains(host_attribute::held) && isHeldHost(parseJsonOrNull(asStd(text)));
}

} // namespace

ServiceReader::ServiceReader(ClusterClient &client, QByteArray service, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_service(std::move(service))
    , m_reader(client, ResourcePath::services().member(m_service)->text(), 500)
{
    connect(&m_reader, &CollectionReader::pageRead, this, &ServiceReader::processPage);
    connect(&m_reader, &CollectionReader::notFound, this, &ServiceReader::finished);
    connect(&client, &ClusterClient::stateChanged, this, [this] {
        if (!m_client.isOnline())
            Q_EMIT finished();
    });
}

void ServiceReader::start(const QByteArrayList &names)
{
    if (names.isEmpty() || names.size() > CollectionReader::firstLimit) {
        m_reader.start();
        return;
    }
    const ApiRequest request = liveHostsRequest({}, names.size());
    m_liveRequest = m_client.send(request, this, [this, names](const ApiResponse &response) {
        const auto members = response.ok() && !response.hasNext ? parseCollection(response.body) : std::nullopt;
        if (!members || std::ranges::any_of(*members, isHeldMember)
            || !std::ranges::equal(*members, names, std::equal_to<QByteArrayView>(), &CollectionMember::name)) {
            m_reader.start();
            return;
        }
        Q_EMIT hostsRead({}, {}, parseHosts(*members));
        Q_EMIT finished();
    });
}

ApiRequest ServiceReader::liveHostsRequest(const QByteArray &after, qsizetype limit) const
{
    ApiRequest request = ApiRequest::get(*ResourcePath::services().member(m_service),
                                         {{"alive", "true"}, {"limit", QByteArray::number(limit)}});
    if (!after.isEmpty())
        request.query.append({"after", after});
    return request;
}

QList<HostRow> ServiceReader::parseHosts(const QList<CollectionMember> &members) const
{
    QList<HostRow> hosts;
    hosts.reserve(members.size());
    for (const CollectionMember &member : members) {
        auto row = parseHostRow(m_service, member.text);
        if (!row)
            continue;
        // Most hosts of a service use the same versions. One list for all of them saves memory.
        if (!hosts.isEmpty() && hosts.last().uses == row->uses)
            row->uses = hosts.last().uses;
        hosts.append(*std::move(row));
    }
    return hosts;
}

void ServiceReader::processPage(const CollectionPage &page)
{
    m_isAllRead = page.isLast;
    m_pages.push_back({page.after, page.last(), parseHosts(page.members)});
    emitPages();
}

/// Requests live hosts from the beginning of the page, as many as the page has hosts. The response then covers the
/// whole part.
void ServiceReader::requestLiveHosts()
{
    const HostPage &hostPage = m_pages.front();
    const ApiRequest request = liveHostsRequest(hostPage.after, hostPage.hosts.size());
    m_liveRequest = m_client.send(request, this, [this](const ApiResponse &response) {
        const auto members = response.ok() ? parseCollection(response.body) : std::nullopt;
        HostPage first = std::move(m_pages.front());
        m_pages.pop_front();
        if (members) {
            QSet<QByteArrayView> alive;
            QSet<QByteArrayView> held;
            for (const CollectionMember &member : *members)
                (isHeldMember(member) ? held : alive).insert(member.name);
            for (HostRow &host : first.hosts) {
                host.isAlive = host.ttl <= 0 || alive.contains(host.name);
                host.isHeld = held.contains(host.name);
            }
        }
        Q_EMIT hostsRead(first.after, first.last, first.hosts);
        emitPages();
    });
}

void ServiceReader::emitPages()
{
    while (!m_pages.empty() && !m_liveRequest.isActive()) {
        if (std::ranges::any_of(m_pages.front().hosts, [](const HostRow &host) { return host.ttl > 0; })) {
            requestLiveHosts();
            return;
        }
        const HostPage first = std::move(m_pages.front());
        m_pages.pop_front();
        Q_EMIT hostsRead(first.after, first.last, first.hosts);
    }
    if (m_pages.empty() && m_isAllRead)
        Q_EMIT finished();
}

} // namespace nesoi
