// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/token.h"

#include <QTest>

namespace tst_accessrules
{

using namespace nesoi;

namespace
{

Result<AccessRules, Problem> parse(const QByteArray &allow)
{
    const auto object = parseCanonicalObject("{\"allow\": " + allow + '}', 64);
    return AccessRules::parse(*object->find("allow"));
}

AccessRules rules(const QByteArray &allow)
{
    return *parse(allow);
}

} // namespace

class TestAccessRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theLongestPathDecides_data();
    void theLongestPathDecides();
    void writingIncludesReading();
    void withoutARuleNothingIsAllowed();
    void onlyTokensItselfCoversTokens();
    void secretsNeedTheirOwnRuleOrAnAdministrator();
    void storingIsNotReading();
    void everythingIsEverything();
    void knowsWhetherAWholeCollectionIsAllowed_data();
    void knowsWhetherAWholeCollectionIsAllowed();
    void refusesWhatIsNoRule_data();
    void refusesWhatIsNoRule();
    void a100RulesAreTheLimit();
    void aClaimCannotWidenARule_data();
    void aClaimCannotWidenARule();
    void placeholdersStandOnlyForNames();
    void thePathOfAHostShowsTheClaimsOfItsWriter();
};

void TestAccessRules::aClaimCannotWidenARule_data()
{
    QTest::addColumn<QByteArray>("allow");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<bool>("isWritable");
    const auto row = [](const char *name, const char *allow, const char *value, const char *path, bool isWritable) {
        QTest::newRow(name) << QByteArray(allow) << QByteArray(value) << QByteArray(path) << isWritable;
    };
    const char *host = R"({"/srv": "read", "/srv/shop/{/pod/name}": "write"})";
    row("its host", host, "web1", "/srv/shop/web1", true);
    row("a neighbour", host, "web1", "/srv/shop/web10", false);
    row("a star", host, "*", "/srv/shop/web1", false);
    row("nothing", host, "", "/srv/shop/web1", false);
    row("web-hooks", host, "web-hooks", "/srv/shop/web-hooks/h", false);
    row("a slash", host, "web1/maintenance", "/srv/shop/web1/maintenance", false);
    row("the end of web-hooks", R"({"/srv/shop/web-{n}": "write"})", "hooks", "/srv/shop/web-hooks/h", false);
    row("an exception", R"({"/app/{a}": "write", "/app/bank": "none"})", "bank", "/app/bank", false);
    row("a prefix as exception", R"({"/app/{a}": "write", "/app/bank*": "read"})", "bank-eu", "/app/bank-eu", false);
    row("a service as exception", R"({"/srv/{a}/{a}": "write", "/srv/db": "none"})", "db", "/srv/db/db", false);
    row("two claims", R"({"/app/{a}": "write", "/app/{b}": "read"})", "shop", "/app/shop", false);
    row("an exception with a claim", R"({"/app": "write", "/app/{a}": "none"})", "..", "/app/shop", false);
}

void TestAccessRules::aClaimCannotWidenARule()
{
    QFETCH(QByteArray, allow);
    QFETCH(QByteArray, value);
    QFETCH(QByteArray, path);
    QFETCH(bool, isWritable);
    const auto filled = rules(allow).withClaims([&value](const QByteArray &) { return value; });
    QCOMPARE(filled && filled->allows(Right::Write, path), isWritable);
    QCOMPARE(rules(rules(allow).print()).print(), rules(allow).print());
}

void TestAccessRules::placeholdersStandOnlyForNames()
{
    for (const QByteArray path :
         {"/{a}", "/app/{a}*", "/app/{}", "/app/{a", "/app/a}", "/app/{a}{b}", "/app/a/{b}", "/tokens/{a}"})
        QVERIFY2(!parse("{\"" + path + "\": \"read\"}"), path);
}

void TestAccessRules::thePathOfAHostShowsTheClaimsOfItsWriter()
{
    const Token token{.name = "pods", .rules = rules(R"({"/app/prod-{ns}": "read", "/srv/{ns}/{pod}": "write"})")};
    QVERIFY(mayReadAsWriterOf(token, "/srv/shop/web1", "/app/prod-shop"));
    QVERIFY(!mayReadAsWriterOf(token, "/srv/shop/web1", "/app/prod-bank"));
    QVERIFY(!mayReadAsWriterOf(token, "/srv/shop/web1", "/app/shop"));
}

void TestAccessRules::theLongestPathDecides_data()
{
    QTest::addColumn<QByteArray>("allow");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<bool>("isReadable");
    const auto row = [](const char *name, const char *allow, const char *path, bool isReadable) {
        QTest::newRow(name) << QByteArray(allow) << QByteArray(path) << isReadable;
    };
    row("itself", R"({"/app/shop": "read"})", "/app/shop", true);
    row("below", R"({"/app/shop": "read"})", "/app/shop/web-hooks/h", true);
    row("above", R"({"/app/shop": "read"})", "/app", false);
    row("a longer name", R"({"/app/shop": "read"})", "/app/shop2", false);
    row("a collection", R"({"/srv": "read"})", "/srv/shop/web1", true);
    row("another collection", R"({"/srv": "read"})", "/app/shop", false);
    row("everything", R"({"/": "read"})", "/app/shop", true);
    row("metrics among everything", R"({"/": "read"})", "/metrics", true);
    row("metrics alone", R"({"/metrics": "read"})", "/metrics", true);
    row("metrics are no resource", R"({"/metrics": "read"})", "/app/shop", false);
    row("a beginning", R"({"/app/shop*": "read"})", "/app/shop2", true);
    row("a beginning covers itself", R"({"/app/shop*": "read"})", "/app/shop", true);
    row("all members", R"({"/srv/shop/*": "read"})", "/srv/shop/web1", true);
    row("all members are not the collection", R"({"/srv/shop/*": "read"})", "/srv/shop", false);
    row("hosts are no web-hooks", R"({"/srv/shop/web*": "read"})", "/srv/shop/web-hooks/h", false);
    row("all hosts are no web-hooks", R"({"/srv/shop/*": "read"})", "/srv/shop/web-hooks", false);
    row("a host like web-hooks", R"({"/srv/shop/web*": "read"})", "/srv/shop/web-hooks2", true);
    row("web-hooks by name", R"({"/srv/shop/web-hooks*": "read"})", "/srv/shop/web-hooks/h", true);
    row("web-hooks by the service", R"({"/srv/shop": "read", "/srv/shop/*": "write"})", "/srv/shop/web-hooks/h", true);
    row("a prefix still hides web-hooks", R"({"/srv": "read", "/srv/shop/*": "none"})", "/srv/shop/web-hooks/h", false);
    row("an exception", R"({"/app": "read", "/app/shop": "none"})", "/app/shop", false);
    row("beside an exception", R"({"/app": "read", "/app/shop": "none"})", "/app/shops", true);
    row("an exception of an exception", R"({"/app": "read", "/app/shop": "none", "/app/shop/web-hooks": "read"})",
        "/app/shop/web-hooks/h", true);
    row("a longer beginning", R"({"/app/s*": "none", "/app/sh*": "read"})", "/app/shop", true);
    row("a path before the same beginning", R"({"/app/shop": "read", "/app/shop*": "none"})", "/app/shop", true);
    row("the same beginning for others", R"({"/app/shop": "read", "/app/shop*": "none"})", "/app/shop2", false);
}

void TestAccessRules::theLongestPathDecides()
{
    QFETCH(const QByteArray, allow);
    QFETCH(const QByteArray, path);
    QTEST(rules(allow).allows(Right::Read, path), "isReadable");
}

void TestAccessRules::writingIncludesReading()
{
    const AccessRules both = rules(R"({"/app/r": "read", "/app/w": "write"})");
    QVERIFY(both.allows(Right::Read, "/app/w"));
    QVERIFY(both.allows(Right::Write, "/app/w"));
    QVERIFY(both.allows(Right::Read, "/app/r"));
    QVERIFY(!both.allows(Right::Write, "/app/r"));
}

void TestAccessRules::withoutARuleNothingIsAllowed()
{
    for (const AccessRules &none : {AccessRules(), rules("{}")}) {
        QVERIFY(!none.allows(Right::Read, "/app/shop"));
        QVERIFY(!none.allows(Right::Read, "/"));
        QVERIFY(!none.allowsSomeBelow("/", Right::Read));
        QVERIFY(!none.allowsAllBelow("/", Right::Read));
    }
}

void TestAccessRules::onlyTokensItselfCoversTokens()
{
    const AccessRules all = rules(R"({"/": "write"})");
    const AccessRules administrator = rules(R"({"/tokens": "write"})");
    for (const char *path : {"/tokens", "/tokens/ci"}) {
        QVERIFY(!all.allows(Right::Read, path));
        QVERIFY(administrator.allows(Right::Write, path));
    }
    QVERIFY(!all.allowsSomeBelow("/tokens", Right::Read));
    QVERIFY(administrator.allowsAllBelow("/tokens", Right::Write));
    QVERIFY(!administrator.allows(Right::Read, "/app/tokens"));
    QVERIFY(!administrator.allowsSomeBelow("/", Right::Read));
}

void TestAccessRules::secretsNeedTheirOwnRuleOrAnAdministrator()
{
    const AccessRules all = rules(R"({"/": "write", "/secrets/db": "none"})");
    QVERIFY(!all.allows(Right::Read, "/secrets/api") && !all.allows(Right::Store, "/secrets/api"));
    QVERIFY(!all.allowsSomeBelow("/secrets", Right::Read));
    QVERIFY(all.allowsAllBelow("/", Right::Write));
    QVERIFY(!rules(R"({"/secrets/db": "write"})").allowsSomeBelow("/", Right::Read));
    const AccessRules administrator = rules(R"({"/tokens": "write", "/secrets/prod-*": "none"})");
    QVERIFY(administrator.allows(Right::Write, "/secrets/db"));
    QVERIFY(!administrator.allows(Right::Read, "/secrets/prod-db"));
    QVERIFY(!administrator.allowsAllBelow("/secrets", Right::Read));
}

void TestAccessRules::storingIsNotReading()
{
    const AccessRules mixed = rules(R"({"/secrets": "write", "/secrets/a": "store", "/secrets/b": "read"})");
    QVERIFY(mixed.allows(Right::Store, "/secrets/a") && !mixed.allows(Right::Read, "/secrets/a"));
    QVERIFY(mixed.allows(Right::Read, "/secrets/b") && !mixed.allows(Right::Store, "/secrets/b"));
    QVERIFY(!mixed.allows(Right::Write, "/secrets/a") && mixed.allows(Right::Store, "/secrets/c"));
    QVERIFY(rules(mixed.print()) == mixed);
    for (const char *allow : {R"({"/": "store"})", R"({"/app/shop": "store"})", R"({"/tokens": "store"})",
                              R"({"/secrets/db/0123456789abcdef": "read"})", R"({"/secrets*": "read"})"})
        QVERIFY2(!parse(allow), allow);
}

void TestAccessRules::everythingIsEverything()
{
    for (const char *path : {"/", "/app/shop", "/srv", "/metrics", "/tokens", "/tokens/ci"}) {
        QVERIFY(AccessRules::everything().allows(Right::Write, path));
        QVERIFY(AccessRules::everything().allowsAllBelow(path, Right::Write));
    }
}

void TestAccessRules::knowsWhetherAWholeCollectionIsAllowed_data()
{
    QTest::addColumn<QByteArray>("allow");
    QTest::addColumn<QByteArray>("collection");
    QTest::addColumn<bool>("isSomeAllowed");
    QTest::addColumn<bool>("isAllAllowed");
    const auto row = [](const char *name, const char *allow, const char *collection, bool some, bool all) {
        QTest::newRow(name) << QByteArray(allow) << QByteArray(collection) << some << all;
    };
    row("the collection", R"({"/srv/shop": "read"})", "/srv/shop", true, true);
    row("one above", R"({"/srv": "read"})", "/srv/shop", true, true);
    row("one member", R"({"/srv/shop/web1": "read"})", "/srv/shop", true, false);
    row("a member of a member", R"({"/srv/shop/web1": "read"})", "/srv", true, false);
    row("some members", R"({"/srv/shop/web*": "read"})", "/srv/shop", true, false);
    row("all members", R"({"/srv/shop/*": "read"})", "/srv/shop", true, true);
    row("all but one", R"({"/srv/shop": "read", "/srv/shop/web1": "none"})", "/srv/shop", true, false);
    row("all but some", R"({"/srv": "read", "/srv/sh*": "none"})", "/srv", true, false);
    row("one of a forbidden collection", R"({"/srv/shop": "none", "/srv/shop/web1": "read"})", "/srv/shop", true,
        false);
    row("a forbidden collection", R"({"/srv": "read", "/srv/shop": "none"})", "/srv/shop", false, false);
    row("another collection", R"({"/srv/shop2/web1": "read"})", "/srv/shop", false, false);
    row("all resources", R"({"/": "read"})", "/", true, true);
    row("some of all resources", R"({"/srv/shop": "read"})", "/", true, false);
    row("all but some resources", R"({"/": "read", "/srv/shop": "none"})", "/", true, false);
    row("no resource", R"({"/metrics": "read", "/tokens": "read"})", "/", false, false);
}

void TestAccessRules::knowsWhetherAWholeCollectionIsAllowed()
{
    QFETCH(const QByteArray, allow);
    QFETCH(const QByteArray, collection);
    QTEST(rules(allow).allowsSomeBelow(collection, Right::Read), "isSomeAllowed");
    QTEST(rules(allow).allowsAllBelow(collection, Right::Read), "isAllAllowed");
    QVERIFY(!rules(allow).allowsSomeBelow(collection, Right::Write));
}

void TestAccessRules::refusesWhatIsNoRule_data()
{
    QTest::addColumn<QByteArray>("allow");
    QTest::addColumn<QByteArray>("pointer");
    const auto rule = [](const char *path, const char *pointer) {
        QTest::newRow(path) << QByteArray("{\"/srv\": \"read\", \"") + path + "\": \"read\"}" << QByteArray(pointer);
    };
    QTest::newRow("no object") << QByteArray("[]") << QByteArray("/allow");
    QTest::newRow("null") << QByteArray("null") << QByteArray("/allow");
    QTest::newRow("nested") << QByteArray(R"({"/app": {"/app": {}}})") << QByteArray("/allow");
    QTest::newRow("another right") << QByteArray(R"({"/app": "admin"})") << QByteArray("/allow/~1app");
    QTest::newRow("another case") << QByteArray(R"({"/app": "Read"})") << QByteArray("/allow/~1app");
    QTest::newRow("a right with NUL") << QByteArray(R"({"/app": "read\u0000"})") << QByteArray("/allow/~1app");
    QTest::newRow("no string") << QByteArray(R"({"/app": true})") << QByteArray("/allow/~1app");
    rule("", "/allow/");
    rule("*", "/allow/*");
    rule("/*", "/allow/~1*");
    rule("app", "/allow/app");
    rule("/app/", "/allow/~1app~1");
    rule("/app/a*b", "/allow/~1app~1a*b");
    rule("/app/a**", "/allow/~1app~1a**");
    rule("/app/..", "/allow/~1app~1..");
    rule("/app/a/../b", "/allow/~1app~1a~1..~1b");
    rule("/app//a", "/allow/~1app~1~1a");
    rule("/app/%61", "/allow/~1app~1%61");
    rule("/apps", "/allow/~1apps");
    rule("/App", "/allow/~1App");
    rule("/web-hooks", "/allow/~1web-hooks");
    rule("/events", "/allow/~1events");
    rule("/tokens/ci", "/allow/~1tokens~1ci");
    rule("/tokens/*", "/allow/~1tokens~1*");
    rule("/tokens*", "/allow/~1tokens*");
    rule("/tok*", "/allow/~1tok*");
    rule("/app/\\u0000", "/allow/~1app~1\0");
}

void TestAccessRules::refusesWhatIsNoRule()
{
    QFETCH(const QByteArray, allow);
    QFETCH(const QByteArray, pointer);
    const auto refused = parse(allow);
    QVERIFY(!refused);
    QCOMPARE(refused.error().status, 400);
    QVERIFY2(refused.error().pointer.startsWith(pointer), refused.error().pointer.constData());
}

void TestAccessRules::a100RulesAreTheLimit()
{
    QByteArray allow = "{\"/app\": \"none\"";
    for (int i = 1; i < 100; ++i)
        allow += ", \"/app/a" + QByteArray::number(i) + "\": \"read\"";
    QVERIFY(rules(allow + '}').allows(Right::Read, "/app/a99"));
    QVERIFY(!parse(allow + ", \"/srv\": \"read\"}"));
}

QTEST_GUILESS_MAIN(TestAccessRules)

} // namespace tst_accessrules

#include "tst_accessrules.moc"
