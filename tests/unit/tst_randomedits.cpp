// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Makes seeded series of random edits in files that use much of their format's syntax. Each of their
// comments has the word "note".

#include "common/files/editing/editing.h"
#include "randomedits.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>

namespace tst_randomedits
{

using namespace nesoi;

namespace
{

/// Returns whether a text is another one with more bytes.
bool extends(std::string_view longer, std::string_view shorter)
{
    for (const char c : longer)
        shorter.remove_prefix(shorter.starts_with(c) ? 1 : 0);
    return shorter.empty();
}

/// Returns the number of lines of the first text from its first change to its last.
int changedLines(const QByteArray &before, const QByteArray &after)
{
    const QByteArrayList old = before.split('\n');
    const QByteArrayList next = after.split('\n');
    const auto front = std::ranges::mismatch(old, next).in1 - old.begin();
    const auto back = std::mismatch(old.rbegin(), old.rend(), next.rbegin(), next.rend()).first - old.rbegin();
    return int(old.size() - front - back);
}

/// Returns what is wrong with an edit, or null.
const char *faultOf(const ConfigFile &before, const ConfigFile &after, const ConfigValue &wanted,
                    RandomEdits::Kind kind)
{
    const DecodedText decoded = decodeText(after.bytes());
    const auto values = parseConfig(before.format, decoded.text);
    const QByteArray old = QByteArray::fromStdString(before.text);
    const QByteArray next = QByteArray::fromStdString(decoded.text);
    if (!values || !haveSameValues(*values, wanted))
        return "it has other values";
    if (after.encoding != before.encoding || (old.contains("\r\n") && next.count('\n') != next.count("\r\n")))
        return "it has another encoding or other line ends";
    if (before.format == ConfigFormat::Json && parseStrictJson(before.text) && !parseStrictJson(after.text))
        return "it is no longer strict JSON";
    if (kind == RandomEdits::Kind::Add && !extends(after.text, before.text))
        return "adding a value has lost bytes";
    if (kind == RandomEdits::Kind::Remove && !extends(before.text, after.text))
        return "removing a value has added bytes";
    if (kind == RandomEdits::Kind::SetScalar
        && (old.count("note") != next.count("note") || changedLines(old, next) > 4))
        return "setting a value has changed a comment or other lines";
    return nullptr;
}

} // namespace

class TestRandomEdits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void changeNothingElse_data();
    void changeNothingElse();
};

void TestRandomEdits::changeNothingElse_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<int>("encoding");
    const QFileInfoList samples = QDir(QFINDTESTDATA("../fuzz/corpus/editing")).entryInfoList(QDir::Files);
    QVERIFY(!samples.isEmpty());
    for (const QFileInfo &sample : samples) {
        for (int encoding = 0; encoding <= int(Encoding::Latin1); ++encoding)
            QTest::addRow("%s, %s", qPrintable(sample.fileName()), encodingName(Encoding(encoding)).data())
                << sample.filePath() << encoding;
    }
}

void TestRandomEdits::changeNothingElse()
{
    QFETCH(QString, path);
    QFETCH(int, encoding);
    QFile sample(path);
    QVERIFY(sample.open(QFile::ReadOnly));
    const QByteArray start = sample.readAll();
    const int seeds = std::max(12, qEnvironmentVariableIntValue("NESOI_EDIT_SEEDS"));
    for (int seed = 0; seed < seeds; ++seed) {
        const QByteArray text = QByteArray(start).replace("\n", seed % 3 == 0 ? "\r\n" : "\n");
        ConfigFile file{formatOfFileName(path.toStdString()), Encoding(encoding), text.toStdString()};
        RandomEdits edits(file.format, file.encoding, quint32(seed * 7 + encoding));
        for (int step = 0; step < 5; ++step) {
            ConfigValue wanted;
            RandomEdits::Kind kind = RandomEdits::Kind::Other;
            const auto edited = editFile(file, [&](ConfigValue &values) {
                kind = edits.change(values);
                for (int more = edits.below(3) == 0 ? 3 : 0; more > 0; --more, kind = RandomEdits::Kind::Other)
                    edits.change(values);
                wanted = values;
            });
            const char *fault = edited ? faultOf(file, edited->file, wanted, kind) : edited.error().detail.c_str();
            if (fault)
                qInfo("%s\nwanted: %s\n%s", file.text.c_str(), printCompact(wanted).c_str(),
                      edited ? edited->file.text.c_str() : "");
            QVERIFY2(!fault, qPrintable(QString::asprintf("seed %d: %s", seed, fault ? fault : "")));
            file = edited->file;
        }
    }
}

QTEST_GUILESS_MAIN(TestRandomEdits)

} // namespace tst_randomedits

#include "tst_randomedits.moc"
