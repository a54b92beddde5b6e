// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/differences/filecomparison.h"
#include "common/files/formats/format.h"
#include "common/files/formats/outline.h"
#include "common/files/masking/secrets.h"

#include <QTest>

#include <string>
#include <utility>

namespace tst_filecomparison
{

using namespace nesoi;
using enum ConfigFormat;

namespace
{

/// Returns "key: before > after | -line | +line", or "layout".
QByteArray compare(const ConfigFile *before, const ConfigFile &after)
{
    const FileMasking masking;
    const FileComparison result = compareFiles(before, &after, &masking);
    QByteArrayList parts;
    const auto add = [&parts](const std::string &part) { parts += QByteArray::fromStdString(part); };
    for (const ConfigDifference &one : result.values)
        add(one.key + ": " + one.before.value_or("-") + " > " + one.after.value_or("-")
            + (one.changesSecret ? " !" : ""));
    for (const ConfigDifference &one : result.lines) {
        if (one.before)
            add('-' + *one.before);
        if (one.after)
            add('+' + *one.after + (one.changesSecret ? " !" : ""));
    }
    if (result.changesLineEnds || result.changesLastLineEnd)
        add("ends");
    return result.isEmpty() ? "layout" : parts.join(" | ");
}

QByteArray compare(ConfigFormat format, std::string before, std::string after)
{
    const ConfigFile old{.format = format, .text = std::move(before)};
    return compare(&old, {.format = format, .text = std::move(after)});
}

QByteArray maskedFile(ConfigFormat format, const std::string &text)
{
    const auto source = parseSource(format, text);
    if (!source)
        return "invalid";
    Secrets secrets;
    secrets.findInConfig(source->values);
    return QByteArray::fromStdString(
        secrets.maskedFile({.format = format, .text = text}, source->values, source->outline));
}

QByteArray maskedText(const std::string &text)
{
    return QByteArray::fromStdString(maskSecretsInText(text));
}

} // namespace

class FileComparisonTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void maskedFilesShowTheirReferences()
    {
        QCOMPARE(maskedFile(ConfigFormat::Yaml, "secrets:\n  a: nesoi-secret(a)\n  b: hunter2\n"),
                 "secrets:\n  a: nesoi-secret(a)\n  b: ***\n");
        QCOMPARE(maskedFile(ConfigFormat::Yaml, "tokens:\n- &a hunter2 nesoi-secret(tokens)\n"),
                 "tokens:\n***nesoi-secret(tokens)\n");
        QCOMPARE(maskedFile(ConfigFormat::Json, R"x({"key": "nesoi-secret(a)", "token": "b"})x"),
                 R"x({"key": "nesoi-secret(a)", "token": "***"})x");
        QCOMPARE(maskedFile(ConfigFormat::Env, "PIN=1234\nPIN=nesoi-secret(a)\n"), "PIN=***\nPIN=nesoi-secret(a)\n");
    }

    void aLongNumberDiffersFromItsString()
    {
        QCOMPARE(compare(ConfigFormat::Json, "[12345678901234567890123]", "[\"12345678901234567890123\"]"),
                 "-[12345678901234567890123] | +[\"12345678901234567890123\"]");
    }

    void commentsAndLayoutAreNoChange();
    void ordinaryChangesAreShownOnlyByKey();
    void whatTheValuesDoNotTellIsShownAsLines();
    void aMaskHidesNoChange();
    void aMaskHidesOnlyTheSecret();
    void formsTellSecrets();
    void signaturesInUrlsAreMasked();
    void aPastedPrivateKeyIsMaskedToItsEnd();
};

void FileComparisonTest::commentsAndLayoutAreNoChange()
{
    QCOMPARE(compare(Yaml, "a:\n  - x # one\non: 1\n", "# two\na: ['x']\n\non:   1"), "layout");
    QCOMPARE(compare(Json, "// one\n{\"a\": 1}", "{\n  \"a\": 1 /* two */\n}\n"), "layout");
    QCOMPARE(compare(Toml, "t = {a = 'x'}", "[t] # table\na = \"x\"\n"), "layout");
    QCOMPARE(compare(Properties, "a=b\n", "! comment\n  a : b\n"), "layout");
    QCOMPARE(compare(Ini, "[s]\n\ta=b\n\tc=d\n", "; comment\n[s]\na = b \n\nc = d"), "layout");
    QCOMPARE(compare(Env, "A=\"b\"\n", "# comment\n\nA=\"b\""), "layout");
}

void FileComparisonTest::ordinaryChangesAreShownOnlyByKey()
{
    QCOMPARE(compare(Yaml, "on: yes\nt: 30s\nh: 10.0.0.1\nl: [a]", "on: yes\nt: 1m\nh: 10.0.0.2\nl: [a, 2]"),
             R"(t: "30s" > "1m" | h: "10.0.0.1" > "10.0.0.2" | l[1]: - > 2)");
    QCOMPARE(compare(Env, "export A=\"x\" # c\n", "export A=\"y\" # c\nB=1\n"), R"(A: "x" > "y" | B: - > "1")");
    QCOMPARE(compare(Json, R"({"a": 1})", R"({"a": 1.0})"), "a: 1 > 1.0");
}

void FileComparisonTest::whatTheValuesDoNotTellIsShownAsLines()
{
    QCOMPARE(compare(Ini, "[PHP]\next=curl\next=gd\nm=1\n", "[PHP]\next=gd\nm=2\n").left(28),
             R"(PHP.m: "1" > "2" | -ext=curl)");
    QCOMPARE(compare(Ini, "[Peer]\na=1\n[Peer]\nb=2\n", "[Peer]\na=1\nb=2\n[Peer]\n").count(" | "), 1);
    QCOMPARE(compare(Ini, "a=x ;one", "a=x ;two"), "-a=x ;one | +a=x ;two");
    QCOMPARE(compare(Ini, "a=1\nb=2", "a=1\n b=2"), "-b=2 | + b=2");
    QCOMPARE(compare(Properties, "a=1\n#---\na=2\n", "a=0\n#---\na=2\n"), "-a=1 | +a=0");
    QCOMPARE(compare(Properties, "a=1\nb=2\n", "a=1\n#---\nb=2\n"), "+#---");
    QCOMPARE(compare(Properties, "a=1\n#---\nb=2\n", "a=1\n# c\n#---\nb=2\n"), "+# c");
    QCOMPARE(compare(Yaml, "min: 9\nb: 1\n", "min: 010\nb: 2\n"), "min: 9 > 10 | b: 1 > 2 | -min: 9 | +min: 010");
    QCOMPARE(compare(Yaml, "a: 'no'", "a: no"), "-a: 'no' | +a: no");
    QCOMPARE(compare(Yaml, "a: !Ref x", "a: !Sub x"), "-a: !Ref x | +a: !Sub x");
    QCOMPARE(compare(Yaml, "{a: 1, b: 2}", "{b: 2, a: 1}"), "-{a: 1, b: 2} | +{b: 2, a: 1}");
    QCOMPARE(compare(Toml, "d = 2026-01-01", "d = '2026-01-01'"), "-d = 2026-01-01 | +d = '2026-01-01'");
    QCOMPARE(compare(Json, "[1]", "[1,]"), "-[1] | +[1,]");
    QCOMPARE(compare(Json, "[1]", "[1] // c"), "-[1] | +[1] // c");
    QCOMPARE(compare(Env, "A='$B'", "A=\"$B\""), "-A='$B' | +A=\"$B\"");
    QCOMPARE(compare(Env, "A=1\r\nB=2\n", "A=1\nB=2\r\n"), "-A=1\r | +A=1 | -B=2 | +B=2\r");
    QCOMPARE(compare(Text, "a\nb\n", "c\nb"), "-a | +c | ends");
    QCOMPARE(compare(Yaml, "a: |\n x\n y\n", "a: |-\n z\n y\n"), "a: x > z | a:  > -");
    QCOMPARE(compare(Yaml, "a: 1", "a: [\ntoken: x"), "-a: 1 | +a: [ | +token: ***");
    QCOMPARE(compare(nullptr, {.format = Ini, .text = "a=1\nb=1\nb=2\n"}), R"(a: - > "1" | b: - > "2" | +b=1 | +b=2)");
}

void FileComparisonTest::aMaskHidesNoChange()
{
    QCOMPARE(compare(Env, "TOKEN=a\nTOKEN=b\n", "TOKEN=c\nTOKEN=b\n"), "-TOKEN=*** | +TOKEN=*** !");
    QCOMPARE(compare(Env, "U=a://b:c@d", "U=a://b:c@e"), R"(U: "a://b:***@d" > "a://b:***@e")");
    QCOMPARE(compare(Env, "U=a://b:c@d", "U=a://b:x@e"), R"(U: "a://b:***@d" > "a://b:***@e" !)");
}

void FileComparisonTest::aMaskHidesOnlyTheSecret()
{
    QCOMPARE(maskedFile(Json, R"({"password":"a\"b","pin":{"tokens":[1]},"args":["--token","x"],"shards":4})"),
             R"({"password":"***","pin":{"tokens":***},"args":["--token","***"],"shards":4})");
    QCOMPARE(maskedFile(Yaml, "auth:\n  on: yes\ne: [{name: TOKEN, value: x}, 1] # key: y\n"),
             "auth:\n  on: yes\ne: [{name: TOKEN, value: ***}, 1] # key: ***\n");
    QCOMPARE(maskedFile(Toml, "db = {user.pass = 'x', url = 'a://b:c@d', port = 1}"),
             "db = {user.pass = '***', url = 'a://b:***@d', port = 1}");
    QCOMPARE(maskedFile(Yaml, "password: a #b\nport: 1 # c\n"), "password: *** ***\nport: 1 # c\n");
    QCOMPARE(maskedText("KEY=`a\nb c`\nPORT=1"), "KEY=***\n***\nPORT=1");
    QCOMPARE(maskedText("https://h/?token=x&ssl=true"), "https://h/?token=***&ssl=true");
    QCOMPARE(maskedText("Host=h;Password=a;b;Timeout=5"), "Host=h;Password=***");
    QCOMPARE(maskedText("Host=h;Password=a;Pwd=b;Timeout=5"), "Host=h;Password=***;Pwd=***;Timeout=5");
    QCOMPARE(maskedText("java -Ddb.password=x -Xmx2g"), "java -Ddb.password=*** -Xmx2g");
    QCOMPARE(maskedText(R"({"password": "x", "shards": 4})"), R"({"password": "***", "shards": 4})");
    QCOMPARE(maskedText("password=a&b=c;d=e -f"), "password=***");
    for (const char *text :
         {"chaosmonkey.enabled=true", "chaosmonkey=true", "password.required=true", "JWT_ISSUER=shop", "PATH=/bin",
          "npm_config_registry=https://registry.example/", "model: sk-learn-classifier-2026-production",
          "user www-data;", "2001:1234:ab:cd:ef::1", "image: shop@sha256:0123456789abcdef0123456789abcdef"})
        QCOMPARE(maskedText(text), text);
}

void FileComparisonTest::formsTellSecrets()
{
    const std::string random = "Hide0" + std::string(35, 'x');
    for (const std::string &text :
         {"x=ghp_" + random, "x: glpat-" + random, "eyJhbGciOiJIUzI1NiJ9." + random, "id AKIA" + random,
          "ann:$2y$10$" + random, "ann:$argon2id$v=19$m=1,t=2$" + random, "hooks.slack.com/services/" + random})
        QVERIFY2(!maskedText(text).contains("Hide"), text.c_str());
    for (const char *name : {"SLACK_WEBHOOK_URL", "GITHUB_PAT", "JWT", "Cookie", "DBPW", "hmac", "basic_auth_users"})
        QCOMPARE(maskedFile(Env, name + std::string("=x")), name + QByteArray("=***"));
    QCOMPARE(maskedText("user app on >x +@all"), "user app on >*** +@all");
    QCOMPARE(maskedText("curl -u a:b https://h"), "curl -u a:*** https://h");
    QCOMPARE(maskedText("curl --user 'a:b c' https://h"), "curl --user 'a:*** https://h");
    QCOMPARE(maskedText("mysqldump -uroot -pX shop"), "mysqldump -uroot -p*** shop");
    QCOMPARE(maskedText("db:5432:shop:ann:x"), "db:5432:shop:ann:***");
    QCOMPARE(maskedFile(Yaml, "kind: Secret\ndata:\n  a: x\n"), "kind: Secret\ndata:\n  ***\n");
}

void FileComparisonTest::signaturesInUrlsAreMasked()
{
    QCOMPARE(compare(Env, "BLOB=https://b/c?sig=s3cr3t", "BLOB=https://b/d?sig=other"),
             R"(BLOB: "https://b/c?sig=***" > "https://b/d?sig=***" !)");
    for (const char *text :
         {"https://h/?sv=2024&sig=***&sp=r", "https://h/?X-Amz-Credential=***&X-Amz-Date=1&X-Amz-Signature=***",
          "https://h/?X-Goog-Signature=***#top", "https://h/?Expires=1&Signature=***", "https://h/?temp_url_sig=***",
          "https://h/?sign=*** https://i/?oauth_signature=***", "https://h/api?code=***", "sig=***&sp=r",
          "Endpoint=https://h;SharedAccessSignature=***&sig=***;Port=1", "<a>https://h/?a=1&amp;sig=***</a>",
          "https://h/?a=1\\u0026sig\\u003d***", "https\\://h/?sig\\=***", "https://h/?to=i%3Fa%3D1%26sig%3D***&b=2",
          "https://h/?to=i%3FX-Amz-Signature%3D***", "curl 'https://h/?sig=***' -o x"})
        QCOMPARE(maskedText(QByteArray(text).replace("***", "Hide/0123456789%2Babcdefgh+ij~_-=").toStdString()), text);
    for (const char *text : {"https://h/?design=new&signal=1&SignatureVersion=2&X-Amz-SignedHeaders=host",
                             "https://h/?code=DE&s=shoes&verify=full&sign=true&sig=", "signature=Regards; Ann",
                             "https://h/?sig=nesoi-secret(blob)&sp=r"})
        QCOMPARE(maskedText(text), text);
}

void FileComparisonTest::aPastedPrivateKeyIsMaskedToItsEnd()
{
    const std::string pem
        = "-----BEGIN PRIVATE KEY-----\n" + std::string(64, 'x') + "\nHide==\n-----END PRIVATE KEY-----\n";
    for (const ConfigFormat format : {Properties, Ini}) {
        const QByteArray shown = compare(format, "a=1\n", "a=1\nprivate_key=" + pem);
        QVERIFY2(shown.contains("private_key") && !shown.contains("Hide") && !shown.contains("xx"), shown.constData());
    }
}

QTEST_GUILESS_MAIN(FileComparisonTest)

} // namespace tst_filecomparison

#include "tst_filecomparison.moc"
