// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rolloutchecker.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime spreadingTime = 15 * second; // On a bad network, comparisons may fail for nearly this time.

} // namespace

RolloutChecker::RolloutChecker(Cluster &cluster, bool isHealthy)
    : m_cluster(cluster)
    , m_isHealthy(isHealthy)
{
}

ResourcePath RolloutChecker::application()
{
    return ResourcePath::restore(ResourceKind::Application, "/app/shop");
}

int RolloutChecker::numberIn(QByteArrayView applicationText)
{
    return topLevelMember(applicationText, "config").toInt();
}

Document RolloutChecker::documentOf(int number)
{
    return *parseDocument(application(), R"({"name": "shop", "config": )" + QByteArray::number(number) + '}', {});
}

int RolloutChecker::add(const SimulatedConfig &config)
{
    m_trials.push_back({config});
    return int(m_trials.size()) - 1;
}

const Rollout &RolloutChecker::rolloutIn(const Record &record)
{
    const auto known = m_parsed.find(record.version());
    if (known != m_parsed.end())
        return known->second;
    std::optional<Rollout> rollout = Rollout::parse(record);
    if (!rollout)
        qFatal("A node has written an unreadable rollout: %s", record.body().toByteArray().constData());
    return m_parsed.emplace(record.version(), *std::move(rollout)).first->second;
}

RolloutChecker::Trial &RolloutChecker::trialOf(const Rollout &rollout)
{
    return m_trials.at(size_t(numberIn(rollout.candidate.text)));
}

void RolloutChecker::committed(const SimulatedNode &node, const Commit &commit)
{
    for (const Change &change : commit.changes) {
        if (change.isVisible() && !change.after->isTombstone() && change.after->pathKind() == ResourceKind::Rollout)
            stored(node, change);
    }
    for (const Change &change : commit.changes) {
        if (!change.isVisible() || change.after->isTombstone() || change.after->path() != application())
            continue;
        const int number = numberIn(change.after->body());
        const Trial &trial = m_trials.at(size_t(number));
        if (!trial.config.isForced && !trial.hasReachedPromoting)
            m_cluster.writeChecker().violated(node.name() + " has the candidate " + QByteArray::number(number)
                                              + " as its application, which has not passed its steps");
    }
}

void RolloutChecker::stored(const SimulatedNode &node, const Change &change)
{
    const Rollout &rollout = rolloutIn(*change.after);
    Trial &trial = trialOf(rollout);
    trial.state = std::max(trial.state.value_or(rollout.state), rollout.state);
    trial.changedAt[node.number()] = m_cluster.timeline().now();
    if (rollout.state == RolloutState::TakenBack || rollout.state == RolloutState::Aborted)
        trial.stops[rollout.startedAt].storedAt.emplace(node.number(), m_cluster.timeline().now());
    if (change.before && !change.before->isTombstone()) {
        const Rollout &before = rolloutIn(*change.before);
        const auto progress = [](const Rollout &one) { return std::pair(one.state, one.hasEnded() ? 0 : one.step); };
        const bool isSame = before.candidate.text == rollout.candidate.text && before.startedAt == rollout.startedAt;
        const bool areBothPromoting = before.state == RolloutState::Promoting && before.state == rollout.state;
        if (isSame && progress(rollout) < progress(before) && !areBothPromoting)
            violated(rollout,
                     "goes back on " + node.name() + " from " + rolloutStateName(before.state).toByteArray() + " to "
                         + rolloutStateName(rollout.state).toByteArray());
    }
    // A leader that receives only the promoted application notes the promotion in its own, older record.
    if (rollout.state != RolloutState::Promoted || !trial.hasReachedPromoting)
        checkReach(rollout, trial.config);
}

/// Checks that a bad candidate has not passed a step with a host that it hits, unless the record names it.
void RolloutChecker::checkReach(const Rollout &rollout, const SimulatedConfig &config)
{
    const bool hasPassedAll = rollout.state == RolloutState::Promoting || rollout.state == RolloutState::Promoted;
    const int passed = rollout.step - (hasPassedAll && !config.isForced ? 0 : 1);
    if (hasPassedAll && !config.isForced && rollout.step != std::ssize(rollout.steps))
        violated(rollout, "is promoted before its last step");
    for (int step = 0; step < passed && !config.hasMetWrongClock; ++step) {
        for (const ResourcePath &host : rollout.steps.at(size_t(step))) {
            const auto isIn = [&host](const std::vector<RolloutHost> &hosts) {
                return std::ranges::count(hosts, asStd(host.text()), &RolloutHost::path) > 0;
            };
            if (std::ranges::count(config.hits, host) > 0 && !isIn(rollout.skipped)
                && (step == 0 || !isIn(rollout.tolerated)))
                violated(rollout, "has passed step " + QByteArray::number(step + 1) + ", and breaks " + host.text());
        }
    }
}

/// The move is in a batch, which may still fail or be lost.
void RolloutChecker::moved(const SimulatedNode &leader, const RolloutMove &move)
{
    const Rollout &from = rolloutIn(*move.from);
    Trial &trial = trialOf(from);
    if (!m_reach.mayHaveHeardMajority(leader, trial.changedAt[leader.number()]))
        violated(from, "is moved on by " + leader.name() + ", which no majority has reached since the last move");
    if (!move.to || move.toTurns)
        return;
    if (move.to->state == RolloutState::Promoting) {
        checkReach(*move.to, trial.config);
        trial.hasReachedPromoting = true;
    }
    if (move.writes.front().document.path == application())
        checkPromotion(leader, from);
}

void RolloutChecker::checkPromotion(const SimulatedNode &leader, const Rollout &rollout)
{
    const RecordPointer replaced = leader.store().findIncludingTombstone(application());
    if (replaced && replaced->version() > rollout.base)
        violated(rollout, "overwrites " + WriteChecker::toText(*replaced) + ", which " + leader.name() + " knows");
    if (rollout.state == RolloutState::Promoted) // It only completes a promotion.
        return;
    const Stop &stop = trialOf(rollout).stops[rollout.startedAt];
    if (m_isHealthy && (stop.isAbortConfirmed || !stop.storedAt.empty()))
        violated(rollout, "is promoted after it was stopped in a healthy cluster");
    // The leader has had the time to compare with each node that stored the stop long ago.
    const VirtualTime longAgo = m_cluster.timeline().now() - spreadingTime;
    NodeIds unaware;
    for (int number = 0; number < m_cluster.size(); ++number) {
        const SimulatedNode &node = m_cluster.node(number);
        const auto stored = stop.storedAt.find(number);
        if (stored == stop.storedAt.end() || stored->second >= longAgo || node.fileReplacedAt() >= stored->second)
            unaware.insert(node.ids().begin(), node.ids().end());
    }
    if (!stop.storedAt.empty() && !leader.mayBeMajority(unaware))
        violated(rollout, "is promoted by " + leader.name() + " long after a majority has stored that it was stopped");
}

void RolloutChecker::aborted(const Record &record, DecidedBy decidedBy)
{
    Trial &trial = trialOf(rolloutIn(record));
    trial.stops[rolloutIn(record).startedAt].isAbortConfirmed |= decidedBy == DecidedBy::Leader;
    if (m_isHealthy && trial.state == RolloutState::Promoted)
        violated(rolloutIn(record), "is promoted, and a client was told that it is aborted");
}

std::optional<QByteArray> RolloutChecker::trouble()
{
    const Store &store = m_cluster.live().front()->store();
    const RecordPointer record = store.find(application().part(ResourceKind::Rollout));
    const RecordPointer current = store.find(application());
    if (!record)
        return {};
    if (!current)
        return QByteArray("the rollout of a deleted application is still there");
    const Rollout &rollout = rolloutIn(*record);
    if (!rollout.hasEnded())
        return "the rollout " + rollout.version() + " has not ended";
    if (rollout.state == RolloutState::Promoted && current->version() <= rollout.base)
        return "the rollout " + rollout.version() + " is promoted, but its application is unchanged";
    return {};
}

qsizetype RolloutChecker::count(RolloutState state) const
{
    return std::ranges::count(m_trials, std::optional(state), &Trial::state);
}

void RolloutChecker::violated(const Rollout &rollout, const QByteArray &what)
{
    m_cluster.writeChecker().violated("the candidate " + QByteArray::number(numberIn(rollout.candidate.text)) + ' '
                                      + what);
}

} // namespace nesoi::simulation
