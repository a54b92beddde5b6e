// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/editing.h"

#include <QTest>

namespace tst_editing
{

using namespace nesoi;

namespace
{

ConfigFile fileOf(const QByteArray &format, const QByteArray &text)
{
    return {*parseFormat(format.toStdString()), Encoding::Utf8, text.toStdString()};
}

Result<EditedFile, EditError> patched(const ConfigFile &file, const QByteArray &patch)
{
    return editFile(file, [&](ConfigValue &values) { applyMergePatch(values, *parseStrictJson(patch.toStdString())); });
}

void addColumns()
{
    for (const char *name : {"format", "text", "patch", "expected"})
        QTest::addColumn<QByteArray>(name);
}

QTestData &add(const char *format, const char *name, const QByteArray &text, const QByteArray &patch,
               const QByteArray &expected)
{
    return QTest::addRow("%s: %s", format, name) << QByteArray(format) << text << patch << expected;
}

} // namespace

class TestEditing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void changesOnlyTheValues_data();
    void changesOnlyTheValues();
    void refusesWithAReason_data();
    void refusesWithAReason();
    void mergesFiles_data();
    void mergesFiles();
    void refusesAPatchWithProfiles();
    void refusesAMisleadingPatch_data();
    void refusesAMisleadingPatch();
    void keepsLatin1();
    void doesNotMultiplyIndentation();
};

void TestEditing::changesOnlyTheValues_data()
{
    addColumns();
    add("json", "value", "{\n  \"a\": 1, // one\n  \"b\": 1.50\n}\n", R"({"a":"x"})",
        "{\n  \"a\": \"x\", // one\n  \"b\": 1.50\n}\n");
    add("json", "last key removed", "{\n  \"a\": 20,\n  \"password\": \"x\"\n}", R"({"password":null})",
        "{\n  \"a\": 20\n}");
    add("json", "added before a comment", "{\n\t\"a\": 1 // one\n}", R"({"b":{"c":[1]}})",
        "{\n\t\"a\": 1, // one\n\t\"b\": {\n\t\t\"c\": [\n\t\t\t1\n\t\t]\n\t}\n}");
    add("json", "trailing comma stays", "{\n  \"a\": 1,\n}", R"({"b":2})", "{\n  \"a\": 1,\n  \"b\": 2,\n}");
    add("json", "one line", "{\"a\":1,\"b\":2,\"c\":3}", R"({"a":null,"c":null,"d":4})", "{\"b\":2,\"d\":4}");
    add("json", "element", "{\"a\": [1.0, 2, 3]}", R"({"a":[0,1.0,3,4]})", "{\"a\": [0, 1.0, 3, 4]}");
    add("json", "empty object", "{}\n", R"({"a":1})", "{\n  \"a\": 1\n}\n");
    add("yaml", "quotes stay", "a: 'x' # one\nb: \"y\"\nc: z\nd: off\n", R"({"a":"it's","b":"v","c":"w"})",
        "a: 'it''s' # one\nb: \"v\"\nc: w\nd: off\n");
    add("yaml", "strings of YAML 1.1", "a: x\n",
        R"({"a":"NO","b":"010","c":"1:30","d":"2026-01-02","e":"1.2.3","f":"30s","g":1e3})",
        "a: \"NO\"\nb: \"010\"\nc: \"1:30\"\nd: \"2026-01-02\"\ne: 1.2.3\nf: 30s\ng: 1.0e+3\n");
    add("yaml", "indentation and line ends", "a:\r\n    b: 1\r\n# end\r\n", R"({"a":{"c":{"d":[1,{"e":2,"f":3}]}}})",
        "a:\r\n    b: 1\r\n    c:\r\n        d:\r\n            - 1\r\n            - e: 2\r\n              f: 3\r\n# "
        "end\r\n");
    add("yaml", "list", "h:\n- a # one\n- b # two\n- c # three\n", R"({"h":["a","c","d"]})",
        "h:\n- a # one\n- c # three\n- d\n");
    add("yaml", "key after a dash", "h:\n  - a: 1\n    b: 2\n", R"({"h":[{"b":2}]})", "h:\n  - b: 2\n");
    add("yaml", "last key removed", "a: # one\n  b: 1\nc: 2\n", R"({"a":{"b":null}})", "a: {} # one\nc: 2\n");
    add("yaml", "no value", "a: # one\nb:", R"({"a":{"x":1},"b":2})", "a: # one\n  x: 1\nb: 2");
    add("yaml", "block scalar", "a: |\n  x\n\nb: 1\n", R"({"a":"y\n\nz\n"})", "a: |\n  y\n\n  z\n\nb: 1\n");
    add("yaml", "tags", "a: !vault x\nb: !x7Tq\nc: !!str 1\n", R"({"a":"v","b":"z","c":2})",
        "a: !vault v\nb: z\nc: 2\n");
    add("yaml", "merged key", "d: &d\n  db: {ssl: off, n: 1}\np:\n  <<: *d\n", R"({"p":{"db":{"n":2}}})",
        "d: &d\n  db: {ssl: off, n: 1}\np:\n  <<: *d\n  db:\n    ssl: off\n    \"n\": 2\n");
    add("yaml", "only comments", "# none\n", R"({"a":1})", "# none\na: 1\n");
    add("toml", "values", "a = 'x' # one\nd = 2026-01-02\nn = 1_000\n", R"({"a":"y","d":"2027-03-04"})",
        "a = 'y' # one\nd = 2027-03-04\nn = 1_000\n");
    add("toml", "tables", "# top\n\n[a]\nx = 1\n\n[b.c]\ny = 2\n",
        R"({"r":0,"a":{"z":{"k":1}},"b":{"w":3},"n":{"v":4}})",
        "# top\n\nr = 0\n[a]\nx = 1\nz = { k = 1 }\n\n[b]\nw = 3\n[b.c]\ny = 2\n\n[n]\nv = 4\n");
    add("toml", "dotted keys", "a.b = 1\nc = {d.e = 2,  f = 3}\n", R"({"a":{"x y":2},"c":{"d":{"e":4}}})",
        "a.b = 1\na.\"x y\" = 2\nc = {d.e = 4,  f = 3}\n");
    add("toml", "array of tables", "[[s]]\nn = 1\n[[s]]\nn = 2 # two\n", R"({"s":[{"n":2},{"n":3}]})",
        "[[s]]\nn = 2 # two\n\n[[s]]\nn = 3\n");
    add("properties", "escapes", "a : 1\nb=2\\\n  3\n", R"({"b":" é","c d":true})",
        "a : 1\nb=\\ \\u00E9\nc\\ d=true\n");
    add("properties", "before a profile", "a=1\n#---\nb=2\n", R"({"c":3})", "a=1\nc=3\n#---\nb=2\n");
    add("env", "quotes", "export A=\"1\" # one\nexport B=2\n", R"({"A":"$x","B":"a b","C":80})",
        "export A='$x' # one\nexport B='a b'\nexport C=80\n");
    add("env", "variables", "A=\"${H}/x\"\nB=${H}\nC=1\n", R"({"A":"${H}/$y","B":"${H}/y","C":"${H}"})",
        "A=\"${H}/\\$y\"\nB=${H}/y\nC='${H}'\n");
    add("env", "repeated key", "A=1\nB=2\nA=3\nB=4\n", R"({"A":5,"B":null})", "A=1\nA=5\n");
    add("ini", "sections", "[a]\n  x=1 ; one\n[b]\ny = \"2\"\n[a]\n  z=3\n",
        R"({"r":1,"a":{"x":"p q","n":4},"b":{"y":5},"c":{"k":"v"}})",
        "r = 1\n[a]\n  x=p q ; one\n[b]\ny = \"5\"\n[a]\n  z=3\n  n=4\n\n[c]\nk = v\n");
    add("ini", "repeated key stays", "[p]\ne=curl\ne=gd\nm=1\n", R"({"p":{"m":2}})", "[p]\ne=curl\ne=gd\nm=2\n");
}

void TestEditing::changesOnlyTheValues()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, patch);
    QFETCH(QByteArray, expected);
    const auto edited = patched(fileOf(format, text), patch);
    QCOMPARE(QByteArray::fromStdString(edited ? edited->file.text : edited.error().detail), expected);
}

void TestEditing::refusesWithAReason_data()
{
    using enum EditError::Cause;
    addColumns();
    QTest::addColumn<int>("cause");
    add("toml", "null", "a = 1", R"({"b":[null]})", "b[0]") << int(Unsupported);
    add("ini", "in braces", "[r]\nA = {\n k = 1\n}\nB = {\n j = 2\n}\n", R"({"r":{"x":"1"}})", "r.x") << int(Layout);
    add("ini", "for braces", "[r]\nA = {\n k = 1\n}\n", R"({"r":{"A.k":"2"}})", "r.\"A.k\"") << int(Layout);
    add("env", "list", "A=1", R"({"B":[1]})", "B") << int(Unsupported);
    add("env", "name", "A=1", R"({"B=C\nD":"1"})", "\"B=C\\nD\"") << int(Unsupported);
    add("ini", "section in a value", "[a]\nb=1", R"({"a":{"b":"1\n[c]\nd=2 ;\"'"}})", "a.b") << int(Unsupported);
    add("properties", "nested", "a=1", R"({"b":{"c":1}})", "b") << int(Unsupported);
    add("text", "key", "a", R"({"b":1})", "") << int(Unsupported);
    add("ini", "repeated", "[p]\ne=curl\ne=gd\n", R"({"p":{"e":"x"}})", "p.e") << int(Repeated);
    add("properties", "profiles", "a=1\n#---\na=2\n", R"({"a":3})", "a") << int(Repeated);
    add("yaml", "anchor", "a: &x 1\nb: *x\n", R"({"a":2})", "b") << int(Shared);
    add("yaml", "merged key", "a: &x {k: 1}\nb:\n  <<: *x\n  c: 2\n", R"({"b":{"k":null}})", "b.k") << int(Shared);
    add("yaml", "documents", "a: 1\n---\na: 2\n", R"({"a":3})", "") << int(Documents);
}

void TestEditing::refusesWithAReason()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, patch);
    QFETCH(QByteArray, expected);
    QFETCH(int, cause);
    const auto edited = patched(fileOf(format, text), patch);
    QVERIFY(!edited);
    QCOMPARE(int(edited.error().cause), cause);
    QCOMPARE(QByteArray::fromStdString(edited.error().key), expected);
    QVERIFY(QByteArray::fromStdString(edited.error().detail).contains(expected));
}

void TestEditing::mergesFiles_data()
{
    addColumns();
    add("yaml", "spelling", "# base\nssl: \"off\"\nmode: 644 # one\nold: 1\n",
        "ssl: off\nmode: 0644\nold: ~\nkey: !vault abc\n", "# base\nssl: off\nmode: 0644 # one\nkey: !vault abc\n");
    add("yaml", "profiles", "a: 1\n---\na: 2\n", "---\na: 3\n---\n", "a: 3\n---\na: 2\n");
    add("yaml", "empty patch", "a: 1\n", "# nothing yet\n", "a: 1\n");
    add("env", "expansion", "# base\nURL=x\nDEBUG=1\n", "URL=pg://${HOST}/x\nDEBUG\n", "# base\nURL=pg://${HOST}/x\n");
    add("env", "new variables", "# top\nA=1\n# url\nU=x\n", "D=d\nH=$D\nU=${H}/x\nZ=1\n",
        "# top\nA=1\nD=d\nH=$D\n# url\nU=${H}/x\nZ=1\n");
    add("env", "used by the base", "# top\r\nU=\"$H\"", "H=h\n", "# top\r\nH=h\r\nU=\"$H\"\r\n");
    add("env", "defined later", "U=x\nD=d\n# host\nH=$D\n", "U=${H:-h}\n", "D=d\n# host\nH=$D\nU=${H:-h}\n");
    add("env", "order of one file", "A=$B\nB=$B\nC='$E'\n", "D=$E\nE=1\n", "A=$B\nB=$B\nC='$E'\nD=$E\nE=1\n");
    add("env", "no value", "A=1\n", "B\n", "A=1\n");
    add("env", "other uses", "U=x\n", "A=1\nB=2\nC=3\nU=$((1+A))${#B}'${C}'\n",
        "A=1\nB=2\nC=3\nU=$((1+A))${#B}'${C}'\n");
    add("yaml", "no value", "p:\n  a:\n  b: 1\n", "p:\n  a:\n  b:\n  c:\n  d: null\nv:\n  data:\n",
        "p:\n  a:\n  c: null\nv:\n  data: null\n");
    add("toml", "date", "a = \"x\"\n", "a = 2026-01-02\nb = 0xFF\n", "a = 2026-01-02\nb = 0xFF\n");
    add("properties", "profiles", "a=1\n#---\nb=2\n", "b=3\n", "a=1\nb=3\n#---\nb=2\n");
    add("yaml", "keys", "codes:\n  404: a\n", "codes:\n  500: b\n  '501': c\n",
        "codes:\n  404: a\n  500: b\n  \"501\": c\n");
    add("ini", "flags", "[d]\nold\nport=1\n", "[d]\nold\nport\nnew\n", "[d]\nold\nnew\n");
    add("ini", "flags in several sections", "[a]\nx=1\ny=1\n[b]\nz=1\n", "[a]\nx\n[b]\nx\nw\n",
        "[a]\ny=1\n[b]\nz=1\nx\nw\n");
    add("text", "whole", "a\n", "b\n", "b\n");
}

void TestEditing::mergesFiles()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, patch);
    QFETCH(QByteArray, expected);
    const auto merged = mergeFiles(fileOf(format, text), fileOf(format, patch));
    QCOMPARE(QByteArray::fromStdString(merged ? merged->text : merged.error().detail), expected);
}

void TestEditing::refusesAPatchWithProfiles()
{
    const auto merged = mergeFiles(fileOf("yaml", "a: 1\n"), fileOf("yaml", "a: 2\n---\na: 3\n"));
    QVERIFY(!merged && merged.error().cause == EditError::Cause::Documents);
}

void TestEditing::refusesAMisleadingPatch_data()
{
    addColumns();
    add("yaml", "dotted key", "server:\n  port: 1\n", "server.port: 2\n", "server.port");
    add("yaml", "nested key", "db.debug: true\n", "db:\n  debug: null\n", "db.debug");
    add("yaml", "commented out", "server:\n  port: 1\n", "server:\n#  port: 2\n", "server");
    add("yaml", "tag", "password: a\n", "password: !x7Tq\n", "password");
    add("env", "cycle", "A=1\nB=$A\n", "A=$B\n", "A");
    add("env", "repeated definition", "H=1\nU=x\nH=2\n", "U=$H\n", "H");
    add("ini", "repeated in the patch", "[p]\ne=curl\n", "[p]\ne=gd\ne=intl\n", "p.e");
    add("ini", "repeated in the base", "[p]\ne=curl\ne=gd\n", "[p]\ne=gd\n", "p.e");
}

void TestEditing::refusesAMisleadingPatch()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, patch);
    QFETCH(QByteArray, expected);
    const auto merged = mergeFiles(fileOf(format, text), fileOf(format, patch));
    QVERIFY(!merged);
    QCOMPARE(QByteArray::fromStdString(merged.error().key), expected);
}

void TestEditing::keepsLatin1()
{
    const auto yaml = patched({ConfigFormat::Yaml, Encoding::Latin1, "a: ß\n"}, R"({"b":"€"})");
    QCOMPARE(QByteArray::fromStdString(yaml->file.bytes()), "a: \xDF\nb: \"\\u20AC\"\n");
    const auto env = patched({ConfigFormat::Env, Encoding::Latin1, "A=ß\n"}, R"({"B":"€"})");
    QVERIFY(!env && env.error().cause == EditError::Cause::Unencodable);
}

void TestEditing::doesNotMultiplyIndentation()
{
    const QByteArray patch = R"({"b":[)" + QByteArray("0,").repeated(50'000) + "0]}";
    const auto edited = patched(fileOf("yaml", QByteArray(100'000, ' ') + "a: 1\n"), patch);
    QVERIFY(!edited && QByteArray::fromStdString(edited.error().detail).contains("indentation"));
}

QTEST_GUILESS_MAIN(TestEditing)

} // namespace tst_editing

#include "tst_editing.moc"
