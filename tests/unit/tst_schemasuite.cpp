// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/format.h"
#include "schema/jsonschema.h"

#include <QDir>
#include <QFile>
#include <QTest>

namespace tst_schemasuite
{

using namespace nesoi;

/// Runs the required cases of the public JSON Schema Test Suite. NESOI_SCHEMA_SUITE names another copy than Debian's.
class SchemaSuiteTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void requiredCasesPass();
    void remoteReferencesAreRefused();

private:
    /// Returns the groups of a file. Each has a schema and its cases.
    [[nodiscard]] std::vector<ConfigValue> groupsOf(const QString &name) const;

    QDir m_folder;
};

void SchemaSuiteTest::initTestCase()
{
    m_folder.setPath(qEnvironmentVariable("NESOI_SCHEMA_SUITE", QStringLiteral("/usr/share/json-schema-test-suite")));
    if (!m_folder.cd(QStringLiteral("tests/draft7"))) {
        QVERIFY2(!qEnvironmentVariableIsSet("NESOI_SCHEMA_SUITE"), "NESOI_SCHEMA_SUITE has no folder tests/draft7.");
        QSKIP("The package json-schema-test-suite is not installed.");
    }
}

std::vector<ConfigValue> SchemaSuiteTest::groupsOf(const QString &name) const
{
    QFile file(m_folder.filePath(name));
    const auto groups = parseStrictJson(file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "");
    return groups ? groups->children : std::vector<ConfigValue>{};
}

void SchemaSuiteTest::requiredCasesPass()
{
    QStringList names = m_folder.entryList({QStringLiteral("*.json")}, QDir::Files);
    names.removeOne(QStringLiteral("refRemote.json"));
    int count = 0;
    int passed = 0;
    for (const QString &name : names) {
        const auto groups = groupsOf(name);
        QVERIFY2(!groups.empty(), qPrintable(name));
        for (const ConfigValue &group : groups) {
            const auto schema = JsonSchema::compile(*group.find("schema"));
            for (const ConfigValue &test : group.find("tests")->children) {
                SchemaBudget budget;
                const SchemaReport report = schema ? schema->check(*test.find("data"), budget) : SchemaReport{};
                ++count;
                if (schema && !report.unfinished && report.isValid() == (test.find("valid")->text == "true"))
                    ++passed;
                else
                    qWarning() << name << group.find("description")->text.c_str() << printCompact(test).c_str();
            }
        }
    }
    qInfo("%d of %d cases pass", passed, count);
    QVERIFY(count > 300);
    QCOMPARE(passed, count);
}

void SchemaSuiteTest::remoteReferencesAreRefused()
{
    const auto groups = groupsOf(QStringLiteral("refRemote.json"));
    QVERIFY(!groups.empty());
    for (const ConfigValue &group : groups) {
        const auto schema = JsonSchema::compile(*group.find("schema"));
        QVERIFY2(!schema && schema.error().violations.front().reason.starts_with("refers to another document"),
                 group.find("description")->text.c_str());
    }
}

QTEST_GUILESS_MAIN(SchemaSuiteTest)

} // namespace tst_schemasuite

#include "tst_schemasuite.moc"
