// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/orderedwatch.h"
#include "rules/controller.h"
#include "run/files/localcopy.h"
#include "run/missinginput.h"
#include "run/watches/candidatewatch.h"
#include "run/watches/secretresolver.h"
#include "run/watches/turnwatch.h"

#include <functional>
#include <list>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Tells the Ledger of an application what the nodes and the last run have of it, and writes its file.
class ApplicationWatch
{
public:
    /// changed: called if the ledger has changed. replaced: called first if a further stored version has arrived.
    ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                     const RunOptions &options, Controller &controller, std::function<void()> changed,
                     std::function<void()> replaced);

    void start();
    void skipPause() { m_watch.skipPause(); }
    /// Logs and stores what has changed in the ledger, and asks the nodes for what it needs.
    void follow();
    /// Acts as if the first request had failed, unless it has ended.
    void stopAwaitingNodes();
    /// Lets the program have the configuration of the last run, if it has nothing else.
    void loadLocalCopy();
    /// Returns false if this fails. isStart: the program starts next, so it also needs a file that has not changed.
    bool write(const SharedOffer &offer, bool isStart);

    [[nodiscard]] Ledger &ledger() const { return m_ledger; }
    [[nodiscard]] const RunOptions::Application &application() const { return m_application; }
    [[nodiscard]] const std::string &path() const { return m_path; }
    [[nodiscard]] DeliveredFile &file() { return m_file; }
    [[nodiscard]] const DeliveredFile &file() const { return m_file; }
    /// Returns whether the program gets the application itself, and not only through templates.
    [[nodiscard]] bool isDelivered() const { return !m_application.isOnlyInTemplates; }
    /// Returns whether the first request, and that for its secrets, has got a response or has failed.
    [[nodiscard]] bool hasAsked() const { return m_hasAsked; }

    // What the host reports. Each may be empty.
    [[nodiscard]] std::string usedVersion() const;
    [[nodiscard]] std::string rolloutToReport() const { return m_rollout ? m_rollout->rule().versionToReport() : ""; }
    [[nodiscard]] std::string lateState() const;
    /// Returns why the program has no version, in case it has none.
    [[nodiscard]] WaitCause waitCause() const;
    /// Returns nothing if the program has a version, or if one has arrived and may still be accepted.
    [[nodiscard]] std::optional<MissingInput> findMissing() const;

private:
    struct Received {
        std::string document;
        std::string position{};
        TurnReason reason = TurnReason::None;
    };

    void receive(const HttpResponse &response);
    void receiveAbsence();
    void receiveStored(const HttpResponse &response);
    void receiveStartVersion(const StartVersion &start);
    void receiveDocument(const Received &received);
    [[nodiscard]] SharedOffer withRecordedVersion(const SharedOffer &offer) const;
    [[nodiscard]] bool keepNewerVersion(const HttpResponse &older);
    void store();
    void useLocalCopy(const std::string &reason);
    void followRollout();
    void processTransition(const Ledger::Transition &transition);
    [[nodiscard]] bool hasMissedRollout() const;
    [[nodiscard]] std::optional<Error> writeFile(const SharedOffer &offer, bool isStart);

    const RunOptions::Application &m_application;
    std::string m_path; ///< "/app/NAME"
    const RunOptions &m_options;
    Controller &m_controller;
    std::function<void()> m_changed;
    std::function<void()> m_replaced;
    OrderedWatch m_watch;
    DeliveredFile m_file;
    LocalCopy m_copy;
    Ledger &m_ledger;
    std::optional<CandidateWatch> m_rollout;
    std::optional<TurnWatch> m_turns;
    SecretResolver m_applicationSecrets;
    SecretResolver m_candidateSecrets;
    SharedOffer m_stored; ///< The last version that the ledger has got, without its secrets
    TurnReason m_turnReason = TurnReason::None; ///< Of the last version
    std::optional<Received> m_postponed; ///< The stored version, until the files have the one that the others run
    bool m_hasAsked = false;
    WaitCause m_readFailure = WaitCause::Pending; ///< According to the last response
    /// Why the last request has failed; empty if it has not, and nothing before the first one has ended
    std::optional<std::string> m_readProblem;
};

/// Returns one version of each application that has it. version: Ledger::wanted() or Ledger::good().
Offers offersOf(const std::list<ApplicationWatch> &watches, SharedOffer (Ledger::*version)() const);

} // namespace nesoi::client
