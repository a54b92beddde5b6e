// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "fuzzing.h"
#include "gossip/gossipnode.h"
#include "gossip/wirecodec.h"
#include "store/store.h"

#include <random>

using namespace nesoi;

namespace
{

constexpr qsizetype mtu = 1400;
constexpr qsizetype headSize = 2 + 1 + 1 + 4;

NetworkAddress addressOf(quint8 host)
{
    return *NetworkAddress::fromText("10.0.0." + QByteArray::number(host % 200 + 1) + ":6553");
}

/// Makes most inputs pass the checks of magic, version and cluster, so that the fuzzer need not find those.
QByteArray withHead(QByteArrayView input, WireFormat format)
{
    const QByteArray real = encode({.header = {.sender = {1}}}, clusterHash("nesoi"));
    QByteArray datagram = real.first(headSize) + input.toByteArray();
    if (!input.isEmpty())
        datagram[3] = static_cast<char>(1 + static_cast<quint8>(input.front()) % (format == WireFormat::V2 ? 4 : 5));
    datagram[2] = static_cast<char>(format);
    return datagram;
}

/// A decoded datagram is encoded as the same bytes, unless something in it was skipped.
void roundTrip(QByteArrayView datagram)
{
    const auto message = decode(datagram, clusterHash("nesoi"));
    if (!message)
        return;
    const QByteArray written = encode(*message, clusterHash("nesoi"));
    require(message->header.format != WireFormat::V2 || written == datagram || written.size() < datagram.size(),
            "what is read is written as it was");
    const auto again = decode(written, clusterHash("nesoi"));
    require(again && again->skippedRecords == 0 && encode(*again, clusterHash("nesoi")) == written,
            "what is written is read as it was");
}

void write(Store &store, const std::vector<RecordPointer> &records)
{
    for (const RecordPointer &record : records)
        store.apply(record);
}

/// Every second comparison gets no response.
void compare(GossipNode &node, Store &store, MonotonicMs now)
{
    const Store other;
    for (const OutgoingComparison &comparison : node.takeComparisons()) {
        std::optional<CompareResponse> response;
        if (now % 2 == 0)
            response = respondToComparison(comparison.request, other, mtu, now);
        write(store, node.receiveComparison(comparison.to, std::move(response), now));
        node.written(comparison.to, true, now);
    }
}

void feed(QByteArrayView input)
{
    Store store;
    const NodeId self{42};
    const RecordPointer own(Record::create(*ResourcePath::parse("/app/a"), {1}, self, Record::Kind::Value, "{}\n"));
    store.apply(own);
    std::mt19937_64 random(1);
    GossipSettings settings;
    settings.mtu = mtu;
    GossipNode node({.id = self, .generation = 1, .startedAtMs = 1, .address = addressOf(0), .version = "0"}, settings,
                    store, [&random] { return random(); });

    MonotonicMs now = 0;
    while (!input.isEmpty()) {
        const qsizetype size = std::min<qsizetype>(static_cast<quint8>(input.front()) * 6, input.size());
        const QByteArrayView part = input.first(std::max<qsizetype>(size, 1));
        input = input.sliced(part.size());
        now += static_cast<quint8>(part.back());
        const WireFormat format = part.front() % 2 == 0 ? WireFormat::V2 : WireFormat::V3;
        node.receive(addressOf(static_cast<quint8>(part.back())), withHead(part.sliced(1), format), now, now * 1000);
        write(store, node.takeRecords());
        node.push({&own, 1}, now);
        compare(node, store, now);
        node.tick(now, now * 1000);
        for (const OutgoingDatagram &datagram : node.takeDatagrams()) {
            require(datagram.bytes.size() <= mtu, "no datagram is larger than the mtu");
            require(decode(datagram.bytes, clusterHash("nesoi")).ok(), "what is sent can be read");
        }
        (void)node.takeIdConflict();
        (void)node.members(now);
        (void)node.clusterOffsetUs();
        (void)node.isHandedOver();
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QByteArrayView input(data, static_cast<qsizetype>(size));
    roundTrip(input);
    roundTrip(withHead(input, WireFormat::V2));
    roundTrip(withHead(input, WireFormat::V3));
    feed(input);
    return 0;
}
