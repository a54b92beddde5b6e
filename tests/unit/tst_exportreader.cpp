// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/exportreader.h"

#include <QStringEncoder>
#include <QTest>

namespace tst_exportreader
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

/// Returns "PATH=TEXT;" for each resource, or the error. The file arrives in parts of this size.
QByteArray split(const QByteArray &file, qsizetype partSize, qint64 maxMemberBytes = 1000)
{
    qsizetype position = 0;
    const auto input = [&] {
        QByteArray part = file.mid(position, position == 0 ? std::max<qsizetype>(3, partSize) : partSize);
        position += part.size();
        return part;
    };
    ExportReader reader(input, maxMemberBytes);
    QByteArray found;
    const auto error = reader.read([&](const QByteArray &path, QByteArrayView text) {
        found += path + '=' + text.toByteArray() + ';';
        return reader.checkSyntax(8);
    });
    return error ? error->problem.type + '|' + error->problem.pointer + '|' + error->problem.detail : found;
}

} // namespace

class TestExportReader : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsTheResourcesWhereverTheInputIsCut();
    void refusesEachBeginningOfAFile();
    void namesThePlaceOfAFault_data();
    void namesThePlaceOfAFault();
    void limitsEachMemberButNotTheFile();
};

// moc finds no class behind these raw strings.
const QByteArray sample = R"({"other": [{"}": 1}], "resources": {"\/app\/é": {"a": "}\"😀\\"},)"
                          "\r\n  # \"b\": {\r\n"
                          R"("b": [[]] , "c": 12}, "nesoi_export": 1} )";
const QByteArray sampleResources = R"(/app/é={"a": "}\"😀\\"};b=[[]];c=12;)";

void TestExportReader::findsTheResourcesWhereverTheInputIsCut()
{
    QByteArrayList files;
    for (const auto encoding : {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE}) {
        for (const auto flag : {QStringEncoder::Flag::Default, QStringEncoder::Flag::WriteBom})
            files.append(QStringEncoder(encoding, flag).encode(QString::fromUtf8(sample)));
    }
    for (const QByteArray &file : std::as_const(files)) {
        for (const qsizetype partSize : {2, 4, 6, 1000})
            QCOMPARE(split(file, partSize), sampleResources);
    }
    QCOMPARE(split(sample, 1), sampleResources);
}

void TestExportReader::refusesEachBeginningOfAFile()
{
    for (qsizetype size = 0; size <= sample.lastIndexOf('}'); ++size)
        QVERIFY2(split(sample.first(size), 5).startsWith("bad-json|"), sample.first(size));
}

void TestExportReader::namesThePlaceOfAFault_data()
{
    QTest::addColumn<QByteArray>("resources");
    QTest::addColumn<QByteArray>("error");
    const auto row = [](const char *resources, const QByteArray &error) {
        QTest::newRow(resources) << QByteArray(resources) << error;
    };
    const QByteArray at = "|Correct the JSON at line 2, column ";
    row(R"("é": {"x": tru}}})", "bad-json|/resources/é/x" + at + "12");
    row(R"("a": {} "b": {}}})", "bad-json|/resources" + at + "9: a comma");
    row(R"("a": {},}})", "bad-json|/resources" + at + "9: leave out the comma");
    row(R"("a" {}}})", "bad-json|/resources" + at + "5: a colon");
    row(R"("a": {"x": [1}, "b": {}}})", "bad-json|/resources/a/x" + at + "14");
    row(R"("a": {}}} x)", "bad-json|" + at + "11: nothing may follow");
    row(R"("a": {}, "\u0061": {}}})", "duplicate-key|/resources/a|");
    row(R"(}, "resources": {}})", "duplicate-key|/resources|");
}

void TestExportReader::namesThePlaceOfAFault()
{
    QFETCH(const QByteArray, resources);
    QFETCH(const QByteArray, error);
    for (const qsizetype partSize : {1, 7, 1000})
        QCOMPARE(split("{\"nesoi_export\": 1, \"resources\": {\n" + resources, partSize).left(error.size()), error);
}

void TestExportReader::limitsEachMemberButNotTheFile()
{
    const QByteArray space(1000, ' ');
    const QByteArray head = space + R"({"nesoi_export": 1, "resources": {)" + space + R"("a": {)";
    QCOMPARE(split(head + "}}" + space + '}' + space, 10, 50), "a={};"_ba);
    QVERIFY(split(head + space + "}}}", 10, 50).startsWith("body-too-large|"));
}

QTEST_APPLESS_MAIN(TestExportReader)

} // namespace tst_exportreader

#include "tst_exportreader.moc"
