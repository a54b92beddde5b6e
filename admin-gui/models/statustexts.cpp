// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/statustexts.h"

#include "client/catalog/rowparser.h"
#include "common/api/instances/instanceaction.h"
#include "common/text/names.h"
#include "models/agetext.h"
#include "models/hostmodel.h"

#include <QDateTime>
#include <QJsonArray>
#include <QLocale>
#include <QStringList>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxStatusTextLength = 600;

/// Reads the details of an entry.
struct EntryDetails {
    const QJsonObject &object;

    [[nodiscard]] QString text(QStringView key) const { return object[key].toString(); }
    [[nodiscard]] int count(QStringView key) const { return object[key].toInt(); }
    [[nodiscard]] QString number(QStringView key) const { return QLocale().toString(count(key)); }
    [[nodiscard]] QDateTime time(QStringView key) const { return QDateTime::fromString(text(key) + u'Z', Qt::ISODate); }
    [[nodiscard]] QString timeText(QStringView key) const
    {
        return QLocale().toString(time(key).toLocalTime(), QLocale::ShortFormat);
    }
    [[nodiscard]] bool hasExpired() const { return time(u"expires") < QDateTime::currentDateTimeUtc(); }
    [[nodiscard]] QString expiryText() const { return timeText(u"expires"); }
    /// Returns both ends of each broken link.
    [[nodiscard]] QString linksText() const
    {
        QStringList pairs;
        const QJsonArray links = object[u"links"].toArray();
        for (const QJsonValue link : links)
            pairs << link[0].toString() + u" ↔ "_s + link[1].toString();
        return pairs.join(u", "_s) + (count(u"count") > pairs.size() ? u", …"_s : QString());
    }
};

QString statusTextLine(const QString &text)
{
    return (text.size() > maxStatusTextLength ? QString(text.first(maxStatusTextLength) + u'…') : text).simplified();
}

/// Returns "name: text", or the one of them that is not empty.
QString attributedText(const QString &name, const QString &text)
{
    return name + (name.isEmpty() || text.isEmpty() ? QString() : u": "_s) + text;
}

} // namespace

QString StatusTexts::subject(const AttentionEntry &entry)
{
    if (entry.path == "/cluster")
        return tr("Cluster");
    return statusTextLine(entry.details[u"address"].toString(QString::fromLatin1(entry.path)));
}

StatusTexts::Description StatusTexts::describe(const AttentionEntry &entry)
{
    if (!entry.isRejection && (!entry.type || !entry.situation))
        return {statusTextLine(entry.summary), statusTextLine(entry.nextStep)};
    Description description = entry.isRejection
        ? Description{tr("Your proposal was rejected."), tr("Edit the change, and propose it again."), tr("rejected")}
        : withOwnDetails(entry,
                         describeSituation(*entry.situation, entry.details, describeType(*entry.type, entry.details)));
    QString &summary = description.summary;
    if (const RolloutHost failure = parseHostFailure(entry.details); !failure.cause.name().empty()) {
        const QString host = QString::fromStdString(failure.blamedPath()).section(u'/', 2);
        summary += u' ' + attributedText(host, instanceFailureText(failure));
    }
    const QString author = attributedText(entry.details[u"by"].toString(), entry.details[u"reason"].toString());
    if (!author.isEmpty() && entry.type != StatusType::VersionReverted) // Its reason is a sentence of the leader.
        summary += u" (%1)"_s.arg(author);
    summary = statusTextLine(summary);
    return description;
}

QString StatusTexts::slowStartAdvice()
{
    //: After a rollback. The words with dashes are options, and "nesoi run" is a command.
    return tr("If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run "
              "--start-timeout.");
}

/// The table of the words for the usual situation of each type.
StatusTexts::Description StatusTexts::describeType(StatusType type, const QJsonObject &object)
{
    using enum StatusType;
    const EntryDetails details{object};
    const int instances = details.count(u"instances");
    const auto counted = [&details](const QString &text, const QString &nextStep) {
        const QString example = attributedText(details.text(u"host").section(u'/', 2), details.text(u"detail"));
        return Description{text.arg(details.number(u"count")) + u' ' + example, nextStep};
    };
    const QString seeLogs = tr("See the logs of these instances.");
    const QString checkNetwork = tr("Check that the nodes are running and can reach each other.");
    const QString checkDisk = tr("Check the free disk space and the node's log.");
    switch (type) {
    case ServiceUnhealthy:
    case InstancesUnhealthy: {
        //: %1 and %2: numbers of instances of a service.
        const QString count = tr("%1 of %2 healthy").arg(details.number(u"healthy"), details.number(u"instances"));
        return {attributedText(count, details.text(u"detail")) + u'.' + actionText(object), seeLogs, count};
    }
    case ServiceStarting:
        return {tr("No instance serves, because all are restarting or starting.") + actionText(object),
                tr("If this lasts, see the logs of the instances.")};
    case ServiceDown:
        return {tr("No host is usable (expired: %1, out of service: %2).")
                        .arg(details.number(u"expired"), details.number(u"maintenance"))
                    + actionText(object),
                tr("Start an instance, or put a host back into service."),
                //: State of a service that has no usable host.
                tr("down")};
    case ServiceGone:
        return {tr("The last instance of the service is gone."),
                tr("If this is not intended, see the logs of its instances and the recent changes."),
                //: State of a service whose last host was deleted.
                tr("gone")};
    case HostsMissing:
        return {tr("Hosts are missing since the restore (returned: %1, in the backup: %2).")
                    .arg(details.number(u"returned"), details.number(u"hosts")),
                tr("If the tokens of the instances are newer than the backup, issue them again.")};
    case MasterLost:
        //: %1: path of a host.
        return {tr("The service has lost its master %1.").arg(details.text(u"master")),
                tr("Bring that host back, or make another one the master.")};
    case HostsExpired:
        return {tr("%1 of %Ln host(s) expired.", nullptr, details.count(u"hosts")).arg(details.number(u"expired")),
                tr("Restart their programs, or delete the hosts that are gone for good.")};
    case HostsDisabled:
        return {tr("%1 of %Ln host(s) out of service.", nullptr, details.count(u"hosts"))
                    .arg(details.number(u"maintenance")),
                tr("Put them back in service when they are ready.")};
    case FloorHolding:
        //: The floor is the smallest share of a service's hosts that must be alive.
        return {tr("The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).")
                    .arg(details.number(u"alive"), details.number(u"held")),
                tr("Restart their programs, or delete the hosts that are gone for good."), tr("below its floor")};
    case TokenRefused:
        //: %1: name of a token.
        return {tr("%Ln host(s) expired because of refused tokens, such as “%1”.", nullptr, details.count(u"count"))
                    .arg(details.text(u"client")),
                tr("Extend or correct these tokens, or give the instances new ones.")};
    case NameShared:
        return counted(tr("Host names that several instances use: %1."), tr("Give each instance its own name."));
    case ReloadFailing:
        return counted(tr("Instances whose reload keeps failing: %1."), seeLogs);
    case TemplateFailing:
        return counted(tr("Instances that cannot render a template: %1."), seeLogs);
    case FileEdited:
        return counted(tr("Instances whose file was edited or deleted outside of Nesoi: %1."),
                       tr("The next reload or restart discards the edit, so store it in Nesoi first. If the program "
                          "rewrites its own file, use --keep-edits, or remove that file from the application if that "
                          "is a folder. An edited file that has left a folder stays until you delete it."));
    case HealthFlapping:
        return counted(tr("Instances whose health keeps changing: %1."), seeLogs);
    case InstancesWaiting:
        return counted(tr("Instances that are waiting for their configuration: %1."), seeLogs);
    case PolicyDeleted:
        return {tr("The policy was deleted, so its rules no longer apply."),
                tr("If this is not intended, undo the deletion.")};
    case SecretDestroyed:
        return {tr("Its version of the secret “%1” was destroyed, so no new instance can start.")
                    .arg(details.text(u"secret")),
                tr("Roll out another version of the secret.")};
    case WebHookFailing:
        return {tr("%Ln delivery attempt(s) to a web-hook failed.", nullptr, details.count(u"attempts")),
                tr("See its deliveries for the cause, and check the receiver.")};
    case TokenExpiring:
        //: %1: date and time.
        return {(details.hasExpired() ? tr("The token expired on %1.") : tr("The token expires on %1."))
                    .arg(details.expiryText()),
                tr("Extend or replace the token, or delete it if it is no longer used.")};
    case VersionRefused:
        return {
            tr("%1 of %Ln instance(s) refused the current version.", nullptr, instances).arg(details.number(u"count")),
            tr("Correct the configuration, or undo the change."), tr("refused")};
    case VersionOutdated:
        return {
            tr("An outdated version runs on %1 of %Ln instance(s).", nullptr, instances).arg(details.number(u"count")),
            seeLogs, tr("old version")};
    case VersionKept:
        return {tr("A version that the restored backup lacks runs on %1 of %Ln instance(s).", nullptr, instances)
                    .arg(details.number(u"count")),
                tr("Roll that configuration out again, because new instances cannot get it.")};
    case ApplicationDeleted:
        return {tr("The application was deleted, but is still used by %Ln instance(s).", nullptr, instances),
                tr("If this is not intended, undo the deletion.")};
    case PatchIgnored:
        return {tr("Patches are ignored by %Ln instance(s) with an older nesoi.", nullptr, details.count(u"count")),
                tr("Upgrade nesoi on these hosts.")};
    case VersionReverted:
        return {tr("The last change was reverted, because most instances had refused it."),
                tr("Fix the cause, and roll the change out again."), tr("reverted")};
    case RevertBlocked:
        return {tr("The refused version cannot be reverted automatically."),
                tr("Correct the configuration, or undo the change.")};
    case StoredUntested:
        return {tr("A change was stored untested for some or all instances."), tr("Review the change in the history."),
                tr("untested")};
    case ProposalFailed:
        //: %1: English text that says why.
        return {tr("A proposed change could not start. %1").arg(details.text(u"detail")),
                tr("Fix the cause, and roll the change out again."), tr("not started")};
    case RolloutRunning:
        return {tr("A rollout is in step %1 of %2.").arg(details.number(u"step"), details.number(u"steps")),
                tr("Follow its progress, or abort it."), tr("rolling out")};
    case RolloutWaiting:
        return {tr("A rollout is waiting for approval (%1 of %2).")
                    .arg(details.number(u"approved"), details.number(u"approvals")),
                tr("A person other than its author must review and approve it."), tr("needs approval")};
    case RolloutRolledBack:
        return {tr("The rollout was rolled back."), tr("Fix the cause, and roll the change out again."),
                tr("rolled back")};
    case EmergencyWrite:
        return {tr("An emergency write or an urgent rollout bypassed the policy."),
                tr("Review the change in the history."), tr("emergency")};
    case ChangeOverwritten:
        return {tr("A change was overwritten by a write that had not seen it."),
                tr("Open it in the history, and make it again. If it is not needed, acknowledge this entry.")};
    case LinkBroken:
        //: %1: pairs of addresses.
        return {tr("Nodes are running, but cannot reach each other directly: %1.").arg(details.linksText()),
                tr("Check the network and the firewalls between them. Allow UDP and TCP in both directions.")};
    case TimestampsAhead:
        //: %1: date and time.
        return {tr("Stored timestamps lie in the future, up to %1. Until then, further changes of these resources "
                   "get wrong times, too.")
                    .arg(details.timeText(u"until")),
                tr("Check the clocks of all nodes. If they are right, this ends by itself at that time.")};
    case NodeDead:
        return {tr("The node is dead."), tr("Start it again, or remove it from the cluster.")};
    case NodeLeft:
        return {tr("The node has left the cluster."), tr("Start it again if it is still needed.")};
    case NodeSuspect:
        return {tr("The node has been silent for longer than usual."), checkNetwork};
    case NodeCutOff:
        return {tr("The node is cut off from the majority."), checkNetwork};
    case NodeBehind:
        return {tr("The node may lack recent changes."), checkNetwork};
    case NoLeader:
        return {tr("There is no leader, so web-hooks and rollouts are paused."), checkNetwork};
    case NodeDiskFailing:
        return {tr("The node cannot write to its disk."), checkDisk};
    case NodeFileDamaged:
        return {tr("The node's data file is damaged."), tr("Read the node's log before you stop it.")};
    case NodeDiskLow:
        return {tr("The node's disk is nearly full."), checkDisk};
    case NodeDiskSlow:
        return {tr("The node's disk is slow."), tr("Check the disk and what else uses it.")};
    case BackupOld:
        return {tr("The last backup has failed or is too old."), checkDisk};
    case NodeStorageFull:
        return {tr("The data uses more than 80 % of --max-storage."), tr("Delete data, or raise the limit.")};
    case NodeClockWrong:
        return {tr("The node's clock is wrong."), tr("Synchronize the clocks with NTP.")};
    case SecretsKeyMissing:
        return {tr("The node lacks a key that secrets are encrypted with."), tr("Give all nodes the same keys.")};
    case IssuerKeysMissing:
        return {tr("The node has no keys of a trusted issuer, so sign-ins with its JWTs fail."),
                tr("See the node's log for the issuer and the cause.")};
    case CertificateExpiring:
    case CertificateExpired:
        //: %1: date and time.
        return {(details.hasExpired() ? tr("The certificate expired on %1.") : tr("The certificate expires on %1."))
                    .arg(details.expiryText()),
                tr("Renew the certificate.")};
    case BackupRestored:
        return {tr("The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back."),
                tr("Revoke, rotate or destroy them again. Then acknowledge this warning.")};
    case MixedReleases:
        return {tr("The nodes run different releases: %1.").arg(details.text(u"releases")), tr("Finish the upgrade.")};
    case VoterAbsent:
        // The list of nodes lacks a voter that the connected node has never met.
        return {tr("This voter is absent."),
                object.contains(u"address") ? tr("Start it, or hand its vote over to another node.")
                                            : tr("Start it, or hand its vote over with nesoi voters set.")};
    case VotersIncomplete:
        return {tr("There are too few voters, or their change is stuck."),
                tr("Start the missing nodes, and run nesoi voters set.")};
    case ClusterOpen:
        return {tr("The cluster is open: anyone who can reach a node can read and change everything."),
                tr("Give the nodes a cluster key.")};
    }
    return {};
}

/// The table of the words for each situation. usual: those of the entry's type.
StatusTexts::Description StatusTexts::describeSituation(StatusSituation situation, const QJsonObject &object,
                                                        const Description &usual)
{
    using enum StatusSituation;
    const QString application = object[u"application"].toString();
    const auto advise = [&usual](const QString &nextStep) { return Description{usual.summary, nextStep, usual.label}; };
    const auto explain = [&usual](const QString &sentence, const QString &nextStep) {
        return Description{usual.summary + u' ' + sentence, nextStep, usual.label};
    };
    const QString checkDisks = tr("Check the disks and the permissions on these hosts.");
    switch (situation) {
    case Usual:
    case Crashed:
    case InMaintenance:
    case NoneReturned:
    case TokensExpired:
    case HeldInSite:
    case HostExpired:
    case Urgent:
    case SpareNode:
    case ChangeStuck:
    case VotersUnreachable:
    case Upgraded:
        return usual;
    case AfterChange:
    case CrashedAfterChange:
        return explain(changeText(object), tr("Review that change, and undo it if it is the cause."));
    case VersionWithheld:
        return advise(tr("Check the services that the instances depend on, and see their logs. Nesoi tries that change "
                         "by itself, and keeps it if it helps."));
    case ApplicationMissing:
        return advise(tr("Create %1, or correct --app of these instances.").arg(application));
    case ApplicationGone:
        return advise(tr("Undo the deletion of %1, or stop these instances.").arg(application));
    case ApplicationUnusable:
        return advise(tr("See the logs of these instances to find out why they wait for %1.").arg(application));
    case ApplicationForbidden:
    case SecretUnavailable:
        return advise(tr("Check that the tokens of these instances may read the application and its secrets."));
    case WriteFailing:
        //: %1: a number.
        return {tr("Instances that cannot write the file with the current version: %1.")
                    .arg(EntryDetails{object}.number(u"count")),
                checkDisks, usual.label};
    case HeldInSiteWriteFailing:
        return advise(checkDisks);
    case SecondTrial:
        return advise(tr("The version had been healthy, so it gets a second trial."));
    case Held:
    case HeldWriteFailing:
        return {tr("The current version failed on the first instances, so it is held back from the others."),
                situation == Held ? usual.nextStep : checkDisks, usual.label};
    case EarlierRefused:
        return {tr("Instances have refused a recent version, and no later one has passed yet."), usual.nextStep,
                usual.label};
    case NotCounting:
        return explain(tr("None of them is in a service that counts under the policy."),
                       tr("See the logs of these instances."));
    case NotStored:
        return {tr("The application does not exist, but instances use it."),
                tr("Restore a backup, or create the application again.")};
    case CatchingUp:
    case Returning:
        return advise(tr("The instances change in turns. If this lasts, see their logs."));
    case WriteFailed:
        return advise(tr("Check the disk and the permissions on that host, and roll the change out again."));
    case MaybeSlowStart:
        return advise(usual.nextStep + u' ' + slowStartAdvice());
    case Approved:
        return {tr("A rollout is waiting to start."), tr("Follow its progress, or abort it."), tr("waiting")};
    case BlockedByRevert:
        return explain(tr("The refused version is a revert itself."), usual.nextStep);
    case BlockedByOtherVersion:
        return explain(tr("Most instances do not run the previous version."), usual.nextStep);
    case BlockedByChange:
        return explain(tr("A rollout is running, or a proposal is waiting."), tr("Follow its progress, or abort it."));
    case BlockedByHistory:
        return explain(tr("The history does not have the previous version."), usual.nextStep);
    case BlockedBySecret:
        return explain(tr("The previous version needs a secret that was destroyed."),
                       tr("Roll out another version of the secret."));
    case BlockedBySchema:
        return explain(tr("The previous version violates the schema."), usual.nextStep);
    case BlockedByOtherApplication:
        return explain(tr("Another application was refused with it, and cannot be reverted."), usual.nextStep);
    case Voter:
        return advise(tr("Start it, or hand its vote over to another node."));
    case InMinority:
        return advise(tr("The connected node sees no majority, so it may be the one that is cut off. Check the "
                         "network, and whether the other nodes are running."));
    case MaybeFormerVoter:
        return advise(tr("If it has lost its vote through nesoi voters set --force, it must stay off, or it could form "
                         "a second majority. Otherwise, start it again or remove it."));
    case DeletionLost:
        return {tr("The deletion of the application was overwritten by a write that had not seen it."),
                tr("Delete the application again, or acknowledge this entry to keep it.")};
    case LostToDeletion:
        return {tr("A change was overwritten by a deletion that had not seen it."),
                tr("Restore that version from the history, or acknowledge this entry.")};
    case MemoryLow:
        return {tr("The node uses more than 60 % of its memory."), usual.nextStep};
    }
    return {};
}

/// Adds what the console has found out by itself (OwnDetails).
StatusTexts::Description StatusTexts::withOwnDetails(const AttentionEntry &entry, const Description &usual)
{
    if (entry.type == StatusType::NodeDead && entry.details.contains(u"cut_off")) {
        return {entry.details[u"cut_off"].toBool()
                    ? tr("The node is running, but cut off.")
                    : tr("The node is running and sees a majority, but the connected node cannot reach it."),
                tr("Check the network and the firewalls between the nodes.")};
    }
    const QStringList sites = entry.details[u"lost_sites"].toVariant().toStringList();
    if (sites.isEmpty() || !entry.isOneOf({StatusType::HostsExpired, StatusType::InstancesUnhealthy}))
        return usual;
    //: %1: names of sites, such as data centres.
    const QString lost
        = sites.size() == 1 ? tr("Site %1 has no live instance.") : tr("These sites have no live instance: %1.");
    return {lost.arg(sites.join(u", "_s)) + u' ' + usual.summary,
            entry.type == StatusType::HostsExpired ? tr("Check the machines there, and their connection to the nodes.")
                                                   : usual.nextStep,
            //: State of a service that has no live instance in a site, such as a data centre.
            tr("site lost")};
}

QString StatusTexts::changeText(const QJsonObject &object)
{
    const AttentionEntry entry{.details = object};
    const QString age = ageText(entry.timeIn(u"changed_at"), nowMicroseconds());
    const QString application = object[u"application"].toString();
    //: %1: path of an application. %2: a text such as "just now" or "3 min ago".
    return age.isEmpty() ? tr("A change of %1 may be the cause.").arg(application)
                         : tr("%1 was changed %2.").arg(application, age);
}

/// Returns a space and a sentence that says what Nesoi has done to the instances, or nothing.
QString StatusTexts::actionText(const QJsonObject &object)
{
    using enum InstanceAction;
    const auto action = parseEnumName<InstanceAction>(instanceActionNames, object[u"action"].toString().toStdString());
    if (!action)
        return {};
    const QString application = object[u"action_application"].toString(u"/app/…"_s);
    if (isWithholding(*action))
        //: %1: path of an application.
        return u' ' + tr("Nesoi withholds a change of %1 from failing instances.").arg(application);
    if (action == Retry)
        //: %1: path of an application.
        return u' ' + tr("Nesoi tries a change of %1, because the earlier version does not work.").arg(application);
    if (action == Fallback || action == Rollback)
        //: %1: path of an application.
        return u' ' + tr("Nesoi has returned instances to the earlier version of %1.").arg(application);
    if (action == Hosts)
        return u' ' + tr("Nesoi has restarted or reloaded instances for new hosts in a template.");
    //: %1: path of an application.
    return u' ' + tr("Nesoi has restarted or reloaded instances for a change of %1.").arg(application);
}

QString StatusTexts::state(const AttentionReport &report, const QByteArray &path)
{
    if (const AttentionEntry *entry = report.worstOf(path))
        return describe(*entry).summary;
    if (report.covers(path))
        return report.isUnused(path) ? tr("No instance is in service.") : tr("All is well.");
    return report.coversResources() ? tr("The health of its instances is unknown, because this node is too old.")
                                    : caveat(report);
}

QString StatusTexts::caveat(const AttentionReport &report)
{
    switch (report.phase) {
    case AttentionReport::Phase::Unread:
        return tr("Waiting for the current status…");
    case AttentionReport::Phase::Failed:
        return tr("The status could not be read. %1").arg(statusTextLine(report.failure));
    case AttentionReport::Phase::Unsupported:
        return tr("This node is too old to report problems. Upgrade it to release 0.3.0 or later.");
    case AttentionReport::Phase::Read:
        break;
    }
    QStringList reasons;
    for (const AttentionReport::Gap &gap : report.gaps)
        reasons << gapText(gap);
    reasons.removeDuplicates();
    return reasons.isEmpty() ? QString() : tr("The status is incomplete. %1").arg(statusTextLine(reasons.join(u' ')));
}

QString StatusTexts::gapText(const AttentionReport::Gap &gap)
{
    if (gap.reason == "permissions")
        return tr("Your token does not have permission to read everything.");
    if (gap.reason == "limit")
        return tr("Only the most severe entries are shown.");
    if (gap.reason == "not-ready")
        return tr("The node may lack recent changes.");
    if (gap.reason == "cut-off")
        return tr("The node is cut off from the majority.");
    if (gap.reason == "no-leader")
        return tr("Without a leader, the state of web-hooks is unknown.");
    return gap.reason == "node-silent" ? tr("A node has not reported its state.") : gap.summary;
}

} // namespace nesoi
