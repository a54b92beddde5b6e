// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/files/templatefile.h"
#include "run/verify/admission.h"
#include "run/watches/applicationwatch.h"

#include <functional>
#include <list>
#include <string>
#include <vector>

namespace nesoi
{

/// All applications and templates of a program. The functions of ApplicationWatch and VersionRule with the same names
/// apply to each of them.
class ApplicationSet
{
public:
    struct Applied {
        bool isWritten = true; ///< False if a file cannot be written. The reason is logged.
        bool hasChanged = false; ///< Whether the program has got something new
    };

    /// changed: called if apply() may have something to do, or a refusal may have changed.
    ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options, std::function<void()> changed);

    void start();
    /// `nesoi run` is about to exit. Leaves nothing in the files that is not known to be good. Returns whether one of
    /// them had a candidate.
    bool finish();
    /// See DeliveredFile::start(). Returns whether there was any.
    bool dropLeftovers();
    void collectVerification() { m_admission.collectVerification(); }
    /// The program is about to read its files, so none may have bytes that are placed for a verification.
    void prepareReload() { m_admission.pause(); }
    Applied apply(bool isStart);
    void setHealthy(bool isHealthy);
    /// Returns false if the program runs no candidate.
    bool refuseTriedCandidates(const RefusedVersion &refusal);
    /// The program has failed. Returns true if apply() returns from a candidate, or from a version on probation.
    /// isLoaded: false if it has not got the current files, so that its failure says nothing about an earlier version.
    bool blame(const RefusedVersion &failure, bool isLoaded = true);

    /// Like prepareReload(), for as long as the reload command is due or running.
    void setReloading(bool isReloading) { m_admission.hold(isReloading); }
    void confirmLoad();
    void trustOriginals();
    /// The reload command has failed. Returns true if apply() has other files for it.
    bool blameReload(const RefusedVersion &failure);
    void forgetAcquittals();
    void retrySuspects();
    [[nodiscard]] bool hasReturned() const;
    /// See TemplateFile::holdBack().
    [[nodiscard]] bool holdsRenderings() const;
    void releaseRenderings();
    [[nodiscard]] bool owesReload() const;
    /// Returns whether all files exist, whatever they contain.
    [[nodiscard]] bool hasFiles() const;

    /// Returns whether the program can start for the first time.
    [[nodiscard]] bool isAvailable() const;
    [[nodiscard]] bool hasChanged() const;
    /// Returns a candidate that the program tries, or null.
    [[nodiscard]] SharedOffer triedCandidate() const;
    /// Returns whether the program has a candidate, and its last health check has not succeeded.
    [[nodiscard]] bool isUnhealthyWithCandidate() const;
    /// Returns a version that --fallback watches, or null.
    [[nodiscard]] SharedOffer versionOnProbation() const;

    /// Returns the environment variables of the current versions.
    [[nodiscard]] std::vector<std::string> variables() const;
    /// Returns the attribute `using` of the host.
    [[nodiscard]] Versions versions() const;
    /// Returns it while the program does not have the current versions.
    [[nodiscard]] Versions settledVersions() const;
    /// Returns the attribute `refused` of the host.
    [[nodiscard]] Refusals refusals() const;
    /// Returns the attribute `nesoi_late` of the host.
    [[nodiscard]] Versions lateStates() const;
    /// Returns the versions of the rollouts whose leader needs to know if the program stops or fails.
    [[nodiscard]] Versions rolloutsToReport() const;

private:
    void pollOthers(const std::string &name);
    void processChoice();
    void processChange();
    void chooseRenderings();
    [[nodiscard]] bool applyTemplates(bool isStart, Applied &applied);

    const RunOptions &m_options;
    std::function<void()> m_changed;
    std::list<ApplicationWatch> m_watches;
    TemplateSources m_sources;
    std::list<TemplateFile> m_templates;
    std::vector<DeliveredFile *> m_files; ///< Of both lists
    Admission m_admission;
};

} // namespace nesoi
