// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/changecounter.h"
#include "prometheustext.h"
#include "rest/handlers/clusterhandler.h"
#include "rest/handlers/metricspage.h"
#include "store/store.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <limits>

namespace tst_clusterview
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns the view of the first of two members: it is the leader, the other one is suspect.
ClusterView viewOfTwo()
{
    ClusterView view;
    view.cluster = "staging";
    view.self = {1};
    view.generation = 3;
    view.leader = {1};
    view.members = {{.id = {1},
                     .address = *NetworkAddress::fromText("10.0.0.1:6553"),
                     .generation = 3,
                     .heartbeat = 8112,
                     .priority = 7,
                     .version = "0.1.0",
                     .clockOffsetMs = 0,
                     .comparedAgoMs = 1290,
                     .level = 1},
                    {.id = {2},
                     .address = *NetworkAddress::fromText("[fd00::2]:6554"),
                     .generation = 4,
                     .heartbeat = 20,
                     .priority = -5,
                     .version = "0.1.1",
                     .state = MemberState::Suspect,
                     .phi = 2.00049,
                     .clockOffsetMs = -1.2504,
                     .hasOldKey = true}};
    view.isReady = true;
    view.majority = 2;
    view.isOpen = false;
    return view;
}

QByteArray textOf(const ClusterView &view)
{
    const Store store;
    return toText(view, ChangeCounter(store));
}

QJsonObject printed(const ClusterView &view)
{
    return QJsonDocument::fromJson(textOf(view)).object();
}

QJsonObject memberOf(const QJsonObject &cluster, qsizetype index)
{
    return cluster["members"_L1].toArray()[index].toObject();
}

Result<PrometheusText, QString> measured(const ClusterView &view)
{
    MetricsText text;
    const Store store;
    addCluster(view, text);
    addDeprecated(view, ChangeCounter(store), text);
    return PrometheusText::parse(text.take());
}

} // namespace

/// Tests how clients and Prometheus see the cluster.
class TestClusterView : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyAttributeOfTheContractIsPrinted();
    void theNodeSaysWhichMemberItIs();
    void noLeaderIsNull();
    void aClockThatWasNotMeasuredIsNull();
    void numbersAreFiniteAndRounded();
    void whatAMemberSaysOfItselfCannotBreakTheAnswer();
    void aNodeIsBehindUntilItHasCompared();
    void behindIsExactForRecentChangesAndNeverTooLow();

    void metricsOfTheClusterArePrometheusText();
    void metricsTellMembersByStateAndEachByItself();
    void metricsTellHowComparisonsEnded();
    void metricsTellWhoLeads();
    void aLargeClusterHasABoundedNumberOfSeries();
};

// ---- GET /cluster

void TestClusterView::everyAttributeOfTheContractIsPrinted()
{
    const QByteArray text = textOf(viewOfTwo());
    QCOMPARE(text, QByteArray(R"({
  "backup": null,
  "clock_offset_ms": 0,
  "cluster": "staging",
  "cut_off": false,
  "leader": "0000000000000001",
  "majority": 2,
  "members": [
    {
      "address": "10.0.0.1:6553",
      "behind": 0,
      "clock_offset_ms": 0,
      "compared_s": 1.2,
      "generation": 3,
      "heartbeat": 8112,
      "id": "0000000000000001",
      "level": 1,
      "old_key": false,
      "phi": 0,
      "priority": 7,
      "state": "alive",
      "version": "0.1.0",
      "voter": false
    },
    {
      "address": "[fd00::2]:6554",
      "behind": 0,
      "clock_offset_ms": -1.25,
      "compared_s": null,
      "generation": 4,
      "heartbeat": 20,
      "id": "0000000000000002",
      "level": 0,
      "old_key": true,
      "phi": 2,
      "priority": -5,
      "state": "suspect",
      "version": "0.1.1",
      "voter": false
    }
  ],
  "open": false,
  "self": {
    "address": "10.0.0.1:6553",
    "generation": 3,
    "id": "0000000000000001",
    "version": "0.1.0"
  },
  "stale": false,
  "voters": [],
  "voters_changing": false,
  "voters_outgoing": []
}
)"));
}

void TestClusterView::theNodeSaysWhichMemberItIs()
{
    ClusterView view = viewOfTwo();
    view.self = {2};
    const QJsonObject self = printed(view)["self"_L1].toObject();
    QCOMPARE(self["address"_L1].toString(), u"[fd00::2]:6554"_s);
    QCOMPARE(self["generation"_L1].toInt(), 4);
    QCOMPARE(self["id"_L1].toString(), u"0000000000000002"_s);
    QCOMPARE(self["version"_L1].toString(), u"0.1.1"_s);
}

void TestClusterView::noLeaderIsNull()
{
    ClusterView view = viewOfTwo();
    view.leader = {};
    QVERIFY(printed(view)["leader"_L1].isNull());
}

void TestClusterView::aClockThatWasNotMeasuredIsNull()
{
    ClusterView view = viewOfTwo();
    view.members[1].clockOffsetMs.reset();
    QVERIFY(memberOf(printed(view), 1)["clock_offset_ms"_L1].isNull());
}

void TestClusterView::numbersAreFiniteAndRounded()
{
    ClusterView view = viewOfTwo();
    view.members[0].phi = std::numeric_limits<double>::infinity();
    view.members[0].clockOffsetMs = std::numeric_limits<double>::quiet_NaN();
    view.members[1].phi = 0.12345;
    view.members[1].clockOffsetMs = 1e300;
    const QJsonObject cluster = printed(view);
    QCOMPARE(memberOf(cluster, 0)["phi"_L1].toDouble(), 300.0);
    QCOMPARE(memberOf(cluster, 0)["clock_offset_ms"_L1].toDouble(-1), 0.0);
    QCOMPARE(memberOf(cluster, 1)["phi"_L1].toDouble(), 0.123);
    QCOMPARE(memberOf(cluster, 1)["clock_offset_ms"_L1].toDouble(), 1e12);
}

void TestClusterView::whatAMemberSaysOfItselfCannotBreakTheAnswer()
{
    ClusterView view = viewOfTwo();
    view.members[1].version = "\xff\"\\\n\x01";
    view.members[1].generation = (quint64(1) << 62) - 1;
    const QJsonObject member = memberOf(printed(view), 1);
    QCOMPARE(member["version"_L1].toString(), u"\uFFFD\"\\\n\x01"_s);
    QCOMPARE(member["generation"_L1].toInteger(), (qint64(1) << 62) - 1);
}

void TestClusterView::aNodeIsBehindUntilItHasCompared()
{
    ClusterView view = viewOfTwo();
    view.isReady = false;
    QCOMPARE(memberOf(printed(view), 0)["behind"_L1].toInt(), 1);
    QCOMPARE(measured(view)->value("nesoi_replication_lag_versions", {{"origin", "other"}}), 1.0);
    view.members[1].partsToCompare = 40;
    QCOMPARE(memberOf(printed(view), 0)["behind"_L1].toInt(), 40);
    QCOMPARE(measured(view)->value("nesoi_replication_lag_versions", {{"origin", "0000000000000002"}}), 40.0);
    QCOMPARE(measured(view)->value("nesoi_replication_lag_versions", {{"origin", "other"}}), 0.0);
}

void TestClusterView::behindIsExactForRecentChangesAndNeverTooLow()
{
    constexpr qint64 count = 20'000;
    Store store;
    ChangeCounter changes(store);
    for (qint64 i = 0; i < count; ++i) {
        const auto path = ResourcePath::parse("/app/a" + QByteArray::number(i));
        store.apply(RecordPointer(Record::create(*path, HybridTime{1}, NodeId{1}, Record::Kind::Tombstone, {})));
        changes.add(1, i);
    }
    ClusterView view = viewOfTwo();
    const auto behindSince = [&](MonotonicMs time) {
        view.members[1].holdsUntil = time;
        return changes.behind(view, view.members[1]);
    };
    QCOMPARE(behindSince(-1), count);
    QCOMPARE(behindSince(count), 0);
    QCOMPARE(behindSince(count - 40), 40);
    for (qint64 time = 0; time < count; time += 777)
        QVERIFY(behindSince(time) >= count - time && behindSince(time) <= (count - time) * 105 / 100);
}

// ---- GET /metrics

void TestClusterView::metricsOfTheClusterArePrometheusText()
{
    const auto page = measured(viewOfTwo());
    QVERIFY2(page, page ? "" : qPrintable(page.error()));
    for (const PrometheusText::Family &family : page->families)
        QVERIFY2(family.name.endsWith("_total") == (family.type == "counter"), family.name);
}

void TestClusterView::metricsTellMembersByStateAndEachByItself()
{
    const auto page = measured(viewOfTwo());
    QVERIFY(page);
    QCOMPARE(page->value("nesoi_cluster_members", {{"state", "alive"}}), 1.0);
    QCOMPARE(page->value("nesoi_cluster_members", {{"state", "suspect"}}), 1.0);
    QCOMPARE(page->value("nesoi_cluster_members", {{"state", "dead"}}), 0.0);
    QCOMPARE(page->value("nesoi_cluster_members", {{"state", "left"}}), 0.0);
    const PrometheusText::Labels second{{"member", "0000000000000002"}};
    QCOMPARE(page->value("nesoi_cluster_member_phi", second), 2.00049);
    QCOMPARE(page->value("nesoi_cluster_member_compared_seconds", {{"member", "0000000000000001"}}), 1.29);
    QVERIFY(!page->value("nesoi_cluster_member_compared_seconds", second));
    QCOMPARE(page->value("nesoi_cluster_member_clock_offset_seconds", second), -0.0012504);
}

void TestClusterView::metricsTellHowComparisonsEnded()
{
    ClusterView view = viewOfTwo();
    view.gossip.comparisons = 7;
    view.gossip.comparisonsFailed = 2;
    const auto page = measured(view);
    QVERIFY(page);
    QCOMPARE(page->value("nesoi_comparisons_total", {{"result", "ok"}}), 7.0);
    QCOMPARE(page->value("nesoi_comparisons_total", {{"result", "failed"}}), 2.0);
    QCOMPARE(page->value("nesoi_catch_ups_total", {{"result", "ok"}}), 7.0);
    QCOMPARE(page->value("nesoi_catch_ups_total", {{"result", "failed"}}), 2.0);
}

void TestClusterView::metricsTellWhoLeads()
{
    ClusterView view = viewOfTwo();
    const auto tells = [](const ClusterView &seen) {
        const auto page = measured(seen);
        return std::pair(page->value("nesoi_cluster_is_leader"), page->value("nesoi_cluster_has_leader"));
    };
    using Told = std::pair<std::optional<double>, std::optional<double>>;
    QCOMPARE(tells(view), Told(1, 1));
    view.leader = {2};
    QCOMPARE(tells(view), Told(0, 1));
    view.leader = {};
    QCOMPARE(tells(view), Told(0, 0));
}

void TestClusterView::aLargeClusterHasABoundedNumberOfSeries()
{
    ClusterView view = viewOfTwo();
    view.members.resize(1000);
    for (size_t i = 0; i < view.members.size(); ++i)
        view.members[i].id = {i + 1};
    const auto page = measured(view);
    QVERIFY(page);
    for (const PrometheusText::Family &family : page->families)
        QVERIFY2(family.samples.size() <= 201, family.name);
    QCOMPARE(page->value("nesoi_cluster_members", {{"state", "alive"}}), 999.0);
    QVERIFY(page->value("nesoi_cluster_member_phi", {{"member", NodeId{200}.toHex()}}).has_value());
    QVERIFY(!page->value("nesoi_cluster_member_phi", {{"member", NodeId{201}.toHex()}}).has_value());
}

QTEST_GUILESS_MAIN(TestClusterView)

} // namespace tst_clusterview

#include "tst_clusterview.moc"
