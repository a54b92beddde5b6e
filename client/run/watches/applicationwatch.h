// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/orderedwatch.h"
#include "rules/fallbackrule.h"
#include "rules/versionrule.h"
#include "run/files/deliveredfile.h"
#include "run/files/fallbackfile.h"
#include "run/files/localcopy.h"
#include "run/run.h"
#include "run/watches/candidatewatch.h"
#include "run/watches/latecomerwatch.h"
#include "run/watches/secretresolver.h"

#include <functional>
#include <list>
#include <optional>
#include <string>

namespace nesoi
{

/// Follows an application and its rollout for a VersionRule, and writes the file of the version that it chooses.
class ApplicationWatch
{
public:
    /// changed: called if there may be something to verify or to apply(), or the refusal may have changed.
    /// replaced: called first if a further version of the application has arrived.
    ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options, std::function<void()> changed, std::function<void()> replaced);

    void start();
    void skipPause() { m_watch.skipPause(); }
    void shareLateTurn(); ///< See LatecomerRule::shareTurn().

    /// The result of a verification of VersionRule::unaccepted(). refusal: needs no version.
    void accept(const SharedOffer &offer);
    void refuse(const Offer &offer, RefusedVersion refusal);
    /// Makes the configuration of the last run the good version, if there is none.
    void loadLocalCopy();

    /// Makes the chosen version the current one, and writes the file. Returns why this failed.
    /// isStart: the program starts next, so it also needs a configuration that has not changed.
    std::optional<Error> apply(bool isStart);
    /// A file with the chosen version cannot be written. Returns true if another version is chosen now.
    bool failDelivery();

    /// isHealthy: the last health check has succeeded, and the program has not been stopped since.
    void setHealthy(bool isHealthy);
    /// Refuses the candidate that the program may still be running, so that apply() goes back to the good version.
    /// Returns false if there is none.
    bool refuseTriedCandidate(RefusedVersion refusal);
    /// Let apply() act on the functions of FallbackRule with these names.
    bool fallBack(const RefusedVersion &failure);
    void acquit(const RefusedVersion &failure);

    // Only with a reload command. Those that return true have chosen another version.

    /// The service was healthy before this process had changed anything, so --fallback can return to those files.
    void trustOriginal() { m_trustsOriginal = true; }
    /// The program has loaded the current version.
    void confirmLoad();
    /// The command has failed. Refuses the current version if it is a candidate that was not loaded before.
    bool refuseUnloadedCandidate(const RefusedVersion &failure);
    /// The same for a stored version. It is only a suspect until the command succeeds with the earlier one.
    bool suspectUnloadedVersion(RefusedVersion failure);
    /// The command has failed with the earlier version, too. The new one is no suspect again before forgetAcquittal().
    bool withdrawSuspicion();
    /// The service was down, and has come up with the earlier version. So the suspect gets one more trial.
    void retrySuspect();
    /// Returns whether the files have the version from before the suspect.
    [[nodiscard]] bool hasReturned() const;
    void forgetAcquittal() { m_acquittedVersion.clear(); }
    [[nodiscard]] bool hasSuspect() const { return !m_suspectedVersion.empty(); }

    [[nodiscard]] const VersionRule &rule() const { return m_rule; }
    [[nodiscard]] const RunOptions::Application &application() const { return m_application; }
    [[nodiscard]] const std::string &path() const { return m_path; }
    [[nodiscard]] DeliveredFile &file() { return m_file; }
    [[nodiscard]] bool isAvailable() const { return m_rule.chosen() != nullptr; }
    [[nodiscard]] bool isHealthy() const { return m_isHealthy; }
    /// Returns whether the first request, and that for its secrets, has got a response or has failed.
    [[nodiscard]] bool hasAsked() const { return m_hasAsked; }
    /// Returns FallbackRule::watched().
    [[nodiscard]] SharedOffer versionOnProbation() const { return m_fallback ? m_fallback->watched() : nullptr; }
    /// Returns the last stored version that the program has got, even in an earlier run, or an empty string.
    [[nodiscard]] std::string settledVersion() const;
    /// Returns CandidateRule::versionToReport().
    [[nodiscard]] std::string rolloutToReport() const;
    /// Returns the name of the LateState, or an empty string.
    [[nodiscard]] std::string lateState() const;

private:
    void receive(const HttpResponse &response);
    void receiveDocument(const std::string &text, bool asksForTurns);
    [[nodiscard]] bool keepNewerVersion(const HttpResponse &older);
    void offerApplication();
    void setApplication(const SharedOffer &offer);
    void keepGoodVersion(const RefusedVersion &refusal);
    void useLocalCopy(const std::string &reason);
    void followRollout();
    [[nodiscard]] SharedOffer resolveCandidate();
    void choose();
    void processAccepted(const Offer &offer);
    void refuseCandidate(const RefusedVersion &refusal);
    [[nodiscard]] SharedOffer original() const;
    [[nodiscard]] bool mayBeInNewFile() const { return m_file.owesReload() || m_options.isInTemplate(m_application); }
    void noteDelivery();
    void cancelFallback();
    void clearSuspect();
    void followFallback();
    [[nodiscard]] std::optional<Error> write(bool isStart);

    const RunOptions::Application &m_application;
    std::string m_path; ///< "/app/NAME"
    const RunOptions &m_options;
    std::function<void()> m_changed;
    std::function<void()> m_replaced;
    VersionRule m_rule;
    OrderedWatch m_watch;
    DeliveredFile m_file;
    LocalCopy m_copy;
    std::optional<CandidateWatch> m_rollout;
    std::optional<LatecomerWatch> m_latecomer;
    bool m_hasOtherPatches
        = false; ///< The last version has changed `for`. Only known if the program lacks the one before.
    bool m_defersApplication = false; ///< The last version comes from a rollout with waves.
    SecretResolver m_applicationSecrets;
    SecretResolver m_candidateSecrets;
    FallbackFile m_fallbackFile;
    std::optional<FallbackRule> m_fallback;
    Timer m_probationEnd;
    SharedOffer m_loaded; ///< The current version at the last confirmLoad()
    bool m_trustsOriginal = false;
    bool m_isLeavingCandidate = false; ///< The last command has failed with one.
    std::string m_suspectedVersion;
    std::string m_acquittedVersion;
    std::string m_retriedVersion;
    bool m_hasAsked = false;
    bool m_isHealthy = false;
};

/// Returns one version of each application that has it. version: VersionRule::chosen() or VersionRule::good().
Offers offersOf(const std::list<ApplicationWatch> &watches, const SharedOffer &(VersionRule::*version)() const);

} // namespace nesoi
