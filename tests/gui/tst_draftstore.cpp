// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "consolefixture.h"
#include "editing/places.h"
#include "editing/resource/drafts.h"
#include "editing/resource/draftstore.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "pages/applications/applicationspage.h"
#include "waitfor.h"

#include <QLabel>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_draftstore
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath shop = *ResourcePath::applications().member("shop");
const Draft draft{{"{}\n", "\"1\""}, "{\r\n\t\"é", QStringLiteral("für alle"), {u"max+1"_s}};

struct Window {
    explicit Window(const QString &folder, const QString &cluster = u"staging"_s)
        : store(drafts, folder)
    {
        store.setCluster(cluster);
    }

    Drafts drafts;
    DraftStore store;
};

QFileInfoList filesIn(const QTemporaryDir &folder)
{
    return QDir(folder.path()).entryInfoList({u"*.json"_s}, QDir::Files);
}

} // namespace

class DraftStoreTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aCarriedDraftDestroysNoOlderOne();
    void draftsSurviveACrashInAPrivateFile();
    void windowsAndClustersKeepTheirOwnDrafts();
    void reportsThatItCannotWrite();
    void theNextConsoleShowsTheDraftAndSelectsHits();
};

void DraftStoreTest::draftsSurviveACrashInAPrivateFile()
{
    const QTemporaryDir folder;
    Window window(folder.path());
    window.drafts.put(shop, draft);
    QVERIFY(waitFor([&] { return filesIn(folder).size() == 1; }));
    const QFileInfo file = filesIn(folder).first();
    QCOMPARE(file.permissions(), QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser);

    // This is what a crash would leave: the file, and the lock of a process that is gone.
    const QTemporaryDir left;
    QVERIFY(QFile::copy(file.filePath(), left.filePath(file.fileName())));
    QFile lock(left.filePath(file.fileName() + u".lock"_s));
    QVERIFY(lock.open(QIODevice::WriteOnly) && lock.write("99999999\nnesoi-admin\n\n") > 0 && lock.flush());
    const Window next(left.path());
    QVERIFY(next.drafts.contains(shop) && *next.drafts.find(shop) == draft);
    QCOMPARE(filesIn(left).size(), 1);

    window.drafts.remove(shop);
    QVERIFY(waitFor([&] { return QDir(folder.path()).isEmpty(); }));
}

void DraftStoreTest::windowsAndClustersKeepTheirOwnDrafts()
{
    const QTemporaryDir folder;
    {
        Window first(folder.path());
        first.drafts.put(shop, draft);
        QVERIFY(waitFor([&] { return filesIn(folder).size() == 1; }));
        Window second(folder.path());
        QVERIFY(second.drafts.isEmpty());
        second.drafts.put(shop, {draft.base, "other"});
    }
    QVERIFY(Window(folder.path(), u"production"_s).drafts.isEmpty());
    const Window first(folder.path());
    const Window second(folder.path());
    QVERIFY(first.drafts.contains(shop) && second.drafts.contains(shop));
    QVERIFY(first.drafts.find(shop)->text != second.drafts.find(shop)->text);
}

void DraftStoreTest::reportsThatItCannotWrite()
{
    QTemporaryFile file;
    QVERIFY(file.open());
    Window window(file.fileName() + u"/drafts"_s);
    const QSignalSpy failed(&window.store, &DraftStore::failed);
    window.drafts.put(shop, draft);
    QVERIFY(waitFor([&] { return failed.size() == 1; }));
}

void DraftStoreTest::theNextConsoleShowsTheDraftAndSelectsHits()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop", applicationBody("shop")));
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
    for (const bool isFirst : {true, false}) {
        Console console(settings, fixture.appearance(), fixture.language());
        console.window().show();
        console.window().connectTo({{}, {fixture.address(0)}});
        QVERIFY(waitFor([&] { return console.client().isOnline(); }));
        const auto isNotice = [](const QLabel *label) { return label->text().startsWith("Unsent changes"_L1); };
        QCOMPARE(std::ranges::any_of(console.window().findChildren<QLabel *>(), isNotice), !isFirst);
        console.window().open({pageId::applications, u"/app/shop"_s, {u"name"_s, 9}});
        const ResourceEditor &editor = console.window().findChild<ApplicationsPage *>()->browser().editor();
        QVERIFY(waitFor([&] { return editor.base().has_value(); }));
        QCOMPARE(editor.json().pane().selectedText(), u"name"_s);
        QCOMPARE(editor.document().contains("unsent"), !isFirst);
        editor.json().replaceText(applicationBody("shop", "\"unsent\""));
    }
}

void DraftStoreTest::aCarriedDraftDestroysNoOlderOne()
{
    const QTemporaryDir folder;
    const ResourcePath path = *ResourcePath::parse("/app/shop");
    const auto textAfterConnecting = [&](const DraftsByPath &carried, bool isSent) {
        Drafts drafts;
        DraftStore store(drafts, folder.path());
        store.setCluster(QStringLiteral("cluster"), carried);
        QByteArray text = drafts.contains(path) ? drafts.find(path)->text : QByteArray();
        if (isSent)
            drafts.clear();
        return text;
    };
    QCOMPARE(textAfterConnecting({{path, Draft{{}, "older"}}}, false), QByteArray("older"));
    QCOMPARE(textAfterConnecting({{path, Draft{{}, "carried"}}}, true), QByteArray("carried"));
    QCOMPARE(textAfterConnecting({}, true), QByteArray("older"));
}

QTEST_MAIN(DraftStoreTest)

} // namespace tst_draftstore

#include "tst_draftstore.moc"
