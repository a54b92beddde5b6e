// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/applicationwatch.h"
#include "run/templatefile.h"
#include "run/verifier.h"

#include <deque>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Accepts or refuses the new versions of applications, and the new hosts of templates.
///
/// It works in rounds. A round tries all changes that are not accepted together, because files may depend on each
/// other. If that fails, it tries each one alone on top of what is accepted, so that no refused change holds up another
/// one.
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
    /// The program has exited for good.
    void stop();
    /// Handles SIGCHLD.
    void collectVerification() { m_verifier.collectResult(); }

    /// Returns whether all that was there at the start is accepted or refused.
    [[nodiscard]] bool hasSettled() const { return m_hasSettled; }

private:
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
    [[nodiscard]] bool beginRound();
    void beginTrial();
    [[nodiscard]] SharedOffer offerOnTrial(const ApplicationWatch &watch) const;
    [[nodiscard]] SharedHosts hostsOnTrial(const TemplateFile &file) const;
    [[nodiscard]] bool concerns(const TemplateFile &file) const;
    [[nodiscard]] std::optional<std::vector<std::string>> variablesOnTrial() const;
    void endTrial(const std::optional<RefusedVersion> &refusal, const std::string &file, const std::string &message);
    void refuse(const Change &change, const RefusedVersion &refusal);
    void cancelTrial();
    void putBack();
    [[nodiscard]] Changes unaccepted() const;
    [[nodiscard]] Changes accepted() const;

    std::list<ApplicationWatch> &m_watches;
    std::list<TemplateFile> &m_templates;
    const RunOptions &m_options;
    std::function<void()> m_changed;
    Verifier m_verifier;
    Timer m_next;
    Timer m_pause;
    Timer m_retry;
    std::deque<Changes> m_trials; ///< What is left of the round
    bool m_isVerifying = false; ///< The first of m_trials has begun.
    bool m_placesFiles = false; ///< The last trial that was prepared does.
    Changes m_renderedHosts; ///< Of the templates in the trial
    Changes m_tried; ///< The changes of the last round
    Changes m_basis; ///< What was accepted when that round refused its first change, or else when it began
    bool m_hasRefused = false; ///< In this round
    unsigned m_rounds = 0;
    bool m_hasSettled = false;
};

} // namespace nesoi
