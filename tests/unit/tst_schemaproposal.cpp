// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "common/schema/proposal.h"
#include "resource/schemaviolations.h"

#include <QTest>

namespace tst_schemaproposal
{

using namespace nesoi;

class SchemaProposalTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesTypesInTheOrderOfTheConfiguration();
    void marksSecretsWithoutTheirValues();
    void acceptsTheConfigurationAndItsPatches_data();
    void acceptsTheConfigurationAndItsPatches();
};

QByteArray proposal(const QByteArray &document)
{
    return QByteArray::fromStdString(printCompact(proposeSchema(*parseStrictJson(document.toStdString()))));
}

void SchemaProposalTest::namesTypesInTheOrderOfTheConfiguration()
{
    QCOMPARE(proposal(R"({"config": {"z": 1, "rates": [1, 0.5], "unset": null, "on": true},
                          "for": {"web1": {"z": "auto", "on": null, "new": []}}})"),
             R"({"type":"object","properties":{"z":{"type":["integer","string"]},)"
             R"("rates":{"type":"array","items":{"type":"number"}},"unset":{},"on":{"type":"boolean"},)"
             R"("new":{"type":"array"}}})");
}

void SchemaProposalTest::marksSecretsWithoutTheirValues()
{
    QCOMPARE(proposal(R"({"config": {"password": "hunter2", "api_keys": {"hunter3": "ann"}, "http://ci:hunter4@h/": 1},
                          "for": {"canary": {"token": "hunter5"}}})"),
             R"({"type":"object","properties":{"password":{"type":"string","writeOnly":true},)"
             R"("api_keys":{"type":"object","writeOnly":true},"token":{"type":"string","writeOnly":true}}})");
}

void SchemaProposalTest::acceptsTheConfigurationAndItsPatches_data()
{
    QTest::addColumn<QByteArray>("members");
    QTest::newRow("text") << QByteArray(R"("config": "listen 80;")");
    QTest::newRow("null") << QByteArray(R"("config": null, "for": {"a": 1})");
    QTest::newRow("keywords") << QByteArray(R"("config": {"$ref": "x", "$id": 1, "$defs": {"type": 1e3}, "": 0})");
    QTest::newRow("mixed") << QByteArray(R"("config": [1, null, {"a": 1}, {"a": [null]}, [["x"]]])");
    QTest::newRow("patches") << QByteArray(R"("config": {"a": {"b": 1}, "c": 2},
        "for": {"x": {"a": 1.5, "c": {"d": null}}, "y": "new", "z": null, "w": {"a": {"b": [{"e": null}]}}})");
    QTest::newRow("own for") << QByteArray(R"("config": 1, "for": ["you"])");
    QTest::newRow("deep") << QByteArray("\"config\": " + QByteArray("{\"a\":").repeated(900) + '1'
                                        + QByteArray(900, '}'));
    QByteArray many;
    for (int i = 0; i < 21'000; ++i)
        many += "\"m" + QByteArray::number(i) + "\": 1,";
    QTest::newRow("wide") << QByteArray("\"config\": {" + many + "\"last\": 1}");
}

void SchemaProposalTest::acceptsTheConfigurationAndItsPatches()
{
    QFETCH(QByteArray, members);
    const QByteArray document = '{' + members + '}';
    const auto schema = compileSchemaText(proposal(document));
    QVERIFY2(schema, schema ? "" : schema.error().detail.constData());
    SchemaBudget budget;
    const auto problem = findViolations(*schema, *ResourcePath::parse("/app/shop"), document, budget);
    QCOMPARE(problem.value_or(Problem()).detail, QByteArray());
}

QTEST_GUILESS_MAIN(SchemaProposalTest)

} // namespace tst_schemaproposal

#include "tst_schemaproposal.moc"
