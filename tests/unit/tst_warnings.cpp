// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/warnings/filewarnings.h"
#include "resource/canonicaljson.h"

#include <QTest>

#include <algorithm>
#include <array>

namespace tst_warnings
{

using namespace nesoi;

namespace
{

std::vector<FileWarning> warningsOf(std::string_view format, std::string_view bytes, std::string_view schema = "true")
{
    const DecodedText decoded = decodeText(bytes);
    const ConfigFile file{*parseFormat(format), decoded.encoding, decoded.text};
    const auto source = parseSource(file.format, file.text);
    if (!source)
        return {{.key = source.error().message()}};
    const std::array schemas{*parseStrictJson(schema)};
    auto warnings = findWarnings(file, *source, schemas);
    if (warnings != findWarnings(file, *parseForWarnings(file, {}), schemas))
        return {{.key = "parseForWarnings() leads to other warnings"}};
    return warnings;
}

/// Returns a text such as "3 versions pool.min 10 8; 5 tag password".
QByteArray summaryOf(const std::vector<FileWarning> &warnings)
{
    constexpr std::array names{"versions",  "tag", "empty",   "profiles",  "dotted", "cut",   "kept",
                               "backticks", "key", "section", "continued", "space",  "latin", "mark"};
    QByteArrayList texts;
    for (const FileWarning &warning : warnings) {
        QByteArrayList words{QByteArray::number(warning.line),
                             names.at(std::size_t(warning.kind)),
                             toByteArray(warning.key),
                             toByteArray(warning.reading),
                             toByteArray(warning.otherReading),
                             warning.otherLine > 0 ? QByteArray::number(warning.otherLine) : QByteArray()};
        words.removeAll(QByteArray());
        texts << words.join(' ');
    }
    return texts.join("; ");
}

void addCase(const char *format, const char *name, const QByteArray &text, const QByteArray &expected)
{
    QTest::addRow("%s: %s", format, name) << QByteArray(format) << text << expected;
}

} // namespace

class TestWarnings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void disagreementsAreNamed_data();
    void disagreementsAreNamed();
    void dottedKeysCountOnlyIfTheSchemaHasTheirPath();
    void backticksQuoteLinesOnlyIfTheFileIsOtherwiseInvalid();
    void anErrorNamesANoBreakSpace();
    void noSecretIsQuoted();
    void theNumberOfWarningsIsLimited();
    void theHeaderIsShortAndPlain();
    void fieldsAreShortAndPlain();
    void damagedFieldsLeaveTheSentences();
    void knownWarningsAreRecognizedByTheirFields();
};

void TestWarnings::disagreementsAreNamed_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("expected");
    addCase("yaml", "octal", "pool:\n  min: 010\n  max: 007\n", "2 versions pool.min 10 8");
    addCase("yaml", "booleans", "- NO\n- 'NO'\n- !!str no\n- y\n- [on]\n",
            "1 versions [0] \"NO\" false; 5 versions [4][0] \"on\" true");
    addCase("yaml", "numbers", "a: 1_000\nb: 0o17\nc: 22:22\nd: 1e3\ne: 09\n",
            "1 versions a \"1_000\" 1000; 2 versions b 15 \"0o17\"; 3 versions c \"22:22\" 1342; "
            "4 versions d 1e3 \"1e3\"; 5 versions e 9 \"09\"");
    addCase("yaml", "a key", "NO: Norway\n\"no\": x\n", "1 versions NO \"NO\" false");
    addCase("yaml", "an anchor warns once", "a: &a\n  b: yes\nc: *a\nd: {<<: *a}\n", "2 versions a.b \"yes\" true");
    addCase("yaml", "a tag", "a: 1\npassword: !x7Tq\n", "2 tag password");
    addCase("yaml", "a closing separator", "a: 1\n---\n", "2 empty");
    addCase("yaml", "profiles", "a: 1\n---\nspring.config:\n  activate.on-profile: dev\n", "3 profiles");
    addCase("yaml", "old profiles", "a: 1\n---\nspring: {profiles: dev}\n---\n", "3 profiles");
    addCase("yaml", "no-break spaces", "a:\n  password:\u00A0x\nb:\n\u00A0\u00A0c: 1\n", "1 space a; 4 space \u00A0");
    addCase("yaml", "a workflow",
            "---\non:\n  push: {branches: [main]}\nv: [3.10, 1.2.3, 0, 0.5, -1, +2, 0x1F, 100m, 10.0.0.1, .inf, 80:80, "
            "2026-01-01, "
            "1.0e+3, 123456789012345678901234]\nr: !Ref x\np: !reset\nt: |\n  no\ne: # a comment\n",
            "");
    addCase("yaml", "manifests", "kind: A\n---\nkind: B\nspring: {profiles: {active: a}}\n---\n", "");
    addCase("env", "comments", "A=abc #def\nB=abc#def\nC='a #b' # c\nD= # none\n# E=1 # x\nF=a ;b\n",
            "1 cut A; 2 kept B; 4 cut D");
    addCase("env", "repeated", "A=1\nB=1\nA=2\nB=1\nA=2\nexport A\n", "5 key A 1");
    addCase("env", "others", "A=`a b`\nB=a\\\nC=C:\\data\\\nD=${A}/x\n", "1 backticks A; 2 continued B");
    addCase("ini", "comments",
            "[db]\npassword = abc ;def\nb = \"x ;y\"\nc = #fff\nd =\n  one ; 1\n  two\ne =\n  1\n  ; no\n  2\n",
            "2 cut db.password; 6 cut db.d");
    addCase("ini", "repeated", "[PHP]\nextension=curl\nextension=gd\nextension=gd\n[b]\nextension=1\n",
            "4 key PHP.extension 3");
    addCase("ini", "sections", "[Peer]\na=1\n[Peer]\na=2\n", "3 section Peer 1");
    addCase("ini", "a unit", "[Service]\nExecStart=/bin/a \\\n  --b=1\n", "2 continued Service.ExecStart");
    addCase("ini", "a no-break space", "a =\u00A01\n", "1 space a");
    addCase("properties", "profiles", "a=1\n#---\nb=dev\na=2\n#---\na=3\n", "2 profiles");
    addCase("properties", "decoration", "a=1 # b\n#-----\nb=1\n# c\n#---\nc=1\n #---\nd=\\\n  e\n# \u00FC\nf=\\u00fc\n",
            "");
    addCase("properties", "repeated", "a.b=1\na.b=2\n", "2 key a.b 1");
    addCase("properties", "UTF-8", "a=1\nb=M\u00FCller\nc=\u00FC\n", "2 latin b");
    addCase("properties", "Latin-1", "b=M\xFCller\n", "");
    addCase("properties", "a byte order mark", "\uFEFFa=1\n", "1 mark");
    addCase("json", "all is plain", "\uFEFF{\"a\": \"NO\", \"b.c\": 1e3}", "");
    addCase("toml", "all is plain", "a = 1_000 # b\n", "");
    addCase("text", "all is plain", "a: 010\n", "");
}

void TestWarnings::disagreementsAreNamed()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, expected);
    for (const char *lineEnd : {"\n", "\r\n", "\r"}) {
        if (format != "toml" || lineEnd != std::string_view("\r"))
            QCOMPARE(summaryOf(warningsOf(asStd(format), asStd(QByteArray(text).replace("\n", lineEnd)))), expected);
    }
}

void TestWarnings::dottedKeysCountOnlyIfTheSchemaHasTheirPath()
{
    constexpr std::string_view schema
        = R"({"allOf": [{"$ref": "#"}, {"$ref": "#/$defs/a"}], "$defs": {"a": {"properties": {
        "pool": {"properties": {"max": {}}}, "log": {"properties": {"level": {"additionalProperties": {"type": "string"}}}},
        "list": {"items": {"$ref": "#"}}, "own": {"properties": {"key": {}}}, "own.key": {}}}}})";
    QCOMPARE(summaryOf(warningsOf(
                 "yaml", "pool.max: 1\npool.min: 1\nown.key: 1\nlog: {level.org.a: x}\nlist: [{pool.max: 1}]", schema)),
             "1 dotted pool.max; 4 dotted log.\"level.org.a\"; 5 dotted list[0].\"pool.max\"");
    QCOMPARE(summaryOf(warningsOf("yaml", "a: 1\n---\npool.max: 1\n", schema)), "3 dotted [1].\"pool.max\"");
    QCOMPARE(summaryOf(warningsOf("properties", "a=1\npool.max=1\n", schema)), "2 dotted pool.max");
    QCOMPARE(summaryOf(warningsOf("json", "{\n\"pool.max\": 1}", schema)), "2 dotted pool.max");
    QCOMPARE(summaryOf(warningsOf("toml", "pool.max = 1\n", schema)), "");
    QCOMPARE(summaryOf(warningsOf("yaml", "pool.max: 1\n")), "");
}

void TestWarnings::backticksQuoteLinesOnlyIfTheFileIsOtherwiseInvalid()
{
    const auto valuesOf = [](std::string_view text) {
        const auto source = parseSource(ConfigFormat::Env, text);
        return toByteArray(source ? printCompact(source->values) : source.error().message());
    };
    QCOMPARE(valuesOf("A=`a\r\nb \"c\"` # d\nB=`e`\n"), "{\"A\":\"a\\nb \\\"c\\\"\",\"B\":\"`e`\"}");
    QCOMPARE(valuesOf("A=`a\nB=b`\n"), "{\"A\":\"`a\",\"B\":\"b`\"}");
    QCOMPARE(valuesOf("A=`a\nb c`\nd e\n"), "line 3, column 3: an = is missing after the name");
    QCOMPARE(summaryOf(warningsOf("env", "A=`a #b\nc d`\n")), "");
}

void TestWarnings::anErrorNamesANoBreakSpace()
{
    for (const char *text : {"a: 1\nb:\u00A02\nc: 3\n", "\nb:\u00A02\nc: 3\n"})
        QVERIFY(
            toByteArray(parseConfig(ConfigFormat::Yaml, text).error().cause).contains("line 2 has a no-break space"));
}

void TestWarnings::noSecretIsQuoted()
{
    const auto warnings
        = warningsOf("yaml", "password: 01234567\ncode: 07654321\nhidden: {s3cret: 010}\nkey: !s3cret\n",
                     R"({"properties": {"code": {"writeOnly": true}, "hidden": {"writeOnly": true}}})");
    QCOMPARE(summaryOf(warnings), "1 versions password; 2 versions code; 3 versions hidden; 4 tag key");
    QVERIFY(warnings.front().message().starts_with("Line 1 (password): Nesoi reads this secret"));
}

void TestWarnings::theNumberOfWarningsIsLimited()
{
    const auto warnings = warningsOf("yaml", asStd(QByteArray("- no\n").repeated(1000) + "- !tag\n"));
    QCOMPARE(warnings.size(), FileWarning::maxPerKind + 1);
    QCOMPARE(warnings[3].more, std::size_t{0});
    QVERIFY(warnings[4].message().ends_with("The file has 995 more of this kind."));
    QCOMPARE(warnings[5].line, std::size_t{1001});
}

void TestWarnings::theHeaderIsShortAndPlain()
{
    const auto warnings
        = warningsOf("yaml", asStd("\"\\r\\n | \u00E4" + QByteArray("\u8A9E").repeated(300) + "\": no"));
    const std::string header = WarningHeaders::of(ApiWarnings(20, toApiWarnings(warnings).at(0))).sentences;
    QVERIFY(header.size() <= maxWarningHeaderBytes);
    QVERIFY(std::ranges::all_of(header, [](char c) { return c >= ' ' && c <= '~'; }));
    const ApiWarnings parts = WarningHeaders{header}.parse();
    QVERIFY(parts.size() > 1 && parts.front().text.starts_with("Line 1 (\"\\r\\n \\u007c \\u00e4\\u8a9e"));
    QCOMPARE(parts.back().text, "Further warnings are left out: " + std::to_string(21 - parts.size()) + '.');
    QVERIFY(WarningHeaders::of({}).parse().empty());
}

void TestWarnings::fieldsAreShortAndPlain()
{
    const std::string name = "\r\n | \x7f\u00E4\U0001F600";
    const WarningHeaders headers
        = WarningHeaders::of(ApiWarnings(100, ApiWarning::of("unknown-token", "No.").with("token", name)));
    QVERIFY(headers.fields.size() <= 1200);
    QVERIFY(std::ranges::all_of(headers.fields, [](char c) { return c >= ' ' && c <= '~'; }));
    const ApiWarnings received = headers.parse();
    QCOMPARE(received.size(), std::size_t{100});
    QVERIFY(received[1].is("unknown-token") && received[1].fields.at("token").text == name);
    QVERIFY(received.back().kind().empty() && received.back().text == "No.");
}

void TestWarnings::damagedFieldsLeaveTheSentences()
{
    for (const char *fields : {"[", "7", "[1, null, []]", R"([{"index": 9}, {"index": -1}, {"index": "x"}])"}) {
        const ApiWarnings received = WarningHeaders{"One. | Two.", fields}.parse();
        QVERIFY(received.size() == 2 && received[1].text == "Two." && !received[1].isAdvisory);
    }
}

void TestWarnings::knownWarningsAreRecognizedByTheirFields()
{
    const ApiWarnings known = toApiWarnings(warningsOf("yaml", "\u00E4: no"));
    const WarningHeaders sent = WarningHeaders::of(known);
    QVERIFY(withoutKnownWarnings(WarningHeaders{"Other words.", sent.fields}.parse(), known).empty());
    QVERIFY(withoutKnownWarnings(WarningHeaders{sent.sentences}.parse(), known).empty()); // From an old node
    QVERIFY(!withoutKnownWarnings({known.at(0).with("rule", "of-a-later-release")}, known).empty());
}

QTEST_GUILESS_MAIN(TestWarnings)

} // namespace tst_warnings

#include "tst_warnings.moc"
