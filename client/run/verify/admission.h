// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/files/templatefile.h"
#include "run/verify/verifier.h"
#include "run/watches/applicationwatch.h"

#include <deque>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Accepts or refuses the new versions of applications, and the new hosts of templates.
///
/// It works in rounds of trials, and runs one trial at a time. A round first tries what is new since the last round, so
/// that no refused change holds it up: the hosts of each template, and then the versions. Finally, it tries all that is
/// not accepted together, because files may depend on each other. If a trial of several changes fails, each one is
/// tried alone on top of what is accepted.
class Admission
{
public:
    /// changed: called soon after each update() and each result.
    Admission(EventLoop &loop, std::list<ApplicationWatch> &watches, std::list<TemplateFile> &templates,
              const RunOptions &options, std::function<void()> changed);

    /// An application or the hosts of a template may have changed.
    void update() { m_next.start({}); }
    /// The program is about to read its files. Until it has had the time for that, no file is placed.
    void pause();
    /// Like pause(), but the time begins only when this is called with false.
    void hold(bool isHeld);
    /// `nesoi run` is about to exit.
    void stop();
    /// Handles SIGCHLD.
    void collectVerification() { m_verifier.collectResult(); }

    /// Returns whether all that was there at the start is accepted or refused. Returns false after stop().
    [[nodiscard]] bool hasSettled() const { return m_phase == Phase::Settled; }

private:
    enum class Phase { Starting, Settled, Stopped };
    enum class Round {
        Accepting, ///< It has refused nothing so far.
        Refused,
        Outdated, ///< It was cut short or is long ago, so another one is due even if nothing has changed.
    };
    enum class Trial {
        Pending, ///< It has not begun, or there is none.
        Paused, ///< It places files as soon as the pause is over.
        Verifying,
        VerifyingPlaced, ///< Like Verifying, but it places files.
    };

    /// A version of an application, or the hosts of a template.
    struct Change {
        ApplicationWatch *watch = nullptr;
        SharedOffer offer{};
        TemplateFile *file = nullptr;
        SharedHosts hosts{};

        bool operator==(const Change &) const = default;
    };
    using Changes = std::vector<Change>;

    void advance();
    void dropOvertakenTrials();
    void followHosts();
    [[nodiscard]] bool beginRound();
    void beginTrial();
    [[nodiscard]] std::optional<std::vector<Verifier::File>> filesOnTrial();
    [[nodiscard]] SharedOffer offerOnTrial(const ApplicationWatch &watch) const;
    [[nodiscard]] SharedHosts hostsOnTrial(const TemplateFile &file) const;
    [[nodiscard]] bool concerns(const TemplateFile &file) const;
    [[nodiscard]] std::optional<std::vector<std::string>> variablesOnTrial() const;
    void endTrial(const std::optional<RefusedVersion> &refusal, const std::string &file, const std::string &message);
    void refuse(const Change &change, const RefusedVersion &refusal);
    void stopTrial(Trial next);
    void putBack();
    [[nodiscard]] bool isVerifying() const { return m_trial == Trial::Verifying || m_trial == Trial::VerifyingPlaced; }
    [[nodiscard]] bool placesFiles() const { return m_trial == Trial::Paused || m_trial == Trial::VerifyingPlaced; }
    [[nodiscard]] Changes unaccepted() const;
    [[nodiscard]] Changes accepted() const;
    [[nodiscard]] bool isNew(const Change &change) const;

    std::list<ApplicationWatch> &m_watches;
    std::list<TemplateFile> &m_templates;
    const RunOptions &m_options;
    std::function<void()> m_changed;
    Verifier m_verifier;
    Timer m_next;
    Timer m_pause;
    Timer m_retry;
    Timer m_patience; ///< Runs while the trial has not taken unusually long.
    Clock::time_point m_trialStart;
    Clock::duration m_longestSuccess{}; ///< Of a trial
    std::deque<Changes> m_trials; ///< What is left of the round
    Trial m_trial = Trial::Pending; ///< The state of the first of m_trials
    Changes m_renderedHosts; ///< Of the templates in the trial
    Changes m_tried; ///< The changes of the last round
    Changes m_basis; ///< What was accepted when that round refused its first change, or else when it began
    Round m_round = Round::Accepting; ///< The state of that round
    unsigned m_rounds = 0;
    Phase m_phase = Phase::Starting;
    bool m_isHeld = false;
};

} // namespace nesoi::client
