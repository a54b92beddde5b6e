// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "client/transport/timeparser.h"
#include "consolefixture.h"
#include "editing/places.h"
#include "editing/resource/drafts.h"
#include "editing/versionlist.h"
#include "hookreceiver.h"
#include "manyresources.h"
#include "models/statustexts.h"
#include "offscreen.h"
#include "pages/changes/changespage.h"
#include "pages/overview/overviewpage.h"
#include "pages/overview/statuslist.h"
#include "pagewindow.h"
#include "patientclients.h"
#include "rejectingproxy.h"
#include "runninginstance.h"
#include "shell/banner/bannerstack.h"
#include "shell/window/sidebarbutton.h"
#include "signin.h"

#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTemporaryFile>
#include <QTreeView>
#include <QtTest>

namespace tst_overviewpage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Shows the page alone, connected to a node, and records which places it opens.
class Shown
{
public:
    explicit Shown(quint16 port)
    {
        makeClientsPatient();
        hideOffscreenWarnings();
        m_client.connectTo({{u"127.0.0.1"_s, port}});
        m_page.resize(980, 700);
        m_page.show();
    }

    [[nodiscard]] bool isReady()
    {
        return QTest::qWaitFor([this] { return m_catalog.progress().isComplete; }, testPatienceMs);
    }
    [[nodiscard]] ClusterClient &client() { return m_client; }
    [[nodiscard]] OverviewPage &page() { return m_page; }
    [[nodiscard]] const QList<Place> &opened() const { return m_opened; }

    template <typename T>
    [[nodiscard]] T &part(const QString &name = {})
    {
        return *m_page.findChild<T *>(name);
    }

private:
    ClusterClient m_client;
    Catalog m_catalog{m_client};
    Drafts m_drafts;
    BannerStack m_banners;
    QList<Place> m_opened;
    OverviewPage m_page{
        {m_client, m_catalog, m_drafts, m_banners, [this](const Place &place) { m_opened << place; }, {}, {}, {}}};
};

/// Returns the row of the first entry of this type, or −1.
qsizetype rowOf(const StatusList &list, const QByteArray &type)
{
    const auto found = std::ranges::find(list.entries(), parseStatusType(type.toStdString()), &AttentionEntry::type);
    return found == list.entries().end() ? -1 : found - list.entries().begin();
}

} // namespace

class OverviewPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyDocumentedTypeHasAText();
    void everySituationHasAText();
    void aFileThatCannotBeWrittenIsBlamedOnTheDisk();
    void onlyWritersAcknowledgeWarnings();
    void revertLeadsToTheRefusedChange();
    void overwrittenChangeLeadsToItsVersionAndCanBeAcknowledged();
    void minorityGetsNoAdviceAboutVotes();
    void lostSiteRanksAboveOtherWarnings();
    void blamesOnlyAChangeAfterAVersionThatHasServed();
    void brokenLinksNameBothEnds();
    void linksClearOldFilters();
    void warnsOfFailingBackups();
    void saysWhatTheTokenMayNotRead();
    void changesHaveTheirReasonsAndLeaveHostsOut();
    void serviceWithoutAUsableHostIsAProblemEverywhere();
    void oneOutageIsOneEntryAboveProposalsAndWarnings();
    void waitingForAnApplicationBlamesNoChange();
    void badgesCountProblems();
    void entriesOpenTheirPlaces();
    void statusUpdateDuringAClickDoesNotLoseIt();
    void longListKeepsItsPlace();
    void unknownStatusIsNeverWell();
    void laterReleasesSpeakForThemselves();
    void expiryIsShownInLocalTime();
    void fitsIntoTheWindow();
};

void OverviewPageTest::everyDocumentedTypeHasAText()
{
    QFile manual(QStringLiteral(NESOI_RELEASE_FILES "/../../../docs/reference/status.md"));
    QVERIFY(manual.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(manual.readAll());
    auto rows = QRegularExpression(u"`([a-z-]+)` \\| (critical|warning|info) "_s).globalMatch(text);
    QVERIFY(rows.hasNext());
    while (rows.hasNext()) {
        const QByteArray type = rows.next().captured(1).toLatin1();
        QVERIFY2(!StatusTexts::describe({.type = parseStatusType(type.toStdString())}).nextStep.isEmpty(),
                 type.constData());
    }
    for (size_t type = 0; type < statusTypeCount; ++type)
        QVERIFY2(!StatusTexts::describe({.type = StatusType(type)}).nextStep.isEmpty(),
                 traitsOf(StatusType(type)).name);
}

void OverviewPageTest::everySituationHasAText()
{
    QFile manual(QStringLiteral(NESOI_RELEASE_FILES "/../../../docs/reference/status.md"));
    QVERIFY(manual.open(QIODevice::ReadOnly));
    const QByteArray text = manual.readAll();
    for (size_t number = 0; number < statusSituationCount; ++number) {
        const QByteArray name = QByteArrayView(traitsOf(StatusSituation(number)).name).toByteArray();
        const auto words
            = StatusTexts::describe({.type = StatusType::VersionRefused, .situation = StatusSituation(number)});
        QVERIFY2(!words.summary.isEmpty() && !words.nextStep.isEmpty(), name.constData());
        QVERIFY2(name.startsWith("blocked-by-") || text.contains(QByteArray('`' + name + '`')), name.constData());
    }
}

void OverviewPageTest::aFileThatCannotBeWrittenIsBlamedOnTheDisk()
{
    using enum StatusSituation;
    for (const StatusSituation situation : {WriteFailing, HeldWriteFailing, HeldInSiteWriteFailing, WriteFailed}) {
        const StatusType type = situation == WriteFailed ? StatusType::RolloutRolledBack : StatusType::VersionRefused;
        const QString advice = StatusTexts::describe({.type = type, .situation = situation}).nextStep;
        QVERIFY2(advice.startsWith(u"Check the disk"_s) && advice.contains(u"permissions"_s), qPrintable(advice));
    }
}

void OverviewPageTest::onlyWritersAcknowledgeWarnings()
{
    KeyFile key;
    NodeProcess node;
    QVERIFY(key.create() && node.start(key.options()));
    RestClient rest(node.port());
    QCOMPARE(rest.put("/policies/prod", R"({"name": "prod", "covers": "/app/*"})", adminField(key)).status, 201);
    const QByteArray emergency = adminField(key) + "Nesoi-Emergency: true\r\nNesoi-Reason: outage\r\n";
    for (const QByteArray name : {"a", "b", "c"}) {
        rest.put("/app/" + name, applicationBody(name, "1"), adminField(key));
        QCOMPARE(rest.put("/app/" + name, applicationBody(name, "2"), emergency).status, 200);
    }
    Shown shown(node.port());
    const QByteArray rules = R"({"/": "read", "/app/a": "write", "/app/b": "write"})";
    shown.client().connectTo({{u"127.0.0.1"_s, node.port()}}, {createToken(node.port(), key, "olga", rules)});
    auto &list = shown.part<StatusList>();
    QTRY_COMPARE(list.entries().size(), 3);
    QTRY_VERIFY(showsText(shown.page(), u"whether other tokens expire"_s) && !showsText(shown.page(), u"incomplete"_s));
    takePicture(shown.page(), u"overview-acknowledge"_s);

    QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, list.buttonRect(list.currentIndex()).center());
    QTRY_COMPARE(list.entries().size(), 2);
    QTest::keyClick(&list, Qt::Key_Delete);
    QTRY_COMPARE(list.entries().size(), 1);
    QCOMPARE(list.entries().first().path, "/app/c");
    QVERIFY(list.buttonRect(list.currentIndex()).isEmpty() && shown.opened().isEmpty());
}

void OverviewPageTest::revertLeadsToTheRefusedChange()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop/config?format=yaml", "max: 20"));
    const RunningInstance instance(fixture.node(0).port(), u"web1"_s, {u"--verify"_s, u"grep -q 20"_s});
    QTRY_COMPARE(instance.file(), "max: 20");
    QVERIFY(fixture.put("/app/shop/config?format=yaml", "max: 0"));
    QVERIFY(fixture.put("/policies/prod", R"({"name": "prod", "covers": "/app/*", "auto_revert": true})"));
    QVERIFY(fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    const auto &list = *window.findChild<StatusList *>();
    QTRY_VERIFY(rowOf(list, "version-reverted") >= 0);
    const AttentionProblem revert = list.entries().at(rowOf(list, "version-reverted"));
    QVERIFY(!StatusTexts::describe(revert).summary.contains(u"cause:"_s));
    window.open(placeOfEntry(revert));
    const VersionList &versions = window.findChild<ChangesPage *>()->versions();
    QTRY_COMPARE(versions.currentIndex().row(), 1);
    QCOMPARE(versions.rows().index(0, VersionModel::What).data().toString(), u"reverted automatically"_s);
    QVERIFY(versions.version(0).writtenAt > versions.version(0).updatedAt);
    QCOMPARE(versions.version(1).writtenAt, versions.version(1).updatedAt);
    fixture.picture(u"changes-revert"_s);
}

void OverviewPageTest::overwrittenChangeLeadsToItsVersionAndCanBeAcknowledged()
{
    NodeProcess loser;
    NodeProcess winner;
    QVERIFY(loser.start(clusterOptions()) && winner.start(clusterOptions()));
    const QString lost
        = jsonOf(RestClient(loser.port()).put("/app/shop", applicationBody("shop", "1")))[u"updated_at"].toString();
    const QDeadlineTimer gap(5'100); // Writes that are closer together cause no entry.
    QVERIFY(loser.terminate() == 0);
    QTRY_VERIFY(gap.hasExpired());
    QCOMPARE(RestClient(winner.port()).put("/app/shop", applicationBody("shop", "2")).status, 201);
    QVERIFY(loser.start(clusterOptions({&winner})));

    Shown shown(loser.port());
    auto &list = shown.part<StatusList>();
    QTRY_VERIFY(rowOf(list, "change-overwritten") >= 0);
    const int row = static_cast<int>(rowOf(list, "change-overwritten"));
    QVERIFY(StatusTexts::describe(list.entries().at(row)).summary.startsWith(u"A change was overwritten"));
    QCOMPARE(list.entries().at(row).severity, StatusSeverity::Warning);
    QCOMPARE(placeOfEntry(list.entries().at(row)), placeOfChange("/app/shop", parseTime(lost.toLatin1()).value_or(-1)));
    list.setCurrentIndex(list.model()->index(row, 0));
    QTest::keyClick(&list, Qt::Key_Delete);
    QTRY_VERIFY(!RestClient(loser.port()).get("/status").body.contains("change-overwritten"));
}

void OverviewPageTest::minorityGetsNoAdviceAboutVotes()
{
    // As from a node of release 0.5.0
    const auto adviceWith = [](const QByteArray &gap) {
        const QByteArray json = R"({"incomplete": [{"reason": ")" + gap + R"("}], "entries": [
            {"type": "node-dead", "situation": "voter"}, {"type": "voter-absent"}, {"type": "voters-incomplete"}]})";
        const AttentionReport report = parseAttentionReport(json).value_or(AttentionReport());
        QStringList steps;
        for (const AttentionEntry &entry : report.entries)
            steps << StatusTexts::describe(entry).nextStep;
        return steps;
    };
    QCOMPARE(adviceWith("no-leader").filter(u"vote"_s).size(), 3);
    QCOMPARE(adviceWith("cut-off").filter(u"sees no majority"_s).size(), 3);
    QVERIFY(adviceWith("cut-off").filter(u"vote"_s).isEmpty());
}

void OverviewPageTest::lostSiteRanksAboveOtherWarnings()
{
    NodeProcess node;
    QVERIFY(node.start());
    const auto put = [&node](const QByteArray &service, const QByteArray &name, const QByteArray &ttl) {
        const QByteArray further = R"(, "labels": [")" + name.first(2) + R"("], "ttl": )" + ttl;
        return RestClient(node.port()).put("/srv/" + service + '/' + name, hostBody(name, further)).status / 100 == 2;
    };
    QVERIFY(put("mail", "eu1", "600") && put("mail", "eu2", "0.2"));
    QVERIFY(put("shop", "eu1", "600") && put("shop", "us1", "0.2") && put("shop", "us2", "0.2"));
    Shown shown(node.port());
    const auto &list = shown.part<StatusList>();
    const auto summary = [&list](int row) { return StatusTexts::describe(list.entries().value(row)).summary; };
    QTRY_VERIFY(summary(0).startsWith(u"Site us has no live instance. 2 of 3 host"_s));
    QVERIFY(summary(1).startsWith(u"1 of 2 host"_s));
    takePicture(shown.page(), u"overview-lost-site"_s);
    QVERIFY(put("shop", "us1", "600"));
    QTRY_VERIFY(!summary(0).contains(u"Site"_s) && !summary(1).contains(u"Site"_s));
}

void OverviewPageTest::blamesOnlyAChangeAfterAVersionThatHasServed()
{
    // In the second case, the service was stopped for the change.
    for (const auto &[hasServed, isBlamed] : {std::pair(true, true), {false, true}, {false, false}}) {
        NodeProcess node;
        QVERIFY(node.start());
        RestClient rest(node.port());
        std::optional<QTemporaryFile> database(std::in_place);
        QVERIFY(database->open() && rest.put("/app/shop/config?format=yaml", "max: 20").status == 201);
        if (!hasServed && isBlamed)
            QVERIFY(rest.put("/srv/shop/web0", hostBody("web0")).status == 201
                    && rest.remove("/srv/shop/web0").status / 100 == 2);
        if (!hasServed)
            QCOMPARE(rest.put("/app/shop/config?format=yaml", "max: 30").status, 200);
        const RunningInstance instance(
            node.port(), u"web1"_s, {u"--check-command"_s, u"test -e "_s + database->fileName(), u"--ttl"_s, u"2"_s});
        const auto serves = [&rest] {
            const QByteArray instances = rest.get("/instances?path=/srv/shop").body;
            return instances.contains(R"("serving")") && instances.contains(R"("status": "current")");
        };
        QVERIFY(waitFor(serves));
        if (hasServed)
            QVERIFY(rest.put("/app/shop/config?format=yaml", "max: 30").status == 200 && waitFor(serves));
        database.reset();
        QTRY_VERIFY(rest.get("/status").body.contains("service-unhealthy"));

        Shown shown(node.port());
        const auto &list = shown.part<StatusList>();
        const auto cause = [&list] { return AttentionEntry(list.entries().value(0).cause()); };
        const AttentionReport &status = StatusWatch::of(shown.client()).report();
        QTRY_VERIFY(!status.hasServed.isEmpty() && cause().details.contains(u"changed_at") == isBlamed);
        QCOMPARE(StatusTexts::describe(cause()).summary.contains(
                     QRegularExpression(u"/app/shop was changed (just now|.* ago)"_s)),
                 isBlamed);
        QCOMPARE(placeOfEntry(cause()).page, isBlamed ? pageId::changes : pageId::services);
        QCOMPARE(status.workingVersionOf("/app/shop") > 0, hasServed);
    }
}

void OverviewPageTest::brokenLinksNameBothEnds()
{
    const auto report = parseAttentionReport(R"({"complete": true, "entries": [{"type": "link-broken",
        "path": "/cluster", "details": {"links": [["a:1", "c:1"], ["b:1", "c:1"]], "count": 3}}]})");
    QVERIFY(report.has_value());
    QVERIFY(StatusTexts::describe(report->entries.first()).summary.contains(u"a:1 ↔ c:1, b:1 ↔ c:1, …"));
}

void OverviewPageTest::linksClearOldFilters()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop", applicationBody("shop")));
    QVERIFY(fixture.put("/srv/shop/web1", hostBody("web1")) && fixture.connect());
    MainWindow &window = fixture.console().window();
    const QList<std::pair<Place, QStringList>> links{
        {{pageId::changes, u"/app/shop"_s}, {u"filter"_s}},
        {{pageId::applications, u"/app/shop"_s}, {u"applicationFilter"_s}},
        {{pageId::services, u"/srv/shop"_s}, {u"serviceFilter"_s, u"hostFilter"_s}},
        {{pageId::webHooks, u"/app/shop/web-hooks"_s}, {u"hookFilter"_s}}};
    for (const auto &[place, names] : links) {
        window.open(place);
        QList<QLineEdit *> fields;
        for (const QString &name : names)
            fields << window.findChildren<QLineEdit *>(name);
        fields.removeIf([](const QLineEdit *field) { return !field->isVisible(); });
        QCOMPARE(fields.size(), names.size());
        for (QLineEdit *field : std::as_const(fields))
            field->setText(u"sh"_s);
        window.open(place);
        for (const QLineEdit *field : std::as_const(fields))
            QCOMPARE(field->text(), place.page == pageId::changes ? place.selection : QString());
    }
}

void OverviewPageTest::warnsOfFailingBackups()
{
    const QTemporaryDir folder;
    const QString disk = folder.filePath(u"disk"_s);
    const QString backups = disk + u"/backups"_s;
    NodeProcess node;
    QVERIFY(node.start({u"--backup-dir"_s, backups, u"--backup-every"_s, u"1s"_s}));
    QTRY_VERIFY(!QDir(backups).entryList({u"nesoi-*.db"_s}).isEmpty());
    // The node may create the folder again at any time, until a link to nowhere is in its place.
    QVERIFY(
        ConsoleFixture::waitUntil([&] { return QDir(disk).removeRecursively() && QFile::link(u"nowhere"_s, disk); }));

    Shown shown(node.port());
    QVERIFY(shown.isReady());
    QTRY_VERIFY(rowOf(shown.part<StatusList>(), "backup-old") >= 0);
}

void OverviewPageTest::saysWhatTheTokenMayNotRead()
{
    KeyFile key;
    QVERIFY(key.create());
    NodeProcess node;
    QVERIFY(node.start(key.options()));
    const QByteArray token = createToken(node.port(), key, "shop", R"({"/app/shop": "read"})");
    Shown shown(node.port());
    shown.client().connectTo({{u"127.0.0.1"_s, node.port()}}, {token});
    QVERIFY(shown.isReady());
    QTRY_VERIFY(showsText(shown.page(), u"The status is incomplete. Your token"_s));
    QVERIFY(!showsText(shown.page(), u"0 service"_s));
    QVERIFY(!showsText(shown.page(), u"All is well"_s));
    const QSignalSpy signIn(&shown.client(), &ClusterClient::signInRequested);
    QVERIFY(click(shown.page(), u"Use Another Token…"_s));
    QCOMPARE(signIn.size(), 1);
}

void OverviewPageTest::changesHaveTheirReasonsAndLeaveHostsOut()
{
    NodeProcess node;
    QVERIFY(node.start());
    RestClient rest(node.port());
    QCOMPARE(rest.put("/app/shop", applicationBody("shop", R"({"vat": 19})")).status, 201);
    Shown shown(node.port());
    auto &changes = shown.part<VersionList>();
    QTRY_COMPARE(changes.rows().rowCount(), 1);
    QCOMPARE(rest.put("/srv/tills/web1", hostBody("web1")).status, 201);
    rest.put("/app/shop", applicationBody("shop", R"({"vat": 21})"), "Nesoi-Reason: new law\r\n");
    const auto cell = [&](int column) { return changes.rows().index(0, column).data().toString(); };
    QTRY_COMPARE(cell(VersionModel::Reason), u"new law"_s);
    QCOMPARE(cell(VersionModel::Keys), u"vat"_s);
    QCOMPARE(cell(VersionModel::By), u"127.0.0.1"_s);
    QCOMPARE(changes.rows().rowCount(), 2);
    QTest::keyClick(&changes, Qt::Key_Return);
    QCOMPARE(shown.opened(),
             QList<Place>{placeOfChange("/app/shop", changes.version(changes.currentIndex().row()).updatedAt)});
}

void OverviewPageTest::serviceWithoutAUsableHostIsAProblemEverywhere()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/srv/shop/web1", hostBody("web1")) && fixture.connect());
    MainWindow &window = fixture.console().window();
    auto &list = *window.findChild<StatusList *>();
    const auto &sidebar = *window.findChild<SidebarButton *>(pageId::services);
    const auto &services = *window.findChild<QTreeView *>(u"serviceList"_s);
    const auto state = [&] { return services.model()->index(0, 0).data(Qt::AccessibleDescriptionRole).toString(); };
    QTRY_VERIFY(showsText(window, u"All is well."_s));
    fixture.picture(u"overview-well"_s);

    QVERIFY(fixture.put("/srv/shop/web1/maintenance", "{}"));
    QTRY_COMPARE(rowOf(list, "service-down"), 0);
    QVERIFY(!showsText(window, u"All is well."_s));
    QCOMPARE(sidebar.badge(), (Badge{1, Badge::Kind::Critical}));
    QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, list.visualRect(list.currentIndex()).center());
    QVERIFY(services.isVisible());
    QCOMPARE(state(), u"No host is usable (expired: 0, out of service: 1)."_s);

    QCOMPARE(RestClient(fixture.node(0).port()).remove("/srv/shop/web1/maintenance").status, 204);
    QTRY_COMPARE(state(), u"All is well."_s);
    QCOMPARE(sidebar.badge(), Badge());
}

void OverviewPageTest::oneOutageIsOneEntryAboveProposalsAndWarnings()
{
    KeyFile key;
    NodeProcess node;
    HookReceiver receiver;
    QVERIFY(key.create() && node.start(key.options()) && receiver.start());
    RestClient rest(node.port());
    const auto put = [&](const QByteArray &path, const QByteArray &body) {
        return rest.put(path, body, adminField(key)).status / 100 == 2;
    };
    QVERIFY(put("/app/mail/web-hooks/ci", hookBody("ci", receiver.url("/status?code=500"))));
    QVERIFY(put("/app/mail", applicationBody("mail")) && put("/app/shop", applicationBody("shop")));
    QVERIFY(put("/policies/prod", R"({"name": "prod", "covers": "/app/shop", "approvals": 1})"));
    QVERIFY(put("/policies/floor", R"({"name": "floor", "covers": "/srv/shop", "floor": "50%"})"));
    QVERIFY(put("/srv/shop/web1", hostBody("web1", R"(, "ttl": 0.5)")));
    QVERIFY(put("/srv/shop/web1/health", R"({"detail": "HTTP status 500"})"));
    QCOMPARE(rest.post("/app/shop/rollout?allow_untested=true", "2",
                       QByteArray(adminField(key) + "Nesoi-Reason: repair\r\n"))
                 .status,
             202);

    Shown shown(node.port());
    shown.client().connectTo({{u"127.0.0.1"_s, node.port()}}, {createToken(node.port(), key, "o", R"({"/": "read"})")});
    const auto &list = shown.part<StatusList>();
    const auto textOf = [&list](int row) { return list.model()->index(row, 0).data(Qt::ToolTipRole).toString(); };
    QTRY_VERIFY(textOf(0).contains(u"below its floor"_s) && textOf(0).contains(u"0 of 1 healthy"_s));
    QTRY_COMPARE(rowOf(list, "web-hook-failing"), 2);
    QCOMPARE(rowOf(list, "rollout-waiting"), 1);
    QCOMPARE(list.entries().size(), 3);
    QVERIFY(!textOf(0).contains(u"was changed"_s) && !textOf(0).contains(u"or earlier"_s));
    QVERIFY(textOf(2).endsWith(u" or earlier"_s));
    takePicture(shown.page(), u"overview-order"_s);
}

void OverviewPageTest::waitingForAnApplicationBlamesNoChange()
{
    NodeProcess node;
    QVERIFY(node.start());
    const RunningInstance instance(node.port(), u"web1"_s);
    Shown shown(node.port());
    const auto &list = shown.part<StatusList>();
    QTRY_COMPARE(list.entries().value(0).details[u"application"].toString(), u"/app/shop"_s);
    const StatusTexts::Description description = StatusTexts::describe(list.entries().first());
    QVERIFY2(!description.summary.contains(u"was changed"_s), qPrintable(description.summary));
    QVERIFY(description.nextStep.startsWith(u"Create /app/shop"_s));
}

void OverviewPageTest::badgesCountProblems()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(1) && fixture.put("/app/shop/config?format=yaml", "max: 20") && fixture.connect());
    MainWindow &window = fixture.console().window();
    window.resize(1280, 720);
    const auto badge = [&window](const QString &page) { return window.findChild<SidebarButton *>(page)->badge(); };
    QVERIFY(fixture.put("/srv/mail/mx1", hostBody("mx1")));
    QVERIFY(fixture.put("/srv/mail/mx2", hostBody("mx2", R"(, "ttl": 0.2)")));
    const RunningInstance instance(fixture.node(0).port(), u"web1"_s);
    RestClient rest(fixture.node(0).port());
    QTRY_COMPARE(jsonOf(rest.get("/status?path=/app/shop")).value(u"instances")[u"current"].toInt(), 1);
    QTRY_COMPARE(badge(pageId::services), Badge{1});
    QCOMPARE(badge(pageId::applications), Badge());

    QVERIFY(fixture.put("/app/shop/config?format=yaml", "max: 2000"));
    QTRY_COMPARE(badge(pageId::applications), (Badge{1, Badge::Kind::Critical}));
    QCOMPARE(badge(pageId::services), (Badge{2, Badge::Kind::Critical}));
    fixture.picture(u"overview-badges"_s);
}

void OverviewPageTest::entriesOpenTheirPlaces()
{
    const auto place = [](const char *type, const char *path) {
        return placeOfEntry({.type = parseStatusType(type), .path = path});
    };
    QCOMPARE(place("rollout-waiting", "/app/a"), (Place{pageId::applications, u"/app/a/rollout"_s}));
    QCOMPARE(place("version-outdated", "/app/a"), (Place{pageId::applications, u"/app/a/status"_s}));
    QCOMPARE(place("emergency-write", "/app/a"), placeOfChange("/app/a"));
    QCOMPARE(place("policy-deleted", "/policies/a"), placeOfChange("/policies/a"));
    QCOMPARE(place("token-expiring", "/tokens/ci"), (Place{pageId::tokens, u"/tokens/ci"_s}));
    QCOMPARE(place("node-dead", "/cluster/members/00000000000000aa"), placeOfMember("00000000000000aa"));
    QCOMPARE(place("no-leader", "/cluster"), Place{pageId::members});
}

void OverviewPageTest::statusUpdateDuringAClickDoesNotLoseIt()
{
    const ClusterClient client;
    StatusList list(client);
    const AttentionProblem shop{{.type = StatusType::ServiceDown, .path = "/srv/shop"}};
    const AttentionProblem mail{{.type = StatusType::ServiceDown, .path = "/srv/mail"}};
    QByteArrayList chosen;
    connect(&list, &StatusList::chosen, this, [&chosen](const AttentionEntry &entry) { chosen << entry.path; });
    list.setEntries({shop});
    list.show();
    const auto clickDuring = [&list](const QList<AttentionProblem> &update) {
        const QPoint place = list.visualRect(list.model()->index(0, 0)).center();
        QTest::mousePress(list.viewport(), Qt::LeftButton, {}, place);
        list.setEntries(update);
        QTest::mouseRelease(list.viewport(), Qt::LeftButton, {}, place);
    };
    clickDuring({shop, mail});
    QCOMPARE(chosen, QByteArrayList{"/srv/shop"});
    clickDuring({mail}); // The user has not aimed at this one.
    QCOMPARE(chosen, QByteArrayList{"/srv/shop"});
}

void OverviewPageTest::longListKeepsItsPlace()
{
    constexpr int count = 2000;
    NodeProcess node;
    QVERIFY(node.start());
    const QByteArray expiring = hostBody("h", R"(, "ttl": 0.2)");
    QVERIFY(putMany(node.port(), count, [&](int i) {
        return TestResource{"/srv/s" + QByteArray::number(i) + "/h", expiring};
    }));
    Shown shown(node.port());
    auto &list = shown.part<StatusList>();
    QTRY_COMPARE(list.entries().size(), count);
    QTest::keyClick(&list, Qt::Key_End);
    // The middle, because the end moves whenever a notice above the list comes or goes.
    const int position = list.verticalScrollBar()->value() / 2;
    QVERIFY(position > 0);
    list.verticalScrollBar()->setValue(position);
    QCOMPARE(RestClient(node.port()).put("/srv/a/h", expiring).status, 201);
    QTRY_COMPARE(list.entries().size(), count + 1);
    QCOMPARE(list.verticalScrollBar()->value(), position);
    QTest::keyClick(&list, Qt::Key_Space);
    QCOMPARE(shown.opened(), (QList<Place>{{pageId::services, u"/srv/s999"_s}}));
    QVERIFY(shown.part<VersionList>().height() > 100);
}

void OverviewPageTest::unknownStatusIsNeverWell()
{
    NodeProcess node;
    QVERIFY(node.start());
    for (const auto &[status, text] : {std::pair{"404 Not Found", u"too old"_s},
                                       {"500 Internal Server Error", u"could not be read"_s},
                                       {"200 OK", u"is invalid"_s}}) {
        const RejectingProxy proxy(node.port(), {"GET /status"}, status);
        Shown shown(proxy.port());
        const QString expected = text;
        QVERIFY(!showsText(shown.page(), u"All is well"_s));
        QTRY_VERIFY(showsText(shown.page(), expected));
    }
    Shown shown(node.port());
    QTRY_VERIFY(showsText(shown.page(), u"All is well"_s));
    node.kill();
    QTRY_VERIFY(showsText(shown.page(), u"The console keeps trying"_s));
    QVERIFY(!showsText(shown.page(), u"All is well"_s));
}

void OverviewPageTest::laterReleasesSpeakForThemselves()
{
    const auto report
        = parseAttentionReport(R"({"complete": false, "incomplete": [{"reason": "fog", "summary": "Fog."}],
        "entries": [{"severity": "fatal", "type": "fire", "path": "/app/a", "summary": "It\nburns."}]})");
    QVERIFY(report && report->entries.first().isProblem());
    QCOMPARE(StatusTexts::state(*report, "/app/a"), u"It burns."_s);
    QCOMPARE(StatusTexts::state(*report, "/app/b"), u"The status is incomplete. Fog."_s);

    const auto other = parseAttentionReport(R"({"complete": true, "entries": [{"type": "version-refused",
        "situation": "eclipse", "path": "/app/a", "summary": "It is dark."}]})");
    QVERIFY(other.has_value());
    QCOMPARE(StatusTexts::state(*other, "/app/a"), u"It is dark."_s);
}

void OverviewPageTest::expiryIsShownInLocalTime()
{
    const AttentionEntry entry{.type = StatusType::TokenExpiring,
                               .details = {{u"expires"_s, u"2001-09-09 01:46:40"_s}}};
    const QString time = QLocale().toString(QDateTime::fromSecsSinceEpoch(1'000'000'000), QLocale::ShortFormat);
    QCOMPARE(StatusTexts::describe(entry).summary, u"The token expired on %1."_s.arg(time.simplified()));
}

void OverviewPageTest::fitsIntoTheWindow()
{
    ConsoleFixture fixture;
    QVERIFY(fixture.startNodes(3) && fixture.connect() && fixture.waitForMembers(3));
    MainWindow &window = fixture.console().window();
    window.resize(1366, 768);
    const auto &page = *window.findChild<OverviewPage *>();
    const auto &list = *page.findChild<StatusList *>();
    QTRY_VERIFY(showsText(page, u"0 application"_s));
    fixture.picture(u"overview-empty"_s);

    for (const QByteArray name : {"billing", "mail", "search", "shop"}) {
        QVERIFY(fixture.put("/app/" + name, applicationBody(name, R"({"pool": 20})")));
        QVERIFY(fixture.put("/srv/" + name + "/old", hostBody("old", name.size() == 4 ? R"(, "ttl": 0.2)" : "")));
    }
    const RunningInstance instance(fixture.node(0).port(), u"web1"_s);
    RestClient rest(fixture.node(0).port());
    // The start is refused until the instance has registered.
    QVERIFY(waitFor(
        [&] { return rest.post("/app/shop/rollout", R"({"pool": 2000})", "Nesoi-Reason: sale\r\n").status == 201; }));
    QTRY_VERIFY(rowOf(list, "rollout-rolled-back") >= 0);
    fixture.node(2).kill();
    QTRY_VERIFY(rowOf(list, "node-dead") >= 0);
    for (const Place &place : {Place{pageId::overview}, Place{pageId::applications, u"/app/mail"_s},
                               Place{pageId::services, u"/srv/shop"_s}, placeOfMember(fixture.memberId(2))}) {
        window.open(place);
        fixture.picture(u"status-"_s + place.page);
        fixture.appearance().choose(Appearance::Choice::Dark);
        fixture.language().choose(u"de"_s);
        fixture.picture(u"status-dark-de-"_s + place.page);
        fixture.appearance().choose(Appearance::Choice::Light);
        fixture.language().choose(u"en"_s);
    }
    QTRY_VERIFY(showsText(window, u"The node is dead."_s));
    window.open({pageId::overview});
    fixture.language().choose(u"de"_s);
    window.resize(760, 620);
    fixture.picture(u"overview-narrow-de"_s);
    QVERIFY(page.minimumSizeHint().width() < 100 * page.fontMetrics().averageCharWidth());
}

QTEST_MAIN(OverviewPageTest)

} // namespace tst_overviewpage

#include "tst_overviewpage.moc"
