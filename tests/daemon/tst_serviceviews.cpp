// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/changefeed.h"
#include "live/eventbuffer.h"
#include "live/serviceindex.h"
#include "resource/canonicaljson.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/nodecontext.h"
#include "rest/streams/longpolls.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

#include <map>

namespace tst_serviceviews
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr qint64 second = 1'000'000;
constexpr QByteArrayView master = R"("master": true)";
constexpr QByteArrayView standby = R"("election": {"instance": "1"})";
constexpr QByteArrayView candidate = R"("election": {"instance": "1", "candidate": true})";
constexpr QByteArrayView elected = R"("election": {"instance": "1", "since": "2026"})";

ResourcePath pathOf(const QByteArray &text)
{
    return *ResourcePath::parse(text);
}

QJsonObject objectOf(const Response &response)
{
    return QJsonDocument::fromJson(response.body).object();
}

QString namesOf(const QJsonValue &object)
{
    return object.toObject().keys().join(u' ');
}

Read liveHosts(std::optional<QByteArray> since = {})
{
    return {.path = pathOf("/srv/s"), .onlyAlive = true, .since = std::move(since)};
}

Read electionFor(const QByteArray &host)
{
    return {.path = pathOf("/srv/s"), .electionFor = pathOf("/srv/s/" + host)};
}

Read waitingFor(Read read, const Response &known)
{
    read.conditions.ifNoneMatch = EntityTagList::parse(known.entityTag);
    read.wait = std::chrono::seconds(60);
    return read;
}

/// The parts of a node between its Store and its long polls, with a clock that only tests advance.
struct Registry {
    Registry()
    {
        liveness.start([] {});
    }

    void commit(const QByteArray &path, Record::Kind kind, const QByteArray &text, HybridTime changedAt = {})
    {
        const RecordPointer record(
            Record::create(pathOf(path), HybridTime::fromMicroseconds(time), {1}, kind, text, changedAt));
        time += 1000;
        feed.committed({.changes = {store.apply(record)}});
        polls.eventsAdded({});
    }

    /// A host with the same attributes as before is refreshed.
    void put(const QByteArray &name, QByteArrayView attributes = R"("ttl": 10)", const QByteArray &service = "s")
    {
        const QByteArray path = "/srv/" + service + '/' + name;
        const RecordPointer before = store.find(pathOf(path));
        const bool isSame = std::exchange(written[path], attributes.toByteArray()) == attributes && before;
        const QByteArray json = '{' + attributes.toByteArray() + R"(, "updated_at": )"
            + jsonString(HybridTime::fromMicroseconds(time).toUpdatedAt()) + '}';
        commit(path, Record::Kind::Value, parseCanonicalObject(json, 4)->print(),
               isSame ? before->changedAt : HybridTime());
    }

    void remove(const QByteArray &name, const QByteArray &service = "s")
    {
        commit("/srv/" + service + '/' + name, Record::Kind::Tombstone, {});
    }

    void disable(const QByteArray &name) { commit("/srv/s/" + name + "/maintenance", Record::Kind::Value, "{}\n"); }

    void pass(qint64 microseconds)
    {
        time += microseconds;
        feed.processExpirations();
        polls.eventsAdded({});
    }

    Response get(const Read &read) { return getCollection(store, services, cache, read); }

    /// Returns whether the read waits.
    bool follow(const Read &read) { return !polls.begin(++lastToken, waitingFor(read, get(read)), {}); }

    qint64 time = 1'800'000'000 * second;
    std::map<QByteArray, QByteArray> written;
    int evaluations = 0;
    int answers = 0;
    quint64 lastToken = 0;

    Store store;
    Liveness liveness{
        store,
        {.cluster = [this] { return time; }, .steady = [this] { return time; }, .upSince = [] { return qint64(0); }},
        {.isLeader = [] { return false; }, .isHealthy = [] { return true; }, .write = {}, .noteTime = [] {}},
        0};
    ServiceIndex services{store, liveness};
    EventBuffer events{"run"};
    ChangeFeed feed{liveness, {&services, &events}};
    RepresentationCache cache{[this] { return time; }};
    LiveState state;
    LongPolls polls{events,
                    state,
                    {.evaluate =
                         [this](const Read &read) {
                             ++evaluations;
                             return std::optional(get(read));
                         },
                     .evaluateWith = {},
                     .requestStates = {},
                     .answer = [this](quint64, Response &&) { ++answers; },
                     .hasSeveralMasters
                     = [this](const ResourcePath &service) { return services.hasSeveralMasters(service.name()); }}};
};

/// A client that applies differences.
struct Follower {
    void read(Registry &registry)
    {
        const QJsonObject difference
            = objectOf(registry.get({.path = pathOf("/srv/s"), .onlyAlive = onlyAlive, .since = state}));
        if (difference[u"since"].isNull())
            hosts = {};
        const QJsonObject changed = difference[u"hosts"].toObject();
        for (auto host = changed.begin(); host != changed.end(); ++host)
            hosts.insert(host.key(), host->isNull() ? QJsonValue(QJsonValue::Undefined) : (*host)[u"n"]);
        state = difference[u"state"].toString().toLatin1();
    }

    bool onlyAlive = false;
    QByteArray state = "0";
    QJsonObject hosts{}; ///< The attribute `n` of each.
};

} // namespace

/// Tests the ServiceIndex, and the reads that it answers.
class TestServiceViews : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void viewsAgreeWithTheStoreAfterAnyChanges();
    void aDifferenceHasOnlyWhatHasChanged();
    void anUnknownStateGetsTheWholeList();
    void aStateIsValidAfterARestart();
    void theIndexNamesTheServicesThatHaveChanged();
    void followersShareATextUntilAHostChanges();
    void readsThatHaveQueuedShareAText();
    void heartbeatsEvaluateNoLongPoll();
    void anElectionShowsTheOwnHostAndThoseWithARole();
    void standbysDoNotConcernAnElection();
    void namesOfServicesDoNotDependOnHosts();
};

void TestServiceViews::viewsAgreeWithTheStoreAfterAnyChanges()
{
    Registry registry;
    QRandomGenerator random(1);
    std::vector<Follower> followers{{.onlyAlive = true}, {.onlyAlive = false}, {.onlyAlive = true}};
    for (int step = 0; step < 2000; ++step) {
        const QByteArray name = "h" + QByteArray::number(random.bounded(6));
        switch (random.bounded(8)) {
        case 0:
            registry.remove(name);
            break;
        case 1:
            registry.disable(name);
            break;
        case 2:
        case 3:
            registry.remove(name + "/maintenance");
            break;
        case 4:
            registry.pass(3 * second);
            break;
        default:
            registry.put(name, R"("ttl": 10, "n": )" + QByteArray::number(random.bounded(2)));
        }
        Follower &follower = followers[step % 300 == 0 ? 2 : size_t(random.bounded(2))];
        follower.read(registry);

        std::vector<RecordPointer> hosts = registry.store.members(pathOf("/srv/s"), {}).records;
        std::erase_if(hosts, [&](const RecordPointer &host) {
            return follower.onlyAlive && !registry.liveness.isInService(host->path());
        });
        const Response expected
            = membersResponse(pathOf("/srv/s"), RecordQueue(hosts), selectionTag(pathOf("/srv/s"), hosts, false));
        const Response list = registry.get({.path = pathOf("/srv/s"), .onlyAlive = follower.onlyAlive});
        QCOMPARE(list.body, expected.body);
        QCOMPARE(list.entityTag, expected.entityTag);
        QCOMPARE('"' + follower.state + '"', firstPart(expected.entityTag));
        QJsonObject numbers = objectOf(expected);
        for (QJsonValueRef host : numbers)
            host = host.toObject().value(u"n");
        QCOMPARE(follower.hosts, numbers);
    }
}

void TestServiceViews::aDifferenceHasOnlyWhatHasChanged()
{
    Registry registry;
    for (const char *name : {"a", "b", "c"})
        registry.put(name);
    const Response first = registry.get(liveHosts("0"));
    const QByteArray state = objectOf(first)[u"state"].toString().toLatin1();
    QCOMPARE(first.entityTag, "W/\"" + state + '"');
    registry.put("a");
    QCOMPARE(registry.get(waitingFor(liveHosts(state), first)).status, 304);

    registry.remove("b");
    registry.put("d");
    registry.put("c");
    const QJsonObject difference = objectOf(registry.get(waitingFor(liveHosts(state), first)));
    QCOMPARE(difference[u"since"].toString().toLatin1(), state);
    QCOMPARE(namesOf(difference[u"hosts"]), u"b d"_s);
    QVERIFY(difference[u"hosts"][u"b"].isNull());
    QCOMPARE(difference[u"latest"][u"host"].toString(), u"c"_s);
}

void TestServiceViews::anUnknownStateGetsTheWholeList()
{
    Registry registry;
    registry.put("a");
    const QByteArray old = objectOf(registry.get(liveHosts("0")))[u"state"].toString().toLatin1();
    for (int number = 0; number < 100; ++number)
        registry.put("b", "\"n\": " + QByteArray::number(number));
    for (const QByteArray &state : {old, QByteArray(""), QByteArray("\"x"), QByteArray(32, 'f')}) {
        const QJsonObject difference = objectOf(registry.get(liveHosts(state)));
        QVERIFY(difference[u"since"].isNull());
        QCOMPARE(namesOf(difference[u"hosts"]), u"a b"_s);
    }
}

void TestServiceViews::aStateIsValidAfterARestart()
{
    Registry registry;
    for (const char *name : {"b", "a", "c"})
        registry.put(name);
    registry.disable("c");
    const Response before = registry.get(liveHosts("0"));
    const ServiceIndex restarted(registry.store, registry.liveness);
    RepresentationCache cache([] { return qint64(0); });
    QCOMPARE(getCollection(registry.store, restarted, cache, waitingFor(liveHosts("0"), before)).status, 304);
    QVERIFY(restarted.findState("s", ServiceIndex::Scope::InService, before.entityTag.mid(2)) != 0);
}

void TestServiceViews::theIndexNamesTheServicesThatHaveChanged()
{
    Registry registry;
    for (const char *service : {"s", "t", "u"})
        registry.put("a", master, service);
    const ServiceIndex::ServiceChanges all = registry.services.servicesSince(0);
    QVERIFY(all.isWhole);
    QCOMPARE(all.names, (std::vector<QByteArray>{"s", "t", "u"}));
    const ServiceIndex::Stamp stamp = registry.services.stampOf("t");

    registry.remove("a", "u");
    registry.put("a", master, "t");
    registry.disable("a");
    const ServiceIndex::ServiceChanges changes = registry.services.servicesSince(all.stamp);
    QVERIFY(!changes.isWhole);
    QCOMPARE(changes.names, (std::vector<QByteArray>{"s", "u"}));
    QCOMPARE(registry.services.stampOf("t"), stamp);
    QCOMPARE(registry.services.stampOf("u"), 0U);
    const ServiceIndex::Host host = registry.services.hostsSince("s", all.stamp).hosts.at(0);
    QVERIFY(host.isAlive && !host.isInService);
}

void TestServiceViews::followersShareATextUntilAHostChanges()
{
    const QByteArray large = R"("text": )" + jsonString(QByteArray(500'000, 'x'));
    for (const bool onlyAlive : {false, true}) {
        Registry registry;
        const Read plain{.path = pathOf("/srv/s"), .onlyAlive = onlyAlive};
        const Read follower = waitingFor(plain, registry.get(plain));
        registry.put("a", large);
        const Response first = registry.get(follower);
        QVERIFY(registry.get(plain).body.isSharedWith(first.body));
        registry.put("a", large);
        QVERIFY(registry.get(follower).body.isSharedWith(first.body));
        const Response refreshed = registry.get(plain);
        QVERIFY(refreshed.entityTag != first.entityTag);

        registry.put("a", large);
        registry.pass(second);
        QVERIFY(registry.get(follower).entityTag != refreshed.entityTag);
        registry.put("b");
        QCOMPARE(namesOf(objectOf(registry.get(follower))), u"a b"_s);
    }
}

void TestServiceViews::readsThatHaveQueuedShareAText()
{
    Registry registry;
    const Read early{.path = pathOf("/srv/s"), .arrivedAtUs = registry.time};
    registry.put("a");
    const Response first = registry.get(early);
    registry.put("b");
    QVERIFY(registry.get(early).body.isSharedWith(first.body));
    QVERIFY(registry.get({.path = early.path, .arrivedAtUs = registry.time}).entityTag != first.entityTag);
}

void TestServiceViews::heartbeatsEvaluateNoLongPoll()
{
    Registry registry;
    registry.put("a", master);
    registry.put("b");
    const Read ofMaster{.path = pathOf("/srv/s"), .onlyMaster = true};
    for (const Read &read : {liveHosts(), liveHosts("0"), electionFor("a"), ofMaster})
        QVERIFY(registry.follow(read));
    registry.evaluations = 0;
    registry.put("a", master);
    registry.put("b");
    QCOMPARE(registry.evaluations, 0);
    registry.put("b", master);
    QCOMPARE(registry.answers, 4);

    QVERIFY(registry.follow(ofMaster)); // Of two masters, the last heartbeat counts.
    registry.put("a", master);
    QCOMPARE(registry.answers, 5);
}

void TestServiceViews::anElectionShowsTheOwnHostAndThoseWithARole()
{
    Registry registry;
    registry.put("a", R"("election": {"candidate": true})");
    registry.put("b", R"("master": true, "election": {"instance": "1"})");
    for (const char *name : {"c", "d", "e", "f"})
        registry.put(name, candidate);
    registry.put("g", master);
    registry.put("h", elected);
    registry.put("i", standby);
    const auto shown = [&](const QByteArray &host) { return namesOf(objectOf(registry.get(electionFor(host)))); };
    QCOMPARE(shown("i"), u"c d g h i"_s);
    QCOMPARE(shown("c"), u"c d g h"_s);
    registry.disable("c");
    registry.remove("g");
    QCOMPARE(shown("c"), u"d e h"_s);
}

void TestServiceViews::standbysDoNotConcernAnElection()
{
    Registry registry;
    registry.put("a", elected);
    registry.put("own", standby);
    QVERIFY(registry.follow(electionFor("own")));
    registry.evaluations = 0;
    registry.put("b", standby);
    registry.remove("b");
    QCOMPARE(registry.evaluations, 0);

    const std::vector<std::function<void()>> changes{
        [&] { registry.put("a", standby); }, [&] { registry.put("a", candidate); },
        [&] { registry.remove("a"); },       [&] { registry.put("a", R"("master": true, "ttl": 1)"); },
        [&] { registry.pass(2 * second); },  [&] { registry.disable("own"); },
    };
    for (const auto &change : changes) {
        registry.answers = 0;
        change();
        QCOMPARE(registry.answers, 1);
        QVERIFY(registry.follow(electionFor("own")));
    }
}

void TestServiceViews::namesOfServicesDoNotDependOnHosts()
{
    Registry registry;
    const Read names{.path = ResourcePath::services(), .onlyNames = true};
    QCOMPARE(registry.get(names).body, "{}\n");
    registry.put("a");
    registry.put("a", master, "t");
    const Response both = registry.get(names);
    QCOMPARE(both.body, "{\n  \"s\": {},\n  \"t\": {}\n}\n");
    registry.put("b");
    QCOMPARE(registry.get(waitingFor(names, both)).status, 304);
    const Response page = registry.get({.path = names.path, .selection = {.limit = 1}, .onlyNames = true});
    QCOMPARE(namesOf(objectOf(page)), u"s"_s);
    QCOMPARE(page.fields.at(0).second, "</srv?limit=1&after=s&hosts=false>; rel=\"next\"");
    registry.remove("a", "t");
    QCOMPARE(namesOf(objectOf(registry.get(waitingFor(names, both)))), u"s"_s);
}

QTEST_GUILESS_MAIN(TestServiceViews)

} // namespace tst_serviceviews

#include "tst_serviceviews.moc"
