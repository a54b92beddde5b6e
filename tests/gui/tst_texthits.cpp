// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/hitmodel.h"

#include <QAbstractItemModelTester>
#include <QtTest>

namespace tst_texthits
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

TextMatch hitsOf(const QByteArray &json, const TextQuery &query)
{
    return findHits(*ResourcePath::parse("/app/shop"), json, query);
}

} // namespace

class TextHitsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void replacesTexts_data();
    void replacesTexts();
    void findsWholeWords();
    void listsEachLineAroundHitsOnce();
};

void TextHitsTest::replacesTexts_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("replacement");
    QTest::addColumn<QByteArray>("result");

    const auto row = [](const char *name, const char *json, const char *text, const char *replacement,
                        const char *result) {
        QTest::newRow(name) << QByteArray(json) << QByteArray(text) << QByteArray(replacement) << QByteArray(result);
    };
    row("several places", R"({"db1": "x.DB1, db1"})", "db1", "db22", R"({"db22": "x.db22, db22"})");
    row("nothing instead", R"(["aa-b"])", "a", "", R"(["-b"])");
    row("a quote and a backslash", R"(["say \"hi\""])", "\"hi\"", R"(C:\temp)", R"(["say C:\\temp"])");
    row("an escape in a string", R"(["a\nb", "n"])", "n", "m", R"(["a\nb", "m"])");
    row("a backslash that is part of an escape", R"(["\n\\"])", "\\", "/", R"(["\n/"])");
    row("an escape itself", R"(["a\nb"])", R"(\n)", R"(\t)", R"(["a\tb"])");
    row("a number", R"({"a": 60, "b": "60"})", "60", "\"1\"", R"({"a": "1", "b": "\"1\""})");
    row("JSON", R"({"a": "b", "c": "b"})", R"("c": "b")", R"("c": {"b": "a"})", R"({"a": "b", "c": {"b": "a"}})");
    row("after a closing quote", R"({"a": "b", "c": "b"})", R"(b", "c)", "-", R"({"a": "-": "b"})");
}

void TextHitsTest::replacesTexts()
{
    QFETCH(QByteArray, json);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, replacement);
    QFETCH(QByteArray, result);
    QCOMPARE(replaceHits(hitsOf(json, {QString::fromUtf8(text)}), replacement), result);
    QCOMPARE(replaceHits(hitsOf(R"(["Aa"])", {.text = u"a"_s, .matchCase = true}), "b"), QByteArray(R"(["Ab"])"));
}

void TextHitsTest::findsWholeWords()
{
    const auto replaced = [](const QByteArray &json, const QString &text) {
        return replaceHits(hitsOf(json, {.text = text, .wholeWord = true}), "X");
    };
    QCOMPARE(
        replaced(R"(["db1.example:5432", "mongodb1.example", "pg-db1.example", "db1.examples"])", u"db1.example"_s),
        R"(["X:5432", "mongodb1.example", "pg-db1.example", "db1.examples"])");
    QCOMPARE(replaced(R"(["a\ndb", "db\n", "ädb", "dbä", "„db“", "db_2"])", u"db"_s),
             R"(["a\nX", "X\n", "ädb", "dbä", "„X“", "db_2"])");
    QCOMPARE(replaced(R"(["a:80", "a:8080"])", u":80"_s), R"(["aX", "a:8080"])");
}

void TextHitsTest::listsEachLineAroundHitsOnce()
{
    HitModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.setShowsSecrets(true);
    model.add({hitsOf("[\n\"x x\",\n1,\n\"x\",\n2,\n3,\n4,\n\"x\"\n]", {u"x"_s})});
    QList<int> numbers;
    for (int row = 0; row < model.rowCount(); ++row)
        numbers << model.lineAt(row).number;
    QCOMPARE(numbers, (QList{0, 1, 2, 2, 3, 4, 5, 7, 8, 9}));
    QCOMPARE(model.lineAt(2).before, u"\""_s);
    QCOMPARE(model.lineAt(3).before, u"\"x "_s);
}

QTEST_MAIN(TextHitsTest)

} // namespace tst_texthits

#include "tst_texthits.moc"
