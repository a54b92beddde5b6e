// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/instances/hostattributes.h"
#include "common/files/patches/instanceconfig.h"

#include <QTest>

namespace tst_instanceconfig
{

using namespace nesoi;

class InstanceConfigTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void attributesOfTheUserMakeNoInstance();
    void theLastPatchWinsAndUnusedPinsAreDropped();
    void aFileStaysUnlessAPatchChangesItsJson();
};

void InstanceConfigTest::attributesOfTheUserMakeNoInstance()
{
    const auto used = usedApplications(parseJsonOrNull(R"({"using": {"/app/a": "2026-01-01 00:00:00.000000",
        "/app/b": "yes", "/app/c/schema": "2026-01-01 00:00:00.000000", "d": "2026-01-01 00:00:00.000000"}})"));
    QVERIFY(used.size() == 1 && used.contains("/app/a"));
}

void InstanceConfigTest::theLastPatchWinsAndUnusedPinsAreDropped()
{
    const ConfigValue document = parseJsonOrNull(R"({"for": {"web1": {"a": 1}, "canary": {"a": 2}}})");
    InstanceConfig config{.values = parseJsonOrNull(R"-({"a": "nesoi-secret(db)"})-"), .pins = {{"db", "1"}}};
    QVERIFY(!config.applyPatches({}));
    QVERIFY(config.pins.contains("db"));
    QVERIFY(!config.applyPatches(findPatches(document, {"canary", "other", "web1"})));
    QCOMPARE(config.file.text, "{\n  \"a\": 1\n}\n");
    QVERIFY(config.pins.empty());
}

void InstanceConfigTest::aFileStaysUnlessAPatchChangesItsJson()
{
    const auto changes = [](ConfigFormat format, const ConfigValue &patch) {
        const InstanceConfig before{{.format = format, .text = "[ 1 ]"}, parseJsonOrNull("[1]")};
        InstanceConfig after = before;
        return !after.applyPatches({patch}) && after != before;
    };
    QVERIFY(changes(ConfigFormat::Json, parseJsonOrNull("[2]")));
    QVERIFY(!changes(ConfigFormat::Json, parseJsonOrNull("[1]")));
    QVERIFY(!changes(ConfigFormat::Yaml, parseJsonOrNull("[2]")));
}

QTEST_GUILESS_MAIN(InstanceConfigTest)

} // namespace tst_instanceconfig

#include "tst_instanceconfig.moc"
