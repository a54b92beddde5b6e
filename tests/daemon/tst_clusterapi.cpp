// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodeprocess.h"
#include "restclient.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

#include <algorithm>
#include <array>

namespace tst_clusterapi
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns free ports for nodes that must know each other's before they start.
template <size_t Count>
std::array<NodeProcess, Count> &startCluster(std::array<NodeProcess, Count> &nodes)
{
    QStringList seeds;
    for (NodeProcess &node : nodes) {
        if (!node.start(seeds))
            qFatal("%s", node.log().constData());
        seeds << u"--seed"_s << u"127.0.0.1:%1"_s.arg(node.port());
    }
    return nodes;
}

QJsonObject clusterOf(const NodeProcess &node)
{
    return jsonOf(RestClient(node.port()).get("/cluster"));
}

int countOf(const QJsonObject &cluster, const QString &state)
{
    const QJsonArray members = cluster["members"_L1].toArray();
    return int(std::count_if(members.begin(), members.end(), [&](const QJsonValue &member) {
        return member.toObject()["state"_L1].toString() == state;
    }));
}

} // namespace

/// Tests what clients see of the cluster.
class TestClusterApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theNodesOfAClusterTellTheSame();
    void whatIsNoComparisonIsRefused_data();
    void whatIsNoComparisonIsRefused();
    void membersMaySendMoreThanClients_data();
    void membersMaySendMoreThanClients();
    void onlyPostIsTaken_data();
    void onlyPostIsTaken();
};

void TestClusterApi::theNodesOfAClusterTellTheSame()
{
    std::array<NodeProcess, 3> nodes;
    startCluster(nodes);
    const auto agree = [&] {
        const QString leader = clusterOf(nodes[0])["leader"_L1].toString();
        return !leader.isEmpty() && std::ranges::all_of(nodes, [&](const NodeProcess &node) {
            const QJsonObject cluster = clusterOf(node);
            return countOf(cluster, u"alive"_s) == 3 && cluster["leader"_L1].toString() == leader;
        });
    };
    QVERIFY(QTest::qWaitFor(agree, testPatienceMs));
    const QJsonObject cluster = clusterOf(nodes[0]);
    QStringList ids;
    for (const QJsonValue &member : cluster["members"_L1].toArray())
        ids << member.toObject()["id"_L1].toString();
    QVERIFY(std::ranges::is_sorted(ids));
    for (const NodeProcess &node : nodes) {
        const QJsonObject self = clusterOf(node)["self"_L1].toObject();
        QVERIFY(ids.contains(self["id"_L1].toString()));
        QCOMPARE(self["address"_L1].toString(), u"127.0.0.1:%1"_s.arg(node.port()));
    }
    RestClient(nodes[1].port()).put("/app/a", applicationBody("a"));
    const auto allHaveCompared = [&] {
        return std::ranges::all_of(nodes, [](const NodeProcess &node) {
            const QJsonArray members = clusterOf(node)["members"_L1].toArray();
            return RestClient(node.port()).get("/app/a").status == 200
                && std::all_of(members.begin(), members.end(), [](const QJsonValue &member) {
                       const double seconds = member.toObject()["compared_s"_L1].toDouble(-1);
                       return seconds >= 0 && seconds < 10;
                   });
        });
    };
    // A view is up to 0.1 s old, so this may be true, false and true again. QTRY_VERIFY would evaluate it twice and
    // could fail.
    QVERIFY(QTest::qWaitFor(allHaveCompared, testPatienceMs));
}

void TestClusterApi::whatIsNoComparisonIsRefused_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("JSON") << QByteArray("{}");
    QTest::newRow("zeros") << QByteArray(1000, '\0');
}

void TestClusterApi::whatIsNoComparisonIsRefused()
{
    QFETCH(const QByteArray, body);
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    QCOMPARE(client.post("/cluster/compare", body).status, 403);
    const RawResponse response = client.postAsMember("/cluster/compare", body);
    QCOMPARE(response.status, 400);
    QCOMPARE(problemType(response), QByteArray("bad-comparison"));
}

void TestClusterApi::membersMaySendMoreThanClients_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<qsizetype>("size");
    QTest::addColumn<int>("status");
    constexpr qsizetype mebi = 1024 * 1024;
    QTest::newRow("client") << QByteArray("/app/a") << qsizetype(1025) << 413;
    QTest::newRow("comparison") << QByteArray("/cluster/compare") << mebi << 403;
    QTest::newRow("too large a comparison") << QByteArray("/cluster/compare") << mebi + 1 << 413;
    QTest::newRow("web-hooks") << QByteArray("/cluster/hooks") << 16 * mebi << 403;
    QTest::newRow("history") << QByteArray("/cluster/history") << 16 * mebi << 403;
    QTest::newRow("writes") << QByteArray("/cluster/writes") << 17 * mebi << 403;
}

void TestClusterApi::membersMaySendMoreThanClients()
{
    QFETCH(const QByteArray, path);
    QFETCH(const qsizetype, size);
    QFETCH(const int, status);
    NodeProcess node;
    QVERIFY2(node.start({u"--max-body"_s, u"1K"_s}), node.log());
    QCOMPARE(RestClient(node.port()).post(path, QByteArray(size, 'x')).status, status);
}

void TestClusterApi::onlyPostIsTaken_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::newRow("hooks") << QByteArray("/cluster/hooks");
    QTest::newRow("history") << QByteArray("/cluster/history");
    QTest::newRow("compare") << QByteArray("/cluster/compare/");
}

void TestClusterApi::onlyPostIsTaken()
{
    QFETCH(const QByteArray, path);
    NodeProcess node;
    QVERIFY2(node.start(), node.log());
    RestClient client(node.port());
    for (const char *method : {"GET", "HEAD", "PUT", "DELETE", "PATCH"}) {
        const RawResponse response = client.request(method, path);
        QCOMPARE(response.status, 405);
        QCOMPARE(response.field("Allow"), QByteArray("POST, OPTIONS"));
    }
    QCOMPARE(client.request("OPTIONS", path).field("Allow"), QByteArray("POST, OPTIONS"));
}

QTEST_GUILESS_MAIN(TestClusterApi)

} // namespace tst_clusterapi

#include "tst_clusterapi.moc"
