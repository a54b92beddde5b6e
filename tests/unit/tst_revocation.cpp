// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "resource/token.h"
#include "store/batch.h"
#include "store/revocation.h"
#include "store/rotation.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <numeric>
#include <utility>
#include <vector>

namespace tst_revocation
{

using namespace nesoi;

namespace
{

using Records = std::vector<RecordPointer>;

ResourcePath tokenPath()
{
    return *ResourcePath::parse("/tokens/t");
}

Document documentWith(const QByteArray &secret)
{
    return *parseDocument(tokenPath(), R"({"name": "t", "allow": {}})", {}, {.newSecret = secret});
}

/// secret: empty for a deletion.
RecordPointer version(quint64 time, const QByteArray &secret, quint64 replaces = 0)
{
    return RecordPointer(
        Record::create(tokenPath(), {time}, {time}, secret.isEmpty() ? Record::Kind::Tombstone : Record::Kind::Value,
                       secret.isEmpty() ? QByteArray() : documentWith(secret).text, {}, {}, {replaces}));
}

/// Returns a version that continues a rotation from the secret "old" to "new" at the time 20.
RecordPointer rotated(quint64 time, quint64 replaces)
{
    const PreviousSecret old{hashOf("old").toHex(), std::numeric_limits<qint64>::max(), {{{20}, {20}}}};
    return RecordPointer(Record::create(tokenPath(), {time}, {time}, Record::Kind::Value, documentWith("new").text, {},
                                        {}, {replaces}, printPreviousSecrets({old}, {{time}, {time}})));
}

/// Returns a rotation from "new" to "newest" that follows rotated(20, 10).
RecordPointer rotatedAgain(quint64 time)
{
    const auto previous = previousSecretsAfterRotation(*rotated(20, 10), {time}, 1'000'000);
    return RecordPointer(Record::create(tokenPath(), {time}, {time}, Record::Kind::Value, documentWith("newest").text,
                                        {}, {}, {20}, printPreviousSecrets(previous, {{time}, {time}})));
}

/// Returns the revocation that a node derives from rotated(20, 10) if it does not know of the overlap.
RecordPointer disregardedRevocation()
{
    return revocationOf(*version(10, "old"), *rotated(20, 10));
}

RecordPointer inFormat2(const RecordPointer &record)
{
    return RecordPointer(Record::create(record->path(), record->time, record->author, record->kind, record->body(), {},
                                        record->client(), record->replaces));
}

/// A Store that is written like that of a node.
struct Node {
    /// Returns the derived records.
    Records merge(const Records &records)
    {
        Batch batch = begin();
        for (const RecordPointer &record : records)
            batch.add(record);
        commit(batch);
        return batch.derived();
    }
    WriteOutcome write(WriteRequest request)
    {
        Batch batch = begin();
        WriteOutcome outcome = batch.decide(request);
        commit(batch);
        return outcome;
    }
    [[nodiscard]] bool accepts(const QByteArray &secret) const
    {
        const RecordPointer token = store.find(tokenPath());
        if (!token || isRevokedToken(token->body()))
            return false;
        return parseToken(token->body())->hash == hashOf(secret)
            || std::ranges::count(unrevokedPreviousSecrets(store, *token), hashOf(secret).toHex(),
                                  &PreviousSecret::hash)
            > 0;
    }

    Batch begin()
    {
        return Batch({.store = store,
                      .clock = clock,
                      .now = 1,
                      .author = author,
                      .maxStorage = maxStorage,
                      .acceptsTokens = true});
    }
    void commit(Batch &batch)
    {
        batch.addRevocations();
        for (Record *record : batch.records())
            store.apply(rows.emplace_back(record));
    }

    Store store;
    Records rows; ///< All that it has stored, in order.
    NodeId author{7};
    HybridClock clock;
    qint64 maxStorage = std::numeric_limits<qint64>::max();
};

/// Returns in how many orders of arrival the secret is valid in the end, one by one or in one batch.
int ordersThatAccept(const Records &versions, const QByteArray &secret)
{
    int count = 0;
    std::vector<size_t> order(versions.size());
    std::iota(order.begin(), order.end(), 0);
    for (bool hasNext = true; hasNext; hasNext = std::ranges::next_permutation(order).found) {
        Node oneByOne;
        Records all;
        for (const size_t index : order)
            oneByOne.merge({all.emplace_back(versions[index])});
        Node atOnce;
        atOnce.merge(all);
        count += int(oneByOne.accepts(secret) || atOnce.accepts(secret));
    }
    return count;
}

bool acceptsAfter(const Records &arrivals, const QByteArray &secret)
{
    Node node;
    for (const RecordPointer &record : arrivals)
        node.merge({record});
    return node.accepts(secret);
}

/// Nodes that write one token, and receive each other's records late, twice, without their fields or never.
class RandomCluster
{
public:
    explicit RandomCluster(quint32 seed)
        : m_random(seed)
    {
        for (size_t i = 0; i < m_nodes.size(); ++i)
            m_nodes[i].author = {100 * (i + 1)};
    }

    /// Lets one node write or receive. Returns false if it then accepts a secret that has ended on it before.
    bool step()
    {
        Node &node = anyNode();
        if (m_random.bounded(3) == 0)
            write(node);
        else
            receive(node);
        const RecordPointer token = node.store.find(tokenPath());
        if (!token || isRevokedToken(token->body()))
            return true;
        return !hasEnded(node, secretHashIn(token->body()), Hold::Own)
            && std::ranges::none_of(unrevokedPreviousSecrets(node.store, *token), [&](const PreviousSecret &secret) {
                   return hasEnded(node, secret.hash, Hold::Previous);
               });
    }

private:
    enum class Hold : quint8 { None, Previous, Own };

    static Hold holdOf(const Record &token, QByteArrayView hash)
    {
        if (secretHashIn(token.body()) == hash)
            return Hold::Own;
        const auto count = std::ranges::count(previousSecretsOf(token), hash.toByteArray(), &PreviousSecret::hash);
        return count > 0 ? Hold::Previous : Hold::None;
    }

    Node &anyNode() { return m_nodes[m_random.generate() % m_nodes.size()]; }

    void write(Node &node)
    {
        WriteRequest request{.document = documentWith(QByteArray::number(m_random.generate64()))};
        const RecordPointer token = node.store.find(tokenPath());
        const int choice = m_random.bounded(8);
        if (choice == 0)
            request = {.operation = WriteRequest::Operation::Delete, .document = {tokenPath(), {}}};
        else if (choice < 6 && token && previousSecretsOf(*token).size() < maxPreviousSecrets)
            request.overlap = choice == 1 ? 0 : 1'000'000;
        if (const RecordPointer record = node.write(request).record)
            m_writes[record->version()] = record;
    }

    void receive(Node &node)
    {
        Records batch;
        for (int count = m_random.bounded(1, 5); count > 0; --count) {
            if (const Records &rows = anyNode().rows; !rows.empty()) {
                const RecordPointer &row
                    = rows[rows.size() - 1 - m_random.generate() % std::min<size_t>(rows.size(), 4)];
                batch.push_back(m_random.bounded(4) == 0 ? inFormat2(row) : row);
            }
        }
        node.merge(batch);
    }

    /// Returns whether the node has stored the secret, and then a write of a client that has less than this hold of it.
    /// An overlap that the node does not know of only ends together with the newer secrets.
    [[nodiscard]] bool hasEnded(const Node &node, QByteArrayView hash, Hold present) const
    {
        bool wasValid = false;
        QByteArrayList newerSecrets;
        for (const RecordPointer &row : node.rows) {
            const auto written = m_writes.find(row->version());
            if (row->pathKind() != ResourceKind::Token || written == m_writes.end())
                continue;
            const auto isKept = [&](const QByteArray &newer) { return holdOf(*written->second, newer) != Hold::None; };
            const bool isPause = present == Hold::Previous && std::ranges::any_of(newerSecrets, isKept);
            if (holdOf(*row, hash) != Hold::None) {
                wasValid = true;
                newerSecrets.clear();
            } else if (!row->isTombstone()) {
                newerSecrets.append(secretHashIn(row->body()).toByteArray());
            }
            if (wasValid && !isPause && holdOf(*written->second, hash) < present)
                return true;
        }
        return false;
    }

    QRandomGenerator m_random;
    std::array<Node, 3> m_nodes;
    std::map<RecordVersion, RecordPointer> m_writes;
};

} // namespace

class TestRevocation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anEditDoesNotUndoADeletionInAnyOrder()
    {
        QCOMPARE(ordersThatAccept({version(10, "old"), version(20, {}, 10), version(30, "old", 10)}, "old"), 0);
        QCOMPARE(ordersThatAccept({version(20, {}, 10), version(30, "old", 10)}, "old"), 0);
    }

    void aLateDeletionRevokesASecretThatWasEditedTwice()
    {
        Node node;
        for (const RecordPointer &each : {version(10, "old"), version(30, "old", 10), version(40, "old", 30)})
            QVERIFY(node.merge({each}).empty());
        node.merge({version(20, {}, 10)});
        QVERIFY(!node.accepts("old"));
    }

    void aRotationRevokesTheOldSecretEvenIfItsDeletionIsNeverSeen()
    {
        Node node;
        node.merge({version(10, "old")});
        node.merge({version(21, "new", 20)});
        QVERIFY(node.accepts("new"));
        node.merge({version(30, "old", 10)});
        QVERIFY(!node.accepts("old"));
    }

    void bothSecretsOfAnOverlapAreValidInAnyOrder()
    {
        const Records versions{version(10, "old"), rotated(20, 10), rotated(30, 20)};
        QCOMPARE(ordersThatAccept(versions, "old"), 6);
        QCOMPARE(ordersThatAccept(versions, "new"), 6);
    }

    void aLateEditDoesNotMakeAPreviousSecretPermanent()
    {
        QCOMPARE(ordersThatAccept({version(10, "old"), rotated(20, 10), version(30, "old", 10)}, "old"), 0);
    }

    void anOverlapDoesNotBringADeletedSecretBack()
    {
        QCOMPARE(ordersThatAccept({version(10, "old"), version(15, {}, 10), rotated(20, 10)}, "old"), 0);
        for (const quint64 deletedAt : {15U, 25U}) { // The other side has not seen the edit at 12.
            Node node;
            for (const RecordPointer &each : {version(12, "old", 10), version(deletedAt, {}, 12), rotated(30, 20)})
                node.merge({each});
            QVERIFY(!node.accepts("old"));
        }
    }

    void theRevocationThatAnOldNodeDerivesDoesNotEndAnOverlap()
    {
        for (const RecordPointer &seen : {rotated(20, 10), rotated(30, 20)}) {
            Node node;
            for (const RecordPointer &each :
                 {version(10, "old"), revocationOf(*version(10, "old"), *seen), rotated(30, 20)})
                node.merge({each});
            QVERIFY(node.accepts("old") && node.accepts("new"));
        }
    }

    void aDisregardedRevocationDoesNotReplaceThatOfADeletion()
    {
        Node node;
        for (const RecordPointer &each : {version(12, "old", 10), version(15, {}, 12),
                                          revocationOf(*version(10, "old"), *rotated(20, 10)), rotated(20, 10)})
            node.merge({each});
        QVERIFY(!node.accepts("old"));
    }

    void aDisregardedRevocationDoesNotHideTheEndOfAnOverlap()
    {
        QVERIFY(acceptsAfter({rotated(20, 10), disregardedRevocation(), rotatedAgain(40)}, "old"));
        for (const RecordPointer &end : {version(30, {}, 25), version(30, "other", 20), version(30, "old", 10)})
            QVERIFY(!acceptsAfter({rotated(20, 10), disregardedRevocation(), end, rotatedAgain(40)}, "old"));
    }

    void aDisregardedRevocationDoesNotHideADeletionBeforeTheRotation()
    {
        QVERIFY(!acceptsAfter({version(12, "old", 10), disregardedRevocation(), version(15, {}, 12), rotated(20, 10)},
                              "old"));
    }

    void anOutdatedRevocationEndsAnOverlap()
    {
        const RecordPointer outdated = revocationOf(*version(10, "old"), *version(15, {}, 12));
        QCOMPARE(ordersThatAccept({rotated(20, 10), disregardedRevocation(), outdated}, "old"), 0);
    }

    void anOverlapThatANodeDidNotKnowOfEndsWithTheNewSecret()
    {
        const RecordPointer rotation = inFormat2(rotated(20, 10));
        QVERIFY(acceptsAfter({version(10, "old"), rotation, rotatedAgain(40)}, "old"));
        QVERIFY(!acceptsAfter({version(10, "old"), rotation, version(30, "other", 20), rotatedAgain(40)}, "old"));
    }

    void aLateEditThatWinsOnlyWithinABatchEndsBothSecrets()
    {
        Node node;
        node.merge({rotated(20, 10)});
        node.merge({version(30, "old", 10), rotated(40, 20)});
        QVERIFY(!node.accepts("old") && !node.accepts("new"));
    }

    void aCopyWithoutFieldsSaysNothingAgainstTheCompleteVersion()
    {
        QVERIFY(acceptsAfter({rotated(20, 10), disregardedRevocation(), rotated(30, 20), inFormat2(rotated(30, 20))},
                             "old"));
    }

    void anEndedSecretNeverReturnsInRandomOrders()
    {
        for (quint32 seed = 1; seed <= 300; ++seed) {
            RandomCluster cluster(seed);
            for (int step = 0; step < 60; ++step)
                QVERIFY2(cluster.step(), qPrintable(QString::number(seed)));
        }
    }

    void anEditKeepsAnOverlapAndARotationWithoutOneEndsIt()
    {
        Node node;
        node.write({.document = documentWith("first")});
        QCOMPARE(node.write({.document = documentWith("second"), .overlap = 1'000'000}).newSecret, "second");
        node.write({.document = documentWith("third"), .overlap = 1'000'000});
        QCOMPARE(node.write({.document = documentWith("unused")}).newSecret, "");
        QVERIFY(node.accepts("first") && node.accepts("second") && node.accepts("third"));
        node.write({.document = documentWith("last"), .overlap = 0});
        QVERIFY(!node.accepts("first") && !node.accepts("second") && !node.accepts("third") && node.accepts("last"));
        QCOMPARE(node.store.size().revocations, 3);
    }

    void aNewSecretSurvivesOlderVersionsInAnyOrder()
    {
        const Records versions{version(10, "old"), version(20, {}, 10), version(25, {}, 10), version(27, "old", 10),
                               version(30, "new", 20)};
        QCOMPARE(ordersThatAccept(versions, "new"), 120);
    }

    void aLosingEditWithARevokedSecretLeavesTheNewOneValid()
    {
        Node node;
        for (const RecordPointer &each :
             {version(10, "old"), version(20, {}, 10), version(30, "new", 20), version(50, "new", 30)})
            node.merge({each});
        QVERIFY(node.merge({version(40, "old", 10)}).empty());
        QVERIFY(node.accepts("new"));
    }

    void aRevokedTokenLosesAgainstTheVeryNextWrite()
    {
        const RecordPointer created(
            Record::create(tokenPath(), {31}, {1}, Record::Kind::Value, documentWith("new").text));
        QCOMPARE(ordersThatAccept({version(20, {}, 10), version(30, "old", 10), created}, "new"), 6);
    }

    void theLoserOfTwoCreationsNeverReturns()
    {
        QCOMPARE(ordersThatAccept({version(10, "first"), version(20, "second")}, "second"), 2);
        Node node;
        node.merge({version(20, "second")});
        node.merge({version(10, "first")});
        node.merge({version(30, {}, 20)});
        node.merge({version(40, "first", 10)});
        QVERIFY(!node.accepts("first"));
    }

    void aRevocationAloneEndsASecretBeforeOrAfterItsToken()
    {
        const RecordPointer token = version(30, "old", 10);
        QCOMPARE(ordersThatAccept({token, revocationOf(*token, *version(20, {}, 10))}, "old"), 0);
    }

    void anOverwrittenRevocationStillCounts()
    {
        const RecordPointer token = version(30, "old");
        const ResourcePath path = revocationOf(*token, *token)->path();
        const RecordPointer overwritten(Record::create(path, {40}, {1}, Record::Kind::Value, "{}\n"));
        QCOMPARE(ordersThatAccept({token, overwritten}, "old"), 0);
    }

    void nodesDeriveTheSameRecordsOnlyOnce()
    {
        const Records versions{version(10, "old"), version(20, {}, 10), version(30, "old", 10)};
        Node first;
        Node second;
        for (size_t i = 0; i < versions.size(); ++i) {
            first.merge({versions[i]});
            second.merge({versions[versions.size() - 1 - i]});
        }
        QVERIFY(first.store.fingerprint(0) == second.store.fingerprint(0));
        QVERIFY(first.merge(versions).empty());
    }

    void aRevokedTokenSaysSoAndGetsANewSecretFromAPut()
    {
        Node node;
        node.merge({version(10, "old"), version(20, {}, 10), version(30, "old", 10)});
        const QByteArray shown = node.store.find(tokenPath())->shownBody();
        QCOMPARE(topLevelMember(shown, "revoked").toByteArray(), "true");
        QVERIFY(parseToken(shown)->isRevoked);

        const WriteOutcome outcome
            = node.write({.document = *parseDocument(tokenPath(), shown, {}, {.newSecret = "new"})});
        QCOMPARE(outcome.newSecret, "new");
        QVERIFY(!outcome.created && node.accepts("new"));
        QVERIFY(!outcome.record->shownBody().contains("revoked"));
        QVERIFY(node.write({.document = documentWith("unused")}).newSecret.isEmpty());
        QVERIFY(node.accepts("new"));
    }

    void aFullStorageDoesNotPreventARevocation()
    {
        Node node;
        const RecordPointer token = node.write({.document = documentWith("old")}).record;
        node.maxStorage = 1;
        QVERIFY(!node.write({.operation = WriteRequest::Operation::Delete, .document = {tokenPath(), {}}}).problem);
        QVERIFY(isSecretRevoked(node.store, *token));
        QCOMPARE(node.store.size().tombstones, 1);
        QCOMPARE(node.store.size().revocations, 1);
    }

    void onlyTokensWithASecretHaveARevocation()
    {
        const RecordPointer deletion = version(20, {}, 10);
        QVERIFY(!revocationOf(*deletion, *deletion));
        for (const auto &[path, body] : {std::pair<QByteArray, QByteArray>("/app/t", documentWith("old").text),
                                         {"/tokens/anonymous", "{\n  \"allow\": {}\n}\n"},
                                         {"/tokens/t", "{\n  \"_sha256\": \"" + QByteArray(64, '/') + "\"\n}\n"},
                                         {"/tokens/t", "{\n  \"_sha256\": \""}}) {
            const RecordPointer record(Record::create(*ResourcePath::parse(path), {1}, {1}, Record::Kind::Value, body));
            QVERIFY2(!revocationOf(*record, *deletion), body);
        }
    }

    void aRevocationReachesOldMembersAndStaysButClientsCannotNameIt()
    {
        const RecordPointer revocation = revocationOf(*version(10, "old"), *version(20, {}, 10));
        const ResourcePath path = revocation->path();
        QCOMPARE(path.text(), "/tokens/_revoked." + hashOf("old").toHex());
        QVERIFY(carries(WireFormat::V2, *revocation));
        QCOMPARE(TombstoneGrace().oldFrom(*revocation), TombstoneGrace().oldFrom(*version(20, {})));
        QVERIFY(!Store().apply(revocation).isVisible());
        QCOMPARE(ResourcePath::fromRecordText(path.text())->kind(), ResourceKind::Revocation);
        QVERIFY(!ResourcePath::fromKnownRecordText(path.text()));
        QCOMPARE(ResourcePath::parse(path.text() + '/').error().type, "bad-name");
        QCOMPARE(ResourcePath::tokens().member(path.name()).error().type, "bad-name");
        QCOMPARE(ResourcePath::parse("/tokens/_revoked.old")->kind(), ResourceKind::Token);
    }
};

QTEST_APPLESS_MAIN(TestRevocation)

} // namespace tst_revocation

#include "tst_revocation.moc"
