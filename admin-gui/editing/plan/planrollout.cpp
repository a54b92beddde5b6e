// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/planrollout.h"

#include "client/jobs/applicationfile.h"
#include "common/files/formats/configfile.h"
#include "common/values/secretreferences.h"
#include "editing/plan/planeffects.h"
#include "resource/application.h"
#include "resource/policy.h"

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Returns the names of the members that differ, apart from the file, its values and its pins.
QStringList changedOtherMembers(const QByteArray &before, const QByteArray &after)
{
    const auto one = parseStrictJson(asStd(before));
    const auto other = parseStrictJson(asStd(after));
    if (!one || !other)
        return {};
    QStringList names;
    for (const ConfigValue *document : {&*one, &*other}) {
        for (const ConfigValue &member : document->children) {
            const ConfigValue *counterpart = (document == &*one ? *other : *one).find(member.key);
            if (!counterpart || !haveSameValues(member, *counterpart))
                names << QString::fromStdString(member.key == spellingMember ? "for" : member.key);
        }
    }
    names.removeDuplicates();
    for (const QString &carried : {u"config"_s, u"config_file"_s, u"name"_s, u"updated_at"_s})
        names.removeAll(carried);
    names.removeAll(QString::fromUtf8(QByteArrayView(secretPinsMember)));
    return names;
}

/// Returns the parameters for the pins that a rollout changes, because its body is usually only the file.
ApiRequest::Query changedPins(const QByteArray &before, const QByteArray &after)
{
    const auto base = parseStrictJson(asStd(before));
    const auto candidate = parseStrictJson(asStd(after));
    if (!base || !candidate)
        return {};
    SecretPins stored = secretPinsOf(*base);
    const SecretNames referred = secretsReferredBy(*candidate);
    ApiRequest::Query query;
    for (const auto &[name, version] : secretPinsOf(*candidate)) {
        if (referred.contains(name) && stored[name] != version)
            query.append({"pin", toByteArray(name) + ':' + toByteArray(version)});
    }
    const SecretNames storedMarks = secretMarksOf(*base);
    const SecretNames keys = referenceKeysOf(*candidate);
    for (const std::string &mark : secretMarksOf(*candidate)) {
        if (keys.contains(mark) && !storedMarks.contains(mark))
            query.append({"pin", toByteArray(mark) + ':' + toByteArray(resolvedMark)});
    }
    return query;
}

} // namespace

bool PlanRollout::isPossible(const Plan &plan, const PlanItem &item)
{
    return !plan.request && item.path.kind() == ResourceKind::Application && !item.before.text.isNull()
        && !item.planned.isNull();
}

QString PlanRollout::problemOf(const PlanItem &item, const PlanDelivery &delivery, bool mayHaveInstances)
{
    const QString policy = item.policy ? QString::fromUtf8(item.policy->name) : QString();
    const bool isUrgent = delivery.isUrgent && item.policy;
    QString needsEmergency;
    if (item.policy && !item.mayBypass)
        needsEmergency = tr("Your token may not bypass the policy “%1”. Ask an administrator.").arg(policy);
    else if (item.policy && !delivery.isEmergency)
        needsEmergency = tr("The policy “%1” allows this only in an emergency.").arg(policy);
    if (!item.isRollout || (isUrgent && !item.mayBypass))
        return needsEmergency;
    if (item.pending == PlanItem::Pending::Rollout)
        return tr("Another rollout of this application is running. Wait for its end, or abort it.");
    if (item.pending == PlanItem::Pending::Proposal && !isUrgent)
        return tr("The proposal of another user is waiting. It must be approved or rejected first.");
    QStringList others = changedOtherMembers(item.before.text, item.text);
    others.removeAll(u"for"_s);
    if (!others.isEmpty())
        //: %1: names of fields of a JSON document.
        return QString(tr("A rollout changes only the configuration. Leave out the changes to %1, or send them without "
                          "a rollout.")
                           .arg(others.join(u", "_s))
                       + u' ' + needsEmergency)
            .trimmed();
    if (!mayHaveInstances && item.policy && item.policy->forbidsUntested)
        return tr("The policy “%1” forbids untested changes. Start an instance that can try the change.").arg(policy);
    if (!mayHaveInstances && !delivery.allowsUntested)
        return tr("No running instance can try the change. Start one, or allow an untested change.");
    return {};
}

ApiRequest PlanRollout::startRequest(const PlanItem &item, const PlanDelivery &delivery)
{
    const ConfigFile file = storedFile(item.text).value_or(EffectiveFile()).file;
    ApiRequest::Query query = delivery.options + changedPins(item.before.text, item.text);
    const bool changesPatches = changedOtherMembers(item.before.text, item.text).contains(u"for"_s);
    if (changesPatches)
        query.append({"document", QByteArray("true")});
    else
        query.append({"format", toByteArray(formatName(file.format))});
    if (delivery.allowsUntested)
        query.append({"allow_untested", QByteArray("true")});
    if (delivery.isUrgent && item.policy)
        query.append({"urgent", QByteArray("true")});
    return {.method = ApiRequest::Method::Post,
            .path = item.path.part(ResourceKind::Rollout).text(),
            .query = query,
            .body = changesPatches ? withFile(item.text, file) : toByteArray(file.bytes()),
            .ifMatch = item.before.etag};
}

bool PlanRollout::needsApproval(const PlanItem &item, const PlanDelivery &delivery)
{
    return item.isRollout && item.policy && item.policy->approvals > 0 && !delivery.isUrgent;
}

QStringList PlanRollout::notesOf(const PlanItem &item, const PlanDelivery &delivery)
{
    if (!item.isRollout && item.isToSend() && item.mayBypass && !delivery.isEmergency && !item.policy)
        return {tr("A restart budget applies, so the instances will take turns. To give them the change at once, tick "
                   "“Emergency”.")};
    if (!item.isRollout)
        return {};
    QStringList notes;
    if (item.policy && !delivery.isUrgent)
        notes << (item.policy->approvals == 0
                      ? tr("The policy “%1” requires a rollout.")
                      : tr("The policy “%1” requires a rollout, which starts after %Ln approval(s).", nullptr,
                           item.policy->approvals))
                     .arg(QString::fromUtf8(item.policy->name));
    if (const auto file = storedFile(item.text); file && file->source != EffectiveFile::Source::File)
        notes << tr("A rollout distributes a file, so the configuration will be stored as a JSON file.");
    return notes;
}

QString PlanRollout::resultText(const PlanResult &items)
{
    QStringList started;
    QStringList proposed;
    for (const PlanItem &item : items) {
        if (item.isDone() && item.isRollout)
            (item.outcome->isPending ? proposed : started) << item.shownPath();
    }
    QStringList lines;
    if (!started.isEmpty())
        //: %1: paths of applications.
        lines << tr("Rollout started: %1").arg(joinFirst(started, u", "_s, 3));
    if (!proposed.isEmpty())
        //: %1: paths of applications.
        lines << tr("Rollout proposed, but not started yet: %1").arg(joinFirst(proposed, u", "_s, 3));
    return lines.join(u'\n');
}

} // namespace nesoi
