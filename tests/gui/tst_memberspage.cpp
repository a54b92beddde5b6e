// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "app/contextimport.h"
#include "charts/map/clustermap.h"
#include "client/transport/clusterparser.h"
#include "consolefixture.h"
#include "editing/places.h"
#include "models/membermodel.h"
#include "models/membertexts.h"
#include "pages/compare/comparedialog.h"
#include "pages/compare/comparewithdialog.h"
#include "pages/members/memberdetail.h"
#include "pages/members/memberspage.h"
#include "reservedport.h"
#include "signin.h"

#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTreeWidget>
#include <QtTest>

namespace tst_memberspage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class MembersPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mapTableAndDetailShareTheSelection();
    void newStatusKeepsTheSelection();
    void copiesAddresses();
    void connectsToTheSelectedNode();
    void historyContainsTheSelection();
    void showsTheMemoryOfANode();
    void saysThatTheTokenMayNotReadTheLoad();
    void showsWhoVotesAndHandsAVoteOver();
    void claimsNoVotersThatItDoesNotKnow();
    void comparesTwoNodes();
    void comparesWithThePresentTokenAndCa();
    void showsDeadMembers();
    void showsTheAgeOfTheData();
};

namespace
{

/// Shows the page in a console that is connected to several nodes.
class Shown
{
public:
    explicit Shown(int nodes)
        : m_isReady(m_fixture.startNodes(nodes) && m_fixture.connect() && m_fixture.waitForMembers(nodes))
    {
        m_fixture.console().window().open({pageId::members});
        window().resize(1280, 720);
    }

    [[nodiscard]] bool isReady() const { return m_isReady; }
    [[nodiscard]] ConsoleFixture &fixture() { return m_fixture; }
    [[nodiscard]] MainWindow &window() { return m_fixture.console().window(); }
    [[nodiscard]] MembersPage &page() { return *window().findChild<MembersPage *>(); }
    [[nodiscard]] ClusterMap &map() { return *page().findChild<ClusterMap *>(); }
    [[nodiscard]] QTableView &table() { return *page().findChild<QTableView *>(); }
    [[nodiscard]] QPushButton &button(const QString &name)
    {
        return *page().findChild<MemberDetail *>()->findChild<QPushButton *>(name);
    }
    [[nodiscard]] QString detailed() { return page().findChild<QLabel *>(u"address"_s)->text(); }
    [[nodiscard]] QString shownAddress(int node) { return MemberTexts::isolated(m_fixture.address(node)); }

    [[nodiscard]] int rowOf(int node)
    {
        for (int row = 0; row < table().model()->rowCount(); ++row) {
            if (table().model()->index(row, MemberModel::Address).data().toString() == m_fixture.address(node))
                return row;
        }
        return -1;
    }
    [[nodiscard]] QString cell(int node, MemberModel::Column column)
    {
        return table().model()->index(rowOf(node), column).data().toString();
    }
    void clickRow(int node)
    {
        const QRect place = table().visualRect(table().model()->index(rowOf(node), MemberModel::Address));
        QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, place.center());
    }
    void clickIsland(int node)
    {
        const QList<MemberStatus> &members = m_fixture.console().client().status().members;
        const auto index = std::ranges::find(members, m_fixture.memberId(node), &MemberStatus::id) - members.begin();
        QTest::mouseClick(&map(), Qt::LeftButton, {}, map().picture().islands.at(index).place.toPoint());
    }

private:
    ConsoleFixture m_fixture;
    bool m_isReady;
};

} // namespace

void MembersPageTest::mapTableAndDetailShareTheSelection()
{
    Shown shown(3);
    QVERIFY(shown.isReady());
    QVERIFY(!shown.button(u"copyAddress"_s).isEnabled());

    shown.clickIsland(1);
    QCOMPARE(shown.window().focusWidget(), &shown.table());
    QCOMPARE(shown.map().current(), shown.fixture().memberId(1));
    QCOMPARE(shown.table().currentIndex().row(), shown.rowOf(1));
    QCOMPARE(shown.detailed(), shown.shownAddress(1));

    shown.clickRow(2);
    QCOMPARE(shown.map().current(), shown.fixture().memberId(2));
    QCOMPARE(shown.detailed(), shown.shownAddress(2));

    shown.table().setFocus();
    QTest::keyClick(&shown.table(), Qt::Key_Home, Qt::ControlModifier);
    QTest::keyClick(&shown.table(), Qt::Key_Down);
    QCOMPARE(shown.table().currentIndex().row(), 1);
    const QByteArray id = shown.table().currentIndex().data(TableModel::PathRole).toByteArray();
    QCOMPARE(shown.map().current(), id);
    shown.fixture().picture(u"members-light"_s);
    shown.fixture().appearance().choose(Appearance::Choice::Dark);
    shown.fixture().picture(u"members-dark"_s);
}

void MembersPageTest::newStatusKeepsTheSelection()
{
    Shown shown(2);
    QVERIFY(shown.isReady());
    shown.clickRow(1);
    const QByteArray id = shown.fixture().memberId(1);
    QSignalSpy read(&shown.fixture().console().client(), &ClusterClient::statusRead);
    QVERIFY(ConsoleFixture::waitUntil([&] { return read.size() >= 2; }));
    QCOMPARE(shown.map().current(), id);
    QCOMPARE(shown.table().currentIndex().data(TableModel::PathRole).toByteArray(), id);
    QVERIFY(shown.table().selectionModel()->isRowSelected(shown.table().currentIndex().row(), {}));
}

void MembersPageTest::copiesAddresses()
{
    Shown shown(2);
    QVERIFY(shown.isReady());
    shown.clickRow(1);
    QTest::mouseClick(&shown.button(u"copyAddress"_s), Qt::LeftButton);
    QCOMPARE(QGuiApplication::clipboard()->text(), shown.fixture().address(1));
    QVERIFY(shown.fixture().isBannerShown(shown.fixture().address(1)));

    shown.clickRow(0);
    QTest::keyClick(&shown.table(), Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(QGuiApplication::clipboard()->text(), shown.fixture().address(0));
}

void MembersPageTest::connectsToTheSelectedNode()
{
    Shown shown(2);
    QVERIFY(shown.isReady());
    shown.clickRow(0);
    QVERIFY2(!shown.button(u"connectHere"_s).isEnabled(), "It is there already.");
    shown.clickRow(1);
    QVERIFY(shown.button(u"connectHere"_s).isEnabled());
    shown.table().setFocus();
    QTest::keyClick(&shown.table(), Qt::Key_Return);
    QTest::keyClick(shown.page().window()->focusWidget(), Qt::Key_Space);
    ClusterClient &client = shown.fixture().console().client();
    QCOMPARE(client.status().members.size(), 2);
    QVERIFY(shown.page().isVisible());
    QVERIFY(ConsoleFixture::waitUntil(
        [&] { return client.isOnline() && client.state().node == shown.fixture().nodeAddress(1); }));
    QVERIFY(!shown.button(u"connectHere"_s).isEnabled());
    QVERIFY(!shown.fixture().isBannerShown(shown.fixture().address(1)));
}

void MembersPageTest::historyContainsTheSelection()
{
    Shown shown(2);
    QVERIFY(shown.isReady());
    shown.clickRow(0);
    shown.clickRow(1);
    QTest::keyClick(&shown.window(), Qt::Key_Left, Qt::AltModifier);
    QCOMPARE(shown.map().current(), shown.fixture().memberId(0));
    QTest::keyClick(&shown.window(), Qt::Key_Right, Qt::AltModifier);
    QCOMPARE(shown.map().current(), shown.fixture().memberId(1));
}

void MembersPageTest::showsTheMemoryOfANode()
{
    Shown shown(2);
    QVERIFY(shown.isReady());
    QVERIFY(waitFor([&] { return shown.cell(0, MemberModel::Memory).endsWith(u"MB"_s); }));
}

void MembersPageTest::saysThatTheTokenMayNotReadTheLoad()
{
    KeyFile key;
    NodeProcess node;
    ConsoleFixture fixture;
    QVERIFY(key.create() && node.start(key.options()));
    MainWindow &window = fixture.console().window();
    window.connectTo({{}, {u"127.0.0.1:%1"_s.arg(node.port())}});
    QVERIFY(enterToken(window, createToken(node.port(), key, "shop", R"({"/app/shop": "read"})")));
    QVERIFY(waitFor([&] { return window.connectionState().token == u"shop"_s; }));
    window.open(placeOfMember(fixture.console().client().status().self));
    auto &page = *window.findChild<MembersPage *>();
    QTRY_VERIFY(showsText(page, u"Your token does not have permission to read /metrics."_s));
    QVERIFY(click(page, u"useAnotherToken"_s));
    QVERIFY(openDialog<SignInDialog>(window));
}

void MembersPageTest::showsWhoVotesAndHandsAVoteOver()
{
    Shown shown(4);
    ConsoleFixture &fixture = shown.fixture();
    QVERIFY(shown.isReady());
    QVERIFY(showsText(shown.page(), u"No voters are declared"_s));
    const QByteArrayList ids{fixture.memberId(0), fixture.memberId(1), fixture.memberId(2)};
    const QByteArray voters = R"({"voters": [")" + ids.join(R"(", ")") + R"("]})";
    QVERIFY(waitFor([&] { return RestClient(fixture.node(0).port()).put("/cluster/voters", voters).status == 202; }));
    QVERIFY(waitFor([&] { return showsText(shown.page(), u"Live voters: 3 of 3. A majority needs 2."_s); }));
    for (int node = 0; node < 4; ++node)
        QCOMPARE(shown.cell(node, MemberModel::Role).contains(u"voter"_s), node < 3);
    fixture.node(2).kill();
    QVERIFY(waitFor([&] { return showsText(shown.page(), u"Live voters: 2 of 3."_s); }));
    shown.clickRow(2);
    QVERIFY(!shown.button(u"removeNode"_s).isVisible());
    QTRY_VERIFY(showsText(shown.page(), u"hand its vote over to another node"_s));
    fixture.picture(u"members-voters"_s);
    shown.window().resize(800, 600);
    fixture.picture(u"members-voters-small"_s);
    QVERIFY(shown.map().isVisible() && shown.table().isVisible());

    ClusterClient &client = fixture.console().client();
    client.setReadOnly(true);
    QVERIFY(!shown.button(u"handOverVote"_s).isVisible());
    client.setReadOnly(false);
    QVERIFY(click(shown.page(), u"handOverVote"_s));
    auto *dialog = openDialog<QDialog>(shown.page());
    QCOMPARE(dialog->findChild<QComboBox *>()->currentText(), fixture.address(3));
    takePicture(*dialog, u"members-hand-over"_s);
    QVERIFY(click(*dialog, u"handOver"_s));
    QTRY_VERIFY(showsText(shown.page(), u"Live voters: 3 of 3."_s));
    for (int node = 0; node < 4; ++node)
        QCOMPARE(shown.cell(node, MemberModel::Role).contains(u"voter"_s), node != 2);
    QVERIFY(shown.button(u"removeNode"_s).isVisible());

    shown.clickRow(1);
    QVERIFY(click(shown.page(), u"handOverVote"_s));
    dialog = openDialog<QDialog>(shown.page());
    QVERIFY(showsText(*dialog, u"Add a node first."_s) && !click(*dialog, u"handOver"_s));
}

void MembersPageTest::claimsNoVotersThatItDoesNotKnow()
{
    const auto parse = [](const QByteArray &fields) {
        return parseClusterStatus(R"({"self": {"id": "a"}, "members": [{"id": "a"}])" + fields + '}').value();
    };
    const ClusterStatus old = parse({});
    QVERIFY(MemberTexts::voters(old).isEmpty() && MemberTexts::vote(old.members.first(), old).isEmpty());
    const ClusterStatus unset = parse(R"(, "voters": [], "voters_changing": true, "voters_outgoing": ["a"])");
    QVERIFY(MemberTexts::voters(unset).contains(u"not complete"_s));
    QCOMPARE(MemberTexts::vote(unset.members.first(), unset), u"outgoing voter"_s);
}

void MembersPageTest::comparesTwoNodes()
{
    Shown shown(3);
    ConsoleFixture &fixture = shown.fixture();
    QVERIFY(shown.isReady());
    QVERIFY(fixture.put("/app/shop?copies=3", applicationBody("shop"))
            && fixture.put("/app/shop/schema?copies=3", "true")
            && fixture.put("/srv/shop/web1?copies=3", hostBody("web1")));
    QVERIFY(waitFor([&] { return shown.cell(2, MemberModel::Resources) == u"3"_s; }));
    shown.clickRow(0);
    QVERIFY(!shown.button(u"compareNode"_s).isEnabled());
    shown.clickRow(2);
    QVERIFY(click(shown.page(), u"compareNode"_s));
    auto *dialog = openDialog<CompareDialog>(shown.page());
    QVERIFY(dialog && waitFor([&] { return showsText(*dialog, u"Equal: 3 resource"_s); }));
    takePicture(*dialog, u"nodes-equal"_s);
    dialog->reject();

    // The other two nodes would respond.
    const quint16 port = fixture.node(2).port();
    const QString address = fixture.address(2);
    fixture.node(2).kill();
    const ReservedPort reserved(port);
    QVERIFY(click(shown.page(), u"compareNode"_s));
    dialog = openDialog<CompareDialog>(shown.page());
    QVERIFY(dialog && waitFor([&] { return showsText(*dialog, u"Cannot reach "_s + address); }));
    QVERIFY(!showsText(*dialog, u"Equal"_s));
    takePicture(*dialog, u"nodes-unreachable"_s);

    // A node of another cluster never gets the data, so the difference lasts.
    NodeProcess other;
    QVERIFY(other.start({u"--port"_s, QString::number(port), u"--cluster"_s, u"other"_s}));
    QCOMPARE(RestClient(port).put("/app/shop", applicationBody("shop", "2")).status, 201);
    QVERIFY(click(*dialog, u"retry"_s));
    QVERIFY(waitFor([&] { return dialog->list().topLevelItemCount() == 3; }));
    QCOMPARE(dialog->list().topLevelItem(2)->text(1), u"only in "_s + fixture.address(0));
    QVERIFY(!button(*dialog, u"copyToLeft"_s) && !button(*dialog, u"copyToRight"_s));
    takePicture(*dialog, u"nodes-different"_s);
}

void MembersPageTest::comparesWithThePresentTokenAndCa()
{
    const QTemporaryDir folder;
    const std::array<ReservedPort, 2> ports;
    const auto addressAt = [&ports](size_t node) { return u"127.0.0.1:%1"_s.arg(ports.at(node).number()); };
    NodeProcess first(folder.filePath(u"nesoi.db"_s));
    NodeProcess second;
    QVERIFY(first.run({u"--init"_s, addressAt(0), u"--dir"_s, folder.path()}) == 0);
    const QStringList options{u"--config"_s, folder.filePath(u"nesoid.conf"_s), u"--port"_s};
    QVERIFY(first.start(options + QStringList{QString::number(ports[0].number())}));
    QVERIFY2(second.start(options + QStringList{QString::number(ports[1].number()), u"--seed"_s, addressAt(0)}),
             second.log());

    ConsoleFixture fixture;
    MainWindow &window = fixture.console().window();
    ClusterClient &client = fixture.console().client();
    window.connectTo(ContextImport::read(folder.filePath(u"admin.context"_s))->save(fixture.settings(), false));
    QVERIFY(fixture.waitForMembers(2));
    const auto store = [&](const QByteArray &name) {
        const ApiRequest write{.method = ApiRequest::Method::Put,
                               .path = "/app/" + name,
                               .query = {{"copies", "2"}},
                               .body = applicationBody(name)};
        std::optional<bool> isStored;
        const RequestHandle request
            = client.send(write, &window, [&isStored](const ApiResponse &response) { isStored = response.ok(); });
        return waitFor([&] { return isStored.has_value(); }) && isStored == true;
    };
    QVERIFY(waitFor([&] { return store("mail") && store("shop"); })); // The second node may not be ready yet.

    // The console may have switched nodes while they were starting.
    const auto other = [&client] {
        const ClusterStatus &status = client.status();
        return status.members.at(status.members.first().id == status.self ? 1 : 0);
    };
    QVERIFY(waitFor([&] {
        window.open(placeOfMember(other().id));
        return click(window, u"compareNode"_s);
    }));
    QVERIFY(waitFor([&] { return showsText(window, u"Equal: 2 resource"_s); }));
    window.findChild<CompareDialog *>()->reject();
    QVERIFY(waitFor([&] { return !window.findChild<CompareDialog *>(); }));

    Q_EMIT window.compareRequested();
    const auto *choice = openDialog<CompareWithDialog>(window);
    choice->findChild<QComboBox *>(u"other"_s)->setEditText(other().address);
    QVERIFY(click(*choice, u"compare"_s));
    QVERIFY(waitFor([&] { return showsText(window, u"Equal: 2 resource"_s); }));
}

void MembersPageTest::showsDeadMembers()
{
    Shown shown(3);
    QVERIFY(shown.isReady());
    shown.clickRow(2);
    shown.fixture().node(2).kill();
    QVERIFY(ConsoleFixture::waitUntil([&] {
        const QModelIndex state = shown.table().model()->index(shown.rowOf(2), MemberModel::Status);
        return state.data(TableModel::StateRole).toInt() == static_cast<int>(MemberStatus::State::Dead);
    }));
    QCOMPARE(shown.detailed(), shown.shownAddress(2));
    shown.fixture().picture(u"members-dead"_s);

    QVERIFY(click(shown.page(), u"removeNode"_s));
    auto *dialog = openDialog<QDialog>(shown.page());
    QVERIFY(shown.fixture().node(2).start(clusterOptions({&shown.fixture().node(0)}))
            && shown.fixture().waitForMembers(3));
    QVERIFY(click(*dialog, u"remove"_s));
    QVERIFY(waitFor([&] { return showsText(*dialog, u"is alive"_s); }));
}

void MembersPageTest::showsTheAgeOfTheData()
{
    Shown shown(1);
    QVERIFY(shown.isReady());
    shown.clickRow(0);
    shown.fixture().node(0).kill();
    QVERIFY(ConsoleFixture::waitUntil(
        [&] { return shown.window().connectionState().phase == ShownConnection::Phase::Offline; }));
    QCOMPARE(shown.detailed(), shown.shownAddress(0));
    QVERIFY2(shown.button(u"connectHere"_s).isEnabled(), "It may be back.");
    QTRY_VERIFY(shown.map().age().has_value());
    shown.fixture().language().choose(u"de"_s);
    shown.fixture().picture(u"members-offline-de"_s);
}

QTEST_MAIN(MembersPageTest)

} // namespace tst_memberspage

#include "tst_memberspage.moc"
