// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/document.h"
#include "run/host/registration.h"

#include <QTest>

#include <string>

namespace tst_clientjson
{

using namespace nesoi;
using namespace nesoi::client;

class ClientJsonTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void objectHasItsMembersSortedByKey()
    {
        const ConfigValue object
            = jsonObject({{"z", jsonNumber(-3)}, {"a", jsonArray({"y", "x"})}, {"B", jsonBoolean(false)}});
        QCOMPARE(printCompact(object), R"({"B":false,"a":["y","x"],"z":-3})");
    }

    void bytesThatAreNotUtf8BecomeReplacementCharacters()
    {
        QCOMPARE(jsonString("ä€😀").text, "ä€😀");
        QCOMPARE(jsonString("gr\xfc\xdfz").text, "gr\uFFFD\uFFFDz");
        QCOMPARE(jsonString("\xed\xa0\x80").text, "\uFFFD\uFFFD\uFFFD");
        QCOMPARE(jsonObject({{"\xff", {}}}).children.at(0).key, "\uFFFD");
    }

    void characterThatIsCutOffBecomesOneReplacementCharacter()
    {
        QCOMPARE(jsonString("\xe2\x82z").text, "\uFFFDz");
        QCOMPARE(jsonString("z\xf0\x9f\x98").text, "z\uFFFD");
    }

    void stringMemberIsEmptyForOtherTypes()
    {
        const ConfigValue object = parseResponse(R"({"text": "a", "number": 1})");
        QCOMPARE(stringMember(object, "text"), "a");
        QCOMPARE(stringMember(object, "number"), "");
        QCOMPARE(stringMember(object, "missing"), "");
    }

    void attributeThatIsJsonKeepsItsOrderAndSpelling()
    {
        for (const std::string text : {"true", "null", "-5", "18446744073709551615", "[1.10]", R"({"b":1,"a":2})"})
            QCOMPARE(printCompact(parseAttributeValue(text)), text);
    }

    void attributeMayHaveAByteOrderMarkAndARepeatedKey()
    {
        QCOMPARE(printCompact(parseAttributeValue("\xEF\xBB\xBF[1]")), "[1]");
        QCOMPARE(printCompact(parseAttributeValue("{\"a\":1,\"a\":2}")), "{\"a\":2}");
    }

    void otherAttributesAreText()
    {
        const std::string deep = std::string(200, '[') + std::string(200, ']');
        for (const std::string text : {"eu", "1.10", "1e3", "007", "18446744073709551616", "[12e4567]", deep.c_str()})
            QCOMPARE(printCompact(parseAttributeValue(text)), '"' + text + '"');
    }
};

QTEST_APPLESS_MAIN(ClientJsonTest)

} // namespace tst_clientjson

#include "tst_clientjson.moc"
