// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/duration.h"

#include <QTest>

namespace tst_duration
{

using namespace nesoi;
using namespace std::chrono_literals;

class DurationTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachUnitIsKnown()
    {
        QVERIFY(parseDuration("500ms") == 500ms);
        QVERIFY(parseDuration("90s") == 90s);
        QVERIFY(parseDuration("5m") == 5min);
        QVERIFY(parseDuration("2h") == 2h);
        QVERIFY(parseDuration("1d") == 24h);
        QVERIFY(parseDuration("0s") == 0s);
    }

    void partsAreAdded()
    {
        QVERIFY(parseDuration("1h30m") == 90min);
        QVERIFY(parseDuration("1d2h3m4s5ms") == 26h + 3min + 4s + 5ms);
    }

    void fractionsAreRoundedToMilliseconds()
    {
        QVERIFY(parseDuration("1.5h") == 90min);
        QVERIFY(parseDuration("1.001s") == 1001ms);
        QVERIFY(parseDuration("0.0004s") == 0ms);
    }

    void otherTextsAreRefused()
    {
        for (const char *text : {"", "90", "s", ".s", "1h30", "30m1h", "1m1m", "1M", "1w", "-1s", "+1s", " 1s", "1 s",
                                 "1s ", "1e3s", "1.2.3s", "infs", "5min", "9223372036854775807d"})
            QVERIFY2(!parseDuration(text), text);
        QVERIFY(!parseDuration(std::string(400, '9') + 's'));
    }

    void theLargestUnitThatFitsIsPrinted()
    {
        QVERIFY(formatDuration(0s) == "0s");
        QVERIFY(formatDuration(100ms) == "100ms");
        QVERIFY(formatDuration(90s) == "90s");
        QVERIFY(formatDuration(48h) == "2d");
    }
};

QTEST_GUILESS_MAIN(DurationTest)

} // namespace tst_duration

#include "tst_duration.moc"
