// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "common/schema/jsonschema.h"
#include "needs.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>

namespace tst_schemasuite
{

using namespace nesoi;

/// Runs the required cases of the public JSON Schema Test Suite. NESOI_SCHEMA_SUITE names another copy than Debian's.
class SchemaSuiteTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void requiredCasesPass_data();
    void requiredCasesPass();
    void remoteReferencesAreRefused();

private:
    /// Returns the groups of a file. Each has a schema and its cases.
    [[nodiscard]] std::vector<ConfigValue> groupsOf(const QString &name) const;

    QDir m_folder;
};

void SchemaSuiteTest::initTestCase()
{
    if (!qEnvironmentVariableIsSet("NESOI_SCHEMA_SUITE"))
        NEEDS("schema-suite");
    m_folder.setPath(qEnvironmentVariable("NESOI_SCHEMA_SUITE", QStringLiteral("/usr/share/json-schema-test-suite")));
    QVERIFY2(m_folder.cd(QStringLiteral("tests")), "NESOI_SCHEMA_SUITE has no folder tests.");
}

std::vector<ConfigValue> SchemaSuiteTest::groupsOf(const QString &name) const
{
    QFile file(m_folder.filePath(name));
    const auto groups = parseStrictJson(file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "");
    return groups ? groups->children : std::vector<ConfigValue>{};
}

/// Returns whether a schema was refused because it needs one of the documents that the suite serves.
bool needsRemoteDocument(const ConfigValue &source, const Result<JsonSchema, SchemaReport> &schema)
{
    if (schema || printCompact(source).find("http://localhost:1234/") == std::string::npos)
        return false;
    const SchemaFinding &error = schema.error().violations.front();
    return error.keyword == "$schema" || error.reason.starts_with("refers to another document");
}

void SchemaSuiteTest::requiredCasesPass_data()
{
    QTest::addColumn<QString>("draft");
    QTest::newRow("draft7") << QStringLiteral("draft7");
    if (m_folder.exists(QStringLiteral("draft2020-12"))) // Debian's copy is older.
        QTest::newRow("draft2020-12") << QStringLiteral("draft2020-12");
}

void SchemaSuiteTest::requiredCasesPass()
{
    QFETCH(QString, draft);
    const QStringList names = QDir(m_folder.filePath(draft)).entryList({QStringLiteral("*.json")}, QDir::Files);
    int count = 0;
    int passed = 0;
    std::size_t remote = 0;
    std::uint64_t maxSteps = 0;
    for (const QString &name : names) {
        const auto groups = groupsOf(draft + u'/' + name);
        QVERIFY2(!groups.empty(), qPrintable(name));
        for (const ConfigValue &group : groups) {
            const auto schema = JsonSchema::compile(*group.find("schema"));
            if (needsRemoteDocument(group.at("schema"), schema)) {
                qInfo() << "Needs a remote document:" << name << group.at("description").text.c_str();
                remote += group.at("tests").children.size();
                continue;
            }
            QVERIFY(draft != u"draft7" || !schema || schema->isPlainDraft7());
            for (const ConfigValue &test : group.find("tests")->children) {
                SchemaBudget budget;
                const SchemaReport report = schema ? schema->check(*test.find("data"), budget) : SchemaReport{};
                ++count;
                maxSteps = std::max(maxSteps, SchemaBudget().steps - budget.steps);
                if (schema && !report.unfinished && report.isValid() == (test.find("valid")->text == "true"))
                    ++passed;
                else
                    qWarning() << name << group.find("description")->text.c_str() << printCompact(test).c_str();
            }
        }
    }
    qInfo() << passed << "of" << count << "cases pass, in at most" << maxSteps << "steps;" << remote << "are remote";
    QVERIFY(count > 300);
    QCOMPARE(passed, count);
}

void SchemaSuiteTest::remoteReferencesAreRefused()
{
    const auto groups = groupsOf(QStringLiteral("draft7/refRemote.json"));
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
