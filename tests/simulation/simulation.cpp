// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulation.h"

#include "brokenlinks.h"
#include "clockchecker.h"
#include "cluster.h"
#include "faultinjector.h"
#include "hostrefreshers.h"
#include "joinchecker.h"
#include "linkchecker.h"
#include "liveclients.h"
#include "majoritychecker.h"
#include "pausedmachines.h"
#include "protectedrollouts.h"
#include "racingclients.h"
#include "simulatedreverts.h"
#include "simulatedrollouts.h"
#include "splitbrainchecker.h"
#include "tokenclients.h"
#include "voteroperator.h"
#include "workload.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

// Scaled down, so that it happens within a run.
constexpr TombstoneGrace grace{.periodUs = second, .grace = 40, .shortGrace = 20};
constexpr qint64 forgetAfterMs = 40'000;
constexpr qint64 holdMs = 20'000;

constexpr VirtualTime joiningTime = 20 * second; // Until all nodes serve. It may need an operator.
constexpr VirtualTime healingTime = 10 * second; // Until all nodes hold the same records.
constexpr VirtualTime electionTime = 30 * second;
constexpr VirtualTime voterRepairTime = minute; // It may need an operator.
constexpr VirtualTime notificationTime = 30 * second;
constexpr VirtualTime rolloutEndTime = 3 * minute; // A leader waits a minute for an application that was lost.

/// The seed also chooses the settings, so that no path through the protocol is left out.
ClusterSettings settingsOf(const Scenario &scenario, const TraceLog::Listener &trace)
{
    Random random(scenario.seed ^ 0x6e65736f69);
    ClusterSettings settings{.seed = scenario.seed, .nodes = scenario.nodes};
    settings.gossip.mtu = random.chance(0.5) ? 1400 : 512;
    settings.gossip.forgetAfterMs = forgetAfterMs;
    settings.gossip.holdMs = holdMs;
    settings.grace = grace;
    settings.compareBytes = random.chance(0.5) ? 1024 * 1024 : 1000;
    settings.bufferedEvents = random.chance(0.5) ? 16'384 : random.between(10, 60);
    settings.mutant = scenario.mutant;
    settings.trace = trace;
    settings.beginAlone = scenario.hasVoters ? BeginAlone::Never : BeginAlone::IfEmpty;
    if (scenario.isMixed) {
        settings.levels = {futureLevel, oldLevel, currentLevel, oldLevel};
        settings.upgradeChance = random.chance(0.5) ? 0 : 0.3;
    }
    return settings;
}

ExpiryChecker::Clocks clocksOf(const Scenario &scenario)
{
    if (!(scenario.faults & (Faults(Fault::Skew) | Fault::Jump | Fault::WrongClock)))
        return ExpiryChecker::Clocks::Right;
    const bool isOneWrong = scenario.faults == Fault::WrongClock && scenario.nodes >= 3;
    return isOneWrong ? ExpiryChecker::Clocks::OneWrong : ExpiryChecker::Clocks::ManyWrong;
}

/// What all workloads share: the faults, the operator, and the checks of membership.
class Conditions
{
public:
    Conditions(Cluster &cluster, const Scenario &scenario)
        : m_cluster(cluster)
        , m_schedule(scenario.schedule)
        , m_faults(cluster, scenario.faults)
    {
        if (scenario.hasVoters) {
            m_faults.setOperator(m_operator.emplace(cluster));
            m_splitBrain.emplace(cluster);
        }
    }

    void start()
    {
        m_faults.start(m_schedule);
        watch();
    }
    void heal() { m_faults.heal(); }
    [[nodiscard]] const Schedule &injected() const { return m_faults.injected(); }
    [[nodiscard]] std::optional<QByteArray> voterTrouble() const
    {
        return m_operator ? m_operator->trouble() : std::nullopt;
    }

private:
    void watch()
    {
        if (m_cluster.timeline().now() % (2 * second) == 0)
            m_majority.check();
        m_links.check();
        m_clocks.check();
        m_cluster.timeline().after(500 * millisecond, [this] { watch(); });
    }

    Cluster &m_cluster;
    const std::optional<Schedule> m_schedule;
    FaultInjector m_faults;
    MajorityChecker m_majority{m_cluster};
    LinkChecker m_links{m_cluster};
    ClockChecker m_clocks{m_cluster};
    std::optional<VoterOperator> m_operator;
    std::optional<SplitBrainChecker> m_splitBrain;
};

class Run
{
public:
    Run(const Scenario &scenario, const TraceLog::Listener &trace)
        : m_scenario(scenario)
        , m_cluster(settingsOf(scenario, trace))
        , m_faults(m_cluster, scenario)
        , m_workload(m_cluster)
        , m_refreshers(m_cluster)
        , m_clients(m_cluster)
        , m_tokens(m_cluster, scenario.seed)
        , m_racers(m_cluster, !scenario.faults && !scenario.isMixed)
    {
    }

    Verdict toTheEnd()
    {
        const VirtualTime end = m_scenario.minutes * minute;
        if (m_scenario.isQuick) {
            m_cluster.world().ticksPerInterval = 5; // Still one for each probe.
            m_cluster.timeline().after(end - second, [this] { writeAtEachNode(); });
        } else {
            startClients(end);
        }
        m_faults.start();
        watch();
        while (!m_cluster.writeChecker().violation() && m_cluster.timeline().now() < end)
            m_cluster.runFor(second);
        if (!m_cluster.writeChecker().violation())
            heal();
        return {.violation = m_cluster.writeChecker().violation(),
                .writes = m_cluster.writeChecker().acknowledgedCount(),
                .healing = m_healing,
                .notifications = std::ssize(m_cluster.receivers().arrivals()),
                .injected = m_faults.injected()};
    }

private:
    void writeAtEachNode()
    {
        for (SimulatedNode *node : m_cluster.live()) {
            if (node->isServing())
                node->write(*ResourcePath::fromRecordText("/app/" + node->name()),
                            R"({"config": 1, "name": ")" + node->name() + "\"}");
        }
    }

    void startClients(VirtualTime end)
    {
        m_workload.start();
        m_refreshers.start();
        m_clients.start();
        m_tokens.start();
        m_racers.start();
        m_cluster.receivers().beginOutages();
        if (!m_scenario.faults)
            m_cluster.receivers().setBehavior(Receivers::Behavior::Honest);
        m_cluster.deaths().setClocks(clocksOf(m_scenario));
        m_cluster.deaths().setFlawless(!m_scenario.faults);
        const Faults crashes = Faults(Fault::Crash) | Fault::Restart | Fault::Blackout | Fault::Leave;
        if (!(m_scenario.faults & ~crashes) && !m_scenario.isMixed)
            m_cluster.deaths().keepAlives().setSteadyHost(HostRefreshers::steadyHost());
        m_cluster.deaths().cutOffs().start([this] { return m_cluster.live(); });
        watchClients();
        m_cluster.timeline().after(end - HostRefreshers::maxLife, [this] {
            m_refreshers.stop();
            m_cluster.deaths().keepAlives().setSteadyHost(std::nullopt);
        });
        m_cluster.timeline().after(end - 5 * second, [this] { m_racers.stop(); });
        // Faults after the last writes matter most, because no later write hides their effects.
        m_cluster.timeline().after(end - m_cluster.random().between(0, 15 * second), [this] { m_workload.stop(); });
        const auto setDown = [this](bool isDown) { return [=, this] { m_cluster.receivers().setAllDown(isDown); }; };
        m_cluster.timeline().after(end - m_cluster.random().between(5 * second, 15 * second), setDown(true));
        m_cluster.timeline().after(end - m_cluster.random().between(0, 5 * second), setDown(false));
    }

    /// Checks what must be true at any time.
    void watch()
    {
        const bool gentle = !(m_scenario.faults & ~(Faults(Fault::Loss) | Fault::WrongClock));
        const auto live = m_cluster.live();
        for (const SimulatedNode *observer : live) {
            if (!observer->isServing()
                && (observer->gossip().isReady() || observer->gossip().leader() == observer->id()))
                m_cluster.writeChecker().violated(observer->name() + " is ready or leads without the cluster's data");
            for (const SimulatedNode *member : live) {
                if (gentle && m_cluster.considers(*observer, *member, MemberState::Dead))
                    m_cluster.writeChecker().violated('n' + QByteArray::number(observer->number()) + " calls n"
                                                      + QByteArray::number(member->number()) + " dead, which lives");
            }
        }
        m_cluster.timeline().after(500 * millisecond, [this] { watch(); });
    }

    /// Checks what clients must receive in time.
    void watchClients()
    {
        m_cluster.deaths().noteCopies(m_cluster.live());
        for (const SimulatedNode *node : m_cluster.live())
            m_cluster.deaths().check(*node);
        m_clients.check();
        m_cluster.timeline().after(second, [this] { watchClients(); });
    }

    void heal()
    {
        m_workload.stop();
        m_tokens.stop();
        m_faults.heal();
        m_cluster.receivers().heal();
        const VirtualTime begun = m_cluster.timeline().now();
        waitUntilFine(joiningTime, [this] { return m_cluster.dataTrouble(); });
        waitUntilEqual();
        m_healing = m_cluster.timeline().now() - begun;
        waitUntilFine(electionTime, [this] { return m_cluster.leaderTrouble(); });
        waitUntilFine(electionTime, [this] { return memberTrouble(); });
        waitUntilFine(voterRepairTime, [this] { return m_faults.voterTrouble(); });
        waitUntilFine(healingTime, [this] { return clockTrouble(); });
        checkWrites();
        if (m_scenario.isQuick)
            return;
        if (const auto trouble = m_tokens.trouble())
            m_cluster.writeChecker().violated(*trouble);
        if (!m_cluster.writeChecker().violation())
            checkHooks();
    }

    /// All nodes must find each other again, also those that were removed or forgotten.
    [[nodiscard]] std::optional<QByteArray> memberTrouble() const
    {
        const auto live = m_cluster.live();
        for (const SimulatedNode *observer : live) {
            for (const SimulatedNode *member : live) {
                if (!m_cluster.considers(*observer, *member, MemberState::Alive)
                    && !m_cluster.considers(*observer, *member, MemberState::Suspect))
                    return observer->name() + " does not count " + member->name();
            }
        }
        return {};
    }

    /// Each node stores the expiry of a host by itself. That is a write, which gets the same time to spread.
    void waitUntilEqual()
    {
        const auto difference = [this] { return m_cluster.difference(); };
        const VirtualTime begun = m_cluster.timeline().now();
        if (troubleAfter(healingTime, difference))
            waitUntilFine(m_cluster.deaths().keepAlives().lastDeathAt() - begun, difference, healingTime);
    }

    /// Runs until nothing is wrong, or returns what is still wrong after a time. trouble: returns what is wrong.
    template <typename Trouble>
    std::optional<QByteArray> troubleAfter(VirtualTime max, Trouble trouble)
    {
        const VirtualTime end = m_cluster.timeline().now() + max;
        std::optional<QByteArray> found = trouble();
        while (found && m_cluster.timeline().now() < end) {
            m_cluster.runFor(200 * millisecond);
            found = trouble();
        }
        return found;
    }

    /// waited: how long the caller has waited already, for the message.
    template <typename Trouble>
    void waitUntilFine(VirtualTime max, Trouble trouble, VirtualTime waited = 0)
    {
        const VirtualTime total = waited + std::max<VirtualTime>(max, 0);
        if (const auto found = troubleAfter(max, trouble))
            m_cluster.writeChecker().violated(QByteArray::number(total / second) + " s later: " + *found);
    }

    /// All nodes agree, and no client writes any more.
    void checkHooks()
    {
        const VirtualTime agreed = m_cluster.timeline().now();
        m_cluster.runFor(HostRefreshers::maxLife); // Some nodes may have received hosts just now.
        waitUntilFine(notificationTime, [this] { return m_cluster.hookTrouble(); });
        m_cluster.runFor(5 * second);
        const quint64 compared = comparisons();
        m_cluster.runFor(5 * second);
        if (m_scenario.isMixed && comparisons() > compared)
            m_cluster.writeChecker().violated("nodes that agree do not stop comparing");
        const Store &store = m_cluster.live().front()->store();
        for (const Receivers::Arrival &arrival : m_cluster.receivers().arrivals()) {
            if (arrival.sentAt > agreed && !store.find(arrival.hook))
                m_cluster.writeChecker().violated(arrival.hook.text() + " is gone and was notified");
            if (arrival.arrivedBefore && !m_scenario.faults)
                m_cluster.writeChecker().violated(arrival.hook.text() + " was notified without a reason, "
                                                  + QByteArray::number(double(arrival.sentAt) / second)
                                                  + " s after the start");
        }
        // Nodes do not drop a tombstone at the same moment. If a wrong clock has dated it, it hides the next write.
        waitUntilEqual();
        if (SimulatedNode *node = m_cluster.anyLive())
            m_refreshers.refreshAll(*node);
        m_cluster.runFor(second);
        waitUntilFine(second, [this] { return m_cluster.hookTrouble(); });
    }

    [[nodiscard]] std::optional<QByteArray> clockTrouble() const
    {
        const auto timeOf = [](const SimulatedNode *node) { return node->clusterMicroseconds(); };
        const std::vector<SimulatedNode *> nodes = m_cluster.live();
        const auto [first, last] = std::ranges::minmax(nodes, {}, timeOf);
        if (timeOf(last) - timeOf(first) < 500 * millisecond)
            return {};
        return first->name() + " and " + last->name() + " disagree on the cluster's time";
    }

    [[nodiscard]] quint64 comparisons() const
    {
        quint64 count = 0;
        for (const SimulatedNode *node : m_cluster.live())
            count += node->gossip().statistics().comparisons + node->gossip().statistics().comparisonsFailed;
        return count;
    }

    void checkWrites()
    {
        for (const auto &[path, writes] : m_cluster.writeChecker().writes()) {
            RecordPointer current; // Some nodes may have dropped an old tombstone already.
            for (const SimulatedNode *node : m_cluster.live()) {
                const RecordPointer here = node->store().findIncludingTombstone(writes.front()->path());
                if (here && (!current || supersedes(*here, *current)))
                    current = here;
            }
            if (const auto objection = m_cluster.writeChecker().objection(path, current))
                m_cluster.writeChecker().violated(*objection);
        }
    }

    const Scenario m_scenario;
    Cluster m_cluster;
    JoinChecker m_joins{m_cluster};
    Conditions m_faults;
    Workload m_workload;
    HostRefreshers m_refreshers;
    LiveClients m_clients;
    TokenClients m_tokens;
    RacingClients m_racers;
    VirtualTime m_healing = 0;
};

/// Runs until nothing has been wrong for some seconds, because requests may still be in flight.
void runUntilSettled(Cluster &cluster, int seconds, const std::function<std::optional<QByteArray>()> &findTrouble)
{
    const VirtualTime end = cluster.timeline().now() + rolloutEndTime;
    for (int fine = 0; fine < seconds && !cluster.writeChecker().violation();) {
        cluster.runFor(second);
        const std::optional<QByteArray> trouble = findTrouble();
        fine = trouble ? 0 : fine + 1;
        if (trouble && cluster.timeline().now() >= end)
            cluster.writeChecker().violated(QByteArray::number(rolloutEndTime / second) + " s later: " + *trouble);
    }
}

/// Leaves the instances in different states, which all nodes must then know.
void checkStates(Cluster &cluster, const std::vector<StateReporter *> &reporters, const ResourcePath &application)
{
    for (StateReporter *reporter : reporters)
        reporter->chooseFate();
    runUntilSettled(cluster, 3, [&]() -> std::optional<QByteArray> {
        for (const StateReporter *reporter : reporters) {
            if (std::optional<QByteArray> trouble = reporter->trouble(application))
                return trouble;
        }
        return std::nullopt;
    });
}

Verdict runReverts(const Scenario &scenario, const TraceLog::Listener &trace)
{
    Cluster cluster(settingsOf(scenario, trace));
    Conditions faults(cluster, scenario);
    SimulatedReverts reverts(cluster);
    cluster.deaths().setClocks(clocksOf(scenario));
    faults.start();
    const VirtualTime end = scenario.minutes * minute;
    while (!cluster.writeChecker().violation() && cluster.timeline().now() < end)
        cluster.runFor(second);
    faults.heal();
    reverts.heal();
    runUntilSettled(cluster, 10, [&] { return reverts.trouble(); });
    const VirtualTime healing = cluster.timeline().now() - end;
    checkStates(cluster, reverts.reporters(), RevertChecker::applications().front());
    return {.violation = cluster.writeChecker().violation(),
            .writes = cluster.writeChecker().acknowledgedCount(),
            .healing = healing,
            .reverts = reverts.count(),
            .injected = faults.injected()};
}

Verdict runRollouts(const Scenario &scenario, const TraceLog::Listener &trace)
{
    Cluster cluster(settingsOf(scenario, trace));
    Conditions faults(cluster, scenario);
    const bool hasOldInstances = scenario.seed % 3 == 0 && (scenario.faults || !scenario.hasSites);
    SimulatedRollouts rollouts(cluster, !scenario.faults, hasOldInstances ? 0.3 : 0, scenario.hasSites);
    WriteChecker &checker = cluster.writeChecker();
    cluster.deaths().setClocks(clocksOf(scenario));
    std::optional<ProtectedRollouts> protection;
    if (scenario.isProtected)
        protection.emplace(cluster, rollouts, 1 + int(scenario.seed % 2), !scenario.faults);
    else
        rollouts.startClients();
    faults.start();
    const VirtualTime end = scenario.minutes * minute;
    while (!checker.violation() && cluster.timeline().now() < end)
        cluster.runFor(second);

    faults.heal();
    rollouts.heal();
    if (protection)
        protection->heal();
    runUntilSettled(cluster, 3, [&] {
        const std::optional<QByteArray> trouble = rollouts.trouble();
        return !trouble && protection ? protection->trouble() : trouble;
    });
    const VirtualTime healing = cluster.timeline().now() - end;
    checkStates(cluster, rollouts.reporters(), RolloutChecker::application());
    return {.violation = checker.violation(),
            .writes = checker.acknowledgedCount(),
            .healing = healing,
            .promoted = rollouts.checker().count(RolloutState::Promoted),
            .takenBack = rollouts.checker().count(RolloutState::TakenBack),
            .injected = faults.injected()};
}

/// Runs a workload that brings its own faults, one after the other. In the end, all nodes must agree.
template <typename Episodes>
Verdict runEpisodes(const Scenario &scenario, const TraceLog::Listener &trace)
{
    Cluster cluster(settingsOf(scenario, trace));
    std::optional<VoterOperator> voters;
    if (scenario.hasVoters)
        voters.emplace(cluster);
    cluster.runFor(healingTime);
    Episodes episodes(cluster);
    while (!cluster.writeChecker().violation() && cluster.timeline().now() < scenario.minutes * minute)
        episodes.runOne();
    episodes.stop();
    runUntilSettled(cluster, 3, [&] { return cluster.difference(); });
    return {.violation = cluster.writeChecker().violation(), .writes = cluster.writeChecker().acknowledgedCount()};
}

} // namespace

const std::array<ScenarioSwitch, 9> scenarioSwitches{{
    {"mixed", &Scenario::isMixed},
    {"rollouts", &Scenario::hasRollouts},
    {"protected", &Scenario::isProtected},
    {"sites", &Scenario::hasSites},
    {"reverts", &Scenario::hasReverts},
    {"quick", &Scenario::isQuick},
    {"voters", &Scenario::hasVoters},
    {"links", &Scenario::hasBrokenLinks},
    {"pauses", &Scenario::hasPauses},
}};

Verdict run(const Scenario &scenario, const TraceLog::Listener &trace)
{
    if (scenario.hasBrokenLinks)
        return runEpisodes<BrokenLinks>(scenario, trace);
    if (scenario.hasPauses)
        return runEpisodes<PausedMachines>(scenario, trace);
    if (scenario.hasReverts)
        return runReverts(scenario, trace);
    return scenario.hasRollouts ? runRollouts(scenario, trace) : Run(scenario, trace).toTheEnd();
}

QByteArray replayCommand(const Scenario &scenario)
{
    QByteArray command = "nesoi-sim --seed " + QByteArray::number(scenario.seed) + " --nodes "
        + QByteArray::number(scenario.nodes) + " --minutes " + QByteArray::number(scenario.minutes) + " --faults "
        + toText(scenario.faults);
    if (scenario.mutant != Mutant::None)
        command += " --mutant " + toText(scenario.mutant).toByteArray();
    for (const ScenarioSwitch &each : scenarioSwitches) {
        if (scenario.*each.isOn)
            command += " --" + each.name.toByteArray();
    }
    return command + " --trace";
}

} // namespace nesoi::simulation
