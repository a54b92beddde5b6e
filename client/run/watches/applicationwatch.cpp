// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/watches/applicationwatch.h"
#include "base/output.h"
#include "common/files/patches/patches.h"

#include <chrono>
#include <utility>

namespace nesoi::client
{

namespace
{

/// A version of a secret may reach a node later than the application that pins it.
constexpr std::chrono::seconds secretPatience{10};
constexpr std::size_t lotsWithoutNode = 16;

Ledger::Options ledgerOptionsOf(const RunOptions::Application &application, const RunOptions &options)
{
    using enum Ledger::Content;
    const Ledger::Content withFile = options.environmentPrefix ? FileAndValues : File;
    const Ledger::Content withoutFile = application.isOnlyInTemplates ? OnlyTemplates : Values;
    return {.content = application.file.empty() ? withoutFile : withFile,
            .verifies = options.verifies() || options.isInTemplate(application),
            .waitsForStart = !options.triesCandidates(application),
            .hasPeers = options.host && options.triesCandidates(application),
            .lot = options.host ? std::hash<std::string>()(options.host->name) % lotsWithoutNode : 0};
}

} // namespace

ApplicationWatch::ApplicationWatch(EventLoop &loop, Nodes &nodes, const RunOptions::Application &application,
                                   const RunOptions &options, Controller &controller, std::function<void()> changed,
                                   std::function<void()> replaced)
    : m_application(application)
    , m_path("/app/" + application.name)
    , m_options(options)
    , m_controller(controller)
    , m_changed(std::move(changed))
    , m_replaced(std::move(replaced))
    , m_watch(
          loop, nodes, m_path, [this](const HttpResponse &response) { receive(response); },
          [this] {
              m_readProblem = "The nodes that respond have an older version.";
              if (!m_ledger.good())
                  useLocalCopy("cannot be read: " + *m_readProblem);
          })
    , m_file(loop, application, options)
    , m_copy(m_file, nodes, application, options)
    , m_ledger(controller.addLedger(ledgerOptionsOf(application, options), m_copy.readMemory()))
    , m_applicationSecrets(loop, nodes, m_path, !application.file.empty(), [this] { store(); })
    , m_candidateSecrets(loop, nodes, m_path, !application.file.empty(), [this] { followRollout(); })
{
    m_watch.setVeto([this](const HttpResponse &older) { return keepNewerVersion(older); });
    if (!options.host || !options.triesCandidates(application))
        return;
    m_watch.setCompanion(m_rollout.emplace(loop, nodes, m_path, options, [this] { followRollout(); }).companion());
    m_turns.emplace(loop, nodes, m_path, options.host->path(), controller, m_ledger, m_changed);
}

void ApplicationWatch::start()
{
    m_file.start();
    m_watch.start(m_copy.position());
    if (m_rollout)
        m_rollout->start();
}

void ApplicationWatch::stopAwaitingNodes()
{
    if (m_readProblem || m_hasAsked)
        return;
    m_readProblem = "No node has responded.";
    useLocalCopy("cannot be read: " + *m_readProblem);
}

void ApplicationWatch::receive(const HttpResponse &response)
{
    m_readProblem = response.status == 200 || response.status == 404 ? std::string() : problemOf(response);
    if (isRefusedAccess(response))
        m_readFailure = WaitCause::Forbidden;
    else if (response.status == 200 || response.status == 404)
        m_readFailure = response.status == 404 ? WaitCause::Missing : WaitCause::Pending;
    if (response.status == 200)
        receiveStored(response);
    else if (response.status == 404)
        receiveAbsence();
    else if (m_ledger.good())
        log("Changes to " + m_path + " cannot be received at the moment: " + problemOf(response));
    else
        useLocalCopy("cannot be read: " + problemOf(response));
    m_hasAsked |= !m_postponed && !m_applicationSecrets.isWaiting();
    m_changed();
}

void ApplicationWatch::receiveAbsence()
{
    if (m_options.fallback > 0 && m_options.hasProgram())
        m_ledger.useLocalCopy(nullptr); // Only a version that was kept is known to be good.
    if (m_ledger.good())
        log("The application " + m_path + " was deleted. The program keeps its configuration.");
    else if (m_application.isOnlyInTemplates)
        log("A template needs " + m_path + ": It does not exist.");
    else if (m_options.hasProgram())
        log("The application " + m_path + " does not exist yet. The program starts when it is created.");
    else
        useLocalCopy("does not exist.");
}

void ApplicationWatch::receiveStored(const HttpResponse &response)
{
    Received stored{response.body, m_watch.position()};
    if (m_turns && (response.hasRestartBudget || response.asksForTurns))
        stored.reason = response.hasRestartBudget ? TurnReason::Budget : TurnReason::Waves;
    m_postponed.reset();
    if (stored.reason != TurnReason::Budget || m_ledger.written())
        return receiveDocument(stored);
    m_postponed = std::move(stored);
    if (!m_controller.isRunning())
        m_turns->readStartVersion([this](const StartVersion &start) { receiveStartVersion(start); });
}

void ApplicationWatch::receiveStartVersion(const StartVersion &start)
{
    if (!m_postponed)
        return;
    if (!start.problem.empty()) {
        const std::string reason
            = "may be held back, and the version of the other instances cannot be read: " + start.problem;
        loadLocalCopy();
        if (m_ledger.good())
            return useLocalCopy(reason);
        log("The program has no local copy, so it starts with the stored version. " + m_path + ' ' + reason);
    }
    const std::string &version = start.place.startVersion;
    if (configurationFor(m_options.instance, start.document)
        && version < stringMember(parseResponse(m_postponed->document), "updated_at")) {
        log("The program starts with version " + version + " of " + m_path + ", because the stored one needs a turn.");
        receiveDocument({start.document});
    } else {
        receiveDocument(*std::exchange(m_postponed, {}));
    }
    m_hasAsked |= !m_applicationSecrets.isWaiting();
    m_changed();
}

void ApplicationWatch::receiveDocument(const Received &received)
{
    SharedOffer offer;
    if (Result<Configuration, Error> configuration = configurationFor(m_options.instance, received.document)) {
        offer = std::make_shared<const Offer>(
            Offer{*std::move(configuration), Offer::Source::Application, received.document, received.position});
    } else {
        log(m_path + " is ignored: " + configuration.error().text);
        const ConfigValue document = parseJsonOrNull(received.document);
        if (document.find("config") == nullptr)
            return;
        offer = unpatchableOffer(document.at("updated_at").text, Offer::Source::Application);
    }
    const SharedOffer &last = m_applicationSecrets.offer();
    if (last && offer->version() != last->version())
        m_replaced();
    if (!offer->configuration.warning.empty() && (!last || offer->version() != last->version()))
        log(m_path + ": " + offer->configuration.warning);
    m_turnReason = received.reason;
    // A program that has not started must not wait if it has a local copy.
    m_applicationSecrets.resolve(offer, m_ledger.good() ? secretPatience : Clock::duration(), m_candidateSecrets);
    if (m_applicationSecrets.result())
        store();
}

/// Names a local copy. Without a version in `using`, the status and rollouts would miss the host. offer: may be null.
SharedOffer ApplicationWatch::withRecordedVersion(const SharedOffer &offer) const
{
    if (!offer || !offer->version().empty())
        return offer;
    Offer copy = *offer;
    copy.position = m_copy.position();
    copy.configuration.version = WatchPosition(m_path, copy.position).updatedAt();
    return std::make_shared<const Offer>(std::move(copy));
}

/// Keeps the version of the program if the nodes have lost it in a recovery. Otherwise returns false.
bool ApplicationWatch::keepNewerVersion(const HttpResponse &older)
{
    if (older.recoveredAt.empty())
        return false;
    const SharedOffer kept = withRecordedVersion(m_ledger.good() ? m_ledger.good() : m_copy.read());
    std::string restored = stringMember(parseResponse(older.body), "updated_at");
    if (!kept || kept->version() <= restored || kept->version() > older.recoveredAt)
        return false;
    log("The nodes were restored from a backup that lacks version " + kept->version() + " of " + m_path
        + ". The program keeps this version until the next rollout or emergency write.");
    m_hasAsked = true;
    m_ledger.keepAfterRecovery(kept, std::move(restored));
    m_changed();
    return true;
}

void ApplicationWatch::store()
{
    const SharedOffer offer = m_applicationSecrets.result();
    const SharedOffer last = std::exchange(m_stored, m_applicationSecrets.offer());
    const bool hasOtherPatches = last && (m_ledger.refusal() || m_ledger.memory().refusal || m_ledger.lateState())
        && !changedPatches(patchesOf(parseResponse(last->document)), patchesOf(parseResponse(m_stored->document)))
                .empty();
    m_hasAsked = true;
    m_ledger.store(offer, m_turnReason, hasOtherPatches);
    const std::optional<RefusedVersion> refusal = m_ledger.memory().refusal;
    if (refusal && refusal->version == offer->version() && !m_ledger.written())
        log(m_path + " (version " + refusal->version + ") is still refused: " + refusal->detail
            + " The program gets the last good version.");
    m_changed();
}

void ApplicationWatch::loadLocalCopy()
{
    const SharedOffer copy = m_ledger.good() ? nullptr : m_copy.read();
    if (copy && !copy->configuration.warning.empty() && m_options.environmentPrefix)
        log(copy->configuration.warning);
    m_ledger.useLocalCopy(copy);
}

/// reason: continues a sentence that begins with the path.
void ApplicationWatch::useLocalCopy(const std::string &reason)
{
    loadLocalCopy();
    const char *waiting = m_options.hasProgram() ? "The program starts when it has" : "Waiting for";
    if (const SharedOffer copy = m_copy.read(); copy && m_ledger.good() && !m_ledger.differ(*copy, *m_ledger.good()))
        log("The program uses " + m_copy.source() + " as it is, because " + m_path + ' ' + reason);
    else if (m_ledger.good())
        log("The program gets its last good version, because " + m_path + ' ' + reason);
    else if (m_application.isOnlyInTemplates)
        log("A template needs " + m_path + ", which " + reason);
    else
        log(waiting + (" a configuration. " + m_path) + ' ' + reason);
    m_hasAsked = true;
    m_changed();
}

void ApplicationWatch::followRollout()
{
    if (const SharedOffer &offer = m_rollout->candidate(); offer != m_candidateSecrets.offer()) {
        // The leader should get the reason before it stops waiting.
        const Clock::duration half = offer && offer->dueAt ? (*offer->dueAt - Clock::now()) / 2 : secretPatience;
        m_candidateSecrets.resolve(offer, half, m_applicationSecrets);
    }
    m_ledger.setRollout(m_rollout->rule().base(), m_candidateSecrets.result());
    m_changed();
}

void ApplicationWatch::follow()
{
    // The program has started with the last file of a template. The stored version needs a turn to replace that.
    if (m_postponed && m_controller.isRunning() && !m_ledger.written())
        m_ledger.keepFiles(m_options.keepsVersions() ? m_copy.read() : withRecordedVersion(m_copy.read()));
    if (m_postponed && (m_ledger.written() || m_controller.isRunning() || (m_ledger.refusal() && !m_ledger.good())))
        receiveDocument(*std::exchange(m_postponed, {}));
    const SharedOffer &candidate = m_candidateSecrets.result();
    if (m_rollout && m_rollout->rule().isWithdrawn()
        && !(m_controller.isHealthy() && m_ledger.wanted() == candidate && m_ledger.written() == candidate))
        m_rollout->skipQueue();
    for (const Ledger::Transition &transition : m_ledger.takeTransitions()) {
        processTransition(transition);
        m_changed();
    }
    m_copy.keep(m_ledger);
    if (m_turns)
        m_turns->follow();
}

void ApplicationWatch::processTransition(const Ledger::Transition &transition)
{
    using enum VersionState;
    const auto &[from, to] = transition;
    if (from == to.state())
        return;
    const std::string &version = to.offer->version();
    const std::string name = m_path + (version.empty() ? " (the local copy)" : " (version " + version + ')');
    const bool isOfReload = to.failure.cause == HostCause::Reload;
    const bool hasFailed = to.state() == Comparing || (to.state() == Refused && from != Comparing);
    // After two quick changes, the version to which the program has returned can fail, too.
    const bool isSecond = m_ledger.memory().refusal.value_or(RefusedVersion()).version > version;
    if (hasFailed)
        log((to.offer->isCandidate() && (to.isOfRollout() || hasMissedRollout()) ? "The rollout of " : "") + name
            + (isSecond ? " fails, too: " : " is refused: ") + to.failure.detail
            + (isOfReload ? " The old files come back." : " The program gets the last good version.")
            + (to.evidence.mayBeSlow() ? " If it only needs longer to start, use --start-timeout." : ""));
    else if (to.state() == Invalid && m_ledger.written())
        log(name + " is refused: " + to.failure.detail + " The program keeps its configuration.");
    else if (to.state() == Invalid)
        useLocalCopy("(version " + version + ") is refused: " + to.failure.detail);
    else if (to.state() == Restored && isOfReload)
        log("The command also fails with the old files, so " + m_path + " is not refused.");
    else if (to.state() == Restored)
        log("The program also fails with the earlier version of " + m_path + ", so the new one is not refused."
            + (to.evidence.mayBeSlow() ? " It may only be slow, so its start now gets more time." : ""));
    else if (to.state() == ComparingAgain)
        log("The program is still unhealthy with " + name + ", so it tries the last good version again.");
    else if (to.state() == Ready && (from == Comparing || from == ComparingAgain))
        log("The program is running now, so " + name + " is tried once more.");
    else if (to.state() == Ready && from == Invalid)
        log(name + " is accepted after all.");
    else if (to.state() == Ready && to.isCandidate() && !to.offer->configuration.warning.empty())
        log(m_path + ": " + to.offer->configuration.warning);
}

/// Otherwise a stored version that is tried like a candidate is a direct write.
bool ApplicationWatch::hasMissedRollout() const
{
    return m_ledger.turn().reason() == TurnReason::Waves;
}

std::string ApplicationWatch::lateState() const
{
    const std::optional<LateState> state = m_ledger.lateState();
    return std::string(state ? lateStateNames.at(static_cast<std::size_t>(*state)) : "");
}

std::string ApplicationWatch::usedVersion() const
{
    using enum Controller::Program;
    if (m_controller.program() == Waiting && !m_options.reloads()) // The service has what an earlier run has written.
        return WatchPosition(m_path, m_copy.position()).updatedAt();
    const bool hasCandidate = m_ledger.written() && m_ledger.written()->isCandidate();
    if (m_controller.program() == Stopping && m_controller.isLoaded() && hasCandidate) // See ApplicationSet::finish().
        return m_ledger.good()->version();
    if (!m_options.environmentPrefix && !m_options.triesCandidates(m_application) && m_ledger.written())
        return m_ledger.written()->version(); // The program gets nothing, so it must read the application itself.
    return m_ledger.usedVersion();
}

WaitCause ApplicationWatch::waitCause() const
{
    const std::optional<RefusedVersion> refusal = m_ledger.refusal();
    if (!refusal || m_readFailure != WaitCause::Pending)
        return m_readFailure;
    return refusal->cause == HostCause::Secret ? WaitCause::Secret : WaitCause::Refused;
}

std::optional<MissingInput> ApplicationWatch::findMissing() const
{
    if (m_ledger.wanted())
        return std::nullopt;
    const WaitCause cause = waitCause();
    if (cause == WaitCause::Missing)
        return MissingInput{"The application " + m_path + " does not exist."};
    if (const auto refusal = m_ledger.refusal(); refusal && cause != WaitCause::Forbidden)
        return MissingInput{m_path + " is refused: " + refusal->detail};
    const std::string problem = m_readProblem.value_or("");
    if (problem.empty() || m_ledger.toVerify())
        return std::nullopt;
    return MissingInput{m_path + " cannot be read: " + problem, cause == WaitCause::Forbidden ? Failure : NoNode};
}

bool ApplicationWatch::write(const SharedOffer &offer, bool isStart)
{
    if (const std::optional<Error> problem = writeFile(offer, isStart)) {
        log(problem->text);
        if (m_ledger.hasChanged())
            m_ledger.writeFailed(describeWriteFailure(*problem));
        if (offer->isCandidate() && m_ledger.wanted() != offer && !m_ledger.hasChanged())
            m_file.restoreGoodFile(); // A part of the file may be overwritten.
        if (!m_ledger.written() && !offer->isCandidate() && m_file.allowsStartWithLastFile())
            m_ledger.keepFiles(m_options.keepsVersions() ? m_copy.read() : withRecordedVersion(m_copy.read()));
        return false;
    }
    const bool isOfRollout = offer->version() != m_ledger.storedVersion() || hasMissedRollout();
    if (offer->isCandidate() && offer != m_ledger.written())
        log(std::string("The program is trying ") + (isOfRollout ? "the rollout of " : "") + m_path + " (version "
            + offer->version() + ").");
    const bool mayBeInNewFile = m_file.owesReload() || m_options.isInTemplate(m_application);
    if (m_options.reloads() && mayBeInNewFile && m_ledger.memory().versions.empty())
        m_ledger.setOriginal(std::make_shared<const Offer>(
            Offer{{m_file.original().value_or(""), ConfigFormat::Text}, Offer::Source::Original}));
    m_controller.written(m_ledger, offer, Clock::now());
    return true;
}

std::optional<Error> ApplicationWatch::writeFile(const SharedOffer &offer, bool isStart)
{
    if (offer->source == Offer::Source::File && (!m_ledger.written() || m_ledger.written() == offer))
        return std::nullopt;
    const bool isFolder = offer->configuration.format == ConfigFormat::Folder;
    if (std::optional<Error> problem = offer->isOriginal() ? std::nullopt : m_file.prepare(isFolder))
        return problem;
    if (!offer->configuration.pins.empty())
        m_file.warnIfPublic();
    m_file.setStarting(isStart);
    const bool isNeeded = m_file.needsWrite(isStart, m_ledger.hasChanged());
    if (offer->isOriginal())
        return m_file.writeBack(m_file.original(), isNeeded);
    if (offer->isCandidate())
        return m_file.writeCandidate(offer->configuration, m_ledger.good()->configuration, isNeeded);
    return m_file.write(offer->configuration, isNeeded, offer->position,
                        m_ledger.wantsEarlierContent() ? Overwrite::AlsoIfDiskIsFull : Overwrite::IfIrreplaceable);
}

Offers offersOf(const std::list<ApplicationWatch> &watches, SharedOffer (Ledger::*version)() const)
{
    Offers offers;
    for (const ApplicationWatch &watch : watches) {
        if (SharedOffer offer = (watch.ledger().*version)())
            offers.emplace(watch.application().name, std::move(offer));
    }
    return offers;
}

} // namespace nesoi::client
