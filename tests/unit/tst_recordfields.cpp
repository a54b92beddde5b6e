// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/wirecodec.h"
#include "history/historycodec.h"
#include "hooks/notificationqueue.h"
#include "store/recordfields.h"

#include <QTest>

#include <vector>

namespace tst_recordfields
{

using namespace nesoi;

namespace
{

QByteArray field(quint64 tag, QByteArrayView value)
{
    Encoder out;
    out.varint(tag);
    out.sized(value);
    return out.take();
}

Version versionAt(QByteArrayView path)
{
    return {.record = RecordPointer(Record::create(*ResourcePath::fromRecordText(path), {5}, {7}, Record::Kind::Value,
                                                   {}, {}, {}, {}, fieldsWithReason("why")))};
}

} // namespace

class TestRecordFields : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aReasonIsFieldOneOfTheWireFormat()
    {
        for (const qsizetype size : {1, 127, 128, 129, 256, 1000}) {
            const QByteArray reason(size, 'r');
            QCOMPARE(fieldsWithReason(reason), field(1, reason));
            QCOMPARE(reasonIn(field(1, reason) + field(1000, "later")), reason);
        }
        QVERIFY(fieldsWithReason("").isEmpty());
    }

    void aFieldIsFoundAmongUnknownOnes()
    {
        const QByteArray fields = field(1, QByteArray(200, 'r')) + field(100, "") + field(101, "last");
        QCOMPARE(recordFieldIn(fields + field(300, "later"), RecordTag{101}).toByteArray(), "last");
        QVERIFY(recordFieldIn(fields + field(300, "later"), RecordTag{102}).isEmpty());
        QVERIFY(recordFieldIn(fields, RecordTag{2}).isEmpty());
        QVERIFY(recordFieldIn(fields.chopped(1), RecordTag{101}).isEmpty());
    }

    void anotherNodeCannotSendAnInvalidReason()
    {
        const QByteArrayList texts{"a\nb", "a\x1b[0m", "\xff", "\xc2\x85", "\xe2\x80\xa8", QByteArray(1001, 'r')};
        for (const QByteArray &text : texts) {
            QVERIFY(!isValidReason(text));
            QVERIFY(reasonIn(field(1, text)).isEmpty());
        }
        QVERIFY(reasonIn(field(1000, "other")).isEmpty());
        const QByteArray whole = field(1, QByteArray(200, 'r'));
        for (qsizetype size = 0; size < whole.size(); ++size)
            QVERIFY(reasonIn(whole.first(size)).isEmpty());
    }

    void mergedChangesHaveTheReasonOfTheNewest()
    {
        const auto merged = [](ChangeSummary first, const ChangeSummary &second) {
            first.merge(second);
            return first.reason;
        };
        const ChangeSummary older{.time = {1}, .reason = "old"};
        for (const QByteArray &reason : {QByteArray("new"), QByteArray()}) {
            QCOMPARE(merged(older, {.time = {2}, .reason = reason}), reason);
            QCOMPARE(merged({.time = {2}, .reason = reason}, older), reason);
        }
        QCOMPARE(merged(older, {.time = {1}}), "old"); // A heartbeat has the time of the last change.
    }

    void mergedChangesKeepAnEmergency()
    {
        ChangeSummary summary{.time = {1}};
        summary.merge({.time = {2}, .isEmergency = true});
        summary.merge({.time = {3}});
        QVERIFY(summary.isEmergency);
    }

    void oldMembersGetVersionsWithoutFieldsAndNewerKinds()
    {
        const std::vector versions{versionAt("/app/shop/schema"), versionAt("/app/shop")};
        const auto forOld = decodeVersions(encode(versions, WireFormat::V2), WireFormat::V2).value();
        QCOMPARE(forOld.size(), 1U);
        QVERIFY(forOld[0].record->fields().isEmpty());
        const auto forNew = decodeVersions(encode(versions, WireFormat::V3), WireFormat::V3).value();
        QCOMPARE(forNew.size(), 2U);
        QCOMPARE(reasonOf(*forNew[0].record), "why");
    }
};

QTEST_APPLESS_MAIN(TestRecordFields)

} // namespace tst_recordfields

#include "tst_recordfields.moc"
