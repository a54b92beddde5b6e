// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/console.h"
#include "app/credentialstore.h"
#include "client/jobs/exportjob.h"
#include "client/jobs/exportparser.h"
#include "editing/resource/draftstore.h"
#include "editing/resource/fileexchange.h"
#include "models/hostmodel.h"
#include "nodeprocess.h"
#include "pages/services/servicespage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "restclient.h"
#include "shell/command/commandpalette.h"
#include "shell/connection/savedconnections.h"
#include "shell/language/languageswitch.h"
#include "shell/look/appearance.h"
#include "shell/look/systemscheme.h"
#include "waitfor.h"

#include <QDataStream>
#include <QHeaderView>
#include <QLineEdit>
#include <QSettings>
#include <QSplitter>
#include <QSslCertificate>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTreeView>
#include <QtTest>

#include <filesystem>
#include <optional>

namespace tst_releases
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

QDir folderOf(const QString &release)
{
    return {QStringLiteral(NESOI_RELEASE_FILES "/") + release};
}

/// Copies the files of a release into a folder. Returns the path of the settings.
QString copySettings(const QString &release, const QTemporaryDir &folder)
{
    std::filesystem::copy(folderOf(release).filesystemPath(), folder.path().toStdString(),
                          std::filesystem::copy_options::recursive);
    return folder.filePath(u"nesoi-admin.ini"_s);
}

void addReleases()
{
    QTest::addColumn<QString>("release");
    for (const QString &release : folderOf({}).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        QTest::newRow(qPrintable(release)) << release;
}

/// Returns the sizes that a splitter aims at. Unlike sizes(), they do not depend on the window.
QList<int> savedSizes(const QSplitter &splitter)
{
    QDataStream state(splitter.saveState());
    qint32 marker = 0;
    qint32 version = 0;
    QList<int> sizes;
    state >> marker >> version >> sizes;
    return sizes;
}

QList<int> shownColumns(const QHeaderView &header)
{
    QList<int> columns;
    for (int position = 0; position < header.count(); ++position) {
        if (!header.isSectionHidden(header.logicalIndex(position)))
            columns.append(header.logicalIndex(position));
    }
    return columns;
}

} // namespace

/// Opens the files that released consoles wrote.
class ReleasesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void connectionsAreKept_data() { addReleases(); }
    void connectionsAreKept();
    void credentialsAndMarksOfConnectionsAreKept_data();
    void credentialsAndMarksOfConnectionsAreKept();
    void membersTabsAndRecentCommandsAreKept();
    void aLoginIsKept_data();
    void aLoginIsKept();
    void theCaOfAContextFileIsKept();
    void draftsAreKept_data();
    void draftsAreKept();
    void lookAndLayoutAreKept_data() { addReleases(); }
    void lookAndLayoutAreKept();
    void exportsAreImported_data() { addReleases(); }
    void exportsAreImported();
    void aHugeFileIsNotReadUnlessItIsAnExport();
};

void ReleasesTest::connectionsAreKept()
{
    QFETCH(QString, release);
    const QTemporaryDir folder;
    QSettings settings(copySettings(release, folder), QSettings::IniFormat);
    const QList<Connection> saved = savedConnections(settings);
    QCOMPARE(saved.size(), 2);
    QCOMPARE(saved[0].name, u"Zürich, production"_s);
    QCOMPARE(saved[0].addresses, (QStringList{u"10.0.0.1:6553"_s, u"[fd00::2]:6553"_s}));
    QCOMPARE(saved[0].lastUsed.toString(Qt::ISODate), u"2026-11-24T21:13:33Z"_s);
    QCOMPARE(saved[1], (Connection{{}, {u"127.0.0.1:6553"_s}}));
}

void ReleasesTest::credentialsAndMarksOfConnectionsAreKept_data()
{
    QTest::addColumn<QString>("release");
    for (const char *release : {"bc0fe3e", "245f6b3", "b94ce4c", "e95ff4f", "3d28620"})
        QTest::newRow(release) << QString::fromLatin1(release);
}

void ReleasesTest::credentialsAndMarksOfConnectionsAreKept()
{
    QFETCH(QString, release);
    const QTemporaryDir folder;
    QSettings settings(copySettings(release, folder), QSettings::IniFormat);
    const Connection connection = savedConnections(settings).value(0);
    QCOMPARE(connection.colour, Connection::Colour::Red);
    QVERIFY(connection.isReadOnly);

    CredentialStore store(settings);
    std::optional<Credentials> credentials;
    store.read(connection, [&](const Credentials &read) { credentials = read; });
    QVERIFY(waitFor([&] { return credentials.has_value(); }));
    QCOMPARE(credentials->token, "token-of-a-test"_ba);
    QVERIFY(credentials->certificates.contains(QByteArray(32, '\x5a')));
}

void ReleasesTest::membersTabsAndRecentCommandsAreKept()
{
    const QTemporaryDir folder;
    QSettings settings(copySettings(u"245f6b3"_s, folder), QSettings::IniFormat);
    const Connection connection = savedConnections(settings).value(0);
    QCOMPARE(connection.members, QStringList{u"10.0.0.1:6553"_s});
    QCOMPARE(connection.memberIds, QStringList{u"c3babb5b3b1edee2"_s});

    LanguageSwitch language(settings);
    const SystemScheme system(QDBusConnection(u"none"_s), false);
    Appearance appearance(settings, system);
    Console console(settings, appearance, language);
    appearance.setZoom(100);
    MainWindow &window = console.window();
    QCOMPARE(window.findChild<ServicesPage *>()->findChild<QTabWidget *>(u"views"_s)->currentIndex(), 1);

    NodeProcess node; // Pages can be opened only with a connection.
    QVERIFY(node.start());
    window.show();
    window.connectTo({{}, {u"127.0.0.1:%1"_s.arg(node.port())}});
    QVERIFY(waitFor([&] { return console.catalog().progress().isComplete; }));
    auto &palette = *window.findChild<CommandPalette *>();
    palette.open();
    QTest::keyClick(palette.findChild<QLineEdit *>(), Qt::Key_Return); // The last command comes first.
    QCOMPARE(window.currentPage(), u"members"_s);
}

void ReleasesTest::aLoginIsKept_data()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<QString>("tokenName");
    QTest::addColumn<QString>("clientSecret");
    QTest::newRow("b94ce4c") << u"b94ce4c"_s << QString() << QString();
    QTest::newRow("e95ff4f") << u"e95ff4f"_s << u"ops"_s << u"client-secret-of-a-test"_s;
    QTest::newRow("3d28620") << u"3d28620"_s << u"ops"_s << u"client-secret-of-a-test"_s;
}

void ReleasesTest::aLoginIsKept()
{
    QFETCH(QString, release);
    const QTemporaryDir folder;
    QSettings settings(copySettings(release, folder), QSettings::IniFormat);
    const Connection connection = savedConnections(settings).value(1);
    CredentialStore store(settings);
    QCOMPARE(store.lastProvider(connection).clientId, u"console"_s);
    Credentials credentials;
    store.read(connection, [&](const Credentials &read) { credentials = read; });
    QVERIFY(waitFor([&] { return credentials.login != nullptr; }));
    QCOMPARE(credentials.login->token(), "id-token-of-a-test"_ba);
    QVERIFY(credentials.login->canRenew());
    QTEST(credentials.login->provider().tokenName, "tokenName");
    QTEST(credentials.login->provider().clientSecret, "clientSecret");
}

void ReleasesTest::theCaOfAContextFileIsKept()
{
    const QTemporaryDir folder;
    QSettings settings(copySettings(u"e95ff4f"_s, folder), QSettings::IniFormat);
    QCOMPARE(QSslCertificate::fromData(savedConnections(settings).value(0).ca).size(), 1);
}

void ReleasesTest::draftsAreKept_data()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<QString>("reason");
    QTest::newRow("245f6b3") << u"245f6b3"_s << QString();
    QTest::newRow("b94ce4c") << u"b94ce4c"_s << u"a new owner"_s;
    QTest::newRow("e95ff4f") << u"e95ff4f"_s << u"a new owner"_s;
    QTest::newRow("3d28620") << u"3d28620"_s << u"a new owner"_s;
}

void ReleasesTest::draftsAreKept()
{
    QFETCH(QString, release);
    QFETCH(QString, reason);
    const QTemporaryDir folder;
    QSettings settings(copySettings(release, folder), QSettings::IniFormat);
    Drafts drafts;
    DraftStore store(drafts, folder.filePath(u"drafts"_s));
    QVERIFY(store.setCluster(savedConnections(settings).value(0).addresses.join(u' ')));
    const QList<ResourcePath> paths{*ResourcePath::parse("/app/legacy"), *ResourcePath::parse("/app/till")};
    QVERIFY(drafts.paths() == paths);

    const auto exported = parseExportFile(*readFile(folder.filePath(u"export.json"_s)));
    for (const ResourcePath &path : paths)
        QCOMPARE(drafts.find(path)->base.text, exported->resources.at(path.text()));
    const Draft &legacy = *drafts.find(paths[0]);
    QCOMPARE(legacy.base.etag, "\"01a2b3c369cb1ae2-efe58de54ac29183\"");
    QCOMPARE(legacy.text, QByteArray(legacy.base.text).replace("null", "{\"unfinished"));
    const Draft &till = *drafts.find(paths[1]);
    QCOMPARE(till.reason, reason);
    QCOMPARE(till.text, QByteArray(till.base.text).replace("\"name\"", "\"owner\": \"Jürg\",\n  \"name\""));
}

void ReleasesTest::lookAndLayoutAreKept()
{
    QFETCH(QString, release);
    const QTemporaryDir folder;
    QSettings settings(copySettings(release, folder), QSettings::IniFormat);
    LanguageSwitch language(settings);
    const SystemScheme system(QDBusConnection(u"none"_s), false);
    Appearance appearance(settings, system);
    Console console(settings, appearance, language);
    QCOMPARE(language.language(), u"de"_s);
    QCOMPARE(appearance.choice(), Appearance::Choice::Dark);
    QCOMPARE(appearance.zoom(), 125);
    QCOMPARE(console.window().currentPage(), u"services"_s);
    // The other side has grown to its minimum width.
    QCOMPARE(savedSizes(*console.window().findChild<QSplitter *>(u"servicesSplitter"_s)).value(1), 500);

    const QHeaderView &header = *console.window().findChild<QTreeView *>(u"hostList"_s)->header();
    QCOMPARE(header.sortIndicatorSection(), HostModel::Updated);
    QCOMPARE(header.sortIndicatorOrder(), Qt::DescendingOrder);
    QCOMPARE(header.sectionSize(HostModel::Name), 171);
    QCOMPARE(header.sectionResizeMode(HostModel::Updated), QHeaderView::ResizeToContents);
    QCOMPARE(header.visualIndex(HostModel::Service), 0);
    QList<int> shown = shownColumns(header);
    for (const int column : {HostModel::Labels, HostModel::Master, HostModel::Configuration})
        shown.removeAll(column); // The hosts decide whether it is shown.
    QCOMPARE(shown, (QList<int>{HostModel::Name, HostModel::Status, HostModel::Endpoints, HostModel::Updated}));
    QCOMPARE(header.visualIndex(HostModel::Master), header.visualIndex(HostModel::Name) + 1);
    appearance.setZoom(100);
}

void ReleasesTest::exportsAreImported()
{
    QFETCH(QString, release);
    const auto file = readFile(folderOf(release).filePath(u"export.json"_s));
    QVERIFY(file);
    PageWindow window;
    QVERIFY(window.start());
    auto *page = new QWidget;
    window.show(page);
    // An export has no secrets, so this web-hook must exist.
    const QByteArray hook
        = "{\"name\": \"signed\", \"endpoint\": \"http://127.0.0.1:9/\", \"secret\": \"" + QByteArray(32, 's') + "\"}";
    QCOMPARE(window.rest().put("/app/shop/web-hooks/signed", hook).status, 201);

    FileExchange files(window.context, *page);
    files.importFrom(folderOf(release).filePath(u"export.json"_s));
    const PlanReview review(*page);
    QVERIFY(review.isOpen());
    QCOMPARE(review.rows().size(), release == "3afa10b"_L1 || release == "bc0fe3e"_L1 ? 5 : 8);
    QVERIFY(review.send());

    QList<ResourcePath> paths;
    const auto document = parseExportFile(*file);
    for (const auto &[path, text] : document->resources)
        paths.append(*ResourcePath::parse(path));
    ExportJob again(window.client, paths);
    const QSignalSpy exported(&again, &ExportJob::finished);
    QVERIFY(waitFor([&] { return !exported.isEmpty(); }));
    const QByteArray printed = again.document().print();
    QCOMPARE(printed.sliced(printed.indexOf("nesoi_export")), file->sliced(file->indexOf("nesoi_export")));
}

void ReleasesTest::aHugeFileIsNotReadUnlessItIsAnExport()
{
    constexpr qint64 size = (512 << 20) + 1;
    QTemporaryFile file;
    QVERIFY(file.open() && file.resize(size)); // It is sparse.
    QVERIFY(!readFile(file.fileName()));

    QVERIFY(file.write(ExportDocument{"nesoi", ""}.print()) > 0 && file.flush());
    const auto content = readFile(file.fileName());
    QVERIFY(content);
    QCOMPARE(content->size(), size);
}

QTEST_MAIN(ReleasesTest)

} // namespace tst_releases

#include "tst_releases.moc"
