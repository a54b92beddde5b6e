// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/form/patchbar.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "editor/pane/secretcover.h"
#include "editor/text/changeset.h"
#include "editor/text/versionpair.h"
#include "pages/applications/applicationspage.h"
#include "pagewindow.h"
#include "planreview.h"
#include "rejectingproxy.h"
#include "resource/application.h"
#include "runninginstance.h"
#include "shell/banner/bannerstack.h"
#include "signin.h"

#include <QComboBox>
#include <QMenu>
#include <QtTest>

namespace tst_patches
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath shop = *ResourcePath::applications().member("shop");

/// Returns the document of the application "shop". patches: JSON, or empty.
QByteArray applicationWith(const QByteArray &format, const QByteArray &text, const QByteArray &patches)
{
    const ConfigFile file{*parseFormat(asStd(format)), Encoding::Utf8, text.toStdString()};
    ConfigValue document{ConfigValue::Type::Object};
    document.set("config", *parseConfig(file.format, file.text));
    document.set("config_file", file.toMember(document.at("config")));
    document.set("name", ConfigValue::string("shop"));
    if (!patches.isEmpty())
        setPatches(document, parseJsonOrNull(asStd(patches)));
    return toByteArray(printIndented(document));
}

/// An editor that shows the application "shop" of a real node.
struct Fixture : PageWindow {
    ResourceEditor *editor = nullptr;

    [[nodiscard]] bool begin(const QByteArray &document)
    {
        return start() && rest().put("/app/shop", document).status == 201 && open();
    }
    [[nodiscard]] bool open()
    {
        auto *page = new ApplicationsPage(context);
        show(page);
        page->select(u"/app/shop"_s);
        editor = &page->browser().editor();
        return waitFor([this] { return editor->base().has_value(); });
    }
    [[nodiscard]] JsonEditor &file() const { return editor->views().configuration()->json(); }
    [[nodiscard]] QComboBox &selector() const { return *editor->findChild<QComboBox *>(u"showFor"_s); }
    [[nodiscard]] bool showFor(const QString &choice) const
    {
        if (!waitFor([&] { return selector().isVisible() && selector().findText(choice) >= 0; }))
            return false;
        Q_EMIT selector().activated(selector().findText(choice));
        return true;
    }
    [[nodiscard]] QList<int> markedLines() const
    {
        QList<int> lines;
        for (int line = 0; line < file().pane().lines(); ++line) {
            if ((file().pane().markersAtLine(line) & 1U << CodePane::PatchSign) != 0)
                lines << line + 1;
        }
        return lines;
    }
};

} // namespace

/// Tests how the editor shows and changes the patches of an application, and how a review offers waves.
class PatchesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void editsBecomeAPatch_data();
    void editsBecomeAPatch();
    void refusesWhatNoPatchCanHold_data();
    void refusesWhatNoPatchCanHold();
    void marksLinesAndMasksSecrets();
    void offersNothingWithoutPatchesAndLabels();
    void offersThePatchesIfNodesListNoInstances();
    void anEditThatNoPatchCanHoldStaysADraft();
    void aPatchIsADraftUntilItIsDiscarded();
    void aReviewShowsNoInternals();
    void wavesAreChosenFromLabels();
};

void PatchesTest::editsBecomeAPatch_data()
{
    for (const char *column : {"format", "shared", "old", "typed", "patches"})
        QTest::addColumn<QByteArray>(column);
    QTest::addColumn<bool>("isSpelled");
    const auto add = [](const char *name, const QByteArray &format, const QByteArray &shared, const QByteArray &old,
                        const QByteArray &typed, const QByteArray &patches, bool isSpelled = false) {
        QTest::newRow(name) << format << shared << old << typed << patches << isSpelled;
    };
    add("nested", "yaml", "p:\n  a: 1\n  b: 1\n", "", "p:\n  a: 2\n  b: 1\n", R"({"us":{"p":{"a":2}}})");
    add("added and removed", "yaml", "a: 1\nb: 1\n", "", "a: 1\nc: x\n", R"({"us":{"c":"x","b":null}})");
    add("untouched", "yaml", "a: 1\nb: 1\n", R"({"us":{"a":1,"z":null}})", "a: 1\nb: 2\n",
        R"({"us":{"a":1,"z":null,"b":2}})");
    add("shared value", "yaml", "a: 1\n", R"({"eu":{"a":3},"us":{"a":2}})", "a: 1\n", R"({"eu":{"a":3}})");
    add("part of a removed object", "yaml", "k: 1\np:\n  a: 1\n  b: 1\n", R"({"us":{"p":null}})", "k: 1\np:\n  a: 1\n",
        R"({"us":{"p":{"b":null}}})");
    add("list", "yaml", "l: [1, 2]\n", "", "l: [1, 3]\n", R"({"us":{"l":[1,3]}})");
    add("first document", "yaml", "a: 1\n---\na: 5\n", "", "a: 2\n---\na: 5\n", R"({"us":{"a":2}})");
    add("word", "yaml", "a: x\n", "", "a: off\n", R"({"us":{"a":"off"}})", true);
    add("JSON", "json", "{\"a\": 1.0}", "", "{\n  \"a\": 1.10\n}\n", R"({"us":{"a":1.10}})");
    add("TOML", "toml", "[p]\na = 'x'\n", "", "[p]\na = 'y'\n", R"({"us":{"p":{"a":"y"}}})");
    add("env", "env", "A=1\nB=1\n", R"({"us":{"A":2}})", "A=2\nB=3\n", R"({"us":{"A":2,"B":"3"}})");
    add("home folder", "env", "A=/data\n", "", "A=~/us\n", R"({"us":{"A":"~/us"}})", true);
    add("properties", "properties", "p.a=1\n", "", "p.a=2\n", R"({"us":{"p.a":"2"}})");
    add("flag", "ini", "[p]\na=1\n", "", "[p]\na=1\nskip\n", R"({"us":{"p":{"skip":null}}})", true);
}

void PatchesTest::editsBecomeAPatch()
{
    QFETCH(QByteArray, format);
    QFETCH(QByteArray, shared);
    QFETCH(QByteArray, old);
    QFETCH(QByteArray, typed);
    const PatchEdit edit = PatchEdit::of(applicationWith(format, shared, old), "us", typed);
    QCOMPARE(edit.problem, QString());
    QVERIFY(!edit.losesLayout);
    const ConfigValue document = parseJsonOrNull(asStd(edit.document));
    QTEST(toByteArray(printCompact(document.at("for"))), "patches");
    QTEST(document.find(spellingMember) != nullptr, "isSpelled");
    InstanceConfig config = InstanceConfig::of(document);
    QCOMPARE(toByteArray(config.file.text), shared);
    QVERIFY(!config.applyPatches(findPatches(document, {"us"})));
    QCOMPARE(toByteArray(config.file.text), typed);
}

void PatchesTest::refusesWhatNoPatchCanHold_data()
{
    for (const char *column : {"shared", "typed", "message"})
        QTest::addColumn<QByteArray>(column);
    QTest::newRow("null") << "a: 1\nb: 1\n"_ba
                          << "a: null\nb: 1\n"_ba
                          << "change of “a”"_ba;
    QTest::newRow("second document") << "a: 1\n---\na: 5\n"_ba
                                     << "a: 1\n---\na: 6\n"_ba
                                     << "first document"_ba;
    QTest::newRow("no keys") << "a: 1\n"_ba
                             << "word\n"_ba
                             << "keys at its top level"_ba;
    QTest::newRow("syntax") << "a: 1\n"_ba
                            << "a: [\n"_ba
                            << "syntax error"_ba;
}

void PatchesTest::refusesWhatNoPatchCanHold()
{
    QFETCH(QByteArray, shared);
    QFETCH(QByteArray, typed);
    QFETCH(QByteArray, message);
    const PatchEdit edit = PatchEdit::of(applicationWith("yaml", shared, {}), "us", typed);
    QVERIFY2(edit.problem.contains(QString::fromUtf8(message)), qPrintable(edit.problem));
    QVERIFY(edit.document.isNull());
}

void PatchesTest::marksLinesAndMasksSecrets()
{
    Fixture f;
    QVERIFY(f.begin(R"({"name": "shop", "config": {"password": "shared", "max": 1, "hosts": ["a"]},
        "for": {"eu": {"password": "hunter2", "hosts": null}, "us": {"password": "hunter3"}}})"));
    QTRY_COMPARE(f.markedLines(), QList({2, 4, 5}));
    CodePane &pane = f.file().pane();
    const PatchBar &bar = f.editor->views().configuration()->patchBar();
    QCOMPARE(bar.overridesOf(1), QStringList({uR"(eu: "***")"_s, uR"(us: "***")"_s}));
    QCOMPARE(bar.overridesOf(3), QStringList{u"eu: null"_s});
    takePicture(f.window, u"patch-values"_s);

    QVERIFY(f.showFor(u"us"_s));
    QTRY_COMPARE(f.markedLines(), QList({2}));
    const long secret = f.file().text().indexOf("hunter3");
    QTRY_VERIFY(pane.SendScintilla(QsciScintillaBase::SCI_INDICATORVALUEAT, quintptr(SecretCover::indicator), secret));
    QVERIFY(!f.editor->isEdited() && !pane.isUndoAvailable());
}

void PatchesTest::offersNothingWithoutPatchesAndLabels()
{
    Fixture f;
    QVERIFY(f.begin(applicationWith("yaml", "a: 1\n", {})));
    const RunningInstance plain(f.node.port(), u"web1"_s);
    QTRY_VERIFY(f.selector().findText(u"shop/web1"_s) > 0);
    QVERIFY(!f.selector().isVisible());
    const RunningInstance labelled(f.node.port(), u"web2"_s, {u"--label"_s, u"eu"_s});
    QVERIFY(f.showFor(u"eu"_s));
}

void PatchesTest::offersThePatchesIfNodesListNoInstances()
{
    Fixture f;
    QVERIFY(f.start()
            && f.rest().put("/app/shop", applicationWith("yaml", "a: 1\n", R"({"us":{"a":2}})")).status == 201);
    const RejectingProxy proxy(f.node.port(), {"GET /instances"});
    QVERIFY(f.connectThrough(proxy) && f.open() && f.showFor(u"us"_s));
    QCOMPARE(f.file().text(), "a: 2\n"_ba);
    QCOMPARE(f.selector().count(), 2);
}

void PatchesTest::anEditThatNoPatchCanHoldStaysADraft()
{
    Fixture f;
    QVERIFY(f.begin(applicationWith("yaml", "a: 1\nb: 1\n", R"({"us":{"a":2}})")) && f.showFor(u"us"_s));
    f.file().replaceText("a: 2 # low\nb: 1\n");
    QTRY_VERIFY(showsText(f.window, u"not your comments"_s));
    QVERIFY(!f.editor->isEdited());
    takePicture(f.window, u"patch-comment"_s);

    const QByteArray impossible = "a: 2\nb: null\n";
    f.file().replaceText(impossible);
    QTRY_VERIFY(f.file().message().contains(u"“b”"_s));
    QVERIFY(f.editor->isEdited() && !f.editor->isValid() && !f.selector().isEnabled());
    takePicture(f.window, u"patch-refused"_s);
    f.editor->discard();
    QVERIFY(f.selector().isEnabled());
    QCOMPARE(f.file().text(), "a: 2\nb: 1\n"_ba);
    QVERIFY(!f.editor->isEdited() && f.bannerTexts().isEmpty());

    const QByteArray invalid = "a: 3\nbanner: Sale: all prices in USD\nb: 7\n";
    f.file().replaceText(invalid);
    QVERIFY(f.showFor(u"All instances"_s)); // Before the editor has noticed the error
    QCOMPARE(f.selector().currentText(), u"us"_s);
    f.editor->views().replaceText(f.editor->document().replace(R"("name")", "\"area\": 1,\n  \"name\""));
    f.editor->views().select({u"shop"_s, 1});
    QCOMPARE(f.file().text(), invalid);

    f.editor->close();
    QCOMPARE(f.drafts.find(shop)->held.text, invalid);
    f.editor->open(shop);
    QTRY_COMPARE(f.file().text(), invalid);
    QTRY_COMPARE(f.selector().currentText(), u"us"_s);
    QVERIFY(f.editor->isEdited() && !f.editor->isValid() && f.bannerTexts().isEmpty());
    f.rest().put("/app/shop", applicationWith("yaml", "a: 1\nb: 1\nc: 1\n", R"({"us":{"a":2}})"));
    QTRY_VERIFY(click(f.window, u"Merge…"_s));
    QVERIFY(!f.editor->findChild<MergeDialog *>());
    f.file().replaceText("a: 3\nb: 7\n");
    QVERIFY(f.editor->isValid() && f.drafts.find(shop)->held.label.isEmpty());
    QVERIFY(f.editor->document().contains("area") && f.editor->document().contains(R"("b": 7)"));
}

void PatchesTest::aPatchIsADraftUntilItIsDiscarded()
{
    Fixture f;
    QVERIFY(f.begin(applicationWith("yaml", "a: 1\nb: 1\n", R"({"us":{"a":2}})")));
    f.file().replaceText("a: 1\nb: 5\n");
    QVERIFY(f.showFor(u"us"_s));
    QCOMPARE(f.file().text(), "a: 2\nb: 5\n"_ba);
    f.file().replaceText("a: 3\nb: 5\n");
    f.editor->close();
    f.editor->open(shop);
    QTRY_COMPARE(f.file().text(), "a: 1\nb: 5\n"_ba);
    QVERIFY(f.showFor(u"us"_s));
    QCOMPARE(f.file().text(), "a: 3\nb: 5\n"_ba);
    f.editor->discard();
    QCOMPARE(f.file().text(), "a: 2\nb: 1\n"_ba);

    f.file().replaceText("a: 4\nb: 1\n");
    QVERIFY(f.editor->isValid() && f.editor->isEdited());
    f.file().pane().undo();
    QTRY_VERIFY(!f.editor->isEdited());
}

void PatchesTest::aReviewShowsNoInternals()
{
    const QByteArray before = PatchEdit::of(applicationWith("env", "A=x\n", {}), "us", "A=~/old\n").document;
    const QByteArray after = PatchEdit::of(before, "us", "A=~/new\n").document;
    const QByteArray shown = VersionPair(shop, before, after, {}).shownTexts().back().plain;
    QVERIFY2(!shown.contains("nesoi_") && !shown.contains("Line breaks"), shown.constData());
    const ChangeSet set(shop, before, after);
    QCOMPARE(set.changes().last().label, u"Spelling of the patch for us"_s);
    for (const ChangeSet::Change &change : set.changes())
        QVERIFY(shown.split('\n').value(change.lines.after.begin).contains("~/new"));
}

void PatchesTest::wavesAreChosenFromLabels()
{
    Fixture f;
    QVERIFY(f.begin(applicationWith("yaml", "a: 1\n", {})));
    const RunningInstance europe(f.node.port(), u"eu1"_s, {u"--label"_s, u"eu"_s});
    const RunningInstance america(f.node.port(), u"us1"_s, {u"--label"_s, u"us"_s});
    QTRY_COMPARE(f.catalog.hosts().size(), 2);
    f.file().replaceText("a: 2\n");
    f.editor->rollOut();
    const PlanReview review(f.window);
    auto &waves = review.child<QLineEdit>("waves");
    QVERIFY(!waves.isVisible());
    takePicture(review.dialog(), u"waves-folded"_s);
    QVERIFY(click(review.dialog(), u"rolloutOptions"_s) && waves.isVisible());
    waves.setText(u"europe, u*"_s);
    QVERIFY(review.text().split(u'\n').contains(u"No running instance is known in these waves: europe"_s));
    takePicture(review.dialog(), u"waves-unknown"_s);

    waves.clear();
    QMenu &labels = *review.child<QPushButton>("addWave").menu();
    for (const int index : {1, 0}) {
        Q_EMIT labels.aboutToShow();
        QCOMPARE(labels.actions().size(), 2);
        labels.actions().at(index)->trigger();
    }
    QVERIFY(review.child<QAbstractButton>("rolloutOptions").text().contains(u"Waves: us,eu"_s));
    QVERIFY(!review.text().contains(u"these waves"_s) && review.send());
    QVERIFY(f.rest().get("/app/shop/rollout").body.contains("us,eu"));
}

QTEST_MAIN(PatchesTest)

} // namespace tst_patches

#include "tst_patches.moc"
