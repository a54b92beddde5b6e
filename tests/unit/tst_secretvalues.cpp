// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/secretvalues.h"

#include <QTest>

namespace tst_secretvalues
{

using namespace nesoi;
using enum ConfigFormat;

namespace
{

/// Returns the file with the value of the secret `a`, or the refusal. In the text, @ stands for its reference.
QByteArray resolved(ConfigFormat format, QByteArray text, const std::string &value, Encoding encoding = Encoding::Utf8)
{
    const ConfigFile file{format, encoding, text.replace("@", "nesoi-secret(a)").toStdString()};
    const auto result = withSecretValues(file, {{"a", value}, {"b", "other"}});
    return QByteArray::fromStdString(result ? result->bytes() : result.error().detail);
}

bool isRefusal(const QByteArray &result, const char *cause)
{
    return result.startsWith("The secret a cannot be written into the file. ") && result.contains(cause)
        && !result.contains("hunter");
}

} // namespace

class SecretValuesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aValueGetsTheQuotesOfItsPlace()
    {
        QCOMPARE(resolved(Yaml, "a: @ # c\nb: [@]\n", "x, y"), "a: x, y # c\nb: [\"x, y\"]\n");
        QCOMPARE(resolved(Yaml, "a: @\n", "0123"), "a: \"0123\"\n");
        QCOMPARE(resolved(Yaml, "a: @\n", "x\nb: 1"), "a: \"x\\nb: 1\"\n");
        QCOMPARE(resolved(Yaml, "a: |\n  @\nb: 1\n", "x\ny"), "a: |\n  x\n  y\nb: 1\n");
        QCOMPARE(resolved(Json, "[\"<@>\"] // c", "\"\\"), "[\"<\\\"\\\\>\"] // c");
        QCOMPARE(resolved(Toml, "a = '@'\n", "it's"), "a = \"it's\"\n");
        QCOMPARE(resolved(Properties, "a=@\n", " x\\"), "a=\\ x\\\\\n");
        QCOMPARE(resolved(Env, "A=@\n", "$x #"), "A='$x #'\n");
        QCOMPARE(resolved(Ini, "a = \"@\"\n", " x ;"), "a = \" x ;\"\n");
        QCOMPARE(resolved(Text, "# @\nrequirepass @\n", "x \""), "# x \"\nrequirepass x \"\n");
    }

    void onlyKnownReferencesInValuesAreReplaced()
    {
        QCOMPARE(resolved(Yaml, "# @\n@: nesoi-secret(c)\n", "x"),
                 "# nesoi-secret(a)\nnesoi-secret(a): nesoi-secret(c)\n");
        QCOMPARE(resolved(Yaml, "a: @\nb: nesoi-secret(b)\n", "nesoi-secret(b)"), "a: nesoi-secret(b)\nb: other\n");
        const auto values = withSecretValues(ConfigValue::string("nesoi-secret(a)"), {{"a", "nesoi-secret(a)!"}});
        QCOMPARE(values->text, "nesoi-secret(a)!");
    }

    void aliasesGetTheValueOfTheirAnchor()
    {
        const QByteArray file = resolved(Yaml, "a: &a {p: &p '@'}\nb: *p\nc:\n  <<: *a\nd: *a\n", "x");
        QCOMPARE(printCompact(*parseConfig(Yaml, file.toStdString())),
                 R"({"a":{"p":"x"},"b":"x","c":{"p":"x"},"d":{"p":"x"}})");
    }

    void theFileKeepsItsEncoding()
    {
        QCOMPARE(resolved(Env, "A=@", "é", Encoding::Latin1), "A=\xE9");
        QCOMPARE(resolved(Properties, "é=@", "€", Encoding::Latin1), "\xE9=\\u20AC");
        QCOMPARE(resolved(Text, "@", "é", Encoding::Utf16LeBom), QByteArray("\xFF\xFE\xE9\0", 4));
        QVERIFY(isRefusal(resolved(Text, "@", "hunter€", Encoding::Latin1), "encoding"));
    }

    void aShellExpandsWhatItDidBefore()
    {
        QCOMPARE(resolved(Env, "A=\"${HOST}:@\"", "$x`"), "A=\"${HOST}:\\$x\\`\"");
        QCOMPARE(resolved(Env, "A=@", "${X}"), "A='${X}'");
        QVERIFY(isRefusal(resolved(Env, "A=\"${HOST}:@\"", "hunter${X}"), "expand"));
        QVERIFY(isRefusal(resolved(Env, "A=\"$HOST:@\"", "hunter"), "expand"));
    }

    void envChangesItsQuotesOnlyIfThatSuitsAllReaders()
    {
        QCOMPARE(resolved(Env, "A=\"@\"", "a #b"), "A=\"a #b\"");
        QCOMPARE(resolved(Env, "A=\"@\"", "a$b"), "A='a$b'");
        QCOMPARE(resolved(Env, "A=@", "it's\\x$"), "A=\"it's\\x$\"");
        QCOMPARE(resolved(Env, "A=@", "it's$x"), "A=\"it's\\$x\"");
    }

    void whatReadersDoNotAgreeOnIsRefused()
    {
        QVERIFY(isRefusal(resolved(Env, "A=@", "hunter\r\n2"), "carriage return"));
        QVERIFY(isRefusal(resolved(Ini, "a=@", "hunter\nb"), "line breaks"));
        QVERIFY(isRefusal(resolved(Ini, "a=@", "x\nhunter=1\n[hunter]"), "INI has no escapes"));
        QVERIFY(isRefusal(resolved(Ini, "a=@\nb=1", "hunter\\"), "backslash"));
        QVERIFY(isRefusal(resolved(Ini, "a=@", " hunter"), "quotes"));
        QVERIFY(isRefusal(resolved(Ini, "a=\"@\"", "hunter\"2"), "quotes"));
    }

    void noRepeatedKeyKeepsAReference()
    {
        QVERIFY(isRefusal(resolved(Ini, "[s]\na=1\na=@\n", "hunter"), "several times"));
        QVERIFY(isRefusal(resolved(Ini, "[s]\na=@\na=1\nb=@\n", "hunter"), "several times"));
        QVERIFY(isRefusal(resolved(Env, "A=@\nB=$A\nA=@\n", "hunter"), "several times"));
        QCOMPARE(resolved(Env, "A=1\nA=@\n", "x"), "A=1\nA=x\n");
    }

    void manyReferencesCannotFillTheMemory()
    {
        const std::string value(65536, 'x');
        QVERIFY(isRefusal(resolved(Text, QByteArray(100'000, '@'), value), "16 MiB"));
        const ConfigValue references = ConfigValue::string(QByteArray("nesoi-secret(a)").repeated(257).toStdString());
        QVERIFY(!withSecretValues(references, {{"a", value}}));
    }
};

QTEST_GUILESS_MAIN(SecretValuesTest)

} // namespace tst_secretvalues

#include "tst_secretvalues.moc"
