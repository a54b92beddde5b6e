// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "common/files/editing/editing.h"
#include "editor/text/changeset.h"
#include "editor/text/jsontext.h"
#include "editor/text/masking.h"
#include "resource/application.h"

#include <QtTest>

#include <random>

namespace tst_changeset
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class ChangeSetTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsChangesOfJson_data();
    void listsChangesOfJson();
    void listsChangesOfFiles_data();
    void listsChangesOfFiles();
    void ignoresWhatNodesDoNotStore();
    void leavesOutSecretsAndPatches();
    void namesPatchesAndPins();
    void recognizesWhatWasLeftOut();
    void leavesSecretsOutOfANewResource();
    void aKeptSecretStaysWithItsElement();
    void copiesFilesWithoutSecrets_data();
    void copiesFilesWithoutSecrets();
    void aLineThatIsLeftOutKeepsItsComment();
    void aKeyStaysInItsSection();
    void choosesAmongRepeatedKeys();
    void saysWhyAChoiceCannotBeWritten();
    void masksOnlyTheSecretOfALine();
    void ignoresAForgedChecksum();
    void randomFilesSurviveAnyChoice();
    void deletionIsOneChange();
    void keepsTheLineEndsThatAreChosen();
    void changesOfFormatKeepFileAndValuesTogether();
    void refusesAnIncompleteWebHook();
    void anyChoiceOfKeysGivesExactlyThose();
    void anyChoiceOfLinesGivesExactlyThose_data();
    void anyChoiceOfLinesGivesExactlyThose();
    void randomValuesSurviveAnyChoice();
    void masksFiles_data();
    void masksFiles();
    void masksOnlyTheMarkedOneOfTwoEqualNames();
    void masksOtherResources();
    void handlesLargeFiles();
};

namespace
{

ResourcePath pathOf(const char *text = "/app/shop")
{
    return *ResourcePath::parse(text);
}

QByteArray withConfig(const QByteArray &config, const QByteArray &members = {})
{
    return canonicalJson(R"({"name": "shop", "config": )" + config + members + '}', "/app/shop");
}

/// Returns the document that a node stores for a file. If the file is invalid, it has no `config`.
QByteArray withFile(const QByteArray &format, const QByteArray &bytes)
{
    if (const auto members = parseFileMembers(*parseFormat(asStd(format)), bytes, {}))
        return replaceConfigFile(pathOf(), {}, *members)->text;
    return R"({"name": "shop", "config_file": {"nesoi_file": 1, "format": ")" + format + R"(", "text": )"
        + jsonString(bytes) + "}}";
}

/// Returns the bytes that a program gets after a node has accepted the result, or why there are none.
QByteArray resultingFile(const ChangeSet &set)
{
    const auto result = set.result();
    if (!result)
        return result.error().detail;
    const auto stored = parseDocument(pathOf(), *result, {});
    return stored ? toByteArray(storedFile(stored->text)->file.bytes()) : stored.error().detail;
}

QString describe(const ChangeSet &set)
{
    QStringList lines;
    for (const ChangeSet::Change &change : set.changes())
        lines << change.label + u": "_s + change.maskedBefore + u" > "_s + change.maskedAfter
                + (change.isSecret ? u" (secret)"_s : QString());
    return lines.join(u" | "_s);
}

ConfigValue randomValue(std::mt19937 &random, int depth)
{
    const auto kind = random() % (depth > 0 ? 7 : 3);
    if (kind < 3)
        return kind == 0 ? ConfigValue::string("s") : ConfigValue{ConfigValue::Type::Number, kind == 1 ? "1" : "1.0"};
    ConfigValue value{kind < 5 ? ConfigValue::Type::Array : ConfigValue::Type::Object};
    const std::array<std::string, 6> keys{"a", "b", "a.b", "", "ä \"", "password"};
    for (auto count = random() % 5; count > 0; --count) {
        if (kind < 5)
            value.children.push_back(randomValue(random, depth - 1));
        else
            value.set(keys[random() % keys.size()], randomValue(random, depth - 1));
    }
    return value;
}

const QByteArray marksDsn = R"({"properties": {"db": {"properties": {"dsn": {"$ref": "#/definitions/hidden"}}},
    "dsn": {"writeOnly": true}, "my pin": {"writeOnly": true}, "vault": {"writeOnly": true},
    "list": {"items": {"writeOnly": true}}}, "definitions": {"hidden": {"writeOnly": true}}})";

} // namespace

void ChangeSetTest::listsChangesOfJson_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<QString>("changes");
    const auto add = [](const char *name, const QByteArray &before, const QByteArray &after, const char *changes) {
        QTest::newRow(name) << before << after << QString::fromUtf8(changes);
    };
    add("nested", R"({"db": {"pool": {"max": 200}}})", R"({"db": {"pool": {"max": 30}}})", "db.pool.max: 200 > 30");
    add("objects", R"({"a": {"x": 1}})", R"({"b": {"x": 1}})", R"(a: {"x":1} >  | b.x:  > 1)");
    add("inserted element", R"({"a": [1, 2, 3]})", R"({"a": [1, 9, 2, 3]})", "a[1]:  > 9");
    add("in element", R"([{"a": 1}, {"a": 2}])", R"([{"a": 1}, {"a": 3}])", "[1].a: 2 > 3");
    add("emptied", R"({"a": [1]})", R"({"a": []})", "a[0]: 1 > ");
    add("type", R"({"a": []})", R"({"a": {}})", "a: [] > {}");
    add("spelling", R"({"a": 1.0})", R"({"a": 1})", "a: 1.0 > 1");
    add("order", R"({"a": 1, "b": 2})", R"({"b": 2, "a": 1})", R"(Order in config: ["a","b"] > ["b","a"])");
    add("odd keys", R"({"a": {"b.c": 1, "": 1}})", R"({"a": {"b.c": 2, "": 2}})", R"(a."b.c": 1 > 2 | a."": 1 > 2)");
    add("whole", "1", "null", "config: 1 > null");
    add("secret", R"({"api_keys": {"k1": 1}})", R"({"api_keys": {"k2": 1}})", "api_keys: *** > *** (secret)");
    add("URL", R"({"u": "a://b:c@d"})", R"({"u": "a://b:c@e"})", R"(u: "a://b:***@d" > "a://b:***@e" (secret))");
    add("reference", R"j({"u": "nesoi-secret(a)"})j", R"j({"u": "nesoi-secret(b)"})j",
        R"j(u: "nesoi-secret(a)" > "nesoi-secret(b)" (secret))j");
    add("added with a secret", "{}", R"({"db": {"host": "h", "password": "p"}})",
        R"(db.host:  > "h" | db.password:  > *** (secret))");
}

void ChangeSetTest::listsChangesOfJson()
{
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    QTEST(describe({pathOf(), withConfig(before), withConfig(after)}), "changes");
}

void ChangeSetTest::listsChangesOfFiles_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<QString>("changes");
    const auto add
        = [](const char *name, const QByteArray &format, const QByteArray &before, const QByteArray &after,
             const char *changes) { QTest::newRow(name) << format << before << after << QString::fromUtf8(changes); };
    add("adjacent", "yaml", "db:\n  host: a\n  password: b\n  port: 1\n", "db:\n  host: x\n  password: y\n  port: 2\n",
        "db.host: a > x | db.password: *** > *** (secret) | db.port: 1 > 2");
    add("reference", "yaml", "u: nesoi-secret(a)\n", "u: nesoi-secret(b)\n",
        "u: nesoi-secret(a) > nesoi-secret(b) (secret)");
    add("list", "yaml", "s:\n- h: a\n- h: b\n", "s:\n- h: a\n- h: c\n", "s[1].h: b > c");
    add("comment", "yaml", "# a\nb: 1\n", "# c\nb: 1\n", "Line 1: # a > # c");
    add("block scalar", "yaml", "key: |\n  a\n  b\nc: 1\n", "key: |\n  x\n  y\n  z\nc: 2\n",
        "key: *** > *** (secret) | c: 1 > 2");
    add("secret replaced by another key", "env", "TOKEN=a\n", "PORT=1\n", "TOKEN: *** >  (secret) | PORT:  > 1");
    add("table", "toml", "[db]\nmax = 1\n", "[db]\nmax = 2\nmin = 0\nx = 0\n",
        "db.max: 1 > 2 | db.min:  > 0 | db.x:  > 0");
    add("section", "ini", "[db]\nmax = 1\n", "[db]\nmax = 2\n", "db.max: 1 > 2");
    add("dots", "properties", "db.max=1\n", "db.max=2\n", "db.max: 1 > 2");
    add("comma", "json", "{\n\"token\": 1\n}", "{\n\"token\": 1,\n\"b\": 2\n}", "b:  > 2");
    add("one line", "json", R"({"a":[1],"token":"t","b":1})", R"({"a":[1,2],"token":"t"})", "a[1]:  > 2 | b: 1 > ");
    add("layout", "json", "{\n\"a\": 1,\n\"b\": 1,\n\"c\": 1 // x\n}", "{\n\"a\": 2,\n\"b\": 1,\n\"c\": 1\n}",
        R"(a: 1 > 2 | Comments, order and layout: "c": 1 // x > "c": 1)");
    add("spelling", "yaml", "a: 010\nb: 'no'\n", "a: 10\nb: no\n", "a: 010 > 10 | b: 'no' > no");
    add("blank line", "yaml", "a: 1\n", "a: 1\n\nb: 2\n", "b:  > 2");
    add("repeated", "ini", "[PHP]\nextension=curl\nextension=gd\nmax=1\n", "[PHP]\nextension=gd\nmax=2\n",
        "PHP.max: 1 > 2 | PHP.extension: extension=curl > ");
    add("profile", "properties", "a=1\n#---\na=3\n", "a=2\n#---\na=3\n", "a: a=1 > a=2");
    add("text", "text", "a\nb\n", "a\nc\nd\n", "Line 2: b > c\nd");
    add("CRLF", "yaml", "a: 1\nb: 2\n", "a: 1\r\nb: 2\r\n", "Line breaks: LF > CRLF");
    add("last line", "yaml", "a: 1\n", "a: 1", "Line break at the end: yes > no");
    add("BOM", "yaml", "a: 1\n",
        "\xEF\xBB\xBF"
        "a: 1\n",
        "Encoding of the file: utf-8 > utf-8-bom");
}

void ChangeSetTest::listsChangesOfFiles()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    QTEST(describe({pathOf(), withFile(format, before), withFile(format, after)}), "changes");
}

void ChangeSetTest::ignoresWhatNodesDoNotStore()
{
    const QByteArray typed = R"({"name":"shop", "x":{"b":1,"a":2}, "config":"\u0041"})";
    const ChangeSet set(pathOf(), withConfig(R"("A")", R"(, "x": {"a": 2, "b": 1}, "updated_at": "now")"), typed);
    QCOMPARE(describe(set), QString());
    QCOMPARE(*set.result(), typed);
}

void ChangeSetTest::leavesOutSecretsAndPatches()
{
    ChangeSet set(
        pathOf(), withConfig(R"({"max": 1, "password": "a", "dsn": "b"})"),
        withConfig(R"({"max": 2, "password": "x", "dsn": "y"})", R"(, "for": {"web1": {"max": 3}}, "team": 1)"),
        "[true, " + marksDsn + ']');
    QCOMPARE(set.changes().at(3).label, u"Patch for web1"_s);
    QCOMPARE(set.leaveOutSecrets(), 3);
    QCOMPARE(*set.result(), withConfig(R"({"max": 2, "password": "a", "dsn": "b"})", R"(, "team": 1)"));
}

void ChangeSetTest::namesPatchesAndPins()
{
    const QByteArray members
        = R"(, "for": {"web.eu": {"pool": {"max": 1}}}, "nesoi_secrets": {"db.password": "0123456789abcdef"})";
    const auto labels = [&members](const QByteArray &after) {
        const ChangeSet set(pathOf(), withConfig("{}", members), withConfig("{}", after));
        QStringList all;
        for (const ChangeSet::Change &change : set.changes())
            all << change.label;
        return all.join(u" | "_s);
    };
    QCOMPARE(labels(QByteArray(members).replace('1', '2')),
             u"pool.max (patch for web.eu) | Version of the secret db.password"_s);
    QCOMPARE(labels({}), u"All patches | Versions of secrets"_s);
}

void ChangeSetTest::recognizesWhatWasLeftOut()
{
    const auto nextReview = [](const char *format, const char *stored, const char *first, const char *second) {
        ChangeSet earlier(pathOf(), withFile(format, stored), withFile(format, first));
        earlier.setAllChosen(false);
        ChangeSet later(pathOf(), withFile(format, stored), withFile(format, second));
        later.leaveOutAgain(earlier.leftOut());
        return resultingFile(later);
    };
    QCOMPARE(nextReview("yaml", "a: 1\nb: 1\nc: 1\n", "a: 2\nb: 2\n", "a: 2\nb: 3\n"), "a: 1\nb: 3\nc: 1\n");
    QCOMPARE(nextReview("yaml", "- a\n", "- a\n- x\n", "- new\n- a\n- x\n"), "- new\n- a\n");
    QCOMPARE(nextReview("text", "a\nb\n", "a\nx\n", "new\na\nx\n"), "new\na\nb\n");
}

void ChangeSetTest::leavesSecretsOutOfANewResource()
{
    ChangeSet json(pathOf(), {}, withConfig(R"({"db": {"host": "h", "password": "p"}, "token": "t"})"));
    QCOMPARE(json.leaveOutSecrets(), 2);
    QCOMPARE(*json.result(), withConfig(R"({"db": {"host": "h"}})"));
    json.setAllChosen(false);
    QVERIFY(json.result()->isNull());

    ChangeSet onlySecret(pathOf(), {}, withConfig(R"({"token": "t"})"));
    onlySecret.leaveOutSecrets();
    QCOMPARE(*onlySecret.result(), withConfig("{}"));

    ChangeSet file(pathOf(), {}, withFile("yaml", "a: 1\r\ntoken: t\r\nkey: |\r\n  x\r\n  y\r\nb: 2"));
    QCOMPARE(file.leaveOutSecrets(), 2);
    QCOMPARE(resultingFile(file), "a: 1\r\nb: 2");
    QCOMPARE(file.chosenCount(), 2); // The name has no box.
}

void ChangeSetTest::aKeptSecretStaysWithItsElement()
{
    ChangeSet set(pathOf(), withConfig(R"({"users": [{"name": "bob", "password": "prod"}]})"),
                  withConfig(R"({"users": [{"name": "al", "password": "a"}, {"name": "bob", "password": "b"}]})"));
    QCOMPARE(set.leaveOutSecrets(), 2);
    QCOMPARE(*set.result(), withConfig(R"({"users": [{"name": "al"}, {"name": "bob", "password": "prod"}]})"));
}

void ChangeSetTest::copiesFilesWithoutSecrets_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<QByteArray>("result");
    const auto add = [](const char *name, const QByteArray &format, const QByteArray &before, const QByteArray &after,
                        const QByteArray &result) {
        QTest::newRow(name) << format << before << after << result;
        const auto crLf = [](QByteArray text) { return text.isNull() ? text : text.replace("\n", "\r\n"); };
        QTest::addRow("%s, CRLF", name) << format << crLf(before) << crLf(after) << crLf(result);
    };
    const QByteArray lastIsSecret = "{\n  \"prefetch\": 20,\n  \"password\": \"p\"\n}\n";
    add("comma", "json", "{\n  \"prefetch\": 10\n}\n", lastIsSecret, "{\n  \"prefetch\": 20\n}\n");
    add("comma in a new file", "json", {}, lastIsSecret, "{\n  \"prefetch\": 20\n}\n");
    add("comma before a kept secret", "json", lastIsSecret, "{\n  \"prefetch\": 3\n}\n",
        "{\n  \"prefetch\": 3,\n  \"password\": \"p\"\n}\n");
    add("other layout", "json", lastIsSecret, "{\n\t\"password\": \"s\",\n\t\"prefetch\": 3\n}\n",
        "{\n\t\"password\": \"p\",\n\t\"prefetch\": 3\n}\n");
    add("one line", "json", R"({"password":"p","shards":4})", R"({"password":"s","shards":4e1})",
        R"({"password":"p","shards":4e1})");
    add("one new line", "json", {}, R"({"index":{"password":"s","shards":40}})", R"({"index":{"shards":40}})");
    add("comments in JSON", "json", {}, "{\n// Why\n\"a\": 1, // b\n// \"token\": \"s\",\n\"c\": 2\n}\n",
        "{\n// Why\n\"a\": 1, // b\n\"c\": 2\n}\n");
    add("secret comment", "json", "{\n\"a\": 1\n}\n", "{\n\"a\": 2 // token: s\n}\n", "{\n\"a\": 2\n}\n");
    add("comments", "yaml", "a: 1\ntoken: p # prod\n", "# Head\na: 010 # octal\n\n# New\nb:\n    - 'no'\ntoken: s\n",
        "# Head\na: 010 # octal\n\n# New\nb:\n    - 'no'\ntoken: p # prod\n");
    add("new sections", "yaml", {}, "# Head\ndb:\n  # token: s\n  host: h\n  password: s\nmail:\n  password: s\nz: 1\n",
        "# Head\ndb:\n  host: h\nz: 1\n");
    add("first key of an element", "yaml", {}, "users:\n- name: a\n- password: s\n  name: b\n",
        "users:\n- name: a\n- name: b\n");
    add("brackets", "yaml", "db: {max: 1, token: p} # prod\n", "db: {max: 02, token: s}\n",
        "db: {max: 02, token: p} # prod\n");
    add("other indentation", "yaml", "db:\n  a: 1\n  token: p\n  b: 1\n", "db:\n    a: 2\n    token: s\n    b: 1\n",
        "db:\n    a: 2\n    token: p\n    b: 1\n");
    add("block scalars", "yaml", "a: |\n  x\nkey: |\n  p\n", "a: |\n  y\n  z\nkey: s\n",
        "a: |\n  y\n  z\nkey: |\n  p\n");
    add("anchor", "yaml", "base: &b\n  max: 1\n  token: p\nweb: *b\n", "base: &b\n  max: 2\n  token: s\nweb: *b\n",
        "base: &b\n  max: 2\n  token: p\nweb: *b\n");
    add("only comments", "yaml", "# Soon\n", "a: 1\ntoken: s\n", "a: 1\n");
    add("inline table", "toml", {}, "db = { max = 0x10, token = 's' }\n[t]\na.b = 1\na.token = 's'\n",
        "db = { max = 0x10 }\n[t]\na.b = 1\n");
    add("repeated", "env", "A=1\nA=2\nTOKEN=p\n", "A=2\nA=3\nTOKEN=s\n", "A=2\nA=3\nTOKEN=p\n");
    add("text", "text", "a\ntoken p\n", "b\ntoken s\n", "b\ntoken p\n");
}

void ChangeSetTest::copiesFilesWithoutSecrets()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    ChangeSet set(pathOf(), before.isNull() ? before : withFile(format, before), withFile(format, after));
    QCOMPARE(resultingFile(set), after);
    QVERIFY(set.leaveOutSecrets() > 0);
    QTEST(resultingFile(set), "result");
}

void ChangeSetTest::aLineThatIsLeftOutKeepsItsComment()
{
    ChangeSet set(pathOf(), withFile("yaml", "max: 200 # Sale\n# Old\nmin: 1\n"),
                  withFile("yaml", "max: 30\n# New\nmin: 2 # Why\n"));
    QCOMPARE(describe(set), u"max: 200 > 30 | min: 1 > 2 | Line 2: # Old > # New"_s);
    set.setChosen(0, false);
    set.setChosen(2, false);
    QCOMPARE(resultingFile(set), "max: 200 # Sale\n# Old\nmin: 2 # Why\n");
}

void ChangeSetTest::aKeyStaysInItsSection()
{
    ChangeSet yaml(pathOf(), withFile("yaml", "log:\n  level: 1\nmail:\n  password: p\n"),
                   withFile("yaml", "log:\n  level: 2\n"));
    QCOMPARE(yaml.leaveOutSecrets(), 1);
    QCOMPARE(resultingFile(yaml), "log:\n  level: 2\nmail:\n  password: p\n");

    ChangeSet renamed(pathOf(), withFile("ini", "[a]\nx = 1\n"), withFile("ini", "[b]\nx = 1\n"));
    renamed.setChosen(0, false);
    QCOMPARE(resultingFile(renamed), "[a]\nx = 1\n[b]\nx = 1\n");

    ChangeSet list(pathOf(), withFile("yaml", "- a: 1\n- b: 2\n"), withFile("yaml", "- b: 2\n- c: 3\n"));
    list.setChosen(0, false);
    QCOMPARE(resultingFile(list), "- a: 1\n- b: 2\n- c: 3\n");
}

void ChangeSetTest::choosesAmongRepeatedKeys()
{
    ChangeSet set(pathOf(), withFile("ini", "[PHP]\nextension=curl\nextension=gd\n"),
                  withFile("ini", "[PHP]\nextension=gd\nextension=intl\n"));
    QCOMPARE(describe(set), u"PHP.extension: extension=curl >  | PHP.extension:  > extension=intl"_s);
    set.setChosen(0, false);
    QCOMPARE(resultingFile(set), "[PHP]\nextension=curl\nextension=gd\nextension=intl\n");
    set.setChosen(0, true);
    set.setChosen(1, false);
    QCOMPARE(resultingFile(set), "[PHP]\nextension=gd\n");
}

void ChangeSetTest::saysWhyAChoiceCannotBeWritten()
{
    const auto problemWithoutLast = [](const QByteArray &before, const QByteArray &after) {
        ChangeSet set(pathOf(), before, after);
        set.setChosen(set.changes().size() - 1, false);
        return set.preview().problem;
    };
    QVERIFY(problemWithoutLast(withFile("env", "A=1\n"), withConfig(R"({"A": [1]})"))
                .contains(u"cannot hold the chosen value of “A”"_s));
    QVERIFY(problemWithoutLast(withFile("ini", "A=1\nA=2\n"), withConfig(R"({"A": "3"})"))
                .contains(u"sets “A” several times"_s));
    QVERIFY(problemWithoutLast(withFile("env", "A=\xE4\n"), withFile("env", "A=€\n")).contains(u"Latin-1"_s));
    QVERIFY(problemWithoutLast(withFile("yaml", "a: &x {k: 1}\nb:\n  <<: *x\n"),
                               withFile("yaml", "a: &x {k: 1, n: 2}\nb:\n  <<: *x\n"))
                .contains(u"anchor"_s));
}

void ChangeSetTest::masksOnlyTheSecretOfALine()
{
    const QByteArray after = withFile("json", R"({"index": {"password": "HIDE", "shards": 40}})");
    const ChangeSet set(pathOf(), withFile("json", R"({"index": {"password": "HIDE", "shards": 4}})"), after);
    QCOMPARE(describe(set), u"index.shards: 4 > 40"_s);
    QCOMPARE(maskedFileOf(pathOf(), after), R"({"index": {"password": "***", "shards": 40}})");
}

void ChangeSetTest::ignoresAForgedChecksum()
{
    const QByteArray before = withFile("yaml", "max: 1\n");
    ConfigValue forged = *parseStrictJson(asStd(before));
    forged.set("config_file",
               ConfigFile{.format = ConfigFormat::Yaml, .text = "max: 999\n"}.toMember(forged.at("config")));
    const ChangeSet set(pathOf(), before, toByteArray(printIndented(forged)));
    QCOMPARE(describe(set), uR"(max: 1 > 999 | config (differs from the file):  > {"max":1})"_s);

    forged.set("config", *parseStrictJson(R"({"dsn": "HIDE", "max": 5})"));
    forged.set("config_file",
               ConfigFile{.format = ConfigFormat::Yaml, .text = "max: 1\n"}.toMember(forged.at("config")));
    const QString values = describe({pathOf(), before, toByteArray(printIndented(forged)), marksDsn});
    QVERIFY2(values.contains("config.max (differs from the file):  > 5"_L1) && !values.contains("HIDE"_L1),
             qPrintable(values));
}

void ChangeSetTest::randomFilesSurviveAnyChoice()
{
    std::mt19937 random(47); // NOLINT(cert-msc32-c,cert-msc51-cpp)
    for (int round = 0; round < 900; ++round) {
        const bool isJson = round % 3 != 0;
        std::array<ConfigValue, 2> values;
        std::array<QByteArray, 2> files;
        for (size_t i = 0; i < files.size(); ++i) {
            values[i] = {ConfigValue::Type::Object};
            for (const char *key : {"x", "y"})
                values[i].set(key, randomValue(random, 2));
            const auto yaml = editFile({ConfigFormat::Yaml}, [&](ConfigValue &root) { root = values[i]; });
            const std::string json = round % 3 == 1 ? printCompact(values[i]) : printIndented(values[i]);
            files[i] = toByteArray(isJson ? json : yaml->file.text);
        }
        const QByteArray format = isJson ? "json" : "yaml";
        const bool isNew = round % 5 == 0;
        ChangeSet set(pathOf(), isNew ? QByteArray() : withFile(format, files[0]), withFile(format, files[1]));
        ChangeSet plain(pathOf(), isNew ? QByteArray() : withConfig(toByteArray(printCompact(values[0]))),
                        withConfig(toByteArray(printCompact(values[1]))));
        const size_t seed = random();
        for (ChangeSet *one : {&set, &plain}) {
            for (qsizetype i = 0; i < one->changes().size(); ++i) {
                const QString &label = one->changes().at(i).label;
                one->setChosen(i, label == "Create the resource"_L1 || qHash(label, seed) % 2 == 0);
            }
        }
        const QByteArray context
            = files[0] + '\n' + files[1] + '\n' + describe(set).toUtf8() + '\n' + resultingFile(set);
        QVERIFY2(set.result(), context.constData());
        QCOMPARE(set.result()->isNull(), isNew && set.chosenCount() == 0);
        if (!isJson || set.result()->isNull())
            continue;
        const QByteArray expected = plain.result()->isNull() ? withConfig("{}") : *plain.result();
        const auto written = parseStrictJson(asStd(resultingFile(set)));
        QVERIFY2(written && haveSameValues(*written, parseStrictJson(asStd(expected))->at("config")),
                 context.constData());
    }
}

void ChangeSetTest::deletionIsOneChange()
{
    for (const QByteArray &document : {withConfig(R"({"dsn": "HIDE"})"), withFile("yaml", "dsn: HIDE\n")}) {
        ChangeSet set(pathOf(), document, {}, marksDsn);
        QCOMPARE(set.changes().size(), 1);
        QVERIFY(!describe(set).contains(u"HIDE"_s));
        QVERIFY(set.result()->isNull());
        set.setChosen(0, false);
        QCOMPARE(*set.result(), document);
    }
}

void ChangeSetTest::keepsTheLineEndsThatAreChosen()
{
    ChangeSet set(pathOf(), withFile("env", "A=1\r\nB=1"), withFile("env", "A=1\nB=2\nC=3\n"));
    QCOMPARE(set.changes().size(), 4);
    set.setChosen(2, false);
    set.setChosen(3, false);
    QCOMPARE(resultingFile(set), "A=1\r\nB=2\r\nC=3");

    ChangeSet mixed(pathOf(), withFile("text", "a\r\nb\nc\r\n\nd\n"), withFile("text", "a\nb\nc\r\n\nx\n"));
    mixed.setChosen(0, false);
    QCOMPARE(resultingFile(mixed), "a\r\nb\nc\r\n\nx\n");
}

void ChangeSetTest::changesOfFormatKeepFileAndValuesTogether()
{
    const QByteArray yaml = withFile("yaml", "a: 2\ntoken: new\n");
    const QByteArray json = withConfig(R"({"a": 1, "token": "old"})");
    ChangeSet toFile(pathOf(), json, yaml);
    QCOMPARE(describe(toFile), u"a: 1 > 2 | token: *** > *** (secret) | File:  > yaml (secret)"_s);
    toFile.setChosen(1, false);
    QCOMPARE(resultingFile(toFile), "a: 2\ntoken: old\n");
    toFile.leaveOutSecrets();
    QCOMPARE(*toFile.result(), withConfig(R"({"a": 2, "token": "old"})"));

    ChangeSet toJson(pathOf(), yaml, json);
    toJson.leaveOutSecrets();
    QCOMPARE(*toJson.result(), withConfig(R"({"a": 1, "token": "new"})"));

    ChangeSet keepsFormat(pathOf(), withFile("toml", "a = 1 # why\ntoken = 'old'\n"),
                          withFile("yaml", "a: 0x2\ntoken: new\n"));
    keepsFormat.leaveOutSecrets();
    QCOMPARE(resultingFile(keepsFormat), "a = 2 # why\ntoken = 'old'\n");

    ChangeSet toToml(pathOf(), withFile("yaml", "a: 1\n"),
                     withFile("toml", "a = 1\n").replace("{\n  \"config\"", "{\"b\": 1, \"config\""));
    QCOMPARE(describe(toToml), u"b (not in the configuration):  > 1 | File: yaml > toml"_s);
    toToml.setChosen(0, false);
    QCOMPARE(resultingFile(toToml), "a = 1\n");
}

void ChangeSetTest::refusesAnIncompleteWebHook()
{
    ChangeSet set(pathOf("/app/shop/web-hooks/ci"), {}, R"({"name": "ci", "endpoint": "http://ci:pw@127.0.0.1/"})");
    QCOMPARE(set.leaveOutSecrets(), 1);
    QVERIFY(set.result().error().detail.contains("endpoint"));
}

void ChangeSetTest::anyChoiceOfKeysGivesExactlyThose()
{
    const auto config = [](unsigned chosen) {
        const auto pick = [chosen](unsigned bit, const char *before, const char *after) {
            return QByteArray((chosen >> bit & 1U) != 0 ? after : before);
        };
        return withConfig(R"({"a": {"b": )" + pick(0, "1", "1.0") + pick(1, R"(, "gone": [1])", "")
                          + R"(}, "list": [0, )" + pick(2, "", "5, ") + "1, " + pick(3, "2, ", "") + R"(3], "o": )"
                          + pick(4, R"({"x": 1, "y": 2})", R"({"y": 2, "x": 1})") + pick(5, "", R"(, "new": {})")
                          + '}');
    };
    ChangeSet set(pathOf(), config(0), config(63));
    QCOMPARE(set.changes().size(), 6);
    for (unsigned chosen = 0; chosen < 64; ++chosen) {
        for (unsigned bit = 0; bit < 6; ++bit)
            set.setChosen(bit, (chosen >> bit & 1U) != 0);
        QCOMPARE(*set.result(), config(chosen));
    }
}

void ChangeSetTest::anyChoiceOfLinesGivesExactlyThose_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QString>("pattern");
    QTest::newRow("json") << "json"_ba << u"{ // ü\n\t\"a\": %1,\n\t\"b\": %2,\n\t\"token\": %3\n}"_s;
    QTest::newRow("yaml") << "yaml"_ba << u"# ü\na: %1\nb: %2  # why\ntoken: %3"_s;
    QTest::newRow("toml") << "toml"_ba << u"[t] # ü\na = %1\nb = %2\n\ntoken = %3"_s;
    QTest::newRow("properties") << "properties"_ba << u"! ü\na=%1\nb: %2\ntoken=%3"_s;
    QTest::newRow("env") << "env"_ba << u"# ü\nexport A=%1\nB=%2\nTOKEN=%3"_s;
    QTest::newRow("ini") << "ini"_ba << u"; ü\n[s]\na = %1\nb = %2\ntoken = %3"_s;
    QTest::newRow("text") << "text"_ba << u"ü %1\n\nb %2\ntoken %3"_s;
}

void ChangeSetTest::anyChoiceOfLinesGivesExactlyThose()
{
    QFETCH(QByteArray, format);
    QFETCH(QString, pattern);
    // The last three bits are the encoding, the last line break and CRLF.
    const auto file = [&pattern](unsigned chosen) {
        QString text
            = pattern.arg(chosen & 1U).arg(chosen & 2U).arg(chosen & 4U) + ((chosen & 16U) != 0 ? u"\n"_s : u""_s);
        if ((chosen & 32U) != 0)
            text.replace(u"\n"_s, u"\r\n"_s);
        return toByteArray(
            *encodeText(text.toStdString(), (chosen & 8U) != 0 ? Encoding::Utf16LeBom : Encoding::Latin1));
    };
    ChangeSet set(pathOf(), withFile(format, file(0)), withFile(format, file(63)));
    QVERIFY2(set.changes().size() == 6, qPrintable(describe(set)));
    for (unsigned chosen = 0; chosen < 64; ++chosen) {
        for (unsigned bit = 0; bit < 6; ++bit)
            set.setChosen(bit, (chosen >> bit & 1U) != 0);
        QCOMPARE(resultingFile(set), file(chosen));
    }
}

void ChangeSetTest::randomValuesSurviveAnyChoice()
{
    std::mt19937 random(33); // NOLINT(cert-msc32-c,cert-msc51-cpp)
    for (int round = 0; round < 500; ++round) {
        const QByteArray before = toByteArray(printCompact(randomValue(random, 3)));
        const QByteArray after = toByteArray(printCompact(randomValue(random, 3)));
        // The last change is that of `z`. It makes the set build each result, instead of returning one of the texts.
        ChangeSet set(pathOf(), withConfig(before), withConfig(after, R"(, "z": 1)"));
        const qsizetype last = set.changes().size() - 1;
        QCOMPARE(last == 0, before == after);
        set.setChosen(last, false);
        QCOMPARE(*set.result(), withConfig(after));
        set.setAllChosen(false);
        set.setChosen(last, true);
        QCOMPARE(*set.result(), withConfig(before, R"(, "z": 1)"));
        for (qsizetype i = 0; i < last; ++i)
            set.setChosen(i, random() % 2 == 0);
        QVERIFY2(set.result(), (before + ' ' + after).constData());
    }
}

void ChangeSetTest::masksFiles_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<QByteArray>("file");
    const auto add = [](const char *name, const QByteArray &format, const QByteArray &file) {
        QTest::newRow(name) << format << file;
        QTest::addRow("%s, CRLF", name) << format << QByteArray(file).replace("\n", "\r\n");
    };
    add("name", "yaml", "password: HIDE\nshown: 1\n");
    add("writeOnly", "yaml", "db:\n  dsn: HIDE\n  shown: 1\n");
    add("odd name", "yaml", "\"my pin\": HIDE\nshown: 1\n");
    add("escaped name", "yaml", "\"d\\x73n\": |\n  HIDE\nshown: 1\n");
    add("block scalar", "yaml", "dsn: |\n  HIDE\n\n  # HIDE\nshown: 1\n");
    add("folded", "yaml", "dsn:\n  HIDE\n  HIDE\nshown: 1\n");
    add("flow", "yaml", "db: {shown: 1, dsn: HIDE}\n");
    add("flow on lines", "yaml", "db: {a: 1,\n  dsn:\n  HIDE}\nshown: 1\n");
    add("flow list", "yaml", "list: [HIDE,\n  HIDE]\nshown: 1\n");
    add("list", "yaml", "list:\n- HIDE\n- |\n  HIDE\nshown: 1\n");
    add("object", "yaml", "vault:\n  HIDE: HIDE\nshown: 1\n");
    add("alias", "yaml", "a: &x HIDE\nb: &y\n  c: HIDE\ndsn: *x\nvault: *y\nshown: 1\n");
    add("value first", "yaml", "env:\n- value: HIDE\n  name: TOKEN\nshown: 1\n");
    add("argument", "yaml", "args:\n- --token\n- HIDE\nshown: 1\n");
    add("copy", "yaml", "# was HIDE-long\ndsn: HIDE-long\nshown: 1\n");
    add("commented out", "yaml", "# dsn: HIDE\ndsn: x\nshown: 1\n");
    add("URL", "yaml", "url: postgres://u:HIDE@shown/db\n");
    add("invalid YAML", "yaml", "shown: [\ndb:\n  dsn: |\n    HIDE\ntoken: HIDE\n");
    add("string on lines", "toml", "dsn = \"\"\"\nHIDE\nHIDE\"\"\"\nshown = 1\n");
    add("literal on lines", "toml", "db.dsn = '''HIDE\nHIDE\n'''\nshown = 1\n");
    add("array on lines", "toml", "list = [\"HIDE\",\n\"HIDE\"]\nshown = 1\n");
    add("table", "toml", "[vault]\na = \"HIDE\"\n[vault.b]\nc = \"HIDE\"\n[shown]\n");
    add("invalid TOML", "toml", "shown\ndsn = \"\"\"\nHIDE\n\"\"\"\n[vault]\na = HIDE\n");
    add("JSON", "json", "{\n\"vault\": {\n\"a\": {\n},\n\"b\": \"HIDE\"\n},\n\"shown\": 1}");
    add("value on the next line", "json", "{\"shown\": 1,\n\"dsn\":\n\"HIDE\"\n}");
    add("invalid JSON", "json", "{\"shown\" 1,\n\"dsn\": \"HIDE\"\n");
    add("continued", "properties", "dsn = HIDE\\\nHIDE\nshown = 1\n");
    add("quoted", "env", "dsn=\"HIDE\nHIDE\"\nshown=1\n");
    add("section", "ini", "[db]\ndsn = HIDE\nshown = 1\n");
    add("PEM", "text", "shown\n-----BEGIN PRIVATE KEY-----\nHIDE\n-----END PRIVATE KEY-----\n");
    add("PEM as keys", "properties", "shown=1\na=-----BEGIN PRIVATE KEY-----\nHIDE\n-----END PRIVATE KEY-----\n");
    add("CR", "yaml", "shown: 1\ra: 1\ndsn: HIDE\nb: 1\n");
}

void ChangeSetTest::masksFiles()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, file);
    const QByteArray document = withFile(format, file);
    QCOMPARE(document.contains("\"config\""), !QByteArray(QTest::currentDataTag()).startsWith("invalid"));
    QCOMPARE(QByteArray::fromStdString(ParsedVersion(pathOf(), document).file->text), file);
    const QByteArray masked = maskedFileOf(pathOf(), document, marksDsn);
    QVERIFY2(!masked.contains("HIDE") && masked.contains("shown"), masked.constData());
    QCOMPARE(masked.count('\n'), file.count('\n'));
    if (file.contains("&x")) // As JSON, a short value does not tell that it is the origin of an alias.
        return;
    QVERIFY(!maskedDocument(pathOf(), document, marksDsn).contains("HIDE"));
    ChangeSet created(pathOf(), {}, document, marksDsn);
    QVERIFY2(!describe(created).contains(u"HIDE"_s), qPrintable(describe(created)));
    created.leaveOutSecrets();
    QVERIFY(!created.preview().text.contains("HIDE"));
}

void ChangeSetTest::masksOnlyTheMarkedOneOfTwoEqualNames()
{
    const QByteArray document = withFile("yaml", "db:\n  dsn: \"a\"\ncache:\n  dsn: b\n");
    QCOMPARE(maskedFileOf(pathOf(), document, marksDsn), "db:\n  dsn: \"***\"\ncache:\n  dsn: b\n");
}

void ChangeSetTest::masksOtherResources()
{
    const auto isMasked = [](const char *path, const QByteArray &json) {
        const QByteArray text = formatJson(json);
        const QByteArray masked = maskedDocument(pathOf(path), text, marksDsn);
        return !masked.contains("HIDE") && masked.contains("shown") && masked.count('\n') == text.count('\n')
            && !describe({pathOf(path), {}, text, marksDsn}).contains(u"HIDE"_s);
    };
    QVERIFY(isMasked("/app/shop", R"({"config": {"vault": {"HIDE": ["HIDE"]}}, "for": {"shown": {"dsn": "HIDE"}}})"));
    QVERIFY(
        isMasked("/app/shop",
                 R"({"config": "shown", "config_file": {"nesoi_file": 1, "format": "yaml", "text": "dsn: HIDE"}})"));
    QVERIFY(isMasked("/srv/db/one", R"({"endpoints": {"sql": "pg://u:HIDE@shown"}, "token": "HIDE"})"));
    QVERIFY(isMasked("/app/shop/web-hooks/ci", R"({"endpoint": "http://shown/?token=HIDE", "secret": "HIDE"})"));
    QVERIFY(isMasked("/tokens/ci", R"({"rights": {"/tokens": "shown"}})"));
    QVERIFY(isMasked("/app/shop/schema", R"({"properties": {"a": {"writeOnly": true, "default": "HIDE"},
        "token": {"examples": ["HIDE"]}, "b": {"default": "shown"}}})"));
    QVERIFY(maskedDocument(pathOf("/app/shop/web-hooks/ci"), R"({"secret": true})").contains("true"));
    QVERIFY(!maskedDocument(pathOf(), "{\"dsn\": \"HIDE\" oops", marksDsn).contains("HIDE"));
    QCOMPARE(maskedText(u"https://ci:hunter2@example/"_s), u"https://ci:***@example/"_s);
}

void ChangeSetTest::handlesLargeFiles()
{
    QByteArray file = "long: " + QByteArray(400'000, 'x') + "old\n";
    for (int i = 0; i < 10000; ++i) {
        const QByteArray number = QByteArray::number(i);
        file += (i % 10 == 0 ? "token" : "k") + number + ": old-value-" + number + "-of-a-line\n# Says what it is.\n";
    }
    ChangeSet set(pathOf(), withFile("yaml", file), withFile("yaml", QByteArray(file).replace("old", "new")));
    QCOMPARE(set.changes().size(), 10001);
    QCOMPARE(set.leaveOutSecrets(), 1000);
    QCOMPARE(resultingFile(set).count("new"), 9001);
}

QTEST_MAIN(ChangeSetTest)

} // namespace tst_changeset

#include "tst_changeset.moc"
