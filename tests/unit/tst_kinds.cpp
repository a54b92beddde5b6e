// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/document.h"
#include "resource/kinds.h"
#include "store/exportdocument.h"
#include "store/store.h"

#include <QTest>

#include <map>

namespace tst_kinds
{

using namespace nesoi;
using Kind = ResourceKind;

class TestKinds : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rowsAreInTheOrderOfTheKinds();
    void everyKnownRecordHasANameInTheMetrics();
    void everyKindHasAPathThatLeadsBack();
    void whatClientsSeeHasNoSecretAndCanBeWrittenBack();
    void addedMembersAreNotTakenFromClients();
    void aTokenIsRefusedWithoutASecret();
    void anExportHasExactlyTheExportedKinds();
    void saysWhyAFileIsNoExport();
};

namespace
{

const QByteArray secret("0123456789abcdef");

/// Returns all paths that the table allows if every name is "x".
std::vector<ResourcePath> allPaths()
{
    std::vector<ResourcePath> paths;
    for (const KindTraits &traits : resourceKinds) {
        if (!traits.root.isEmpty())
            paths.push_back(*ResourcePath::parse(traits.root));
    }
    for (size_t i = 0; i < paths.size(); ++i) {
        const ResourcePath path = paths[i];
        if (path.traits().member)
            paths.push_back(*path.member(path.kind() == Kind::AllPrefixHooks ? "app.x" : "x"));
        if (path.traits().hasHooks)
            paths.push_back(path.hooks());
        for (const KindTraits &traits : resourceKinds) {
            if (!traits.part.isEmpty() && traits.owner == path.kind())
                paths.push_back(path.part(traits.kind));
        }
    }
    return paths;
}

/// Returns the paths of the records that clients write with a `name`.
std::vector<ResourcePath> recordPaths()
{
    std::vector<ResourcePath> paths = allPaths();
    std::erase_if(paths, [](const ResourcePath &path) {
        return !path.isRecord() || path.isPart() || path.kind() == Kind::Review || path.kind() == Kind::SecretVersion;
    });
    return paths;
}

/// Returns a valid body. more: further members, each with a comma before it.
QByteArray bodyOf(Kind kind, const QByteArray &more = {})
{
    const std::map<Kind, QByteArray> members{
        {Kind::Application, R"("config": {"b": 1, "a": 2})"},
        {Kind::Host, R"("endpoints": {})"},
        {Kind::Hook, R"("endpoint": "http://127.0.0.1:1/", "secret": ")" + secret + '"'},
        {Kind::PrefixHook, R"("endpoint": "http://127.0.0.1:1/", "secret": ")" + secret + '"'},
        {Kind::Token, R"("allow": {})"},
        {Kind::Policy, R"("covers": "/app/*", "metric": {"query": "up", "limit": 1})"},
    };
    return R"({"name": "x", )" + members.at(kind) + more + '}';
}

/// Returns the text to store, or the reason why there is none.
QByteArray stored(const ResourcePath &path, const QByteArray &body)
{
    const auto document = parseDocument(path, body, {}, {.currentSecret = secret, .newSecret = secret});
    return document ? document->text : document.error().detail;
}

RecordPointer recordAt(const ResourcePath &path)
{
    return RecordPointer(Record::create(path, {1}, {1}, Record::Kind::Value, stored(path, bodyOf(path.kind()))));
}

} // namespace

void TestKinds::rowsAreInTheOrderOfTheKinds()
{
    for (size_t i = 0; i < resourceKinds.size(); ++i)
        QCOMPARE(size_t(resourceKinds.at(i).kind), i);
}

void TestKinds::everyKnownRecordHasANameInTheMetrics()
{
    for (const KindTraits &traits : resourceKinds)
        QCOMPARE(!traits.label.isEmpty(), traits.parse != nullptr);
}

void TestKinds::everyKindHasAPathThatLeadsBack()
{
    QByteArrayList texts;
    std::map<Kind, int> kinds;
    for (const ResourcePath &path : allPaths()) {
        texts << path.text();
        ++kinds[path.kind()];
        QCOMPARE(ResourcePath::parse(path.text())->kind(), path.kind());
        const ResourcePath above = path.collection();
        QCOMPARE(ResourcePath::parse(above.text())->kind(), above.kind());
        QCOMPARE(above == path, !path.traits().root.isEmpty());
    }
    QCOMPARE(std::ssize(kinds), std::ranges::count_if(resourceKinds, &KindTraits::isKnown));
    QCOMPARE(texts.join(' '),
             "/app /srv /web-hooks /prefix-hooks /tokens /maintenance /policies /secrets "
             "/app/x /srv/x /prefix-hooks/app.x /tokens/x /policies/x /secrets/x "
             "/app/x/web-hooks /app/x/schema /app/x/rollout /app/x/acknowledgement "
             "/srv/x/x /srv/x/web-hooks /prefix-hooks/app.x/x /secrets/x/x /app/x/web-hooks/x "
             "/app/x/rollout/turns /app/x/rollout/readings /app/x/rollout/proposal /app/x/rollout/reviews "
             "/srv/x/x/report /srv/x/x/health /srv/x/x/maintenance /srv/x/web-hooks/x /app/x/rollout/reviews/x");
}

void TestKinds::whatClientsSeeHasNoSecretAndCanBeWrittenBack()
{
    QCOMPARE(recordPaths().size(), size_t(7));
    for (const ResourcePath &path : recordPaths()) {
        const RecordPointer record = recordAt(path);
        const QByteArray shown = record->shownBody();
        QVERIFY2(shown.contains(R"("name": "x")"), shown);
        QVERIFY2(!shown.contains(secret) && !shown.contains("\"_"), shown);
        QCOMPARE(stored(path, shown), record->body().toByteArray());
        QCOMPARE(parseCanonicalObject(shown, 64, path.traits().keyOrder)->print(), shown);
        QCOMPARE(record->shownBody(secret).contains(secret), path.traits().hasIssuedSecret);
    }
}

void TestKinds::addedMembersAreNotTakenFromClients()
{
    for (const ResourcePath &path : recordPaths()) {
        QVERIFY(!path.traits().addedMembers.empty());
        for (const QByteArrayView member : path.traits().addedMembers)
            QCOMPARE(stored(path, bodyOf(path.kind(), ", " + jsonString(member) + ": 7")),
                     stored(path, bodyOf(path.kind())));
    }
}

void TestKinds::aTokenIsRefusedWithoutASecret()
{
    const auto document = parseDocument(*ResourcePath::parse("/tokens/x"), bodyOf(Kind::Token), {});
    QVERIFY(!document);
    QCOMPARE(document.error().type, "not-a-document");
}

void TestKinds::anExportHasExactlyTheExportedKinds()
{
    Store store;
    for (const ResourcePath &path : recordPaths())
        store.apply(recordAt(path));
    ExportPrinter printer("nesoi", "now");
    QByteArray file;
    const std::vector<QByteArray> everything{"/app/", "/policies/", "/srv/", "/tokens/"};
    for (ExportRecords records(store, everything); !records.isEmpty();)
        printer.add(file, *records.takeFirst());
    printer.finish(file);
    QVERIFY2(!file.contains(secret) && !file.contains("updated_at"), file);
    QCOMPARE(parseCanonicalObject(file, 64, KeyOrder::Kept)->print(), file);

    const auto parsed = ExportDocument::parse(file, 64);
    QVERIFY(parsed);
    QCOMPARE(parsed->cluster + parsed->exportedAt, "nesoinow");
    for (const ResourcePath &path : recordPaths()) {
        QCOMPARE(parsed->resources.contains(path.text()), path.traits().isExported);
        if (!path.traits().isExported)
            continue;
        const QByteArray text = parsed->resources.at(path.text());
        QCOMPARE(stored(path, writableText(store, path, text)), store.find(path)->body().toByteArray());
        QVERIFY(parseDocument(path, writableText(Store(), path, text), {})); // No secret is there to keep.
    }
}

void TestKinds::saysWhyAFileIsNoExport()
{
    const auto errorOf = [](const char *file) {
        const auto document = ExportDocument::parse(file, 1);
        const ExportError error = document ? ExportError() : document.error();
        return error.problem.type + '|' + error.syntax.left(18) + '|' + error.version;
    };
    QCOMPARE(errorOf(R"({"nesoi_export": 1, "resources": {"/app/x": {}}})"), "||");
    QCOMPARE(errorOf("[]"), "not-an-object|Send a JSON object|");
    QCOMPARE(errorOf(R"({"nesoi_export": 1})"), "bad-export||");
    QCOMPARE(errorOf(R"({"nesoi_export": 2, "resources": []})"), "bad-export||");
    QCOMPARE(errorOf(R"({"nesoi_export": 2, "resources": {}})"), "bad-export||2");
    QVERIFY(!ExportDocument::parse(R"({"nesoi_export": 1, "resources": {"/app/x": {"a": {}}}})", 1));
}

QTEST_APPLESS_MAIN(TestKinds)

} // namespace tst_kinds

#include "tst_kinds.moc"
