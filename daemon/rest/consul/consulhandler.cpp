// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/consul/consulhandler.h"

#include "clocks.h"
#include "discovery/consulservice.h"
#include "gossip/gossipservice.h"
#include "gossip/hostaddress.h"
#include "logging.h"
#include "resource/canonicaljson.h"
#include "rest/consul/consulcache.h"
#include "rest/consul/consulcatalog.h"
#include "rest/consul/consulkeys.h"
#include "rest/streams/longpolls.h"
#include "store/hash128.h"

#include <algorithm>
#include <atomic>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

/// Sends a large text in parts. All clients share it, so each counts only with a part in the budget for output.
class SharedTextSource : public BodySource
{
public:
    explicit SharedTextSource(QByteArray text)
        : m_text(std::move(text))
    {
    }

    State read(QByteArray &part) override
    {
        const qsizetype size = std::min(partSize, m_text.size() - m_position);
        part.append(QByteArrayView(m_text).sliced(m_position, size));
        m_position += size;
        return m_position < m_text.size() ? State::More : State::Complete;
    }

private:
    const QByteArray m_text;
    qsizetype m_position = 0;
};

quint64 consulIndexOf(const ConsulQuery &query, const ConsulAnswer &answer)
{
    if (answer.modifyIndex > 0 && query.index == answer.modifyIndex) // Some clients send it as their index.
        return query.index;
    // Spring ignores a change if another prefix has the same index. So equal bodies of two queries get different ones.
    Hash128 hash;
    hash.absorb(query.argument);
    hash.absorb(answer.hash);
    const auto low = quint32(hash.low);
    const bool isKnown = query.index > 0 && nextConsulIndex(query.index, low) == query.index;
    return isKnown ? query.index : nextConsulIndex(std::max(query.index, answer.modifyIndex), low);
}

/// A stale node looks like a server of Consul that has lost contact with the leader.
NodeId consulLeader(const ClusterView &cluster)
{
    return cluster.isStale() ? NodeId() : cluster.leader;
}

Response consulResponse(const ClusterView &cluster, const ConsulQuery &query, const ConsulAnswer &answer)
{
    if (answer.refusal)
        return Response::refusal(*answer.refusal);
    if (answer.status == 400)
        return {answer.status, "application/problem+json", answer.body};
    Response response{.status = answer.status, .source = answer.source};
    if (answer.body.size() > maxWholeConsulBytes)
        response.source = [body = answer.body] { return std::make_unique<SharedTextSource>(body); };
    else
        response.body = answer.body;
    response.addField("X-Consul-Index", QByteArray::number(consulIndexOf(query, answer)));
    response.addField("X-Consul-KnownLeader", consulLeader(cluster) == NodeId() ? "false" : "true");
    response.addField("X-Consul-LastContact",
                      QByteArray::number(cluster.staleSince ? monotonicMilliseconds() - *cluster.staleSince + 1 : 0));
    if (query.isOfRawValue() || answer.status == 404) {
        response.contentType = "text/plain";
        // A value may be HTML or JavaScript. No browser may run it with the rights of this origin.
        response.addField("X-Content-Type-Options", "nosniff");
        response.addField("Content-Security-Policy", "sandbox");
    }
    return response;
}

QByteArray printConsulAgent(const ClusterView &cluster)
{
    const NetworkAddress address = ownAddressIn(cluster);
    QByteArray host = address.toText();
    host.truncate(host.lastIndexOf(':'));
    const QByteArray name = jsonString(cluster.self.toHex());
    return R"({"Config":{"Datacenter":)" + jsonString(consulDatacenter) + R"(,"NodeName":)" + name
        + R"(,"Server":true,"Version":")" NESOI_VERSION R"("},"Member":{"Name":)" + name + R"(,"Addr":)"
        + jsonString(address.isIPv4() ? host : host.sliced(1).chopped(1)) + R"(,"Port":)"
        + QByteArray::number(address.port) + R"(,"Tags":{},"Status":1},"Meta":{}})";
}

/// Returns the body for a query without a scope.
QByteArray printConsulCluster(const ClusterView &cluster, ConsulQuery::Endpoint endpoint)
{
    if (endpoint == ConsulQuery::Endpoint::Agent)
        return printConsulAgent(cluster);
    if (endpoint == ConsulQuery::Endpoint::Datacenters)
        return '[' + jsonString(consulDatacenter) + ']';
    QByteArray leader;
    QByteArrayList peers;
    for (const Member &member : cluster.members) {
        if (member.id == consulLeader(cluster))
            leader = member.address.toText();
        if (member.state != MemberState::Left)
            peers.append(jsonString(member.address.toText()));
    }
    return endpoint == ConsulQuery::Endpoint::Leader ? jsonString(leader) : '[' + peers.join(',') + ']';
}

QByteArray nativeWayToWrite(const QByteArray &path)
{
    if (path.startsWith("/v1/session/"))
        return "it has no sessions and locks. Elect a master with `nesoi run --elect`.";
    if (path.startsWith("/v1/kv/") || path == "/v1/txn")
        return "change a configuration with PUT /app/NAME/config or `nesoi edit`. Instead of ?cas use If-Match, and "
               "instead of a lock `nesoi run --elect`.";
    if (path.contains("/maintenance"))
        return "take a host out of service with PUT /srv/NAME/HOST/maintenance.";
    return "turn off the registration in this client, and register the host with PUT /srv/NAME/HOST or `nesoi run`.";
}

bool isTimeToLogConsulWrite()
{
    static std::atomic<qint64> nextAt{0};
    const qint64 now = monotonicMilliseconds();
    qint64 due = nextAt.load();
    return now >= due && nextAt.compare_exchange_strong(due, now + 60'000);
}

ConsulAnswer cachedConsulKeys(const NodeContext &node, const ConsulQuery &query, const TokenPointer &access)
{
    const ResourcePath &scope = *query.scope;
    const bool isRestricted = access && !scope.isRecord() && !access->rules.allowsAllBelow(scope.text(), Right::Read);
    const QByteArray key = query.cacheKey(isRestricted ? access.get() : nullptr);
    ConsulCache::Entry entry = node.consul->find(key);
    QByteArray state
        = scope.isRecord() ? QByteArray::number(node.store.changesOf(scope)) : node.store.membersTag(scope);
    if (entry.state != state) {
        entry = {std::move(state), readConsulKeys(node.store, node.memory, query, access)};
        if (!entry.answer.refusal)
            node.consul->insert(key, entry);
    }
    return entry.answer;
}

} // namespace

std::optional<Response> evaluateConsulQuery(const NodeContext &node, const ConsulQuery &query,
                                            const TokenPointer &access)
{
    const std::optional<ConsulAnswer> answer = query.endpoint == ConsulQuery::Endpoint::Keys
        ? cachedConsulKeys(node, query, access)
        : readConsulCatalog(*node.consul, node.memory, query, access);
    return answer ? std::optional(consulResponse(*node.gossip.view(), query, *answer)) : std::nullopt;
}

std::optional<Response> getConsul(const ApiCall &call)
{
    const auto &query = *call.consulQuery;
    if (!query)
        return Response::of(query.error());
    if (!query->scope) {
        const auto cluster = call.node.gossip.view();
        const ConsulAnswer answer = consulAnswerOf(printConsulCluster(*cluster, query->endpoint));
        return consulResponse(*cluster, *query, finishConsulAnswer(*query, answer));
    }
    if (auto response = query->index == 0 ? evaluateConsulQuery(call.node, *query, call.access) : std::nullopt)
        return response;
    Read read{.path = *query->scope, .access = call.access};
    read.consul = std::make_shared<const ConsulQuery>(*query);
    auto response = call.worker.longPolls.begin(call.request.token, std::move(read), LongPolls::Clock::now());
    call.handling.isLongPoll = !response;
    return response;
}

std::optional<Response> refuseConsulWrite(const ApiCall &call)
{
    const QByteArray advice
        = "Nesoi supports only the read requests of Consul's API: " + nativeWayToWrite(call.target.path);
    // Some clients ignore the status, so the log is the only place that tells why their service is not listed.
    if (isTimeToLogConsulWrite())
        qCWarning(lcHttp, "Refused a write to %s from %s. %s This is logged at most once a minute.",
                  call.target.path.left(128).constData(), call.request.client.constData(), advice.constData());
    return Response::of({400, "consul-read-only", advice});
}

} // namespace nesoi
