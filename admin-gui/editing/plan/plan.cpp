// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/plan.h"

#include "editing/plan/plandialog.h"
#include "editing/plan/planeffects.h"
#include "editing/plan/planrollout.h"
#include "editing/resource/drafts.h"
#include "editing/resource/secretdialog.h"
#include "editing/writenotice.h"
#include "shell/banner/bannerstack.h"
#include "shell/window/mainwindow.h"

#include <QLineEdit>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns a banner that replaces the previous one of this cluster.
Banner resultBanner(const PlanTarget &target, const QString &text)
{
    return {.severity = Banner::Severity::Good,
            .text = text,
            .reason = text.endsWith(u' ' + target.shown.title) ? QString() : target.shown.title,
            .key = u"plan:%1"_s.arg(quintptr(&target.client))};
}

/// Makes a banner disappear when the client leaves its cluster.
void tieToCluster(const PlanTarget &target, const QString &key)
{
    const auto remove = [&banners = target.banners, key] { banners.remove(key); };
    QObject::connect(&target.client, &ClusterClient::clusterLeft, &target.banners, remove, Qt::SingleShotConnection);
    QObject::connect(&target.client, &QObject::destroyed, &target.banners, remove);
}

void postWithUndo(const PlanTarget &target, Banner banner, const Plan &undo, WriteRisk risk)
{
    const QByteArray only = undo.paths.size() == 1 ? undo.paths.first().text() : QByteArray();
    target.banners.setProperty(banner.key.toUtf8().constData(), only); // For withdrawUndo()
    // The banner stays if the user cancels the review.
    banner.actions = {{undo.isUndo ? PlanDialog::tr("Undo…") : PlanDialog::tr("Redo…"),
                       [target, undo] { review(target, undo, *target.banners.window()); }, false}};
    banner.offersUndo = undo.isUndo;
    WriteNotice::post(target.client, target.banners, banner, risk);
    tieToCluster(target, banner.key);
}

/// Returns the plan that takes back all that was written, or may have been. It needs no history.
Plan inverseOf(const Plan &plan, const PlanResult &items)
{
    QList<UndoableChange> changes;
    for (const PlanItem &item : items) {
        if (!item.isRollout && (item.isDone() || (item.outcome && item.outcome->mayBeWritten)))
            changes << UndoableChange{.path = item.path,
                                      .existed = !item.before.text.isNull(),
                                      .text = item.isDone() ? item.outcome->now.text : item.text,
                                      .beforeText = item.before.text};
    }
    if (plan.isOrdered)
        std::ranges::reverse(changes);
    Plan inverse = undoPlan(changes);
    inverse.isOrdered = plan.isOrdered;
    inverse.isIndivisible = plan.isIndivisible; // Half of a rename would delete the only copy.
    inverse.hidesTexts = plan.hidesTexts;
    inverse.schemas = plan.schemas;
    inverse.changed = plan.changed;
    if (plan.isUndo) {
        inverse.title = PlanDialog::tr("Redo %Ln change(s)", nullptr, static_cast<int>(changes.size()));
        inverse.doneText = [](int count) { return PlanDialog::tr("%Ln change(s) redone", nullptr, count); };
        inverse.isUndo = false;
    }
    return inverse;
}

void reportResult(const PlanTarget &target, const Plan &plan, const PlanResult &items)
{
    const auto count = [&items](auto matches) { return static_cast<int>(std::ranges::count_if(items, matches)); };
    const int done = count(&PlanItem::isStored);
    const int kept
        = count([](const PlanItem &item) { return item.keepsRevived && item.state == PlanItem::State::Unchanged; });
    const int missed = count([](const PlanItem &item) {
        return item.isChosen && !item.isDone() && item.state != PlanItem::State::Unchanged;
    });
    const bool hasOwnText = plan.doneText && (!plan.isIndivisible || missed == 0);
    const QString keptText
        = kept == 0 ? QString() : PlanDialog::tr("%Ln host(s) came back and were kept", nullptr, kept);
    if (done == 0 && kept > 0)
        target.banners.post(resultBanner(target, keptText));
    if (count(&PlanItem::isDone) == 0)
        return;
    QStringList warnings;
    QStringList paths;
    WriteRisk risk = WriteRisk::None;
    for (const PlanItem &item : items) {
        if (item.isDone())
            risk = std::max(risk, item.outcome->risk);
        if (item.isStored())
            paths << item.shownPath();
        else if (item.isDone())
            withdrawUndo(target, item.path);
        for (const QString &warning : item.isDone() ? item.outcome->warnings : QStringList())
            warnings << QString::fromLatin1(item.path.text()) + u": "_s + warning;
    }
    reportWarnings(target, warnings);
    const QString missedText
        = missed == 0 ? QString() : PlanDialog::tr("%Ln other(s) could not be changed.", nullptr, missed);
    // This banner does not stay, because the state of a rollout soon changes.
    if (const QString rollouts = PlanRollout::resultText(items); !rollouts.isEmpty())
        WriteNotice::post(
            target.client, target.banners,
            {.text = rollouts, .reason = missedText, .key = u"rollouts"_s, .lifetime = std::chrono::seconds(8)}, risk);
    if (done == 0)
        return;
    Banner banner = resultBanner(
        target, hasOwnText ? plan.doneText(done) : PlanDialog::tr("%Ln resource(s) changed", nullptr, done));
    const bool isNamed = done == 1 && banner.text.contains(paths.first());
    QStringList details{isNamed ? QString() : joinFirst(paths, u", "_s, 3), banner.reason, keptText};
    if (missed > 0) {
        banner.severity = Banner::Severity::Warning;
        details << missedText;
    }
    details.removeAll(QString());
    banner.reason = details.join(u'\n');
    if (banner.text.isEmpty() || plan.request)
        WriteNotice::post(target.client, target.banners, banner, risk);
    else
        postWithUndo(target, banner, inverseOf(plan, items), risk);
}

/// Brings back a reason that was typed for the same change, but not sent. A draft keeps its own reason. Of the other
/// plans, the window remembers the last one.
void keepReason(PlanDialog &dialog, const PlanTarget &target)
{
    const Plan &plan = dialog.run().plan();
    const Draft *draft = target.drafts && plan.paths.size() == 1 ? target.drafts->find(plan.paths.first()) : nullptr;
    std::function<void(const QString &)> keep;
    if (draft && !plan.editedText.isNull() && draft->text == plan.editedText) {
        dialog.reasonField().setText(draft->reason);
        keep = [drafts = target.drafts, path = plan.paths.first()](const QString &text) {
            drafts->setReason(path, text);
        };
    } else {
        const QString key = QString::number(qHashMulti(0, target.shown.title, plan.title, plan.paths));
        dialog.reasonField().setText(
            target.banners.property("unsentReason").toHash().value(key, plan.reason).toString());
        keep = [&banners = target.banners, key](const QString &text) {
            banners.setProperty("unsentReason", QVariantHash{{key, text}});
        };
    }
    QObject::connect(&dialog.reasonField(), &QLineEdit::textChanged, &dialog, keep);
    QObject::connect(&dialog, &QDialog::accepted, &dialog, [keep] { keep({}); });
}

/// Creates the dialog. If the last review of the window was about the same resources and was not sent, the dialog
/// begins with its options for rollouts.
PlanDialog *makeReviewDialog(const PlanTarget &target, Plan plan, QWidget &parent)
{
    const QString key = QString::number(qHashMulti(0, target.shown.title, plan.paths));
    if (const QVariant kept = target.banners.property("unsentOptions").toHash().value(key); kept.isValid())
        plan.delivery.options = kept.value<ApiRequest::Query>();
    auto *dialog = new PlanDialog(target, std::move(plan), &parent);
    BannerStack &banners = target.banners;
    QObject::connect(dialog, &QDialog::finished, &banners, [dialog, &banners, key](int result) {
        const QVariantHash unsent{{key, QVariant::fromValue(dialog->rolloutOptions())}};
        banners.setProperty("unsentOptions", result == QDialog::Accepted ? QVariantHash() : unsent);
    });
    return dialog;
}

} // namespace

QDialog &review(const PlanTarget &target, Plan plan, QWidget &parent)
{
    PlanTarget named = target;
    if (const auto *window = qobject_cast<MainWindow *>(target.banners.window()); window && named.shown.title.isEmpty())
        named.shown = window->connectionState();
    if (named.shown.title.isEmpty())
        named.shown.title = target.client.state().node.toText();
    plan.changed = [changed = plan.changed, guard = QPointer(&parent)] {
        if (changed && guard)
            changed();
    };
    PlanDialog *dialog = makeReviewDialog(named, std::move(plan), parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(
        dialog, &QDialog::finished, dialog,
        [dialog, target, &parent] {
            const Plan &ended = dialog->run().plan();
            const PlanResult &items = dialog->run().items();
            for (const PlanItem &item : items)
                showSecret(dialog->hasLeftCluster() ? nullptr : &target.client, item.path,
                           item.outcome.value_or(SendOutcome()), &parent);
            if (!dialog->hasLeftCluster())
                reportResult(target, ended, items);
            if (!dialog->hasLeftCluster() && std::ranges::any_of(items, &PlanItem::isDone))
                ended.changed();
            if (ended.finished)
                ended.finished(items);
        },
        Qt::SingleShotConnection);
    dialog->open();
    keepReason(*dialog, named); // Opening would select the reason, so that the next key replaces it.
    return *dialog;
}

void reportWarnings(const PlanTarget &target, const QStringList &warnings)
{
    constexpr qsizetype maxShown = 5;
    const QString key = u"warnings:%1"_s.arg(quintptr(&target.client));
    if (warnings.isEmpty())
        return target.banners.remove(key);
    target.banners.post({.severity = Banner::Severity::Warning,
                         .text = PlanDialog::tr("The node has accepted the change with warnings"),
                         .reason = joinFirst(warnings, u"\n"_s, maxShown),
                         .key = key});
    tieToCluster(target, key);
}

void withdrawUndo(const PlanTarget &target, const ResourcePath &application)
{
    const QString key = resultBanner(target, {}).key;
    if (target.banners.property(key.toUtf8().constData()).toByteArray() == application.text())
        target.banners.remove(key);
}

void offerUndo(const PlanTarget &target, const QString &text, const Plan &undo, WriteRisk risk)
{
    postWithUndo(target, resultBanner(target, text), undo, risk);
}

} // namespace nesoi
