// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "editing/places.h"
#include "filedrop.h"
#include "keyedconsole.h"
#include "pages/secrets/storedialog.h"
#include "planreview.h"

#include <QDirIterator>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPointer>
#include <QToolTip>

namespace tst_secretspage
{

using namespace nesoi;
using namespace Qt::StringLiterals;

/// Tests the page for secrets with a real node. tst_tasks has a rotation with real instances.
class SecretsPageTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void showsAValueOnlyOnRequest();
    void keepsATypedValueWhenTheUserSignsInAgain();
    void continuesARotationAndGoesBack();
    void doesNotRotateWhatTheTokenCannotSee();
    void toolTipsShowNoMarkup();
};

namespace
{

struct Fixture : KeyedConsole {
    /// Shows the secret "db", which the applications "bank" and "shop" use.
    [[nodiscard]] bool begin(const QByteArray &rules = {})
    {
        const QByteArray file = "password: nesoi-secret(db) # kept\n";
        if (!start() || !write("/secrets/db", "first") || !write("/app/bank/config?format=yaml", file)
            || !write("/app/shop/config?format=yaml", file) || !signIn(rules))
            return false;
        window().open({pageId::secrets});
        return waitFor([this] { return !column("secretUses", 0).isEmpty(); });
    }
    [[nodiscard]] StoreDialog *open(const QString &button)
    {
        return click(window(), button) ? openDialog<StoreDialog>(window()) : nullptr;
    }
};

} // namespace

void SecretsPageTest::showsAValueOnlyOnRequest()
{
    Fixture f;
    QVERIFY(f.begin());
    StoreDialog *dialog = f.open(u"New Secret…"_s);
    QVERIFY(dialog);
    QTest::keyClicks(QApplication::focusWidget(), u"key\t"_s);
    auto *field = dialog->findChild<QLineEdit *>(u"value"_s);
    QVERIFY(field->hasFocus() && field->echoMode() == QLineEdit::Password);
    field->setText(QString(65'537, u'x'));
    QVERIFY(click(*dialog, u"store"_s) && showsText(*dialog, u"at most 64 KiB"_s));
    takePicture(*dialog, u"secret-new"_s);
    const QByteArray value = " hunter2\r\n\tä" + QByteArray(40'000, 'x');
    const DroppedFile file(u"key.pem"_s, value + '\n');
    QVERIFY(file.dropOn(*dialog));
    QTRY_VERIFY(field->text().contains(u"hunter2"));
    QVERIFY(click(*dialog, u"store"_s));
    QTRY_VERIFY(showsText(f.window(), u"nesoi-secret(key)"_s));
    QCOMPARE(f.read("/secrets/key/latest").body, value);
    QVERIFY(!showsText(f.window(), u"hunter2"_s));

    QVERIFY(click(f.window(), u"showValue"_s));
    auto *shown = openDialog<Dialog>(f.window());
    QVERIFY(shown && shown->findChild<QPlainTextEdit *>()->toPlainText().contains(u"hunter2"));
    takePicture(*shown, u"secret-value"_s);
    f.settings().sync();
    for (QDirIterator files(QFileInfo(f.settings().fileName()).path(), QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();) {
        QFile saved(files.next());
        QVERIFY(saved.open(QFile::ReadOnly) && !saved.readAll().contains("hunter2"));
    }
}

void SecretsPageTest::keepsATypedValueWhenTheUserSignsInAgain()
{
    Fixture f;
    QVERIFY(f.begin(R"({"/": "read", "/secrets": "store"})"));
    QPointer<StoreDialog> dialog = f.open(u"Rotate…"_s);
    QVERIFY(dialog);
    QTest::keyClicks(QApplication::focusWidget(), u"second"_s);
    QCOMPARE(RestClient(f.keyed.port()).remove("/tokens/user", adminField(f.key)).status / 100, 2);
    QVERIFY(enterToken(f.window(), f.key.adminToken()));
    QVERIFY(waitFor([&] { return f.console().client().isOnline(); }));
    QVERIFY(dialog && dialog->isVisible() && click(*dialog, u"store"_s));
    QTRY_COMPARE(f.read("/secrets/db/latest").body, "second"_ba);

    // The value must not reach another cluster.
    QTRY_VERIFY(!dialog && f.column("secretVersions", 0).size() == 2);
    dialog = f.open(u"Rotate…"_s);
    QVERIFY(dialog && f.startNodes(1));
    QVERIFY(f.connect());
    QVERIFY(!dialog || !dialog->isVisible());
}

void SecretsPageTest::continuesARotationAndGoesBack()
{
    Fixture f;
    QVERIFY(f.begin());
    const QString first = f.column("secretVersions", 0).first();
    StoreDialog *dialog = f.open(u"Rotate…"_s);
    QVERIFY(dialog);
    QTest::keyClicks(QApplication::focusWidget(), u"second"_s);
    takePicture(*dialog, u"secret-rotate"_s);
    QVERIFY(click(*dialog, u"storeAndRollOut"_s));
    const PlanReview review(f.window());
    takePicture(review.dialog(), u"secret-review"_s);
    QVERIFY(click(review.dialog(), u"untested"_s) && waitFor([&] { return review.canSend(); }));
    QVERIFY2(review.text().contains(u"2 of them will be rolled out."_s), qPrintable(review.text()));
    QVERIFY(review.toggle(u"/app/bank"_s) && review.send());
    QTRY_COMPARE(f.column("secretUses", 2), (QStringList{u"older version"_s, u"latest version"_s}));
    QCOMPARE(f.read("/app/shop/config").body, "password: nesoi-secret(db) # kept\n"_ba);
    f.pictures(u"secrets"_s);

    QVERIFY(click(f.window(), u"rollOutVersion"_s));
    const PlanReview rest(f.window());
    QVERIFY(rest.rows().size() == 1 && rest.rows().first().startsWith(u"/app/bank"));
    rest.cancel();
    QTest::keyClick(f.window().findChild<QTreeWidget *>(u"secretVersions"_s), Qt::Key_Down);
    QVERIFY(click(f.window(), u"rollOutVersion"_s));
    const PlanReview back(f.window());
    QVERIFY(click(back.dialog(), u"rollsOut"_s) && waitFor([&] { return back.canSend(); }) && back.send());
    QTRY_COMPARE(f.column("secretUses", 1), (QStringList{first, first}));
}

void SecretsPageTest::doesNotRotateWhatTheTokenCannotSee()
{
    Fixture f;
    QVERIFY(f.begin(R"({"/secrets/db": "store", "/app/shop": "write"})"));
    QCOMPARE(f.column("secretUses", 0), QStringList{u"shop"_s});
    QVERIFY(showsText(f.window(), u"may not read also use"_s) && !click(f.window(), u"showValue"_s));
    StoreDialog *dialog = f.open(u"Rotate…"_s);
    QVERIFY(dialog);
    QTest::keyClicks(QApplication::focusWidget(), u"second"_s);
    QVERIFY(!click(*dialog, u"storeAndRollOut"_s) && click(*dialog, u"store"_s));
    QTRY_COMPARE(f.column("secretUses", 2), QStringList{u"older version"_s});

    dialog = f.open(u"New Secret…"_s);
    QVERIFY(dialog);
    dialog->findChild<QLineEdit *>(u"name"_s)->setText(u"other"_s);
    dialog->findChild<QLineEdit *>(u"value"_s)->setText(u"typed"_s);
    QVERIFY(click(*dialog, u"store"_s));
    QTRY_VERIFY(showsText(*dialog, u"permission on /secrets/other"_s));
    QCOMPARE(dialog->findChild<QLineEdit *>(u"value"_s)->text(), u"typed"_s);
}

void SecretsPageTest::toolTipsShowNoMarkup()
{
    Fixture f;
    QVERIFY(f.begin());
    auto &list = *f.window().findChild<QTreeWidget *>(pageId::secrets);
    QToolTip::showText({}, list.topLevelItem(0)->toolTip(1), &list);
    const auto *tip = list.findChild<QLabel *>(u"qtooltip_label"_s);
    QVERIFY(tip && tip->textFormat() == Qt::PlainText);
    QCOMPARE(tip->text(), u"bank, shop"_s);
}

QTEST_MAIN(SecretsPageTest)

} // namespace tst_secretspage

#include "tst_secretspage.moc"
