// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "rolloutnode.h"

#include <QTest>

#include <map>

namespace tst_metricwatch
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

constexpr double good = 1; // The limit itself.
constexpr double bad = 1.5;

std::vector<ResourcePath> hosts(const QByteArrayList &names)
{
    std::vector<ResourcePath> paths;
    for (const QByteArray &name : names)
        paths.push_back(pathOf("/srv/" + name));
    return paths;
}

/// A step with a bake of 10 s, so a reading is due every 2 s, and a timeout of 20 s. Its bake begins at time 0.
struct Step {
    explicit Step(const QByteArrayList &metrics = {"errors"}, int step = 1)
        : rollout(rolloutWith(metrics))
        , watch(rollout, step, [this](const QByteArray &query, const auto &done) { ask(query, done); })
    {
    }

    static Rollout rolloutWith(const QByteArrayList &metrics)
    {
        Rollout rollout{.candidate = application("2"),
                        .startedAt = epoch,
                        .steps = {hosts({"web/a"})},
                        .bake = 10 * second,
                        .timeout = 20 * second};
        for (const QByteArray &name : metrics)
            rollout.metrics.push_back({name, name + " {{elapsed}}", good});
        return rollout;
    }
    void ask(const QByteArray &query, const std::function<void(MetricReading)> &done)
    {
        queries.append(query);
        if (const auto response = responses.find(query.split(' ').first()); response != responses.end())
            done(response->second);
        else
            pending.push_back(done);
    }
    /// Lets time pass, up to half a second after this one. Returns "passed", "open" or the failure.
    QByteArray until(int seconds)
    {
        MetricWatch::Verdict verdict;
        for (; now < seconds * second + second / 2; now += second / 10)
            verdict = watch.update(
                bakingSince, [] { return MetricHosts(); }, now, epoch + now);
        if (verdict.failure)
            return toByteArray(verdict.failure->cause.name() + ": " + verdict.failure->detail);
        return verdict.hasPassed ? "passed" : "open";
    }
    /// The same, while Prometheus has this value for the first metric.
    QByteArray until(int seconds, std::optional<double> value)
    {
        responses["errors"] = {.value = value, .problem = value ? "" : "The result is empty."};
        return until(seconds);
    }

    Rollout rollout;
    MetricWatch watch;
    qint64 now = 0;
    std::optional<qint64> bakingSince = 0;
    std::map<QByteArray, MetricReading> responses; ///< By the metric. Other queries stay pending.
    std::vector<std::function<void(MetricReading)>> pending;
    QByteArrayList queries;
};

} // namespace

class TestMetricWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void placeholdersAreFilled()
    {
        const QByteArray query = "{{candidates}} {{others}} {{elapsed}} {{candidates}}";
        QCOMPARE(fillQuery(query, {hosts({"web/b.1", "web/a"}), hosts({"web/c"}), hosts({"web/a"})}, 12'500'999),
                 "a|b[.]1 c 12500ms a|b[.]1");
        // A name in two services is one host for Prometheus, and that has the candidate.
        QCOMPARE(fillQuery(query, {hosts({"web/a", "jobs/a"}), hosts({"mail/a", "web/b"})}, second), "a b 1000ms a");
        // In the last step, the earlier hosts stand in. Without any, nothing may match.
        QCOMPARE(fillQuery(query, {hosts({"web/a", "web/b"}), {}, hosts({"web/a"})}, second), "a|b a 1000ms a|b");
        QCOMPARE(fillQuery(query, {hosts({"web/a"})}, second), "a / 1000ms a");
    }

    void largeGroupsAreSampledEvenly()
    {
        for (const int size : {99, 100, 101, 250, 5000}) {
            QByteArrayList names;
            for (int i = 0; i < size; ++i)
                names.append("web/" + QByteArray::number(10'000 + i));
            const QByteArrayList sample = fillQuery("{{others}}", {.others = hosts(names)}, 0).split('|');
            QCOMPARE(sample.size(), std::min(size, 100));
            for (int i = 0; i < sample.size(); ++i)
                QVERIFY(qAbs(sample[i].toInt() - 10'000 - i * size / sample.size()) <= 1);
        }
    }

    void onlyAGoodReadingAfterTheBakePasses()
    {
        Step step;
        QCOMPARE(step.until(9, good), "open");
        QCOMPARE(step.until(10, std::nullopt), "open");
        QCOMPARE(step.until(12, good), "passed");
        QCOMPARE(step.queries.join(',').replace("errors ", ""), "2000ms,4000ms,6000ms,8000ms,10000ms,12000ms");
        QCOMPARE(step.until(14, std::nullopt), "open");
    }

    void aStepNeedsThreeGoodReadingsInARow()
    {
        for (const std::optional<double> duringBake : {std::optional<double>(), std::optional(bad)}) {
            Step step;
            QCOMPARE(step.until(6, duringBake ? std::optional(good) : std::nullopt), "open");
            QCOMPARE(step.until(10, duringBake), "open");
            QCOMPARE(step.until(14, good), "open");
            QCOMPARE(step.until(16, good), "passed");
        }
    }

    void threeBadReadingsInARowFail()
    {
        Step step;
        QCOMPARE(step.until(4, bad), "open");
        QCOMPARE(step.until(6, good), "open");
        QCOMPARE(step.until(10, bad), "open");
        QCOMPARE(step.until(12, std::nullopt), "open"); // It does not interrupt the row.
        QCOMPARE(step.until(14, bad), "metric: errors 1.5, limit 1.");
        QCOMPARE(step.until(20, good), "metric: errors 1.5, limit 1.");
    }

    void theTimeoutEndsAStepWithoutAGoodReading()
    {
        Step empty;
        QCOMPARE(empty.until(8, good), "open");
        QCOMPARE(empty.until(29, std::nullopt), "open");
        QCOMPARE(empty.until(30), "no-data: There is no reading of errors. The result is empty.");

        Step lastIsBad;
        QCOMPARE(lastIsBad.until(29, std::nullopt), "open");
        QCOMPARE(lastIsBad.until(30, bad), "metric: errors 1.5, limit 1.");

        Step late;
        QCOMPARE(late.until(27, std::nullopt), "open");
        QCOMPARE(late.until(30, good), "no-data: There are too few good readings of errors.");

        Step silent;
        QCOMPARE(silent.until(30), "no-data: There is no reading of errors. Prometheus has not responded.");
        QCOMPARE(silent.queries.size(), 2);
    }

    void aResponseCountsForTheTimeOfItsQuery()
    {
        Step step;
        QCOMPARE(step.until(6, good), "open");
        step.responses.clear();
        QCOMPARE(step.until(11), "open");
        step.pending.at(0)({.value = good});
        QCOMPARE(step.until(12), "open");
        step.pending.at(1)({.value = good});
        QCOMPARE(step.until(13), "passed");
    }

    void aRestartedBakeNeedsItsOwnReadings()
    {
        Step step;
        QCOMPARE(step.until(10, good), "passed");
        step.responses.clear();
        QCOMPARE(step.until(12), "passed");
        step.bakingSince.reset();
        QCOMPARE(step.until(40), "open");
        QCOMPARE(step.pending.size(), size_t(1));
        step.pending.at(0)({.value = good});
        step.bakingSince = 40 * second;
        QCOMPARE(step.until(49, std::nullopt), "open");
        QCOMPARE(step.queries.last(), "errors 8000ms");
        QCOMPARE(step.until(52, good), "open");
        QCOMPARE(step.until(54), "passed");
    }

    void aPartialResultCanOnlyBeBad()
    {
        Step step;
        step.responses["errors"] = {.problem = "Partial.", .highestOfPart = good};
        QCOMPARE(step.until(20), "open");
        step.responses["errors"].highestOfPart = bad;
        QCOMPARE(step.until(26), "metric: errors 1.5, limit 1.");
    }

    void eachMetricMustPass()
    {
        Step step({"errors", "latency"});
        step.responses["latency"] = {};
        QCOMPARE(step.until(10, good), "open");
        step.responses["latency"] = {.value = good};
        QCOMPARE(step.until(16), "passed");
        step.responses["latency"] = {.value = bad};
        QCOMPARE(step.until(22), "metric: latency 1.5, limit 1.");
    }

    void theTrialNeedsAnyValue()
    {
        Step repair({"errors"}, MetricWatch::trialStep);
        QCOMPARE(repair.until(0, bad), "passed");
        QCOMPARE(repair.until(5), "passed");
        QCOMPARE(repair.queries.first(), "errors 60000ms");

        Step empty({"errors"}, MetricWatch::trialStep);
        QCOMPARE(empty.until(19, std::nullopt), "open");
        QVERIFY(empty.until(20).startsWith("no-data"));

        Step invalid({"errors"}, MetricWatch::trialStep);
        invalid.responses["errors"] = {.problem = "Bad query.", .isHopeless = true};
        QCOMPARE(invalid.until(0), "no-data: There is no reading of errors. Bad query.");
    }

    void theLatestReadingsOfOneRolloutAreKept()
    {
        Node node;
        Step step;
        const auto store = [&] {
            node.write(step.watch.takeReadings(node.store, step.rollout).value());
            QByteArrayList verdicts;
            const auto body = parseStrictJson(asStd(node.store.find(shop.part(ResourceKind::Readings))->body()));
            for (const ConfigValue &reading : body->at("readings").children)
                verdicts.append(toByteArray(reading.at("verdict").text));
            return verdicts;
        };
        step.until(2, std::numeric_limits<double>::infinity());
        QCOMPARE(store().join(' '), "bad");
        QVERIFY(!step.watch.takeReadings(node.store, step.rollout));
        step.until(4, std::nullopt);
        QCOMPARE(store().join(' '), "bad missing");
        step.until(204, good);
        QCOMPARE(store(), QByteArrayList(100, "good"));
        step.rollout.startedAt += second;
        step.until(206, bad);
        QCOMPARE(store().join(' '), "bad");
    }
};

QTEST_APPLESS_MAIN(TestMetricWatch)

} // namespace tst_metricwatch

#include "tst_metricwatch.moc"
