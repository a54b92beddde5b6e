// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/clusterkeys.h"

#include <QTest>

namespace tst_clusterkeys
{

using namespace nesoi;
using namespace Qt::StringLiterals;

class TestClusterKeys : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void derivesWithHmacSha256();
    void keepsTheOrderOfTheFile();
    void newKeysAreValidAndDiffer();
    void refusesWhatIsNoKeyFile_data();
    void refusesWhatIsNoKeyFile();
    void errorsContainNoPartOfAKey();
};

namespace
{

constexpr char first[] = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="; // The bytes 0 to 31.
constexpr char second[] = "ICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8="; // 32 to 63.

} // namespace

/// The values come from Python's hmac module.
void TestClusterKeys::derivesWithHmacSha256()
{
    const auto keys = ClusterKeys::parse(first);
    QVERIFY(keys.ok());
    const ClusterKeys::Key &key = keys->all().front();
    QCOMPARE(key.name, 0xaef41322U);
    QCOMPARE(
        QByteArray(reinterpret_cast<const char *>(key.encryption.data()), qsizetype(key.encryption.size())).toHex(),
        "c6bef33a571f37885a6719b7f9d0a7d5b0eb3f874947fa288bd54da96da61838");
    QCOMPARE(key.adminToken, "nesoi_2d02d34fa89a5d745e715cbc89ab9fa46382e20b");
}

void TestClusterKeys::keepsTheOrderOfTheFile()
{
    const auto keys = ClusterKeys::parse(second + QByteArray("\r\n\n") + first);
    QVERIFY(keys.ok());
    QCOMPARE(keys->adminTokens(),
             QByteArrayList(
                 {"nesoi_98c8f7be096e6f5caf4f5a63c9424289b8adceeb", "nesoi_2d02d34fa89a5d745e715cbc89ab9fa46382e20b"}));
    QCOMPARE(keys->find(0xaef41322U), &keys->all().at(1));
    QVERIFY(!keys->find(1));
    QVERIFY(ClusterKeys().adminTokens().isEmpty());
}

void TestClusterKeys::newKeysAreValidAndDiffer()
{
    const auto keys = ClusterKeys::parse(ClusterKeys::newLine() + ClusterKeys::newLine());
    QVERIFY(keys.ok());
    QCOMPARE(keys->all().size(), size_t(2));
    QVERIFY(keys->all().front().encryption != keys->all().back().encryption);
}

void TestClusterKeys::refusesWhatIsNoKeyFile_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("error");
    const QString noKey = u"Line 1 is not a key: a key is 32 bytes in base64."_s;
    QTest::newRow("empty") << QByteArray("\n \n") << u"The file has no key."_s;
    QTest::newRow("no base64") << QByteArray("key") << noKey;
    QTest::newRow("31 bytes") << QByteArray(31, 'a').toBase64() << noKey;
    QTest::newRow("33 bytes") << QByteArray(33, 'a').toBase64() << noKey;
    QTest::newRow("two in a line") << first + QByteArray(" ") + second << noKey;
    QTest::newRow("a faulty second line")
        << first + QByteArray("\nx") << u"Line 2 is not a key: a key is 32 bytes in base64."_s;
    QTest::newRow("too many") << (first + QByteArray("\n")).repeated(9) << u"The file has more than 8 keys."_s;
}

void TestClusterKeys::refusesWhatIsNoKeyFile()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QString, error);
    const auto keys = ClusterKeys::parse(text);
    QVERIFY(!keys.ok());
    QCOMPARE(keys.error(), error);
}

void TestClusterKeys::errorsContainNoPartOfAKey()
{
    const auto keys = ClusterKeys::parse(QByteArray(first).chopped(3));
    QVERIFY(!keys.ok());
    QVERIFY(!keys.error().contains(QLatin1StringView(first, 8)));
}

QTEST_APPLESS_MAIN(TestClusterKeys)

} // namespace tst_clusterkeys

#include "tst_clusterkeys.moc"
