// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long cores=1

#include "model/sequence.h"

#include <QTest>

namespace tst_manysequences
{

class ManySequencesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void randomEventsBreakNoPromise() { QCOMPARE(nesoi::client::model::runSequences(100'000).c_str(), ""); }
};

QTEST_APPLESS_MAIN(ManySequencesTest)

} // namespace tst_manysequences

#include "tst_manysequences.moc"
