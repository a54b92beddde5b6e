// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/clusterpaths.h"
#include "commands/common/commandline.h"
#include "common/text/spelling.h"

#include <QProcess>
#include <QTest>

#include <algorithm>
#include <stdexcept>

namespace tst_commandtable
{

using namespace nesoi;
using namespace nesoi::client;
using Words = std::vector<std::string>;

/// Returns the words that a shell passes to nesoi for this line.
Words wordsOf(const std::string &line)
{
    QString command = QString::fromStdString(line.substr(0, std::min(line.find(" >"), line.find(" <"))));
    if (!command.contains(u'"')) // Qt knows only double quotes.
        command.replace(u'\'', u'"');
    Words words;
    for (const QString &word : QProcess::splitCommand(command).mid(1))
        words.push_back(word.toStdString());
    return words;
}

/// Returns the variable of an option after a command line was parsed. Throws if the line is refused.
template <typename T>
T valueAfter(const std::string &text, const std::string &name)
{
    CommandLine line;
    const Words words = wordsOf(text);
    if (line.parse(words))
        throw std::invalid_argument(text);
    return *std::get<T *>(std::ranges::find(line.find(words.front())->options, name, &Option::name)->target);
}

class CommandTableTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        for (const char *name : {"NESOI_NODE", "NESOI_TOKEN_FILE", "NESOI_CA", "NESOI_CONTEXT"})
            qunsetenv(name);
        qputenv("XDG_CONFIG_HOME", "/proc/no-settings");
    }

    void eachCommandHasExamplesThatPassItsChecks()
    {
        CommonOptions common;
        for (const Command &command : makeCommands(common)) {
            QVERIFY2(!command.examples.empty(), command.name.c_str());
            for (const Command::Example &example : command.examples) {
                QVERIFY2((example.line + ' ').starts_with("nesoi " + command.name + ' '), example.line.c_str());
                QVERIFY2(!CommandLine().parse(wordsOf(example.line)), example.line.c_str());
            }
        }
    }

    void eachNumberHasLimits()
    {
        CommonOptions common;
        for (const Command &command : makeCommands(common)) {
            for (const Option &option : command.options) {
                const bool isNumber
                    = std::holds_alternative<int *>(option.target) || std::holds_alternative<double *>(option.target);
                QVERIFY2(isNumber == (option.range.min < option.range.max), option.synopsis.c_str());
            }
        }
    }

    void durationsArriveAsSeconds()
    {
        QCOMPARE(valueAfter<int>("nesoi run --srv a --ttl 1h30m -- true", "--ttl"), 5400);
        QCOMPARE(valueAfter<double>("nesoi run --srv a --drain=1s50ms -- true", "--drain"), 1.05);
        QCOMPARE(valueAfter<double>("nesoi run --splay 1d -- true", "--splay"), 86400.0);
        QCOMPARE(
            valueAfter<double>("nesoi run --app a=b --verify true --verify-timeout 100ms -- true", "--verify-timeout"),
            0.1);
        QVERIFY(valueAfter<std::string>("nesoi rollout /app/a file --bake 5m", "--bake") == "300");
        QVERIFY(valueAfter<std::string>("nesoi apply folder --rollout --timeout 1500ms", "--timeout") == "1.500");
    }

    void plainNumbersAreSeconds()
    {
        QCOMPARE(valueAfter<int>("nesoi run --srv a --ttl 90 -- true", "--ttl"), 90);
        QCOMPARE(valueAfter<double>("nesoi run --splay 1e-1 -- true", "--splay"), 0.1);
        QVERIFY(valueAfter<std::string>("nesoi rollout /app/a file --bake 0.25", "--bake") == "0.25");
    }

    void otherValuesAreNoDurations()
    {
        QVERIFY(valueAfter<std::string>("nesoi rollout /app/a file --label 5m", "--label") == "5m");
        QVERIFY(CommandLine().parse(wordsOf("nesoi history /app --limit 5s")) == WrongUsage);
    }

    void theNearestNamesAreSuggested()
    {
        const Words known{"get", "set", "render", "restore", "rollout"};
        QVERIFY(similarNames("gte", known) == Words{"get"});
        QVERIFY(similarNames("rolout", known) == Words{"rollout"});
        QVERIFY(similarNames("net", known) == Words({"get", "set"}));
        QVERIFY(similarNames("re", known) == Words({"render", "restore"}));
        QVERIFY(similarNames("frobnicate", known).empty());
    }

    void fixedSegmentsOfPathsNeedNoNode()
    {
        const Words patterns{"/app/*", "/app/*/config", "/app/*/web-hooks/*", "/cluster"};
        QVERIFY(completePath(nullptr, patterns, "") == Words({"/app/", "/cluster"}));
        QVERIFY(completePath(nullptr, patterns, "/c") == Words{"/cluster"});
        QVERIFY(completePath(nullptr, patterns, "/app/shop/") == Words({"/app/shop/config", "/app/shop/web-hooks/"}));
        for (const char *typed : {"app", "app/", "//", "/app/", "/app/a b/", "/app/../", "/cluster/", "/app/a/config/"})
            QVERIFY2(completePath(nullptr, patterns, typed).empty(), typed);
    }
};

QTEST_GUILESS_MAIN(CommandTableTest)

} // namespace tst_commandtable

#include "tst_commandtable.moc"
