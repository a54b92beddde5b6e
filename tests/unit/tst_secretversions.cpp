// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rolloutnode.h"
#include "secrets/pins.h"
#include "secrets/secretversion.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <numeric>

namespace tst_secretversions
{

using namespace nesoi;
using namespace nesoi::rollout_test;

namespace
{

/// Returns one key for each letter.
SecretKeys keysOf(const QByteArray &letters)
{
    QByteArray file;
    for (const char letter : letters)
        file += QByteArray(32, letter).toBase64() + '\n';
    return SecretKeys(*ClusterKeys::parse(file));
}

RecordPointer putSecret(Node &node, const QByteArray &value, quint64 id = 1)
{
    const auto document = newSecretVersion(node.store, keysOf("a"), pathOf("/secrets/db"), value, id, node.now());
    return node.write({.document = *document, .client = "alice"}).record;
}

/// Returns the value, or the type of the Problem.
QByteArray opened(const SecretKeys &keys, const RecordPointer &record)
{
    const auto value = decryptSecret(keys, record);
    return value ? *value : value.error().type;
}

RecordPointer recordAt(const QByteArray &path, QByteArrayView text)
{
    return RecordPointer(Record::create(pathOf(path), {1}, {1}, Record::Kind::Value, text));
}

} // namespace

class TestSecretVersions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyItsKeyOpensAValue();
    void aCiphertextOpensOnlyAtItsOwnPath();
    void aDamagedCiphertextIsUnreadable();
    void aNewVersionIsTheLatestWhateverTheClockSays();
    void theLatestVersionIsAlwaysTheFirstOfTheList();
    void aReencryptionChangesOnlyTheKey();
    void aDestructionWinsInEveryOrder();
    void findsReferences_data();
    void findsReferences();
    void onlyTheTopLevelMemberHoldsPins();
};

void TestSecretVersions::onlyItsKeyOpensAValue()
{
    Node node;
    const RecordPointer record = putSecret(node, "hunter2");
    QCOMPARE(opened(keysOf("a"), record), "hunter2");
    QCOMPARE(opened(keysOf("ba"), record), "hunter2");
    QCOMPARE(opened(keysOf("b"), record), "no-secrets-key");
    QCOMPARE(opened(SecretKeys(), record), "no-secrets-key");
    QVERIFY(!record->shownBody().contains("ciphertext"));
    QVERIFY(keysOf("a").encrypt("hunter2", "here") != keysOf("a").encrypt("hunter2", "here"));
}

void TestSecretVersions::aCiphertextOpensOnlyAtItsOwnPath()
{
    Node node;
    const RecordPointer record = putSecret(node, "hunter2");
    QCOMPARE(opened(keysOf("a"), recordAt("/secrets/db/0000000000000001", record->body())), "hunter2");
    for (const char *path : {"/secrets/db/0000000000000002", "/secrets/dc/0000000000000001"})
        QCOMPARE(opened(keysOf("a"), recordAt(path, record->body())), "secret-unreadable");
}

void TestSecretVersions::aDamagedCiphertextIsUnreadable()
{
    const SecretKeys keys = keysOf("a");
    const QByteArray encrypted = keys.encrypt("hunter2", "here");
    QCOMPARE(keys.decrypt(keys.ids().first(), encrypted, "here").value_or(""), "hunter2");
    for (qsizetype at = 0; at < encrypted.size(); ++at) {
        QByteArray changed = encrypted;
        changed[at] = char(changed.at(at) ^ 1);
        QVERIFY(!keys.decrypt(keys.ids().first(), changed, "here"));
        QVERIFY(!keys.decrypt(keys.ids().first(), encrypted.first(at), "here"));
    }
    QVERIFY(!decryptSecret(keys, recordAt("/secrets/db/0000000000000001", "{}\n")));
}

void TestSecretVersions::aNewVersionIsTheLatestWhateverTheClockSays()
{
    Node ahead(2);
    ahead.skew = 3600 * second;
    Node node;
    node.receive(putSecret(ahead, "one", 9));
    putSecret(node, "two", 5);
    QCOMPARE(latestSecretVersion(node.store, "db"), "0000000000000005");
}

void TestSecretVersions::theLatestVersionIsAlwaysTheFirstOfTheList()
{
    constexpr std::array names{"d", "db", "db-2"};
    QRandomGenerator random(1);
    Store store;
    for (quint64 time = 1; time < 1000; ++time) {
        const ResourcePath path = pathOf("/secrets/" + QByteArray(names.at(random.bounded(3U))) + "/000000000000000"
                                         + QByteArray::number(random.bounded(4)));
        const QByteArray text = "{\n  \"created_at\": \"" + QByteArray::number(random.bounded(3)) + "\"\n}\n";
        const bool isLive = random.bounded(2) == 0;
        const RecordPointer record(Record::create(
            path, {time}, {1}, isLive ? Record::Kind::Value : Record::Kind::Tombstone, isLive ? text : QByteArray()));
        store.apply(record);
        if (random.bounded(5) == 0)
            store.drop(std::array{record});
        for (const char *name : names) {
            const std::vector<SecretVersion> versions = secretVersionsOf(store, name);
            QVERIFY(store.latestVersionOf(name) == (versions.empty() ? RecordPointer() : versions.front().record));
        }
    }
}

void TestSecretVersions::aReencryptionChangesOnlyTheKey()
{
    Node node;
    const RecordPointer old = putSecret(node, "one", 1);
    putSecret(node, "two", 2);
    node.receive(*reencryptSecret(keysOf("ba"), old, {7}));
    const RecordPointer now = node.store.find(old->path());
    QCOMPARE(opened(keysOf("b"), now), "one");
    QCOMPARE(SecretVersion::of(now).createdAt, SecretVersion::of(old).createdAt);
    QCOMPARE(now->client().toByteArray(), "alice");
    QCOMPARE(latestSecretVersion(node.store, "db"), "0000000000000002");
    QCOMPARE(reencryptSecret(keysOf("b"), old, {7}).error().type, "no-secrets-key");
}

void TestSecretVersions::aDestructionWinsInEveryOrder()
{
    Node writer;
    std::vector<RecordPointer> records{putSecret(writer, "hunter2")};
    for (const char *keys : {"ba", "cb", "ac"})
        records.push_back(*reencryptSecret(keysOf(keys), records.back(), {~quint64()}));

    Node destroyer(2); // It has seen no re-encryption, and its clock is behind.
    destroyer.skew = -3600 * second;
    destroyer.receive(records.front());
    const Document deletion = destroySecret(*records.front(), destroyer.now());
    records.push_back(destroyer.write({.operation = WriteRequest::Operation::Delete, .document = deletion}).record);

    std::vector<size_t> order(records.size());
    std::iota(order.begin(), order.end(), 0);
    for (bool hasNext = true; hasNext; hasNext = std::ranges::next_permutation(order).found) {
        Node node(3);
        for (const size_t index : order)
            node.receive(records[index]);
        const auto found = findSecretVersion(node.store, "db", "0000000000000001");
        QVERIFY(!found);
        QCOMPARE(found.error().type, "secret-destroyed");
    }
}

void TestSecretVersions::findsReferences_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("marked"); // Each reference is replaced with its name in brackets.
    const auto row = [](const char *name, const QByteArray &text, const QByteArray &marked = {}) {
        QTest::newRow(name) << text << (marked.isNull() ? text : marked);
    };
    row("in a URL", "pg://shop:nesoi-secret(prod-db.1)@db", "pg://shop:[prod-db.1]@db");
    row("side by side", "nesoi-secret(a)nesoi-secret(b))", "[a][b])");
    row("nested", "nesoi-secret(nesoi-secret(a))", "nesoi-secret([a])");
    row("no name", "nesoi-secret() nesoi-secret(..) nesoi-secret( a) nesoi-secret(a/b)");
    row("too long", "nesoi-secret(" + QByteArray(129, 'a') + ')');
    row("not closed", "nesoi-secret(a");
    row("another case", "Nesoi-Secret(a)");
}

void TestSecretVersions::findsReferences()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QByteArray, marked);
    QByteArray result;
    size_t end = 0;
    for (const SecretReference &reference : findSecretReferences(asStd(text))) {
        result += toByteArray(asStd(text).substr(end, reference.begin - end)) + '[' + toByteArray(reference.key) + ']';
        end = reference.end;
    }
    QCOMPARE(result + text.sliced(qsizetype(end)), marked);
}

void TestSecretVersions::onlyTheTopLevelMemberHoldsPins()
{
    const QByteArray pins = "'nesoi_secrets': {'a': {'b': 1}, 'db': '0000000000000001', 'c': 'latest', 'd': 1}";
    QVERIFY(secretPinsIn(application("1", ", " + pins).text) == (SecretPins{{"db", "0000000000000001"}}));
    QVERIFY(secretPinsIn(application('{' + pins + '}', ", 'other': {" + pins + '}').text).empty());
    QVERIFY(secretPinsIn(application("1", ", 'nesoi_secrets': ['0000000000000001']").text).empty());
}

QTEST_APPLESS_MAIN(TestSecretVersions)

} // namespace tst_secretversions

#include "tst_secretversions.moc"
