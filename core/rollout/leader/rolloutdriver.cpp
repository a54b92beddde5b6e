// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/rolloutdriver.h"

#include "rollout/requests/patchedchange.h"
#include "store/recordfields.h"
#include "turns/latecomers.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 moveRepeatPause = 1'000'000; // A move is lost if the disk fails.

/// Returns the write of the application. Each leader that repeats it gives it the same time, so later writes win.
WriteRequest promotionOf(const Store &store, const Rollout &rollout)
{
    WriteRequest request{.document = rollout.candidate,
                         .client = rollout.client,
                         .fields = withApprovers(fieldsWithReason(rollout.reason), rollout.approvedBy),
                         .isExemptFromLimits = true};
    if (rollout.isUrgent)
        request.fields = withUrgent(request.fields);
    if ((rollout.otherMembers.find(untestedPatchesMember) || rollout.otherMembers.find(untestedServicesMember))
        && store.policyOf(rollout.candidate.path))
        request.fields = withUntested(request.fields);
    request.fields = withLatecomerRules(request.fields, rollout);
    request.document.ticks = HybridTime::fromMicroseconds(rollout.endedAt).ticks;
    return request;
}

bool isNewRefusal(const Change &change)
{
    return change.after->pathKind() == ResourceKind::Host && !isRefresh(change) && mayHaveRefusals(*change.after);
}

/// Returns whether the turns have changed only to say why a batch waits. It then keeps its place at the gate.
bool isSameWait(const RolloutTurns &before, const RolloutTurns &after)
{
    return !after.awaitedService.empty() || (!before.awaitedService.empty() && before.progress() == after.progress());
}

} // namespace

std::vector<ResourcePath> pathsToNotice(const Commit &commit)
{
    std::vector<ResourcePath> paths;
    for (const Change &change : commit.changes) {
        if (!change.isVisible())
            continue;
        const ResourceKind kind = change.after->pathKind();
        const bool isNews
            = kind == ResourceKind::Rollout || kind == ResourceKind::Proposal || kind == ResourceKind::Review;
        if (change.after->isTombstone() ? kind == ResourceKind::Application : isNews)
            paths.push_back(change.after->path().part(ResourceKind::Rollout));
        else if (kind == ResourceKind::Policy)
            paths.push_back(ResourcePath::policies());
        else if (kind == ResourceKind::Report || kind == ResourceKind::Health || kind == ResourceKind::Turns
                 || isNewRefusal(change))
            paths.push_back(change.after->path());
        else if (kind == ResourceKind::Host && change.after->isTombstone())
            paths.push_back(change.after->path().part(ResourceKind::Report));
    }
    return paths;
}

RolloutDriver::RolloutDriver(const Store &store, IsHostAlive isAlive, AskMetric askMetric, CheckCandidate check,
                             FindReplaced findReplaced)
    : m_store(store)
    , m_isAlive(std::move(isAlive))
    , m_askMetric(std::move(askMetric))
    , m_check(std::move(check))
    , m_reports(store, [this](const ResourcePath &rollout) { return m_watches.contains(rollout); })
    , m_reverts(store, m_isAlive, m_check, std::move(findReplaced))
{
}

void RolloutDriver::notice(const ResourcePath &path)
{
    if (m_leads)
        m_noticed.insert(path);
}

RolloutDriver::Progress RolloutDriver::advance(const Situation &situation)
{
    const qint64 now = situation.steadyNow;
    // Messages that have waited in a socket during a pause look new, so the horizon does not show it.
    if (now - std::exchange(m_lastCall, now) > maxPause
        && (!m_watches.empty() || !m_proposals.empty() || m_reverts.isBusy()))
        m_recoversAt = now + recovery;
    const bool isWaiting = situation.horizon.isHeld || now < m_recoversAt;
    const bool hasLed = std::exchange(m_leads, situation.leads && !isWaiting);
    if (!m_leads) {
        // After a pause, the parsed rollouts stay. Otherwise a large one could cause the next pause, and so on.
        if (!situation.leads) {
            m_watches.clear();
            m_proposals.clear();
        }
        m_noticed.clear();
        m_reports.clear();
        m_reverts.clear();
        const Store::Size size = m_store.size();
        const qsizetype records = size.of(ResourceKind::Rollout) + size.of(ResourceKind::Proposal)
            + size.of(ResourceKind::Report) + size.of(ResourceKind::Health) + size.of(ResourceKind::Policy);
        return {.isBusy = situation.leads && records > 0};
    }
    m_gate.setTime(now, situation.clusterNow);
    if (!hasLed)
        beginToLead(now);

    Progress progress;
    for (const ResourcePath &path : std::exchange(m_noticed, {}))
        readNoticed(path, situation, progress);
    if (now >= m_nextPassAt)
        followAll(situation, progress);
    else
        progress.pause = m_nextPassAt - now;
    progress.isBusy = !m_watches.empty() || !m_proposals.empty() || m_reports.isBusy() || m_reverts.isBusy();
    return progress;
}

void RolloutDriver::beginToLead(qint64 now)
{
    m_leadsSince = m_nextPassAt = now;
    m_gate.beginToLead();
    for (auto &[path, watch] : m_watches)
        watch = {.since = now,
                 .record = watch.record,
                 .rollout = std::move(watch.rollout),
                 .rollback = std::move(watch.rollback)};
    for (auto &[path, proposal] : m_proposals)
        proposal.restart();
    for (const ResourceKind kind : {ResourceKind::Rollout, ResourceKind::Proposal}) {
        for (const RecordPointer &record : m_store.liveRecords(kind))
            m_noticed.insert(record->path().part(ResourceKind::Rollout));
    }
    for (const ResourceKind kind : {ResourceKind::Report, ResourceKind::Health}) {
        for (const RecordPointer &report : m_store.liveRecords(kind))
            m_reports.notice(report->path(), now);
    }
    m_reverts.noticeAll();
}

void RolloutDriver::readNoticed(const ResourcePath &path, const Situation &situation, Progress &progress)
{
    const qint64 now = situation.steadyNow;
    if (path.kind() == ResourceKind::Report || path.kind() == ResourceKind::Health)
        return m_reports.notice(path, now);
    if (path == ResourcePath::policies())
        return m_reverts.noticeAll();
    if (path.kind() == ResourceKind::Host) {
        if (const RecordPointer host = m_store.find(path))
            m_reverts.noticeHost(*host);
        return;
    }
    if (path.kind() == ResourceKind::Turns) { // A former leader may have overwritten the end of a rollback.
        m_watches.try_emplace(path.part(ResourceKind::Rollout), Watch{.since = now});
        return;
    }
    const auto watch = m_watches.try_emplace(path, Watch{.since = now}).first;
    const auto proposal = m_proposals.try_emplace(path, m_store, m_isAlive, m_askMetric, m_check, path.subject()).first;
    proposal->second.notice();
    if (now < m_nextPassAt) {
        followRollout(watch, situation, progress);
        followProposal(proposal, situation, progress);
    }
}

void RolloutDriver::followAll(const Situation &situation, Progress &progress)
{
    m_nextPassAt = situation.steadyNow + interval;
    for (auto watch = m_watches.begin(); watch != m_watches.end();)
        followRollout(watch++, situation, progress);
    m_gate.forgetSettled();
    for (auto watch = m_proposals.begin(); watch != m_proposals.end();)
        followProposal(watch++, situation, progress);
    ReportCleaner::Step step = m_reports.advance(situation.steadyNow, situation.horizon.majorityUs);
    std::ranges::move(step.deletions, std::back_inserter(progress.writes));
    RevertWatch::Step back = m_reverts.advance(situation.steadyNow, situation.horizon.majorityUs, situation.clusterNow);
    std::ranges::move(back.reverts, std::back_inserter(progress.writes));
    progress.needsHorizon = progress.needsHorizon || step.needsHorizon || back.needsHorizon;

    qint64 hosts = 0;
    for (const auto &[path, watch] : m_watches)
        hosts += watch.rollout ? qint64(watch.rollout->hostCount()) : 0;
    if (!progress.needsHorizon)
        progress.pause = m_watches.empty() ? maxInterval : std::clamp(hosts * intervalPerHost, interval, maxInterval);
}

/// Erases the watch if it is over.
void RolloutDriver::followRollout(Watches::iterator watch, const Situation &situation, Progress &progress)
{
    if (!follow(watch->first, watch->second, situation, progress))
        m_reports.noticeEnd(m_watches.extract(watch).key(), situation.steadyNow);
}

/// Erases the watch if it is over.
void RolloutDriver::followProposal(Proposals::iterator watch, const Situation &situation, Progress &progress)
{
    const ProposalWatch::Moment moment{.now = situation.steadyNow,
                                       .clusterNow = situation.clusterNow,
                                       .heardMajorityAt = situation.horizon.majorityUs,
                                       .hasCaughtUp = situation.steadyNow >= m_leadsSince + catchUp};
    ProposalWatch::Step step = watch->second.advance(moment);
    progress.needsHorizon = progress.needsHorizon || step.needsHorizon;
    if (step.move)
        progress.writes.push_back(*std::move(step.move));
    if (step.isOver)
        m_proposals.erase(watch);
}

/// Returns whether the rollout must be watched further.
bool RolloutDriver::follow(const ResourcePath &path, Watch &watch, const Situation &situation, Progress &progress)
{
    const qint64 now = situation.steadyNow;
    const RecordPointer record = m_store.find(path);
    const RecordPointer application = m_store.findIncludingTombstone(path.subject());
    if (!record)
        return false;
    const RecordPointer turns = m_store.findIncludingTombstone(path.part(ResourceKind::Turns));
    if (!haveSameVersion(std::exchange(watch.turnsRecord, turns), turns)) {
        const RolloutTurns before = std::exchange(watch.turns, turnsIn(turns));
        if (!isSameWait(before, watch.turns))
            watch.ticket = {.issuedAt = now};
        watch.finding = Finding::None;
        watch.nextMoveAt = 0;
    }
    if (isRolloutSettled(*record, application, watch.turns))
        return false;
    read(watch, record, application, now);
    if (!watch.rollout && application && !application->isTombstone())
        return false;

    const Finding finding = examine(watch, application, situation);
    if (auto readings = watch.metrics ? watch.metrics->takeReadings(m_store, *watch.rollout) : std::nullopt)
        progress.writes.push_back({.basis = {{path.subject(), application}}, .writes = {*std::move(readings)}});
    if (std::exchange(watch.finding, finding) != finding)
        watch.foundAt = now;
    if (finding == Finding::None || now < watch.nextMoveAt)
        return true;
    if (situation.horizon.majorityUs < watch.foundAt) {
        progress.needsHorizon = true;
        return true;
    }
    progress.moves.push_back(decide(watch, application, situation.clusterNow));
    watch.foundAt = watch.nextMoveAt = now + moveRepeatPause;
    return true;
}

/// Adapts a watch to the record of its rollout.
void RolloutDriver::read(Watch &watch, const RecordPointer &record, const RecordPointer &application, qint64 now)
{
    if (!haveSameVersion(std::exchange(watch.record, record), record)) {
        const std::optional<Rollout> before = std::exchange(watch.rollout, Rollout::parse(*record));
        // The next rollout may have begun before this node has seen the end of the last one.
        if (!watch.rollback && before && before->maxUnavailable && watch.rollout
            && before->startedAt != watch.rollout->startedAt)
            watch.rollback.emplace(*before, now, m_gate);
        watch.step.reset();
        watch.metrics.reset();
        watch.repairs.reset();
        watch.finding = Finding::None;
        watch.nextMoveAt = 0;
    }
    if (watch.rollback && watch.rollback->isOver(watch.turns, application))
        watch.rollback.reset();
    if (!watch.rollback && watch.rollout && watch.rollout->isRolledBack())
        watch.rollback.emplace(*watch.rollout, now, m_gate);
    if (!watch.step && watch.rollout && watch.rollout->state == RolloutState::Running) {
        watch.step.emplace(*watch.rollout, watch.since, m_gate);
        watch.metrics.emplace(*watch.rollout, watch.rollout->step, m_askMetric);
        watch.repairs.emplace(*watch.rollout);
    }
}

RolloutDriver::Finding RolloutDriver::examine(Watch &watch, const RecordPointer &application,
                                              const Situation &situation)
{
    const qint64 now = situation.steadyNow;
    const std::optional<Rollout> &rollout = watch.rollout;
    // The rollout may have arrived before its base. If that never comes, the application is another one.
    const bool isBehind = !application || (rollout && application->version() < rollout->base);
    if (isBehind && now < watch.since + Rollout::defaultTimeout)
        return Finding::None;
    const bool hasEnded = !rollout || rollout->hasEnded();
    if (hasEnded && (!application || application->isTombstone()))
        return Finding::Delete;
    if (!hasEnded && (!application || application->version() != rollout->base))
        return Finding::Replaced;
    if (!watch.step && !rollout->isRolledBack())
        return now >= m_leadsSince + catchUp ? Finding::Promote : Finding::None;
    watch.verdict = watch.step ? watch.step->update(m_store, m_isAlive, watch.turns, now) : StepWatch::Verdict();
    if (watch.step && watch.metrics && !watch.verdict.failure) {
        const auto hosts = [&step = *watch.step] { return step.metricHosts(); };
        const MetricWatch::Verdict metrics
            = watch.metrics->update(watch.verdict.bakingSince, hosts, now, situation.clusterNow);
        watch.verdict.hasSucceeded = watch.verdict.hasSucceeded && metrics.hasPassed;
        watch.verdict.failure = metrics.failure;
    }
    if (watch.rollback) // No host gets a candidate before all have returned from the last one.
        watch.verdict.turns = watch.rollback->update(m_store, m_isAlive, watch.turns, now);
    if (watch.verdict.failure)
        return Finding::Failed;
    if (watch.verdict.hasSucceeded && !watch.verdict.turns)
        return Finding::Succeeded;
    watch.verdict.turns = admitTurns(watch, situation.clusterNow);
    return watch.verdict.turns ? Finding::NextTurns : Finding::None;
}

/// Returns the next record of the turns, if one is due: with new repairs, with the batch of the verdict, or with the
/// reason why that waits.
std::optional<RolloutTurns> RolloutDriver::admitTurns(Watch &watch, qint64 clusterNow)
{
    using enum BatchGate::Direction;
    const ResourcePath &application = watch.rollout->candidate.path;
    const std::optional<RolloutTurns> &next = watch.verdict.turns;
    if (watch.rollback)
        return next && m_gate.admit(application, watch.rollback->batchOf(*next), Back, watch.ticket) ? next
                                                                                                     : std::nullopt;
    if (!watch.step)
        return std::nullopt;

    const RolloutTurns &given = watch.step->turns();
    if (const auto hosts = watch.repairs->update(m_store, m_isAlive, given, clusterNow); !hosts.empty()) {
        RolloutTurns turns = given;
        turns.repairs.insert(turns.repairs.end(), hosts.begin(), hosts.end());
        return turns;
    }
    std::optional<ResourcePath> awaited;
    if (next) {
        const BatchGate::Hosts batch = watch.step->batchOf(*next);
        awaited = watch.repairs->serviceToSpare(batch);
        if (!awaited && m_gate.admit(application, batch, Forward, watch.ticket))
            return next;
        awaited = awaited ? awaited : watch.ticket.awaitedService;
    }
    const std::string service = awaited ? awaited->text().toStdString() : std::string();
    if (service == (watch.turns.isTrying(given.version, given.step) ? watch.turns.awaitedService : std::string()))
        return std::nullopt;
    RolloutTurns turns = given;
    turns.awaitedService = service;
    return turns;
}

RolloutMove RolloutDriver::decide(const Watch &watch, const RecordPointer &application, qint64 clusterNow) const
{
    const ResourcePath path = watch.record->path();
    RolloutMove move{{}, watch.record, watch.turnsRecord, watch.rollout};
    move.basis = {{path, move.from}, {path.subject(), application}, {path.part(ResourceKind::Turns), move.turns}};
    if (watch.finding == Finding::Delete || !move.to) {
        move.to.reset();
        move.writes.push_back(deletionOf(watch.record, clusterNow));
        for (const ResourceKind kind : {ResourceKind::Turns, ResourceKind::Readings}) {
            if (const ResourcePath part = path.part(kind); m_store.holds(part))
                move.writes.push_back(deletionAt(part));
        }
        m_reports.deleteReportsOf(path, move);
        return move;
    }
    Rollout &rollout = *move.to;
    if (watch.finding == Finding::NextTurns) {
        move.toTurns = watch.verdict.turns;
        move.writes.push_back({.document = printTurns(rollout.path(), *move.toTurns), .client = "nesoi"});
        if (move.toTurns->hasReturned(asStd(rollout.version())))
            m_reports.deleteReportsOf(path, move);
        return move;
    }
    if (rollout.state == RolloutState::Promoted) { // Only this half of a promotion has arrived.
        move.writes.push_back(promotionOf(m_store, rollout));
        return move;
    }
    rollout.endedAt = std::max(clusterNow, rollout.startedAt + Rollout::rankSpan);
    if (watch.finding == Finding::Succeeded) {
        watch.step->conclude(rollout, watch.verdict);
        beginNextStep(rollout);
    } else if (watch.finding == Finding::Failed) {
        watch.step->conclude(rollout, watch.verdict);
        rollout.cutShort(RolloutState::TakenBack, watch.turns);
        rollout.failure = watch.verdict.failure;
    } else if (watch.finding == Finding::Replaced) {
        // Compat(0.3.0): After a clock was set back, its writes keep the updated_at of the base. Instances would take
        // them for the base, and stay with a promoted candidate.
        const bool isPromoted = application && rollout.isCandidate(*application)
            && application->time.toMicroseconds() > rollout.base.time.toMicroseconds();
        rollout.cutShort(isPromoted ? RolloutState::Promoted : RolloutState::Superseded, watch.turns);
    } else {
        promote(move, watch.turns);
    }
    move.writes.push_back({.document = rollout.print(), .client = "nesoi"});
    if (rollout.hasEnded() && !rollout.isRolledBack())
        m_reports.deleteReportsOf(path, move);
    return move;
}

/// Promotes the candidate, or takes it back if it can no longer be stored.
void RolloutDriver::promote(RolloutMove &move, const RolloutTurns &turns) const
{
    Rollout &rollout = *move.to;
    const ResourcePath schema = rollout.candidate.path.part(ResourceKind::Schema);
    move.basis.emplace_back(schema, m_store.findIncludingTombstone(schema));
    std::set<std::string_view> planned;
    for (const ResourcePath &host : rollout.steps | std::views::join)
        planned.insert(asStd(host.text()));
    for (const RolloutHost &host : rollout.skipped)
        planned.insert(host.path);
    const auto isNew
        = [&](const ResourcePath &host) { return !planned.contains(asStd(host.text())) && m_isAlive(host); };
    if (const auto problem = m_check ? m_check(rollout.candidate, isNew) : std::nullopt) {
        rollout.cutShort(RolloutState::TakenBack, turns);
        rollout.failure = RolloutHost{rollout.steps.front().front().text().toStdString(), HostCause::Invalid,
                                      problem->detail.toStdString()};
        return;
    }
    rollout.state = RolloutState::Promoted;
    move.writes.push_back(promotionOf(m_store, rollout));
}

/// Skips the hosts that have ended before their turn: the candidate is not the cause.
void RolloutDriver::beginNextStep(Rollout &rollout) const
{
    const std::set<QByteArray> oldClients(rollout.oldClients.begin(), rollout.oldClients.end());
    while (rollout.step < std::ssize(rollout.steps)) {
        const auto next = rollout.steps.begin() + rollout.step;
        std::vector<ResourcePath> alive;
        for (const ResourcePath &host : *next) {
            const RecordPointer record = m_store.find(host);
            const bool isInTurn
                = (!record || !m_isAlive(host)) && m_gate.isChangedByOther(rollout.candidate.path, host);
            // With waves, the StepWatch decides: the site may be lost, or the wave may need another canary.
            const bool stays = (!rollout.waves.isEmpty() || isInTurn) && !oldClients.contains(host.text());
            if (!stays && (!record || !m_isAlive(host)))
                rollout.skipped.push_back({host.text().toStdString(), HostCause::Dead});
            else if (!stays && !WriterCheck().passes(m_store, *record, host, rollout.candidate.path))
                rollout.skipped.push_back({host.text().toStdString(), HostCause::NoPermission});
            else
                alive.push_back(host);
        }
        if (!alive.empty()) {
            *next = std::move(alive);
            ++rollout.step;
            return;
        }
        rollout.steps.erase(next);
    }
    // The promotion is a move of its own. So a leader that follows usually knows of it, and does not take it back.
    rollout.state = RolloutState::Promoting;
}

} // namespace nesoi
