// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/resourcechecks.h"

#include "common/files/patches/writtenvalues.h"
#include "instances/countingservices.h"
#include "instances/hostreport.h"
#include "resource/application.h"
#include "resource/policy.h"
#include "resource/token.h"
#include "rollout/records/proposal.h"
#include "rollout/records/recordmembers.h"
#include "secrets/pins.h"
#include "store/bypass.h"
#include "store/recordfields.h"
#include "store/recovery.h"

#include <QJsonDocument>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int startsUntilTurnsAreStuck = 5; ///< Enough for two canaries that fail slowly.
constexpr qsizetype maxWaitingSubjects = 4096; ///< Until there are more, all changes of a subject share one check.
constexpr qint64 recentForUs = qint64(24) * 3600 * 1'000'000;

QJsonObject detailsOfFailure(const RolloutHost &failure)
{
    return QJsonDocument::fromJson(toByteArray(printCompact(failure.toJson()))).object();
}

ResourcePath hostAt(const QByteArray &path)
{
    return ResourcePath::restore(ResourceKind::Host, path);
}

StatusBudget::Owner ownerOfSchedule(const ResourcePath &subject)
{
    return StatusBudget::ownerOf(subject.kind() == ResourceKind::Service ? subject : subject.collection());
}

qint64 sizeOfSchedule(const ResourcePath &subject)
{
    return 200 + subject.text().size();
}

/// Returns whether a service has a live instance that runs this version or a later one, and is past its trial.
bool hasPassedIn(const QByteArray &service, qint64 version, const InstanceIndex::Groups &groups)
{
    return std::ranges::any_of(groups, [&](const auto &group) {
        const auto &[versions, hosts] = group;
        const bool isOnTrial = versions.turnState == TurnState::Trying || versions.turnState == TurnState::Retrying;
        return versions.used >= version && versions.used != versions.refused && !isOnTrial && hosts.hasHostIn(service);
    });
}

} // namespace

ResourceChecks::ResourceChecks(const Store &store, const Liveness &liveness, const ServiceIndex &services,
                               StatusBoard &board, StatusBudget &budget)
    : m_store(store)
    , m_liveness(liveness)
    , m_board(board)
    , m_budget(budget)
    , m_services(store, liveness, services, board, budget, m_troubles, m_suspects,
                 std::bind_front(&ResourceChecks::hasCome, this))
{
}

void ResourceChecks::load(qint64 now)
{
    m_now = now;
    for (const ResourceKind kind : kindsForStatus) {
        noteAll(m_store.liveRecords(kind));
        if (kind != ResourceKind::Health)
            continue;
        for (const RecordPointer &host : m_store.liveRecords(ResourceKind::Host))
            m_troubles.noteNewHost(*host);
    }
    noteAll(m_store.tombstones());
}

void ResourceChecks::update(std::vector<RecordPointer> changed, qint64 now)
{
    m_now = now;
    m_board.replace("restore", checkRestoreWarning(), now); // The changes lack records of unknown kinds.
    // The index cannot say which applications a host has named if it was left out.
    const bool mayMissApplications = isIncomplete() && !changed.empty();
    noteAll(std::move(changed));
    if (mayMissApplications)
        m_board.touchAllInstances();
    m_secondPass.proceed(std::bind_front(&ResourceChecks::noteAgain, this));
}

void ResourceChecks::noteAll(std::vector<RecordPointer> changed)
{
    QSet<ResourcePath> subjects = m_services.noteRecovery(m_now);
    for (RecordPointer &record : changed) {
        m_services.note(*record, m_instances);
        if (record->pathKind() == ResourceKind::Host && !record->isRefresh() && record->replaces == HybridTime())
            m_troubles.noteNewHost(*record);
        note(record->path(), subjects);
        record.reset(); // The store may have replaced it by now.
        if (subjects.size() >= maxWaitingSubjects)
            checkAll(subjects);
    }
    for (auto due = m_schedule.begin(); due != m_schedule.end() && due->first <= m_now; ++due)
        subjects.insert(due->second);
    checkAll(subjects);
}

/// Unlike noteAll(), this takes no record for a change.
void ResourceChecks::noteAgain(std::vector<RecordPointer> records)
{
    QSet<ResourcePath> subjects = m_services.incompleteServices();
    for (RecordPointer &record : records) {
        const ResourcePath path = record->path();
        m_services.noteAgain(*record, m_instances);
        record.reset();
        if (path.kind() == ResourceKind::Application) {
            subjects.insert(path);
            notePins(path);
        } else {
            note(path, subjects);
        }
        if (subjects.size() >= maxWaitingSubjects)
            checkAll(subjects);
    }
    checkAll(subjects);
}

/// Empties the set.
void ResourceChecks::checkAll(QSet<ResourcePath> &subjects)
{
    for (const ResourcePath &subject : std::as_const(subjects)) {
        check(subject);
        m_board.touchInstances(subject);
    }
    subjects.clear();
}

void ResourceChecks::check(const ResourcePath &subject)
{
    if (m_schedule.erase({m_nextChecks.take(subject), subject}) > 0)
        m_budget.giveBack(ownerOfSchedule(subject), sizeOfSchedule(subject));
    if (subject.kind() == ResourceKind::Service) {
        m_board.replace(subject.text(), m_services.check(subject, m_now), m_now);
    } else if (subject.kind() == ResourceKind::Application) {
        m_board.replace(subject.text(), checkApplication(subject), m_now);
    } else if (subject.kind() == ResourceKind::Policy) {
        m_board.replace(subject.text(), checkPolicy(subject), m_now);
    } else if (subject.kind() == ResourceKind::Token) {
        m_board.replace(subject.text(), checkToken(subject), m_now);
    } else if (subject.kind() == ResourceKind::Secret) {
        for (const RecordPointer &user : m_store.recordsMentioning(subject, ResourceKind::Application))
            notePins(user->path());
    }
}

bool ResourceChecks::hasCome(qint64 moment, const ResourcePath &subject)
{
    if (moment <= m_now)
        return true;
    if (!m_nextChecks.contains(subject) && !m_budget.take(ownerOfSchedule(subject), sizeOfSchedule(subject)))
        return false;
    if (qint64 &next = m_nextChecks[subject]; next == 0 || moment < next) {
        m_schedule.erase({std::exchange(next, moment), subject});
        m_schedule.emplace(moment, subject);
    }
    return false;
}

// ---- Changed records

void ResourceChecks::note(const ResourcePath &path, QSet<ResourcePath> &subjects)
{
    subjects.insert(path.subject());
    switch (path.kind()) {
    case ResourceKind::Host:
        return noteInstance(path, subjects);
    case ResourceKind::Health:
    case ResourceKind::Maintenance:
        return noteInstance(path.collection(), subjects);
    case ResourceKind::Token:
        for (const ResourcePath &host : m_troubles.hostsRefusedWith(path))
            noteInstance(host, subjects);
        return;
    case ResourceKind::Rollout:
        return noteRollout(path);
    case ResourceKind::Proposal:
        return noteProposal(path);
    case ResourceKind::SecretVersion:
        subjects.insert(path.collection());
        return;
    case ResourceKind::Application:
        for (const QByteArray &service : m_instances.servicesOf(path, m_services.inTrouble()))
            subjects.insert(ResourcePath::restore(ResourceKind::Service, service));
        m_suspects.noteChange(path);
        m_filePatches.erase(path);
        m_board.touchInstancesOfServices(path);
        return notePins(path);
    default:
        return;
    }
}

void ResourceChecks::noteInstance(const ResourcePath &host, QSet<ResourcePath> &subjects)
{
    const IsHostAlive isAlive = std::bind_front(&Liveness::isAlive, &m_liveness);
    const auto instance = hasRoomToParse(host) ? instanceAt(m_store, isAlive, host, m_now) : std::nullopt;
    const auto reported = instance ? ReportedVersions::parse(instance->attributes()) : ReportedVersions::Map();
    const ResourcePath service = host.collection();
    for (const ResourcePath &application : m_instances.put(host, instance, reported)) {
        m_board.setUse(application.text(), service.text(), m_instances.isUsedIn(application, service.text()));
        subjects.insert(application);
    }
    for (const auto &[application, versions] : reported) // Its list also has the instances that do not count.
        m_board.touchInstances(application);
    m_troubles.put(host, instance, reported);
    subjects.insert(service);
}

/// The attributes of an instance need many times their size while they are parsed.
bool ResourceChecks::hasRoomToParse(const ResourcePath &host)
{
    constexpr qint64 bytesForEachLine = 400;
    constexpr qint64 harmlessLines = 2000;
    qint64 lines = 0;
    for (const RecordPointer &record : {m_store.find(host), m_store.find(host.part(ResourceKind::Health))}) {
        if (record && record->body().size() > harmlessLines)
            lines = std::max<qint64>(lines, record->body().count('\n'));
    }
    return lines <= harmlessLines || m_budget.share(StatusBudget::ownerOf(host.collection()), lines * bytesForEachLine);
}

void ResourceChecks::noteRollout(const ResourcePath &path)
{
    const ResourcePath application = path.subject();
    m_rollouts.remove(application);
    const RecordPointer record = m_store.find(path);
    const auto rollout = record ? Rollout::parse(*record) : std::nullopt;
    if (!rollout)
        return;
    RolloutFacts facts{rollout->startedAt, rollout->hasEnded() ? rollout->endedAt : 0, rollout->base};
    if (!rollout->hasEnded()) {
        const QJsonObject progress{{u"step"_s, rollout->step}, {u"steps"_s, qint64(rollout->steps.size())}};
        facts.entry = {StatusType::RolloutRunning, application.text(),
                       withAuthor(progress, rollout->client, rollout->reason), facts.startedAt};
    } else if (rollout->state == RolloutState::TakenBack) {
        const RolloutHost failure = rollout->failure.value_or(RolloutHost());
        facts.entry = {StatusType::RolloutRolledBack, application.text(),
                       withAuthor(detailsOfFailure(failure), rollout->client, rollout->reason), facts.endedAt};
        if (failure.cause == HostCause::Expired)
            facts.entry->situation = StatusSituation::HostExpired;
        else if (failure.cause == HostCause::Write)
            facts.entry->situation = StatusSituation::WriteFailed;
        else if (failure.cause.mayBeSlowStart())
            facts.entry->situation = StatusSituation::MaybeSlowStart;
    }
    if (rollout->isUrgent) {
        const QJsonObject details{{u"rollout_state"_s, QString::fromLatin1(rolloutStateName(rollout->state))}};
        facts.bypass
            = {StatusType::EmergencyWrite, application.text(), withAuthor(details, rollout->client, rollout->reason),
               facts.startedAt, StatusSituation::Urgent};
    }
    m_rollouts.insert(application, facts);
}

void ResourceChecks::noteProposal(const ResourcePath &path)
{
    const RecordPointer record = m_store.find(path);
    const auto state = record ? proposalStateOf(record->body()) : std::nullopt;
    const bool hasFailed = state == ProposalState::Failed;
    const auto proposal = hasFailed || state == ProposalState::Waiting ? RolloutProposal::parse(*record) : std::nullopt;
    m_failedProposals.remove(path.subject());
    Entries entries;
    if (proposal && hasFailed) {
        const QJsonObject failure{{u"detail"_s, QString::fromUtf8(proposal->detail)}};
        StatusEntry entry{StatusType::ProposalFailed, path.subject().text(),
                          withAuthor(failure, proposal->client, proposal->reason), proposal->createdAt};
        // The record does not say when it has failed, but that was soon after its last approval.
        for (const RecordPointer &review : m_store.members(path.part(ResourceKind::Reviews), {}).records)
            entry.since = std::max(entry.since, review->time.toMicroseconds());
        m_failedProposals.insert(path.subject(), {proposal->createdAt, entry.since, proposal->base, entry});
    } else if (proposal) {
        const QJsonObject progress{{u"approvals"_s, proposal->approvals}, {u"approved"_s, proposal->approvedBy.size()}};
        entries.push_back({StatusType::RolloutWaiting, path.subject().text(),
                           withAuthor(progress, proposal->client, proposal->reason), proposal->createdAt});
        if (proposal->approvedBy.size() >= proposal->approvals)
            entries.back().situation = StatusSituation::Approved;
    }
    m_board.replace(path.text(), entries, m_now);
}

void ResourceChecks::notePins(const ResourcePath &application)
{
    const RecordPointer record = m_store.find(application);
    Entries entries;
    const SecretPins pins = record && mentionsSecrets(record->body()) ? secretPinsIn(record->body()) : SecretPins();
    for (const auto &[name, id] : pins) {
        const auto path = ResourcePath::parse(QByteArray("/secrets/" + toByteArray(name) + '/' + toByteArray(id)));
        const auto version = path && path->isRecord() ? m_store.findIncludingTombstone(*path) : RecordPointer();
        if (version && version->isTombstone())
            entries = {{StatusType::SecretDestroyed,
                        application.text(),
                        {{u"secret"_s, QString::fromStdString(name)}},
                        version->time.toMicroseconds()}};
    }
    if (const PolicyPointer policy = entries.empty() ? nullptr : m_store.policyOf(application))
        entries.front().details[u"policy"] = QString::fromLatin1(policy->name);
    m_board.replace(application.text() + "/secrets", entries, m_now);
}

// ---- Applications

ResourceChecks::Entries ResourceChecks::checkApplication(const ResourcePath &application)
{
    const RecordPointer record = m_store.findIncludingTombstone(application);
    if (!record) {
        m_lags.remove(application);
        m_openRefusals.remove(application);
        m_filePatches.erase(application);
        m_board.setInstances(application.text(), {});
        const Entries kept = checkKeptVersions(application);
        return kept.empty() ? checkMissingApplication(application) : kept;
    }
    const RolloutFacts rollout = m_rollouts.value(application);
    Entries entries = checkInstances(*record, rollout);
    if (rollout.entry
        && (rollout.endedAt == 0 || (rollout.base == record->version() && isNews(rollout.endedAt, application))))
        entries.push_back(*rollout.entry);
    if (const RolloutFacts failed = m_failedProposals.value(application); failed.entry
        && failed.base == record->version() && failed.startedAt > rollout.startedAt
        && isNews(failed.endedAt, application))
        entries.push_back(*failed.entry);
    if (const auto reverted = revertTimeIn(record->fields()); reverted && isNews(*reverted, application))
        entries.push_back({StatusType::VersionReverted, application.text(),
                           withAuthor({}, record->client(), reasonOf(*record)), *reverted});
    std::ranges::move(checkPatches(*record), std::back_inserter(entries));
    std::ranges::move(checkBypasses(*record, rollout), std::back_inserter(entries));
    return entries;
}

/// Compat(0.4.0): Later instances apply all patches.
ResourceChecks::Entries ResourceChecks::checkPatches(const Record &application)
{
    const ResourcePath path = application.path();
    if (application.isTombstone() || !m_instances.hasOldInstances(path)) {
        m_filePatches.erase(path);
        return {};
    }
    const auto [known, isNew] = m_filePatches.try_emplace(path);
    auto &[names, share] = known->second;
    qint64 bytes = 0;
    const FilePatches stored = isNew ? filePatchesIn(application.body()) : FilePatches();
    for (const ConfigValue &patch : stored.patches.children) {
        names.all.insert(patch.key);
        if (dependsOnSpelling(stored.format, patch))
            names.dependingOnSpelling.insert(patch.key);
        bytes += 2 * (80 + std::ssize(patch.key));
    }
    if (bytes > 0)
        share = m_budget.share(StatusBudget::ownerOf(StatusType::PatchIgnored), bytes);
    if (names.all.empty())
        return {};
    const auto [count, host] = m_instances.hostsIgnoring(path, names);
    if (!share)
        m_filePatches.erase(known);
    if (count == 0)
        return {};
    return {{StatusType::PatchIgnored, path.text(), {{u"count"_s, count}, {u"host"_s, QString::fromLatin1(host)}}}};
}

/// For an application without a record or a tombstone, as after the loss of all data files.
ResourceChecks::Entries ResourceChecks::checkMissingApplication(const ResourcePath &application)
{
    constexpr qint64 arrivalUs = 10'000'000; // A new version may reach this node after the hosts that use it.
    qint64 instances = 0;
    for (const auto &[versions, hosts] : m_instances.groupsOf(application)) {
        if (versions.used != 0 && hasCome(versions.used + arrivalUs, application))
            instances += std::ssize(hosts);
    }
    if (instances == 0)
        return {};
    return {{StatusType::ApplicationDeleted,
             application.text(),
             {{u"instances"_s, instances}},
             0,
             StatusSituation::NotStored}};
}

ResourceChecks::Entries ResourceChecks::checkBypasses(const Record &application, const RolloutFacts &rollout)
{
    const ResourcePath path = application.path();
    Entries entries;
    const auto add = [&](StatusType type) {
        if (const qint64 written = application.time.toMicroseconds(); isNews(written, path))
            entries.push_back(
                {type, path.text(), withAuthor({}, application.client(), reasonOf(application)), written});
    };
    const std::optional<Bypass> bypass = bypassOf(application);
    if (bypass == Bypass::Untested)
        add(StatusType::StoredUntested);
    if (rollout.bypass && rollout.base == application.version() && !isAcknowledged(m_store, path, rollout.startedAt)
        && (rollout.endedAt == 0 || !hasCome(rollout.endedAt + recentForUs, path)))
        entries.push_back(*rollout.bypass);
    else if (isEmergency(application.fields()) || bypass == Bypass::RestartLimit)
        add(StatusType::EmergencyWrite);
    return entries;
}

/// Returns whether something that has happened to an application is recent, and not acknowledged.
bool ResourceChecks::isNews(qint64 moment, const ResourcePath &application)
{
    return !isAcknowledged(m_store, application, moment) && !hasCome(moment + recentForUs, application);
}

ResourceChecks::Entries ResourceChecks::checkInstances(const Record &application, const RolloutFacts &rollout)
{
    const ResourcePath path = application.path();
    InstanceCounts counts{.version = application.updatedAt().toMicroseconds()};
    const qint64 storedAt = revertTimeIn(application.fields()).value_or(counts.version);
    QByteArray refusingHost;
    QByteArray overdueHost;
    std::map<std::optional<LateState>, qint64> late;
    qint64 newest = 0;
    qint64 suspected = 0;
    qint64 overdue = 0;
    qint64 returning = 0; // Overdue hosts that wait for their batch of a rollback
    qint64 overdueSince = m_now;
    std::optional<qint64> heldWith; // The version that instances run from which a restart budget holds this one back.
    const qint64 candidate = rollout.endedAt == 0 ? rollout.startedAt : 0;
    m_lags[path].update(application, candidate, m_instances.groupsOf(path), m_now);
    const std::optional<OpenRefusal> openRefusal = trackRefusals(application, rollout);
    for (const auto &[versions, hosts] : m_instances.groupsOf(path)) {
        const bool hasCandidate = versions.used != 0 && versions.used == rollout.startedAt;
        const VersionStatus status = versions.compareWith(&application, candidate);
        if (versions.used <= counts.version && !versions.confirmed)
            newest = std::max(newest, versions.used);
        if (status == VersionStatus::Candidate) {
            counts.candidate += std::ssize(hosts);
        } else if (versions.cannotWrite(application)) {
            counts.refused += std::ssize(hosts);
            counts.unwritable += std::ssize(hosts);
            refusingHost = refusingHost.isEmpty() ? hosts.first() : refusingHost;
        } else if (status == VersionStatus::Refused) {
            counts.refused += std::ssize(hosts);
            suspected += versions.turnFor(application) == TurnState::Suspected ? std::ssize(hosts) : 0;
            refusingHost = hosts.first();
            if (counts.workingVersion == 0 && versions.used < counts.version) // The oldest one works for all of them.
                counts.workingVersion = versions.used;
        } else if (status == VersionStatus::Current || status == VersionStatus::Unconfirmed) {
            counts.current += std::ssize(hosts);
            counts.unconfirmed += status == VersionStatus::Unconfirmed ? std::ssize(hosts) : 0;
        } else {
            counts.outdated += std::ssize(hosts);
            // The host may also have a version that is still on its way to this node.
            const qint64 since = std::max({storedAt, versions.used, hasCandidate ? rollout.endedAt : 0});
            const bool waitsForGoodVersion = openRefusal && versions.turnState;
            const std::optional<qint64> start
                = waitsForGoodVersion ? std::nullopt : findOverdueStart(application, versions, since);
            if (start || !Lag::isInTurns(versions, application))
                late[versions.lateState] += std::ssize(hosts);
            if (versions.turnFor(application) == TurnState::Held)
                heldWith = versions.used < counts.version ? versions.used : 0;
            if (start) {
                overdue += std::ssize(hosts);
                returning += hasCandidate && rollout.base == application.version() ? std::ssize(hosts) : 0;
                overdueHost = hosts.first();
                overdueSince = std::min(overdueSince, *start);
            }
        }
    }
    if (m_lags[path].isEmpty())
        m_lags.remove(path);
    const InstanceIndex::Absent absent = m_instances.absentOf(application);
    const qint64 instances = counts.total() + absent.total;
    if (absent.held > 0) // A hold matters most if its instances do not serve.
        heldWith = absent.heldWith;
    if (counts.workingVersion == 0)
        counts.workingVersion = heldWith.value_or(0);
    counts.workingHash = m_suspects.hashOf(path, counts.workingVersion);
    counts.isHeld = heldWith.has_value();
    m_board.setInstances(path.text(), counts);
    if (const auto next = m_suspects.noteRunning(application, counts.blaming() > 0 || heldWith ? 0 : newest, m_now))
        hasCome(*next, path);

    Entries entries = checkKeptVersions(path);
    if (application.isTombstone() && counts.total() > 0) {
        QJsonObject details
            = withAuthor({{u"instances"_s, counts.total()}}, application.client(), reasonOf(application));
        if (const PolicyPointer policy = m_store.policyOf(path); policy && policy->forbidsUntested)
            details[u"policy"] = QString::fromLatin1(policy->name);
        entries.push_back({StatusType::ApplicationDeleted, path.text(), details, counts.version});
    }
    if (counts.refused > 0 || heldWith) {
        const qint64 heldBack = late[LateState::HeldBack] + absent.held;
        entries.push_back(describeRefusal(application, refusingHost, counts, heldBack, suspected, absent.refusing));
        entries.back().details[u"instances"] = instances;
        if (counts.blaming() > suspected && counts.current > 0 && sparesCountingServices(application, absent))
            entries.back().situation = StatusSituation::NotCounting;
    } else if (openRefusal) {
        entries.push_back(describeEarlierRefusal(path, *openRefusal));
        entries.back().details[u"instances"] = instances;
    }
    if (overdue == 0)
        return entries;
    StatusEntry &outdated = entries.emplace_back(
        StatusEntry{StatusType::VersionOutdated,
                    path.text(),
                    {{u"count"_s, overdue}, {u"instances"_s, instances}, {u"host"_s, QString::fromLatin1(overdueHost)}},
                    overdueSince});
    const qint64 waiting = late[LateState::Waiting];
    if (waiting > 0)
        outdated.details[u"waiting"] = waiting;
    if (returning > 0)
        outdated.details[u"returning"] = returning;
    if (std::max(waiting, returning) >= overdue)
        outdated.situation = returning >= overdue ? StatusSituation::Returning : StatusSituation::CatchingUp;
    return entries;
}

/// Returns since when outdated instances have been behind, if that is too long. since: when they could first have got
/// the stored version.
std::optional<qint64> ResourceChecks::findOverdueStart(const Record &application, const ReportedVersions &versions,
                                                       qint64 since)
{
    const ResourcePath path = application.path();
    if (versions.lateState == LateState::HeldBack || isKept(path, versions.used))
        return std::nullopt;
    const Lag &lag = m_lags[path];
    const qint64 start = m_instances.startTimeoutOf(path);
    const qint64 patience = startsUntilTurnsAreStuck * start;
    if (const auto backlog = lag.backlogOf(versions.used); backlog && hasCome(backlog->noticedAt + patience, path))
        return backlog->version;
    const bool isMoving = Lag::isInTurns(versions, application) && !hasCome(lag.progressAt() + patience, path);
    return !isMoving && hasCome(since + start, path) ? std::optional(since) : std::nullopt;
}

/// host: empty if all that have refused it have left. heldBack, suspected: numbers of instances. absent: that of the
/// instances that have refused it, and do not serve.
StatusEntry ResourceChecks::describeRefusal(const Record &application, const QByteArray &host,
                                            const InstanceCounts &counts, qint64 heldBack, qint64 suspected,
                                            qint64 absent)
{
    using enum StatusSituation;
    const RecordPointer record = host.isEmpty() ? RecordPointer() : m_store.find(hostAt(host));
    const auto report = record ? HostReport::parse(*record, application.path()) : std::nullopt;
    const bool isOfWrite = report && report->refusal.cause == HostCause::Write;
    StatusEntry entry{
        StatusType::VersionRefused, application.path().text(), {}, counts.version, isOfWrite ? WriteFailing : Usual};
    if (counts.workingVersion != 0)
        entry.details = m_suspects.blameRefusal(application, counts.workingVersion);
    const QJsonObject failure = report ? detailsOfFailure(report->refusal) : QJsonObject();
    for (auto field = failure.begin(); field != failure.end(); ++field)
        entry.details[field.key()] = *field;
    entry.details[u"count"] = isOfWrite ? counts.unwritable : counts.blaming() + absent;
    if (heldBack > 0)
        entry.specify(isOfWrite ? HeldInSiteWriteFailing : HeldInSite, u"held_back", heldBack);
    if (counts.isHeld) {
        entry.specify(isOfWrite ? HeldWriteFailing : Held, u"restart_budget");
        entry.details[u"stored_version"] = QString::fromLatin1(application.time.toUpdatedAt());
    } else if (heldBack == 0 && suspected > 0 && suspected == counts.blaming()) {
        entry.specify(SecondTrial, u"suspected");
    }
    return entry;
}

/// Updates the application's entry in m_openRefusals, and returns it.
std::optional<ResourceChecks::OpenRefusal> ResourceChecks::trackRefusals(const Record &application,
                                                                         const RolloutFacts &rollout)
{
    const ResourcePath path = application.path();
    const InstanceIndex::Groups &groups = m_instances.groupsOf(path);
    OpenRefusal open = m_openRefusals.take(path);
    const auto takesTurns = [](const auto &group) { return group.first.turnState.has_value(); };
    if (application.isTombstone() || std::ranges::none_of(groups, takesTurns))
        return std::nullopt;
    if (hasPassedIn(open.service, open.version, groups))
        open = {};
    for (const auto &[versions, hosts] : groups) {
        const bool isOfCandidate
            = versions.refused == rollout.startedAt || versions.refused > application.time.toMicroseconds();
        if (versions.refused <= std::max(versions.used, open.version) || versions.isUnwritable || isOfCandidate)
            continue;
        const ResourcePath host = hostAt(hosts.first());
        const QByteArray service = host.collection().text();
        const RecordPointer record
            = hasPassedIn(service, versions.refused, groups) ? RecordPointer() : m_store.find(host);
        const auto report = record ? HostReport::parse(*record, path) : std::nullopt;
        if (!report)
            continue;
        open = {versions.refused, open.since != 0 ? open.since : versions.refused, service,
                detailsOfFailure(report->refusal)};
        open.details[u"count"] = qint64(hosts.size());
        if (versions.used != 0)
            open.details[u"working_version"] = QString::fromLatin1(momentText(versions.used));
    }
    if (open.version == 0)
        return std::nullopt;
    m_openRefusals.insert(path, open);
    return open;
}

StatusEntry ResourceChecks::describeEarlierRefusal(const ResourcePath &application, const OpenRefusal &refusal) const
{
    StatusEntry entry{StatusType::VersionRefused, application.text(), refusal.details, refusal.since,
                      StatusSituation::EarlierRefused};
    if (const PolicyPointer policy = m_store.policyOf(application))
        entry.details[u"policy"] = QString::fromLatin1(policy->name);
    return entry;
}

/// Returns whether no instance that counts under the policy's `services` refuses the version, or is held back from it.
bool ResourceChecks::sparesCountingServices(const Record &application, const InstanceIndex::Absent &absent) const
{
    const ResourcePath path = application.path();
    if (const PolicyPointer policy = m_store.policyOf(path); !policy || policy->services.isEmpty())
        return false;
    const CountingServices counting(m_store, path, CountingServices::Purpose::Rollouts);
    const auto counts = [&counting](const HostGroup *hosts) {
        return hosts->hasHostThat([&counting](const ResourcePath &host) { return counting.includesHost(host); });
    };
    return std::ranges::none_of(absent.groupsWithout, counts)
        && std::ranges::none_of(m_instances.groupsOf(path), [&](const auto &group) {
               const auto &[versions, hosts] = group;
               return (versions.blames(application) || versions.lateState == LateState::HeldBack) && counts(&hosts);
           });
}

ResourceChecks::Entries ResourceChecks::checkKeptVersions(const ResourcePath &application) const
{
    qint64 instances = 0;
    qint64 count = 0;
    QJsonObject details;
    for (const auto &[versions, hosts] : m_instances.groupsOf(application)) {
        instances += std::ssize(hosts);
        if (!isKept(application, versions.used))
            continue;
        count += std::ssize(hosts);
        details[u"host"] = QString::fromLatin1(hosts.first());
        details[u"version"] = QString::fromLatin1(momentText(versions.used));
    }
    if (count == 0)
        return {};
    details[u"count"] = count;
    details[u"instances"] = instances;
    const qint64 since = Recovery::find(m_store).value_or(Recovery()).time.toMicroseconds();
    return {{StatusType::VersionKept, application.text(), details, since}};
}

/// Returns whether instances keep a version, because the cluster has lost it in a recovery.
bool ResourceChecks::isKept(const ResourcePath &application, qint64 version) const
{
    const auto recovered = recoveryTimeOf(m_store, application);
    if (!recovered || version > recovered->toMicroseconds() || version == m_rollouts.value(application).startedAt)
        return false;
    const RecordPointer stored = m_store.findIncludingTombstone(application);
    return !stored || version > stored->updatedAt().toMicroseconds();
}

// ---- Policies and tokens

ResourceChecks::Entries ResourceChecks::checkPolicy(const ResourcePath &path)
{
    const RecordPointer record = m_store.findIncludingTombstone(path);
    if (!record || !record->isTombstone() || hasCome(record->time.toMicroseconds() + goneForUs, path))
        return {};
    return {{StatusType::PolicyDeleted, path.text(), withAuthor({}, record->client(), reasonOf(*record)),
             record->time.toMicroseconds()}};
}

ResourceChecks::Entries ResourceChecks::checkToken(const ResourcePath &path)
{
    const RecordPointer record = m_store.find(path);
    const auto token = m_store.accountOf(path.name()).token;
    if (!record || !token || token->expires == Token().expires)
        return {};
    const qint64 start = startOfExpiryWarning(record->time.toMicroseconds(), token->expires);
    if (!hasCome(start, path) || hasCome(token->expires + recentForUs, path))
        return {};
    const QJsonObject details{{u"expires"_s, QString::fromLatin1(printExpiry(token->expires))}};
    return {{StatusType::TokenExpiring, path.text(), details, start}};
}

ResourceChecks::Entries ResourceChecks::checkRestoreWarning() const
{
    const auto warning = RestoreWarning::find(m_store);
    if (!warning)
        return {};
    const QJsonObject details{{u"backup_at"_s, QString::fromLatin1(warning->backupAt.toUpdatedAt())}};
    return {{StatusType::BackupRestored, "/cluster", details, warning->restoredAt.toMicroseconds()}};
}

} // namespace nesoi
