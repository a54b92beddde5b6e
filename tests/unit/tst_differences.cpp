// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/differences/difference.h"
#include "common/files/formats/format.h"
#include "common/files/masking/secrets.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

namespace tst_differences
{

using namespace nesoi;

namespace
{

ConfigValue yaml(const std::string &text)
{
    auto value = parseConfig(ConfigFormat::Yaml, text);
    if (!value)
        qFatal("%s: %s", text.c_str(), value.error().message().c_str());
    return *std::move(value);
}

/// Returns "key: before > after; …", with single quotes.
QByteArray differences(const std::string &beforeText, const std::string &afterText, const std::string &schema = "{}")
{
    const ConfigValue before = yaml(beforeText);
    const ConfigValue after = yaml(afterText);
    const std::array schemas{yaml(schema)};
    Secrets secrets;
    secrets.findInConfig(before, schemas);
    secrets.findInConfig(after, schemas);
    QByteArrayList lines;
    for (const ConfigDifference &one : findDifferences(&before, &after, &secrets))
        lines += QByteArray::fromStdString(one.key + ": " + one.before.value_or("-") + " > " + one.after.value_or("-"));
    return lines.join("; ").replace('"', '\'');
}

QByteArray masked(const char *text)
{
    return QByteArray::fromStdString(maskSecretsInText(text));
}

} // namespace

class DifferencesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void valuesAreComparedByKey()
    {
        QCOMPARE(differences("{a: 1.0, b: 2}", "{b: 2, a: 1}"), "");
        QCOMPARE(differences("{p: {max: 20, x.y: 1}, old: 1}", "{p: {max: '20'}, a.b: [1]}"),
                 "p.max: 20 > '20'; p.'x.y': 1 > -; a.b: - > [1]; old: 1 > -");
        QCOMPARE(differences("[a, b, {c: 1}]", "[x, a, b, {c: 2}]"), "[0]: - > 'x'; [3].c: 1 > 2");
        QCOMPARE(differences("[a, b, c]", "[a, c]"), "[1]: 'b' > -");
        QCOMPARE(differences("a: \"x\\ny\\n\"", "a: \"x\\nz\\n\""), "a: y > z");
        QCOMPARE(differences("a: \"x\\n\"", "a: x"), "a: 'x\\n' > 'x'");
    }

    void differencesOfLinesRebuildTheText()
    {
        QRandomGenerator random(1);
        for (const auto &[oldSize, newSize] : {std::pair(0, 5), {9, 9}, {300, 20}, {20'000, 21'000}}) {
            std::array texts{ConfigValue::string({}), ConfigValue::string({})};
            for (int i = 0; i < oldSize + newSize; ++i)
                texts[i < oldSize ? 0 : 1].text += std::to_string(random.bounded(20)) + '\n';
            const std::vector<ConfigDifference> found = findDifferences(texts.data(), &texts[1], nullptr);
            std::array lines{linesOfText(texts[0].text), linesOfText(texts[1].text)};
            for (const ConfigDifference &one : found) {
                if (one.before)
                    QCOMPARE(std::exchange(lines[0].at(one.lineBefore - 1), {}), *one.before);
                if (one.after)
                    QCOMPARE(std::exchange(lines[1].at(one.lineAfter - 1), {}), *one.after);
            }
            std::erase(lines[0], "");
            std::erase(lines[1], "");
            QVERIFY(lines[0] == lines[1]);
        }
    }

    void namesTellSecrets()
    {
        for (const char *name :
             {"password",      "passwd",       "DB_PASSWORD", "PGPASSWORD",  "passWord",
              "secret",        "clientSecret", "token",       "tokens",      "accessToken",
              "key",           "api_key",      "apiKey",      "APIKey",      "apikey",
              "api_keys",      "private-key",  "key2",        "credentials", "spring.datasource.password",
              "Authorization", "MYSQL_PWD"})
            QVERIFY2(isSecretName(name), name);
        for (const char *name :
             {"", "keyboard", "max_tokens", "maxTokens", "llm.max_tokens", "OPENAI_MAX_TOKENS", "max_output_tokens",
              "tokenizer", "monkey", "bypass", "passive", "author", "token_ttl", "key_file", "keywords"})
            QVERIFY2(!isSecretName(name), name);
    }

    void aProductIsNoSecretBecauseOfItsEnding()
    {
        for (const char *name : {"valkey", "VALKEY_HOST", "spring.data.valkey.port", "keycloak", "turnkey", "hotkey",
                                 "hotkeys", "chaosmonkey", "misskey", "multipass", "lowpass"})
            QVERIFY2(!isSecretName(name), name);
        for (const char *name : {"VALKEY_PASSWORD", "valkey.key", "valkeypass", "approvalkey", "returnkey", "TURN_KEY",
                                 "commonkey", "snapshotkey", "dbpassword", "primaryauth"})
            QVERIFY2(isSecretName(name), name);
    }

    void imagesAndHostsAreNoSettings()
    {
        const std::string digest = "@sha256:" + std::string(64, 'a');
        for (const std::string &text : std::vector<std::string>{
                 "valkey/valkey:8.0", "valkey:6379,valkey-2:6379", "quay.io/keycloak/keycloak:26.0",
                 "ghcr.io/external-secrets/external-secrets:v0.9.1", "FROM example/auth:2 AS build",
                 "image: \"example/password-reset:1.4.2-alpine\"", "example/token:latest", "token-service:8080",
                 "token-service:1.2", "server auth:8080 weight=2;", "secrets.example.com:5000/shop:1.2",
                 "shop:1.2" + digest, "sealed-secrets" + digest, "key:3f9c2ab" + digest, "docker://shop" + digest})
            QCOMPARE(masked(text.c_str()), text.c_str());
        for (const char *text : {"password:1234",
                                 "password:8080",
                                 "password:1.2",
                                 "dbpassword:1234",
                                 "apikey:1234",
                                 "api-key:8080",
                                 "token:8080",
                                 "secret:v1",
                                 "auth:1234",
                                 "auth:8080x",
                                 "password-server:1234",
                                 "db.password.local:1234",
                                 "TOKEN_SERVICE:1234",
                                 "token-service: 1234",
                                 "token-service=1234",
                                 "token-service:123456",
                                 "token-service:80!x",
                                 "prod/apikey:1234",
                                 "--token-server:1234",
                                 "org/secret:hunter2",
                                 "user:pass@host",
                                 "valkey:1234@host",
                                 "valkey://:1234@valkey:6379",
                                 "user:pw@sha256:12"})
            QVERIFY2(masked(text).contains("***"), text);
        QCOMPARE(masked(("https://u:x@h/shop:1" + digest).c_str()), ("https://u:***@h/shop:1" + digest).c_str());
        QCOMPARE(masked("run example/auth:1.2 --token x"), "run example/auth:1.2 --token ***");
        QCOMPARE(masked("valkey-cli -h valkey -a x ping"), "valkey-cli -h valkey -a *** ping");
    }

    void referencesToSecretsStayVisible()
    {
        QCOMPARE(differences("password: hunter2", "password: nesoi-secret(db)"), "password: *** > 'nesoi-secret(db)'");
        QCOMPARE(differences("{}", "token: Bearer nesoi-secret(a) x"), "token: - > '***nesoi-secret(a)***'");
        QCOMPARE(differences("{}", "credentials: {user: shop, all: [x], pin: nesoi-secret(a)}"),
                 "credentials: - > {'user':'***','all':'***','pin':'nesoi-secret(a)'}");
        QCOMPARE(differences("{}", "pin: nesoi-secret(a)", "properties: {pin: {writeOnly: true}}"),
                 "pin: - > 'nesoi-secret(a)'");
        for (const char *line : {"postgres://shop:nesoi-secret(db)@db/shop", "requirepass nesoi-secret(redis-password)",
                                 "  \"password\": \"nesoi-secret(db)\",\r", "use nesoi-secret(api-key) for this",
                                 "Server=db;Password=nesoi-secret(db);Timeout=5",
                                 "https://nesoi-secret(u):nesoi-secret(p)@db/", "mysql -pnesoi-secret(db) shop"})
            QCOMPARE(masked(line), line);
    }

    void secretsBesideReferencesAreMasked()
    {
        QCOMPARE(masked("postgres://nesoi-secret(user):hunter2@db"), "postgres://nesoi-secret(user):***@db");
        QCOMPARE(masked("postgres://shop:ab-nesoi-secret(db)-cd@db"), "postgres://shop:***nesoi-secret(db)***@db");
        QCOMPARE(masked("password = nesoi-secret(db) # was hunter2"), "password = nesoi-secret(db)***");
        QCOMPARE(masked("a=nesoi-secret(db) token=hunter2"), "a=nesoi-secret(db) token=***");
        QCOMPARE(masked("password: nesoi-secret(no name)"), "password: ***");
        QCOMPARE(masked("[credentials]\na = nesoi-secret(db)\nb = hunter2"), "[credentials]\n***nesoi-secret(db)\n***");
    }

    void onlyValidPinsAreVisible()
    {
        QCOMPARE(differences("{}", "nesoi_secrets: {db-password: 0123456789abcdef}"),
                 "nesoi_secrets: - > {'db-password':'0123456789abcdef'}");
        QCOMPARE(differences("{}", "nesoi_secrets: {db: hunter2}"), "nesoi_secrets: - > ***");
        QCOMPARE(differences("{}", "nesoi_secrets: {db|url: resolved}"), "nesoi_secrets: - > {'db|url':'resolved'}");
    }

    void secretsAreMaskedAtEachPlace()
    {
        QCOMPARE(differences("db: {password: a}", "db: {password: b}"), "db.password: *** > ***");
        QCOMPARE(differences("ssh: {sk: a}", "ssh: {sk: b}"), "ssh.sk: *** > ***");
        QCOMPARE(differences("tokens: {a: 1}", "tokens: {b: 1}"), "tokens: *** > ***");
        QCOMPARE(differences("{}", "a: [{u: 1, key: [x]}]"), "a: - > [{'u':1,'key':'***'}]");
        QCOMPARE(differences("a: {secret: x}", "a: 1"), "a: {'secret':'***'} > 1");
        QCOMPARE(differences("{auth: {on: 1}, r: {auth: x}}", "{auth: {on: 2}, r: {}}"),
                 "auth.on: 1 > 2; r.auth: *** > -");
        QCOMPARE(differences("[{name: DB_PASSWORD, value: x}]", "[{name: DB_HOST, value: y}]"),
                 "[0].name: 'DB_PASSWORD' > 'DB_HOST'; [0].value: *** > ***");
        QCOMPARE(differences("[--password, x, -v]", "[--password, y, -w]"), "[1]: *** > ***; [2]: '-v' > '-w'");
        QCOMPARE(differences("pwd: 12345678", "pdw: 12345678"), "pdw: - > ***; pwd: *** > -");
        QCOMPARE(differences("{key: &a abcdefgh}", "{key: &a abcdefgh, b: [*a]}"), "b: - > ['***']");
        QCOMPARE(differences("{}", std::string(64, 'x') + ':'), "***: - > null");
        QCOMPARE(differences("[A=1]", "[A=1, TOKEN=x]"), "[1]: - > 'TOKEN=***'");
        QCOMPARE(differences("{}", "'db://u:x@h': 1"), "'db://u:***@h': - > 1");
    }

    void schemasMarkSecrets()
    {
        const char *withLoopAndEscapes
            = "{allOf: [{$ref: '#'}], then: {properties: {a: {$ref: '#/definitions/x~1%25'}}}, "
              "definitions: {x/%: {contains: {writeOnly: true}}}}";
        for (const char *schema :
             {"properties: {a: {items: {writeOnly: true}}}", "additionalProperties: {items: [{writeOnly: true}]}",
              "patternProperties: {'^a': {items: [], additionalItems: {anyOf: [{writeOnly: true}]}}}",
              withLoopAndEscapes,
              "{properties: {a: {items: {$ref: '#pin'}}}, definitions: {x: {$id: '#pin', writeOnly: true}}}"})
            QCOMPARE(differences("a: [1]", "a: [2]", schema), "a[0]: *** > ***");
        QCOMPARE(differences("{a: 1}", "{a: 2, b: {c: 3}}",
                             "properties: {a: {writeOnly: false}, b: {properties: {c: {writeOnly: true}}}}"),
                 "a: 1 > 2; b: - > {'c':'***'}");
    }

    void schemasShowRulesButNoValuesOfSecrets()
    {
        const ConfigValue schema = yaml("properties: {password: {minLength: 8, default: x}, pin: {writeOnly: true, "
                                        "enum: [1]}, db: {default: {key: x}}}");
        Secrets secrets;
        secrets.findInSchema(schema);
        QVERIFY(haveSameValues(secrets.masked(schema),
                               yaml("properties: {password: {minLength: 8, default: '***'}, pin: {writeOnly: true, "
                                    "enum: '***'}, db: {default: {key: '***'}}}")));
    }

    void secretsInALineAreMasked()
    {
        QCOMPARE(masked("postgres://u:p@s/s@db:5432/x"), "postgres://u:***@db:5432/x");
        QCOMPARE(masked("url redis://:x@h"), "url redis://:***@h");
        QCOMPARE(masked("https://abc@h/x"), "https://***@h/x");
        QCOMPARE(masked("u:x@tcp(h)/db"), "u:***@tcp(h)/db");
        QCOMPARE(masked("jdbc:oracle:thin:u/x@h"), "jdbc:***@h");
        QCOMPARE(masked("db://u:my.secret!x@h"), "db://u:***@h");
        QCOMPARE(masked("url: pg://me:pw@db1.example/x"), "url: pg://me:***@db1.example/x");
        QCOMPARE(masked("db://u:my.secret=x@h"), "db://u:***");
        QCOMPARE(masked("db://h:1;password:a@b"), "db://h:***");
        QCOMPARE(masked("db://u:pw@h/?token=x"), "db://u:***");
        QCOMPARE(masked("db://u:a b@h"), "db://u:***@h");
        QCOMPARE(masked("Server=h;User Id=u;Password='a;b';"), "Server=h;User Id=u;Password='***");
        QCOMPARE(masked("https://h/?a=1&access_token=x"), "https://h/?a=1&access_token=***");
        QCOMPARE(masked("<add name=\"password\" value=\"x\"/>"), "<add name=\"password\" ***");
        QCOMPARE(masked("<add value=\"x\" name=\"password\"/>"), "<add value=***");
        QCOMPARE(masked("  stats auth admin:x"), "  stats auth ***");
        for (const char *text : {"proxy_pass http://a;", "https://token.example.com:1/a", "me@example.com",
                                 "/run/secrets/db", "max_tokens = 5", "https://h/@me"})
            QCOMPARE(masked(text), text);
    }

    void secretsOfSeveralLinesAreMasked()
    {
        QCOMPARE(masked("a\n-----BEGIN RSA PRIVATE KEY-----\nx\n\ny\n-----END RSA PRIVATE KEY-----\nb\n"),
                 "a\n-----BEGIN RSA PRIVATE KEY-----\n***\n\n***\n***\nb\n");
        QCOMPARE(masked("password: |\n  x\n  y\nport: 1"), "password: ***\n  ***\n  ***\nport: 1");
        QCOMPARE(masked("tokens:\n- x\nport: 1"), "tokens:\n***\nport: 1");
        QCOMPARE(masked("secret = x\\\ny\\\nz\nport = 1"), "secret = ***\n***\n***\nport = 1");
        QCOMPARE(masked("KEY=\"x\ny\"\nPORT=1"), "KEY=\"***\n***\nPORT=1");
        QCOMPARE(masked("KEY=\"\"\nPORT=1"), "KEY=\"\"\nPORT=1");
        QCOMPARE(masked("key = <<EOF\nx\nEOF\nport = 1"), "key = ***\n***\n***\nport = 1");
        QCOMPARE(masked("[credentials]\na = x\n[db]\nport = 1"), "[credentials]\n***\n[db]\nport = 1");
        QCOMPARE(masked("name: DB_PASSWORD\nvalue: x\nport: 1"), "name: DB_PASSWORD\n***\nport: 1");
    }
};

QTEST_GUILESS_MAIN(DifferencesTest)

} // namespace tst_differences

#include "tst_differences.moc"
