// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/plan.h"

#include "client/catalog/attentionreport.h"
#include "client/catalog/catalog.h"
#include "client/jobs/resourcetexts.h"
#include "client/transport/timeparser.h"
#include "common/files/formats/format.h"
#include "editing/plan/planeffects.h"
#include "editor/text/changeset.h"
#include "store/entitytag.h"

#include <QCoreApplication>
#include <QMap>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Provides the translation context for the texts below.
struct Planners {
    Q_DECLARE_TR_FUNCTIONS(nesoi::Planners)
};

QString shownName(const ResourcePath &path)
{
    return QString::fromLatin1(path.isPart() ? QByteArrayView(path.text()) : path.name());
}

// ---- Undoing

void bringBack(const PlanStep &step, const QByteArray &version, const QByteArray &text = {})
{
    step.setRestored(version);
    if (step.now().etag.isEmpty() && step.path().traits().hasIssuedSecret)
        step.warn(Planners::tr("The token gets a new secret, which is shown only once."));
    if (!text.isNull())
        return step.write(text);
    if (step.now().etag.isEmpty() && isHookKind(step.path().kind()))
        step.warn(Planners::tr(
            "If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards."));
    step.readEarlier(version, [step](const QByteArray &earlier) { step.write(earlier); });
}

/// working: the time of the version that instances still run, or ran before they failed.
void bringBackWorking(const PlanStep &step, qint64 working)
{
    const ApiRequest request{.path = step.path().text() + "/history", .query = {{"limit"_ba, "1000"_ba}}};
    step.fetch(request, [=](const ApiResponse &response) {
        const ConfigValue history = parseResponse(asStd(response.body));
        for (const ConfigValue &version : history.children) { // The newest comes first.
            if (const auto time = parseTime(toByteArray(version.at("updated_at").text)); !time || *time > working)
                continue;
            if (&version - history.children.data() > 1)
                step.warn(Planners::tr("This returns to the last version that worked, and undoes all later changes."));
            return bringBack(step, toByteArray(version.at("etag").text));
        }
        step.refuse(response.ok() ? Planners::tr("Its earlier content is not known.") : response.reason());
    });
}

/// Writes the stored version with only those changes that lead from one text to another.
/// conflict: the refusal if the stored version has a third value for their keys, which stand for %1.
void replayTexts(const PlanStep &step, const QByteArray &from, const QByteArray &to, const QString &conflict)
{
    const auto identity = [](const ChangeSet::Change &one) { return QStringList{one.key, one.before, one.after}; };
    const ChangeSet wanted(step.path(), from, to, step.item(step.index()).schema);
    ChangeSet all(step.path(), step.now().text, to, wanted.schemaText());
    // Lines have no key. If equal ones have changed elsewhere, it is not known which of them are meant.
    QHash<QStringList, int> surplus;
    for (const ChangeSet::Change &change : wanted.changes())
        --surplus[identity(change)];
    for (qsizetype i = 0; i < all.changes().size(); ++i) {
        const auto found = surplus.find(identity(all.changes().at(i)));
        all.setChosen(i, found != surplus.end());
        if (found != surplus.end())
            ++*found;
    }
    QStringList touched;
    for (const ChangeSet::Change &change : wanted.changes()) {
        if (step.now().text != to && surplus[identity(change)] != 0)
            touched << change.label;
    }
    if (!touched.isEmpty())
        step.refuse(conflict.arg(joinFirst(touched, u", "_s, 5)));
    else if (const auto text = all.result())
        step.write(*text);
    else
        step.refuse(Planners::tr("This change does not fit the stored version. Edit that version instead."));
}

/// Returns whether the change has replaced one known version by another, and the resource still exists.
bool canReplay(const PlanStep &step, const UndoableChange &change)
{
    return change.existed && !change.etag.isEmpty() && !change.before.isEmpty() && !step.now().etag.isEmpty();
}

void replayVersions(const PlanStep &step, const QByteArray &from, const QByteArray &to, const QString &conflict)
{
    step.readEarlier(from, [=](const QByteArray &fromText) {
        step.readEarlier(to, [=](const QByteArray &toText) { replayTexts(step, fromText, toText, conflict); });
    });
}

void decideUndo(const PlanStep &step, const UndoableChange &change)
{
    const auto undoIf = [step, change](bool isAsWritten) {
        if (!isAsWritten && canReplay(step, change))
            replayVersions(step, change.etag, change.before,
                           Planners::tr("A later change has also changed %1. Undo that change first."));
        else if (!isAsWritten)
            step.refuse(Planners::tr("This resource has been changed in the meantime."));
        else if (!change.existed)
            step.remove();
        else if (change.before.isEmpty() && change.beforeText.isNull())
            step.refuse(Planners::tr("Its earlier content is not known."));
        else
            bringBack(step, change.before, change.beforeText);
    };
    const ResourceSnapshot &now = step.now();
    if (now.text == change.beforeText && change.existed != now.etag.isEmpty())
        step.write(now.text); // It is as before already.
    else if (!change.text.isNull())
        undoIf(now.text == change.text);
    else if (isSameEtag(now.etag, change.etag) || now.etag.isEmpty() || change.etag.isEmpty())
        undoIf(isSameEtag(now.etag, change.etag));
    else // A host has a new ETag after each heartbeat.
        step.readEarlier(change.etag, [undoIf, now](const QByteArray &written) { undoIf(written == now.text); });
}

// ---- Deleting

QString deletionTitle(const ResourcePath &first, int count)
{
    const QString name = shownName(first);
    const QString subject = shownName(first.subject());
    switch (first.kind()) {
    case ResourceKind::Application:
        return count == 1 ? Planners::tr("Delete the application %1?").arg(name)
                          : Planners::tr("Delete %Ln application(s)?", nullptr, count);
    case ResourceKind::Host:
        //: %1: name of a host, %2: name of a service.
        return count == 1 ? Planners::tr("Delete the host %1 of %2?").arg(name, subject)
                          : Planners::tr("Delete %Ln host(s)?", nullptr, count);
    case ResourceKind::Token:
        return Planners::tr("Delete the token %1?").arg(name);
    case ResourceKind::Policy:
        return Planners::tr("Delete the policy %1?").arg(name);
    case ResourceKind::Schema:
        return Planners::tr("Delete the schema of %1?").arg(subject);
    default:
        return count == 1 ? Planners::tr("Remove the web-hook %1?").arg(name)
                          : Planners::tr("Remove %Ln web-hook(s)?", nullptr, count);
    }
}

QStringList hostDeletionNotes(const QList<ResourcePath> &paths, const Catalog &catalog, bool areExpired)
{
    QMap<QByteArray, qsizetype> hosts; // By service.
    for (const ResourcePath &path : paths)
        ++hosts[path.collection().name().toByteArray()];
    hosts.removeIf([&services = catalog.services()](const QMap<QByteArray, qsizetype>::iterator &service) {
        const qsizetype row = services.find(service.key());
        return row < 0 || services.at(row).hosts != service.value();
    });
    QStringList notes;
    if (hosts.size() == 1)
        //: %1: name of a service.
        notes << Planners::tr("The service %1 has no other hosts, so it will disappear as well.")
                     .arg(QString::fromLatin1(hosts.firstKey()));
    else if (!hosts.isEmpty())
        notes << Planners::tr("%Ln service(s) have no other hosts, so they will disappear as well.", nullptr,
                              static_cast<int>(hosts.size()));
    if (areExpired)
        return notes << Planners::tr("Hosts that come back before they are deleted are kept.");
    return notes
        << (paths.size() == 1
                ? Planners::tr("Clients no longer find it. If it is still running, it may register itself again.")
                : Planners::tr(
                    "Clients no longer find them. Those that are still running may register themselves again."));
}

int countHooks(const QList<ResourcePath> &applications, const SortedTable<HookRow> &hooks)
{
    int count = 0;
    for (const ResourcePath &path : applications) {
        const QByteArray prefix = path.hooks().text() + '/';
        for (auto row = hooks.lowerBound({prefix}); row < hooks.size() && hooks.at(row).path.startsWith(prefix); ++row)
            ++count;
    }
    return count;
}

QStringList deletionNotes(const QList<ResourcePath> &paths, const Catalog &catalog, bool areExpired)
{
    switch (paths.first().kind()) {
    case ResourceKind::Application:
        if (const int hooks = countHooks(paths, catalog.hooks()))
            return {Planners::tr("%Ln web-hook(s) stay, and are notified of the deletion.", nullptr, hooks)};
        return {};
    case ResourceKind::Host:
        return hostDeletionNotes(paths, catalog, areExpired);
    case ResourceKind::Token:
        return {Planners::tr("Its users lose access at once. A new token with the same name gets a different secret.")};
    case ResourceKind::Hook:
    case ResourceKind::PrefixHook:
        return {Planners::tr("Its receiver will no longer be notified.")};
    default:
        return {};
    }
}

// ---- Renaming

/// The plan lists the new resources, and then the old ones in reverse order. So partner is the same from both ends.
void decideRename(const PlanStep &step, const PlanItem &partner, bool isNew)
{
    const PlanItem &old = isNew ? partner : step.item(step.index());
    const bool isSchema = old.path.kind() == ResourceKind::Schema;
    const QByteArray &text = old.before.text;
    const ResourcePath &to = isNew ? step.path() : partner.path;
    const QByteArray renamed = isSchema ? text : renamedText(to, text);
    if (old.state == PlanItem::State::Failed)
        step.refuse(old.problem);
    else if (text.isNull() && isSchema)
        step.write(step.now().text);
    else if (text.isNull())
        step.refuse(Planners::tr("It has been deleted."));
    else if (isHookKind(old.path.kind()) && hasHiddenSecret(text))
        step.refuse(Planners::tr("This web-hook has a secret, which nodes never show. Create the new web-hook "
                                 "yourself, and enter the secret there."));
    else if (!isNew && partner.isDone() && partner.text != renamed)
        step.refuse(
            Planners::tr("The resource was changed after it was copied, so both the original and the copy exist."));
    else if (isNew && !step.now().etag.isEmpty() && !(isSchema && step.now().text == text))
        step.refuse(Planners::tr("%1 already exists.").arg(QString::fromLatin1(to.text())));
    else
        step.write(isNew ? renamed : QByteArray());
}

} // namespace

Plan undoPlan(const QList<UndoableChange> &changes)
{
    Plan plan{.title = Planners::tr("Undo %Ln change(s)", nullptr, static_cast<int>(changes.size())), .isUndo = true};
    plan.doneText = [](int count) { return Planners::tr("%Ln change(s) undone", nullptr, count); };
    for (const UndoableChange &change : changes)
        plan.paths << change.path;
    plan.decide = [changes](const PlanStep &step) { decideUndo(step, changes.at(step.index())); };
    return plan;
}

Plan undoPlan(const UndoableChange &change, const AttentionReport &status)
{
    const qint64 changedAt = parseRecordTag(change.etag).value_or(RecordVersion()).time.toMicroseconds();
    if (const qint64 working = status.workingVersionOf(change.path.text()); working > 0 && working < changedAt)
        return workingVersionPlan(change.path, status);
    Plan plan = undoPlan({change});
    const AttentionEntry *entry = status.worstOf(change.path.text());
    if (!entry || entry->service().isEmpty() || entry->blamedPath() != change.path.text() || !change.existed
        || change.before.isEmpty())
        return plan;
    plan.decide = [change](const PlanStep &step) {
        if (!isSameEtag(step.now().etag, change.etag))
            step.warn(Planners::tr("This also undoes later changes. Clear the boxes of those that should stay."));
        bringBack(step, change.before);
    };
    return plan;
}

Plan workingVersionPlan(const ResourcePath &application, const AttentionReport &status)
{
    Plan plan = restorePlan(application, {});
    plan.isUndo = true;
    plan.delivery.allowsUntested = status.worstOf(application.text())->isOutage();
    plan.decide = [working = status.workingVersionOf(application.text())](const PlanStep &step) {
        bringBackWorking(step, working);
    };
    return plan;
}

Plan restorePlan(const ResourcePath &path, const QByteArray &version)
{
    const QString name = QString::fromLatin1(path.text());
    //: %1: path of a resource.
    return {.title = Planners::tr("Restore %1").arg(name),
            //: %1: path of a resource.
            .doneText = [name](int) { return Planners::tr("%1 was restored").arg(name); },
            .paths = {path},
            .decide = [version](const PlanStep &step) { bringBack(step, version); }};
}

Plan applyAgainPlan(const UndoableChange &change)
{
    Plan plan = restorePlan(change.path, change.etag);
    //: %1: path of a resource.
    plan.title = Planners::tr("Apply the change of %1 again").arg(QString::fromLatin1(change.path.text()));
    plan.doneText = {};
    plan.decide = [change](const PlanStep &step) {
        if (change.etag.isEmpty())
            return step.remove();
        if (canReplay(step, change))
            return replayVersions(
                step, change.before, change.etag,
                Planners::tr("Another change has also changed %1. Use “Merge…” on the page “Changes”."));
        if (!step.now().etag.isEmpty())
            step.warn(Planners::tr("This also undoes later changes. Clear the boxes of those that should stay."));
        bringBack(step, change.etag);
    };
    return plan;
}

Plan writePlan(const ResourcePath &path, const QByteArray &text, const ResourceSnapshot &seen)
{
    const QString name = QString::fromLatin1(path.text());
    //: %1: path of a resource.
    return {.title = Planners::tr("Save %1").arg(name),
            //: %1: path of a resource.
            .doneText = [name](int) { return Planners::tr("%1 was saved").arg(name); },
            .paths = {path},
            .decide = [text](const PlanStep &step) { step.write(text); },
            .seen = {{path, seen}},
            .editedText = text};
}

Plan deletePlan(const QList<ResourcePath> &paths, const Catalog &catalog)
{
    QHash<ResourcePath, qint64> expired; // With the times of their last heartbeats.
    QSet<ResourcePath> held;
    for (const ResourcePath &path : paths) {
        const bool isHost = path.kind() == ResourceKind::Host;
        const qsizetype row = isHost ? catalog.hosts().find({path.collection().name(), path.name()}) : -1;
        if (row >= 0 && catalog.hosts().at(row).isExpired())
            expired.insert(path, catalog.hosts().at(row).updatedAt);
        if (row >= 0 && catalog.hosts().at(row).isHeld)
            held << path;
    }
    Plan plan{.title = deletionTitle(paths.first(), static_cast<int>(paths.size())),
              .paths = paths,
              .notes = deletionNotes(paths, catalog, expired.size() == paths.size()),
              .isDeletion = true};
    plan.doneText = [name = shownName(paths.first()), isSingle = paths.size() == 1](int count) {
        //: %1: name of a resource.
        return isSingle ? Planners::tr("%1 was deleted").arg(name)
                        //: Number of applications, hosts or web-hooks.
                        : Planners::tr("%Ln resource(s) deleted", nullptr, count);
    };
    plan.decide = [expired, held](const PlanStep &step) {
        if (held.contains(step.path()))
            step.warn(Planners::tr("A floor holds this host, so clients still use it."));
        if (!expired.contains(step.path()) || step.now().etag.isEmpty())
            step.remove();
        else if (step.now().updatedAt == expired.value(step.path()))
            step.removeExpired();
        else
            step.refuse(Planners::tr("The host has come back, so it is kept."));
    };
    return plan;
}

Plan maintenancePlan(const QList<ResourcePath> &hosts, bool takesOut)
{
    const int count = static_cast<int>(hosts.size());
    Plan plan{.title = takesOut ? Planners::tr("Take %Ln host(s) out of service", nullptr, count)
                                : Planners::tr("Put %Ln host(s) back in service", nullptr, count),
              .button = takesOut ? Planners::tr("&Take Out of Service") : Planners::tr("&Put Back in Service"),
              .isIndivisible = count == 1,
              .hidesTexts = true};
    plan.doneText = [takesOut](int done) {
        return takesOut ? Planners::tr("%Ln host(s) taken out of service", nullptr, done)
                        : Planners::tr("%Ln host(s) put back in service", nullptr, done);
    };
    if (takesOut)
        plan.notes << Planners::tr(
            "Clients do not find a host that is out of service, even if it sends heartbeats or restarts.");
    for (const ResourcePath &host : hosts)
        plan.paths << host.part(ResourceKind::Maintenance);
    plan.decide = [takesOut](const PlanStep &step) {
        if (!takesOut)
            step.remove();
        else if (step.now().text.isNull())
            step.write("{\"host\": " + jsonString(step.path().collection().name()) + '}');
        else
            step.write(step.now().text);
    };
    return plan;
}

Plan renamePlan(const ResourcePath &from, const ResourcePath &to)
{
    //: %1: the old name of a resource, %2: the new one.
    Plan plan{.title = Planners::tr("Rename %1 to %2").arg(shownName(from), shownName(to)),
              //: Button: changes the name of the resource.
              .button = Planners::tr("&Rename"),
              .paths = {to, from},
              .isOrdered = true,
              .isIndivisible = true};
    if (from.kind() == ResourceKind::Application) {
        plan.paths = {to.part(ResourceKind::Schema), to, from, from.part(ResourceKind::Schema)};
        plan.notes << Planners::tr("Web-hooks, token rules and the history stay with the old name.");
    }
    //: %1: the old name of a resource, %2: the new one.
    QString done = Planners::tr("%1 is now called %2").arg(shownName(from), shownName(to));
    plan.doneText = [done](int) { return done; };
    plan.decide = [count = plan.paths.size()](const PlanStep &step) {
        decideRename(step, step.item(count - 1 - step.index()), step.index() < count / 2);
    };
    return plan;
}

} // namespace nesoi
