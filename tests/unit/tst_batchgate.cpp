// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutpart.h"
#include "common/files/formats/format.h"
#include "rolloutnode.h"

#include <QTest>

#include <algorithm>
#include <map>

namespace tst_batchgate
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// A leader, and a service whose instances use the applications "a" and "b", and restart when they have their turn.
struct Service : Node {
    struct Member {
        QByteArray path;
        std::map<char, QByteArray> used{};
        QByteArray more{}; ///< Further attributes
        qint64 backAt = 0;
    };

    Service(int size, const QByteArray &budget)
    {
        const QByteArray policy = "{'name': 'p', 'covers': '/srv/web', 'restart_budget': '" + budget + "'}";
        if (!budget.isEmpty())
            put("/policies/p", policy);
        put("/app/a", "{'name': 'a', 'config': 1}");
        put("/app/b", "{'name': 'b', 'config': 1}");
        for (int i = 0; i < size; ++i)
            members.push_back({"/srv/web/h" + QByteArray::number(i), {{'a', stored('a')}, {'b', stored('b')}}});
        pass(3);
    }

    static ResourcePath app(char name) { return pathOf("/app/" + QByteArray(1, name)); }
    void put(const QByteArray &path, const QByteArray &text)
    {
        write({.document = *parseDocument(pathOf(path), json(text), {})});
    }
    void begin(char name, RolloutOptions::Parameters parameters = {})
    {
        parameters.steps = parameters.steps.value_or("100%");
        parameters.bake = parameters.bake.value_or("1");
        parameters.maxUnavailable = "100%";
        const auto candidate
            = parseDocument(app(name), json("{'config': 2, 'name': '" + QByteArray(1, name) + "'}"), {});
        write(*startRollout(store, isAlive(), {store.find(app(name)), *candidate, *RolloutOptions::parse(parameters)},
                            caller()));
    }
    void rollBack(char name) { write(abortRollout(store, app(name), {}, caller())); }
    void queue(size_t index, const QByteArray &turn)
    {
        members[index].more = ", 'nesoi_late': {'/app/b': '" + turn + "'}, 'nesoi_turn': {'/app/b': {'state': '" + turn
            + "', 'version': '" + stored('b') + "'}}";
    }

    void pass(int seconds)
    {
        for (int i = 0; i < seconds; ++i) {
            for (Member &member : members)
                act(member);
            const auto isDown = [this](const Member &member) { return steady < member.backAt; };
            maxDown = std::max(maxDown, int(std::ranges::count_if(members, isDown)));
            run(1);
        }
    }
    void act(Member &member)
    {
        for (auto &[name, used] : member.used) {
            const RolloutPart part = partOf(name, member);
            const QByteArray wanted = part.mayTry ? toByteArray(part.version) : part.mayReturn ? stored(name) : used;
            if (wanted == used)
                continue;
            used = wanted;
            restarts += name;
            member.backAt = steady + startSeconds.at(name) * second;
            remove(pathOf(member.path));
        }
        if (steady >= member.backAt)
            put(member.path,
                "{'name': '" + member.path.right(2)
                    + "', 'endpoints': {}, 'ttl': 6, 'nesoi_rollout': 1, "
                      "'nesoi_turns': 1, 'using': {'/app/a': '"
                    + member.used['a'] + "', '/app/b': '" + member.used['b'] + "'}" + member.more + '}');
    }

    [[nodiscard]] QByteArray stored(char name) const { return store.find(app(name))->time.toUpdatedAt(); }
    [[nodiscard]] RolloutPart partOf(char name, const Member &member) const
    {
        const RecordPointer found = store.find(app(name).part(ResourceKind::Rollout));
        RolloutSeats seats(parseJsonOrNull(found ? asStd(found->body()) : ""));
        seats.setTurns(turnsIn(store.find(app(name).part(ResourceKind::Turns))));
        return seats.partOf(asStd(member.path));
    }
    [[nodiscard]] bool isPromoted(char name) const { return partOf(name, members[0]).state == "promoted"; }

    std::vector<Member> members;
    std::map<char, int> startSeconds{{'a', 4}, {'b', 4}};
    QByteArray restarts; ///< The application of each one
    int maxDown = 0;
};

} // namespace

class TestBatchGate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingWaitsWithoutABudget()
    {
        Service service(2, "");
        service.begin('a');
        service.begin('b');
        service.pass(2);
        QCOMPARE(service.restarts, "abab");
    }

    void twoRolloutsAlternateWithinTheBudget()
    {
        Service service(6, "34%");
        service.begin('a');
        service.begin('b');
        service.pass(60);
        QCOMPARE(service.restarts, "aabbaabbaabb");
        QCOMPARE(service.maxDown, 2);
        QVERIFY(service.isPromoted('a') && service.isPromoted('b'));
    }

    void aNewLeaderFindsTheOpenBatch()
    {
        for (int moment = 0; moment < 20; moment += 3) {
            Service service(2, "1");
            service.startSeconds['b'] = 9;
            service.begin('a', {.steps = "1"});
            service.begin('b', {.steps = "1"});
            service.pass(moment);
            service.leads = false;
            service.pass(3);
            service.leads = true;
            service.pass(60);
            QCOMPARE(service.maxDown, 1);
            QCOMPARE(service.restarts.size(), 4);
            QVERIFY(service.isPromoted('a') && service.isPromoted('b'));
        }
    }

    void slowRestartsForAnotherApplicationNeitherFailAStepNorSkipAHost()
    {
        for (const char *bake : {"0", "5"}) {
            Service service(3, "1");
            service.startSeconds['b'] = 20;
            service.begin('b');
            service.begin('a', {.steps = "1,2", .bake = bake, .timeout = "6"});
            service.pass(130);
            QCOMPARE(service.restarts.size(), 6);
            QCOMPARE(service.maxDown, 1);
            QVERIFY(service.isPromoted('a') && service.isPromoted('b'));
        }
    }

    void aStuckInstanceUsesTheBudgetForTwoMinutes()
    {
        Service service(3, "1");
        service.startSeconds['a'] = 1000;
        service.begin('a', {.timeout = "10"});
        service.begin('b');
        service.pass(100);
        QVERIFY(!service.isPromoted('b'));
        service.pass(80);
        QVERIFY(!service.isPromoted('a') && service.isPromoted('b'));
    }

    void aRollbackWaitsForTheOpenBatchAndThenComesFirst()
    {
        Service service(3, "1");
        service.begin('b', {.bake = "600"});
        service.pass(30);
        service.begin('a');
        service.pass(2);
        service.rollBack('b');
        service.pass(60);
        QCOMPARE(service.restarts, "bbbabbbaa");
        QCOMPARE(service.maxDown, 1);
        QVERIFY(service.isPromoted('a'));
    }

    void twoRollbacksAlternate()
    {
        Service service(3, "1");
        service.begin('a', {.bake = "600"});
        service.begin('b', {.bake = "600"});
        service.pass(50);
        service.rollBack('a');
        service.rollBack('b');
        service.pass(50);
        QCOMPARE(service.restarts, QByteArray("ab").repeated(6));
        QCOMPARE(service.maxDown, 1);
    }

    void aRollbackAndItsTimersKeepToTheBudgetAcrossSites()
    {
        Service service(4, "1");
        for (size_t i = 0; i < 4; ++i)
            service.members[i].more = i < 2 ? ", 'labels': ['s-eu']" : ", 'labels': ['s-us']";
        service.pass(1);
        service.begin('a', {.bake = "600", .waves = "s-*", .waveSteps = "100%"});
        service.pass(40);
        service.rollBack('a');
        std::set<size_t> batches;
        for (const Service::Member &member : service.members)
            batches.insert(service.partOf('a', member).seat->batchesAhead);
        QCOMPARE(batches, (std::set<size_t>{2, 3, 4, 5}));
        service.pass(40);
        QCOMPARE(service.restarts.size(), 8);
        QCOMPARE(service.maxDown, 1);
    }

    void aRolloutWaitsForTheTurnsOfAWriteButNotForever()
    {
        for (const char *turn : {"waiting", "trying"}) {
            Service service(2, "1");
            service.queue(1, turn);
            service.begin('a', {.timeout = "10"});
            service.pass(110);
            QCOMPARE(service.restarts, "");
            service.pass(20);
            QCOMPARE(service.restarts, "a");
        }
    }

    void aRolloutWaitsLongerForTheTurnOfASlowInstance()
    {
        Service service(2, "1");
        service.queue(1, "trying");
        service.members[1].more += ", 'nesoi_start_timeout': 100";
        service.begin('a', {.timeout = "10"});
        service.pass(190);
        QCOMPARE(service.restarts, "");
        service.pass(20);
        QCOMPARE(service.restarts, "a");
    }

    void aRollbackWaitsOnlyForInstancesThatHaveTheirTurn()
    {
        Service service(2, "1");
        service.begin('a', {.bake = "600"});
        service.pass(20);
        service.queue(1, "trying");
        service.rollBack('a');
        service.pass(20);
        QCOMPARE(service.restarts, "aa");
        service.queue(1, "waiting");
        service.pass(20);
        QCOMPARE(service.restarts, "aaaa");
    }

    void restartsForWritesDoNotFailAStep()
    {
        Service service(2, "1");
        service.begin('a', {.bake = "20"});
        service.pass(15);
        service.queue(0, "trying");
        for (int i = 0; i <= StepWatch::maxRestarts; ++i) {
            service.remove(pathOf(service.members[0].path));
            service.run(1);
            service.pass(2);
        }
        service.pass(25);
        QVERIFY(service.isPromoted('a'));
    }

    void anInstanceThatHasJustServedUsesTheBudgetForAMinute()
    {
        Service service(3, "1");
        service.begin('a');
        service.dead.insert("h2");
        service.members.pop_back();
        service.pass(30);
        QCOMPARE(service.restarts, "");
        service.pass(60);
        QCOMPARE(service.restarts, "aa");
        QVERIFY(service.isPromoted('a'));
    }
};

QTEST_APPLESS_MAIN(TestBatchGate)

} // namespace tst_batchgate

#include "tst_batchgate.moc"
