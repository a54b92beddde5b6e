// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/connection/connectionband.h"
#include "shell/connection/connectionchip.h"
#include "shell/connection/connectiondialog.h"
#include "shell/connection/savedconnections.h"
#include "shell/connection/welcomepage.h"
#include "shell/look/contrast.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTimeZone>
#include <QtTest>

namespace tst_shellconnections
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const Connection production{u"Production"_s, {u"10.0.0.1:6553"_s, u"10.0.0.2:6553"_s}};
const Connection local{QString(), {u"127.0.0.1:6553"_s}};

template <typename T>
T &child(const QWidget &widget, const char *name)
{
    auto *found = widget.findChild<T *>(QString::fromLatin1(name));
    Q_ASSERT(found != nullptr);
    return *found;
}

void type(QLineEdit &field, const QString &text)
{
    field.selectAll();
    QTest::keyClick(&field, Qt::Key_Delete);
    QTest::keyClicks(&field, text);
}

} // namespace

class ConnectionsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void parsesAddresses_data();
    void parsesAddresses();
    void rejectsInvalidAddresses_data();
    void rejectsInvalidAddresses();
    void sortsConnectionsByLastUse();
    void savingReplacesTheWholeList();
    void recordsTheLastUse();
    void anAddressFindsItsSavedConnection();
    void welcomePageSuggestsTheDefaultAddress();
    void welcomePageShowsInvalidAddresses();
    void welcomePageOpensSavedConnections();
    void welcomePageCopiesTheCommand();
    void dialogAddsByKeyboard();
    void dialogEditsConnections();
    void dialogRemovesConnectionsWhenSaved();
    void dialogShowsInvalidAddresses();
    void dialogMarksConnections();
    void otherAddressesDropTheMembers();
    void connectingKeepsOtherConnections();
    void bandsAreReadable();
    void enterPressesTheChip();
    void chipShowsTheState_data();
    void chipShowsTheState();

private:
    QTemporaryDir m_folder;
    std::unique_ptr<QSettings> m_settings;
};

void ConnectionsTest::init()
{
    m_settings = std::make_unique<QSettings>(
        m_folder.filePath(u"%1.ini"_s.arg(QLatin1StringView(QTest::currentTestFunction()))), QSettings::IniFormat);
}

void ConnectionsTest::parsesAddresses_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QStringList>("addresses");

    QTest::newRow("address and port") << u"10.0.0.1:6554"_s << QStringList{u"10.0.0.1:6554"_s};
    QTest::newRow("the usual port") << u"10.0.0.1"_s << QStringList{u"10.0.0.1:6553"_s};
    QTest::newRow("name") << u"Node-1.example.org"_s << QStringList{u"node-1.example.org:6553"_s};
    QTest::newRow("IPv6") << u"[::1]:80"_s << QStringList{u"[::1]:80"_s};
    QTest::newRow("IPv6 without brackets") << u"fe80::1"_s << QStringList{u"[fe80::1]:6553"_s};
    QTest::newRow("URL") << u"http://localhost:6553/"_s << QStringList{u"localhost:6553"_s};
    QTest::newRow("several") << u" a, b:1;\n[::1] "_s << QStringList{u"a:6553"_s, u"b:1"_s, u"[::1]:6553"_s};
    QTest::newRow("HTTPS") << u"https://A"_s << QStringList{u"https://a:6553"_s};
    QTest::newRow("each once") << u"a,a:6553,A"_s << QStringList{u"a:6553"_s};
}

void ConnectionsTest::parsesAddresses()
{
    QFETCH(QString, text);
    QFETCH(QStringList, addresses);
    const Result<QStringList, AddressError> result = parseAddresses(text);
    QVERIFY2(result.ok(), qPrintable(result ? QString() : result.error().text));
    QCOMPARE(*result, addresses);
}

void ConnectionsTest::rejectsInvalidAddresses_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("names");

    QTest::newRow("nothing") << u" , "_s << u"at least one"_s;
    QTest::newRow("no such address") << u"10.0.0.256"_s << u"10.0.0.256"_s;
    QTest::newRow("port too high") << u"a:65536"_s << u"a:65536"_s;
    QTest::newRow("port beyond all numbers") << u"a:99999999999999"_s << u"1 to 65535"_s;
    QTest::newRow("port zero") << u"a:0"_s << u"a:0"_s;
    QTest::newRow("port that is a word") << u"a:b"_s << u"a:b"_s;
    QTest::newRow("path") << u"a:1/app"_s << u"a:1/app"_s;
    QTest::newRow("another scheme") << u"ftp://a"_s << u"ftp://a"_s;
    QTest::newRow("not IPv6") << u"[::g]"_s << u"[::g]"_s;
    QTest::newRow("the second of two") << u"a b!"_s << u"“b!”"_s;
}

void ConnectionsTest::rejectsInvalidAddresses()
{
    QFETCH(QString, text);
    QFETCH(QString, names);
    const Result<QStringList, AddressError> result = parseAddresses(text);
    QVERIFY(!result.ok());
    QVERIFY2(result.error().text.contains(names), qPrintable(result.error().text));
}

void ConnectionsTest::sortsConnectionsByLastUse()
{
    QCOMPARE(savedConnections(*m_settings), QList<Connection>());
    Connection used = local;
    used.lastUsed = QDateTime(QDate(2026, 11, 25), QTime(12, 0), QTimeZone::utc());
    saveConnections(*m_settings, {production, used});
    m_settings->sync();
    QSettings again(m_settings->fileName(), QSettings::IniFormat);
    QCOMPARE(savedConnections(again), (QList<Connection>{used, production}));
}

void ConnectionsTest::savingReplacesTheWholeList()
{
    saveConnections(*m_settings, {production, local});
    saveConnections(*m_settings, {local});
    QCOMPARE(savedConnections(*m_settings), QList<Connection>{local});
}

void ConnectionsTest::recordsTheLastUse()
{
    const QDateTime now(QDate(2026, 11, 25), QTime(12, 0), QTimeZone::utc());
    recordUse(*m_settings, production, now);
    recordUse(*m_settings, production, now.addSecs(1));
    // The same connection without its name.
    recordUse(*m_settings, Connection{QString(), production.addresses}, now.addSecs(2));
    const QList<Connection> saved = savedConnections(*m_settings);
    QCOMPARE(saved.size(), 1);
    QCOMPARE(saved.first().name, u"Production"_s);
    QCOMPARE(saved.first().lastUsed, now.addSecs(2));
}

void ConnectionsTest::anAddressFindsItsSavedConnection()
{
    Connection marked = production;
    marked.colour = Connection::Colour::Red;
    marked.isReadOnly = true;
    saveConnections(*m_settings, {marked, local});
    const QDateTime now(QDate(2026, 11, 25), QTime(12, 0), QTimeZone::utc());
    const Connection used = recordUse(*m_settings, Connection{QString(), {u"10.0.0.2:6553"_s}}, now);
    marked.lastUsed = now;
    QCOMPARE(used, marked);
    QCOMPARE(savedConnections(*m_settings), (QList<Connection>{marked, local}));
    const Connection other{QString(), {u"10.0.0.3:6553"_s}};
    QCOMPARE(findSaved({marked, local}, other), other);
}

void ConnectionsTest::welcomePageSuggestsTheDefaultAddress()
{
    WelcomePage page;
    QSignalSpy connectRequested(&page, &WelcomePage::connectRequested);
    auto &address = child<QLineEdit>(page, "address");
    QCOMPARE(address.text(), u"127.0.0.1:6553"_s);
    QTest::keyClick(&address, Qt::Key_Return);
    QCOMPARE(connectRequested.size(), 1);
    QCOMPARE(connectRequested.first().first().value<Connection>().addresses, local.addresses);
}

void ConnectionsTest::welcomePageShowsInvalidAddresses()
{
    WelcomePage page;
    page.show();
    QSignalSpy connectRequested(&page, &WelcomePage::connectRequested);
    auto &address = child<QLineEdit>(page, "address");
    type(address, u"10.0.0.300"_s);
    QVERIFY(child<QLabel>(page, "problem").isVisible());
    QVERIFY(address.accessibleDescription().contains(u"10.0.0.300"_s));
    QVERIFY(!child<QPushButton>(page, "connect").isEnabled());
    QTest::keyClick(&address, Qt::Key_Return);
    QCOMPARE(connectRequested.size(), 0);
    type(address, u"10.0.0.3"_s);
    QVERIFY(!child<QLabel>(page, "problem").isVisible());
}

void ConnectionsTest::welcomePageOpensSavedConnections()
{
    WelcomePage page;
    page.setSaved({production, local});
    QSignalSpy connectRequested(&page, &WelcomePage::connectRequested);
    const QList<QPushButton *> buttons = page.findChildren<QPushButton *>();
    const auto found = std::find_if(buttons.begin(), buttons.end(),
                                    [](const QPushButton *button) { return button->text() == u"Production"; });
    QVERIFY(found != buttons.end());
    (*found)->click();
    QCOMPARE(connectRequested.first().first().value<Connection>(), production);
}

void ConnectionsTest::welcomePageCopiesTheCommand()
{
    WelcomePage page;
    child<QPushButton>(page, "copy").click();
    QCOMPARE(QApplication::clipboard()->text(), u"nesoid --address 127.0.0.1 --port 6553 --data-file nesoi.db"_s);
}

void ConnectionsTest::dialogAddsByKeyboard()
{
    ConnectionDialog dialog({});
    dialog.show();
    QVERIFY(QTest::qWaitForWindowActive(&dialog, testPatienceMs));
    auto &addresses = child<QLineEdit>(dialog, "addresses");
    QVERIFY(addresses.hasFocus());
    QCOMPARE(addresses.text(), u"127.0.0.1:6553"_s);
    QTest::keyClicks(&addresses, u"10.0.0.1, 10.0.0.2"_s); // Replaces the selected text.
    QTest::keyClick(&addresses, Qt::Key_Backtab);
    auto &name = child<QLineEdit>(dialog, "name");
    QVERIFY(name.hasFocus());
    QTest::keyClicks(&name, u"Production"_s);
    const QSignalSpy chosen(&dialog, &ConnectionDialog::connectChosen);
    QTest::keyClick(&name, Qt::Key_Return);
    QCOMPARE(dialog.result(), static_cast<int>(QDialog::Accepted));
    QCOMPARE(dialog.connections(), QList<Connection>{production});
    QCOMPARE(chosen.size(), 1);
    QCOMPARE(chosen.first().first().value<Connection>(), production);
}

void ConnectionsTest::dialogEditsConnections()
{
    ConnectionDialog dialog({production, local});
    dialog.show();
    auto &list = child<QListWidget>(dialog, "connections");
    list.setCurrentRow(1);
    QCOMPARE(child<QLineEdit>(dialog, "addresses").text(), u"127.0.0.1:6553"_s);
    type(child<QLineEdit>(dialog, "name"), u"Here"_s);
    QCOMPARE(list.item(1)->text(), u"Here"_s);
    const QSignalSpy chosen(&dialog, &ConnectionDialog::connectChosen);
    QTest::mouseClick(&child<QPushButton>(dialog, "save"), Qt::LeftButton);
    QCOMPARE(dialog.connections(), (QList<Connection>{production, {u"Here"_s, local.addresses}}));
    QVERIFY(chosen.isEmpty());
}

void ConnectionsTest::dialogRemovesConnectionsWhenSaved()
{
    {
        ConnectionDialog dialog({production, local});
        dialog.show();
        child<QPushButton>(dialog, "remove").click();
        QTest::keyClick(&dialog, Qt::Key_Escape);
        QCOMPARE(dialog.result(), static_cast<int>(QDialog::Rejected));
    }
    ConnectionDialog dialog({production, local});
    dialog.show();
    child<QPushButton>(dialog, "remove").click();
    QCOMPARE(child<QLineEdit>(dialog, "addresses").text(), u"127.0.0.1:6553"_s);
    child<QPushButton>(dialog, "save").click();
    QCOMPARE(dialog.connections(), QList<Connection>{local});
}

void ConnectionsTest::dialogShowsInvalidAddresses()
{
    ConnectionDialog dialog({production});
    dialog.show();
    type(child<QLineEdit>(dialog, "addresses"), u"what?"_s);
    QVERIFY(child<QLabel>(dialog, "problem").isVisible());
    QVERIFY(!child<QPushButton>(dialog, "connect").isEnabled());
    QVERIFY(!child<QPushButton>(dialog, "save").isEnabled());
}

void ConnectionsTest::dialogMarksConnections()
{
    ConnectionDialog dialog({production, local});
    dialog.show();
    auto &colour = child<QComboBox>(dialog, "colour");
    QTest::keyClicks(&colour, u"Red"_s);
    QTest::mouseClick(&child<QCheckBox>(dialog, "readOnly"), Qt::LeftButton, {}, QPoint(8, 8));
    child<QListWidget>(dialog, "connections").setCurrentRow(1);
    QCOMPARE(colour.currentIndex(), 0);
    QVERIFY(!child<QCheckBox>(dialog, "readOnly").isChecked());
    child<QPushButton>(dialog, "save").click();
    QCOMPARE(dialog.connections().first().colour, Connection::Colour::Red);
    QVERIFY(dialog.connections().first().isReadOnly);
    QCOMPARE(dialog.connections().last(), local);
}

void ConnectionsTest::otherAddressesDropTheMembers()
{
    ConnectionDialog dialog({{.addresses = {u"a:1"_s}, .members = {u"b:1"_s}}});
    type(child<QLineEdit>(dialog, "addresses"), u"https://a:1"_s);
    child<QPushButton>(dialog, "save").click();
    QCOMPARE(dialog.connections(), (QList<Connection>{{.addresses = {u"https://a:1"_s}}}));
}

void ConnectionsTest::connectingKeepsOtherConnections()
{
    ConnectionDialog dialog({production, local});
    auto &list = child<QListWidget>(dialog, "connections");
    type(child<QLineEdit>(dialog, "addresses"), u"10.0.0."_s);
    list.setCurrentRow(1);
    child<QPushButton>(dialog, "connect").click();
    QCOMPARE(dialog.connections(), (QList<Connection>{production, local}));
}

void ConnectionsTest::bandsAreReadable()
{
    using Colour = Connection::Colour;
    for (const Colour colour : {Colour::Red, Colour::Orange, Colour::Green, Colour::Blue})
        QVERIFY2(contrast(backgroundOf(colour), Qt::white) >= 4.5, qPrintable(backgroundOf(colour).name()));
    QVERIFY(!ConnectionBand::isNeeded({.title = u"Staging"_s}));
    ConnectionBand band;
    band.setState({.title = u"Production"_s, .colour = Colour::Red, .isReadOnly = true});
    QVERIFY2(band.accessibleName().startsWith(u"Production – Read-only"_s), qPrintable(band.accessibleName()));
}

void ConnectionsTest::enterPressesTheChip()
{
    ConnectionChip chip;
    const QSignalSpy clicked(&chip, &ConnectionChip::clicked);
    QTest::keyClick(&chip, Qt::Key_Return);
    QTest::keyClick(&chip, Qt::Key_Space);
    QCOMPARE(clicked.size(), 2);
}

void ConnectionsTest::chipShowsTheState_data()
{
    QTest::addColumn<ShownConnection>("state");
    QTest::addColumn<QString>("says");

    using Phase = ShownConnection::Phase;
    QTest::newRow("none") << ShownConnection{} << u"Not connected"_s;
    QTest::newRow("connecting") << ShownConnection{Phase::Connecting, u"P"_s, u"a:1"_s} << u"Connecting…"_s;
    QTest::newRow("connected") << ShownConnection{Phase::Connected, u"P"_s, u"a:1"_s} << u"Node: a:1"_s;
    QTest::newRow("offline") << ShownConnection{Phase::Offline, u"P"_s, u"a:1"_s, u"Refused."_s} << u"Refused."_s;
}

void ConnectionsTest::chipShowsTheState()
{
    QFETCH(ShownConnection, state);
    QFETCH(QString, says);
    ConnectionChip chip;
    chip.setState(state);
    QVERIFY2(chip.toolTip().contains(says), qPrintable(chip.toolTip()));
    QVERIFY2(chip.accessibleName().contains(says), qPrintable(chip.accessibleName()));
}

QTEST_MAIN(ConnectionsTest)

} // namespace tst_shellconnections

#include "tst_shellconnections.moc"
