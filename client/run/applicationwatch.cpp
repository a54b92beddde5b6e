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
    , m_rule({.usesFile = m_hasFile,
              .usesValues = !m_hasFile || options.environmentPrefix,
              .verifies = !application.verifyCommand.empty(),
              .reloadTime = ProcessTree::maxStopTime})
    , m_watch(
          loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); },
          [this] {
              if (!isAvailable())
                  useLocalCopy("cannot be read: The nodes that respond have an older version.");
          })
    , m_copy(loop, nodes, application, options)
    , m_verifyAgain(loop, [this] {
        m_rule.retryApplication();
        choose();
    })
{
    if (options.host && options.triesCandidates(application))
        m_rollout.emplace(loop, nodes, m_path, options, [this] {
            m_rule.setRollout(m_rollout->rule().base(), m_rollout->rule().candidate());
            choose();
        });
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
        log("Changes to " + m_path + " cannot be received at the moment: " + problemOf(response));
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
    const SharedOffer &last = m_rule.application();
    if (!configuration->warning.empty() && (!last || configuration->version != last->version()))
        log(m_path + ": " + configuration->warning);
    m_verifyAgain.stop();
    m_rule.setApplication(std::make_shared<const Offer>(
        Offer{.configuration = *std::move(configuration), .document = text, .position = m_watch.position()}));
    choose();
}

/// reason: continues a sentence that begins with the path.
void ApplicationWatch::useLocalCopy(const std::string &reason)
{
    const SharedOffer copy = m_copy.read();
    if (!copy) {
        log("The program starts when it has a configuration. " + m_path + ' ' + reason);
        return;
    }
    log("The program uses " + m_copy.source() + " as it is, because " + m_path + ' ' + reason);
    if (!copy->configuration.warning.empty() && m_options.environmentPrefix)
        log(copy->configuration.warning);
    m_rule.setLocalCopy(copy);
    choose();
}

void ApplicationWatch::choose()
{
    const VersionRule::Choice choice = m_rule.choose();
    for (const SharedOffer &offer : choice.accepted)
        processAccepted(*offer);
    verify(choice.toVerify);
    m_changed();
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
    if (!refusal) {
        m_rule.accept(offer);
        processAccepted(*offer);
    } else if (offer->isCandidate()) {
        refuseCandidate(*refusal);
    } else {
        refuseApplication(*refusal);
    }
    choose();
}

void ApplicationWatch::processAccepted(const Offer &offer)
{
    if (!offer.isCandidate())
        m_copy.cache(offer);
    else if (!offer.configuration.warning.empty())
        log(m_path + ": " + offer.configuration.warning);
}

void ApplicationWatch::refuseApplication(const RefusedVersion &refusal)
{
    const bool isNew = m_rule.refuseApplication(refusal);
    const std::string reason = "(version " + refusal.version + ") is refused: " + refusal.detail;
    if (isNew && m_rule.good())
        log(m_path + ' ' + reason + " The program keeps its configuration.");
    else if (isNew)
        useLocalCopy(reason);
    if (m_rule.needsRetry())
        m_verifyAgain.start(10s);
}

void ApplicationWatch::refuseCandidate(const RefusedVersion &refusal)
{
    if (m_rule.refuseCandidate(refusal))
        log("The rollout of " + m_path + " (version " + refusal.version + ") is refused: " + refusal.detail
            + " The program gets the last good version.");
}

bool ApplicationWatch::refuseTriedCandidate(RefusedVersion refusal)
{
    const std::optional<std::string> version = m_rule.versionToBlame(Clock::now());
    if (!version)
        return false;
    refusal.version = *version;
    refuseCandidate(refusal);
    return true;
}

std::optional<Error> ApplicationWatch::apply(bool isStart)
{
    if (isStart)
        m_rule.prepareStart();
    const SharedOffer chosen = m_rule.chosen();
    std::optional<Error> problem = write(isStart);
    if (!problem) {
        if (chosen->isCandidate() && chosen != m_rule.current())
            log("The program is trying the rollout of " + m_path + " (version " + chosen->version() + ").");
        m_rule.confirmDelivery(isStart, Clock::now());
        return std::nullopt;
    }
    const RefusedVersion failure{"write", "The file cannot be written.", chosen->version()};
    if (!chosen->isCandidate()) {
        m_rule.failDelivery(failure);
        return problem;
    }
    log(problem->text);
    refuseCandidate(failure);
    if (!m_rule.hasChanged()) // A part of the file may be overwritten.
        m_copy.restoreGoodFile();
    return apply(isStart);
}

std::optional<Error> ApplicationWatch::write(bool isStart)
{
    const SharedOffer &chosen = m_rule.chosen();
    if (chosen->source == Offer::Source::File && (!m_rule.current() || m_rule.current() == chosen))
        return std::nullopt;
    // A stream is read once, so it is not written for a program that is about to be stopped.
    const bool waitsForStart = m_hasFile && m_copy.isStream() && m_options.onChange == RunOptions::OnChange::Restart;
    const bool isNeeded = isStart || (m_rule.hasChanged() && !waitsForStart);
    return chosen->isCandidate() ? m_copy.writeCandidate(*chosen, *m_rule.good(), isNeeded)
                                 : m_copy.write(*chosen, isNeeded);
}

} // namespace nesoi
