// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/application.h"
#include "rollout/leader/rolloutdriver.h"
#include "rollout/requests/rolloutplan.h"
#include "rollout/requests/startrequest.h"
#include "store/version.h"

#include <QByteArrayList>

#include <limits>
#include <set>
#include <vector>

namespace nesoi::rollout_test
{

constexpr qint64 second = 1'000'000;
constexpr qint64 epoch = 1'782'000'000 * second;
inline const ResourcePath shop = ResourcePath::restore(ResourceKind::Application, "/app/shop");

inline ResourcePath pathOf(const QByteArray &text)
{
    return *ResourcePath::parse(text);
}

/// Returns JSON that was written with single quotes.
inline QByteArray json(QByteArray text)
{
    return text.replace('\'', '"');
}

inline Document application(const QByteArray &config, const QByteArray &more = {})
{
    return *parseDocument(shop, json("{'name': 'shop', 'config': " + config + more + '}'), storedLimits);
}

/// Returns the names of the hosts, such as "a | b c".
inline QByteArray namesIn(const RolloutSteps &steps)
{
    QByteArrayList texts;
    for (const std::vector<ResourcePath> &step : steps) {
        QByteArrayList names;
        for (const ResourcePath &host : step)
            names.append(host.name().toByteArray());
        texts.append(names.join(' '));
    }
    return texts.join(" | ");
}

inline QByteArray typeOf(const WriteOutcome &outcome)
{
    return outcome.problem ? outcome.problem->type : QByteArray("done");
}

/// A leader with a store, a driver, and a clock that the test moves.
struct Node {
    explicit Node(quint64 id = 1)
        : author{id}
    {
    }

    template <typename Job>
    void inBatch(Job job)
    {
        Batch batch({.store = store,
                     .clock = clock,
                     .now = now(),
                     .author = author,
                     .maxStorage = maxStorage,
                     .acceptsTokens = true});
        job(batch);
        Commit commit;
        for (Record *record : batch.records())
            commit.changes.push_back(store.apply(RecordPointer(record)));
        for (const ResourcePath &path : pathsToNotice(commit))
            driver.notice(path);
    }
    WriteOutcome write(WriteRequest request)
    {
        WriteOutcome outcome;
        inBatch([&](Batch &batch) { outcome = batch.decide(request); });
        return outcome;
    }
    void remove(const ResourcePath &path)
    {
        write({.operation = WriteRequest::Operation::Delete, .document = {path, {}}});
    }
    void receive(const RecordPointer &record)
    {
        inBatch([&](Batch &batch) { batch.add(record); });
    }
    void receiveAll(const Node &other)
    {
        for (const RecordQueue &records : other.store.snapshot()) {
            for (RecordQueue queue = records; !queue.isEmpty();)
                receive(queue.takeFirst());
        }
        if (other.record())
            receive(other.record());
    }
    void heartbeat(const QByteArray &host, const QByteArray &version, const QByteArray &more = ", 'nesoi_rollout': 1")
    {
        const ResourcePath path = pathOf(host.startsWith('/') ? host : "/srv/web/" + host);
        const QByteArray body = "{'endpoints': {}, 'ttl': 6, 'name': '" + path.name().toByteArray()
            + "', 'using': {'/app/shop': '" + version + "'}" + more + '}';
        write({.document = *parseDocument(path, json(body), {})});
    }

    /// covers: without "/app/".
    void putPolicy(const QByteArray &name, const QByteArray &covers, const QByteArray &more = {})
    {
        const QByteArray body = "{'name': '" + name + "', 'covers': '/app/" + covers + '\'' + more + '}';
        write({.document = *parseDocument(pathOf("/policies/" + name), json(body), {})});
    }

    /// Stores the application and the hosts a, b and c.
    void fill()
    {
        write({.document = application("1")});
        for (const char *host : {"a", "b", "c"})
            heartbeat(host, "old");
    }
    Result<WriteRequest, Problem> prepare(const Document &candidate, const RolloutOptions::Parameters &parameters)
    {
        return startRollout(store, isAlive(), {store.find(shop), candidate, *RolloutOptions::parse(parameters)},
                            caller());
    }
    WriteOutcome start(const Document &candidate = application("2"),
                       const RolloutOptions::Parameters &parameters = {.steps = "1", .bake = "10"})
    {
        auto request = prepare(candidate, parameters);
        return request ? write(*request) : WriteOutcome{.problem = request.error()};
    }
    WriteOutcome abort(const QByteArray &version = {}) { return write(abortRollout(store, shop, version, caller())); }
    WriteOutcome promote() { return write(promoteRollout(store, shop, {}, caller())); }

    RolloutDriver::Progress advance()
    {
        steady += RolloutDriver::interval;
        return driver.advance({.leads = leads, .horizon = horizon, .steadyNow = steady, .clusterNow = now()});
    }
    /// Lets time pass. healthy: hosts that use the candidate and send a heartbeat each second.
    void run(double seconds, const QByteArrayList &healthy = {})
    {
        for (int tick = 0; tick < qRound(seconds * 10); ++tick) {
            for (const QByteArray &host : tick % 10 == 0 ? healthy : QByteArrayList())
                heartbeat(host, rollout().version());
            RolloutDriver::Progress progress = advance();
            for (RolloutMove &move : progress.moves)
                inBatch([&](Batch &batch) { (void)move.apply(batch); });
            for (LeaderWrites &writes : progress.writes)
                inBatch([&](Batch &batch) { (void)writes.apply(batch); });
        }
    }

    [[nodiscard]] qint64 now() const { return epoch + steady + skew; }
    [[nodiscard]] RolloutCaller caller() const { return {client, "a larger pool", now()}; }
    [[nodiscard]] IsHostAlive isAlive() const
    {
        return [this](const ResourcePath &host) { return !dead.contains(host.name().toByteArray()); };
    }
    [[nodiscard]] RecordPointer record() const { return store.find(shop.part(ResourceKind::Rollout)); }
    [[nodiscard]] Rollout rollout() const { return Rollout::parse(*record()).value(); }
    [[nodiscard]] QByteArray config() const { return topLevelMember(store.find(shop)->body(), "config").toByteArray(); }
    /// Returns a text such as "running 2" or "taken-back /srv/web/a exit".
    [[nodiscard]] QByteArray state() const
    {
        const Rollout current = rollout();
        const QByteArray name = rolloutStateName(current.state).toByteArray();
        if (current.failure)
            return name + ' ' + toByteArray(current.failure->path + ' ' + current.failure->cause.name());
        return current.state == RolloutState::Running ? name + ' ' + QByteArray::number(current.step) : name;
    }
    [[nodiscard]] QByteArray plan(const RolloutOptions::Parameters &parameters, const QByteArray &config = "2",
                                  const QByteArray &more = {}) const
    {
        const auto made = planRollout(store, isAlive(), *store.find(shop), application(config, more),
                                      *RolloutOptions::parse(parameters));
        return made ? namesIn(made->steps) : made.error().detail;
    }
    /// Stores a later record of the rollout with another text.
    void edit(const QByteArray &before, const QByteArray &after)
    {
        const QByteArray text = record()->body().toByteArray().replace(json(before), json(after));
        receive(RecordPointer(
            Record::create(record()->path(), {record()->time.ticks + 1}, {9}, Record::Kind::Value, text)));
    }

    NodeId author;
    Store store;
    HybridClock clock;
    std::set<QByteArray> dead;
    QByteArray client = "alice";
    MetricReading reading; ///< The response to each query.
    QByteArrayList queries;
    RolloutDriver driver{store, isAlive(), [this](const QByteArray &query, const auto &done) {
                             queries.append(query);
                             done(reading);
                         }};
    qint64 steady = 0;
    qint64 skew = 0;
    qint64 maxStorage = std::numeric_limits<qint64>::max();
    bool leads = true;
    ExpiryHorizon horizon;
};

} // namespace nesoi::rollout_test
