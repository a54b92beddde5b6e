// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/applicationset.h"
#include "base/output.h"
#include "run/files/environment.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns whether the program gets the application itself, and not only through templates.
bool isDelivered(const ApplicationWatch &watch)
{
    return !watch.application().isOnlyInTemplates;
}

/// Leaves out the applications whose version is empty.
Versions versionsOf(const std::list<ApplicationWatch> &watches, std::string (ApplicationWatch::*versionOf)() const)
{
    Versions versions;
    for (const ApplicationWatch &watch : watches) {
        if (std::string version = (watch.*versionOf)(); !version.empty())
            versions[watch.path()] = std::move(version);
    }
    return versions;
}

/// Calls a member function of each element. Returns whether any call has returned true.
bool callAll(auto &elements, auto function, const auto &...arguments)
{
    bool result = false;
    for (auto &element : elements)
        result |= std::invoke(function, element, arguments...);
    return result;
}

} // namespace

ApplicationSet::ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options, std::function<void()> changed)
    : m_options(options)
    , m_changed(std::move(changed))
    , m_sources(loop, nodes,
                [this] {
                    std::ranges::for_each(m_templates, &TemplateFile::updateHosts);
                    m_admission.update();
                })
    , m_admission(loop, m_watches, m_templates, options, [this] { processChange(); })
{
    for (const RunOptions::Application &application : options.applications)
        m_watches.emplace_back(
            loop, nodes, application, options, [this] { processChoice(); },
            [this, &application] { pollOthers(application.name); });
    for (ApplicationWatch &watch : m_watches)
        m_files.push_back(&watch.file());
    for (const RunOptions::Rendering &rendering : options.renderings)
        m_files.push_back(&m_templates.emplace_back(loop, m_sources, rendering, options).file());
}

void ApplicationSet::start()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::start);
    std::ranges::for_each(m_templates, &TemplateFile::start);
    m_admission.update();
}

bool ApplicationSet::finish()
{
    m_admission.stop();
    // A promotion may not be applied yet, because another change waits for --splay.
    const auto needsReturn = [](const VersionRule &rule) {
        return rule.current() && rule.current()->isCandidate() && rule.differ(*rule.current(), *rule.good());
    };
    if (triedCandidate() && std::ranges::none_of(m_watches, needsReturn, &ApplicationWatch::rule))
        std::ranges::for_each(m_files, &DeliveredFile::keepCandidate);
    return callAll(m_files, &DeliveredFile::restoreGoodFile);
}

bool ApplicationSet::dropLeftovers()
{
    m_admission.pause();
    const bool hasAny = std::ranges::any_of(m_files, &DeliveredFile::hasLeftover);
    std::ranges::for_each(m_files, &DeliveredFile::dropLeftover);
    return hasAny;
}

/// Applications often change together. One whose watch pauses, as after a rollback, would arrive up to a second late.
void ApplicationSet::pollOthers(const std::string &name)
{
    for (ApplicationWatch &watch : m_watches) {
        if (watch.application().name != name)
            watch.skipPause();
    }
}

/// A latecomer tries all its applications in one turn, because they may depend on each other.
void ApplicationSet::processChoice()
{
    const auto hasTurn = [](const VersionRule &rule) { return rule.isDeferred() && rule.deferredTrial(); };
    if (std::ranges::any_of(m_watches, hasTurn, &ApplicationWatch::rule))
        std::ranges::for_each(m_watches, &ApplicationWatch::shareLateTurn);
    m_admission.update();
}

void ApplicationSet::processChange()
{
    chooseRenderings();
    m_changed();
}

void ApplicationSet::chooseRenderings()
{
    const Offers chosen = offersOf(m_watches, &VersionRule::chosen);
    const Offers good = offersOf(m_watches, &VersionRule::good);
    for (TemplateFile &file : m_templates)
        file.choose(chosen, good);
}

ApplicationSet::Applied ApplicationSet::apply(bool isStart)
{
    chooseRenderings();
    if (isStart || hasChanged())
        m_admission.pause();
    Applied applied;
    for (ApplicationWatch &watch : m_watches) {
        if (!isDelivered(watch))
            continue;
        const SharedOffer before = watch.rule().current();
        if (const std::optional<Error> problem = watch.apply(isStart)) {
            log(problem->text);
            applied.isWritten = false;
        } else {
            applied.hasChanged |= !before || watch.rule().differ(*before, *watch.rule().current());
        }
    }
    if (applyTemplates(isStart, applied))
        return applied;
    const Applied again = apply(isStart);
    return {again.isWritten, applied.hasChanged || again.hasChanged};
}

/// Returns false if it has refused a candidate, so that all files need the good version again.
bool ApplicationSet::applyTemplates(bool isStart, Applied &applied)
{
    chooseRenderings(); // A candidate whose own file cannot be written is no longer chosen.
    for (TemplateFile &file : m_templates) {
        const bool hasChanged = file.hasChanged();
        if (const std::optional<Error> problem = file.apply(isStart)) {
            log(problem->text);
            applied.isWritten = false;
        } else {
            applied.hasChanged |= hasChanged;
        }
    }
    bool hasRefused = false;
    for (ApplicationWatch &watch : m_watches) {
        const auto lacksIt = [&watch](const TemplateFile &file) { return file.lacks(watch.application().name); };
        if (std::ranges::any_of(m_templates, lacksIt))
            hasRefused |= watch.failDelivery();
        else if (!isDelivered(watch) && watch.isAvailable())
            watch.apply(isStart);
    }
    return !hasRefused;
}

void ApplicationSet::setHealthy(bool isHealthy)
{
    for (ApplicationWatch &watch : m_watches)
        watch.setHealthy(isHealthy);
}

bool ApplicationSet::refuseTriedCandidates(const RefusedVersion &refusal)
{
    return callAll(m_watches, &ApplicationWatch::refuseTriedCandidate, refusal);
}

bool ApplicationSet::blame(const RefusedVersion &failure, bool isLoaded)
{
    m_admission.update();
    // A program that has not reloaded since a rollback may still exit because of the candidate.
    if ((failure.cause == HostCause::Exit || triedCandidate()) && refuseTriedCandidates(failure))
        return true;
    // No acquittal follows, or two applications would bring each other's refused version back without end.
    if (callAll(m_watches, &ApplicationWatch::fallBack, failure))
        return true;
    if (!isLoaded)
        return false;
    for (ApplicationWatch &watch : m_watches)
        watch.acquit(failure);
    m_admission.reconsider();
    return false;
}

void ApplicationSet::confirmLoad()
{
    if (!m_options.reloads())
        return;
    std::ranges::for_each(m_watches, &ApplicationWatch::confirmLoad);
    std::ranges::for_each(m_templates, &TemplateFile::confirmLoad);
}

void ApplicationSet::trustOriginals()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::trustOriginal);
}

bool ApplicationSet::blameReload(const RefusedVersion &failure)
{
    m_admission.update();
    if (std::ranges::any_of(m_watches, &ApplicationWatch::hasSuspect))
        m_admission.reconsider();
    return callAll(m_watches, &ApplicationWatch::refuseUnloadedCandidate, failure)
        || callAll(m_watches, &ApplicationWatch::suspectUnloadedVersion, failure)
        || callAll(m_watches, &ApplicationWatch::withdrawSuspicion)
        || callAll(m_templates, &TemplateFile::withdrawSuspicion)
        || callAll(m_templates, &TemplateFile::holdBack, failure);
}

void ApplicationSet::forgetAcquittals()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::forgetAcquittal);
}

void ApplicationSet::retrySuspects()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::retrySuspect);
    m_admission.reconsider();
    chooseRenderings();
}

bool ApplicationSet::hasReturned() const
{
    return std::ranges::any_of(m_watches, &ApplicationWatch::hasReturned);
}

bool ApplicationSet::holdsRenderings() const
{
    return std::ranges::any_of(m_templates, &TemplateFile::isHeldBack);
}

void ApplicationSet::releaseRenderings()
{
    std::ranges::for_each(m_templates, &TemplateFile::release);
}

bool ApplicationSet::owesReload() const
{
    return std::ranges::any_of(m_files, &DeliveredFile::owesReload);
}

bool ApplicationSet::hasFiles() const
{
    return std::ranges::all_of(m_files, [](const DeliveredFile *file) {
        std::error_code error;
        return file->path().empty() || file->isStream() || std::filesystem::is_regular_file(file->path(), error);
    });
}

bool ApplicationSet::isAvailable() const
{
    const auto isReady = [](const ApplicationWatch &watch) { return watch.isAvailable() || !isDelivered(watch); };
    return m_admission.hasSettled() && std::ranges::all_of(m_watches, isReady)
        && std::ranges::all_of(m_templates, &TemplateFile::isAvailable);
}

bool ApplicationSet::hasChanged() const
{
    const auto isNew = [](const ApplicationWatch &watch) { return isDelivered(watch) && watch.rule().hasChanged(); };
    return std::ranges::any_of(m_watches, isNew) || std::ranges::any_of(m_templates, &TemplateFile::hasChanged);
}

SharedOffer ApplicationSet::triedCandidate() const
{
    const auto watch = std::ranges::find_if(m_watches, &VersionRule::isTrying, &ApplicationWatch::rule);
    return watch != m_watches.end() ? watch->rule().current() : nullptr;
}

bool ApplicationSet::isUnhealthyWithCandidate() const
{
    return triedCandidate() && !std::ranges::all_of(m_watches, &ApplicationWatch::isHealthy);
}

SharedOffer ApplicationSet::versionOnProbation() const
{
    for (const ApplicationWatch &watch : m_watches) {
        if (SharedOffer offer = watch.versionOnProbation())
            return offer;
    }
    return nullptr;
}

std::vector<std::string> ApplicationSet::variables() const
{
    if (!m_options.environmentPrefix)
        return {};
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches) {
        if (isDelivered(watch))
            environment.add(watch.path(), watch.rule().current()->configuration);
    }
    environment.logOmissions(m_options.command);
    return environment.variablesFor(m_options.command);
}

Versions ApplicationSet::versions() const
{
    Versions versions;
    for (const ApplicationWatch &watch : m_watches) {
        if (isDelivered(watch) && !watch.rule().current()->version().empty())
            versions[watch.path()] = watch.rule().current()->version();
    }
    for (const TemplateFile &file : m_templates)
        file.addVersions(versions);
    return versions;
}

Versions ApplicationSet::settledVersions() const
{
    return versionsOf(m_watches, &ApplicationWatch::settledVersion);
}

Refusals ApplicationSet::refusals() const
{
    Refusals refusals;
    for (const ApplicationWatch &watch : m_watches) {
        // A refusal that may still be withdrawn must not cause an automatic revert.
        if (const std::optional<RefusedVersion> refusal = watch.rule().refusal(); refusal && !watch.hasSuspect())
            refusals[watch.path()] = *refusal;
    }
    return refusals;
}

Versions ApplicationSet::lateStates() const
{
    return versionsOf(m_watches, &ApplicationWatch::lateState);
}

Versions ApplicationSet::rolloutsToReport() const
{
    return versionsOf(m_watches, &ApplicationWatch::rolloutToReport);
}

} // namespace nesoi
