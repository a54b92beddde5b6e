// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnszone.h"
#include "fuzzing.h"
#include "resource/serviceendpoint.h"

#include <algorithm>

using namespace nesoi;

namespace
{

QByteArray hostWith(const QByteArray &endpoint)
{
    return "{\n  \"endpoints\": {\n    \"http\": \"" + endpoint + "\"\n  },\n  \"name\": \"x\"\n}\n";
}

/// A zone with some hosts.
struct Zone {
    Zone()
    {
        add("/srv/shop/web1", "http://10.0.0.7:8080/");
        add("/srv/shop/web2", "[fd00::7]:81");
        add("/srv/a.B/x", "udp://10.0.0.7:53");
        add("/srv/db/x", "db.example:1");
        add("/srv/alias/x", "shop.srv.nesoi.internal:1");
        add("/srv/loop/x", "loop.srv.nesoi.internal:1");
    }

    void add(const char *path, const QByteArray &endpoint)
    {
        const RecordPointer host(Record::create(*ResourcePath::fromRecordText(path), HybridTime::fromMicroseconds(1),
                                                NodeId{1}, Record::Kind::Value, hostWith(endpoint)));
        index.committed({.changes = {store.apply(host)}});
    }

    Store store;
    Liveness liveness{
        store, {.cluster = [] { return 0; }, .steady = [] { return 0; }, .upSince = [] { return 0; }}, {}, 0};
    ServiceIndex index{store, liveness};
    DnsZone zone{store, index, "nesoi.internal"};
};

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static Zone zone;
    const QByteArrayView question(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const auto sizeOver = [&](DnsZone::Transport transport) {
        return zone.zone.respond(question, transport, QHostAddress::LocalHost).value().size();
    };
    require(sizeOver(DnsZone::Transport::PublicUdp) <= question.size(),
            "a response to a public address is not longer than its question");
    require(sizeOver(DnsZone::Transport::Udp) <= dns::maxUdp, "a response fits into a datagram");
    require(sizeOver(DnsZone::Transport::Tcp) <= dns::maxTcp, "a response has a length");
    visitEndpoints(hostWith(question.toByteArray()), [](const ServiceEndpoint &endpoint) {
        const QByteArray text = endpoint.scheme + endpoint.host + endpoint.path + endpoint.query;
        require(std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~' && c != '#' && c != '"'; }),
                "the parts of an endpoint have only the characters of a URI");
    });
    return 0;
}
