// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/revertwatch.h"
#include "rolloutnode.h"
#include "store/recordfields.h"

#include <QTest>

#include <future>

namespace tst_revertwatch
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// /app/shop has two versions and automatic reverts. A policy covers /srv/prod.
struct Fleet : Node {
    Fleet()
    {
        write({.document = application("1")});
        good = store.find(shop);
        steady += second;
        write({.document = application("2")});
        bad = store.find(shop)->time.toUpdatedAt();
        putPolicy("shop", "shop", ", 'auto_revert': true");
        put("/policies/prod", "{'name': 'prod', 'covers': '/srv/prod', 'floor': '50%'}");
    }

    void put(const QByteArray &path, const QByteArray &body)
    {
        write({.document = *parseDocument(pathOf(path), json(body), storedLimits)});
    }

    /// state: "good", "refused" or a TurnState.
    void report(const QByteArray &host, const QByteArray &state)
    {
        const QByteArray turn = ", 'nesoi_turn': {'/app/shop': {'version': '" + bad + "', 'state': '" + state + "'}}";
        if (state == "good" || state == "cleared")
            heartbeat("/srv/" + host, bad, turn);
        else
            heartbeat("/srv/" + host, good->time.toUpdatedAt(),
                      turn + ", 'refused': {'/app/shop': {'version': '" + bad + "', 'cause': 'exit'}}");
    }

    /// Returns the reason of the revert, its obstacle, or "nothing".
    [[nodiscard]] QByteArray judge() const
    {
        RevertWatch watch(store, isAlive(), {}, [this](const Record &) {
            std::promise<RecordPointer> found;
            found.set_value(good);
            return found.get_future();
        });
        watch.noticeAll();
        for (qint64 time = 0; time < 20 * second; time += second) {
            if (const RevertWatch::Step step = watch.advance(time, time, now()); !step.reverts.empty())
                return reasonIn(step.reverts.front().writes.front().fields);
        }
        return watch.blocked().empty() ? "nothing" : revertObstacleNames.at(size_t(watch.blocked().front().obstacle));
    }

    RecordPointer good;
    QByteArray bad;
};

} // namespace

class TestRevertWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyEvidenceFromProductionCounts_data()
    {
        QTest::addColumn<QByteArray>("result");
        const auto row = [](const char *hosts, const QByteArray &result) { QTest::newRow(hosts) << result; };
        row("dev:refused dev:refused dev:good", "2 of 3");
        row("dev:refused dev:refused prod:good", "nothing");
        row("dev:good dev:good prod:refused", "1 of 1");
        row("prod:suspected prod:suspected", "nothing");
        row("prod:suspected prod:retrying prod:refused", "nothing");
        row("prod:suspected prod:refused prod:refused", "2 of 3");
        row("prod:suspected prod:suspected prod:blamed", "3 of 3");
        row("prod:suspected prod:blamed prod:cleared", "nothing");
        row("prod:suspected dev:blamed", "nothing");
        row("prod:suspected prod:blamed dev:cleared", "2 of 2");
    }

    void onlyEvidenceFromProductionCounts()
    {
        QFETCH(const QByteArray, result);
        Fleet fleet;
        int number = 0;
        for (const QByteArray &host : QByteArray(QTest::currentDataTag()).split(' '))
            fleet.report(host.split(':').first() + '/' + QByteArray::number(++number), host.split(':').last());
        QCOMPARE(fleet.judge().left(result.size()), result);
    }

    void aFileThatCannotBeWrittenRevertsNothing()
    {
        Fleet fleet;
        for (const char *host : {"/srv/prod/a", "/srv/prod/b"})
            fleet.heartbeat(host, fleet.good->time.toUpdatedAt(),
                            ", 'refused': {'/app/shop': {'version': '" + fleet.bad + "', 'cause': 'write'}}");
        fleet.report("prod/c", "refused");
        QCOMPARE(fleet.judge(), "nothing");
    }

    void aRevertWaitsForAnInstanceThatStartsSlowly()
    {
        Fleet fleet;
        fleet.report("prod/a", "refused");
        fleet.steady += second;
        fleet.put("/srv/prod/b/health",
                  "{'nesoi_state': 'restarting', 'reason': 'So it is.', 'nesoi_start_timeout': 200, "
                  "'using': {'/app/shop': '"
                      + fleet.bad + "'}}");
        fleet.steady += 190 * second;
        QCOMPARE(fleet.judge(), "nothing");
        fleet.steady += 20 * second;
        QVERIFY(fleet.judge().startsWith("1 of 1"));
    }

    void otherServicesDoNotDecideWhileProductionIsAway()
    {
        Fleet fleet;
        fleet.report("dev/a", "refused");
        fleet.report("prod/b", "good");
        fleet.dead.insert("b");
        QCOMPARE(fleet.judge(), "nothing");
        fleet.steady += second;
        fleet.remove(pathOf("/srv/prod/b"));
        QCOMPARE(fleet.judge(), "nothing");
        fleet.steady += 60 * second;
        QVERIFY(fleet.judge().endsWith("(cause: exit). Hosts: /srv/dev/a."));
        fleet.put("/srv/prod/b/health",
                  "{'nesoi_state': 'restarting', 'reason': 'So it is.', 'using': {'/app/shop': '" + fleet.bad + "'}}");
        QCOMPARE(fleet.judge(), "nothing");
    }

    void aRefusalThatDoesNotCountMakesNoCompanion()
    {
        Fleet fleet;
        fleet.put("/app/mail", "{'name': 'mail', 'config': 1}");
        const QByteArray mail = fleet.store.find(pathOf("/app/mail"))->time.toUpdatedAt();
        const auto refuseBoth = [&](const QByteArray &state) {
            const QByteArray old = fleet.good->time.toUpdatedAt();
            fleet.put("/srv/dev/a",
                      "{'name': 'a', 'endpoints': {}, 'using': {'/app/shop': '" + old + "', '/app/mail': '" + old
                          + "'}, 'refused': {'/app/shop': {'version': '" + fleet.bad + "'}, '/app/mail': {'version': '"
                          + mail + "'}}, 'nesoi_turn': {'/app/mail': {'version': '" + mail + "', 'state': '" + state
                          + "'}}}");
        };
        refuseBoth("suspected");
        QVERIFY(fleet.judge().startsWith("1 of 1"));
        refuseBoth("blamed");
        QCOMPARE(fleet.judge(), "other-application");
        fleet.put("/srv/prod/b", "{'name': 'b', 'endpoints': {}, 'using': {'/app/mail': '" + mail + "'}}");
        QVERIFY(fleet.judge().startsWith("1 of 1"));
    }

    void theReasonNamesTheHostsThatFit()
    {
        for (const auto &[padding, end] : {std::pair(0, "/4 and 2 more."), std::pair(125, "x2 and 4 more.")}) {
            Fleet fleet;
            for (int i = 0; i < 7; ++i)
                fleet.report('a' + QByteArray(padding, 'x') + '/' + QByteArray(padding, 'x') + QByteArray::number(i),
                             "refused");
            QVERIFY2(fleet.judge().endsWith(end), fleet.judge().constData());
        }
    }
};

QTEST_APPLESS_MAIN(TestRevertWatch)

} // namespace tst_revertwatch

#include "tst_revertwatch.moc"
