// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "applicationfiles.h"
#include "client/jobs/exportparser.h"
#include "client/jobs/requestqueue.h"
#include "editing/resource/fileexchange.h"
#include "keyfile.h"
#include "pagewindow.h"
#include "planreview.h"
#include "reservedport.h"
#include "shell/banner/bannerstack.h"

#include <QLabel>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_transfer
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

ResourcePath pathOf(QByteArrayView text)
{
    return *ResourcePath::parse(text);
}

QByteArray exportOf(const QByteArray &resources)
{
    return R"({"nesoi_export": 1, "resources": {)" + resources + "}}";
}

/// Returns an export of the applications a0, a1 and so on.
QByteArray exportOf(int count, const QByteArray &config)
{
    QByteArrayList resources;
    for (int i = 0; i < count; ++i) {
        const QByteArray name = 'a' + QByteArray::number(i);
        resources << "\"/app/" + name + "\": " + applicationBody(name, config);
    }
    return exportOf(resources.join(','));
}

struct Fixture : PageWindow {
    [[nodiscard]] bool begin(const QStringList &options = {})
    {
        show(page);
        return start(options);
    }
    void import(const QByteArray &content)
    {
        if (writePrivateFile(file, content))
            qFatal("The file cannot be written.");
        files->importFrom(file);
    }
    /// Returns null if the export fails.
    [[nodiscard]] QByteArray exported(const QList<ResourcePath> &paths)
    {
        QFile::remove(file);
        files->exportTo(file, paths);
        return waitFor([this] { return QFile::exists(file); }) ? *readFile(file) : QByteArray();
    }
    [[nodiscard]] std::map<QByteArray, QByteArray> stored()
    {
        return parseExportFile(rest().get("/export").body)->resources;
    }
    /// Returns how many requests with this method the node has got for a route.
    [[nodiscard]] int requests(const QByteArray &method, const QByteArray &route)
    {
        int count = 0;
        for (const QByteArray &line : rest().get("/metrics").body.split('\n')) {
            if (line.startsWith("nesoi_http_requests_total{route=\"" + route + "\",method=\"" + method + '"'))
                count += line.split(' ').last().toInt();
        }
        return count;
    }
    [[nodiscard]] bool bannersSay(const QString &part) const
    {
        return std::ranges::any_of(banners->findChildren<QLabel *>(),
                                   [&part](const QLabel *label) { return label->text().contains(part); });
    }
    [[nodiscard]] bool undo()
    {
        if (!waitFor([this] { return click(window, u"Undo…"_s); }))
            return false;
        const PlanReview review(window);
        return review.isOpen() && review.send();
    }

    QTemporaryDir folder;
    QString file = folder.filePath(u"export.json"_s);
    QWidget *page = new QWidget(&window);
    FileExchange *files = new FileExchange(context, *page);
};

} // namespace

/// Tests exports and imports of the console, and the batches that they use.
class TransferTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anExportComesBackUnchangedInAnotherCluster();
    void anExportSaysWhatItLacks();
    void aFailedExportWritesNoFile();
    void aReadOnlyConnectionExportsInBatches();
    void theReviewListsChangesAndWhatIsLeftOut();
    void newerVersionsAreNotOverwritten();
    void manyResourcesAreImportedAndUndoneInBatches();
    void anApplicationAndItsSchemaChangeTogether();
    void anEditedFileReplacesItsValues();
    void deepResourcesAreImported();
    void muchIndentationIsNoChange();
    void anImportContinuesAfterTheNodeHasFailed();
    void otherFilesAreRefusedOrPassedOn_data();
    void otherFilesAreRefusedOrPassedOn();
    void aRefusedBatchIsSentAsSingleRequests();
    void droppedRequestsAreNotSent();
};

void TransferTest::anExportComesBackUnchangedInAnotherCluster()
{
    Fixture from;
    QVERIFY(from.begin());
    from.rest().put("/app/a/config?format=yaml", yamlFile());
    from.rest().put("/app/b/config?format=text", fragileFile());
    from.rest().put("/app/c?restore=true", mismatchBody("c"));
    from.rest().put("/app/d", applicationBody("d", R"({"z": 1.10, "a": 1e6})"));
    from.rest().put("/app/d/schema", R"({"type": "object", "required": ["z"]})");
    from.rest().put("/srv/web/h", hostBody("h", ", \"ttl\": 1000"));
    from.rest().put("/srv/none/web-hooks/w", hookBody("w", "http://127.0.0.1:9/"));
    const QByteArray file = from.exported({pathOf("/app/a"), pathOf("/app/b"), pathOf("/app/c"), pathOf("/app/d"),
                                           pathOf("/srv/web/h"), pathOf("/srv/none/web-hooks/w")});
    QCOMPARE(from.stored().size(), 7U);
    QVERIFY(parseExportFile(file)->resources == from.stored());
    QCOMPARE(QFile::permissions(from.file) & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());

    Fixture to;
    QVERIFY(to.begin());
    to.rest().put("/app/d", applicationBody("d", R"({"a": 1e6, "z": 1.10})"));
    to.import(file);
    const PlanReview review(to.window);
    QVERIFY(review.isOpen() && review.send());
    QVERIFY(to.stored() == from.stored());
    for (const QByteArray name : {"a", "b", "c", "d"})
        QCOMPARE(to.rest().get("/app/" + name + "/config").body, from.rest().get("/app/" + name + "/config").body);
}

void TransferTest::anExportSaysWhatItLacks()
{
    KeyFile key;
    Fixture f;
    QVERIFY(key.create() && f.node.start(key.options()));
    f.show(f.page);
    RestClient rest(f.node.port());
    const QByteArray admin = "Authorization: Bearer " + key.adminToken() + "\r\n";
    rest.put("/app/shop", applicationBody("shop"), admin);
    rest.put("/app/shop/schema", "true", admin);
    const RawResponse token
        = rest.put("/tokens/few", R"({"name": "few", "allow": {"/app": "read", "/app/shop/schema": "none"}})", admin);
    f.client.connectTo({f.address()}, {.token = jsonOf(token)["token"_L1].toString().toLatin1()});
    QVERIFY(waitFor([&] { return f.client.isOnline(); }));
    QCOMPARE(parseExportFile(f.exported({pathOf("/app/gone"), pathOf("/app/shop")}))->resources.size(), 1U);
    QVERIFY(f.bannersSay(u": /app/gone, /app/shop/schema"_s));
}

void TransferTest::aFailedExportWritesNoFile()
{
    Fixture f;
    QVERIFY(f.begin());
    const quint16 port = f.node.port();
    f.node.kill();
    const ReservedPort reserved(port);
    f.files->exportTo(f.file, {pathOf("/app/a")});
    QVERIFY(f.waitForBanner(u"Nothing was exported"_s));
    QVERIFY(!QFile::exists(f.file));
}

void TransferTest::aReadOnlyConnectionExportsInBatches()
{
    constexpr int count = 500;
    Fixture f;
    QVERIFY(f.begin());
    QCOMPARE(f.rest().post("/import", exportOf(count, R"({"pi": 3.10})")).status, 200);
    f.client.setReadOnly(true);
    QList<ResourcePath> selection;
    for (int i = 0; i < count; ++i)
        selection << pathOf("/app/a" + QByteArray::number(i));
    QVERIFY(parseExportFile(f.exported(selection))->resources == f.stored());
    QCOMPARE(f.requests("GET", "/app/{name}"), 0);

    RequestQueue queue(f.client);
    int refused = 0;
    for (const ApiRequest &request : {ApiRequest::get(selection.at(0)), ApiRequest::remove(selection.at(1), "*")})
        queue.add(request, [&refused](const ApiResponse &response) { refused += response.error ? 1 : 0; });
    QVERIFY(waitFor([&] { return queue.isIdle(); }));
    QCOMPARE(refused, 2);
    QCOMPARE(std::ssize(f.stored()), count);
}

void TransferTest::theReviewListsChangesAndWhatIsLeftOut()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/same", applicationBody("same"));
    f.rest().put("/app/other", applicationBody("other", R"({"a": 1})"));
    const auto before = f.stored();
    f.import(R"({"nesoi_export": 1, "gaps": [{"path": "/app/lost"}], "resources": {
        "/app/new": {"name": "new", "config": 1}, "/app/other": {"name": "other", "config": {"a": 2}},
        "/app/same": {"name": "same", "config": {}, "updated_at": "2001-01-01 00:00:00.000000"},
        "/app/bad": {"name": "bad"}, "/app": {}, "elsewhere": 7, "/tokens/ci": {"name": "ci", "allow": {}},
        "/app/z/web-hooks/h": {"name": "h", "endpoint": "http://127.0.0.1:9/", "secret": true}}})");
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    const QString rows = review.rows().join(u'\n');
    QCOMPARE(review.rows().size(), 4);
    QVERIFY2(rows.contains(u"/app/bad"_s) && !rows.contains(u"/app/same"_s), qPrintable(rows));
    QVERIFY2(review.text().contains(u": /app, /tokens/ci, elsewhere"_s), qPrintable(review.text()));
    QVERIFY(review.text().contains(u"incomplete"_s));
    QVERIFY(review.select(u"/app/z/web-hooks/h"_s));
    QVERIFY2(review.text().contains(u"loses its secret"_s), qPrintable(review.text()));
    QVERIFY(f.stored() == before);
    takePicture(*QApplication::activeModalWidget(), u"import"_s);

    QVERIFY(review.send());
    QCOMPARE(namesIn(f.rest().get("/app")), (QByteArrayList{"new", "other", "same"}));
    QVERIFY(f.rest().get("/app/other").body.contains("\"a\": 2"));
    QCOMPARE(f.rest().get("/app/z/web-hooks/h").status, 200);
}

void TransferTest::newerVersionsAreNotOverwritten()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().post("/import", exportOf(2, "0"));
    f.import(exportOf(4, "1"));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    f.rest().put("/app/a0", applicationBody("a0", "\"theirs\""));
    f.rest().remove("/app/a1");
    f.rest().put("/app/a2", applicationBody("a2", "\"theirs\""));
    QVERIFY(review.sendAndFail());
    QCOMPARE(review.rows().filter(u"Another user"_s).size(), 3);
    QCOMPARE(namesIn(f.rest().get("/app")), (QByteArrayList{"a0", "a2", "a3"}));
    QCOMPARE(f.rest().get("/app").body.count("theirs"), 2);
}

void TransferTest::manyResourcesAreImportedAndUndoneInBatches()
{
    Fixture f;
    QVERIFY(f.begin());
    QCOMPARE(f.rest().post("/import", exportOf(120, "1.10")).status, 200);
    const auto before = f.stored();
    f.import(exportOf(240, "2"));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    review.setReason(u"moved"_s);
    QVERIFY(review.send());
    QVERIFY(f.stored() == parseExportFile(exportOf(240, "2"))->resources);
    QCOMPARE(f.rest().get("/history?limit=1000").body.count("\"moved\""), 240);
    QVERIFY(f.undo());
    QVERIFY(f.stored() == before);
    // A plan reads in slices of time. On a busy machine, one of them can leave a single request.
    QVERIFY(f.requests("GET", "/app/{name}") < 100);
    for (const QByteArray method : {"PUT", "DELETE"})
        QCOMPARE(f.requests(method, "/app/{name}"), 0);
    QVERIFY(f.requests("POST", "/batch") > 0);
}

void TransferTest::anApplicationAndItsSchemaChangeTogether()
{
    // They need several batches, and no text fits its old counterpart.
    const auto state = [](const QByteArray &value) {
        QByteArray file = exportOf(60, value).chopped(2);
        for (int i = 0; i < 60; ++i)
            file += ", \"/app/a" + QByteArray::number(i) + R"(/schema": {"const": )" + value + '}';
        return file + "}}";
    };
    Fixture f;
    QVERIFY(f.begin());
    QCOMPARE(f.rest().post("/import", state("1")).status, 200);
    const auto before = f.stored();
    f.import(state("2"));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen() && review.send());
    QVERIFY(f.stored() == parseExportFile(state("2"))->resources);
    QVERIFY(f.undo());
    QVERIFY(f.stored() == before);
}

void TransferTest::anEditedFileReplacesItsValues()
{
    Fixture f;
    QVERIFY(f.begin());
    f.rest().put("/app/a/config?format=yaml", "pool: 1\n");
    f.import(exportOf(R"("/app/a": {"name": "a",
        "config_file": {"encoding": "utf-8", "format": "yaml", "nesoi_file": 1, "text": "pool: 2\n"}})"));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen() && review.send());
    QCOMPARE(f.rest().get("/app/a/config").body, "pool: 2\n"_ba);
    QCOMPARE(jsonOf(f.rest().get("/app/a"))["config"_L1]["pool"_L1].toInt(), 2);
}

void TransferTest::deepResourcesAreImported()
{
    Fixture f;
    QVERIFY(f.begin({u"--max-depth"_s, u"200"_s}));
    f.rest().post("/import", exportOf(2, QByteArray(150, '[') + QByteArray(150, ']')));
    const auto before = f.stored();
    const QByteArray file = f.exported({pathOf("/app/a0"), pathOf("/app/a1")});
    f.rest().remove("/app/a0");
    f.rest().remove("/app/a1");
    f.import(file);
    const PlanReview review(f.window);
    QVERIFY(review.isOpen() && review.send());
    QCOMPARE(before.size(), 2U);
    QVERIFY(f.stored() == before);
}

/// The file has 20 MB, and one batch cannot return all of it.
void TransferTest::muchIndentationIsNoChange()
{
    Fixture f;
    QVERIFY(f.begin());
    const QByteArray config = QByteArray(50, '[') + QByteArray("0,").repeated(5000) + '0' + QByteArray(50, ']');
    QCOMPARE(f.rest().post("/import", exportOf(40, config)).status, 200);
    const QByteArray file = f.rest().get("/export").body;
    QVERIFY(file.size() > 20'000'000);
    f.import(file);
    const PlanReview review(f.window);
    QVERIFY(review.isOpen() && !review.canSend());
    QCOMPARE(review.rows(), QStringList());
    QVERIFY2(review.text().contains(u"40 need"_s), qPrintable(review.text()));
}

void TransferTest::anImportContinuesAfterTheNodeHasFailed()
{
    Fixture f;
    QVERIFY(f.begin());
    f.import(exportOf(300, "1"));
    const PlanReview review(f.window);
    QVERIFY(review.isOpen());
    const quint16 port = f.node.port();
    f.node.kill();
    const ReservedPort reserved(port);
    QVERIFY(review.sendAndFail());
    QCOMPARE(review.rows().size(), 300);
    QVERIFY(waitFor([&] { return !f.client.isOnline(); }));
    QVERIFY(f.node.start({u"--port"_s, QString::number(port)}) && f.waitUntilRead());
    QVERIFY(review.reviewAgain() && review.send());
    QCOMPARE(namesIn(RestClient(port).get("/app")).size(), 300);
}

void TransferTest::otherFilesAreRefusedOrPassedOn_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<bool>("isConfiguration");

    QTest::newRow("JSON") << QByteArray(R"({"pool": 1})") << true;
    QTest::newRow("YAML") << yamlFile() << true;
    QTest::newRow("nothing") << QByteArray() << false;
    QTest::newRow("a backup") << QByteArray("SQLite format 3 and so on") << false;
    QTest::newRow("another version") << QByteArray(R"({"nesoi_export": 2, "resources": {}})") << false;
    QTest::newRow("half an export") << exportOf(2, "1").chopped(10) << false;
}

void TransferTest::otherFilesAreRefusedOrPassedOn()
{
    QFETCH(const QByteArray, content);
    QFETCH(const bool, isConfiguration);
    Fixture f;
    f.show(f.page);
    const QString failure = f.file + u" could not be read"_s;
    f.import(content);
    QVERIFY(f.waitForBanner(failure));

    f.banners->clear();
    const QSignalSpy chosen(f.files, &FileExchange::configurationChosen);
    f.import(content);
    QVERIFY(waitFor([&] { return !chosen.isEmpty() || f.bannerTexts().contains(failure); }));
    QCOMPARE(chosen.value(0), (isConfiguration ? QVariantList{u"export.json"_s, content} : QVariantList()));
}

/// A node refuses a batch that has a path twice, as an older node refuses all batches.
void TransferTest::aRefusedBatchIsSentAsSingleRequests()
{
    Fixture f;
    QVERIFY(f.start());
    RequestQueue queue(f.client);
    QList<int> statuses;
    for (const QByteArray name : {"a", "a", "b"}) {
        queue.add(ApiRequest::create(pathOf("/app/" + name), applicationBody(name)),
                  [&statuses](const ApiResponse &response) { statuses << response.status; });
    }
    const QSignalSpy finished(&queue, &RequestQueue::finished);
    QVERIFY(waitFor([&] { return !finished.isEmpty(); }));
    std::ranges::sort(statuses);
    QCOMPARE(statuses, (QList{201, 201, 412}));
}

void TransferTest::droppedRequestsAreNotSent()
{
    constexpr int count = 1000;
    Fixture f;
    QVERIFY(f.start());
    RequestQueue queue(f.client);
    int responses = 0;
    for (int i = 0; i < count; ++i) {
        const QByteArray name = 'a' + QByteArray::number(i);
        queue.add(ApiRequest::create(pathOf("/app/" + name), applicationBody(name)), [&](const ApiResponse &) {
            ++responses;
            queue.dropPending();
        });
    }
    const QSignalSpy finished(&queue, &RequestQueue::finished);
    QVERIFY(waitFor([&] { return !finished.isEmpty(); }));
    QVERIFY(responses < count);
    QCOMPARE(std::ssize(f.stored()), responses); // Each write that was sent has been reported.
}

QTEST_MAIN(TransferTest)

} // namespace tst_transfer

#include "tst_transfer.moc"
