// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "consolefixture.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/form/patchbar.h"
#include "editing/places.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/drafts.h"
#include "editing/resource/draftstore.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/savewatch.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "pages/applications/applicationspage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "reservedport.h"
#include "signin.h"
#include "waitfor.h"

#include <QComboBox>
#include <QLabel>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_draftstore
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath shop = *ResourcePath::applications().member("shop");
const Draft draft{{"{}\n", "\"1\""}, "{\r\n\t\"é", QStringLiteral("für alle"), {u"max+1"_s}, {u"us"_s, "a: b: c"}};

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

/// Returns the texts of all files of drafts.
QByteArray textsIn(const QString &folder)
{
    QByteArray texts;
    for (const QFileInfo &info : QDir(folder).entryInfoList({u"*.json"_s}, QDir::Files)) {
        if (QFile file(info.filePath()); file.open(QIODevice::ReadOnly))
            texts += file.readAll();
    }
    return texts;
}

/// Edits three applications at random, and remembers what the editor must show for each.
class RandomUser
{
public:
    RandomUser(ConsoleFixture &fixture, quint32 seed)
        : m_fixture(fixture)
        , m_random(seed)
        , m_address(fixture.address(0))
    {
    }

    [[nodiscard]] bool begin()
    {
        const QByteArray document = R"({"name": "NAME", "for": {"us": {"vat": 7}}, "config_file": )"
                                    R"({"nesoi_file": 1, "format": "yaml", "encoding": "utf-8", "text": "vat: 19\n"}})";
        for (const QByteArray name : {"a", "b", "c"}) {
            if (!m_fixture.put("/app/" + name, QByteArray(document).replace("NAME", name)))
                return false;
            m_edits.push_back({.path = u"/app/"_s + QString::fromLatin1(name)});
        }
        return startConsole(std::make_unique<QTemporaryDir>());
    }

    [[nodiscard]] bool step()
    {
        switch (m_random.bounded(12)) {
        case 0:
            return killConsole();
        case 1:
            return loseNode();
        case 2:
            editor().discard();
            m_edits[m_shown] = {.path = m_edits[m_shown].path};
            return true;
        case 3:
        case 4:
        case 5:
            return open(m_random.bounded(3U));
        default:
            return type();
        }
    }

    [[nodiscard]] bool findsAll() { return killConsole() && open(0) && open(1) && open(2); }

private:
    struct Edit {
        QString path;
        QString label{}; ///< For which the user types. Empty: for all instances.
        QByteArray typed{}; ///< Whole lines. Empty: there is no edit.
        QByteArray lastKey{};
    };

    [[nodiscard]] ResourceEditor &editor() const
    {
        return m_console->window().findChild<ApplicationsPage *>()->browser().editor();
    }
    [[nodiscard]] JsonEditor &file() const { return editor().views().configuration()->json(); }
    [[nodiscard]] QString draftFolder() const { return m_folder->filePath(u"drafts"_s); }

    [[nodiscard]] bool showFor(const QString &label) const
    {
        if (editor().views().configuration()->patchBar().choice() == label)
            return true;
        auto &choices = *editor().findChild<QComboBox *>(u"showFor"_s);
        if (!waitFor([&] { return choices.findText(u"us"_s) > 0; }))
            return false;
        Q_EMIT choices.activated(label.isEmpty() ? 0 : choices.findText(label));
        return true;
    }

    [[nodiscard]] bool open(size_t index)
    {
        const Edit &edit = m_edits[m_shown = index];
        m_console->window().open({pageId::applications, edit.path});
        if (!waitFor([this] { return editor().base().has_value(); }) || !showFor(edit.label))
            return false;
        const bool isThere = std::ranges::all_of(
            edit.typed.split('\n'), [this](const QByteArray &line) { return file().text().contains(line); });
        if (!isThere)
            qWarning() << edit.path << edit.label << "should have" << edit.typed << "but has" << file().text();
        return isThere && editor().isEdited() != edit.typed.isEmpty();
    }

    [[nodiscard]] bool type()
    {
        Edit &edit = m_edits[m_shown];
        if (edit.typed.isEmpty())
            edit.label = m_random.bounded(2) == 0 ? QString() : u"us"_s;
        if (!showFor(edit.label))
            return false;
        edit.lastKey = "key" + QByteArray::number(++m_keyCount) + 'x';
        const QByteArray line = edit.lastKey + (m_random.bounded(4) == 0 ? ": syntax: error" : ": valid");
        file().pane().goTo(file().text().size());
        QTest::keyClicks(&file().pane(), QString::fromLatin1(line));
        QTest::keyClick(&file().pane(), Qt::Key_Return);
        edit.typed += line + '\n';
        return true;
    }

    [[nodiscard]] bool loseNode()
    {
        const quint16 number = m_fixture.node(0).port();
        m_fixture.node(0).kill();
        const ReservedPort port(number);
        return waitFor([this] { return !m_console->client().isOnline(); }) && type()
            && m_fixture.node(0).start({u"--port"_s, QString::number(number)})
            && waitFor([this] { return m_console->client().isOnline(); }) && open(m_shown);
    }

    /// The next console gets the files as they are while the previous one still runs, so no destructor helps.
    [[nodiscard]] bool killConsole()
    {
        const auto isWritten = [this] {
            const QByteArray texts = textsIn(draftFolder());
            return std::ranges::all_of(m_edits, [&texts](const Edit &edit) {
                return edit.typed.isEmpty() ? !texts.contains(edit.path.toLatin1()) : texts.contains(edit.lastKey);
            });
        };
        auto next = std::make_unique<QTemporaryDir>();
        if (!waitFor(isWritten) || !QDir(next->path()).mkdir(u"drafts"_s))
            return false;
        for (const QFileInfo &info : QDir(draftFolder()).entryInfoList({u"*.json"_s}, QDir::Files))
            QFile::copy(info.filePath(), next->filePath(u"drafts/"_s + info.fileName()));
        return startConsole(std::move(next));
    }

    [[nodiscard]] bool startConsole(std::unique_ptr<QTemporaryDir> folder)
    {
        m_console.reset();
        m_settings.emplace(folder->filePath(u"settings.ini"_s), QSettings::IniFormat);
        m_folder = std::move(folder);
        m_console.emplace(*m_settings, m_fixture.appearance(), m_fixture.language());
        m_console->window().show();
        m_console->window().connectTo({{}, {m_address}});
        return waitFor([this] { return m_console->catalog().progress().isComplete; }) && open(m_shown);
    }

    ConsoleFixture &m_fixture;
    QRandomGenerator m_random;
    QString m_address;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::optional<QSettings> m_settings;
    mutable std::optional<Console> m_console;
    std::vector<Edit> m_edits;
    size_t m_shown = 0;
    int m_keyCount = 0;
};

} // namespace

class DraftStoreTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aCarriedDraftDestroysNoOlderOne();
    void draftsSurviveACrashInAPrivateFile();
    void windowsAndClustersKeepTheirOwnDrafts();
    void reportsThatItCannotWrite();
    void anUnconfirmedSaveSurvivesBesideANewerDraft();
    void aSaveStaysInDoubtIfAnEditorSeesItAgain();
    void credentialsNeverReachTheFile_data();
    void credentialsNeverReachTheFile();
    void randomUseLosesNoEdit_data();
    void randomUseLosesNoEdit();
    void theNextConsoleShowsTheDraftAndSelectsHits();
    void theNextConsoleCreatesWhatADialogHad_data();
    void theNextConsoleCreatesWhatADialogHad();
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

void DraftStoreTest::theNextConsoleCreatesWhatADialogHad_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QByteArray>("path");
    QTest::newRow("with a name") << u"till"_s << "/app/till"_ba;
    QTest::newRow("without a name") << QString() << "/app/new-2"_ba;
    QTest::newRow("with the name of another one") << u"new-1"_s << "/app/new-2"_ba;
}

void DraftStoreTest::theNextConsoleCreatesWhatADialogHad()
{
    QFETCH(QString, name);
    QFETCH(QByteArray, path);
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/new-1", applicationBody("new-1")));
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
    std::optional<Console> console;
    const auto start = [&] {
        console.emplace(settings, fixture.appearance(), fixture.language()).window().show();
        console->window().connectTo({{}, {fixture.address(0)}});
        return waitFor([&] { return console->catalog().progress().isComplete; });
    };
    const auto fillDialog = [&](const QByteArray &file) {
        console->window().open({pageId::applications});
        console->window().findChild<QAction *>(u"applications.new"_s)->trigger();
        auto *dialog = openDialog<CreateDialog>(console->window());
        dialog->setFile({}, file);
        QTest::keyClicks(dialog->name().findChild<QLineEdit *>(), name);
        return dialog;
    };
    QVERIFY(start());
    fillDialog("max: discarded\n")->done(QDialog::Rejected);
    fillDialog("max: 20\n");

    QVERIFY(start() && click(console->window(), u"Show"_s));
    QTRY_VERIFY(showsText(console->window(), u"does not exist yet"_s));
    QVERIFY(click(console->window(), u"save"_s) && PlanReview(console->window()).send());
    QCOMPARE(RestClient(fixture.node(0).port()).get(path + "/config").body, "max: 20\n");
    QTRY_VERIFY(textsIn(folder.filePath(u"drafts"_s)).isEmpty());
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

void DraftStoreTest::anUnconfirmedSaveSurvivesBesideANewerDraft()
{
    const QTemporaryDir folder;
    const Draft first{.base = {"0", "\"0\""}, .text = "1", .savedEtag = "\"1\""};
    const Draft second{.base = {"1", "\"1\""}, .text = "2", .savedEtag = "\"2\""};
    {
        Window window(folder.path());
        window.drafts.addUnconfirmed(shop, first);
        window.drafts.addUnconfirmed(shop, second);
        window.drafts.put(shop, draft);
        window.store.setCluster(u"production"_s);
        QVERIFY(window.drafts.unconfirmed().isEmpty());
    }
    const Window next(folder.path());
    QVERIFY(next.drafts.contains(shop) && *next.drafts.find(shop) == draft);
    QVERIFY(next.drafts.unconfirmed()[shop] == (Draft{.base = first.base, .text = "2", .savedEtag = second.savedEtag}));
}

void DraftStoreTest::aSaveStaysInDoubtIfAnEditorSeesItAgain()
{
    PageWindow f;
    QVERIFY(f.start() && f.rest().put("/app/shop", applicationBody("shop", "1")).status == 201);
    const Draft save{
        .base = {applicationBody("shop", "0"), "\"0\""}, .text = applicationBody("shop", "2"), .savedEtag = "\"2\""};
    f.drafts.addUnconfirmed(shop, save);
    const SaveWatch watch(PlanTarget::of(f.context), f.context.open);
    QTRY_VERIFY(f.drafts.contains(shop));

    // An editor does this if it reads the text from a node that has not learnt of the newer version yet.
    f.drafts.addUnconfirmed(shop, save);
    f.drafts.remove(shop);
    QTRY_VERIFY(f.drafts.unconfirmed().isEmpty());
    QVERIFY(f.drafts.contains(shop) && f.drafts.find(shop)->text == save.text);
}

void DraftStoreTest::credentialsNeverReachTheFile_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("secret") << R"({"endpoint": "http://kept/", "secret": "a\"hunter2-hunter2-hunter2"})"_ba;
    QTest::newRow("authorization") << R"({"endpoint": "http://kept/", "nesoi_authorization": "Bearer hunter2"})"_ba;
    QTest::newRow("chat") << R"({"endpoint": "slack+https://chat.example/hunter2", "note": "kept"})"_ba;
    QTest::newRow("header") << R"({"note": "kept", "headers": {"Authorization" : "hunter2"}})"_ba;
    QTest::newRow("unfinished") << R"({"endpoint": "http://kept/", "secret": "hunter2)"_ba;
}

void DraftStoreTest::credentialsNeverReachTheFile()
{
    QFETCH(QByteArray, text);
    const ResourcePath hook = *ResourcePath::parse("/app/shop/web-hooks/ci");
    const QTemporaryDir folder;
    {
        Window window(folder.path());
        window.drafts.put(hook, {{text, "\"1\""}, text, {}, {u"secret hunter2"_s}});
        window.drafts.addUnconfirmed(hook, {{}, text});
        window.drafts.put(*ResourcePath::parse("/prefix-hooks/app.prod-/ci"), {{}, text});
    }
    QVERIFY2(!textsIn(folder.path()).contains("hunter2"), textsIn(folder.path()).constData());
    const Window next(folder.path());
    const QByteArray restored = next.drafts.find(hook)->text;
    QVERIFY(restored.contains("kept"));
    QVERIFY(findProblem(hook, restored, nullptr)); // So the user cannot overlook what is missing.
}

void DraftStoreTest::randomUseLosesNoEdit_data()
{
    QTest::addColumn<quint32>("seed");
    const auto first = static_cast<quint32>(qEnvironmentVariableIntValue("CONSOLE_SEED"));
    for (const quint32 seed : {first, first + 1})
        QTest::addRow("%u", seed) << seed;
}

void DraftStoreTest::randomUseLosesNoEdit()
{
    QFETCH(quint32, seed);
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1));
    RandomUser user(fixture, seed);
    QVERIFY(user.begin());
    for (int step = 0; step < 40; ++step)
        QVERIFY2(user.step(), QByteArray::number(step).prepend("step ").constData());
    QVERIFY(user.findsAll());
}

QTEST_MAIN(DraftStoreTest)

} // namespace tst_draftstore

#include "tst_draftstore.moc"
