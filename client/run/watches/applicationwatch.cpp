// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/applicationwatch.h"
#include "base/output.h"
#include "process/processtree.h"

#include <chrono>
#include <utility>

namespace nesoi
{

namespace
{

/// A version of a secret may reach a node later than the application that pins it.
constexpr std::chrono::seconds secretPatience{10};

} // namespace

ApplicationWatch::ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                                   const RunOptions &options, std::function<void()> changed,
                                   std::function<void()> replaced)
    : m_application(application)
    , m_path("/app/" + application.name)
    , m_options(options)
    , m_changed(std::move(changed))
    , m_replaced(std::move(replaced))
    , m_rule({.usesFile = !application.file.empty(),
              .usesValues = application.file.empty() || options.environmentPrefix,
              .verifies = options.verifies() || options.isInTemplate(application),
              .reloadTime = ProcessTree::maxStopTime})
    , m_watch(
          loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); },
          [this] {
              if (!isAvailable())
                  useLocalCopy("cannot be read: The nodes that respond have an older version.");
          })
    , m_file(loop, application.file, options)
    , m_copy(m_file, nodes, application, options)
    , m_applicationSecrets(loop, nodes, m_path, !application.file.empty(), [this] { offerApplication(); })
    , m_candidateSecrets(loop, nodes, m_path, !application.file.empty(), [this] { followRollout(); })
    , m_fallbackFile(m_file, application, options)
    , m_probationEnd(loop, [this] {
        m_fallback->advanceTo(Clock::now());
        followFallback();
    })
{
    m_watch.setVeto([this](const HttpResponse &older) { return keepNewerVersion(older); });
    if (!options.host || !options.triesCandidates(application))
        return;
    m_latecomer.emplace(loop, nodes, m_path, options.host->path(), m_rule, [this] { choose(); });
    m_watch.setCompanion(m_rollout.emplace(loop, nodes, m_path, options, [this] { followRollout(); }).companion());
}

void ApplicationWatch::start()
{
    m_file.start();
    if (m_options.fallback > 0 || m_options.reloads())
        m_fallback.emplace(toDuration(m_options.fallback), m_options.host.has_value(), m_fallbackFile.read());
    else // It would be outdated when the option is used again.
        m_fallbackFile.remove();
    m_watch.start(m_copy.position());
    if (m_rollout)
        m_rollout->start();
}

void ApplicationWatch::receive(const HttpResponse &response)
{
    if (response.status == 200)
        receiveDocument(response.body, response.asksForTurns);
    else if (response.status == 404 && isAvailable())
        log("The application " + m_path + " was deleted. The program keeps its configuration.");
    else if (response.status == 404 && m_application.isOnlyInTemplates)
        log("A template needs " + m_path + ": It does not exist.");
    else if (response.status == 404 && !m_options.hasProgram())
        useLocalCopy("does not exist.");
    else if (response.status == 404)
        log("The application " + m_path + " does not exist yet. The program starts when it is created.");
    else if (isAvailable())
        log("Changes to " + m_path + " cannot be received at the moment: " + problemOf(response));
    else
        useLocalCopy("cannot be read: " + problemOf(response));
    if (!m_applicationSecrets.isWaiting() && !std::exchange(m_hasAsked, true))
        m_changed();
}

void ApplicationWatch::receiveDocument(const std::string &text, bool asksForTurns)
{
    Result<Configuration, Error> configuration = configurationFor(m_options.instance, text);
    if (!configuration) {
        log(m_path + " is ignored: " + configuration.error().text);
        if (const ConfigValue document = parseJsonOrNull(text); document.find("config") != nullptr) {
            m_replaced();
            m_applicationSecrets.resolve(unpatchableOffer(document.at("updated_at").text, Offer::Source::Application),
                                         {}, m_candidateSecrets);
            offerApplication();
        }
        return;
    }
    const SharedOffer &last = m_applicationSecrets.offer();
    if (last && configuration->version != last->version())
        m_replaced();
    if (!configuration->warning.empty() && (!last || configuration->version != last->version()))
        log(m_path + ": " + configuration->warning);
    m_hasOtherPatches = last && (m_rule.refusal() || m_rule.isLate())
        && !haveSameValues(parseResponse(last->document).at("for"), parseResponse(text).at("for"));
    m_defersApplication = asksForTurns && m_latecomer;
    // A program that has not started must not wait if it has a local copy.
    m_applicationSecrets.resolve(
        std::make_shared<const Offer>(
            Offer{.configuration = *std::move(configuration), .document = text, .position = m_watch.position()}),
        isAvailable() ? secretPatience : Clock::duration(), m_candidateSecrets);
    if (m_applicationSecrets.result())
        offerApplication();
}

/// Keeps the version of the program if the nodes have lost it in a recovery. Otherwise returns false.
bool ApplicationWatch::keepNewerVersion(const HttpResponse &older)
{
    if (older.recoveredAt.empty())
        return false;
    SharedOffer kept = m_rule.good() ? m_rule.good() : m_copy.read();
    if (kept && kept->version().empty()) { // Without a version in `using`, the status and rollouts would miss the host.
        Offer copy = *kept;
        copy.position = m_copy.position();
        copy.configuration.version = WatchPosition(m_path, copy.position).updatedAt();
        kept = std::make_shared<const Offer>(std::move(copy));
    }
    std::string restored = stringMember(parseResponse(older.body), "updated_at");
    if (!kept || kept->version() <= restored || kept->version() > older.recoveredAt)
        return false;
    log("The nodes were restored from a backup that lacks version " + kept->version() + " of " + m_path
        + ". The program keeps this version until the next rollout or emergency write.");
    m_hasAsked = true;
    m_rule.keepAfterRecovery(std::move(kept), std::move(restored));
    choose();
    return true;
}

void ApplicationWatch::offerApplication()
{
    const SharedOffer offer = m_applicationSecrets.result();
    m_hasAsked = true;
    setApplication(offer);
    const FallbackRule::State state = m_fallback ? m_fallback->state() : FallbackRule::State();
    if (state.refusal && state.refusal->version == offer->version()) {
        if (!m_rule.current())
            log(m_path + " (version " + state.refusal->version + ") is still refused: " + state.refusal->detail
                + " The program gets the last good version.");
        m_rule.fallBack(state.current, *state.refusal);
    } else if (!offer->failure.empty()) {
        keepGoodVersion({offer->failureCause, offer->failure, offer->version()});
    }
    choose();
}

/// A version that changes only the patches of other instances ends neither a refusal nor the wait for a turn.
void ApplicationWatch::setApplication(const SharedOffer &offer)
{
    const SharedOffer last = m_rule.application();
    const bool isSame
        = last && (m_hasOtherPatches || last->version() == offer->version()) && !m_rule.differ(*last, *offer);
    std::optional<RefusedVersion> refusal = m_rule.refusal();
    const bool staysRefused = isSame && refusal && refusal->version == last->version() && !hasSuspect();
    const bool staysFallenBack = staysRefused && m_fallback && m_fallback->state().refusal == refusal;
    const bool defers = (m_defersApplication || (isSame && m_rule.isLate())) && !staysFallenBack;
    defers ? m_rule.deferApplication(offer) : m_rule.setApplication(offer);
    if (!staysRefused)
        return;
    refusal->version = offer->version();
    if (staysFallenBack) {
        m_fallback->refuseUndelivered(m_fallback->state().current, *refusal);
        followFallback();
    } else if (m_rule.isDeferred()) {
        m_rule.refuseCandidate(*refusal);
    }
}

void ApplicationWatch::loadLocalCopy()
{
    const SharedOffer copy = m_rule.good() ? nullptr : m_copy.read();
    if (!copy)
        return;
    if (!copy->configuration.warning.empty() && m_options.environmentPrefix)
        log(copy->configuration.warning);
    m_rule.setLocalCopy(copy);
    choose();
}

/// reason: continues a sentence that begins with the path.
void ApplicationWatch::useLocalCopy(const std::string &reason)
{
    const bool hasCopy = m_rule.good() || m_copy.read();
    if (hasCopy)
        log("The program uses " + m_copy.source() + " as it is, because " + m_path + ' ' + reason);
    else if (m_application.isOnlyInTemplates)
        log("A template needs " + m_path + ", which " + reason);
    else
        log((m_options.hasProgram() ? "The program starts when it has a configuration. "
                                    : "Waiting for a configuration. ")
            + m_path + ' ' + reason);
    m_hasAsked = true;
    loadLocalCopy();
    m_changed();
}

void ApplicationWatch::followRollout()
{
    if (const SharedOffer candidate = resolveCandidate();
        !m_isHealthy || m_rule.chosen() != candidate || m_rule.current() != candidate)
        m_rollout->skipQueue();
    m_rule.setRollout(m_rollout->rule().base(), resolveCandidate());
    choose();
}

/// Returns the candidate with its secrets, or null. Refuses it if one of them has failed.
SharedOffer ApplicationWatch::resolveCandidate()
{
    if (const SharedOffer &offer = m_rollout->candidate(); offer != m_candidateSecrets.offer()) {
        // The leader should get the reason before it stops waiting.
        const Clock::duration half = offer && offer->dueAt ? (*offer->dueAt - Clock::now()) / 2 : secretPatience;
        m_candidateSecrets.resolve(offer, half, m_applicationSecrets);
    }
    const SharedOffer &candidate = m_candidateSecrets.result();
    if (!candidate || candidate->failure.empty())
        return candidate;
    refuseCandidate({candidate->failureCause, candidate->failure, candidate->version()});
    return nullptr;
}

void ApplicationWatch::choose()
{
    const VersionRule::Choice choice = m_rule.choose();
    for (const SharedOffer &offer : choice.accepted)
        processAccepted(*offer);
    if (m_latecomer)
        m_latecomer->update();
    m_changed();
}

void ApplicationWatch::accept(const SharedOffer &offer)
{
    if (const std::optional<RefusedVersion> refusal = m_rule.refusal(); refusal && refusal->version == offer->version())
        log(m_path + " (version " + offer->version() + ") is accepted after all.");
    m_rule.accept(offer);
    processAccepted(*offer);
    choose();
}

void ApplicationWatch::processAccepted(const Offer &offer)
{
    if (!offer.isCandidate() && !m_options.reloads())
        m_copy.cache(offer);
    else if (offer.isCandidate() && !offer.configuration.warning.empty())
        log(m_path + ": " + offer.configuration.warning);
}

void ApplicationWatch::refuse(const Offer &offer, RefusedVersion refusal)
{
    refusal.version = offer.version();
    if (offer.isCandidate())
        refuseCandidate(refusal);
    else if (m_rule.refuseApplication(refusal))
        keepGoodVersion(refusal);
    choose();
}

/// The application is refused. Logs this, and uses the local copy if the program has nothing else.
void ApplicationWatch::keepGoodVersion(const RefusedVersion &refusal)
{
    const std::string reason = "(version " + refusal.version + ") is refused: " + refusal.detail;
    if (m_rule.current() || (m_rule.good() && !m_rule.good()->version().empty()))
        log(m_path + ' ' + reason + " The program keeps its configuration.");
    else
        useLocalCopy(reason);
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

std::string ApplicationWatch::rolloutToReport() const
{
    return m_rollout ? m_rollout->rule().versionToReport() : std::string();
}

void ApplicationWatch::shareLateTurn()
{
    if (m_latecomer)
        m_latecomer->shareTurn();
}

std::string ApplicationWatch::lateState() const
{
    const std::optional<LateState> state = m_latecomer ? m_latecomer->state() : std::nullopt;
    return std::string(state ? lateStateNames.at(static_cast<std::size_t>(*state)) : "");
}

void ApplicationWatch::setHealthy(bool isHealthy)
{
    m_isHealthy = isHealthy;
    if (m_fallback) {
        m_fallback->processCheck(isHealthy, Clock::now());
        followFallback();
    }
    if (m_latecomer)
        m_latecomer->setHealthy(isHealthy, m_options.reloads() ? m_loaded : m_rule.current());
    if (m_rollout && m_rollout->rule().isWithdrawn() && !isHealthy)
        followRollout();
}

bool ApplicationWatch::fallBack(const RefusedVersion &failure)
{
    if (!m_fallback)
        return false;
    const FallbackRule::State &state = m_fallback->state();
    const SharedOffer failed = state.current;
    if (!m_fallback->fallBack(failure, Clock::now()))
        return false;
    // After two quick changes, the version to which the program has returned can fail, too. The refusal stays.
    const char *verdict = failed->version() == state.refusal->version ? ") is refused: " : ") fails, too: ";
    log(m_path + " (version " + failed->version() + verdict + failure.detail
        + " The program gets the last good version.");
    m_rule.fallBack(state.current, *state.refusal);
    m_copy.cache(*state.current);
    followFallback();
    return true;
}

void ApplicationWatch::acquit(const RefusedVersion &failure)
{
    if (!m_fallback || !m_fallback->acquit(failure, Clock::now()))
        return;
    log("The program also fails with the earlier version of " + m_path + ", so the new one is not refused.");
    cancelFallback();
}

void ApplicationWatch::cancelFallback()
{
    m_rule.cancelFallback();
    choose();
    followFallback();
}

SharedOffer ApplicationWatch::original() const
{
    return std::make_shared<const Offer>(
        Offer{{m_file.original().value_or(""), ConfigFormat::Text}, Offer::Source::Original});
}

void ApplicationWatch::confirmLoad()
{
    if (m_trustsOriginal && !m_fallback->state().current && m_rule.current() && mayBeInNewFile())
        m_fallback->deliver(original(), false, Clock::now());
    m_file.confirmLoad();
    m_isLeavingCandidate = false;
    m_suspectedVersion.clear();
    forgetAcquittal();
    if (std::exchange(m_loaded, m_rule.current()) != m_rule.current() && !m_loaded->isCandidate()) {
        m_copy.cache(*m_loaded);
        if (m_options.triesCandidates(m_application))
            noteDelivery();
    }
    followFallback();
}

bool ApplicationWatch::refuseUnloadedCandidate(const RefusedVersion &failure)
{
    if (m_isLeavingCandidate)
        m_rule.acquitCandidate();
    m_isLeavingCandidate = m_rule.isTrying() && m_rule.current() != m_loaded && refuseTriedCandidate(failure);
    return m_isLeavingCandidate;
}

bool ApplicationWatch::suspectUnloadedVersion(RefusedVersion failure)
{
    const SharedOffer current = m_rule.current();
    if (!mayBeInNewFile() || !current || current->source != Offer::Source::Application
        || current->version() == m_acquittedVersion)
        return false;
    const SharedOffer kept = m_fallback->state().current ? m_fallback->state().current : original();
    if (!m_rule.differ(*kept, *current))
        return false;

    m_suspectedVersion = failure.version = current->version();
    log(m_path + " (version " + failure.version + ") is refused: " + failure.detail + " The old files come back.");
    m_fallback->refuseUndelivered(kept, failure);
    m_rule.fallBack(kept, failure);
    choose();
    followFallback();
    return true;
}

bool ApplicationWatch::withdrawSuspicion()
{
    if (!hasSuspect())
        return false;
    log("The command also fails with the old files, so " + m_path + " is not refused.");
    clearSuspect();
    return true;
}

void ApplicationWatch::retrySuspect()
{
    if (!hasReturned() || std::exchange(m_retriedVersion, m_suspectedVersion) == m_suspectedVersion)
        return;
    log("The program is running now, so " + m_path + " (version " + m_suspectedVersion + ") is tried once more.");
    clearSuspect();
}

bool ApplicationWatch::hasReturned() const
{
    return hasSuspect() && m_rule.current() == m_fallback->state().current && !m_rule.current()->isOriginal();
}

void ApplicationWatch::clearSuspect()
{
    m_acquittedVersion = std::exchange(m_suspectedVersion, {});
    m_fallback->withdrawRefusal();
    cancelFallback();
    // It has just been verified, and a service that starts now should find it.
    if (const SharedOffer offer = m_rule.toVerify(); offer && offer->version() == m_acquittedVersion)
        accept(offer);
}

std::string ApplicationWatch::settledVersion() const
{
    if (m_options.reloads())
        return m_fallback->state().current ? m_fallback->state().current->version() : std::string();
    return m_rule.current() ? m_rule.good()->version() : WatchPosition(m_path, m_copy.position()).updatedAt();
}

void ApplicationWatch::noteDelivery()
{
    const SharedOffer &last = m_fallback->state().current;
    m_fallback->deliver(m_rule.current(), last && m_rule.differ(*last, *m_rule.current()), Clock::now());
}

void ApplicationWatch::followFallback()
{
    FallbackRule::State state = m_fallback->state();
    if (hasSuspect()) // The next start could not withdraw it.
        state.refusal.reset();
    m_fallbackFile.write(state);
    m_probationEnd.setDue(m_fallback->dueTime());
}

std::optional<Error> ApplicationWatch::apply(bool isStart)
{
    if (isStart)
        m_rule.prepareStart();
    const SharedOffer chosen = m_rule.chosen();
    if (std::optional<Error> problem = write(isStart)) {
        if (!chosen->isCandidate()) {
            failDelivery();
            return problem;
        }
        log(problem->text);
        failDelivery();
        if (!m_rule.hasChanged()) // A part of the file may be overwritten.
            m_file.restoreGoodFile();
        return apply(isStart);
    }
    if (chosen->isCandidate() && chosen != m_rule.current())
        log("The program is trying the rollout of " + m_path + " (version " + chosen->version() + ").");
    m_rule.confirmDelivery(isStart, Clock::now());
    // Without --on-change restart, variables reach the program only at its next start.
    if (m_fallback && !chosen->isCandidate() && (isStart || m_options.triesCandidates(m_application))) {
        if (!m_options.reloads() || (isStart && m_options.hasProgram())) // Otherwise in confirmLoad()
            noteDelivery();
        if (isStart)
            m_fallback->programStarted(Clock::now());
        followFallback();
    }
    return std::nullopt;
}

bool ApplicationWatch::failDelivery()
{
    const RefusedVersion failure{HostCause::Write, "The file cannot be written.", m_rule.chosen()->version()};
    const bool isCandidate = m_rule.chosen()->isCandidate();
    if (isCandidate)
        refuseCandidate(failure);
    else
        m_rule.failDelivery(failure);
    return isCandidate;
}

std::optional<Error> ApplicationWatch::write(bool isStart)
{
    const SharedOffer &chosen = m_rule.chosen();
    if (chosen->source == Offer::Source::File && (!m_rule.current() || m_rule.current() == chosen))
        return std::nullopt;
    if (!chosen->configuration.pins.empty())
        m_file.warnIfPublic();
    const bool isNeeded = m_file.needsWrite(isStart, m_rule.hasChanged());
    if (chosen->isOriginal())
        return m_file.writeBack(m_file.original(), isNeeded);
    if (chosen->isCandidate())
        return m_file.writeCandidate(chosen->configuration.bytes, m_rule.good()->configuration, isNeeded);
    return m_file.write(chosen->configuration, isNeeded, chosen->position);
}

Offers offersOf(const std::list<ApplicationWatch> &watches, const SharedOffer &(VersionRule::*version)() const)
{
    Offers offers;
    for (const ApplicationWatch &watch : watches) {
        if (const SharedOffer &offer = (watch.rule().*version)())
            offers.emplace(watch.application().name, offer);
    }
    return offers;
}

} // namespace nesoi
