// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "controllerdriver.h"

#include <QTest>

#include <csignal>
#include <map>
#include <memory>

namespace tst_startsandexits
{

using namespace nesoi;
using namespace nesoi::client;
using namespace std::chrono_literals;
using std::chrono::seconds;

namespace
{

constexpr Controller::Options server{
    .notice = Controller::Notice::Direct, .hasHealthCheck = true, .ttl = 10s, .fallback = 5min};
constexpr Controller::Options job{.fallback = 5min};
constexpr Controller::Options restartedJob{.notice = Controller::Notice::Direct, .fallback = 5min};
constexpr seconds never = 1000h;

/// A program under `nesoi run --on-change restart` that has started with v1. The text of each version is its name.
class Program
{
public:
    explicit Program(seconds startTime, Controller::Options options = server)
        : startTimes{{"v1", startTime}, {"v2", startTime}}
        , m_options(options)
    {
        startNesoi();
        if (options.hasHealthCheck)
            awaitHealth();
        starts.clear();
    }

    /// The last run must have ended.
    void startNesoi()
    {
        const Ledger::Memory memory = run ? run->ledger.memory() : Ledger::Memory();
        run = std::make_unique<ControllerDriver>(m_options, Ledger::Options(), memory);
        store(m_stored);
    }
    void store(const std::string &version)
    {
        m_stored = version;
        run->put(version, version);
        act();
    }
    /// Stores a version while `nesoi` is not running.
    void startNesoiWith(const std::string &version)
    {
        m_stored = version;
        startNesoi();
    }
    void pass(seconds time)
    {
        for (; time > 0s; --time) {
            run->now += 1s;
            if (m_options.ttl)
                run->check(run->now >= m_startedAt + startTimes.at(m_running));
            act();
        }
    }
    /// Returns how long it has waited.
    seconds awaitHealth()
    {
        seconds time{};
        for (; !run->controller.isHealthy() && time < 2h; ++time)
            pass(1s);
        return time;
    }
    void stopAndStartAfter(seconds time)
    {
        pass(time);
        run->controller.stoppedFromOutside(run->now);
        startNesoi();
    }
    /// Returns whether the program is started again.
    bool exit(int code)
    {
        run->controller.exited({HostCause::Exit, "", {}, code}, run->now);
        act();
        return run->controller.isRunning();
    }

    std::map<std::string, seconds> startTimes;
    QByteArray starts; ///< The versions of all starts
    std::unique_ptr<ControllerDriver> run;

private:
    void act()
    {
        using enum Controller::Action;
        for (Controller::Plan plan = run->plan(); plan.action != Wait; plan = run->plan()) {
            if (plan.action == Start)
                start();
            else if (plan.action != Announce)
                run->write(plan);
            else if (m_options.notice == Controller::Notice::None)
                run->controller.loaded(run->now);
            else
                run->controller.restart(run->now);
        }
    }
    void start()
    {
        m_running = run->wanted();
        m_startedAt = run->now;
        starts += m_running.c_str();
        run->controller.started(false, run->now);
        if (m_options.ttl)
            run->controller.beginChecks(true, run->now);
    }

    Controller::Options m_options;
    std::string m_stored = "v1";
    std::string m_running;
    Controller::Time m_startedAt;
};

} // namespace

class StartsAndExitsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Slow starts

    void aStopRefusesTheCandidateOfARolloutOnlyAfterTheUsualStart()
    {
        for (const seconds time : {2s, 7s}) {
            Program program(6s);
            program.startTimes["v2"] = never;
            program.run->rollOut("v2", "v2");
            program.pass(1s + time);
            program.run->controller.stoppedFromOutside(program.run->now);
            QCOMPARE(program.run->refused(), time < 6s ? "none" : "v2 check");
        }
    }

    void theNextRunRemembersTheStartTime()
    {
        Program program(70s);
        program.startNesoiWith("v2");
        QCOMPARE(program.awaitHealth(), 70s);
        QCOMPARE(program.starts, "v2");
        QCOMPARE(program.run->controller.restartLimit(30s), 240s);
    }

    void aQuickStartDoesNotShortenTheFirstOneOfTheNextRun()
    {
        Program program(1s);
        QVERIFY(!program.run->controller.restartLimit(30s));
        program.startTimes["v2"] = 50s;
        program.startNesoiWith("v2");
        QCOMPARE(program.awaitHealth(), 50s);
    }

    void theStartTimeoutIsTheLimitUntilTheProgramOutgrowsIt()
    {
        Controller::Options options = server;
        options.startTimeout = 90s;
        for (const auto &[startTime, limit] : {std::pair(1s, 90s), {70s, 90s}, {100s, 300s}}) {
            Program program(startTime, options);
            program.startTimes["v2"] = never;
            program.store("v2");
            QCOMPARE(program.awaitHealth(), limit + startTime);
            QCOMPARE(program.run->refused(), "v2 check");
        }
    }

    void aStartThatHasGrownIsLeftAloneOnceBothVersionsHaveMissedTheLimit()
    {
        for (const auto &[startTime, lostTime] : {std::pair(59s, 10s + 10s), {290s, 10s + 10s + 60s + 10s}}) {
            Program program(1s);
            program.startTimes = {{"v1", startTime}, {"v2", startTime}};
            program.store("v2");
            QCOMPARE(program.awaitHealth(), lostTime + startTime);
            QCOMPARE(program.run->ledger.usedVersion(), "v2");
        }
    }

    void aVersionThatHangsOutlastsAShortOutageOnlyByAMinute()
    {
        Program program(1s);
        program.startTimes = {{"v1", never}, {"v2", never}};
        program.store("v2");
        program.pass(30s);
        program.startTimes["v1"] = 1s;
        QCOMPARE(program.awaitHealth().count(), 50 + 1 + 10 + 1); // It gets one more trial.
    }

    void aChangeDuringTheFirstStartOnAMachineGetsFiveMinutes()
    {
        Program program(1s);
        program.run.reset();
        program.startTimes = {{"v1", 200s}, {"v2", 200s}};
        program.startNesoi();
        program.pass(10s);
        program.store("v2");
        program.awaitHealth();
        QCOMPARE(program.starts, "v1v2");
    }

    void theLongerLimitOutlastsARestartAndKeepsGrowing()
    {
        Program program(1s);
        program.startTimes = {{"v1", 800s}, {"v2", 800s}};
        program.store("v2");
        program.pass(25s);
        program.startNesoi();
        QCOMPARE(program.awaitHealth().count(), 60 + 60 + 300 + 300 + 800);
        QCOMPARE(program.run->ledger.usedVersion(), "v2");
    }

    void aVersionThatHangsFallsBackEvenIfTheStartHasGrown()
    {
        Program program(1s);
        program.startTimes = {{"v1", 45s}, {"v2", never}};
        program.store("v2");
        program.pass(20min);
        QCOMPARE(program.starts, "v2v1v2v1v2v1v2v1");
        QVERIFY(program.run->controller.isHealthy());
        QCOMPARE(program.run->refused(), "v2 check");
    }

    void aVersionGetsOneMoreTrialIfTheEarlierOneHasOnlyJustMadeIt()
    {
        Program program(1s);
        program.startTimes = {{"v1", 9s}, {"v2", 11s}};
        program.store("v2");
        program.pass(1min);
        QCOMPARE(program.starts, "v2v1v2");
        QCOMPARE(program.run->refused(), "none");
    }

    void aRefusedVersionDoesNotKeepASlowEarlierOneDown()
    {
        Program program(1s);
        program.startTimes["v2"] = never;
        program.store("v2");
        program.awaitHealth();
        program.startTimes["v1"] = 100s;
        program.startNesoi();
        QVERIFY(program.awaitHealth() < 1h);
    }

    // Stops from outside

    void aSecondStopWithoutAnyHealthLetsTheEarlierVersionTry()
    {
        Program program(1s);
        program.startTimes["v2"] = never;
        program.store("v2");
        program.stopAndStartAfter(5s);
        QCOMPARE(program.run->refused(), "none");
        program.stopAndStartAfter(5s);
        program.pass(10min);
        QCOMPARE(program.starts, "v2v2v1");
        QCOMPARE(program.run->refused(), "v2 check");
    }

    void stopsDuringTheUsualStartProveNothing()
    {
        Program program(30s);
        program.store("v2");
        for (int stops = 0; stops < 3; ++stops)
            program.stopAndStartAfter(20s);
        program.awaitHealth();
        QCOMPARE(program.starts, "v2v2v2v2");
    }

    void stopsDuringAStartThatHasGrownRefuseNothing()
    {
        Program program(1s);
        program.startTimes = {{"v1", 8s}, {"v2", 8s}};
        program.store("v2");
        program.stopAndStartAfter(5s);
        program.stopAndStartAfter(5s);
        program.pass(1min);
        QCOMPARE(program.starts, "v2v2v1v2");
        QCOMPARE(program.run->refused(), "none");
    }

    void aSecondStopOfTheFailingEarlierVersionBringsTheStoredOneBack()
    {
        Program program(1s);
        program.startTimes = {{"v1", never}, {"v2", never}};
        program.store("v2");
        program.stopAndStartAfter(15s);
        program.stopAndStartAfter(5s);
        QCOMPARE(program.starts, "v2v1v1v2");
    }

    void sigtermForTheProgramItselfIsAStop()
    {
        Program program(1s);
        program.store("v2");
        program.awaitHealth();
        QVERIFY(!program.exit(128 + SIGTERM));
        QCOMPARE(program.run->refused(), "none");
    }

    // Exit code 0

    void exitCodeZeroIsAFailureOnlyBeforeHealthOrRightAfterAChange()
    {
        for (const auto &[startTime, runTime, fails] :
             {std::tuple(30s, 20s, true), {1s, 9s, true}, {1s, 10s, false}, {30s, 30s, false}}) {
            Program program(startTime);
            program.store("v2");
            program.pass(runTime);
            QCOMPARE(program.exit(0), fails);
            QCOMPARE(program.run->refused(), fails ? "v2 exit" : "none");
        }
    }

    void aJobThatSucceedsProvesItsVersion()
    {
        Program program(0s, job);
        program.startNesoiWith("v2");
        QVERIFY(!program.exit(0));
        program.startNesoi();
        QVERIFY(!program.exit(1));
        QCOMPARE(program.starts, "v2v2");
    }

    void aJobThatFailsSucceedsOnceWithTheEarlierVersion()
    {
        Program program(0s, job);
        program.startNesoiWith("v2");
        QVERIFY(program.exit(1));
        QVERIFY(!program.exit(0));
        QCOMPARE(program.starts, "v2v1");
    }

    void aKnownJobTriesARefusedVersionInOneMoreRun()
    {
        Program program(0s, job);
        program.exit(0);
        for (int run = 0; run < 3; ++run) {
            program.startNesoiWith("v2");
            if (program.run->wanted() == "v2")
                QVERIFY(program.exit(1));
            QVERIFY(!program.exit(0));
        }
        QCOMPARE(program.starts, "v2v1v2v1v1");
    }

    void aRunThatIsMuchShorterThanTheLastOneIsAFailureButIsNotRepeated()
    {
        Program program(0s, restartedJob);
        program.pass(1h);
        program.exit(0);
        program.startNesoi();
        program.store("v2");
        QVERIFY(!program.exit(0));
        QCOMPARE(program.run->refused(), "v2 exit");
    }

    void aJobWithAHealthCheckIsNotRepeatedEither()
    {
        for (const seconds startTime : {1s, never}) {
            Program program(1s);
            program.pass(7s);
            program.exit(0);
            program.startNesoi();
            program.startTimes["v2"] = startTime;
            program.store("v2");
            program.pass(8s);
            QVERIFY(!program.exit(0));
            QCOMPARE(program.run->refused(), startTime == never ? "v2 exit" : "none");
        }
    }

    void aKnownJobIsNotRepeatedEvenRightAfterAChange()
    {
        for (const bool isRollout : {false, true}) {
            Program program(0s, restartedJob);
            program.exit(0);
            program.startNesoi();
            isRollout ? program.run->rollOut("v2", "v2") : program.store("v2");
            program.pass(1s);
            QVERIFY(!program.exit(0));
            QCOMPARE(program.run->refused(), isRollout ? "v2 exit" : "none");
        }
    }

    void theFirstRunOfAJobIsNotRepeatedIfAChangeHasInterruptedIt()
    {
        for (const seconds runBeforeChange : {5s, 60s}) {
            Program program(0s, restartedJob);
            program.pass(runBeforeChange);
            program.store("v2");
            program.pass(7s);
            QCOMPARE(program.exit(0), runBeforeChange > 7s);
            QCOMPARE(program.run->refused(), runBeforeChange > 7s ? "v2 exit" : "none");
        }
    }

    void aJobSaysNothingAboutAVersionThatArrivesWhileItRuns()
    {
        for (const int code : {0, 1}) {
            Program program(0s, job);
            program.exit(0);
            program.startNesoi();
            program.store("v2");
            QVERIFY(!program.exit(code));
            program.startNesoi();
            QVERIFY(program.exit(1));
            QCOMPARE(program.starts, "v1v2v1");
        }
    }

    void aCandidateFailsWithAnyExitCode()
    {
        for (const int code : {0, 128 + SIGTERM}) {
            Program program(1s);
            program.run->rollOut("v2", "v2");
            program.pass(1min);
            QVERIFY(program.exit(code));
            QCOMPARE(program.run->refused(), "v2 exit");
        }
    }
};

QTEST_APPLESS_MAIN(StartsAndExitsTest)

} // namespace tst_startsandexits

#include "tst_startsandexits.moc"
