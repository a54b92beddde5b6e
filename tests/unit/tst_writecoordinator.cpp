// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/mergepatch.h"
#include "writes/writecoordinator.h"

#include <QTest>

#include <deque>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace tst_writecoordinator
{

using namespace nesoi;

namespace
{

constexpr qint64 someTime = 1'782'000'000'000'000;
constexpr quint64 cluster = 7;

const ResourcePath &shop()
{
    static const ResourcePath path = *ResourcePath::fromRecordText("/app/shop");
    return path;
}

WriteRequest put(const QByteArray &config, const QByteArray &ifMatch = {}, int copies = 0)
{
    WriteRequest request{.document = *parseDocument(shop(), "{\"name\": \"shop\", \"config\": \"" + config + "\"}", {}),
                         .copies = copies};
    if (!ifMatch.isEmpty())
        request.precondition.ifMatch = EntityTagList::parse(ifMatch);
    return request;
}

/// Returns a patch that sets a member to its own name, unless the application has the member `locked`.
WriteRequest patch(const QByteArray &member)
{
    const auto derive = [member](const RecordPointer &base) -> Result<Document, Problem> {
        if (!base || base->body().contains("locked"))
            return Problem{base ? 422 : 404, "refused", "No."};
        return patchDocument(shop(), base->body(), "{\"" + member + "\": \"" + member + "\"}", {});
    };
    return {.document = {shop(), {}},
            .derivation = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{{}, derive}),
            .buildsOnLatest = true};
}

WritePeer peerOf(int number)
{
    return {.id = {quint64(number) + 1}, .startedAtMs = 1, .address = {.port = quint16(number)}};
}

/// A member with the real Store, Batch and WriteCoordinator. The test decides when its disk works.
struct Node {
    Node(quint16 number, const MonotonicMs &clock)
        : now(clock)
        , roster{.self = peerOf(number), .majority = 2}
        , coordinator({.cluster = cluster,
                       .mtu = 1400,
                       .firstNumber = quint64(number) << 32,
                       .now = [this] { return now; },
                       .clusterTime = [this] { return time(); },
                       .measureClocks = [this] { ++measurements; },
                       .roster = [this]() -> const WriteRoster & { return roster; },
                       .addToBatch
                       = [this](Batch::Job job,
                                WriteEnvironment::Done done) { jobs.emplace_back(std::move(job), std::move(done)); },
                       .post = [this](std::function<void()> task) { tasks.push_back(std::move(task)); },
                       .storageProblem =
                           [] {
                               return Problem{503, "storage", "Full."};
                           },
                       .push = [](const RecordPointer &) {},
                       .keepInHistory = [this](const RecordPointer &record) { history.push_back(record); }})
    {
    }

    void commit()
    {
        while (!jobs.empty()) {
            Batch batch({.store = store,
                         .clock = hybridClock,
                         .now = time(),
                         .author = roster.self.id,
                         .maxStorage = std::numeric_limits<qint64>::max(),
                         .owed = owed});
            const auto taken = std::exchange(jobs, {});
            for (const auto &[job, done] : taken)
                job(batch);
            for (const auto &task : std::exchange(tasks, {}))
                task();
            const bool isOnDisk = !isDiskFull || batch.isEmpty();
            owed = isOnDisk ? std::vector<RecordPointer>() : batch.promised();
            for (Record *record : batch.records()) {
                if (isOnDisk)
                    store.apply(RecordPointer(record));
            }
            for (const auto &[job, done] : taken)
                done(isOnDisk);
        }
    }

    using Outcome = std::shared_ptr<std::optional<WriteOutcome>>;
    Outcome write(WriteRequest &&request)
    {
        auto outcome = std::make_shared<std::optional<WriteOutcome>>();
        coordinator.write(std::move(request), [outcome](WriteOutcome &&result) { *outcome = std::move(result); });
        return outcome;
    }
    [[nodiscard]] qint64 time() const { return someTime + (now - lag) * 1000; }
    [[nodiscard]] QByteArray tag() const { return entityTag(*store.find(shop())); }
    [[nodiscard]] bool has(const QByteArray &config) const
    {
        const RecordPointer record = store.find(shop());
        return record && record->body().contains('"' + config + '"');
    }

    const MonotonicMs &now;
    Store store;
    HybridClock hybridClock;
    WriteRoster roster;
    WriteCoordinator coordinator;
    std::vector<std::pair<Batch::Job, WriteEnvironment::Done>> jobs;
    std::vector<std::function<void()>> tasks;
    std::vector<RecordPointer> owed;
    std::vector<RecordPointer> history;
    bool isDiskFull = false;
    bool isDeaf = false;
    bool isMute = false;
    MonotonicMs lag = 0; ///< Of its time.
    int measurements = 0;
};

/// Three nodes without gossip, which all have /app/shop. The first one leads.
struct Trio {
    Trio()
    {
        for (quint16 number = 0; number < 3; ++number) {
            WriteRoster &roster = nodes.emplace_back(number, now).roster;
            roster.peers = {peerOf((number + 1) % 3), peerOf((number + 2) % 3)};
            roster.relays = roster.peers;
            if (number == 0)
                roster.decidesHere = DecidedBy::Leader;
            else
                roster.leader = peerOf(0);
        }
        nodes[0].write(put("first", {}, 3));
        run();
        first = nodes[0].tag();
    }

    void run(MonotonicMs time = 10)
    {
        for (const MonotonicMs end = now + time; now < end; ++now) {
            for (Node &node : nodes) {
                node.coordinator.tick();
                node.commit();
                deliver(node);
            }
        }
    }

    void deliver(Node &node)
    {
        const OutgoingWrites outgoing = node.coordinator.takeOutgoing();
        for (const OutgoingDatagram &datagram : outgoing.datagrams) {
            QVERIFY(datagram.bytes.size() <= 1400);
            ++datagrams;
            const Link link = std::minmax(node.roster.self.address.port, datagram.to.port);
            if (Node &to = nodes[datagram.to.port]; !node.isMute && !to.isDeaf && !withoutUdp.contains(link))
                to.coordinator.receive(node.roster.self.address, datagram.bytes);
        }
        for (const OutgoingWriteRequest &request : outgoing.requests) {
            ++requests;
            const Link link = std::minmax(node.roster.self.address.port, request.to.port);
            if (refusingTcp.contains(link))
                request.ended({});
            else if (!withoutTcp.contains(link))
                nodes[request.to.port].coordinator.respond(
                    request.bytes, [request](const auto &response) { request.ended(response.value()); });
        }
    }

    MonotonicMs now = 0;
    std::deque<Node> nodes;
    QByteArray first; ///< The tag that all have at first.
    int requests = 0; ///< Over TCP.
    int datagrams = 0;
    using Link = std::pair<int, int>; ///< The lower number comes first.
    std::set<Link> withoutUdp;
    std::set<Link> withoutTcp; ///< Requests hang.
    std::set<Link> refusingTcp;
};

/// Returns the status and who has decided, such as "412 leader".
QByteArray resultOf(const Node::Outcome &outcome)
{
    if (!*outcome)
        return "waits";
    const WriteOutcome &result = **outcome;
    const QByteArray decider = result.decidedBy == DecidedBy::Leader ? " leader" : " node";
    return QByteArray::number(result.problem ? result.problem->status : 200)
        + (result.decidedBy == DecidedBy::None ? QByteArray() : decider);
}

} // namespace

class TestWriteCoordinator : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oneOfTwoWins_data()
    {
        QTest::addColumn<QByteArray>("winner");
        QTest::addColumn<QByteArray>("loser");
        QTest::addColumn<int>("requests");
        QTest::newRow("small") << QByteArray("a") << QByteArray("b") << 0;
        QTest::newRow("large answer") << QByteArray(5000, 'a') << QByteArray("b") << 2;
        QTest::newRow("large call") << QByteArray("a") << QByteArray(5000, 'b') << 1;
    }
    void oneOfTwoWins()
    {
        QFETCH(const QByteArray, winner);
        QFETCH(const QByteArray, loser);
        QFETCH(const int, requests);
        Trio trio;
        const auto won = trio.nodes[1].write(put(winner, trio.first));
        const auto lost = trio.nodes[2].write(put(loser, trio.first));
        trio.run();
        QCOMPARE(resultOf(won), "200 leader");
        QCOMPARE(resultOf(lost), "412 leader");
        for (const Node &node : trio.nodes)
            QVERIFY(node.has(winner));
        QCOMPARE(trio.requests, requests);
    }

    void aNodeAcceptsATagThatOnlyTheLeaderHas()
    {
        Trio trio;
        trio.nodes[0].write(put("second"));
        trio.run();
        const auto outcome = trio.nodes[1].write(put("third", trio.nodes[0].tag()));
        trio.run();
        QCOMPARE(resultOf(outcome), "200 leader");
    }

    void aRepeatedCallIsConfirmedAfterTheRecordWasReplaced()
    {
        Trio trio;
        trio.nodes[0].isMute = true;
        const auto outcome = trio.nodes[1].write(put("second", trio.first));
        trio.run();
        QVERIFY(trio.nodes[0].has("second"));
        QVERIFY(trio.nodes[1].has("first"));
        trio.nodes[0].write(put("third"));
        trio.run();
        trio.nodes[0].isMute = false;
        trio.run(100);
        QCOMPARE(resultOf(outcome), "200 leader");
    }

    void aRestartedLeaderDoesNotAnswerAnEarlierCall()
    {
        Trio trio;
        trio.nodes[0].write(put("second"));
        ++trio.nodes[0].roster.self.startedAtMs;
        const auto outcome = trio.nodes[1].write(put("third", trio.first));
        trio.run(1010);
        QCOMPARE(resultOf(outcome), "200 node");
    }

    void withoutALeaderTheWritesOfOneNodeStillSeeEachOther()
    {
        Trio trio;
        trio.nodes[0].isDeaf = true;
        const auto won = trio.nodes[1].write(put("a", trio.first));
        const auto lost = trio.nodes[1].write(put("b", trio.first));
        trio.run(990);
        QCOMPARE(resultOf(won), "waits");
        trio.run(20);
        QCOMPARE(resultOf(won), "200 node");
        QCOMPARE(resultOf(lost), "412 node");
        QVERIFY(trio.nodes[1].has("a"));
    }

    void aNewLeaderStoresItsOwnDraftFirst()
    {
        Trio trio;
        trio.nodes[0].isDeaf = true;
        const auto own = trio.nodes[1].write(put("a", trio.first));
        trio.run();
        trio.nodes[2].roster.leader = peerOf(1);
        const auto other = trio.nodes[2].write(put("b", trio.first));
        trio.run(100);
        QCOMPARE(resultOf(other), "waits");
        trio.nodes[1].roster = {.self = peerOf(1), .peers = {peerOf(2)}, .decidesHere = DecidedBy::Leader};
        trio.run(300);
        QCOMPARE(resultOf(own), "200 node");
        QCOMPARE(resultOf(other), "412 leader");
    }

    void theLastAnswerOfALeaderThatHasLeftCounts()
    {
        Trio trio;
        trio.nodes[0].write(put("second"));
        trio.nodes[0].isMute = true;
        const auto outcome = trio.nodes[1].write(put("a", trio.first));
        trio.run();
        trio.nodes[1].roster = {.self = peerOf(1), .peers = {peerOf(2)}};
        trio.run();
        trio.nodes[0].isMute = false;
        trio.run(100);
        QCOMPARE(resultOf(outcome), "waits"); // With the later version, for the next leader.
        QVERIFY(trio.nodes[1].has("first"));
        trio.nodes[1].roster.decidesHere = DecidedBy::Leader;
        trio.run();
        QCOMPARE(resultOf(outcome), "412 leader");
    }

    void aLongQueueIsNoReasonToDecideAlone()
    {
        Trio trio;
        Node::Outcome last;
        for (int i = 0; i < 2000; ++i)
            last = trio.nodes[1].write(put("a", trio.first));
        trio.run(1100);
        QCOMPARE(resultOf(last), "waits");
        trio.run(5000);
        QCOMPARE(resultOf(last), "412 leader");
    }

    void aWriteWaitsForTheElection()
    {
        Trio trio;
        trio.nodes[1].roster.leader.reset();
        const auto outcome = trio.nodes[1].write(put("a", trio.first));
        trio.run(500);
        trio.nodes[1].roster.leader = peerOf(0);
        trio.run();
        QCOMPARE(resultOf(outcome), "200 leader");
    }

    void aHeartbeatWaitsLess()
    {
        Trio trio;
        trio.nodes[0].isDeaf = true;
        WriteRequest request = put("a", trio.first);
        request.isHeartbeat = true;
        const auto outcome = trio.nodes[1].write(std::move(request));
        trio.run(310);
        QCOMPARE(resultOf(outcome), "200 node");
    }

    void aDraftThatIsOutdatedMeanwhileIsKeptInTheHistory()
    {
        Trio trio;
        trio.nodes[0].isDeaf = true;
        const auto outcome = trio.nodes[1].write(put("a", trio.first));
        trio.run();
        trio.nodes[1].write(put("b"));
        trio.run(1000);
        QCOMPARE(resultOf(outcome), "200 node");
        QVERIFY(trio.nodes[1].has("b"));
        QCOMPARE(trio.nodes[1].history, std::vector{(*outcome)->record});
    }

    void anyVersionIsNotOvertakenForEver()
    {
        Trio trio;
        const auto outcome = trio.nodes[1].write(put("a", "*"));
        for (int i = 0; i < 50; ++i) {
            trio.nodes[0].write(put("b"));
            trio.run(1);
        }
        QCOMPARE(resultOf(outcome), "200 node");
    }

    void aBusyLeaderStarvesNoPatch_data()
    {
        QTest::addColumn<int>("size");
        QTest::newRow("datagrams") << 1;
        QTest::newRow("TCP") << 3000;
    }
    void aBusyLeaderStarvesNoPatch()
    {
        QFETCH(const int, size);
        Trio trio;
        trio.nodes[0].write(put(QByteArray(size, 'x')));
        std::vector<Node::Outcome> outcomes{trio.nodes[1].write(patch("a")), trio.nodes[2].write(patch("b"))};
        for (int i = 0; i < 20; ++i) {
            outcomes.push_back(trio.nodes[0].write(patch(QByteArray::number(i))));
            trio.run(1);
        }
        for (const Node::Outcome &outcome : outcomes)
            QCOMPARE(resultOf(outcome), "200 leader");
        QVERIFY(trio.nodes[0].has("a") && trio.nodes[0].has("b"));
        for (int i = 0; i < 20; ++i)
            QVERIFY(trio.nodes[0].has(QByteArray::number(i)));
        QVERIFY(!trio.nodes[0].coordinator.needsTick());
    }

    void aPatchThatFailsHereIsTriedWithTheLeadersVersion()
    {
        Trio trio;
        trio.nodes[0].write({.operation = WriteRequest::Operation::Delete, .document = {shop(), {}}, .copies = 3});
        trio.run();
        const auto missing = trio.nodes[1].write(patch("a"));
        trio.run();
        QCOMPARE(resultOf(missing), "404 leader");

        trio.nodes[0].write(put("locked", {}, 3));
        trio.run();
        const auto refused = trio.nodes[1].write(patch("a"));
        trio.run();
        QCOMPARE(resultOf(refused), "422 leader");

        trio.nodes[0].write(put("open"));
        const auto accepted = trio.nodes[1].write(patch("a"));
        trio.run();
        QCOMPARE(resultOf(accepted), "200 leader");
        QVERIFY(trio.nodes[0].has("open") && trio.nodes[0].has("a"));
    }

    void aPatchThatFailsWithTheLeadersVersionEndsItsTurn()
    {
        Trio trio;
        trio.nodes[0].write(put("locked"));
        const auto outcome = trio.nodes[1].write(patch("a"));
        trio.run();
        QCOMPARE(resultOf(outcome), "422 leader");
        QVERIFY(!trio.nodes[0].coordinator.hasTurns());
    }

    void aWriteThatWaitsForItsTurnIsNotDecidedAlone_data() { aBusyLeaderStarvesNoPatch_data(); }
    void aWriteThatWaitsForItsTurnIsNotDecidedAlone()
    {
        QFETCH(const int, size);
        Trio trio;
        trio.nodes[0].write(put("second"));
        trio.nodes[1].isDeaf = true; // It repeats its call, and so keeps the turn.
        trio.nodes[1].write(patch("a"));
        trio.run();
        const auto outcome = trio.nodes[2].write(put(QByteArray(size, 'b'), "*"));
        trio.run(2000);
        QCOMPARE(resultOf(outcome), "waits");
        trio.nodes[1].isMute = true;
        trio.run(WriteTurns::duration + 10);
        QCOMPARE(resultOf(outcome), "200 leader");
    }

    void aCallerThatHasFallenSilentGetsNoTurn()
    {
        Trio trio;
        trio.nodes[0].write(put("second"));
        trio.nodes[1].isDeaf = true; // It repeats its call, and so keeps the turn.
        trio.nodes[1].write(patch("a"));
        trio.nodes[2].write(patch("b"));
        trio.run();
        trio.nodes[2].isMute = true;
        const auto outcome = trio.nodes[0].write(patch("c"));
        trio.run(1000);
        QCOMPARE(resultOf(outcome), "waits");
        trio.nodes[1].isMute = true;
        trio.run(WriteTurns::duration + 10);
        QCOMPARE(resultOf(outcome), "200 leader");
    }

    void patchesDoNotWaitOneAfterTheOtherForALeaderWithAFullDisk()
    {
        Trio trio;
        trio.nodes[0].isDiskFull = true;
        trio.nodes[0].write(put("second", {}, 3)); // Afterwards the leader knows that its disk fails.
        trio.run();
        const auto first = trio.nodes[1].write(patch("a"));
        const auto second = trio.nodes[2].write(patch("b"));
        trio.run(3100);
        QCOMPARE(resultOf(first), "200 node");
        QCOMPARE(resultOf(second), "200 node");
    }

    void withoutALeaderAPatchIsDecidedAlone()
    {
        Trio trio;
        trio.nodes[0].isDeaf = true;
        const auto outcome = trio.nodes[1].write(patch("a"));
        trio.run(3100);
        QCOMPARE(resultOf(outcome), "200 node");
        QVERIFY(trio.nodes[1].has("a"));
    }

    void aDraftSharesNoVersionAfterARecordFromTheFuture()
    {
        Trio trio;
        Node &node = trio.nodes[1];
        const RecordPointer current = node.store.find(shop());
        node.store.apply(RecordPointer(Record::create(shop(), HybridTime::fromMicroseconds(2 * someTime), {9},
                                                      Record::Kind::Value, current->body())));
        const auto drafted = node.write(put("a", node.tag()));
        const auto other = node.write(put("b"));
        trio.run();
        QCOMPARE(resultOf(drafted), "200 leader");
        QVERIFY((*drafted)->record->version() != (*other)->record->version());
    }

    void aFullDiskAfterTheVerdictIsNo503()
    {
        Trio trio;
        trio.nodes[1].isDiskFull = true;
        const auto outcome = trio.nodes[1].write(put("a", trio.first));
        trio.run();
        QVERIFY(trio.nodes[0].has("a"));
        QCOMPARE(resultOf(outcome), "500");
    }

    void aVerdictHoldsAlthoughTheLeadersDiskHasRefusedIt()
    {
        Trio trio;
        trio.nodes[0].isDiskFull = true;
        const auto won = trio.nodes[1].write(put("a", trio.first));
        trio.run();
        QCOMPARE(resultOf(won), "200 leader");
        QVERIFY(trio.nodes[0].has("first"));
        trio.nodes[0].isDiskFull = false;
        const auto lost = trio.nodes[0].write(put("b", trio.first));
        trio.run();
        QCOMPARE(resultOf(lost), "412 leader");
    }

    void aFullDiskIsA503OnlyIfNoMemberWasAsked()
    {
        Trio trio;
        trio.nodes[0].isDiskFull = true;
        const auto first = trio.nodes[0].write(put("a", {}, 2));
        trio.run();
        const auto second = trio.nodes[0].write(put("b", {}, 2));
        trio.run();
        QCOMPARE(resultOf(first), "500");
        QCOMPARE(resultOf(second), "503");
        trio.nodes[0].isDiskFull = false;
        trio.nodes[0].write(put("c", trio.first));
        trio.run();
        QVERIFY(trio.nodes[0].has("a"));
    }

    void aConditionalWriteWaitsForCopies()
    {
        Trio trio;
        trio.nodes[2].isDeaf = true;
        const auto two = trio.nodes[1].write(put("a", trio.first, 2));
        trio.run();
        QCOMPARE(resultOf(two), "200 leader");
        QCOMPARE((*two)->copies, 2);
        const auto three = trio.nodes[1].write(put("b", trio.nodes[1].tag(), 3));
        trio.run(5000);
        QCOMPARE(resultOf(three), "500 leader");
        QCOMPARE((*three)->copies, 2);
    }

    void aFullDiskIsNoCopy()
    {
        Trio trio;
        trio.nodes[1].isDiskFull = true;
        const auto outcome = trio.nodes[0].write(put("a", {}, 3));
        trio.run(4000);
        QCOMPARE(resultOf(outcome), "waits");
        trio.nodes[1].isDiskFull = false;
        trio.run(300);
        QCOMPARE(resultOf(outcome), "200");
        QCOMPARE((*outcome)->copies, 3);
    }

    void callsGoAroundABrokenLink_data()
    {
        QTest::addColumn<int>("size");
        for (const int size : {1, 1200, 1230, 1260, 1290, 5000}) // Some fit into a datagram only without a route.
            QTest::addRow("%d bytes", size) << size;
    }
    void callsGoAroundABrokenLink()
    {
        QFETCH(const int, size);
        Trio trio;
        trio.withoutUdp = trio.withoutTcp = {{0, 2}};
        const auto won = trio.nodes[2].write(put(QByteArray(size, 'a'), trio.first, 3));
        trio.run(100);
        QCOMPARE(resultOf(won), "200 leader");
        trio.nodes[0].write(put(QByteArray(size, 'b')));
        const auto lost = trio.nodes[2].write(put("c", trio.nodes[2].tag()));
        trio.run(20);
        QCOMPARE(resultOf(lost), "412 leader");
        QVERIFY(trio.nodes[2].has(QByteArray(size, 'b')));
    }

    void largeCallsGoAroundALinkWithoutTcp()
    {
        for (const auto links : {&Trio::withoutTcp, &Trio::refusingTcp}) {
            Trio trio;
            trio.*links = {{0, 2}};
            const auto outcome = trio.nodes[2].write(put(QByteArray(5000, 'a'), trio.first));
            trio.run(400);
            QCOMPARE(resultOf(outcome), "200 leader");
        }
    }

    void aDetourEndsWithItsReasonAndCostsNothingAfterwards()
    {
        Trio trio;
        trio.withoutUdp = {{0, 2}};
        trio.nodes[2].write(patch("a"));
        trio.run(100);
        trio.withoutUdp.clear();
        trio.datagrams = 0;
        trio.run(2000);
        QCOMPARE(trio.datagrams, 0);
        trio.nodes[2].write(patch("b"));
        trio.run(100);
        trio.datagrams = 0;
        const auto outcome = trio.nodes[2].write(patch("c"));
        trio.run(100);
        QCOMPARE(resultOf(outcome), "200 leader");
        QCOMPARE(trio.datagrams, 2);
    }

    void anOldMemberIsNoDetour()
    {
        Trio trio;
        trio.withoutUdp = {{0, 2}};
        trio.nodes[2].roster.relays = {peerOf(0)};
        const auto outcome = trio.nodes[2].write(put("a", trio.first));
        trio.run(1010);
        QCOMPARE(resultOf(outcome), "200 node");
    }

    void copiesDoNotCountAfterAJumpOfTheTime()
    {
        Trio trio;
        trio.now += 20'000;
        trio.nodes[1].lag = 20'000;
        const auto outcome = trio.nodes[1].write(put("a", {}, 2));
        trio.run(100);
        QCOMPARE(resultOf(outcome), "waits");
        QVERIFY(trio.nodes[1].measurements > 0);
        trio.nodes[1].lag = 0;
        const auto repeated = trio.nodes[1].write(put("a", {}, 2));
        trio.run();
        QCOMPARE(resultOf(outcome), "500");
        QVERIFY((*outcome)->problem->detail.contains("repeat the write"));
        QCOMPARE(resultOf(repeated), "200");
    }

    void aWrongTimeOfAnotherMemberOnlyDelaysCopies()
    {
        Trio trio;
        trio.nodes[2].lag = -20'000;
        const auto outcome = trio.nodes[1].write(put("a", {}, 3));
        trio.run(1010);
        QCOMPARE(resultOf(outcome), "200");
    }

    void aDamagedDetourIsRefused()
    {
        const auto isValid = [](const NodeRoute &route, size_t wantedRelays = 1) {
            const DetourMessage seek{.kind = DetourMessage::Kind::Seek, .route = route, .wantedRelays = wantedRelays};
            return decodeDetourMessage(encode(seek, cluster), cluster).has_value();
        };
        QVERIFY(isValid({{1}, {2}, {3}, {4}, {5}}));
        QVERIFY(!isValid({{1}, {2}, {3}, {4}, {5}, {6}}));
        QVERIFY(!isValid({NodeId{1}}));
        QVERIFY(!isValid({{1}, {2}, {1}}));
        QVERIFY(!isValid({{1}, {2}, {3}}, 4));
        const QByteArray whole = encode(DetourMessage{.route = {{1}, {2}, {3}}}, cluster);
        QVERIFY(!decodeDetourMessage(whole, cluster + 1));
        QVERIFY(!decodeWriteMessage(whole, cluster));
        for (qsizetype size = 0; size < whole.size(); ++size)
            QVERIFY(!decodeDetourMessage(whole.first(size), cluster));
    }

    void copiesAreParsedStrictly()
    {
        QCOMPARE(Copies::parse("majority"), Copies{0});
        QCOMPARE(Copies::parse("3"), Copies{3});
        for (const char *text : {"", "0", "-1", "+1", " 1", "1.0", "all", "10001", "4294967297"})
            QVERIFY2(!Copies::parse(text), text);
    }

    void aDamagedMessageHasNoCall()
    {
        const Trio trio;
        const RecordPointer record = trio.nodes[0].store.find(shop());
        const WriteCall call{.number = 5, .condition = {{shop(), record->version(), 9}}, .records = {record}};
        const QByteArray whole = headOfCalls(cluster, peerOf(1)) + encode(call);
        QCOMPARE(encode(decodeWriteMessage(whole, cluster).value().calls.at(0)), encode(call));
        QVERIFY(!decodeWriteMessage(whole, cluster + 1));
        for (qsizetype size = 0; size < whole.size(); ++size)
            QVERIFY(decodeWriteMessage(whole.first(size), cluster).value_or(WriteMessage()).calls.empty());
    }
};

QTEST_APPLESS_MAIN(TestWriteCoordinator)

} // namespace tst_writecoordinator

#include "tst_writecoordinator.moc"
