// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/format.h"
#include "common/files/schemas/writeonly.h"

#include <QTest>

#include <set>

namespace tst_writeonly
{

using namespace nesoi;

/// Returns the marked values, sorted. The arguments are YAML.
QByteArray marked(const char *configText, const char *schemaText)
{
    const ConfigValue config = *parseConfig(ConfigFormat::Yaml, configText);
    std::set<std::string> texts;
    for (const ConfigValue *value : findWriteOnlyValues(config, *parseConfig(ConfigFormat::Yaml, schemaText)))
        texts.insert(printCompact(*value));
    QByteArrayList list;
    for (const std::string &text : texts)
        list << QByteArray::fromStdString(text);
    return list.join(' ');
}

class WriteOnlyTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void marksAreFoundThroughTheKeywordsOfDraft2020()
    {
        for (const char *schema : {
                 "{properties: {a: {$ref: '#/$defs/s'}}, $defs: {s: {writeOnly: true}}}",
                 "{properties: {a: {$ref: '#/$defs/s', writeOnly: true}}, $defs: {s: {}}}",
                 "{properties: {a: {$ref: '#s'}, b: {$ref: '#'}}, $defs: {s: {$anchor: s, writeOnly: true}}}",
                 "{properties: {a: {$dynamicRef: '#s'}}, $defs: {s: {$dynamicAnchor: s, writeOnly: true}}}",
                 "dependentSchemas: {b: {properties: {a: {writeOnly: true}}}}",
                 "{properties: {b: {}}, unevaluatedProperties: {writeOnly: true}}",
                 "{properties: {a: {contentSchema: {items: {$ref: '#/$defs/s'}}}}, $defs: {s: {writeOnly: true}}}",
             })
            QCOMPARE(marked("{a: 1, b: 2}", schema), "1");
        for (const char *schema :
             {"prefixItems: [{}, {writeOnly: true}]", "{prefixItems: [{}], items: {writeOnly: true}}",
              "{prefixItems: [{}], unevaluatedItems: {writeOnly: true}}"})
            QCOMPARE(marked("[1, 2]", schema), "2");
    }

    void aMarkCountsForADottedKey()
    {
        QCOMPARE(marked("{db.conn: 1, db.host: 2, keys.a.b: 3}",
                        "properties: {db: {properties: {conn: {writeOnly: true}}}, keys: {writeOnly: true}}"),
                 "1 3");
    }

    void aMarkCountsInEachDocumentOfAFile()
    {
        QCOMPARE(marked("a: 1\nb: 2\n---\na: 3\n", "properties: {a: {writeOnly: true}}"), "1 3");
    }
};

QTEST_GUILESS_MAIN(WriteOnlyTest)

} // namespace tst_writeonly

#include "tst_writeonly.moc"
