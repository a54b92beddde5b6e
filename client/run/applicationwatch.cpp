// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/applicationwatch.h"
#include "base/output.h"
#include "process/processtree.h"

#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

ApplicationWatch::ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                                   const RunOptions &options, Variables variables, std::function<void()> changed)
    : m_path("/app/" + application.name)
    , m_hasFile(!application.file.empty())
    , m_options(options)
    , m_variables(std::move(variables))
    , m_changed(std::move(changed))
    , m_watch(
          loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); },
          [this] {
              if (!isAvailable())
                  useLocalCopy("cannot be read: The nodes that respond have an older version.");
          })
    , m_copy(loop, nodes, application, options)
    , m_verifyAgain(loop, [this] {
        if (m_good != m_application)
            m_unverified = m_application;
        choose();
    })
{
    if (options.host && options.triesCandidates(application))
        m_rollout.emplace(loop, nodes, m_path, options, [this] { choose(); });
    if (!application.verifyCommand.empty())
        m_verifier.emplace(loop, application, options.verifyTimeout,
                           [this](std::optional<RefusedVersion> refusal) { processVerification(std::move(refusal)); });
}

void ApplicationWatch::start()
{
    m_copy.restoreGoodFile();
    m_watch.start(m_copy.position());
    if (m_rollout)
        m_rollout->start();
}

void ApplicationWatch::collectVerification()
{
    if (m_verifier)
        m_verifier->collectResult();
}

void ApplicationWatch::receive(const HttpResponse &response)
{
    if (response.status == 200)
        receiveDocument(response.body);
    else if (response.status == 404 && isAvailable())
        log("The application " + m_path + " was deleted. The program keeps its configuration.");
    else if (response.status == 404)
        log("The application " + m_path + " does not exist yet. The program starts when it is created.");
    else if (isAvailable())
        log("Changes of " + m_path + " are not noticed at the moment: " + problemOf(response));
    else
        useLocalCopy("cannot be read: " + problemOf(response));
}

void ApplicationWatch::receiveDocument(const std::string &text)
{
    Result<Configuration, Error> configuration = configurationFor(m_options.instance, text);
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        return;
    }
    if (!configuration->warning.empty() && (!m_application || configuration->version != m_application->version()))
        log(m_path + ": " + configuration->warning);
    m_verifyAgain.stop();
    m_application = m_unverified = std::make_shared<const Offer>(
        Offer{.configuration = *std::move(configuration), .document = text, .position = m_watch.position()});
    choose();
}

/// reason: continues a sentence that begins with the path.
void ApplicationWatch::useLocalCopy(const std::string &reason)
{
    m_good = m_copy.read();
    if (!m_good) {
        log("The program starts when it has a configuration. " + m_path + ' ' + reason);
        return;
    }
    log("The program uses " + m_copy.source() + " as it is, because " + m_path + ' ' + reason);
    if (!m_good->configuration.warning.empty() && m_options.environmentPrefix)
        log(m_good->configuration.warning);
    choose();
}

void ApplicationWatch::choose()
{
    if (m_unverified && !needsVerification(*m_unverified))
        accept(m_unverified);
    const SharedOffer candidate = usableCandidate();
    if (candidate && candidate != m_acceptedCandidate && !needsVerification(*candidate))
        accept(candidate);
    const bool isAccepted = candidate && candidate == m_acceptedCandidate;
    verify(m_unverified ? m_unverified : isAccepted ? nullptr : candidate);

    // The next version of the application may be the promoted candidate. The good one must not come in between.
    const bool awaitsApplication
        = m_unverified || (m_rollout && m_application && m_rollout->rule().base() > m_application->version());
    if (isAccepted)
        m_chosen = candidate;
    else if (!awaitsApplication || !m_chosen || !m_chosen->isCandidate())
        m_chosen = m_good;
    m_changed();
}

SharedOffer ApplicationWatch::usableCandidate() const
{
    if (!m_rollout || !m_good || !m_application || m_unverified || m_rollout->rule().base() != m_application->version())
        return nullptr;
    const SharedOffer &candidate = m_rollout->rule().candidate();
    return candidate && m_candidateRefusal && candidate->version() == m_candidateRefusal->version ? nullptr : candidate;
}

bool ApplicationWatch::needsVerification(const Offer &offer) const
{
    return m_verifier && (!m_good || differ(offer, *m_good)) && (!m_chosen || differ(offer, *m_chosen));
}

/// Lets this version overtake the one in verification. offer: null if none needs it.
void ApplicationWatch::verify(const SharedOffer &offer)
{
    if (offer == m_inVerification)
        return;
    m_verifier->cancel();
    m_inVerification.reset();
    if (!offer)
        return;
    if (std::optional<std::vector<std::string>> variables = m_variables(*this, *offer)) {
        m_inVerification = offer;
        m_verifier->start(offer->configuration.bytes, *std::move(variables));
    } else {
        m_verifyAgain.start(500ms);
    }
}

void ApplicationWatch::processVerification(std::optional<RefusedVersion> refusal)
{
    const SharedOffer offer = std::exchange(m_inVerification, nullptr);
    if (refusal)
        refusal->version = offer->version();
    if (!refusal)
        accept(offer);
    else if (offer->isCandidate())
        refuseCandidate(*std::move(refusal));
    else
        refuseApplication(*std::move(refusal));
    choose();
}

void ApplicationWatch::accept(SharedOffer offer)
{
    if (m_candidateRefusal && m_candidateRefusal->version < offer->version())
        m_candidateRefusal.reset();
    if (offer->isCandidate()) {
        if (!offer->configuration.warning.empty())
            log(m_path + ": " + offer->configuration.warning);
        m_acceptedCandidate = std::move(offer);
        return;
    }
    m_copy.cache(*offer);
    m_unverified.reset();
    m_applicationRefusal.reset();
    m_good = std::move(offer);
}

void ApplicationWatch::refuseApplication(RefusedVersion refusal)
{
    const bool isRepeated = m_applicationRefusal && m_applicationRefusal->version == refusal.version;
    const std::string reason = "of " + refusal.version + " is refused: " + refusal.detail;
    m_unverified.reset();
    m_applicationRefusal = std::move(refusal);
    if (!isRepeated && m_good)
        log(m_path + ' ' + reason + " The program keeps its configuration.");
    else if (!isRepeated)
        useLocalCopy(reason);
    if (!m_good || m_applicationRefusal->cause == "write") // The cause may lie outside the configuration, and go away.
        m_verifyAgain.start(10s);
}

void ApplicationWatch::refuseCandidate(RefusedVersion refusal)
{
    if (m_chosen && m_chosen->isCandidate() && m_chosen->version() == refusal.version)
        m_chosen = m_good;
    if (m_candidateRefusal && m_candidateRefusal->version >= refusal.version)
        return;
    log("The rollout of " + m_path + " of " + refusal.version + " is refused: " + refusal.detail
        + " The program gets the last good version.");
    m_candidateRefusal = std::move(refusal);
}

bool ApplicationWatch::refuseTriedCandidate(RefusedVersion refusal)
{
    if (Clock::now() >= m_trialEnd)
        return false;
    refusal.version = m_triedVersion;
    refuseCandidate(std::move(refusal));
    return true;
}

std::optional<Error> ApplicationWatch::apply(bool isStart)
{
    if (isStart) // If the good version cannot be written now, the next end of the program is final.
        m_trialEnd = {};
    std::optional<Error> problem = write(isStart);
    const RefusedVersion failure{"write", "The file cannot be written.", m_chosen->version()};
    if (problem && m_chosen->isCandidate()) {
        log(problem->text);
        refuseCandidate(failure);
        if (!hasChanged()) // A part of the file may be overwritten.
            m_copy.restoreGoodFile();
        return apply(isStart);
    }
    if (m_chosen == m_application)
        m_applicationRefusal = problem ? std::optional(failure) : std::nullopt;
    if (problem)
        return problem;
    noteTrial(isStart);
    m_current = m_chosen;
    return std::nullopt;
}

std::optional<Error> ApplicationWatch::write(bool isStart)
{
    if (m_chosen->source == Offer::Source::File && (!m_current || m_current == m_chosen))
        return std::nullopt;
    // A stream is read once, so it is not written for a program that is about to be stopped.
    const bool waitsForStart = m_hasFile && m_copy.isStream() && m_options.onChange == RunOptions::OnChange::Restart;
    const bool isNeeded = isStart || (hasChanged() && !waitsForStart);
    return m_chosen->isCandidate() ? m_copy.writeCandidate(*m_chosen, *m_good, isNeeded)
                                   : m_copy.write(*m_chosen, isNeeded);
}

/// Notes how long the program may run a candidate, now that it gets the chosen version.
void ApplicationWatch::noteTrial(bool isStart)
{
    if (m_chosen->isCandidate()) {
        if (m_chosen != m_current)
            log("The program tries the rollout of " + m_path + " of " + m_chosen->version() + '.');
        m_triedVersion = m_chosen->version();
        m_trialEnd = Clock::time_point::max();
    } else if (!isStart && m_current->isCandidate()) { // A program does not say when it has reloaded its file.
        m_trialEnd = hasChanged() ? Clock::now() + ProcessTree::maxStopTime : Clock::time_point();
    }
}

bool ApplicationWatch::isTrying() const
{
    return m_current && m_current->isCandidate()
        && (!m_candidateRefusal || m_candidateRefusal->version != m_current->version());
}

std::optional<RefusedVersion> ApplicationWatch::refusal() const
{
    if (m_candidateRefusal && (!m_applicationRefusal || m_applicationRefusal->version < m_candidateRefusal->version))
        return m_candidateRefusal;
    const bool isOvertaken = m_applicationRefusal && isTrying() && m_applicationRefusal->version < m_current->version();
    return isOvertaken ? std::nullopt : m_applicationRefusal;
}

bool ApplicationWatch::differ(const Offer &a, const Offer &b) const
{
    if (&a == &b)
        return false;
    if (m_hasFile && a.configuration.bytes != b.configuration.bytes)
        return true;
    const bool usesValues = !m_hasFile || m_options.environmentPrefix;
    return usesValues
        && (a.configuration.storedFormat != b.configuration.storedFormat
            || printCompact(a.configuration.values) != printCompact(b.configuration.values));
}

} // namespace nesoi
