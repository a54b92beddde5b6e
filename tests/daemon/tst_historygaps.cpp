// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "clocks.h"
#include "nodeprocess.h"
#include "prometheustext.h"
#include "rawclient.h"
#include "restclient.h"
#include "storage/historybounds.h"
#include "store/hybridclock.h"
#include "writerfixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <algorithm>
#include <array>
#include <csignal>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace tst_historygaps
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr qint64 secondUs = 1'000'000;
constexpr qint64 dayUs = secondUs * 24 * 3600;

QByteArray stateTarget(const QByteArray &time, const QByteArray &further = {})
{
    return "/history?at=" + QByteArray(time).replace(' ', 'T') + further;
}

/// Reads the head of a response. Returns its status, and the length of its body unless it comes in chunks.
std::pair<int, std::optional<qsizetype>> readHead(RawClient &client)
{
    const int status = client.readLine().value_or(QByteArray()).mid(9, 3).toInt();
    std::optional<qsizetype> length;
    for (auto line = client.readLine(); line && !line->isEmpty(); line = client.readLine()) {
        if (line->startsWith("Content-Length: "))
            length = line->split(' ').constLast().toLongLong();
    }
    return {status, length};
}

/// Returns nothing if the last chunk is missing.
std::optional<QByteArray> readChunks(RawClient &client)
{
    QByteArray body;
    while (const auto line = client.readLine()) {
        const auto chunk = client.readBytes(line->toLongLong(nullptr, 16) + 2);
        if (!chunk)
            break;
        if (chunk->size() == 2)
            return body;
        body += chunk->chopped(2);
    }
    return std::nullopt;
}

RawResponse readStreamed(RawClient &client)
{
    const auto [status, length] = readHead(client);
    const auto body = length ? client.readBytes(*length) : readChunks(client);
    return {.status = body ? status : 0, .fields = {}, .body = body.value_or(QByteArray())};
}

RawResponse getStreamed(const NodeProcess &node, const QByteArray &target)
{
    RawClient client(node.port());
    client.send(RawClient::requestBytes("GET", target));
    return readStreamed(client);
}

QJsonObject resourcesIn(const RawResponse &file)
{
    return jsonOf(file)["resources"_L1].toObject();
}

/// Returns the gaps of a file, each like "/app/a version-missing".
QStringList gapsIn(const RawResponse &file)
{
    QStringList gaps;
    const QJsonArray listed = jsonOf(file)["gaps"_L1].toArray();
    for (const QJsonValue gap : listed)
        gaps.append(gap["path"_L1].toString() + u' ' + gap["reason"_L1].toString());
    return gaps;
}

QByteArray nameOf(int application)
{
    return "a" + QByteArray::number(application);
}

/// Writes applications, and returns the time of the last write.
QByteArray fill(const NodeProcess &node, int count, const QByteArray &text)
{
    RestClient client(node.port());
    RawResponse last;
    for (int i = 0; i < count; ++i)
        last = client.put("/app/" + nameOf(i), applicationBody(nameOf(i), '"' + text + nameOf(i) + '"'));
    return jsonOf(last)["updated_at"_L1].toString().toLatin1();
}

/// A state that a test has exported, and changed afterwards.
struct Past {
    QByteArray time;
    QJsonObject resources;
};

Past fillAndChangeHalf(const NodeProcess &node, int count, qsizetype size)
{
    Past past{fill(node, count, QByteArray(size, 'x')), resourcesIn(getStreamed(node, "/export"))};
    fill(node, count / 2, "new");
    return past;
}

bool hasCopied(const NodeProcess &node)
{
    return metric(node, "nesoi_history_copied") == 1;
}

std::optional<double> historyRows(const NodeProcess &node)
{
    return metric(node, "nesoi_log_rows", {{"kind", "history"}});
}

QJsonArray membersOf(const NodeProcess &node)
{
    return jsonOf(RestClient(node.port()).get("/cluster"))["members"_L1].toArray();
}

bool seesSuspectMember(const NodeProcess &node)
{
    const QJsonArray members = membersOf(node);
    return std::any_of(members.begin(), members.end(),
                       [](const QJsonValue &member) { return member["state"_L1] == "suspect"_L1; });
}

const QStringList withoutHistory{u"--history-size"_s, u"0"_s};

/// Writes a data file with chosen versions, some minutes ago.
class Script
{
public:
    explicit Script(const NodeProcess &node)
        : m_file({.file = node.dataFile()})
    {
        m_file.writer->start();
    }

    [[nodiscard]] static HybridTime timeOf(int second)
    {
        static const qint64 begin = wallMicroseconds() - 600 * secondUs;
        return second == 0 ? HybridTime() : HybridTime::fromMicroseconds(begin + second * secondUs);
    }

    /// Adds records of a host, such as "2 4:2 -6:4 8=2". Each has its second, and after ":" the second that it has
    /// replaced. "-" marks a deletion. "=" makes it a heartbeat of a version. Its `zone` is the second of its version.
    void add(const QByteArray &versions)
    {
        std::vector<RecordPointer> records;
        for (const QByteArray &version : versions.split(' ')) {
            const bool isDeletion = version.startsWith('-');
            const bool isRefresh = version.contains('=');
            const QByteArrayList seconds = version.mid(isDeletion ? 1 : 0).split(isRefresh ? '=' : ':');
            const QByteArray &changed = seconds[isRefresh ? 1 : 0];
            const QByteArray text = "{\n  \"name\": \"h\",\n  \"zone\": " + changed + "\n}\n";
            records.emplace_back(Record::create(path("/srv/s/h"), timeOf(seconds[0].toInt()), {1},
                                                isDeletion ? Record::Kind::Tombstone : Record::Kind::Value,
                                                isDeletion ? QByteArray() : text, timeOf(changed.toInt()), {},
                                                timeOf(isRefresh ? 0 : seconds.value(1).toInt())));
        }
        m_file.writer->merge(std::move(records));
    }
    void add(const HistoryBounds &bounds)
    {
        m_file.writer->mergeHistoryBounds(bounds, [](bool) {});
    }
    /// Makes the node think that it has run until now, so it has missed none of these versions.
    void noteTime() { m_file.writer->noteTime(); }

private:
    Fixture m_file;
};

} // namespace

/// Tests that the history is complete or says what is missing, and that new nodes copy it (docs/reference/history.md).
class TestHistoryGaps : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { setTime(wallMicroseconds()); }

    void theChainOfVersionsShowsGaps_data();
    void theChainOfVersionsShowsGaps();
    void thePreviousTextIsNeverAnOlderOne_data();
    void thePreviousTextIsNeverAnOlderOne();
    void aVersionThatConcurrentOnesFollowIsNoGap();
    void forgottenDeletionsAreAGap_data();
    void forgottenDeletionsAreAGap();
    void deletedTextsBeyondTheHistorySizeAreNamed();
    void aTimeBeforeTheFirstWriteHasNoGaps();

    void aTextThatVanishesAbortsTheResponse();
    void manyRequestsSucceedOrAreRefused();

    void replacingAllNodesKeepsTheHistory();
    void aNewNodeCopiesWhatOnlyOneMemberHas();
    void aNewNodeNeedsNoMembersAfterItsCopy();
    void anInterruptedCopyIsResumed();
    void newNodesThatMeetEachOtherFirstCopyLater();
    void aRestartedNodeCopiesWhatItHasMissed();
    void silentMembersAreNamed();
    void aSuspectMemberIsAsked();
};

void TestHistoryGaps::theChainOfVersionsShowsGaps_data()
{
    QTest::addColumn<QByteArray>("versions");
    QTest::addColumn<QByteArray>("states"); ///< At the seconds 1, 3, 5, 7 and 9. "-": absent; "?": a gap.
    const auto row = [](const char *name, const char *versions, const char *states) {
        QTest::newRow(name) << QByteArray(versions) << QByteArray(states);
    };
    row("complete", "2 4:2 6:4", "- 2 4 6 6");
    row("the first is missing", "4:2 6:4", "? ? 4 6 6");
    row("one in the middle is missing", "2 6:4 8:6", "- ? ? 6 8");
    row("created again", "2 -4:2 6:4", "- 2 - 6 6");
    row("a deletion is missing", "2 6:4", "- ? ? 6 6");
    row("a deleted text is missing", "-4:2", "? ? - - -");
    row("concurrent writes", "2 4:2 6:2", "- 2 4 6 6");
    row("the winner names a missing one", "2 6:2 8:4", "- 2 ? 6 8");
    row("concurrent creations", "2 4", "- 2 4 4 4");
    row("heartbeats", "2 4=2 6:2 8=6", "- 2 2 6 6");
    row("only a heartbeat is left", "8=4", "? ? 4 4 4");
    row("the change before a heartbeat is missing", "2 8=6", "- ? ? 6 6");
}

void TestHistoryGaps::theChainOfVersionsShowsGaps()
{
    QFETCH(const QByteArray, versions);
    QFETCH(const QByteArray, states);
    NodeProcess node;
    Script(node).add(versions);
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    QTRY_COMPARE(client.get("/readyz").status, 200);
    QByteArrayList found;
    for (int second = 1; second <= 9; second += 2) {
        const QByteArray time = Script::timeOf(second).toUpdatedAt();
        const RawResponse partial = client.get(stateTarget(time, "&partial=true"));
        const QJsonValue host = resourcesIn(partial)["/srv/s/h"_L1];
        const bool hasGap = gapsIn(partial) == QStringList{u"/srv/s/h version-missing"_s};
        QVERIFY(jsonOf(partial)["gaps"_L1].isArray());
        QVERIFY(!hasGap || !host.isObject());
        found.append(hasGap ? "?" : host.isObject() ? QByteArray::number(host["zone"_L1].toInt()) : "-");
        QCOMPARE(client.get(stateTarget(time)).status, hasGap ? 410 : 200);
        QCOMPARE(client.get(stateTarget(time, "&path=/app")).status, 200);
    }
    QCOMPARE(found.join(' '), states);
}

void TestHistoryGaps::thePreviousTextIsNeverAnOlderOne_data()
{
    QTest::addColumn<QByteArray>("versions");
    QTest::addColumn<QByteArray>("previous"); ///< Its second, or the type of the problem.
    QTest::addColumn<QByteArray>("listed"); ///< The versions, the newest first. "?": it follows a gap.
    QTest::addColumn<bool>("isIncomplete");
    const auto row
        = [](const char *name, const char *versions, const char *previous, const char *listed, bool isIncomplete) {
              QTest::newRow(name) << QByteArray(versions) << QByteArray(previous) << QByteArray(listed) << isIncomplete;
          };
    row("complete", "2 4:2 6:4", "4", "...", false);
    row("there is none", "2", "not-found", ".", false);
    row("it is missing", "2 6:4", "incomplete", "?.", true);
    row("an older one is missing", "4:2 6:4", "4", ".?", true);
    row("the deleted text is missing", "2 -6:4", "incomplete", "?.", true);
    row("a deletion is missing", "2 6:4 -8:6", "6", ".?.", true);
    row("an overwritten one is skipped", "2 4:2 6:2", "2", "...", false);
    row("the last change is missing", "2 4:2 8=6", "incomplete", "..", true);
    row("only a heartbeat is left", "8=6", "incomplete", "", true);
}

void TestHistoryGaps::thePreviousTextIsNeverAnOlderOne()
{
    QFETCH(const QByteArray, versions);
    QFETCH(const QByteArray, previous);
    QFETCH(const QByteArray, listed);
    QFETCH(const bool, isIncomplete);
    NodeProcess node;
    Script(node).add(versions);
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    const RawResponse text = client.get("/srv/s/h/history/previous");
    QCOMPARE(text.status == 404 ? problemType(text) : QByteArray::number(jsonOf(text)["zone"_L1].toInt()), previous);
    const RawResponse list = client.get("/srv/s/h/history");
    QByteArray marks;
    const QJsonArray array = QJsonDocument::fromJson(list.body).array();
    for (const QJsonValue version : array)
        marks += version["follows_gap"_L1].toBool() ? '?' : '.';
    QCOMPARE(marks, listed);
    QCOMPARE(list.field("Nesoi-History"), isIncomplete ? "incomplete"_ba : QByteArray());
}

void TestHistoryGaps::aVersionThatConcurrentOnesFollowIsNoGap()
{
    NodeProcess node;
    Script(node).add("1 2:1 3:1 4:1 5:1 6:1");
    QVERIFY2(node.start(), node.log());
    const RawResponse page = RestClient(node.port()).get("/srv/s/h/history?limit=1");
    QVERIFY(QJsonDocument::fromJson(page.body).array()[0]["replaces"_L1].isString());
    QVERIFY(page.field("Nesoi-History").isNull());
}

void TestHistoryGaps::forgottenDeletionsAreAGap_data()
{
    // All in days before today. 0: never.
    QTest::addColumn<int>("since");
    QTest::addColumn<int>("forgotten");
    QTest::addColumn<int>("forgottenHosts");
    QTest::addColumn<int>("at");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("gap");
    const auto row = [](const char *name, std::array<int, 4> days, const char *path, const char *gap) {
        QTest::newRow(name) << days[0] << days[1] << days[2] << days[3] << QByteArray(path) << QByteArray(gap);
    };
    row("nothing was forgotten", {101, 0, 0, 50}, "/", "");
    row("before a forgotten deletion", {101, 40, 0, 50}, "/", "/");
    row("after it", {101, 40, 0, 35}, "/", "");
    row("before the first write", {101, 40, 2, 200}, "/", "");
    row("a host", {101, 0, 2, 3}, "/", "/srv");
    row("a host is not selected", {101, 0, 2, 3}, "/app", "");
    row("long before a migration", {5, 0, 0, 40}, "/", "/");
    row("days before a migration", {5, 0, 0, 10}, "/", "/srv");
    row("after a migration", {5, 0, 0, 4}, "/", "");
}

/// The first write of the cluster was 100 days ago.
void TestHistoryGaps::forgottenDeletionsAreAGap()
{
    QFETCH(const int, since);
    QFETCH(const int, forgotten);
    QFETCH(const int, forgottenHosts);
    QFETCH(const int, at);
    QFETCH(const QByteArray, path);
    QFETCH(const QByteArray, gap);
    const auto ago
        = [](int days) { return HybridTime::fromMicroseconds(days ? wallMicroseconds() - days * dayUs : 0); };
    NodeProcess node;
    Script(node).add(HistoryBounds{
        .since = ago(since), .oldest = ago(100), .forgotten = ago(forgotten), .forgottenHosts = ago(forgottenHosts)});
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    QTRY_COMPARE(client.get("/readyz").status, 200);
    const QByteArray target = stateTarget(ago(at).toUpdatedAt(), path == "/" ? QByteArray() : "&path=" + path);
    QCOMPARE(client.get(target).status, gap.isEmpty() ? 200 : 410);
    QCOMPARE(gapsIn(client.get(target + "&partial=true")).join(u' ').toLatin1(),
             gap.isEmpty() ? gap : QByteArray(gap + " deletions-forgotten"));
}

void TestHistoryGaps::deletedTextsBeyondTheHistorySizeAreNamed()
{
    NodeProcess node;
    QVERIFY(node.start({u"--history-size"_s, u"500K"_s}));
    const QByteArray time = fill(node, 100, QByteArray(10'000, 'x'));
    const QJsonObject all = resourcesIn(getStreamed(node, "/export"));
    RestClient client(node.port());
    for (int i = 0; i < 100; ++i)
        client.remove("/app/" + nameOf(i));
    QTRY_VERIFY(metric(node, "nesoi_log_history_bytes").value_or(1e9) <= 500 * 1024);

    const RawResponse partial = getStreamed(node, stateTarget(time, "&partial=true"));
    const QStringList gaps = gapsIn(partial);
    QVERIFY(gaps.size() >= 50 && gaps.size() < 100);
    QJsonObject rest = all;
    for (const QString &gap : gaps)
        QVERIFY(rest.take(gap.section(u' ', 0, 0)).isObject());
    QCOMPARE(resourcesIn(partial), rest);

    const RawResponse refused = client.get(stateTarget(time));
    QCOMPARE(refused.status, 410);
    QCOMPARE(problemType(refused), "incomplete"_ba);
    const QString detail = jsonOf(refused)["detail"_L1].toString();
    QVERIFY2(
        detail.contains(
            u"Versions of %1 resources are missing: %2, "_s.arg(gaps.size()).arg(gaps.first().section(u' ', 0, 0))),
        refused.body);
    QCOMPARE(jsonOf(client.post("/import", partial.body)).size(), rest.size());
    QCOMPARE(problemType(client.get(stateTarget(time, "&partial=perhaps"))), "bad-query"_ba);
}

void TestHistoryGaps::aTimeBeforeTheFirstWriteHasNoGaps()
{
    NodeProcess first;
    QVERIFY(first.start(clusterOptions({}, withoutHistory)));
    const QByteArray before = HybridTime::fromMicroseconds(wallMicroseconds()).toUpdatedAt();
    const QByteArray after = fill(first, 1, "1");
    fill(first, 1, "2");
    fill(first, 1, "3");
    QTRY_COMPARE(getStreamed(first, stateTarget(after)).status, 410);
    NodeProcess second;
    QVERIFY(second.start(clusterOptions({&first})));
    QTRY_VERIFY(hasCopied(second));
    QCOMPARE(first.terminate(), 0);
    QTRY_COMPARE(getStreamed(second, stateTarget(after)).status, 410);
    for (const QByteArray &time : {before, "2011-01-01 00:00:00"_ba}) {
        const RawResponse file = getStreamed(second, stateTarget(time));
        QCOMPARE(file.status, 200);
        QVERIFY(resourcesIn(file).isEmpty());
    }
}

void TestHistoryGaps::aTextThatVanishesAbortsTheResponse()
{
    NodeProcess node;
    QVERIFY(node.start({u"--history-size"_s, u"22M"_s}));
    const QByteArray time = fill(node, 40, QByteArray(500'000, 'x'));
    fill(node, 40, QByteArray(500'000, 'y'));
    RawClient slow(node.port(), testPatienceMs, 4096);
    slow.send(RawClient::requestBytes("GET", stateTarget(time)));
    QCOMPARE(readHead(slow).first, 200);
    fill(node, 40, "z");
    QTRY_VERIFY(metric(node, "nesoi_log_history_bytes").value_or(1e9) <= 22 * 1024 * 1024);
    slow.setReceiveBuffer(1 << 20);
    QVERIFY(!readChunks(slow));
    QVERIFY(!slow.isOpen());
}

void TestHistoryGaps::manyRequestsSucceedOrAreRefused()
{
    NodeProcess node;
    QVERIFY(node.start());
    const Past past = fillAndChangeHalf(node, 20, 500'000);
    std::vector<RawClient> clients;
    int refused = 0;
    for (int i = 0; i < 20; ++i) {
        RawClient client(node.port(), testPatienceMs, 4096);
        client.send(RawClient::requestBytes("GET", stateTarget(past.time)));
        const int status = readHead(client).first;
        QVERIFY(status == 200 || status == 503);
        if (status == 200)
            clients.push_back(std::move(client));
        else
            ++refused;
    }
    QVERIFY(clients.size() >= 10 && refused > 0);
    fill(node, 20, "while they wait");
    clients.front().setReceiveBuffer(1 << 20);
    QVERIFY(resourcesIn({.status = 200, .fields = {}, .body = readChunks(clients.front()).value_or(QByteArray())})
            == past.resources);
    clients.clear();
    QTRY_COMPARE(getStreamed(node, stateTarget(past.time)).status, 200);
}

void TestHistoryGaps::replacingAllNodesKeepsTheHistory()
{
    std::array<std::unique_ptr<NodeProcess>, 3> nodes;
    const auto startNew = [&nodes](size_t i, const NodeProcess *seed) {
        nodes[i] = std::make_unique<NodeProcess>();
        return nodes[i]->start(seed ? patientClusterOptions({seed}) : patientClusterOptions());
    };
    QVERIFY(startNew(0, nullptr));
    const Past past = fillAndChangeHalf(*nodes[0], 100, 50'000);
    RestClient(nodes[0]->port()).remove("/app/a99");
    QVERIFY(startNew(1, nodes[0].get()) && startNew(2, nodes[0].get()));
    QTRY_VERIFY(hasCopied(*nodes[1]) && hasCopied(*nodes[2]));
    for (size_t i = 0; i < nodes.size(); ++i) {
        QCOMPARE(nodes[i]->terminate(), 0);
        QVERIFY(startNew(i, nodes[(i + 1) % nodes.size()].get()));
        QTRY_VERIFY(hasCopied(*nodes[i]));
        QVERIFY(nodes[i]->log().contains("Copying the history of the other nodes."));
        QVERIFY2(nodes[i]->log().contains("Copied the history: 51 versions from "), nodes[i]->log());
    }
    for (const auto &node : nodes)
        QVERIFY(resourcesIn(getStreamed(*node, stateTarget(past.time))) == past.resources);
}

void TestHistoryGaps::aNewNodeCopiesWhatOnlyOneMemberHas()
{
    NodeProcess a;
    NodeProcess b;
    Script(a).add("2 6:4 8:6");
    Script(b).add("4:2 8:6");
    // Otherwise they would copy from each other.
    for (const NodeProcess *node : {&a, &b}) {
        Script script(*node);
        script.add(HistoryBounds{.isCopied = true});
        script.noteTime();
    }
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    // A new node does not wait for a member that it does not know. So the first one that responds must name the other.
    QTRY_VERIFY(membersOf(a).size() == 2 && membersOf(b).size() == 2);
    NodeProcess added;
    QVERIFY(added.start(patientClusterOptions({&a, &b})));
    QTRY_VERIFY(hasCopied(added));
    QCOMPARE(historyRows(a), 2);
    QCOMPARE(historyRows(b), 1);
    a.kill();
    b.kill();
    QCOMPARE(QJsonDocument::fromJson(RestClient(added.port()).get("/srv/s/h/history").body).array().size(), 4);
}

void TestHistoryGaps::aNewNodeNeedsNoMembersAfterItsCopy()
{
    NodeProcess old;
    QVERIFY(old.start(patientClusterOptions()));
    const Past past = fillAndChangeHalf(old, 100, 100);
    NodeProcess added;
    QVERIFY(added.start(patientClusterOptions({&old})));
    QTRY_VERIFY(hasCopied(added));
    old.suspend();
    QVERIFY(resourcesIn(getStreamed(added, stateTarget(past.time))) == past.resources);
    added.kill();
    QVERIFY(added.start(patientClusterOptions()));
    QVERIFY(hasCopied(added));
}

void TestHistoryGaps::anInterruptedCopyIsResumed()
{
    NodeProcess old;
    QVERIFY(old.start(patientClusterOptions()));
    const Past past = fillAndChangeHalf(old, 60, 500'000);
    NodeProcess added;
    QVERIFY(added.start(patientClusterOptions({&old})));
    QVERIFY(QTest::qWaitFor([&added] { return added.log().contains("Copying the history"); }, testPatienceMs));
    added.kill();
    QVERIFY(added.start(patientClusterOptions({&old})));
    QTRY_VERIFY(hasCopied(added));
    // If the copy had ended before the kill, the node may not have compared since its restart.
    QTRY_COMPARE(RestClient(added.port()).get("/readyz").status, 200);
    old.kill();
    QCOMPARE(historyRows(added), 30);
    QVERIFY(resourcesIn(getStreamed(added, stateTarget(past.time))) == past.resources);
}

void TestHistoryGaps::newNodesThatMeetEachOtherFirstCopyLater()
{
    NodeProcess old;
    QVERIFY(old.start(patientClusterOptions()));
    const Past past = fillAndChangeHalf(old, 10, 100);
    old.kill();
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    QTRY_VERIFY(hasCopied(a) && hasCopied(b));
    QVERIFY(old.start(patientClusterOptions({&a, &b})));
    QTRY_VERIFY(historyRows(a) == 5 && historyRows(b) == 5);
    old.kill();
    QVERIFY(resourcesIn(getStreamed(a, stateTarget(past.time))) == past.resources);
}

void TestHistoryGaps::aRestartedNodeCopiesWhatItHasMissed()
{
    NodeProcess a;
    NodeProcess b;
    QVERIFY(a.start(patientClusterOptions()) && b.start(patientClusterOptions({&a})));
    QTRY_VERIFY(hasCopied(b));
    b.kill();
    const Past past = fillAndChangeHalf(a, 10, 100);
    QVERIFY(b.start(patientClusterOptions({&a})));
    QTRY_VERIFY(b.log().contains("Copied 5 versions of the history that this node had missed."));
    a.kill();
    QVERIFY(resourcesIn(getStreamed(b, stateTarget(past.time))) == past.resources);
}

void TestHistoryGaps::silentMembersAreNamed()
{
    NodeProcess old;
    QVERIFY(old.start(patientClusterOptions()));
    const Past past = fillAndChangeHalf(old, 100, 50'000);
    NodeProcess added;
    QVERIFY(added.start(patientClusterOptions({&old}) + withoutHistory));
    QTRY_VERIFY(hasCopied(added) && historyRows(added) == 0);
    QVERIFY(resourcesIn(getStreamed(added, stateTarget(past.time))) == past.resources);

    old.suspend();
    const RawResponse refused = getStreamed(added, stateTarget(past.time));
    QCOMPARE(refused.status, 503);
    QVERIFY(refused.body.contains("problem:incomplete") && refused.body.contains("Versions of 50 resources"));
    QVERIFY(refused.body.contains("127.0.0.1:" + QByteArray::number(old.port())));
    const RawResponse partial = getStreamed(added, stateTarget(past.time, "&partial=true"));
    QCOMPARE(gapsIn(partial).size(), 50);
    QCOMPARE(resourcesIn(partial).size(), 50);
    const RawResponse previous = RestClient(added.port()).get("/app/a0/history/previous");
    QCOMPARE(previous.status, 503);
    QCOMPARE(problemType(previous), "incomplete"_ba);

    old.signal(SIGCONT);
    QTRY_VERIFY(resourcesIn(getStreamed(added, stateTarget(past.time))) == past.resources);
}

void TestHistoryGaps::aSuspectMemberIsAsked()
{
    NodeProcess old;
    QVERIFY(old.start(patientClusterOptions()));
    const Past past = fillAndChangeHalf(old, 10, 100);
    NodeProcess added;
    QVERIFY(added.start(patientClusterOptions({&old}) + withoutHistory));
    QTRY_VERIFY(hasCopied(added) && historyRows(added) == 0);
    old.suspend();
    QTRY_VERIFY(seesSuspectMember(added));
    RawClient client(added.port());
    client.send(RawClient::requestBytes("GET", stateTarget(past.time)));
    // The same thread responds to this, and the member is still suspect then.
    QCOMPARE(RestClient(added.port()).get("/app/a0/history").status, 200);
    old.signal(SIGCONT);
    QVERIFY(resourcesIn(readStreamed(client)) == past.resources);
}

QTEST_GUILESS_MAIN(TestHistoryGaps)

} // namespace tst_historygaps

#include "tst_historygaps.moc"
