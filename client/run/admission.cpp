// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/admission.h"
#include "run/environment.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace nesoi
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
    , m_retry(loop, [this] {
        m_tried.clear();
        advance();
    })
{
}

void Admission::pause()
{
    m_pause.start(1s);
    if (m_placesFiles)
        cancelTrial();
    if (!m_isVerifying)
        putBack();
}

void Admission::stop()
{
    cancelTrial();
    m_next.stop();
    m_pause.stop();
    m_retry.stop();
}

void Admission::advance()
{
    // A newer version overtakes the round. Hosts do not, because they may change faster than a command runs.
    const auto isOutdated = [](const Change &one) { return one.watch && one.watch->rule().unaccepted() != one.offer; };
    if (std::ranges::any_of(m_trials, [&](const Changes &trial) { return std::ranges::any_of(trial, isOutdated); })) {
        cancelTrial();
        m_trials.clear();
        m_tried.clear();
    }
    m_changed(); // A trial builds on the renderings of what is chosen.
    if (m_isVerifying)
        return;
    putBack();
    if (!std::ranges::all_of(m_watches, &ApplicationWatch::hasAsked)
        || !std::ranges::all_of(m_templates, &TemplateFile::hasAsked))
        return;
    // Hosts that keep changing must not delay the start, so one round after the first one is enough.
    const bool hasTrial = !m_trials.empty() || beginRound();
    if (!m_hasSettled && (!hasTrial || m_rounds > 2)) {
        std::ranges::for_each(m_templates, &TemplateFile::useLastFile);
        m_hasSettled = true;
        m_changed();
    }
    if (hasTrial)
        beginTrial();
}

/// Returns false if there is no change, or if all have been tried with what is accepted.
bool Admission::beginRound()
{
    Changes changes = unaccepted();
    const auto wasTried = [this](const Change &change) { return std::ranges::count(m_tried, change) > 0; };
    if (changes.empty() || (std::ranges::all_of(changes, wasTried) && accepted() == m_basis))
        return false;
    m_retry.stop();
    ++m_rounds;
    m_tried = changes;
    m_basis = accepted();
    m_hasRefused = false;
    m_trials.push_back(std::move(changes));
    return true;
}

void Admission::beginTrial()
{
    std::optional<std::vector<std::string>> variables = variablesOnTrial();
    if (!variables)
        return;
    std::vector<Verifier::File> files;
    Offers offers;
    for (ApplicationWatch &watch : m_watches) {
        const SharedOffer offer = offerOnTrial(watch);
        if (!offer)
            continue;
        offers.emplace(watch.application().name, offer);
        const bool isNew = !watch.isAvailable() || watch.rule().differ(*offer, *watch.rule().chosen());
        files.push_back({&watch.application(), &watch.file(), offer->configuration.bytes, isNew});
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
            endTrial(RefusedVersion{"template", "The template cannot be rendered."}, file.file().path(),
                     bytes.error().text);
            return;
        }
        const bool isNew = !file.isChosen(*bytes);
        files.push_back({&file.rendering().output, &file.file(), *std::move(bytes), isNew});
        m_renderedHosts.push_back({.file = &file, .hosts = hosts});
    }
    m_placesFiles = m_options.verifies() && std::ranges::any_of(files, &Verifier::File::isPlaced);
    if (m_placesFiles && m_pause.isActive())
        return;
    m_isVerifying = true;
    m_verifier.start(std::move(files), *std::move(variables));
}

/// Returns null if the application has no version that is accepted, and none in this trial.
SharedOffer Admission::offerOnTrial(const ApplicationWatch &watch) const
{
    const auto change = std::ranges::find(m_trials.front(), &watch, &Change::watch);
    return change != m_trials.front().end() ? change->offer : watch.rule().chosen();
}

/// Returns null if the template's file is not in this trial.
SharedHosts Admission::hostsOnTrial(const TemplateFile &file) const
{
    const Changes &trial = m_trials.front();
    if (const auto change = std::ranges::find(trial, &file, &Change::file); change != trial.end())
        return change->hosts;
    return file.hosts() || !concerns(file) ? file.hosts() : file.unaccepted();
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
        const SharedOffer offer = offerOnTrial(watch) ? offerOnTrial(watch) : watch.rule().unaccepted();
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
    m_isVerifying = false;
    const Changes trial = std::move(m_trials.front());
    m_trials.pop_front();
    update();
    if (!refusal) {
        for (const Change &change : m_renderedHosts)
            change.file->accept(change.hosts);
        for (const Change &change : trial) {
            if (change.watch && change.watch->rule().unaccepted() == change.offer)
                change.watch->accept(change.offer);
        }
        return;
    }
    putBack(); // Before a local copy is read.
    if (trial.size() > 1) {
        std::ranges::for_each(m_watches, &ApplicationWatch::loadLocalCopy);
        for (const Change &change : trial)
            m_trials.push_back({change});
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
    if (change.watch && change.watch->rule().unaccepted() == change.offer)
        change.watch->refuse(*change.offer, refusal);
    if (!std::exchange(m_hasRefused, true))
        m_basis = accepted();
    // The cause may lie outside the configuration and go away, as a name that did not resolve.
    const bool isOfTemplate = !change.watch || m_options.isInTemplate(change.watch->application());
    if ((isOfTemplate && refusal.cause != "template") || (change.watch && change.watch->rule().needsRetry()))
        m_retry.start(10s);
}

/// The trial stays in the round.
void Admission::cancelTrial()
{
    m_verifier.cancel();
    m_isVerifying = false;
}

/// Ends the placements. A file that is accepted stays if the program is about to get it.
void Admission::putBack()
{
    const bool keepsAccepted = m_options.splay <= 0;
    for (ApplicationWatch &watch : m_watches) {
        const SharedOffer &chosen = watch.rule().chosen();
        if (!keepsAccepted || !chosen || !watch.file().hasPlaced(chosen->configuration.bytes))
            watch.file().putBack();
    }
    for (TemplateFile &file : m_templates) {
        if (!keepsAccepted || !file.hasChosenPlaced())
            file.file().putBack();
    }
}

/// The hosts come first, so that they are current soon.
Admission::Changes Admission::unaccepted() const
{
    Changes changes;
    for (TemplateFile &file : m_templates) {
        if (SharedHosts hosts = file.unaccepted())
            changes.push_back({.file = &file, .hosts = std::move(hosts)});
    }
    for (ApplicationWatch &watch : m_watches) {
        if (SharedOffer offer = watch.rule().unaccepted())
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
        changes.push_back({.watch = &watch, .offer = watch.rule().chosen()});
    return changes;
}

} // namespace nesoi
