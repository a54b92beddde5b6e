// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/application.h"

#include <QRandomGenerator>
#include <QStringEncoder>
#include <QTest>

namespace tst_configformats
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns the values of a file as compact JSON, or its error.
QByteArray outcomeOf(const QByteArray &format, const QByteArray &bytes)
{
    const auto values = parseConfig(*parseFormat(asStd(format)), decodeText(asStd(bytes)).text, {8, 1000});
    return toByteArray(values ? printCompact(*values) : values.error().message());
}

void addColumns()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("expected");
}

void add(const char *format, const char *name, const QByteArray &text, const QByteArray &expected)
{
    QTest::addRow("%s: %s", format, name) << QByteArray(format) << text << expected;
}

/// Encodes with Qt, independently of the code under test.
QByteArray encode(const QString &text, const QByteArray &encoding)
{
    QStringEncoder encoder(encoding.startsWith("utf-16le")       ? QStringEncoder::Utf16LE
                               : encoding.startsWith("utf-16be") ? QStringEncoder::Utf16BE
                               : encoding.startsWith("utf-8")    ? QStringEncoder::Utf8
                                                                 : QStringEncoder::Latin1);
    return encoder(encoding.endsWith("-bom") ? QString(QChar::ByteOrderMark) + text : text);
}

QString randomWord(QRandomGenerator &random, bool isLatin1)
{
    const std::u32string_view letters = U"aZ7 _ßÿ\u00A0\u0093\u0085€語\u2028\uFEFF😀";
    std::u32string word = U"é";
    for (int i = random.bounded(12); i > 0; --i)
        word += letters[size_t(random.bounded(isLatin1 ? 10 : int(letters.size())))];
    return QString::fromStdU32String(word + U'x');
}

/// Stores a file, sends its document back, and returns the result. Returns a null text if the file is refused.
QByteArray storeAndSendBack(ConfigFormat format, const QByteArray &bytes)
{
    const ResourcePath path = *ResourcePath::parse("/app/shop");
    const auto members = parseFileMembers(format, bytes, {});
    if (!members)
        return {};
    const auto document = parseDocument(path, replaceConfigFile(path, {}, *members)->text, {});
    return document ? document->text : document.error().detail;
}

} // namespace

/// Tests the formats and encodings of configuration files (docs/reference/formats.md).
class TestConfigFormats : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFileHasItsValues_data();
    void aFileHasItsValues();
    void anErrorHasItsPlaceAndCause_data();
    void anErrorHasItsPlaceAndCause();
    void randomFilesComeBackByteForByte_data();
    void randomFilesComeBackByteForByte();
    void aFileMakesACanonicalDocument_data() { aFileHasItsValues_data(); }
    void aFileMakesACanonicalDocument();
    void aFileThatIndentationWouldInflateIsRefused();
    void aRepeatedKeyIsFoundAtEachPlace();
    void namesAndMediaTypesSuggestAFormat();
    void agreementIgnoresOnlyOrderAndSpelling();
    void aMergePatchKeepsOrderAndSpelling();
    void theChecksumStaysTheSameInAllReleases();
};

// moc cannot read raw strings with quotes in them.
#ifndef Q_MOC_RUN

void TestConfigFormats::aFileHasItsValues_data()
{
    addColumns();
    add("json", "order and spelling", R"({"z": 1.10, "a": [1E6, -0]})", R"({"z":1.10,"a":[1E6,-0]})");
    add("json", "comments and commas", "// a\n{\"u\" /* b */: \"/*\", \"l\": [1,],} // c", R"({"u":"/*","l":[1]})");
    add("json", "huge numbers", "[1e999, 99999999999999999999]", R"(["1e999","99999999999999999999"])");

    add("yaml", "core schema", "[NO, on, True, ~, 0x1F, 0o17, 017, +1.10, .5, 1., 1e3, 1_000, 1:30, '1']",
        R"(["NO","on",true,null,31,15,17,1.10,0.5,1.0,1e3,"1_000","1:30","1"])");
    add("yaml", "beyond JSON", "[2026-01-02, .inf, 99999999999999999999]",
        R"(["2026-01-02",".inf","99999999999999999999"])");
    add("yaml", "tags", "[!Ref a, !x 1, !!str 1, !!int '1', ! 1, !m {a: b}]", R"(["a",1,"1",1,"1",{"a":"b"}])");
    add("yaml", "merges", "- &a {x: 1, y: 1}\n- &b {y: 2, z: 2}\n- {x: 3, <<: [*a, *b], z: 3, '<<': 4}",
        R"([{"x":1,"y":1},{"y":2,"z":2},{"x":3,"y":1,"z":3,"<<":4}])");
    add("yaml", "documents", "a: 1\n---\nb: 2\n", R"([{"a":1},{"b":2}])");
    add("yaml", "only a comment", "# none\n", "null");
    add("yaml", "keys", "1.10: a\ntrue: b\n[c]: d", R"({"1.10":"a","true":"b","[\"c\"]":"d"})");
    add("yaml", "colon first", "[::1, :8080, ?x, {\"a\":b}]", R"(["::1",":8080","?x",{"a":"b"}])");
    add("yaml", "tabs", "a: 1\n\t\n\t# c\nb:\n-\tx\nc: |\n  y\n  \t# z\n", R"({"a":1,"b":["x"],"c":"y\n\t# z\n"})");
    add("yaml", "anchor names", "[&a.b 1, !t &a_b 2, *a.b, *a_b, ' *.c']", R"([1,2,1,2," *.c"])");
    add("yaml", "punctuation of Windows", "# \x93q\x94\x85 b: 2\na: 1", R"({"a":1})");

    add("toml", "order and spelling", "z = 1.10\n\"é\" = +1_0.5e3\n[t.y]\n[[l]]\nn = 0xFF\n[t.b]\n",
        R"({"z":1.10,"é":10.5e3,"t":{"y":{},"b":{}},"l":[{"n":255}]})");
    add("toml", "beyond JSON", "a = [1979-05-27 07:32:00Z , -inf]\nb = 07:32:00 # c",
        R"({"a":["1979-05-27 07:32:00Z","-inf"],"b":"07:32:00"})");
    add("toml", "letter after a joined line", "a = \"\"\"\\\n  é\"\"\"", R"({"a":"é"})");
    add("toml", "dots that are no keys", "a = '..........' # ..........", R"({"a":".........."})");

    add("properties", "separators", "# c\n! d\nz=1\nb : 2 \nc 3\nd\ne\\ f==\nz=4",
        R"({"z":"4","b":"2 ","c":"3","d":"","e f":"="})");
    add("properties", "escapes", "a=x\\\n   y\\t\\u00e9\\uD83D\\uDE00\\\\\nb=#", R"({"a":"xy\té😀\\","b":"#"})");

    add("env", "plain", "# c\nexport Z=1\nB = x y # c\nC=a#b\nD\nE=\nZ=$B\nexport B",
        R"({"Z":"$B","B":"x y","C":"a#b","D":null,"E":""})");
    add("env", "quotes", "A=\"x\ny\\n\\\"\\d\" # c\nB='\\n #'\nC='it'\\''s'",
        R"({"A":"x\ny\n\"\\d","B":"\\n #","C":"it's"})");

    add("ini", "sections", "top=1\n[z] ; c\nflag\na=1\n[b \"c\"]\n\tk: v=w\n\t@s:r=x\n[z]\na=2",
        R"({"top":"1","z":{"flag":null,"a":"2"},"b \"c\"":{"k":"v=w","@s:r":"x"}})");
    add("ini", "comments", "a = x;y ; c\nb = #fff\nc = \"x ; y\" # c\nd = ; c",
        R"({"a":"x;y","b":"#fff","c":"x ; y","d":""})");
    add("ini", "continued lines", "deps =\n  a>=1\n  # c\n  b\nx = 1\n  y = 2",
        R"({"deps":"a>=1\nb","x":"1","y":"2"})");
    for (const char *format : {"toml", "properties", "env", "ini"})
        add(format, "empty", "", "{}");
    add("text", "empty", "", R"("")");
}

void TestConfigFormats::aFileHasItsValues()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, expected);
    QCOMPARE(outcomeOf(format, text), expected);
    QCOMPARE(outcomeOf(format, text.replace("\n", "\r\n")), expected);
}

void TestConfigFormats::anErrorHasItsPlaceAndCause_data()
{
    addColumns();
    const QByteArray deep(500'000, '[');
    add("json", "comma", "{\r\n\"é\": 1 2}", "line 2, column 8: a comma or } is missing");
    add("json", "key twice", R"({"a": 1, "a": 2})", "line 1, column 10: this key occurs twice");
    add("json", "comment", "1 /* c", "line 1, column 3: this comment has no closing");
    add("json", "deep", deep, "line 1, column 9: values may be nested");
    add("yaml", "tab", "a:\n\tb: 1", "line 2, column 1: indent with spaces");
    add("yaml", "key twice", "a: 1\n'a': 2", "line 2, column 1: this key occurs twice");
    add("yaml", "no anchor", "a: *.txt", "line 1, column 4: no anchor");
    add("yaml", "cycle", "&a [*a]", "line 1, column 5: this alias is inside");
    add("yaml", "merge", "<<: 1", "line 1, column 5: the value of <<");
    add("yaml", "deep", "&a.b " + deep, "line 1, column 14: values may be nested");
    add("yaml", "deep by aliases", "- &a [[[[[]]]]]\n- [[[*a]]]", "line 2, column 6: values may be nested");
    add("yaml", "alias bomb", "- &a " + QByteArray(100, 'x') + "\n- &b [*a,*a,*a,*a]\n- [*b,*b]",
        "line 3, column 7: aliases may expand");
    add("yaml", "directives", "%TAG !a! b\n"_ba.repeated(101), "line 101, column 1: there are too many");
    add("toml", "value", "a = 1\nb = ?", "line 2, column 5: ");
    add("toml", "letter", "é = 1", "line 1, column 1: ");
    add("toml", "deep key", "a."_ba.repeated(250'000) + "a = 1", "line 1, column 18: values may be nested");
    add("toml", "many dots", "[a.b.c]\nd.e.f = [1.5]\n"_ba.repeated(25'001), "line 50001, column 7: all keys together");
    add("toml", "deep", "a = " + deep, "line 1, column 13: values may be nested");
    add("properties", "escape", "a=1\rdir=C:\\users", "line 2, column 7: \\u needs");
    add("properties", "wrong mark", "\xEF\xBB\xBFz=\xE9", "line 1, column 1: the file does not have the encoding");
    add("env", "quote", "A=1\nB=\"x\nC=2", "line 2, column 3: this value has no closing quote");
    add("env", "command", "source other", "line 1, column 8: an = is missing");
    add("env", "NUL", "AB=\0"_ba, "line 1, column 4: this is a NUL");
    add("ini", "section", "[a\nb=1", "line 1, column 3: the line of a section");
}

void TestConfigFormats::anErrorHasItsPlaceAndCause()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, expected);
    QCOMPARE(outcomeOf(format, text).left(expected.size()), expected);
}

void TestConfigFormats::randomFilesComeBackByteForByte_data()
{
    QTest::addColumn<QByteArray>("name");
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<QByteArray>("encoding");
    const std::map<QByteArray, QString> patterns{{"json", u"/* %1 */\n{\"key\": \"%2\",}"_s},
                                                 {"yaml", u"# %1\nkey: %2"_s},
                                                 {"toml", u"c = '%1'\nkey = \"%2\""_s},
                                                 {"properties", u"! %1\nkey=%2"_s},
                                                 {"env", u"# %1\nkey='%2'"_s},
                                                 {"ini", u"; %1\nkey = %2"_s},
                                                 {"text", u"%1\n%2"_s}};
    for (const auto &[name, pattern] : patterns) {
        for (const char *encoding :
             {"utf-8", "utf-8-bom", "utf-16le", "utf-16le-bom", "utf-16be", "utf-16be-bom", "latin-1"})
            QTest::addRow("%s in %s", name.constData(), encoding) << name << pattern << QByteArray(encoding);
    }
}

void TestConfigFormats::randomFilesComeBackByteForByte()
{
    QFETCH(QByteArray, name);
    QFETCH(QString, pattern);
    QFETCH(QByteArray, encoding);
    const ConfigFormat format = *parseFormat(asStd(name));
    for (quint32 seed = 1; seed <= 50; ++seed) {
        QRandomGenerator random(seed);
        const QString value = randomWord(random, encoding == "latin-1");
        QString text
            = pattern.arg(randomWord(random, encoding == "latin-1"), value) + QString(random.bounded(3), u'\n');
        if (random.bounded(2) == 0)
            text.replace(u'\n', "\r\n"_L1);
        QByteArray bytes = encode(text, encoding);
        const QByteArray stored = storeAndSendBack(format, bytes);
        QVERIFY2(stored.contains(name == "text" ? "\"config\": " + jsonString(text.toUtf8())
                                                : "\"key\": " + jsonString(value.toUtf8())),
                 bytes.toHex());
        QVERIFY2(stored.contains("\"encoding\": " + jsonString(encoding)), stored);
        QCOMPARE(toByteArray(storedFile(stored)->file.bytes()), bytes);

        for (int i = 0; i < 4; ++i) { // A damaged file is refused, or comes back as well.
            const int place = random.bounded(int(bytes.size()));
            bytes.replace(place, i % 2, QByteArray(1, char(random.bounded(256))));
            if (const QByteArray damaged = storeAndSendBack(format, bytes); !damaged.isNull() || name == "text")
                QCOMPARE(toByteArray(storedFile(damaged).value().file.bytes()), bytes);
        }
    }
}

void TestConfigFormats::aFileMakesACanonicalDocument()
{
    QFETCH(const QByteArray, format);
    QFETCH(const QByteArray, text);
    const ResourcePath path = *ResourcePath::parse("/app/shop");
    const auto members = parseFileMembers(*parseFormat(asStd(format)), text, {});
    QVERIFY(members);
    for (const char *others : {"", R"({"a": {"config": 1}, "z": {"text": ""}})", R"({"config2": 1})"}) {
        const QByteArray document = replaceConfigFile(path, others, *members)->text;
        QCOMPARE(parseCanonicalObject(document, maxStoredDepth, KeyOrder::Application)->print(), document);
        QCOMPARE(replaceConfigFile(path, document, *members)->text, document);
    }
}

void TestConfigFormats::aFileThatIndentationWouldInflateIsRefused()
{
    const QByteArray text = QByteArray(200, '[') + "0,"_ba.repeated(25'000) + QByteArray(200, ']');
    const auto members = parseFileMembers(ConfigFormat::Json, text, {.maxDepth = 1000});
    QVERIFY(!members);
    QCOMPARE(members.error().type, "too-deep");
}

void TestConfigFormats::aRepeatedKeyIsFoundAtEachPlace()
{
    const auto member = [](int number) { return '"' + QByteArray::number(number) + "\": 1,"; };
    for (const char *format : {"json", "yaml"}) {
        QByteArray text = "{";
        for (int size = 0; size < 20; ++size) {
            for (int key = 0; key <= size; ++key)
                QCOMPARE(outcomeOf(format, text + member(key) + '}').endsWith("occurs twice"), key < size);
            text += member(size);
        }
    }
}

void TestConfigFormats::namesAndMediaTypesSuggestAFormat()
{
    QCOMPARE(formatOfFileName("/etc/Application.YML"), ConfigFormat::Yaml);
    QCOMPARE(formatOfFileName("shop/.env"), ConfigFormat::Env);
    QCOMPARE(formatOfFileName(".env.production"), ConfigFormat::Env);
    QCOMPARE(formatOfFileName("a.json/nginx.conf"), ConfigFormat::Text);
    QCOMPARE(formatOfMediaType("Text/X-YAML ; charset=utf-8"), ConfigFormat::Yaml);
    QCOMPARE(formatOfMediaType("application/ld+json"), ConfigFormat::Json);
    QCOMPARE(formatOfMediaType(mediaType(ConfigFormat::Properties)), ConfigFormat::Properties);
    QVERIFY(!formatOfMediaType("application/x-www-form-urlencoded"));
    QVERIFY(!formatOfMediaType(""));
}

void TestConfigFormats::agreementIgnoresOnlyOrderAndSpelling()
{
    const auto agree
        = [](const char *a, const char *b) { return haveSameValues(*parseStrictJson(a), *parseStrictJson(b)); };
    QVERIFY(agree(R"({"a": [1.10, 1e6, 51.686083], "b": -0})", R"({"b": 0, "a": [1.1, 1000000, 51.686083000000004]})"));
    QVERIFY(!agree("[1, 2]", "[2, 1]"));
    QVERIFY(!agree("9007199254740993", "9007199254740992"));
    QVERIFY(!agree("1", R"("1")"));
    QVERIFY(!agree(R"({"a": null})", "{}"));
}

void TestConfigFormats::aMergePatchKeepsOrderAndSpelling()
{
    ConfigValue value = *parseStrictJson(R"({"z": 1.10, "m": {"y": 1, "x": 2}, "a": 3})");
    applyMergePatch(value, *parseStrictJson(R"({"n": {"u": null}, "a": null, "m": {"y": 1e6}, "b": 2.50})"));
    QCOMPARE(toByteArray(printCompact(value)), R"({"z":1.10,"m":{"y":1e6,"x":2},"n":{},"b":2.50})");
}

void TestConfigFormats::theChecksumStaysTheSameInAllReleases()
{
    QVERIFY(storeAndSendBack(ConfigFormat::Yaml, "a: 1").contains(R"("checksum": "1fc338416c147fc0")"));
}

#endif

QTEST_GUILESS_MAIN(TestConfigFormats)

} // namespace tst_configformats

#include "tst_configformats.moc"
