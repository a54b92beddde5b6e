// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/scripts/randomscripts.h"

#include <algorithm>

namespace nesoi::simulation
{

namespace
{

using enum Script::Action;

constexpr VirtualTime maxStartTime = 120 * second;

/// Draws the traits of a service, and then one episode after the other.
class EpisodeDrawer
{
public:
    explicit EpisodeDrawer(quint64 seed)
        : m_random(Random(seed).split())
    {
    }

    [[nodiscard]] Script draw();

private:
    void drawService();
    void drawProgram();
    void addEpisode();
    [[nodiscard]] QByteArray addMainEvent(VirtualTime time);
    void addFlawedChange(VirtualTime time, Script::Action action);
    void addChangeWhileStopped(VirtualTime time);
    void addUndo(VirtualTime time);
    void addGenerator(VirtualTime time);
    void addMove(VirtualTime time);
    void addNewCode(VirtualTime time);
    void addNewHosts(VirtualTime time);
    void addDisturbance(VirtualTime time);
    void store(VirtualTime time, Script::Action action, const Script::Config &config);
    void undo(VirtualTime time, size_t config);

    [[nodiscard]] VirtualTime seconds(int least, int most) { return m_random.between(least, most) * second; }
    [[nodiscard]] Script::Application anyApplication() { return pick(m_random, {Script::Shop, Script::Flags}); }
    /// Returns a configuration like the stored one, without any flaw.
    [[nodiscard]] Script::Config goodConfig(Script::Application application) const;
    [[nodiscard]] bool isFlawStored() const;
    [[nodiscard]] VirtualTime restartTime() const { return m_script.restartTime(m_startTime); }

    Random m_random;
    Script m_script;
    VirtualTime m_startTime = 0; ///< In the present episode
    VirtualTime m_grownStartTime = 0; ///< In the last episode
    bool m_repairs = true; ///< The operator replaces a flawed version within its episode.
    std::array<size_t, Script::applications.size()> m_stored{Script::Shop, Script::Flags};
};

Script EpisodeDrawer::draw()
{
    drawService();
    drawProgram();
    m_repairs = m_random.chance(0.85);
    m_script.begin = m_script.end = 30 * second + 2 * restartTime() / second * second;
    for (qint64 left = m_random.between(2, 3); left > 0; --left)
        addEpisode();
    std::ranges::stable_sort(m_script.events, {}, &Script::Event::time);
    return m_script;
}

void EpisodeDrawer::drawService()
{
    m_script.instances = pick<size_t>(m_random, {1, 1, 2, 2, 3, 4, 6});
    m_script.sites = 1 + m_random.below(std::min(m_script.instances, Script::maxSites));
    m_script.ttl = pick(m_random, {3, 6, 6, 15}) * second;
    m_script.bake = pick(m_random, {3, 10}) * second;
    m_script.budget = pick(m_random, {10, 25, 25, 50});
    m_script.load = pick(m_random, {0.25, 0.5, 0.7});
    m_script.databaseShare = pick(m_random, {0.2, 0.5, 0.9});
    m_script.probation = pick(m_random, {90 * second, 5 * minute, 5 * minute});
    m_script.hasTemplate = m_random.chance(0.2);
}

void EpisodeDrawer::drawProgram()
{
    using enum Script::Program;
    m_startTime = m_script.startTime = m_random.between(0, pick(m_random, {4 * second, 30 * second, maxStartTime}));
    m_grownStartTime = m_random.chance(0.2) ? m_random.between(m_startTime, maxStartTime) : m_startTime;
    const VirtualTime longestStart = m_grownStartTime * (100 + Script::jitterPercent) / 100 / second * second + second;
    m_script.program = pick(m_random, {Server, Server, Server, Server, Server, Server, Worker, Job});
    m_script.exitsWithoutDatabase = m_script.isJob() || m_random.chance(0.3);
    m_script.hasHealthCheck = !m_script.isJob() && m_random.chance(m_script.program == Worker ? 0.5 : 0.85);
    if (m_script.program != Server) {
        m_script.workTime = seconds(2, 40);
        m_script.period = longestStart + m_script.workTime + seconds(20, 180);
    }
    if (m_script.isJob()) {
        m_script.restartsOnChange = m_random.chance(0.4);
        m_script.drain = 0;
        return;
    }
    m_script.stopTime = m_random.chance(0.25) ? seconds(1, 45) : 0;
    m_script.masterShare = m_random.chance(0.15) ? 0.3 : 0;
    if (m_script.hasHealthCheck && m_random.chance(0.2))
        m_script.probeTime = m_script.restartTime(longestStart) + seconds(5, 60);
}

void EpisodeDrawer::addEpisode()
{
    Script::Episode episode{
        .kind = {}, .begin = m_script.end, .hasFlaw = isFlawStored(), .beginsWithFlaw = isFlawStored()};
    if (m_startTime != m_grownStartTime && m_random.chance(0.6)) {
        m_startTime = m_grownStartTime;
        m_script.events.push_back({episode.begin + second, Grow, {}, m_startTime});
    }
    episode.startTime = m_startTime;

    const VirtualTime time = episode.begin + 30 * second;
    episode.kind = addMainEvent(time);
    for (int left = pick(m_random, {0, 0, 1, 1, 2}); left > 0; --left) {
        const VirtualTime latest = pick(m_random, {restartTime(), restartTime(), restartTime() + m_script.probation});
        addDisturbance(time + m_random.between(-10 * second, latest));
    }

    VirtualTime lastEnd = time;
    for (const Script::Event &event : m_script.events) {
        lastEnd = std::max(lastEnd, event.time + event.length);
        if (event.isChange() && event.time >= episode.begin)
            episode.hasFlaw |= m_script.configs[event.targets.front()].flaw != Script::Flaw::None;
        if (event.time >= episode.begin)
            episode.endsOldVersion |= event.action == CloseAddress || event.action == DeployCode;
    }
    // This leaves time for a deploy or a rollout, for a whole probation, and for several trials.
    const VirtualTime quietTime = 10 * minute + qint64(3 * m_script.instances + 3) * restartTime();
    m_script.end = episode.end = (lastEnd + quietTime) / minute * minute + minute;
    m_script.episodes.push_back(episode);
}

/// Returns the kind of the event.
QByteArray EpisodeDrawer::addMainEvent(VirtualTime time)
{
    // A rollout needs instances that keep running.
    const bool canRollOut = m_script.program == Script::Program::Server && !isFlawStored();
    const Script::Action action = canRollOut && m_random.chance(0.25) ? RollOut : Write;
    if (m_script.hasTemplate && m_random.chance(0.3)) {
        addNewHosts(time);
        return "new hosts";
    }
    switch (m_random.below(14)) {
    case 0:
    case 1:
    case 2:
        addFlawedChange(time, action);
        return action == RollOut ? "flawed rollout" : "flawed write";
    case 3:
        addChangeWhileStopped(time);
        return "write while stopped";
    case 4:
        addUndo(time);
        return "undo";
    case 5:
        addGenerator(time);
        return "generator";
    case 6:
    case 7:
        addMove(time);
        return "database moves";
    case 8:
        addNewCode(time);
        return "new code";
    case 9:
        addDisturbance(time);
        return "no change";
    default:
        store(time, action, goodConfig(anyApplication()));
        return action == RollOut ? "good rollout" : "good write";
    }
}

void EpisodeDrawer::addFlawedChange(VirtualTime time, Script::Action action)
{
    using enum Script::Flaw;
    Script::Config config = goodConfig(anyApplication());
    const size_t earlier = m_stored[config.application];
    config.flaw = m_script.isJob() ? pick(m_random, {CannotStart, Crashes})
                                   : pick(m_random, {CannotStart, CannotStart, Stalls, Errs, Crashes, Fails});
    config.flawDelay = m_script.isJob() ? m_script.workTime / 2 : seconds(3, 70);
    store(time, action, config);
    if (!m_repairs)
        return;
    const VirtualTime repairTime = time + restartTime() + seconds(20, 300);
    if (m_script.configs[earlier].flaw == None && m_random.chance(0.5))
        undo(repairTime, earlier);
    else
        store(repairTime, Write, goodConfig(config.application));
}

void EpisodeDrawer::addChangeWhileStopped(VirtualTime time)
{
    const VirtualTime length = m_script.drain + Script::maxStopTime + seconds(2, 20);
    m_script.events.push_back({time, pick(m_random, {Stop, Kill}), pickSome(m_random, m_script.instances), length});
    store(time + length - second, Write, goodConfig(anyApplication()));
}

void EpisodeDrawer::addUndo(VirtualTime time)
{
    const Script::Application application = anyApplication();
    const size_t earlier = m_stored[application];
    store(time, Write, goodConfig(application));
    undo(time + m_random.between(second, 2 * restartTime() + minute), earlier);
}

void EpisodeDrawer::addGenerator(VirtualTime time)
{
    const VirtualTime pause = seconds(2, 20);
    const VirtualTime end = time + seconds(30, 180);
    for (; time < end; time += pause)
        store(time, Write, goodConfig(Script::Flags));
}

/// The new address opens before the old one closes, at the same time, or after a gap. It is stored at any time.
void EpisodeDrawer::addMove(VirtualTime time)
{
    const VirtualTime lead = m_random.between(second, restartTime() + 2 * minute);
    const VirtualTime moveTime = time + pick<VirtualTime>(m_random, {0, lead});
    const VirtualTime storeTime = moveTime > time ? time : time + pick<VirtualTime>(m_random, {0, lead});
    const VirtualTime shift = seconds(1, 90);
    const auto [opening, closing]
        = pick<std::pair<VirtualTime, VirtualTime>>(m_random, {{0, 0}, {0, shift}, {shift, 0}});
    m_script.events.push_back({moveTime + opening, OpenAddress});
    m_script.events.push_back({moveTime + closing, CloseAddress});
    Script::Config config = goodConfig(Script::Shop);
    ++config.address;
    config.hasNewPassword = m_random.chance(0.3);
    store(storeTime, Write, config);
}

/// The new code needs the new configuration. The old code may work with it, too.
void EpisodeDrawer::addNewCode(VirtualTime time)
{
    Script::Config config = goodConfig(Script::Shop);
    ++config.newestCode;
    config.oldestCode = config.newestCode - m_random.below(2);
    const VirtualTime shift = m_random.between(second, restartTime() + minute);
    const auto [storing, deploying]
        = pick<std::pair<VirtualTime, VirtualTime>>(m_random, {{0, 0}, {0, shift}, {shift, 0}});
    store(time + storing, Write, config);
    m_script.events.push_back({time + deploying, DeployCode});
}

void EpisodeDrawer::addNewHosts(VirtualTime time)
{
    for (qint64 left = m_random.between(1, 6); left > 0; --left) {
        m_script.events.push_back({time, ChangeHosts});
        time += seconds(1, 30);
    }
}

void EpisodeDrawer::addDisturbance(VirtualTime time)
{
    if (m_script.hasTemplate && m_random.chance(0.3))
        return addNewHosts(time);
    if (m_random.chance(0.3))
        return addFault(m_script, m_random, time);
    const Script::Action action = pick(m_random, {Deploy, Deploy, Kill, Stop, ScaleOut, ScaleIn, FillDisk});
    if (action == Deploy)
        return m_script.events.push_back({time, Deploy});
    const VirtualTime length = seconds(1, action == Stop ? 5 : 120);
    m_script.events.push_back({time, action, pickSome(m_random, m_script.instances), length});
}

void EpisodeDrawer::store(VirtualTime time, Script::Action action, const Script::Config &config)
{
    m_stored[config.application] = m_script.configs.size();
    m_script.events.push_back({time, action, {m_script.configs.size()}});
    m_script.configs.push_back(config);
}

void EpisodeDrawer::undo(VirtualTime time, size_t config)
{
    m_stored[m_script.configs[config].application] = config;
    m_script.events.push_back({time, Undo, {config}});
}

Script::Config EpisodeDrawer::goodConfig(Script::Application application) const
{
    Script::Config config = m_script.configs[m_stored[application]];
    config.flaw = Script::Flaw::None;
    config.hasNewPassword = false;
    return config;
}

bool EpisodeDrawer::isFlawStored() const
{
    return std::ranges::any_of(m_stored,
                               [this](size_t config) { return m_script.configs[config].flaw != Script::Flaw::None; });
}

} // namespace

Script drawEpisodes(quint64 seed)
{
    return EpisodeDrawer(seed).draw();
}

} // namespace nesoi::simulation
