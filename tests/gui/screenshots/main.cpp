// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Takes screenshots of all views of the console, with the light and the dark theme and in several languages. The
// console shows a cluster of real nodes. scripts/screenshots runs this program on a display of its own.
//
//   nesoi-screenshots FOLDER LANGUAGE...

#include "democluster.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/plan/plandialog.h"
#include "editing/resource/createdialog.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "editor/text/jsontext.h"
#include "filedrop.h"
#include "keyfile.h"
#include "pages/applications/applicationspage.h"
#include "pages/applications/rolloutview.h"
#include "pages/compare/comparedialog.h"
#include "pages/compare/comparewithdialog.h"
#include "pages/search/searchpage.h"
#include "planreview.h"
#include "runninginstance.h"
#include "signin.h"

#include <QApplication>
#include <QDir>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QTreeWidget>
#include <QtTest>

#include <cstdio>
#include <list>

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

constexpr int nodes = 5;
constexpr int settledMs = 700; ///< Time for layouts, animations and responses of the nodes.
constexpr int historyMs = 20'000; ///< Time for changes to gather, and then for a node to be found dead.

class Photographer
{
public:
    explicit Photographer(QString folder)
        : m_folder(std::move(folder))
    {
    }

    [[nodiscard]] bool prepare();
    [[nodiscard]] bool takeAll(const QString &language, Appearance::Choice look);
    /// Connects to a node that needs a token. Afterwards, only takeToken() may be called.
    [[nodiscard]] bool connectToProtectedNode();
    [[nodiscard]] bool takeToken(const QString &language, Appearance::Choice look);

private:
    void choose(const QString &language, Appearance::Choice look);
    [[nodiscard]] bool take(const QString &view);
    [[nodiscard]] bool edit(QByteArrayView what, const QString &by);
    [[nodiscard]] bool takeEditing();
    [[nodiscard]] bool takeFile();
    [[nodiscard]] bool takeCreating();
    [[nodiscard]] bool takeRollout();
    [[nodiscard]] bool takeInstances();
    [[nodiscard]] bool takeReplacing();
    [[nodiscard]] bool takeComparing();
    void show(const Place &place) { m_fixture.console().window().open(place); }
    [[nodiscard]] ResourceEditor &editor();
    template <typename Dialog>
    [[nodiscard]] static Dialog *openDialog();

    QString m_folder;
    QString m_suffix;
    ConsoleFixture m_fixture;
    DemoCluster m_cluster{m_fixture};
    NodeProcess m_production;
    KeyFile m_key;
    KeyFile m_secretsKey;
    NodeProcess m_protected;
};

/// Starts the cluster and kills one node, so that the screenshots also show a dead member.
bool Photographer::prepare()
{
    m_fixture.console().window().showMaximized();
    if (!m_production.start() || !m_fixture.startNodes(nodes) || !m_cluster.fill())
        return false;
    RestClient production(m_production.port());
    for (const char *path : {"/app/billing", "/app/checkout", "/app/login", "/app/reports"})
        production.put(path, RestClient(m_fixture.nodeAddress(0).port).get(path).body);
    production.put("/app/shop", R"({"name": "shop", "config": {"currency": "EUR", "max_items": 50}})");
    MainWindow &window = m_fixture.console().window();
    window.connectTo({u"Production"_s, {u"127.0.0.1:%1"_s.arg(m_production.port())}, {}, Connection::Colour::Red});
    if (!m_fixture.connect() || !m_fixture.waitForMembers(nodes))
        return false;
    m_cluster.startChanges();
    QTest::qWait(historyMs);
    m_fixture.node(nodes - 1).kill();
    QTest::qWait(historyMs);
    return true;
}

template <typename Dialog>
Dialog *Photographer::openDialog()
{
    Dialog *dialog = nullptr;
    (void)ConsoleFixture::waitUntil([&dialog] {
        dialog = qobject_cast<Dialog *>(QApplication::activeModalWidget());
        return dialog != nullptr;
    });
    return dialog;
}

ResourceEditor &Photographer::editor()
{
    return m_fixture.console().window().findChild<ApplicationsPage *>()->browser().editor();
}

bool Photographer::take(const QString &view)
{
    QTest::qWait(settledMs);
    const QString file = QDir(m_folder).filePath(view + m_suffix + u".png"_s);
    std::fprintf(stderr, "%s\n", qPrintable(file));
    return QGuiApplication::primaryScreen()->grabWindow(0).save(file);
}

bool Photographer::edit(QByteArrayView what, const QString &by)
{
    JsonEditor &json = editor().json().acting();
    const qsizetype at = json.text().indexOf(what);
    if (at < 0)
        return false;
    json.replaceText(TextRange{at, what.size()}, by.toUtf8());
    return true;
}

/// Shows a change before it is sent, and a conflict with another user's change.
bool Photographer::takeEditing()
{
    if (!edit("\"EUR\"", u"\"SEK\""_s) || !edit("99", u"250"_s))
        return false;
    editor().save();
    auto *review = openDialog<QDialog>();
    if (!review || !take(u"review"_s))
        return false;
    review->reject();
    const QByteArray stored = RestClient(m_fixture.nodeAddress(0).port).get("/app/shop").body;
    QByteArray theirs = stored;
    theirs.replace("\"EUR\"", "\"CHF\"").replace("\"us\"", "\"uk\"");
    if (!m_fixture.put("/app/shop", theirs))
        return false;
    QTest::qWait(settledMs);
    editor().save();
    auto *merge = openDialog<MergeDialog>();
    if (!merge || !take(u"conflict"_s))
        return false;
    merge->reject();
    editor().discard();
    return m_fixture.put("/app/shop", stored) && takeFile();
}

/// Shows a file with a value that its schema does not allow.
bool Photographer::takeFile()
{
    const QByteArray file
        = "# Stockholm\npickers: 14\nzones: [a, b, c]\n\npool:\n  min: 2\n  max: 20 # for each node\n";
    if (!m_fixture.put("/app/depot/config?format=yaml", file)
        || !m_fixture.put("/app/depot/schema",
                          R"({"properties": {"pool": {"properties": {"max": {"maximum": 100}}}}})"))
        return false;
    show({pageId::applications, u"/app/depot"_s});
    const bool isGood = ConsoleFixture::waitUntil([this] { return editor().document().contains("Stockholm"); })
        && edit("20", u"2000"_s) && take(u"configuration"_s);
    editor().discard();
    show({pageId::applications, u"/app/shop"_s});
    return isGood && ConsoleFixture::waitUntil([this] { return editor().base().has_value(); });
}

bool Photographer::takeCreating()
{
    const DroppedFile file(u"invoices.yaml"_s,
                           "# Invoices\ndatabase:\n  url: postgres://db1.example/invoices\n  pool:\n"
                           "    max: 30 # for each instance\nlanguages: [en, sv]\n");
    auto *dialog = file.dropOn(m_fixture.console().window()) ? openDialog<CreateDialog>() : nullptr;
    const bool isGood = dialog && take(u"create"_s);
    if (dialog)
        dialog->done(QDialog::Rejected);
    return isGood;
}

/// Shows a rollout that was rolled back, the timeline after it, and the proposal of a schema.
bool Photographer::takeRollout()
{
    const quint16 port = m_fixture.nodeAddress(0).port;
    const RunningInstance instance(port, u"web9"_s, {u"--label"_s, u"canary"_s});
    RestClient rest(port);
    const QByteArray bad = rest.get("/app/shop/config").body.replace("99", "2000");
    const auto start
        = [&] { return rest.post("/app/shop/rollout?label=canary", bad, "Nesoi-Reason: larger carts\r\n").status; };
    const auto isTakenBack = [&] { return rest.get("/app/shop/rollout").body.contains("taken-back"); };
    // The start is refused until the instance has registered.
    bool isGood = ConsoleFixture::waitUntil([&] { return start() == 201; }) && ConsoleFixture::waitUntil(isTakenBack);
    DocumentEditor &tabs = editor().views();
    tabs.setCurrentIndex(1);
    const RolloutWatch &watch = editor().findChild<RolloutView *>()->watch();
    const auto isShown = [&] { return watch.reading().etag == rest.get("/app/shop/rollout").field("ETag"); };
    isGood = isGood && ConsoleFixture::waitUntil(isShown);
    isGood = take(u"rollout"_s) && isGood;
    tabs.setCurrentIndex(2);
    isGood = take(u"timeline"_s) && isGood;
    tabs.setCurrentIndex(tabs.count() - 2);
    isGood = take(u"schema"_s) && isGood;
    tabs.setCurrentIndex(0);
    rest.remove("/srv/shop/web9");
    return isGood;
}

/// Shows instances in two sites: on the overview, and after they have refused the stored version.
bool Photographer::takeInstances()
{
    const quint16 port = m_fixture.nodeAddress(0).port;
    RestClient rest(port);
    const QByteArray good = rest.get("/app/shop").body;
    const QStringList names{u"eu1"_s, u"eu2"_s, u"us1"_s, u"us2"_s};
    std::list<RunningInstance> instances;
    for (const QString &name : names)
        instances.emplace_back(port, name, QStringList{u"--label"_s, name.first(2), u"--fallback"_s, u"300"_s});
    const auto allAre = [&rest](QStringView state) {
        return ConsoleFixture::waitUntil(
            [&] { return jsonOf(rest.get("/status?path=/app/shop")).value(u"instances")[state].toInt() == 4; });
    };
    bool isGood = allAre(u"current");
    show({pageId::overview});
    QTest::qWait(settledMs); // The tiles read their instances.
    isGood = take(u"overview"_s) && isGood;
    rest.put("/app/shop", QByteArray(good).replace(": 99", ": 2000"), "Nesoi-Reason: larger carts\r\n");
    isGood = isGood && allAre(u"refused");
    QTest::qWait(settledMs);
    show({pageId::applications, u"/app/shop/status"_s});
    isGood = take(u"instances"_s) && isGood;
    editor().findChild<QAbstractButton *>(u"showDifference"_s)->setChecked(false);
    editor().views().setCurrentIndex(0);
    instances.clear();
    for (const QString &name : names)
        rest.remove("/srv/shop/" + name.toLatin1());
    return m_fixture.put("/app/shop", good) && isGood;
}

/// Shows a search, and what a replacement would change.
bool Photographer::takeReplacing()
{
    show({pageId::search, u"EUR"_s});
    bool isGood = take(u"search"_s);
    auto *replacement
        = m_fixture.console().window().findChild<SearchPage *>()->findChild<QLineEdit *>(u"replacement"_s);
    replacement->setText(u"CHF"_s);
    QTest::keyClick(replacement, Qt::Key_Return);
    auto *review = openDialog<PlanDialog>();
    isGood = review && take(u"replace"_s) && isGood;
    if (review)
        review->reject();
    replacement->clear();
    return isGood;
}

bool Photographer::takeComparing()
{
    MainWindow &window = m_fixture.console().window();
    window.findChild<QAction *>(u"compareWith"_s)->trigger();
    auto *choice = openDialog<CompareWithDialog>();
    if (!choice)
        return false;
    choice->findChild<QPushButton *>(u"compare"_s)->click();
    auto *comparison = openDialog<CompareDialog>();
    const auto isRead = [comparison] { return comparison->list().topLevelItemCount() > 0; };
    if (!comparison || !ConsoleFixture::waitUntil(isRead))
        return false;
    bool isGood = take(u"compare"_s);
    comparison->list().selectAll();
    comparison->findChild<QPushButton *>(u"copyToRight"_s)->click();
    const PlanReview review(*comparison);
    isGood = review.isOpen() && review.select(u"/app/shop"_s) && take(u"copy"_s) && isGood;
    if (review.isOpen())
        review.cancel();
    comparison->reject();
    return isGood;
}

void Photographer::choose(const QString &language, Appearance::Choice look)
{
    m_suffix = u'-' + language + (look == Appearance::Choice::Dark ? u"-dark"_s : u"-light"_s);
    m_fixture.language().choose(language);
    m_fixture.appearance().choose(look);
}

bool Photographer::connectToProtectedNode()
{
    if (!m_key.create() || !m_secretsKey.create()
        || !m_protected.start(m_key.options() + m_secretsKey.secretsOptions()))
        return false;
    RestClient rest(m_protected.port());
    const auto create
        = [&](const char *path, const char *body) { return rest.put(path, body, adminField(m_key)).status / 100 == 2; };
    if (!create("/secrets/shop-db", "example")
        || !create("/app/shop/config?format=yaml", "password: \"nesoi-secret(shop-db)\"\n")
        || !create("/policies/production", R"({"name": "production", "covers": "/app/*", "approvals": 1})"))
        return false;
    m_fixture.console().window().connectTo({{}, {u"127.0.0.1:%1"_s.arg(m_protected.port())}});
    return enterToken(m_fixture.console().window(), m_key.adminToken())
        && ConsoleFixture::waitUntil([this] { return m_fixture.console().client().ownToken().has_value(); });
}

bool Photographer::takeToken(const QString &language, Appearance::Choice look)
{
    choose(language, look);
    for (const char *path : {"/secrets/shop-db", "/policies/production"}) {
        const Place place = placeOf(*ResourcePath::parse(path));
        show(place);
        if (!take(place.page))
            return false;
    }
    show({pageId::tokens});
    m_fixture.console().client().requestSignIn();
    auto *signIn = openDialog<SignInDialog>();
    if (!signIn || !take(u"sign-in"_s))
        return false;
    signIn->reject();
    m_fixture.console().window().findChild<QAction *>(u"token.new"_s)->trigger();
    auto *dialog = openDialog<CreateDialog>();
    if (!dialog)
        return false;
    QTest::qWait(settledMs); // Until the field has the focus.
    QTest::keyClicks(QApplication::focusWidget(), u"shop"_s);
    const bool isGood = take(u"token"_s);
    dialog->done(QDialog::Rejected); // Without the question whether to discard the text.
    return isGood;
}

bool Photographer::takeAll(const QString &language, Appearance::Choice look)
{
    choose(language, look);
    MainWindow &window = m_fixture.console().window();

    show({pageId::applications, u"/app/shop"_s});
    bool isGood = take(u"applications"_s) && takeEditing() && takeCreating() && takeRollout() && takeInstances();
    show({pageId::services, u"/srv/shop/web1"_s});
    isGood = take(u"services"_s) && isGood;
    show({pageId::webHooks, u"/app/till/web-hooks/tills"_s});
    isGood = take(u"web-hooks"_s) && isGood;
    isGood = takeReplacing() && takeComparing() && isGood;
    show({pageId::changes, u"/app/shop"_s});
    isGood = take(u"changes"_s) && isGood;
    show({pageId::members, QString::fromLatin1(m_fixture.memberId(nodes - 1))});
    isGood = take(u"members"_s) && isGood;
    window.activateWindow(); // After a dialog, the window manager may leave no window active.
    if (!QTest::qWaitForWindowActive(&window))
        return false;
    QTest::keyClick(&window, Qt::Key_K, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), u"shop"_s);
    isGood = take(u"palette"_s) && isGood;
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
    return isGood;
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() < 3) {
        std::fputs("Usage: nesoi-screenshots FOLDER LANGUAGE...\n", stderr);
        return 2;
    }
    Photographer photographer(arguments.at(1));
    const auto takeEach = [&](bool (Photographer::*take)(const QString &, Appearance::Choice)) {
        bool isGood = true;
        for (const QString &language : arguments.sliced(2)) {
            for (const Appearance::Choice look : {Appearance::Choice::Light, Appearance::Choice::Dark})
                isGood = isGood && (photographer.*take)(language, look);
        }
        return isGood;
    };
    const bool isGood = photographer.prepare() && takeEach(&Photographer::takeAll)
        && photographer.connectToProtectedNode() && takeEach(&Photographer::takeToken);
    if (!isGood)
        std::fputs("nesoi-screenshots: a picture could not be taken.\n", stderr);
    return isGood ? 0 : 1;
}
