// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "model/sequence.h"
#include "model/instance.h"
#include "offers.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <tuple>

namespace nesoi::client::model
{

using namespace std::chrono_literals;

namespace
{

/// The life of one machine: random events, and then a quiet time.
class Sequence
{
public:
    Sequence(unsigned seed, Mutant mutant);

    void run();
    [[nodiscard]] const std::string &trace() const { return m_world.trace; }

private:
    void chooseOptions();
    std::string chooseText(const Application &application);
    void store(Application &application, const std::string &text, bool hadWaves = false);
    void changeApplication(Application &application);
    void advanceRollout(Application &application);
    void injectFault(std::size_t application);
    void toggle(bool &fault, const std::string &name);
    void toggleCommand();
    void crash();
    void runProgram();
    void pass(Duration time);
    void endFaults();
    void checkOutcome();
    void drive(const auto &event);
    std::string nextName() { return 'v' + std::to_string(++m_versions); }

    World m_world;
    std::vector<Checker> m_checkers;
    std::optional<Instance> m_instance;
    int m_versions = 100; ///< Names of the same length sort like times.
    std::size_t m_staleness = 0; ///< How many versions the first node of the next run is behind
};

Sequence::Sequence(unsigned seed, Mutant mutant)
    : m_world{std::minstd_rand(std::mt19937(seed)()), mutant}
{
    m_world.log("seed", std::to_string(seed));
    chooseOptions();
    m_world.applications.push_back({"a"});
    if (m_world.oneIn(3))
        m_world.applications.push_back({"b"});
    m_world.isProgramUp = !m_world.options.hasChild;
    for (Application &application : m_world.applications) {
        m_checkers.emplace_back(m_world, application);
        if (m_world.isProgramUp)
            application.file = application.given = makeOffer(Offer::Source::File, "", "good0");
        application.running = textOf(application.file);
        store(application, "good1");
    }
}

void Sequence::chooseOptions()
{
    Controller::Options &options = m_world.options;
    options.notice = static_cast<Notice>(m_world.randomBelow(4));
    options.hasChild
        = options.notice == Notice::Direct || (options.notice != Notice::RestartCommand && m_world.oneIn(2));
    options.ttl = m_world.oneIn(5) ? std::nullopt : std::optional(4s);
    options.hasHealthCheck = options.ttl && !m_world.oneIn(5);
    options.fallback = m_world.oneIn(4) ? 0s : 20s;
    m_world.restartsOnChange = options.notice == Notice::Direct && m_world.oneIn(2);
    m_world.verifies = m_world.oneIn(3);
    m_world.hasBudget = options.ttl && m_world.oneIn(3);
    m_world.splay = m_world.oneIn(4) ? 3s : 0s;
    const std::array notices{"", m_world.restartsOnChange ? "--on-change restart" : "--on-change HUP", "--reload",
                             "--restart"};
    m_world.log("nesoi run", notices.at(static_cast<std::size_t>(options.notice)), options.ttl ? "--srv --ttl 4" : "",
                options.hasHealthCheck ? "--check" : "", m_world.hasFallback() ? "--fallback 20" : "",
                m_world.verifies ? "--verify" : "", m_world.splay > 0s ? "--splay 3" : "",
                options.hasChild ? "-- program" : "", m_world.hasBudget ? "(under a budget)" : "");
}

/// Lets the instance handle an event, if `nesoi` is running.
void Sequence::drive(const auto &event)
{
    try {
        if (m_instance)
            event(*m_instance);
    } catch (const Exit &) {
        m_instance.reset();
        m_world.isProgramUp &= !m_world.options.hasChild;
        std::ranges::for_each(m_checkers, &Checker::runEnded);
    }
}

void Sequence::run()
{
    constexpr std::array pauses{0s, 1s, 1s, 1s, 2s, 2s, 3s, 5s, 10s, 30s};
    pass(1s * m_world.randomBelow(6));
    for (std::size_t events = 1 + m_world.randomBelow(m_world.oneIn(20) ? 100 : 16); events > 0; --events) {
        const std::size_t application = m_world.randomBelow(m_world.applications.size());
        if (m_world.oneIn(3))
            injectFault(application);
        else if (m_world.options.ttl && m_world.oneIn(2))
            advanceRollout(m_world.applications[application]);
        else
            changeApplication(m_world.applications[application]);
        pass(m_world.oneIn(200) ? 320s : pauses.at(m_world.randomBelow(pauses.size())));
    }
    endFaults();
    pass(40s);
    drive([](Instance &instance) { instance.killAfter(std::nullopt); });
    if (std::ranges::all_of(m_checkers, &Checker::canRecover))
        checkOutcome();
    for (Application &application : m_world.applications)
        store(application, "good" + std::to_string(m_versions + 1));
    checkOutcome();
}

std::string Sequence::chooseText(const Application &application)
{
    const std::vector<Version> &history = application.history;
    if (m_world.oneIn(3)) // An undo or a retry
        return history[history.size() - 1 - m_world.randomBelow(std::min<std::size_t>(history.size(), 4))].text;
    const std::array effects{"good",
                             "good",
                             "crashing",
                             "sick",
                             m_world.hasCommand() ? "unloadable" : "crashing",
                             m_world.verifies ? "invalid" : "good"};
    return effects.at(m_world.randomBelow(effects.size())) + std::to_string(m_versions + 1);
}

void Sequence::store(Application &application, const std::string &text, bool hadWaves)
{
    std::vector<Version> &history = application.history;
    history.push_back({nextName(), text, hadWaves, history.empty() ? 0 : history.back().patches});
    m_world.log("store", application.name,
                history.back().name + '=' + history.back().text + (hadWaves ? " after waves" : ""));
    application.candidate = {};
}

void Sequence::changeApplication(Application &application)
{
    if (!m_world.oneIn(6))
        return store(application, chooseText(application), m_world.options.ttl && m_world.oneIn(4));
    m_world.log("the patches of other instances change");
    store(application, application.history.back().text);
    ++application.history.back().patches;
}

void Sequence::advanceRollout(Application &application)
{
    if (application.candidate.name.empty()) {
        const std::string text = chooseText(application);
        application.candidate = {nextName(), text};
        application.base = application.history.back().name;
        m_world.log("roll out", application.name, application.candidate.name + '=' + text);
    } else if (m_world.oneIn(2)) {
        store(application, application.candidate.text, m_world.oneIn(2));
    } else {
        m_world.log("roll back", application.name);
        application.candidate = {};
    }
}

void Sequence::injectFault(std::size_t application)
{
    switch (m_world.randomBelow(12)) {
    case 0:
        m_world.advice = static_cast<DoubtAdvice>(m_world.randomBelow(doubtAdviceNames.size()));
        return toggle(m_world.isDatabaseDown, "the outage of the database");
    case 1:
        return toggle(m_world.areNodesDown, "the outage of the nodes");
    case 2:
        return toggle(m_world.applications[application].isUnwritable,
                      "the full disk of " + m_world.applications[application].name);
    case 3:
        return m_world.oneIn(2) ? toggleCommand() : toggle(m_world.isHeldBack, "the refusal of another instance");
    case 4:
        return endFaults();
    case 5:
    case 6:
        m_world.log("an unrelated crash");
        return crash();
    case 7:
    case 8:
        return drive([&](Instance &instance) {
            instance.receive(application, 0, m_world.oneIn(2));
            instance.reconcile();
        });
    default:
        m_staleness = m_world.randomBelow(3);
        return drive([this](Instance &instance) { instance.killAfter(m_world.randomBelow(12)); });
    }
}

void Sequence::toggle(bool &fault, const std::string &name)
{
    fault = !fault;
    m_world.log(name, fault ? "begins" : "ends");
}

void Sequence::toggleCommand()
{
    toggle(m_world.isCommandBroken, "the failure of each command");
    // --restart is not repeated while the health check passes. The manual tells the operator to restart `nesoi`.
    if (!m_world.isCommandBroken && m_world.options.notice == Notice::RestartCommand && m_world.options.hasHealthCheck)
        drive([](Instance &instance) { instance.killAfter(0); });
}

void Sequence::endFaults()
{
    if (m_world.isCommandBroken)
        toggleCommand();
    m_world.log("all faults and rollouts end");
    m_world.isDatabaseDown = m_world.areNodesDown = m_world.isHeldBack = false;
    m_world.advice = DoubtAdvice::Follow;
    for (Application &application : m_world.applications) {
        application.isUnwritable = false;
        application.candidate = {};
    }
}

void Sequence::crash()
{
    if (!m_world.isProgramUp)
        return;
    m_world.log("  the program exits");
    m_world.isProgramUp = false;
    if (m_world.options.hasChild) {
        drive([](Instance &instance) {
            instance.programExited();
            instance.reconcile();
        });
    }
}

/// Lets the program exit with a bad file. systemd starts a service again as soon as its files allow that.
void Sequence::runProgram()
{
    const auto isFatal
        = [](const std::string &text) { return text.starts_with("crashing") || text.starts_with("unloadable"); };
    if (m_world.isProgramUp) {
        if (std::ranges::any_of(m_world.applications, isFatal, &Application::running))
            crash();
    } else if (!m_world.options.hasChild
               && std::ranges::none_of(m_world.applications, isFatal,
                                       [](const Application &one) { return textOf(one.file); })) {
        m_world.log("  the service starts");
        m_world.isProgramUp = true;
        for (Application &application : m_world.applications)
            application.running = textOf(application.file);
    }
}

/// Takes a step each second, and longer ones while nothing happens.
void Sequence::pass(Duration time)
{
    const Time end = m_world.now + time;
    for (int idleSteps = 0; m_world.now < end;) {
        const std::size_t traceSize = trace().size();
        const Time next = std::min(end, m_world.now + 1s * (1 << std::clamp(2 * idleSteps - 2, 0, 10)));
        m_world.now = std::min(next, m_instance ? m_instance->dueTime().value_or(next) : next);
        runProgram();
        if (!m_instance) {
            m_world.log("nesoi starts");
            m_instance.emplace(m_world, m_checkers);
            if (m_staleness > 0 && !m_world.areNodesDown)
                m_instance->receive(0, m_staleness);
            m_staleness = 0;
            drive([](Instance &instance) { instance.reconcile(); });
        } else {
            drive([](Instance &instance) { instance.tick(); });
        }
        idleSteps = trace().size() == traceSize ? idleSteps + 1 : 0;
    }
}

void Sequence::checkOutcome()
{
    pass(20min);
    const std::size_t traceSize = trace().size();
    pass(10min);
    if (trace().size() != traceSize)
        throw Violation{"The instance does not come to rest."};
    m_instance->checkOutcome();
}

const Sequence *currentSequence = nullptr;

/// Shows how an assertion of the product has come to fail.
void printTrace(int)
{
    std::ignore = write(STDERR_FILENO, currentSequence->trace().data(), currentSequence->trace().size());
}

} // namespace

std::string runSequences(unsigned count, Mutant mutant, std::string_view wanted)
{
    unsigned first = 1;
    unsigned last = count;
    if (const char *seeds = std::getenv("NESOI_SEEDS");
        seeds && mutant == Mutant::None && std::sscanf(seeds, "%u..%u", &first, &last) == 1)
        last = first;
    std::string failure;
    const auto oldHandler = std::signal(SIGABRT, printTrace);
    for (unsigned seed = first; seed <= last && failure.empty(); ++seed) {
        Sequence sequence(seed, mutant);
        currentSequence = &sequence;
        try {
            sequence.run();
        } catch (const Violation &violation) {
            if (violation.text.ends_with(wanted))
                failure = "NESOI_SEEDS=" + std::to_string(seed) + ": " + violation.text;
            if (mutant == Mutant::None)
                std::fputs(sequence.trace().c_str(), stderr);
        }
    }
    std::signal(SIGABRT, oldHandler);
    return failure;
}

} // namespace nesoi::client::model
