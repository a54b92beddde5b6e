// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/chunkedset.h"

#include <QRandomGenerator>
#include <QTest>

#include <set>
#include <vector>

namespace tst_chunkedset
{

using namespace nesoi;

class TestChunkedSet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void itAgreesWithASetWhileItGrowsAndShrinks()
    {
        constexpr int range = 2000;
        QRandomGenerator random(1);
        ChunkedSet<int> set;
        std::set<int> expected;
        const auto lowerBound = [&](int value) { return set.partitionPoint([value](int one) { return one < value; }); };
        for (int step = 0; step < 40'000; ++step) {
            const int value = random.bounded(range);
            const bool grows = step % 20'000 < 3000;
            if (grows && expected.insert(value).second)
                set.insert(value);
            else if (!grows && expected.erase(value) > 0)
                set.erase(value);
            QCOMPARE(set.size(), expected.size());
            if (step % 100 != 0)
                continue;
            const int end = value + random.bounded(range);
            const ChunkedSet<int>::Slice slice(lowerBound(value), lowerBound(end));
            std::vector<int> sliced;
            sliced.reserve(slice.size());
            for (size_t i = 0; i < slice.size(); ++i)
                sliced.push_back(slice[i]);
            QCOMPARE(sliced, std::vector(expected.lower_bound(value), expected.lower_bound(end)));
            auto next = expected.begin();
            for (const int one : set)
                QCOMPARE(one, *next++);
        }
    }
};

QTEST_APPLESS_MAIN(TestChunkedSet)

} // namespace tst_chunkedset

#include "tst_chunkedset.moc"
