// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// A seeded random patch fits an excerpt only if it fits the whole file, and its values are written alike in both.

#include "common/files/editing/editing.h"
#include "common/files/editing/excerpts.h"
#include "common/files/patches/writtenvalues.h"
#include "randomedits.h"

#include <QDir>
#include <QFile>
#include <QTest>

namespace tst_excerpts
{

using namespace nesoi;

namespace
{

ConfigValue patchBetween(const ConfigValue &before, ConfigValue after)
{
    if (before.type != ConfigValue::Type::Object || after.type != ConfigValue::Type::Object)
        return after;
    ConfigValue patch{ConfigValue::Type::Object};
    for (const ConfigValue *side : {&before, &std::as_const(after)}) {
        for (const ConfigValue &member : side->children) {
            if (!haveSameValues(before.at(member.key), after.at(member.key)))
                patch.set(member.key, patchBetween(before.at(member.key), after.at(member.key)));
        }
    }
    return patch;
}

} // namespace

class TestExcerpts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void agreeWithTheWholeFile();
    void keepWhatRefusesAPatch_data();
    void keepWhatRefusesAPatch();
};

void TestExcerpts::agreeWithTheWholeFile()
{
    int compared = 0;
    for (const QFileInfo &info : QDir(QFINDTESTDATA("../fuzz/corpus/editing")).entryInfoList(QDir::Files)) {
        QFile sample(info.filePath());
        QVERIFY(sample.open(QFile::ReadOnly));
        const ConfigFile file{.format = formatOfFileName(info.fileName().toStdString()),
                              .text = sample.readAll().toStdString()};
        const ConfigValue values = *parseConfig(file.format, file.text);
        for (int seed = 0; seed < std::max(100, qEnvironmentVariableIntValue("NESOI_EDIT_SEEDS")); ++seed) {
            ConfigValue changed = values;
            RandomEdits(seed % 4 == 0 ? ConfigFormat::Json : file.format, file.encoding, quint32(seed)).change(changed);
            const ConfigValue patch = patchBetween(values, changed);
            const ConfigFile excerpt = excerptFor(file, {&patch, 1}).value_or(file);
            const auto ofExcerpt = FilePatch::ofJson(patch).writeInto(excerpt);
            if (!ofExcerpt || excerpt.text == file.text)
                continue;
            const std::string context = printCompact(patch) + '\n' + excerpt.text;
            const auto ofFile = FilePatch::ofJson(patch).writeInto(file);
            QVERIFY2(bool(ofFile), context.c_str());
            WrittenValues wanted = writtenValuesOf(*ofFile);
            WrittenValues got = writtenValuesOf(*ofExcerpt);
            for (const auto &[key, value] : writtenValuesOf(patch))
                QVERIFY2(got[key] == wanted[key], context.c_str());
            ++compared;
        }
    }
    QVERIFY(compared > 300);
}

void TestExcerpts::keepWhatRefusesAPatch_data()
{
    QTest::addColumn<QString>("format");
    QTest::addColumn<QString>("text"); // Each | stands for many other entries.
    QTest::addColumn<QString>("patch");
    const auto add = [](const char *name, const char *format, const char *text, const char *patch) {
        QTest::newRow(name) << format << text << patch;
    };
    add("anchor", "yaml", "|a: &x 1\n|b: {c: [1, 2, *x, 3, 4]}\n|", "a: 2");
    add("merged key", "yaml", "|a: &x {k: 1}\n|b: {<<: *x}\n|", "b: {k: null}");
    add("nested key", "yaml", "|a: {b: 1}\n|", "a.b: 2");
    add("dotted key", "yaml", "|a.b: 1\n|---\n|", "a: {b: 2}");
    add("cycle", "env", "|A=1\n|B=$A\n|C=$B\n|", "A=$C");
    add("repeated variable", "env", "|A=1\n|B=1\n|B=2\n|", "A=$B");
    add("repeated key", "ini", "[s]\n|a=1\n|a=2\n|", "[s]\na=3");
    add("group", "ini", "[s]\n|R = {\n|}\n|", "[s]\nR.kdc=3");
}

void TestExcerpts::keepWhatRefusesAPatch()
{
    QFETCH(QString, format);
    QFETCH(QString, text);
    QFETCH(QString, patch);
    ConfigFile file{.format = parseFormat(format.toStdString()).value_or(ConfigFormat::Text)};
    for (const char c : text.toStdString()) {
        for (int i = 0; c == '|' && i < 50; ++i)
            file.text
                += 'k' + std::to_string(file.text.size()) + (file.format == ConfigFormat::Yaml ? ": 1\n" : "=1\n");
        file.text.append(c == '|' ? 0 : 1, c);
    }
    const FilePatch written = *FilePatch::read({.format = file.format, .text = patch.toStdString()}, file.format);
    const ConfigFile excerpt = excerptFor(file, {&written.values, 1}).value_or(file);
    QVERIFY(excerpt.text.size() < file.text.size() / 5);
    QVERIFY(!written.writeInto(file));
    QVERIFY(!written.writeInto(excerpt));
}

QTEST_GUILESS_MAIN(TestExcerpts)

} // namespace tst_excerpts

#include "tst_excerpts.moc"
