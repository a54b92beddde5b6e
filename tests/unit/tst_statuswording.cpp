// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/statussituation.h"
#include "rollout/leader/revertwatch.h"
#include "status/statusentry.h"

#include <QJsonDocument>
#include <QTest>

#include <utility>

namespace tst_statuswording
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns the summary and the next step.
std::pair<QString, QString> sentencesOf(StatusType type, StatusSituation situation)
{
    const QJsonDocument printed = QJsonDocument::fromJson(StatusEntry{type, "/app/shop", {}, 1, situation}.print());
    return {printed[u"summary"].toString(), printed[u"next_step"].toString()};
}

} // namespace

class StatusWordingTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyTypeHasSentences()
    {
        for (size_t type = 0; type < statusTypeCount; ++type) {
            const auto [summary, nextStep] = sentencesOf(StatusType(type), StatusSituation::Usual);
            QVERIFY2(!summary.isEmpty() && !nextStep.isEmpty(), traitsOf(StatusType(type)).name);
        }
    }

    void everySituationHasSentencesOfItsOwn()
    {
        const auto usual = sentencesOf(StatusType::ClusterOpen, StatusSituation::Usual);
        for (size_t number = 1; number < statusSituationCount; ++number) {
            const auto situation = StatusSituation(number);
            const auto own = sentencesOf(StatusType::ClusterOpen, situation);
            QVERIFY2(!own.first.isEmpty() && !own.second.isEmpty() && own != usual,
                     std::string(traitsOf(situation).name).c_str());
        }
    }

    void everySituationReachesOtherNodes()
    {
        for (size_t number = 0; number < statusSituationCount; ++number) {
            const StatusEntry entry{StatusType::RevertBlocked, "/app/shop", {}, 1'000'000, StatusSituation(number)};
            QVERIFY(StatusEntry::parse(entry.toJson()) == entry);
        }
    }

    void everyObstacleHasASituation()
    {
        for (const char *obstacle : revertObstacleNames)
            QVERIFY2(situationOfObstacle(obstacle).has_value(), obstacle);
    }

    void aSituationOfALaterReleaseGetsTheUsualSentences()
    {
        const auto entry = StatusEntry::parse(
            {{u"type"_s, u"revert-blocked"_s}, {u"situation"_s, u"eclipse"_s}, {u"path"_s, u"/app/shop"_s}});
        QVERIFY(entry && entry->situation == StatusSituation::Usual);
    }

    void olderNodesShowTheSituationInTheDetails_data()
    {
        QTest::addColumn<QByteArray>("details");
        QTest::addColumn<QByteArray>("situation");
        const auto add = [](const char *situation, const QJsonObject &details) {
            QTest::newRow(situation) << QJsonDocument(details).toJson() << QByteArray(situation);
        };
        const std::pair<QString, QJsonValue> application{u"application"_s, u"/app/shop"_s};
        const std::pair<QString, QJsonValue> write{u"cause"_s, u"write"_s};
        add("usual", {{u"approvals"_s, 2}, {u"approved"_s, 1}});
        add("approved", {{u"approvals"_s, 2}, {u"approved"_s, 2}});
        add("after-change", {application});
        add("application-missing", {application, {u"wait_cause"_s, u"missing"_s}});
        add("application-gone", {application, {u"wait_cause"_s, u"missing"_s}, {u"deleted_at"_s, u"2026"_s}});
        add("write-failed", {write});
        add("write-failing", {write, {u"count"_s, 1}});
        add("held-write-failing", {write, {u"count"_s, 1}, {u"restart_budget"_s, true}});
        add("second-trial", {write, {u"count"_s, 1}, {u"suspected"_s, true}});
        add("blocked-by-schema", {{u"obstacle"_s, u"schema"_s}});
        add("upgraded", {{u"voters"_s, 3}, {u"upgraded"_s, true}});
        add("memory-low", {{u"memory"_s, true}});
    }
    void olderNodesShowTheSituationInTheDetails()
    {
        QFETCH(const QByteArray, details);
        QFETCH(const QByteArray, situation);
        const auto found = situationOfEntry({{u"details"_s, QJsonDocument::fromJson(details).object()}});
        QVERIFY(found && found == parseStatusSituation(situation.toStdString()));
    }
};

QTEST_APPLESS_MAIN(StatusWordingTest)

} // namespace tst_statuswording

#include "tst_statuswording.moc"
