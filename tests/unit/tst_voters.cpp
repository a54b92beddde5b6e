// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/voters.h"
#include "gossip/wirecodec.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <array>

namespace tst_voters
{

using namespace nesoi;

namespace
{

constexpr quint32 nodeCount = 6;
constexpr quint32 allNodes = (1U << nodeCount) - 1;

std::vector<NodeId> idsOf(quint32 bits)
{
    std::vector<NodeId> ids;
    for (quint64 id = 1; bits != 0; ++id, bits >>= 1) {
        if ((bits & 1) != 0)
            ids.push_back({id});
    }
    return ids;
}

Voters firstThree()
{
    return Voters().proposing(idsOf(0b111), 1).completed();
}

/// Nodes that change the voters without any order, and whose notes may arrive at any later time.
struct Nodes {
    Nodes() { held.fill({firstThree()}); }

    void step(QRandomGenerator &random, bool needsConfirmations)
    {
        std::vector<Voters> &own = held.at(random.bounded(nodeCount));
        const std::vector<Voters> &other = held.at(random.bounded(nodeCount));
        Voters next = own.back().merge(other.at(random.bounded(quint32(other.size()))));
        if (!next.isChanging() && changes + 1 < Voters::maxLists && random.bounded(8) == 0) {
            next = next.proposing(idsOf(1 + random.bounded(allNodes)), random.bounded(5U));
            ++changes;
        } else if (!needsConfirmations || next.haveMajorityIn(holdersOf(next))) {
            next = next.completed();
        }
        if (next != own.back())
            own.push_back(next);
    }
    [[nodiscard]] std::vector<NodeId> holdersOf(const Voters &voters) const
    {
        std::vector<NodeId> ids = idsOf(allNodes);
        std::erase_if(ids, [&](NodeId id) { return std::ranges::count(held.at(id.value - 1), voters) == 0; });
        return ids;
    }
    [[nodiscard]] bool isMajority(quint32 group) const
    {
        Voters known = firstThree();
        for (const NodeId id : idsOf(group))
            known = known.merge(held.at(id.value - 1).back());
        return known.haveMajorityIn(idsOf(group));
    }

    std::array<std::vector<Voters>, nodeCount> held; ///< All that each node has had on disk.
    size_t changes = 0;
};

bool findsTwoMajorities(bool needsConfirmations)
{
    for (quint32 seed = 0; seed < 500; ++seed) {
        QRandomGenerator random(seed);
        Nodes nodes;
        for (int step = 0; step < 200; ++step) {
            nodes.step(random, needsConfirmations);
            const quint32 group = random.bounded(allNodes);
            if (nodes.isMajority(group) && nodes.isMajority(allNodes & ~group))
                return true;
        }
    }
    return false;
}

QByteArray datagramOf(const Voters &voters)
{
    return encode({.header = {.kind = MessageKind::Voters, .sender = {1}, .format = WireFormat::V3},
                   .voters = VotersNote{.voters = voters, .isSaved = true}},
                  0);
}

} // namespace

class VotersTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aChangeNeedsBothMajorities()
    {
        const Voters changing = firstThree().proposing(idsOf(0b111000), 0);
        QVERIFY(!changing.haveMajorityIn(idsOf(0b001111)));
        QVERIFY(!changing.haveMajorityIn(idsOf(0b111001)));
        QVERIFY(changing.haveMajorityIn(idsOf(0b011011)));
        QVERIFY(changing.completed().haveMajorityIn(idsOf(0b011000)));
        QVERIFY(changing.merge(changing.completed()) == changing.completed());
    }

    void oneCommandOnAllNodesIsOneChange()
    {
        Voters merged;
        for (quint64 time = 10; time < 19; ++time)
            merged = merged.merge(firstThree().proposing(idsOf(0b1110), time));
        QVERIFY(merged == firstThree().proposing(idsOf(0b1110), 18));
    }

    void concurrentChangesLeaveOneMajority()
    {
        QVERIFY(!findsTwoMajorities(true));
        QVERIFY(findsTwoMajorities(false));
    }

    void theLargestNoteFitsIntoTheSmallestDatagram()
    {
        Voters voters = Voters().proposing(idsOf(0x1FF), DigestEntry::endOfNumbers / 2).completed();
        for (int shift = 1; shift < 8; ++shift)
            voters = voters.proposing(idsOf(0x1FFU << shift), 0);
        const QByteArray datagram = datagramOf(voters);
        QVERIFY(datagram.size() + 4 * 8 <= 450); // Four numbers of the header can be longer.
        const VotersNote note = decode(datagram, 0)->voters.value_or(VotersNote());
        QVERIFY(note.voters == voters && note.isSaved && !note.wantsReply);
        for (qsizetype size = 0; size < datagram.size(); ++size)
            QVERIFY(!decode(datagram.first(size), 0));
    }

    void invalidListsAreRefused()
    {
        for (const VoterList &list : {VoterList{1, idsOf(0x3FF)}, VoterList{0, idsOf(0b111)},
                                      VoterList{1, {{2}, {2}, {3}}}, VoterList{1, {{0}, {2}, {3}}}})
            QVERIFY(!decode(datagramOf(Voters({list})), 0));
    }
};

QTEST_APPLESS_MAIN(VotersTest)

} // namespace tst_voters

#include "tst_voters.moc"
