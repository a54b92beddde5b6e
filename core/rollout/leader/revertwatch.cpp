// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/revertwatch.h"

#include "common/text/names.h"
#include "resource/policy.h"
#include "rollout/records/failedpins.h"
#include "rollout/records/proposal.h"
#include "rollout/requests/startrequest.h"
#include "store/recordfields.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 tallyPause = 900'000; // Nothing announces that a host has expired.
constexpr qint64 tallyPausePerHost = 500;
constexpr qint64 searchRepeatPause = 30'000'000; // A member that has the version may have been silent.

/// Returns whether a rollout runs or a proposal waits. Both may be null or tombstones.
bool isChangeUnderWay(const Record &application, const RecordPointer &rollout, const RecordPointer &proposal)
{
    return (rollout && !rollout->isTombstone() && checkPreviousRollout(rollout, application.version()))
        || (proposal && proposalStateOf(proposal->body()) == ProposalState::Waiting);
}

QByteArray reasonForRevert(const Record &refused, const RefusalTally &tally, bool hasCompanions)
{
    constexpr size_t maxNamedHosts = 5;
    QByteArray sentence = QByteArray::number(std::ssize(tally.returned)) + " of " + QByteArray::number(tally.instances)
        + " instances have refused the version " + refused.time.toUpdatedAt() + " by " + refused.client().toByteArray()
        + (hasCompanions ? ", together with a change of another application" : "")
        + " (cause: " + toByteArray(tally.cause.name()) + ").";
    std::vector<std::string> hosts;
    std::ranges::transform(tally.returned, std::back_inserter(hosts),
                           [](const RecordPointer &host) { return std::string(asStd(host->pathText())); });
    for (size_t named = maxNamedHosts; named > 0; --named) {
        QByteArray reason = sentence + " Hosts: " + toByteArray(nesoi::listOf(hosts, named)) + '.';
        if (reason.size() <= maxReasonSize)
            return reason;
    }
    return sentence;
}

} // namespace

RevertWatch::RevertWatch(const Store &store, IsHostAlive isAlive, CheckCandidate check, FindReplaced findReplaced)
    : m_store(store)
    , m_isAlive(std::move(isAlive))
    , m_check(std::move(check))
    , m_findReplaced(std::move(findReplaced))
{
}

void RevertWatch::noticeHost(const Record &host)
{
    for (const auto &[application, versions] : ReportedVersions::parse(host)) {
        if (versions.refused != 0 && findCovered(application) && mayCountForReverts(m_store, application, host.path()))
            m_watches.try_emplace(application);
    }
}

void RevertWatch::noticeAll()
{
    if (m_store.size().of(ResourceKind::Policy) == 0)
        return;
    for (const RecordPointer &host : m_store.liveRecords(ResourceKind::Host)) {
        if (mayHaveRefusals(*host))
            noticeHost(*host);
    }
}

RevertWatch::Step RevertWatch::advance(qint64 now, qint64 heardMajorityAt, qint64 clusterNow)
{
    Step step;
    Pass pass{now, clusterNow};
    for (auto &[application, watch] : m_watches) {
        if (now < watch.dueAt)
            continue;
        if (watch.finding && heardMajorityAt < watch.dueAt) {
            step.needsHorizon = true;
            continue;
        }
        LeaderWrites reverts;
        const std::optional<Finding> finding = examine(application, pass, reverts);
        watch.isConfirmed = std::exchange(watch.finding, finding) == finding;
        if (finding && watch.isConfirmed && !finding->obstacle)
            step.reverts.push_back(std::move(reverts));
        const qint64 hosts = caseOf(application, pass).tally.hosts;
        watch.dueAt = now + std::max(finding ? settleTime : tallyPause, hosts * tallyPausePerHost);
    }
    for (const auto &[application, examined] : pass.cases) {
        if (!examined.tally.isOpen)
            m_watches.erase(application);
    }
    return step;
}

std::vector<BlockedRevert> RevertWatch::blocked() const
{
    std::vector<BlockedRevert> all;
    for (const auto &[application, watch] : m_watches) {
        if (watch.isConfirmed && watch.finding && watch.finding->obstacle)
            all.push_back({watch.finding->refused.front(), *watch.finding->obstacle});
    }
    return all;
}

/// Returns null unless the application exists, and its policy asks for reverts.
RecordPointer RevertWatch::findCovered(const ResourcePath &application) const
{
    const PolicyPointer policy = m_store.policyOf(application);
    return policy && policy->autoRevert ? m_store.find(application) : RecordPointer();
}

/// reverts: receives those of the application and of its companions.
std::optional<RevertWatch::Finding> RevertWatch::examine(const ResourcePath &application, Pass &pass,
                                                         LeaderWrites &reverts)
{
    const Case &own = caseOf(application, pass);
    if (own.revert.writes.empty())
        return own.obstacle ? std::optional(Finding{{own.stored}, own.obstacle}) : std::nullopt;
    Finding finding;
    std::set<ResourcePath> seen{application};
    for (std::vector<const Case *> open{&own}; !open.empty();) {
        const Case &member = *open.back();
        open.pop_back();
        if (member.revert.writes.empty())
            return Finding{{own.stored}, RevertObstacle::OtherApplication};
        finding.refused.push_back(member.stored);
        std::ranges::copy(member.revert.basis, std::back_inserter(reverts.basis));
        reverts.writes.push_back(member.revert.writes.front());
        for (const ResourcePath &companion : member.companions) {
            if (seen.insert(companion).second)
                open.push_back(&caseOf(companion, pass));
        }
    }
    return finding;
}

const RevertWatch::Case &RevertWatch::caseOf(const ResourcePath &application, Pass &pass)
{
    const auto [entry, isNew] = pass.cases.try_emplace(application, Case{findCovered(application)});
    Case &found = entry->second;
    if (isNew && found.stored) {
        found.tally = RefusalTally::of(m_store, m_isAlive, *found.stored);
        if (2 * found.tally.blaming > found.tally.instances)
            found.obstacle = prepareRevert(found, pass);
    }
    return found;
}

/// Adds the write to Case::revert, or returns what prevents it. It does neither while it has to wait.
std::optional<RevertObstacle> RevertWatch::prepareRevert(Case &refused, Pass &pass)
{
    const Record &stored = *refused.stored;
    if (revertTimeIn(stored.fields()))
        return RevertObstacle::Revert;
    if (2 * std::ssize(refused.tally.returned) <= refused.tally.instances)
        return RevertObstacle::OtherVersion;

    refused.revert.basis = {{stored.path(), refused.stored}};
    const auto relyOn = [&](ResourceKind kind) {
        const ResourcePath part = stored.path().part(kind);
        return refused.revert.basis.emplace_back(part, m_store.findIncludingTombstone(part)).second;
    };
    relyOn(ResourceKind::Schema);
    if (isChangeUnderWay(stored, relyOn(ResourceKind::Rollout), relyOn(ResourceKind::Proposal)))
        return RevertObstacle::Change;

    const std::optional<RecordPointer> replaced = replacedBy(refused.stored, pass.now);
    if (!replaced || refused.tally.awaitsRestarts(m_store, stored, pass.clusterNow))
        return std::nullopt;
    auto document = parseDocument(stored.path(), *replaced ? (*replaced)->body() : QByteArrayView(), storedLimits);
    if (!document)
        return RevertObstacle::History;
    if (const auto problem = m_check ? m_check(*document, [](const ResourcePath &) { return false; }) : std::nullopt)
        return problem->is("secret-destroyed") ? RevertObstacle::Secret : RevertObstacle::Schema;

    document->ticks = timeOfRevert(stored).ticks;
    refused.companions = refused.tally.findCompanions(m_store, m_isAlive, stored, pass.rules);
    const QByteArray reason = reasonForRevert(stored, refused.tally, !refused.companions.empty());
    const QByteArray fields = withRevertTime(fieldsWithReason(reason), pass.clusterNow);
    refused.revert.writes.push_back({.document = *std::move(document),
                                     .client = "nesoi",
                                     .fields = fields + printRevertedPins(stored, **replaced)});
    return std::nullopt;
}

/// Returns nothing until the first search has ended, and null if the version is missing.
std::optional<RecordPointer> RevertWatch::replacedBy(const RecordPointer &stored, qint64 now)
{
    Search &search = m_watches[stored->path()].search;
    if (search.stored != stored)
        search = {.stored = stored};
    if (search.pending.valid() && search.pending.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
        search.replaced = search.pending.get();
        search.repeatAt = now + searchRepeatPause;
    }
    if (!search.pending.valid() && !search.replaced.value_or(RecordPointer()) && now >= search.repeatAt)
        search.pending = m_findReplaced(*stored);
    return search.replaced;
}

} // namespace nesoi
