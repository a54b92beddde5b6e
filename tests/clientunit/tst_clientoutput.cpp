// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "common/text/encoding.h"

#include <QTest>

#include <string>

namespace tst_clientoutput
{

using namespace nesoi;
using namespace nesoi::client;

namespace
{

std::string lineWith(char32_t character)
{
    return toUtf8(std::u32string{U'a', character, U'b'});
}

} // namespace

class ClientOutputTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void controlCharactersAreNotPrintable()
    {
        for (const char32_t character : {0x00U, 0x09U, 0x0aU, 0x1bU, 0x7fU, 0x80U, 0x9fU}) {
            QCOMPARE(printable(lineWith(character)), "a?b");
            QVERIFY(hasControlCharacter(lineWith(character)));
        }
    }

    void charactersThatChangeTheDirectionAreEscaped()
    {
        for (const char32_t character : {0x061cU, 0x200eU, 0x200fU, 0x2028U, 0x2029U, 0x202aU, 0x202bU, 0x202cU,
                                         0x202dU, 0x202eU, 0x2066U, 0x2067U, 0x2068U, 0x2069U}) {
            QCOMPARE(printable(lineWith(character)), QString::asprintf("a\\u%04xb", unsigned(character)).toStdString());
            QVERIFY(!hasControlCharacter(lineWith(character)));
        }
    }

    void lettersOfAllScriptsAndJoinersArePrintable()
    {
        for (const char32_t character : {0x20U, 0xa0U, 0x05d0U, 0x0627U, 0x200dU, 0x202fU, 0x206aU, 0x1f600U})
            QCOMPARE(printable(lineWith(character)), lineWith(character));
    }

    void characterThatIsCutOffStaysAndHidesNoControlCharacter()
    {
        QCOMPARE(printable("a\xe2\x80"), "a\xe2\x80");
        QCOMPARE(printable("\xe2\x80\x1b"), "\xe2\x80?");
    }
};

QTEST_APPLESS_MAIN(ClientOutputTest)

} // namespace tst_clientoutput

#include "tst_clientoutput.moc"
