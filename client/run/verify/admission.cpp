// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/verify/admission.h"
#include "run/files/environment.h"

#include <algorithm>
#include <cassert>
#include <chrono>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

Admission::Admission(EventLoop &loop, std::list<ApplicationWatch> &watches, std::list<TemplateFile> &templates,
                     const RunOptions &options, std::function<void()> changed)
    : m_watches(watches)
    , m_templates(templates)
    , m_options(options)
    , m_changed(std::move(changed))
    , m_verifier(loop, options,
                 [this](const std::optional<RefusedVersion> &refusal, const std::string &file) {
                     endTrial(refusal, file, refusal ? refusal->detail : std::string());
                 })
    , m_next(loop, [this] { advance(); })
    , m_pause(loop, [this] { advance(); })
    , m_retry(loop,
              [this] {
                  m_round = Round::Outdated;
                  advance();
              })
    , m_patience(loop, [this] { advance(); })
{
}

void Admission::pause()
{
    m_pause.start(1s);
    if (placesFiles()) {
        stopTrial(Trial::Paused);
        update(); // The trial may have placed only what is written next.
    }
    if (!isVerifying())
        putBack();
}

void Admission::hold(bool isHeld)
{
    if (m_isHeld != isHeld)
        pause();
    m_isHeld = isHeld;
}

void Admission::stop()
{
    stopTrial(Trial::Pending);
    m_phase = Phase::Stopped;
}

void Admission::advance()
{
    assert(m_trial == Trial::Pending || (!m_trials.empty() && m_phase != Phase::Stopped));
    assert(m_trial != Trial::VerifyingPlaced || (!m_isHeld && !m_pause.isActive()));
    assert(isVerifying() || !m_patience.isActive());
    if (m_phase == Phase::Stopped)
        return;
    dropOvertakenTrials();
    followHosts();
    m_changed(); // A trial builds on the renderings of what is chosen.
    if (isVerifying())
        return;
    putBack();
    if (!std::ranges::all_of(m_watches, &ApplicationWatch::hasAsked)
        || !std::ranges::all_of(m_templates, &TemplateFile::hasAsked))
        return;
    // Hosts that keep changing must not delay the start, so one round after the first one is enough.
    const bool hasTrial = !m_trials.empty() || beginRound();
    if (m_phase == Phase::Starting && (!hasTrial || m_rounds > 2)) {
        for (TemplateFile &file : m_templates)
            file.useLastFile(offersOf(m_watches, &Ledger::wanted));
        m_phase = Phase::Settled;
        m_changed();
    }
    if (hasTrial)
        beginTrial();
}

void Admission::dropOvertakenTrials()
{
    const auto hasOutdatedVersion = [](const Changes &trial) {
        return std::ranges::any_of(
            trial, [](const Change &one) { return one.watch && one.watch->ledger().toVerify() != one.offer; });
    };
    // Hosts may change faster than a command runs. So other changes overtake only versions that take unusually long.
    const bool isSlow = isVerifying() && hasSettled() && !m_patience.isActive() && m_trials.front().back().watch;
    const bool yields = isSlow && std::ranges::any_of(unaccepted(), [this](const Change &one) { return isNew(one); });
    const auto first = yields ? m_trials.begin() : std::ranges::find_if(m_trials, hasOutdatedVersion);
    if (first == m_trials.end())
        return;
    if (first == m_trials.begin())
        stopTrial(Trial::Pending);
    m_trials.erase(first, m_trials.end());
    m_round = Round::Outdated;
}

/// Accepts the hosts that need no command. They wait while files are placed, because the program would read those.
void Admission::followHosts()
{
    const Offers chosen = offersOf(m_watches, &Ledger::wanted);
    for (TemplateFile &file : m_templates) {
        const SharedHosts hosts = file.unaccepted();
        const bool isReady = !placesFiles() && file.hosts() && file.rendering().output.verifyCommand.empty();
        if (isReady && file.canRender(chosen, hosts) && file.render(chosen, *hosts))
            file.accept(hosts);
    }
}

/// Returns false if there is no change, or if all have been tried with what is accepted.
bool Admission::beginRound()
{
    const Changes changes = unaccepted();
    Changes versions;
    for (const Change &change : changes) {
        if (!isNew(change))
            continue;
        if (change.file && change.file->hosts())
            m_trials.push_back({change});
        else
            versions.push_back(change);
    }
    if (!versions.empty())
        m_trials.push_back(std::move(versions));
    if (changes.empty() || (m_trials.empty() && m_round != Round::Outdated && accepted() == m_basis))
        return false;
    if (m_trials.empty() || m_trials.front() != changes)
        m_trials.push_back(changes);
    m_retry.stop();
    ++m_rounds;
    m_tried = changes;
    m_basis = accepted();
    m_round = Round::Accepting;
    return true;
}

void Admission::beginTrial()
{
    Changes &trial = m_trials.front();
    std::erase_if(trial, [](const Change &change) { return change.file && !change.file->unaccepted(); });
    if (trial.empty()) {
        m_trials.pop_front();
        m_trial = Trial::Pending;
        update();
        return;
    }
    std::optional<std::vector<Verifier::File>> files = filesOnTrial();
    if (!files)
        return;
    // Any other file may include one that is placed. But the hosts of a template concern only its own command.
    const auto isNewAndPlaced = [](const Verifier::File &file) { return file.isNew() && file.isPlaced(); };
    const bool concernsAll = trial.back().watch && std::ranges::any_of(*files, isNewAndPlaced);
    std::optional<std::vector<std::string>> variables = variablesOnTrial();
    for (Verifier::File &file : *files)
        file.needsCommand = !file.output->verifyCommand.empty() && (file.isNew() || concernsAll);
    if (std::ranges::none_of(*files, &Verifier::File::needsCommand))
        files->clear();
    else if (!variables)
        return;
    const bool isAnyPlaced = std::ranges::any_of(*files, &Verifier::File::isPlaced);
    if (isAnyPlaced && (m_isHeld || m_pause.isActive())) {
        m_trial = Trial::Paused;
        return;
    }
    m_trial = isAnyPlaced ? Trial::VerifyingPlaced : Trial::Verifying;
    m_trialStart = Clock::now();
    m_patience.start(2 * m_longestSuccess + 1s);
    m_verifier.start(*std::move(files), std::move(variables).value_or(std::vector<std::string>()));
}

/// Ends the trial and returns nothing if a template cannot be rendered.
std::optional<std::vector<Verifier::File>> Admission::filesOnTrial()
{
    using enum Verifier::Content;
    std::vector<Verifier::File> files;
    Offers offers;
    for (ApplicationWatch &watch : m_watches) {
        const SharedOffer offer = offerOnTrial(watch);
        if (!offer)
            continue;
        offers.emplace(watch.application().name, offer);
        const bool differs = !watch.ledger().wanted() || watch.ledger().differ(*offer, *watch.ledger().wanted());
        const bool isUnwritten = watch.ledger().hasChanged() || watch.file().isEdited();
        const Verifier::Content content = differs ? New : isUnwritten ? Accepted : Written;
        files.push_back({.output = &watch.application(),
                         .file = &watch.file(),
                         .bytes = offer->configuration.bytes,
                         .content = content,
                         .isFolder = offer->isOriginal() ? watch.file().isFolder()
                                                         : offer->configuration.format == ConfigFormat::Folder});
    }
    m_renderedHosts.clear();
    for (TemplateFile &file : m_templates) {
        const SharedHosts hosts = hostsOnTrial(file);
        if (!file.canRender(offers, hosts))
            continue;
        Result<std::string, Error> bytes = file.render(offers, *hosts);
        if (!bytes && !concerns(file))
            continue;
        if (!bytes) {
            endTrial(RefusedVersion{HostCause::Template, "The template cannot be rendered."}, file.file().path(),
                     bytes.error().text);
            return std::nullopt;
        }
        const bool differs = !file.isChosen(*bytes);
        const Verifier::Content content = differs         ? New
            : file.hasChanged() || file.file().isEdited() ? Accepted
                                                          : Written;
        files.push_back(
            {.output = &file.rendering().output, .file = &file.file(), .bytes = *std::move(bytes), .content = content});
        m_renderedHosts.push_back({.file = &file, .hosts = hosts});
    }
    return files;
}

/// Returns null if the application has no version that is accepted, and none in this trial.
SharedOffer Admission::offerOnTrial(const ApplicationWatch &watch) const
{
    const auto change = std::ranges::find(m_trials.front(), &watch, &Change::watch);
    return change != m_trials.front().end() ? change->offer : watch.ledger().wanted();
}

/// Returns null if the template's file is not in this trial.
SharedHosts Admission::hostsOnTrial(const TemplateFile &file) const
{
    const bool isRendered = file.hosts() && !file.isOriginal();
    const bool takesLatest
        = isRendered ? std::ranges::count(m_trials.front(), &file, &Change::file) > 0 : concerns(file);
    return takesLatest && file.unaccepted() ? file.unaccepted() : file.hosts();
}

/// Returns whether the trial changes the hosts of a template or one of its applications.
bool Admission::concerns(const TemplateFile &file) const
{
    return std::ranges::any_of(m_trials.front(), [&file](const Change &change) {
        return change.watch ? file.rendering().source.applications.contains(change.watch->application().name)
                            : change.file == &file;
    });
}

/// Returns nothing if an application that the program needs has no version yet.
std::optional<std::vector<std::string>> Admission::variablesOnTrial() const
{
    if (!m_options.environmentPrefix || !m_options.verifies())
        return std::vector<std::string>();
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches) {
        if (watch.application().isOnlyInTemplates)
            continue;
        const SharedOffer offer = offerOnTrial(watch) ? offerOnTrial(watch) : watch.ledger().toVerify();
        if (!offer)
            return std::nullopt;
        environment.add(watch.path(), offer->configuration);
    }
    return environment.variablesFor(m_options.command);
}

/// file: the one that has caused the refusal. message: why, for the log.
void Admission::endTrial(const std::optional<RefusedVersion> &refusal, const std::string &file,
                         const std::string &message)
{
    assert(refusal || isVerifying());
    stopTrial(Trial::Pending);
    const Changes trial = std::move(m_trials.front());
    m_trials.pop_front();
    update();
    if (!refusal) {
        m_longestSuccess = std::max(m_longestSuccess, Clock::now() - m_trialStart);
        for (const Change &change : m_renderedHosts)
            change.file->accept(change.hosts);
        for (const Change &change : trial) {
            if (change.watch && change.watch->ledger().toVerify() == change.offer)
                change.watch->ledger().verified(std::nullopt);
        }
        followHosts(); // The trial may have had older ones.
        return;
    }
    putBack(); // Before a local copy is read.
    if (trial.size() > 1) {
        std::ranges::for_each(m_watches, &ApplicationWatch::loadLocalCopy);
        auto next = m_trials.begin();
        for (const Change &change : trial)
            next = m_trials.insert(next, Changes{change}) + 1;
        return;
    }
    for (TemplateFile &one : m_templates) {
        if (&one == trial.front().file || one.file().path() == file)
            one.logFailure(message);
    }
    refuse(trial.front(), *refusal);
}

void Admission::refuse(const Change &change, const RefusedVersion &refusal)
{
    if (change.watch && change.watch->ledger().toVerify() == change.offer) {
        change.watch->ledger().verified(refusal);
        change.watch->loadLocalCopy();
    }
    if (m_round == Round::Accepting) {
        m_round = Round::Refused;
        m_basis = accepted();
    }
    // The cause may lie outside the configuration and go away, as a name that did not resolve.
    const bool isOfTemplate = !change.watch || m_options.isInTemplate(change.watch->application());
    if ((isOfTemplate && refusal.cause != HostCause::Template) || refusal.cause == HostCause::Write
        || (change.watch && !change.watch->ledger().good()))
        m_retry.start(10s);
}

/// The trial stays in the round.
void Admission::stopTrial(Trial next)
{
    m_verifier.cancel();
    m_patience.stop();
    m_trial = next;
}

/// Ends the placements. A file that is accepted stays if the program is about to get it.
void Admission::putBack()
{
    const bool keepsAccepted = m_options.splay <= 0;
    for (ApplicationWatch &watch : m_watches) {
        const Ledger &ledger = watch.ledger();
        const bool isDue = keepsAccepted && ledger.wanted() && ledger.hasChanged();
        if (!isDue || !watch.file().hasPlaced(ledger.wanted()->configuration.bytes))
            watch.file().putBack();
    }
    for (TemplateFile &file : m_templates) {
        if (!keepsAccepted || !file.hasChanged() || !file.hasChosenPlaced())
            file.file().putBack();
    }
}

/// The hosts come first. So a trial has versions if its last change is one.
Admission::Changes Admission::unaccepted() const
{
    Changes changes;
    for (TemplateFile &file : m_templates) {
        if (SharedHosts hosts = file.unaccepted())
            changes.push_back({.file = &file, .hosts = std::move(hosts)});
    }
    for (ApplicationWatch &watch : m_watches) {
        if (SharedOffer offer = watch.ledger().toVerify())
            changes.push_back({.watch = &watch, .offer = std::move(offer)});
    }
    return changes;
}

Admission::Changes Admission::accepted() const
{
    Changes changes;
    for (TemplateFile &file : m_templates)
        changes.push_back({.file = &file, .hosts = file.hosts()});
    for (ApplicationWatch &watch : m_watches)
        changes.push_back({.watch = &watch, .offer = watch.ledger().wanted()});
    return changes;
}

/// Returns whether a change has come since the last round began.
bool Admission::isNew(const Change &change) const
{
    return std::ranges::count(m_tried, change) == 0;
}

} // namespace nesoi::client
