// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/applicationfile.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/resource/resourceeditor.h"
#include "editor/errortext.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "pagewindow.h"
#include "planreview.h"
#include "shell/banner/bannerstack.h"

#include <QAction>
#include <QtTest>

namespace tst_filewarnings
{

using namespace nesoi;
using namespace Qt::StringLiterals;

namespace
{

ResourcePath pathOf(const char *text = "/app/shop")
{
    return *ResourcePath::parse(text);
}

/// An editor that shows the application "shop" of a real node.
struct Fixture : PageWindow {
    ResourceEditor *editor = nullptr;

    [[nodiscard]] bool begin(const QByteArray &format, const QByteArray &file)
    {
        if (!start() || rest().put("/app/shop/config?format=" + format, file).status >= 300)
            return false;
        editor = new ResourceEditor(context);
        show(editor);
        editor->open(pathOf());
        return waitFor([this] { return editor->base().has_value(); });
    }
    [[nodiscard]] JsonEditor &config() const { return editor->views().configuration()->json(); }
    [[nodiscard]] QList<int> warnedLines() const
    {
        QList<int> lines;
        for (int line = 0; line < config().pane().lines(); ++line) {
            if ((config().pane().markersAtLine(line) & 1U << CodePane::WarningSign) != 0)
                lines << line + 1;
        }
        return lines;
    }
    [[nodiscard]] QString bannerLabels() const
    {
        QStringList texts;
        for (const QLabel *label : banners->findChildren<QLabel *>())
            texts << label->text();
        return texts.join(u'\n');
    }
};

Plan planOf(const QList<std::pair<ResourcePath, ConfigFile>> &files)
{
    Plan plan{.title = u"Test"_s};
    for (const auto &entry : files)
        plan.paths << entry.first;
    plan.decide = [files](const PlanStep &step) {
        const QByteArray document = "{\"name\": \"" + step.path().name().toByteArray() + "\"}";
        step.write(withFile(document, files.at(step.index()).second));
    };
    return plan;
}

} // namespace

/// Tests how the console says that programs may read a file differently.
class FileWarningsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachKindHasItsOwnText();
    void editorMarksTheLinesAndStaysValid();
    void editorFollowsTheSchema();
    void reviewNamesNewWarningsFirstAndOnlyOnce();
    void reviewKeepsTheSecretsOfAllSchemas();
    void warningsOfTheNodeAreShownAfterSending();
};

void FileWarningsTest::eachKindHasItsOwnText()
{
    QSet<QString> texts;
    constexpr int count = static_cast<int>(FileWarning::Kind::ByteOrderMark) + 1;
    for (int kind = 0; kind < count; ++kind) {
        const QString text = warningText({FileWarning::Kind(kind), 1, "a.b"});
        QVERIFY2(text.startsWith("a.b: "_L1) && text.endsWith(u'.'), qPrintable(text));
        texts << text;
    }
    QCOMPARE(texts.size(), count);
}

void FileWarningsTest::editorMarksTheLinesAndStaysValid()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "on: push\nmax: 10\n"));
    QCOMPARE(f.config().message(), QString());
    f.config().replaceText("pool:\n  min: 010\n  max: 20\ncountry: NO\n");
    QVERIFY(f.config().isValid());
    QCOMPARE(f.warnedLines(), (QList{2, 4}));
    f.config().goTo(0);
    for (const QString &expected :
         {u"2:3 pool.min: Nesoi and YAML 1.2 read 10, .* get 8"_s, u"4:1 .*\"NO\".*false"_s}) {
        f.editor->json().action(JsonEditor::Action::GoToError)->trigger();
        QVERIFY2(f.config().message().contains(QRegularExpression(expected)), qPrintable(f.config().message()));
    }
    takePicture(f.window, u"config-warning"_s);
    f.config().replaceText("min: 010\nmax: [\n");
    QVERIFY(!f.config().isValid());
    QCOMPARE(f.warnedLines(), QList<int>());
}

void FileWarningsTest::editorFollowsTheSchema()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "a: 1\npool.max: 500\n"));
    QCOMPARE(f.warnedLines(), QList<int>());
    f.rest().put("/app/shop/schema", R"({"properties": {"pool": {"properties": {"max": {"maximum": 100}}}}})");
    QTRY_COMPARE(f.warnedLines(), QList{2});
}

void FileWarningsTest::reviewNamesNewWarningsFirstAndOnlyOnce()
{
    Fixture f;
    const QByteArray old = "a: 010\nb: 011\nc: 012\nd: 013\n";
    QVERIFY(f.begin("yaml", old));
    f.config().replaceText(old + "password: !x7Tq\nmax: 3\n");
    f.editor->save();
    const PlanReview review(f.window);
    QVERIFY2(review.text().contains("Line 5: password: "_L1), qPrintable(review.text()));
    QVERIFY(!review.text().contains("x7Tq"_L1));
    takePicture(review.dialog(), u"plan-warnings"_s);
    QVERIFY(review.toggleChange(u"password"_s));
    QVERIFY(!review.text().contains("Line 5"_L1) && review.text().contains("Line 4: d: "_L1));
    QVERIFY(review.send());
    QCOMPARE(f.rest().get("/app/shop/config").body, old + "max: 3\n");
    QVERIFY(!f.bannerLabels().contains("warnings"_L1));
}

void FileWarningsTest::reviewKeepsTheSecretsOfAllSchemas()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "a: 1\n"));
    Plan plan = planOf({{pathOf(), {.format = ConfigFormat::Yaml, .text = "pin: 04711\n"}}});
    plan.schemas = {{pathOf(), R"([{"properties": {"pin": {"writeOnly": true}}}])"}};
    review(PlanTarget::of(f.context), plan, f.window);
    const PlanReview shown(f.window);
    QVERIFY2(shown.text().contains("Line 1: pin: "_L1) && !shown.text().contains("4711"_L1), qPrintable(shown.text()));
    QVERIFY(shown.send());
    QVERIFY(!f.bannerLabels().contains("4711"_L1));
}

void FileWarningsTest::warningsOfTheNodeAreShownAfterSending()
{
    Fixture f;
    QVERIFY(f.begin("yaml", "a: 1\n"));
    f.rest().put("/app/shop/schema", R"({"required": ["a"]})");
    const auto send = [&f](const QList<std::pair<ResourcePath, ConfigFile>> &files) {
        review(PlanTarget::of(f.context), planOf(files), f.window);
        return PlanReview(f.window).send();
    };
    const std::pair other(pathOf("/app/other"), ConfigFile{.text = "{}"});
    for (const bool isBatch : {false, true}) { // The schema's rules do not apply to a text.
        const std::pair text(pathOf(), ConfigFile{.format = ConfigFormat::Text, .text = isBatch ? "b" : "c"});
        QVERIFY(send(isBatch ? QList{text, other} : QList{text}));
        QVERIFY(f.waitForBanner(u"The node has accepted the change with warnings"_s));
        QVERIFY2(f.bannerLabels().contains("/app/shop: "_L1), qPrintable(f.bannerLabels()));
        takePicture(f.window, u"plan-node-warning"_s);
        QVERIFY(send({{pathOf(), {.text = R"({"a": 1})"}}}));
        QTRY_VERIFY(!f.bannerTexts().join(u' ').contains("warnings"_L1));
    }
}

QTEST_MAIN(FileWarningsTest)

} // namespace tst_filewarnings

#include "tst_filewarnings.moc"
