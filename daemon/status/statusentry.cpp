// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/statusentry.h"

#include "common/api/instances/instanceaction.h"
#include "common/text/names.h"
#include "common/text/versionname.h"
#include "common/values/jsonsyntax.h"
#include "resource/canonicaljson.h"
#include "resource/resourcepath.h"
#include "resource/statussituation.h"
#include "rollout/records/recordmembers.h"
#include "store/store.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QVariant>

#include <algorithm>
#include <variant>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr const char *unhealthySummary = "{healthy} of {instances} healthy: {detail}.{action_sentence}";
constexpr const char *unhealthyAdvice
    = "See nesoi instances {path}. Read the logs of these instances, and check the services that they depend on.";
constexpr const char *absentVoterAdvice
    = "Start the voter, or check the network: it counts for the majority. If it is gone or has a new data file, an "
      "administrator must run nesoi voters set. That needs a majority, and takes all live nodes unless you name some.";
constexpr const char *afterChangeSummary = "{usual} Just before, {application} was changed.";
constexpr const char *heldSummary
    = "The current version has failed on its canaries, so it is held back from {held_back} of {instances} instances.";
constexpr const char *heldInSiteSummary = "The current version was refused by {count} of {instances} instances, so it "
                                          "is held back from {held_back} more in the same site.";
constexpr const char *writeAdvice = "See nesoi instances {path}. Check the disks and the permissions on these hosts. "
                                    "The instances keep trying to write the file.";
constexpr const char *asUsual = "{usual}";

/// For each InstanceAction. %1 is its application.
constexpr std::array<const char *, instanceActionNames.size()> actionSentences{
    " Nesoi holds a change of %1 back from failing instances.",
    " Nesoi has not given a change of %1 to all failing instances, because some wait for their turn.",
    " Nesoi withholds a change of %1 from failing instances, because they have refused it.",
    " Nesoi tries a change of %1 on instances that are not healthy with the earlier version.",
    " Nesoi has made instances fall back from a change of %1.",
    " Nesoi has returned instances to the earlier version of %1.",
    " Nesoi has given instances the rollout of %1.",
    " Nesoi has restarted or reloaded instances for a change of %1.",
    " Nesoi has restarted or reloaded instances for new hosts in a template."};

/// In these sentences, {usual} is the sentence of the entry's type, {path} the path, {name} its last segment, and any
/// other word in braces a detail. {emergency} and {rollout} are the options that a protected application needs.
/// {way_back} leads to a version that works, and {action_sentence} says what Nesoi has done to the instances.
/// {prevention} names what a service lacks to stay up during a restart, and {pairs} the ends of broken links.
struct StatusWording {
    std::variant<StatusType, StatusSituation> key;
    const char *summary;
    const char *nextStep;
};

constexpr auto statusTable = [] {
    using enum StatusType;
    using enum StatusSituation;
    return std::to_array<StatusWording>({
        {ServiceUnhealthy, unhealthySummary, unhealthyAdvice},
        {ServiceDown,
         "The service has no usable host: {expired} expired, {maintenance} out of service.{action_sentence}",
         "See nesoi instances {path}. Check that the instances run and can reach the nodes."},
        {FloorHolding, "The service is below its floor, so clients also get expired hosts: {alive} alive, {held} held.",
         "See nesoi instances {path}. Repair the heartbeats, or start new instances. If the expired hosts are gone for "
         "good, run nesoi delete {path} --expired."},
        {HostsMissing, "Only {returned} of {hosts} hosts have returned since the cluster was restored from a backup.",
         "Read the logs of the instances. If their tokens were issued or rotated after the backup, an administrator "
         "must give them new ones."},
        {NoLeader, "The nodes have not agreed on a leader, so web-hooks and rollouts wait.",
         "Check /readyz and --priority of the nodes. At least one must be able to lead."},
        {NodeDead, "The node {address} is dead, or cannot be reached.",
         "Start it, or check the network. If it will not return, an administrator must run nesoi members --remove "
         "{name}."},
        {NodeCutOff, "The node {address} sees no majority, and may serve stale data.",
         "Check the other nodes, the network, the seeds and the cluster key. If most nodes are lost for good, an "
         "administrator must remove them on this node with nesoi members --remove ID."},
        {NodeDiskFailing, "The node {address} cannot write to its data file.",
         "Its /readyz and its log say what to do."},
        {NodeFileDamaged, "The data file of the node {address} is damaged, so the node may not start again.",
         "Read its log before you stop it."},
        {CertificateExpired, "The certificate of the node {address} expired at {expires} UTC.",
         "Replace the files of --tls-cert and --tls-key. If they are from --init or --join, replace the CA. With "
         "--short-certificate, first try to repeat --join."},
        {SecretDestroyed, "Its version of the secret {secret} was destroyed, so no new instance can start.",
         "Give it another version with nesoi secret rotate {secret}. If no instance runs, add --emergency --reason "
         "TEXT."},
        {TokenRefused,
         "{count} of {hosts} hosts have expired because their tokens are refused, such as {client} ({refusal}).",
         "See nesoi token list. An administrator must extend or correct these tokens, or give the instances new ones."},
        {InstancesUnhealthy, unhealthySummary, unhealthyAdvice},
        {NameShared, "Several instances have the name {host}, and only one of them is listed.",
         "Give each instance its own name with --srv SERVICE/HOST."},
        {ReloadFailing, "Reloads keep failing on {count} of {instances} instances.",
         "See nesoi instances {path}. The logs of these instances have the output of the command."},
        {TemplateFailing, "A template cannot be rendered on {count} of {instances} instances.",
         "See nesoi instances {path}. The logs of these instances say what the template lacks."},
        {FileEdited, "A file was edited or deleted on {count} of {instances} instances.",
         "See nesoi instances {path}. The next reload or restart of the instance discards the edit, so store it in "
         "Nesoi first. If the program rewrites its own file, give the instance the option --keep-edits, or remove "
         "that file from the application if that is a folder. An edited file that has left a folder stays until you "
         "delete it."},
        {HealthFlapping, "{count} of {instances} instances keep failing and coming back.", unhealthyAdvice},
        {InstancesWaiting, "Instances are listed, but still wait for an application: {count}.", unhealthyAdvice},
        {ServiceGone, "The last host of the service has gone.",
         "If this is not intended, read the logs of its instances."},
        {MasterLost, "The service has no master, because {master} has expired or is out of service.",
         "See nesoi instances {path}. Bring that host back, or make another one the master."},
        {ApplicationDeleted, "The application was deleted, but live instances still use it: {instances}.",
         "Bring it back with nesoi undo {path}{emergency}, or stop these instances. No new one can start."},
        {PatchIgnored, "Instances with an older nesoi ignore their patches or their spelling: {count}, such as {host}.",
         "Upgrade nesoi on these hosts, or stop the instances."},
        {VersionRefused, "The current version was refused by {count} of {instances} instances.",
         "{way_back}, or try again with nesoi rollout {path} FILE --retry."},
        {RevertBlocked, "The refused version cannot be reverted.",
         "Store a good version with nesoi rollout {path} FILE."},
        {VersionReverted, "The last change was reverted, because most instances had refused it.",
         "See nesoi history {path} --diff. Revert your own files and run nesoi acknowledge {path}, or roll the change "
         "out again if the cause lay elsewhere."},
        {RolloutRolledBack, "A change was rolled back.",
         "See nesoi rollouts {path}. Fix the change and roll it out again, or run nesoi acknowledge {path}."},
        {EmergencyWrite, "An emergency write has bypassed the policy.",
         "Review it with nesoi history {path} --diff, update your own files, and run nesoi acknowledge {path}."},
        {StoredUntested, "A change was stored untested for some or all instances.",
         "Check the instances, review it with nesoi history {path} --diff, and run nesoi acknowledge {path}."},
        {ProposalFailed, "A proposed change could not start. {detail}",
         "Fix the cause and propose the change again, or run nesoi acknowledge {path}."},
        {PolicyDeleted, "The policy was deleted, so its rules no longer apply.",
         "If this is not intended, an administrator must bring it back with nesoi undo {path}."},
        {BackupRestored, "The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.",
         "An administrator must repeat each revocation, rotation and destruction since {backup_at} UTC, and then run "
         "nesoi acknowledge /cluster."},
        {LinkBroken, "Nodes are running, but cannot reach each other directly: {pairs}.",
         "Check the network and the firewalls between them. Allow UDP and TCP in both directions."},
        {NodeSuspect, "The node {address} has been silent for longer than usual.", "Check its load and its network."},
        {NodeBehind, "The node {address} cannot compare its data with the other nodes, and may lack changes.",
         "Read its log. Allow TCP between the nodes, and check its disk."},
        {NodeClockWrong, "The clock of the node {address} is off by more than a second.",
         "Run NTP or chrony on all machines."},
        {NodeDiskLow, "The disk of the node {address} is almost full.", "Free some space, or enlarge the disk."},
        {NodeDiskSlow, "The disk of the node {address} is slow, so it leads only if no faster node can.",
         "Check the disk and what else uses it, or move the data file to a faster one."},
        {NodeStorageFull, "The node {address} uses more than 80% of --max-storage.",
         "Delete resources, or raise the limit on all nodes."},
        {SecretsKeyMissing, "The node {address} cannot decrypt some secrets.",
         "An administrator must run nesoi secret keys, and add the missing key to the --secrets-key-file of this "
         "node."},
        {IssuerKeysMissing, "The node {address} has no keys of a trusted issuer, so sign-ins with its JWTs fail.",
         "Its log names the issuer and the cause. Check the issuer, and the `trust` of its tokens."},
        {VoterAbsent, "The voter {name} is absent.", absentVoterAdvice},
        {VotersIncomplete, "The cluster has fewer than three voters, so the majority needs each of them.",
         "Once three nodes are ready, an administrator must run nesoi voters set."},
        {MixedReleases, "The nodes run different releases: {releases}.",
         "Find the older nodes with nesoi members, and finish the upgrade."},
        {CertificateExpiring, "The certificate of the node {address} expires at {expires} UTC.",
         "Replace the files of --tls-cert and --tls-key. If they are from --init or --join, replace the CA. With "
         "--short-certificate, first try to repeat --join."},
        {BackupOld, "The backups of the node {address} fail or hang.",
         "Read its log. Check the space and the permissions of --backup-dir."},
        {TokenExpiring, "The expiry of the token is {expires} UTC.",
         "An administrator must extend it with nesoi token set {name} --expires TIME, or remove it with nesoi token "
         "revoke {name}."},
        {VersionOutdated, "An outdated version runs on {count} of {instances} instances.",
         "See nesoi instances {path} --diff. Restart the programs that get only --env, and read the logs of the "
         "others."},
        {VersionKept, "A newer version than the restored backup had is kept by {count} of {instances} instances.",
         "New instances cannot get it. Store lost secrets with nesoi secret put, then run nesoi rollout {path} FILE."},
        {HostsExpired, "Heartbeats have stopped for {expired} of {hosts} hosts.",
         "See nesoi instances {path}. Read the logs of these instances, or delete the hosts that are gone for good."},
        {WebHookFailing, "The receiver does not accept its notifications.",
         "See nesoi hook list {path}. Fix the receiver and send a test, or delete the web-hook."},
        {ServiceStarting, "No instance serves, because all are restarting or starting.{action_sentence}",
         "Follow it with nesoi instances {path}.{prevention}"},
        {RolloutWaiting, "A change is waiting to start, with {approved} of {approvals} approvals.",
         "Review it with nesoi approve {path}, or end it with nesoi reject {path} --reason TEXT."},
        {RolloutRunning, "A rollout is in step {step} of {steps}.", "Follow it with nesoi rollout {path}."},
        {ChangeOverwritten, "The change {lost_name} was overwritten by a write that had not seen it.",
         "See nesoi history {path} --diff, and make the change again. To return to it and discard the later writes, "
         "run nesoi undo {path} {lost_name}{rollout}. To do without it, run nesoi acknowledge {path}."},
        {HostsDisabled, "Hosts are out of service: {maintenance} of {hosts}.",
         "See nesoi instances {path}. After the maintenance, put them back with nesoi enable {path}."},
        {NodeLeft, "The node {address} has left the cluster, so there is one copy of the data less.",
         "Start it again, unless you have removed it for good."},
        {TimestampsAhead,
         "Stored timestamps lie in the future, up to {until} UTC. Until then, further changes of these resources get "
         "wrong times, too, so a search of the history by time misses them.",
         "Check the clocks of all nodes. If they are right now, writes still work, and you can wait. List these "
         "changes with nesoi history / --since 1s."},
        {ClusterOpen, "Anyone who can reach this node may read and change all data.",
         "Give all nodes a --cluster-key-file."},

        {Usual, asUsual, asUsual},
        {Crashed, asUsual,
         "See nesoi instances {path}. Read the logs of these instances and nesoi history /app, and start them again. "
         "If one is gone for good, run nesoi delete {instance}/health."},
        {AfterChange, afterChangeSummary,
         "See nesoi history {application} --diff. If that change is the cause, run nesoi undo {application} "
         "{working_name}{emergency}."},
        {CrashedAfterChange, afterChangeSummary,
         "See nesoi history {application} --diff. If that change is the cause, run nesoi undo {application} "
         "{working_name}{emergency}, and start the instances again."},
        {VersionWithheld, asUsual,
         "See nesoi instances {path} --diff. Check the services that they depend on, read their logs, and start those "
         "again that have crashed. Nesoi tries that change by itself, and keeps it if it helps. Only if they need it "
         "and do not get it, run nesoi undo {action_application} {stored_name} --emergency --reason TEXT."},
        {ApplicationMissing, asUsual,
         "Create the application with nesoi put {application}/config FILE{emergency}, or correct --app of these "
         "instances."},
        {ApplicationGone, asUsual,
         "Bring the application back with nesoi undo {application}{emergency}, or stop these instances."},
        {ApplicationUnusable, asUsual,
         "Read the logs of these instances, and store a good version with nesoi put {application}/config "
         "FILE{emergency}."},
        {ApplicationForbidden, asUsual,
         "See nesoi instances {path}. An administrator must let their tokens read the application, with nesoi token "
         "set."},
        {SecretUnavailable, asUsual,
         "Unless nesoi status /app shows a destroyed secret, an administrator must let their tokens read its secrets, "
         "with nesoi token set. If they may, their logs have the cause."},
        {InMaintenance, asUsual,
         "See nesoi instances {path}. Put its hosts back into service with nesoi enable {path}."},
        {NoneReturned,
         "None of {hosts} hosts has returned since the cluster was restored from a backup. If the service has a floor, "
         "load balancers keep their last hosts for one hour.",
         asUsual},
        {TokensExpired, "{count} of {hosts} hosts have expired because their tokens have expired, such as {client}.",
         asUsual},
        {WriteFailing, "The file with the current version cannot be written on {count} of {instances} instances.",
         writeAdvice},
        {SecondTrial, asUsual,
         "The version had been healthy, so it gets a second trial automatically. Follow it with nesoi instances "
         "{path}."},
        {Held, heldSummary,
         "{way_back}. If the cause lay elsewhere, give the current version to all instances at once with nesoi undo "
         "{path} {stored_name} --emergency --reason TEXT."},
        {HeldWriteFailing, heldSummary, writeAdvice},
        {HeldInSite, heldInSiteSummary, asUsual},
        {HeldInSiteWriteFailing, heldInSiteSummary, writeAdvice},
        {EarlierRefused, "Instances have refused a recent version, and no later one has passed yet.",
         "The current version is tried next. If writes keep failing, stop their source. {way_back}."},
        {NotCounting, "{usual} None of them is in a service that counts under the policy.",
         "See nesoi instances {path} --diff. Read the logs of these instances, and adapt their program or give them a "
         "patch. An undo would also change the services that count."},
        {NotStored, "The application does not exist, but live instances use it: {instances}.",
         "If the nodes have lost their data, restore a backup or import an export. Otherwise store it with nesoi put "
         "{path}/config FILE, or stop these instances."},
        {CatchingUp, asUsual,
         "They catch up in turns, after a rollout with waves or under a restart budget. If this lasts, see nesoi "
         "instances {path}, and read their logs."},
        {Returning, asUsual,
         "See nesoi instances {path}. A rollback goes in batches, and waits up to its timeout for each instance that "
         "is down. If this lasts longer, read their logs."},
        {HostExpired, asUsual,
         "See nesoi rollouts {path}. Check that host and its network. If the change is not the cause, roll it out "
         "again, or run nesoi acknowledge {path}."},
        {WriteFailed, asUsual,
         "See nesoi rollouts {path}. Check the disk and the permissions on that host, or stop its instance. Then roll "
         "the change out again, or run nesoi acknowledge {path}."},
        {MaybeSlowStart, asUsual,
         "See nesoi rollouts {path}. If the program is only slow to start, roll the change out again with a longer "
         "--timeout, or give nesoi run a --start-timeout. If other instances have failed at the same time, check what "
         "they depend on, and try again. Otherwise fix the change, or run nesoi acknowledge {path}."},
        {Urgent, "An urgent rollout has bypassed the policy.",
         "Review it with nesoi rollout {path}, and run nesoi acknowledge {path}."},
        {Approved, asUsual,
         "It waits for its metric, its instances or a rollback. Follow it with nesoi rollout {path}."},
        {BlockedByRevert, "The refused version is not reverted, because it is a revert itself.", asUsual},
        {BlockedByOtherVersion,
         "The refused version is not reverted, because most instances do not run the one before it.", asUsual},
        {BlockedByChange, "The refused version is not reverted while a rollout runs or a proposal waits.",
         "Let that change finish, or end it with nesoi rollout {path} --abort."},
        {BlockedByHistory, "The refused version is not reverted, because the history lacks the one before it.",
         asUsual},
        {BlockedBySecret, "The refused version is not reverted, because the one before it pins a destroyed secret.",
         "Store the working value again with nesoi secret rotate."},
        {BlockedBySchema, "The refused version is not reverted, because the one before it violates the schema.",
         "Return with nesoi undo {path} --rollout, or change the schema."},
        {BlockedByOtherApplication,
         "The refused version is not reverted, because another application that was refused with it cannot be.",
         "Find that application with nesoi status /app, and return both with nesoi undo."},
        {DeletionLost, "The deletion of the application was overwritten by a write that had not seen it.",
         "See nesoi history {path} --diff. Delete it again with nesoi delete {path}{emergency}, or keep it and run "
         "nesoi acknowledge {path}."},
        {LostToDeletion, "The change {lost_name} was overwritten by a deletion that had not seen it.",
         "Bring the application back with nesoi undo {path} {lost_name}{emergency}, or run nesoi acknowledge {path}."},
        {Voter, asUsual, absentVoterAdvice},
        {MaybeFormerVoter, asUsual,
         "If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second "
         "majority. Otherwise check the node and the network. If it will not return, an administrator must run nesoi "
         "members --remove {name}."},
        {InMinority, asUsual,
         "This node sees no majority, so it may be the one that is cut off. Check the network, and whether the other "
         "nodes are running."},
        {SpareNode, "The voter {name} is absent, while the node {spare} runs without a vote.", asUsual},
        {ChangeStuck, "A change of the voters is stuck, so the majority needs both the old and the new ones.",
         "Start the missing voters, and repair their disks. If that is impossible, an administrator must make sure "
         "that they stay off, and run nesoi voters set --force."},
        {VotersUnreachable, asUsual,
         "Check the voters, the network and the cluster key, and ask another node. If most voters are lost for good, "
         "see After the loss of most voters in docs/operating/cluster.md."},
        {Upgraded, asUsual, // Compat(0.1.0): It has no ids.
         "It has met no node since its upgrade: check the other nodes and the network. If they are all gone for good, "
         "an administrator must run nesoi voters unset --force on this node."},
        {MemoryLow, "The node {address} uses more than 60% of its memory.",
         "Delete resources, or give all nodes more memory. A node refuses new data from 70% of a hard limit on."},
    });
}();

/// Returns a row without sentences if the table lacks the key. tst_statuswording finds that.
StatusWording wordingOf(std::variant<StatusType, StatusSituation> key)
{
    const auto *row = std::ranges::find(statusTable, key, &StatusWording::key);
    return row == statusTable.end() ? StatusWording{key, "", ""} : *row;
}

QString preventionOfRestartOutage(const QJsonObject &details)
{
    QStringList missing;
    if (details[u"instances"].toInt() < 2)
        missing << u"a second instance"_s;
    if (!details.contains(u"has_budget"))
        missing << u"a restart budget"_s;
    return missing.isEmpty() ? QString() : u" With %1, the service stays up."_s.arg(missing.join(u" and "));
}

QString listBrokenLinks(const QJsonObject &details)
{
    QStringList pairs;
    for (const auto &link : details[u"links"].toArray())
        pairs << link.toVariant().toStringList().join(u" and ");
    if (details[u"count"].toInteger() > pairs.size())
        pairs << u"and other pairs"_s;
    return pairs.join(u"; ");
}

QString fillSentence(const char *sentence, const char *usual, const StatusEntry &entry)
{
    QJsonObject values = entry.details;
    values[u"path"] = QString::fromLatin1(entry.path);
    values[u"name"] = QString::fromLatin1(entry.path).section(u'/', -1);
    for (const QString &kind : {u"working"_s, u"stored"_s, u"lost"_s}) {
        if (const auto version = parseMoment(entry.details[QString(kind + u"_version"_s)].toString().toLatin1()))
            values[QString(kind + u"_name"_s)] = QString::fromStdString(shortVersionName(*version));
    }
    if (const auto action
        = parseEnumName<InstanceAction>(instanceActionNames, entry.details[u"action"].toString().toStdString()))
        values[u"action_sentence"]
            = QString::fromLatin1(actionSentences.at(size_t(*action)))
                  .replace("%1"_L1, entry.details[u"action_application"].toString(u"an application"_s));
    if (entry.type == StatusType::ServiceStarting)
        values[u"prevention"] = preventionOfRestartOutage(entry.details);
    if (entry.type == StatusType::LinkBroken)
        values[u"pairs"] = listBrokenLinks(entry.details);
    if (entry.details.contains(u"policy")) {
        values[u"emergency"] = u" --emergency --reason TEXT"_s;
        values[u"rollout"] = u" --rollout"_s;
    }
    const auto wayBack = values.contains(u"working_name")
        ? "See nesoi instances {path} --diff. Return to the version that works with nesoi undo {path} {working_name}{rollout}"_L1
        : "Fix it, return to a good version from nesoi history {path}"_L1;
    QString text = QString::fromLatin1(sentence);
    text.replace(QLatin1StringView(asUsual), QLatin1StringView(usual)).replace("{way_back}"_L1, wayBack);
    QStringList parts = text.replace(u'}', u'{').split(u'{');
    for (qsizetype i = 1; i < parts.size(); i += 2)
        parts[i] = values.value(parts[i]).toVariant().toString();
    return parts.join(QString());
}

} // namespace

void StatusEntry::specify(StatusSituation found, QStringView detail, const QJsonValue &value)
{
    situation = found;
    details[detail] = value;
}

QJsonObject StatusEntry::toJson() const
{
    return {{u"type"_s, QLatin1StringView(traitsOf(type).name)},
            {u"situation"_s, QString::fromLatin1(QByteArrayView(traitsOf(situation).name))},
            {u"path"_s, QString::fromLatin1(path)},
            {u"details"_s, details},
            {u"since"_s, QString::fromLatin1(momentText(since))}};
}

std::optional<StatusEntry> StatusEntry::parse(const QJsonObject &object)
{
    const auto type = parseStatusType(object[u"type"].toString().toStdString());
    const QByteArray path = object[u"path"].toString().toLatin1();
    if (!type || (!ResourcePath::fromRecordText(path) && path != ResourcePath::allHooks().text()))
        return std::nullopt;
    return StatusEntry{*type, path, object[u"details"].toObject(),
                       parseMoment(object[u"since"].toString().toLatin1()).value_or(0),
                       situationOfEntry(object).value_or(StatusSituation::Usual)};
}

QByteArray StatusEntry::print() const
{
    const StatusWording usual = wordingOf(type);
    const StatusWording wording = wordingOf(situation);
    QJsonObject object = toJson();
    object[u"severity"] = QLatin1StringView(statusSeverityNames.at(size_t(traitsOf(type).severity)));
    QString summary = fillSentence(wording.summary, usual.summary, *this);
    if (type == StatusType::VersionRefused && details.contains(u"changed_at")
        && details[u"changed_at"] != object[u"since"])
        summary += fillSentence(" It builds on the refused change of {changed_at} UTC.", "", *this);
    object[u"summary"] = summary;
    QString nextStep = fillSentence(wording.nextStep, usual.nextStep, *this);
    if (nextStep.contains(u" --emergency ") && details.contains(u"policy"))
        nextStep += u" Only administrators and those that the policy %1 names may use --emergency."_s.arg(
            details[u"policy"].toString());
    object[u"next_step"] = nextStep;
    return printStatusElement(object);
}

QByteArray printStatusElement(const QJsonObject &object)
{
    const QByteArray compact = QJsonDocument(object).toJson(QJsonDocument::Compact);
    return "    " + toByteArray(indentJson(asStd(compact), 2));
}

QJsonObject withAuthor(QJsonObject details, QByteArrayView client, QByteArrayView reason)
{
    details[u"by"] = QString::fromUtf8(client);
    details[u"reason"] = QString::fromUtf8(reason);
    return details;
}

bool isAcknowledged(const Store &store, const ResourcePath &application, qint64 since)
{
    const RecordPointer record = store.find(application.part(ResourceKind::Acknowledgement));
    if (!record)
        return false;
    const std::optional<qint64> until = parseMoment(plainStringIn(record->body(), "until").toByteArray());
    // The first case also covers an entry that a wrong clock has put into the future.
    return until == since || (since <= record->time.toMicroseconds() && since <= until.value_or(since));
}

qint64 startOfExpiryWarning(qint64 issued, qint64 expires, int maxDays)
{
    constexpr qint64 day = qint64(24) * 3600 * 1'000'000;
    // What is short-lived and renewed in time never causes a warning.
    return expires - std::clamp<qint64>((expires - issued) / 4, 0, maxDays * day);
}

} // namespace nesoi
