// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "applicationfiles.h"
#include "common/files/patches/patches.h"
#include "common/text/encoding.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/mergedialog.h"
#include "editing/resource/resourceeditor.h"
#include "editor/jsoneditor.h"
#include "editor/mergeview.h"
#include "editor/pane/codepane.h"
#include "pagewindow.h"
#include "planreview.h"

#include <QComboBox>
#include <QtTest>

namespace tst_configeditor
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

const ResourcePath shop = *ResourcePath::applications().member("shop");
const QByteArray poolSchema = R"({"properties": {"pool": {"properties": {"max": {"enum": [20, "20"]}}},
    "pool.max": {"const": "20"}, "hosts": {"items": {"type": "string"}}}})";

void replaceWord(JsonEditor &editor, const QByteArray &word, const QString &replacement)
{
    const qsizetype at = editor.text().indexOf(word);
    QVERIFY(at >= 0);
    editor.pane().select({at, word.size()});
    QTest::keyClicks(&editor.pane(), replacement);
}

QList<int> markedLines(const JsonEditor &editor)
{
    QList<int> lines;
    for (int line = 0; line < editor.pane().lines(); ++line) {
        if ((editor.pane().markersAtLine(line) & 1U << CodePane::ErrorSign) != 0)
            lines << line + 1;
    }
    return lines;
}

/// An editor that shows the application "shop" of a real node.
struct Fixture : PageWindow {
    ResourceEditor *editor = nullptr;

    /// format: empty if the body is the value of `config`.
    [[nodiscard]] bool begin(const QByteArray &format, const QByteArray &body)
    {
        if (!start())
            return false;
        editor = new ResourceEditor(context);
        show(editor);
        return store(format, body) && reopen();
    }
    [[nodiscard]] bool store(const QByteArray &format, const QByteArray &body)
    {
        if (format.isEmpty())
            return rest().put("/app/shop", applicationBody("shop", body)).status < 300;
        return rest().put("/app/shop/config?format=" + format, body).status < 300;
    }
    [[nodiscard]] bool reopen() const
    {
        editor->close();
        editor->open(shop);
        return waitFor([this] { return editor->base().has_value(); });
    }
    [[nodiscard]] JsonEditor &config() const { return editor->views().configuration()->json(); }
    [[nodiscard]] QComboBox &chooser() const { return *editor->findChild<QComboBox *>(u"format"_s); }
    void choose(const QString &format) const { Q_EMIT chooser().activated(chooser().findText(format)); }
    [[nodiscard]] QByteArray file() { return rest().get("/app/shop/config").body; }
    [[nodiscard]] bool save() const
    {
        editor->save();
        return PlanReview(window).send();
    }
};

} // namespace

/// Tests the tabs "Configuration" and "Schema" of an application.
class ConfigEditorTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void filesKeepTheirBytes();
    void newLinesEndAndAreIndentedLikeTheOthers();
    void refusesCharactersThatTheEncodingLacks();
    void editsSurviveASwitchOfTabs();
    void invalidTextsStayInTheDraft();
    void marksErrorsOfSyntaxAtTheirLine();
    void marksViolationsAtTheirLine();
    void marksViolationsThatAPatchCauses();
    void checksNumbersOfEnvWithASchemaOf2020();
    void namesYamlAndCommentsInJson();
    void changesTheFormat();
    void showsTheValuesOfAStoredMismatch();
    void changesThatAreLeftOutStayInTheEditor();
    void keysOfANewSectionAreChosenOneByOne();
    void changesThatARolloutLeftOutAreNotChosenAgain();
    void patchesAreEditedInEachFormat();
    void mergesTheLinesOfAFileAndTheOtherMembers();
    void selectsASearchHit();
    void wrapsLinesAndOffersToReplace();
    void scrollsBackAfterALongLineWasFormatted();
    void editsTheSchemaFromAProposal();
};

void ConfigEditorTest::filesKeepTheirBytes()
{
    const auto utf16 = [](const QByteArray &text) {
        return QByteArray::fromStdString(*encodeText(text.toStdString(), Encoding::Utf16LeBom));
    };
    const QByteArray ini = "[a]\r\n\tname = Old é\n";
    const QList<std::tuple<QByteArray, QByteArray, QByteArray>> files{
        {"yaml", yamlFile(), yamlFile().replace("Old", "new")},
        {"text", fragileFile() + "Old", fragileFile() + "new"},
        {"json", "{\"a\":\t\"Old\", // x\r\n}", "{\"a\":\t\"new\", // x\r\n}"},
        {"properties", "k\xE4se = Old\r", "k\xE4se = new\r"},
        {"ini", utf16(ini), utf16(QByteArray(ini).replace("Old", "new"))}};
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    for (const auto &[format, before, after] : files) {
        QVERIFY(f.store(format, before) && f.reopen());
        QVERIFY(f.config().isVisible());
        QCOMPARE(f.config().text().toStdString(), decodeText(before.toStdString()).text);
        replaceWord(f.config(), "Old", u"new"_s);
        QVERIFY(f.editor->isEdited());
        QVERIFY(f.save());
        QCOMPARE(f.file(), after);
        QVERIFY(!f.editor->isEdited() && f.drafts.isEmpty());
    }
}

void ConfigEditorTest::newLinesEndAndAreIndentedLikeTheOthers()
{
    Fixture f;
    QVERIFY(f.begin("toml", "[a]\r\n\tb = 1"));
    f.config().goTo(f.config().text().size());
    QTest::keyClick(&f.config().pane(), Qt::Key_Return);
    QTest::keyClicks(&f.config().pane(), u"c = 2"_s);
    QCOMPARE(f.config().text(), "[a]\r\n\tb = 1\r\n\tc = 2"_ba);
}

void ConfigEditorTest::refusesCharactersThatTheEncodingLacks()
{
    Fixture f;
    QVERIFY(f.begin("properties", "k\xE4se = 1\n"));
    f.config().replaceText("käse = 1 €\n");
    QVERIFY(!f.config().isValid());
    QVERIFY(f.config().message().contains("Latin-1"_L1));
    QVERIFY(!f.editor->isValid());
    replaceWord(f.editor->json(), "latin-1", u"utf-8"_s);
    QVERIFY(f.save());
    QCOMPARE(f.file(), "käse = 1 €\n"_ba);
}

void ConfigEditorTest::editsSurviveASwitchOfTabs()
{
    Fixture f;
    QVERIFY(f.begin("", R"({"size": 1.10, "colour": "blue"})"));
    QCOMPARE(f.config().text(), "{\n  \"size\": 1.10,\n  \"colour\": \"blue\"\n}\n"_ba);
    const QByteArray before = f.editor->document();
    replaceWord(f.config(), "blue", u"green"_s);
    f.editor->showTab(&f.editor->json());
    QCOMPARE(f.editor->json().text(), QByteArray(before).replace("blue", "green"));
    replaceWord(f.editor->json(), "1.10", u"2.50"_s);
    f.editor->views().setCurrentIndex(0);
    QCOMPARE(f.config().text(), "{\n  \"size\": 2.50,\n  \"colour\": \"green\"\n}\n"_ba);

    f.editor->discard();
    QVERIFY(f.config().text().contains("blue"));
    f.config().pane().undo();
    QVERIFY(f.editor->document().contains("green"));
    f.config().pane().redo();
    QVERIFY(waitFor([&] { return !f.editor->isEdited(); }));

    // This would be a valid document.
    f.config().replaceText(R"(1, "for": {})");
    QVERIFY(!f.editor->isValid());
}

void ConfigEditorTest::invalidTextsStayInTheDraft()
{
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    for (const char *format : {"", "yaml"}) {
        QVERIFY(f.store(format, "{\"a\": \"blue\"}") && f.reopen());
        replaceWord(f.config(), "\"blue\"", u"[\"open"_s);
        const QByteArray typed = f.config().text();
        QVERIFY(f.reopen());
        QCOMPARE(f.config().text(), typed);
        QVERIFY(!f.config().isReadOnly() && !f.config().isValid());
        f.editor->discard();
    }
}

void ConfigEditorTest::marksErrorsOfSyntaxAtTheirLine()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "# Pool\npool:\n  max: 20\n  min: 2\n"));
    replaceWord(f.config(), "min", u"max"_s);
    f.editor->save();
    QVERIFY(!f.window.findChild<PlanDialog *>());
    QVERIFY(f.config().isVisible());
    QCOMPARE(f.config().message(), u"4:3 Not valid as YAML: this key occurs twice."_s);
    QCOMPARE(markedLines(f.config()), QList{4});
}

void ConfigEditorTest::marksViolationsAtTheirLine()
{
    const QList<std::tuple<QByteArray, QByteArray, QList<int>>> files{
        {"yaml", "max: 1\nhosts:\n  - a\n  - 2\npool:\n  # max\n  max: 99\n", {4, 7}},
        {"toml", "max = 1\nhosts = [\n'a',\n2]\n[pool]\n\nmax = 99", {4, 7}},
        {"json", "{\"max\": 1, // max\r\n\"hosts\": [\r\n2], \"pool\": {\r\n\"max\":\r\n99}}", {3, 4}},
        {"ini", "max = 1\n[other]\nmax = 2\n[pool]\n; max\nmax = 99\n", {6}},
        {"env", "pool.max=20\nA='x\ny'\nexport pool.max=99\n", {4}},
        {"properties", "a = x\\\r  y\rpool.max = 99\r", {3}},
        {"", R"({"max": 1, "pool": {"max": 99}})", {4}}};
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    for (const auto &[format, text, lines] : files) {
        f.rest().remove("/app/shop/schema");
        QVERIFY(f.store(format, format.isEmpty() || format == "json" ? "{}" : "") && f.reopen());
        f.config().replaceText(text);
        f.config().action(JsonEditor::Action::Format)->setEnabled(format.isEmpty());
        f.config().action(JsonEditor::Action::Format)->trigger();
        QVERIFY(f.config().isValid());
        QCOMPARE(f.rest().put("/app/shop/schema", poolSchema).status, 201); // The editor follows the schema.
        QVERIFY(waitFor([&] { return !f.config().isValid(); }));
        QCOMPARE(markedLines(f.config()), lines);
        for (const int line : lines) {
            f.editor->json().action(JsonEditor::Action::GoToError)->trigger();
            QCOMPARE(f.config().pane().lineAt(f.config().pane().caret()) + 1, line);
        }
        QVERIFY2(f.config().message().contains("pool.max must"_L1), qPrintable(f.config().message()));
        takePicture(f.window, u"config-violation-"_s + QString::fromLatin1(format));
        f.editor->discard();
    }
}

void ConfigEditorTest::marksViolationsThatAPatchCauses()
{
    Fixture f;
    QVERIFY(f.begin("", R"({"pool": {"max": 20}})"));
    f.rest().put("/app/shop/schema", poolSchema);
    QVERIFY(waitFor([&] { return !f.editor->schema().isNull(); }));
    f.editor->edit(
        "{\"config\": {\"pool\": {}},\n\"for\": {\"canary\":\n{\"pool\": {\"max\": 9}}},\n\"name\": \"shop\"}");
    QCOMPARE(markedLines(f.editor->json()), QList{3});
    QVERIFY(f.config().message().contains("canary"_L1));
}

void ConfigEditorTest::checksNumbersOfEnvWithASchemaOf2020()
{
    Fixture f;
    QVERIFY(f.begin("env", "PORT=80\nPIN=4711\n"));
    QWidget *tab = f.editor->addSchemaTab([](const QByteArray &) { return "{}"_ba; });
    f.editor->showTab(tab);
    JsonEditor &schema = *tab->findChild<JsonEditor *>();
    QVERIFY(f.waitForBanner(u"This application has no schema yet"_s));
    QByteArray text = R"({"$schema": "https://json-schema.org/draft/2020-12/schema", "unevaluatedProperties": false,
        "properties": {"PORT": {"$ref": "#/$defs/port", "maximum": 79}, "PIN": {"$ref": "#/$defs/pin"}},
        "$defs": {"port": {"type": "integer"}, "pin": {"writeOnly": true}}})";
    schema.replaceText(text);
    QVERIFY(waitFor([&] { return !schema.isValid(); }));
    QCOMPARE(markedLines(schema), QList{2});
    schema.replaceText(text.replace("79", "9000"));
    QVERIFY(f.save());
    QVERIFY(waitFor([&] { return !f.editor->schema().isNull(); }));

    f.editor->views().setCurrentIndex(0);
    for (const char *invalid : {"PORT=9001\n", "PORT=http\n", "OTHER=1\n"}) {
        f.config().replaceText(invalid);
        QVERIFY2(!f.config().isValid(), invalid);
        QCOMPARE(markedLines(f.config()), QList{1});
    }
    f.config().replaceText("PORT=8080\nPIN=4712\n");
    f.editor->save();
    const PlanReview review(f.window);
    QCOMPARE(review.child<QAbstractItemView>("changes").model()->index(1, 1).data().toString(), u"*** → ***"_s);
    QVERIFY(review.send());
    QCOMPARE(f.file(), "PORT=8080\nPIN=4712\n"_ba);
}

void ConfigEditorTest::namesYamlAndCommentsInJson()
{
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    const QList<std::pair<QByteArray, QString>> cases{{"pool:\n  max: 20\n", u"This is YAML"_s},
                                                      {"[pool]\nmax = 20\n", u"This is TOML"_s},
                                                      {"{\n// why\n\"a\": 1}", u"no comments"_s},
                                                      {"{\"a\": 1 # why\n}", u"no comments"_s},
                                                      {"{\"a\": yes}", u"true, false and null"_s}};
    for (const auto &[text, message] : cases) {
        f.config().replaceText(text);
        QVERIFY(!f.config().isValid());
        QVERIFY2(f.config().message().contains(message), qPrintable(f.config().message()));
    }
}

void ConfigEditorTest::changesTheFormat()
{
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    QCOMPARE(f.chooser().currentText(), u"JSON"_s);
    f.config().replaceText("# Mine\nrate: 1.10\n");
    f.choose(u"YAML"_s);
    QVERIFY(f.save());
    QCOMPARE(f.file(), "# Mine\nrate: 1.10\n"_ba);
    QCOMPARE(f.chooser().currentText(), u"YAML"_s);

    f.choose(u"JSON"_s);
    QVERIFY(f.save());
    QCOMPARE(f.file(), "{\n  \"rate\": 1.10\n}\n"_ba);
    QVERIFY(!f.rest().get("/app/shop").body.contains("config_file"));

    f.rest().put("/app/shop", R"({"name": "shop", "config": 1, "config_file": "mine"})");
    QVERIFY(waitFor([&] { return !f.chooser().isEnabled(); }));
}

void ConfigEditorTest::showsTheValuesOfAStoredMismatch()
{
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    f.rest().put("/app/shop?restore=true", mismatchBody("shop"));
    QVERIFY(waitFor([&] { return f.config().text().contains("2.50"); }));
    const auto *notice = f.editor->findChild<QLabel *>(u"configNotice"_s);
    QVERIFY(notice->isVisible());
    f.choose(u"YAML"_s);
    QVERIFY(!notice->isVisible());
    QVERIFY(f.save());
    QCOMPARE(f.file(), f.config().text());
}

void ConfigEditorTest::changesThatAreLeftOutStayInTheEditor()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "first: 1\nb: 2\nc: 3\nlast: 4\n"));
    f.config().replaceText("first: 10\nb: 2\nc: 3\nlast: 40\n");
    f.editor->save();
    const PlanReview review(f.window);
    QVERIFY(review.toggleChange(u"last"_s));
    QVERIFY(review.send());
    QCOMPARE(f.file(), "first: 10\nb: 2\nc: 3\nlast: 4\n"_ba);
    QVERIFY(f.editor->isEdited() && f.drafts.contains(shop));

    QVERIFY(f.reopen());
    f.config().replaceText("first: 10\nb: 2\nc: 3\nlast: 40x\n");
    f.editor->save();
    PlanReview(f.window).cancel();
    f.config().replaceText("first: 10\nb: 2\nc: 30\nlast: 40\n");
    f.editor->save();
    takePicture(PlanReview(f.window).dialog(), u"left-out-before"_s);
    QVERIFY(PlanReview(f.window).send()); // Without a conflict.
    QCOMPARE(f.file(), "first: 10\nb: 2\nc: 30\nlast: 4\n"_ba);
    f.editor->save();
    const PlanReview last(f.window);
    QVERIFY(!last.canSend() && last.toggleChange(u"last"_s) && last.send());
    QCOMPARE(f.file(), "first: 10\nb: 2\nc: 30\nlast: 40\n"_ba);
}

void ConfigEditorTest::keysOfANewSectionAreChosenOneByOne()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "max: 1\n"));
    f.config().replaceText("max: 1\nmail:\n  from: staging\n  retries: 3\n");
    f.editor->save();
    const PlanReview review(f.window);
    QVERIFY(review.toggleChange(u"mail.from"_s) && review.send());
    QCOMPARE(f.file(), "max: 1\nmail:\n  retries: 3\n"_ba);
}

void ConfigEditorTest::changesThatARolloutLeftOutAreNotChosenAgain()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "host: prod\nmax: 1\n"));
    QCOMPARE(f.rest().put("/policies/prod", R"({"name": "prod", "covers": "/app/*"})").status, 201);
    f.editor->edit(f.editor->document().replace("\"name\"", R"("for": {"eu": {"max": 3}}, "name")"));
    f.config().replaceText("host: staging\nmax: 2\n");
    f.editor->save();
    const PlanReview review(f.window);
    QVERIFY(review.toggleChange(u"host"_s) && click(review.dialog(), u"untested"_s) && review.send());
    QTRY_VERIFY(f.editor->base()->text.contains("max: 2"));
    QVERIFY(patchesOf(parseJsonOrNull(asStd(f.editor->base()->text))).find("eu"));
    QCOMPARE(f.file(), "host: prod\nmax: 2\n"_ba);
    QCOMPARE(f.config().text(), "host: staging\nmax: 2\n"_ba);
    f.editor->save();
    const PlanReview next(f.window);
    QVERIFY(next.isOpen());
    QCOMPARE(next.dialog().run().items().first().text, f.editor->base()->text);
}

void ConfigEditorTest::patchesAreEditedInEachFormat()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "a: x\n"));
    const QMap<QByteArray, QByteArray> files{{"json", "{\"a\": \"x\"}\n"}, {"yaml", "a: x\n"}, {"toml", "a = 'x'\n"},
                                             {"properties", "a=x\n"},      {"env", "a=x\n"},   {"ini", "a=x\n"}};
    const auto patches
        = [&f] { return toByteArray(printCompact(patchesOf(parseJsonOrNull(asStd(f.rest().get("/app/shop").body))))); };
    for (const auto &[format, file] : files.asKeyValueRange()) {
        QVERIFY(f.store(format, file) && f.reopen());
        f.editor->edit(
            f.editor->document().replace("\"name\"", R"("for": {"eu": {"a": "v1"}, "us": {"a": "v1"}}, "name")"));
        QVERIFY2(f.save(), format);

        f.editor->edit(f.editor->document().replace("v1", "v2"));
        f.config().replaceText(QByteArray(file).replace('x', 'y'));
        f.editor->save();
        const PlanReview review(f.window);
        QVERIFY2(review.toggleChange(u"a (patch for us)"_s), format);
        takePicture(review.dialog(), u"review-patches"_s);
        QVERIFY2(review.send(), format);
        QCOMPARE(patches(), R"({"eu":{"a":"v2"},"us":{"a":"v1"}})"_ba);
        QCOMPARE(f.file(), QByteArray(file).replace('x', 'y'));

        f.editor->json().apply(editMember(f.editor->document(), "for", {}));
        QVERIFY2(f.save(), format);
        QCOMPARE(patches(), "{}"_ba);
    }
}

void ConfigEditorTest::mergesTheLinesOfAFileAndTheOtherMembers()
{
    for (const bool ownersConflict : {false, true}) {
        Fixture f;
        QVERIFY(f.begin("yaml", "\uFEFFa: 1\r\nb: 1\r\nc: 1\r\nd: 1"));
        f.editor->edit(f.editor->document().replace("\"name\"", "\"owner\": \"ann\", \"name\""));
        f.config().replaceText("a: 2\r\nb: 2\r\nc: 1\r\nd: 1");
        QVERIFY(f.store("yaml", "\uFEFFa: 1\r\nb: 3\r\nc: 3 # why\r\nd: 1"));
        const QByteArray theirs = ownersConflict ? R"({"owner": "bob",)" : R"({"area": 7,)";
        f.rest().put("/app/shop", theirs + f.rest().get("/app/shop").body.sliced(1));
        QSignalSpy read(f.editor, &ResourceEditor::read);
        QVERIFY(waitFor([&] {
            return !read.isEmpty()
                && read.last()[0].value<ResourceSnapshot>().text.contains(ownersConflict ? "bob" : "area");
        }));
        f.editor->save();
        auto *dialog = openDialog<MergeDialog>(f.window);
        QVERIFY(dialog);
        QVERIFY(QRect(0, 0, 1000, 620).contains(QRect({}, dialog->minimumSizeHint())));
        if (ownersConflict) {
            QVERIFY(!dialog->view().result().text().contains("config"));
            dialog->view().resolve(MergeView::Choice::Mine);
            dialog->view().save();
        }
        QCOMPARE(dialog->view().conflictCount(), 1);
        takePicture(*dialog, u"merge-file"_s);
        dialog->view().resolve(MergeView::Choice::Theirs);
        dialog->view().save();
        QVERIFY(PlanReview(f.window).send());
        QCOMPARE(f.file(), "\uFEFFa: 2\r\nb: 3\r\nc: 3 # why\r\nd: 1"_ba);
        QVERIFY(f.rest().get("/app/shop").body.simplified().contains(R"("owner": "ann")"));
        QCOMPARE(f.rest().get("/app/shop").body.contains("area"), !ownersConflict);
    }
}

void ConfigEditorTest::selectsASearchHit()
{
    Fixture f;
    QVERIFY(f.begin("text", QByteArray("a Needle\n").repeated(400)));
    const auto selectedLine = [&f](const TextHit &hit, const JsonEditor &editor) {
        f.editor->close();
        f.editor->open(shop);
        f.editor->selectHit({pageId::applications, u"/app/shop"_s, hit}); // It has not been read yet.
        const CodePane &pane = editor.pane();
        const bool isSelected = waitFor([&] { return pane.isVisible() && pane.selectedText() == hit.text; });
        return isSelected ? pane.lineAt(pane.caret()) + 1 : 0;
    };
    QCOMPARE(selectedLine({u"Needle"_s, 304, true}, f.config()), 304);
    QVERIFY(f.config().pane().firstVisibleLine() > 200);
    QVERIFY(f.store("", R"(["shop", "shop"])"));
    QCOMPARE(selectedLine({u"shop"_s, 4, false}, f.config()), 3);
    QCOMPARE(selectedLine({u"shop"_s, 6, false}, f.editor->json()), 6);
}

void ConfigEditorTest::wrapsLinesAndOffersToReplace()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "a: 1"));
    f.config().setFocus();
    QTest::keyClick(&f.config().pane(), Qt::Key_Z, Qt::AltModifier);
    QVERIFY(f.config().pane().isWrapping());
    QTest::keyClick(&f.config().pane(), Qt::Key_H, Qt::ControlModifier);
    const QList<QLineEdit *> fields = f.config().findChildren<QLineEdit *>();
    QCOMPARE(std::ranges::count_if(fields, &QWidget::isVisible), 2);
    QVERIFY(!f.editor->isEdited());
}

void ConfigEditorTest::scrollsBackAfterALongLineWasFormatted()
{
    Fixture f;
    QVERIFY(f.begin("", "{}"));
    CodePane &pane = f.config().pane();
    f.config().replaceText('[' + QByteArray("1234567, ").repeated(100) + "0]");
    pane.goTo(pane.length());
    const auto offset = [&pane] { return pane.SendScintilla(QsciScintillaBase::SCI_GETXOFFSET); };
    QVERIFY(offset() > 0);
    QVERIFY(f.save());
    QVERIFY(pane.lines() > 100);
    QCOMPARE(offset(), 0);
}

void ConfigEditorTest::editsTheSchemaFromAProposal()
{
    Fixture f;
    QVERIFY(f.begin("", R"({"size": 1})"));
    QWidget *tab = f.editor->addSchemaTab([](const QByteArray &document) {
        return document.contains("size") ? R"({"required": ["size"]})"_ba : "{}"_ba;
    });
    f.editor->showTab(tab);
    JsonEditor &schema = *tab->findChild<JsonEditor *>();
    QVERIFY(waitFor([&] { return schema.text().contains("size"); }));
    QVERIFY(f.waitForBanner(u"This application has no schema yet"_s));
    takePicture(f.window, u"config-schema"_s);
    replaceWord(schema, "size", u"colour"_s);
    QVERIFY(!schema.isValid()); // The stored configuration lacks it.
    schema.replaceText("{\"properties\": {\"size\": {\n\"type\": \"number\",\n\"minimum\": 2}}}");
    QVERIFY(!schema.isValid());
    QCOMPARE(markedLines(schema), QList{3});
    schema.replaceText("{\n\"type\": \"int\"}");
    QVERIFY(!schema.isValid());
    QCOMPARE(markedLines(schema), QList{2});

    f.editor->views().setCurrentIndex(0);
    QVERIFY(!f.editor->action(ResourceEditor::Action::Save)->isEnabled());
    f.editor->showTab(tab);
    QVERIFY(waitFor([&] { return schema.text().contains("int"); }));
    QVERIFY(click(f.window, u"discard"_s));
    QVERIFY(f.save());
    QVERIFY(f.rest().get("/app/shop/schema").body.contains("size"));
    QVERIFY(f.drafts.isEmpty());
    QVERIFY(waitFor([&] { return f.editor->schema().contains("size"); }));
}

QTEST_MAIN(ConfigEditorTest)

} // namespace tst_configeditor

#include "tst_configeditor.moc"
