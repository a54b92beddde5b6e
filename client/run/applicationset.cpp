// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/applicationset.h"
#include "base/output.h"
#include "common/text/encoding.h"
#include "run/files/environment.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr const char *failingTemplate = "A template cannot be rendered, or its result fails the verification.";

/// Calls a member function of each element. Returns whether any call has returned true.
bool callAll(auto &elements, auto function, const auto &...arguments)
{
    bool result = false;
    for (auto &element : elements)
        result |= std::invoke(function, element, arguments...);
    return result;
}

Clock::duration longestStopOf(const RunOptions &options)
{
    const Clock::duration stop = options.hasProgram() ? options.stop.timeoutOrDefault() : Clock::duration();
    return toDuration(options.drain) + stop;
}

} // namespace

ApplicationSet::ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options, Controller &controller,
                               std::function<void()> changed)
    : m_options(options)
    , m_controller(controller)
    , m_sources(loop, nodes,
                [this] {
                    std::ranges::for_each(m_templates, &TemplateFile::updateHosts);
                    m_admission.update();
                })
    , m_admission(loop, m_watches, m_templates, options, std::move(changed))
{
    for (const RunOptions::Application &application : options.applications)
        m_watches.emplace_back(
            loop, nodes, application, options, controller, [this] { m_admission.update(); },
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
    std::ranges::for_each(m_watches, &ApplicationWatch::follow);
    // A promotion may not be applied yet, because another change waits for --splay.
    const auto needsReturn = [](const Ledger &ledger) {
        return ledger.written() && ledger.written()->isCandidate() && ledger.differ(*ledger.written(), *ledger.good());
    };
    if (m_controller.isTrying() && std::ranges::none_of(m_watches, needsReturn, &ApplicationWatch::ledger))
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

Controller::Files ApplicationSet::follow()
{
    m_admission.hold(m_controller.isReloading());
    std::ranges::for_each(m_watches, &ApplicationWatch::follow);
    chooseRenderings();
    Controller::Files files = m_admission.hasSettled() ? Controller::Files::Current : Controller::Files::Unavailable;
    for (const TemplateFile &file : m_templates)
        files = std::min(files, file.state());
    if (isMixed() && m_controller.program() != Controller::Program::Waiting) // The write before a start may repair it.
        return Controller::Files::Unavailable;
    return files;
}

void ApplicationSet::chooseRenderings()
{
    const Offers chosen = offersOf(m_watches, &Ledger::wanted);
    const Offers good = offersOf(m_watches, &Ledger::good);
    for (TemplateFile &file : m_templates)
        file.choose(chosen, good);
}

void ApplicationSet::write(const Controller::Plan &plan)
{
    const bool isStart = plan.action == Controller::Action::Prepare;
    const auto isNew = [](const ApplicationWatch &watch) { return watch.isDelivered() && watch.ledger().hasChanged(); };
    if (isStart || std::ranges::any_of(m_watches, isNew) || std::ranges::any_of(m_templates, &TemplateFile::hasChanged))
        m_admission.pause();
    bool isWritten = true;
    for (auto version = plan.versions.begin(); ApplicationWatch & watch : m_watches) {
        isWritten &= !watch.isDelivered() || watch.write(*version, isStart);
        ++version;
    }
    if (!writeTemplates(isStart) || !isWritten || isMixed())
        m_controller.writeFailed(plan, Clock::now());
}

bool ApplicationSet::writeTemplates(bool isStart)
{
    chooseRenderings(); // A candidate whose own file cannot be written is no longer wanted.
    std::map<const TemplateFile *, Error> problems;
    for (TemplateFile &file : m_templates) {
        const bool hasChanged = file.hasChanged();
        if (const std::optional<Error> problem = file.apply(isStart)) {
            log(problem->text);
            problems[&file] = *problem;
        } else if (hasChanged) {
            m_controller.renderingChanged();
        }
    }
    const bool isWritten = problems.empty();
    for (ApplicationWatch &watch : m_watches) {
        const SharedOffer wanted = watch.ledger().wanted();
        const auto hasIt = [&wanted](const TemplateFile &file) { return file.has(wanted); };
        const auto lacksIt = [&wanted](const TemplateFile &file) { return file.lacks(wanted); };
        if (const auto failed = std::ranges::find_if(m_templates, lacksIt); failed != m_templates.end())
            watch.ledger().writeFailed(describeWriteFailure(problems[&*failed]));
        else if (!watch.isDelivered() && std::ranges::any_of(m_templates, hasIt))
            watch.write(wanted, isStart);
    }
    return isWritten;
}

void ApplicationSet::restoreEditedFiles()
{
    prepareReload();
    std::ranges::for_each(m_files, &DeliveredFile::restoreIfEdited);
}

void ApplicationSet::confirmLoad()
{
    std::ranges::for_each(m_files, &DeliveredFile::confirmLoad);
    std::ranges::for_each(m_templates, &TemplateFile::confirmLoad);
}

bool ApplicationSet::blameRenderings(const RefusedVersion &failure)
{
    return callAll(m_templates, &TemplateFile::withdrawSuspicion)
        || callAll(m_templates, &TemplateFile::holdBack, failure);
}

std::vector<std::string> ApplicationSet::variables() const
{
    if (!m_options.environmentPrefix)
        return {};
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches) {
        if (watch.isDelivered())
            environment.add(watch.path(), watch.ledger().written()->configuration);
    }
    environment.logOmissions(m_options.command);
    return environment.variablesFor(m_options.command);
}

Versions ApplicationSet::versions() const
{
    Versions versions = collect(&ApplicationWatch::usedVersion);
    for (const TemplateFile &file : m_templates)
        file.limitVersions(versions);
    return versions;
}

Refusals ApplicationSet::refusals() const
{
    Refusals refusals;
    for (const ApplicationWatch &watch : m_watches) {
        if (const std::optional<RefusedVersion> refusal = watch.ledger().refusal())
            refusals[watch.path()] = *refusal;
    }
    return refusals;
}

HostNotes ApplicationSet::notes() const
{
    using enum InstanceCondition;
    HostNotes notes{.refusals = refusals(),
                    .lateStates = collect(&ApplicationWatch::lateState),
                    .doubt = m_controller.doubtState(),
                    .restartLimit = m_controller.restartLimit(longestStopOf(m_options))};
    if (const HostsTurn *turn = m_controller.hostsTurn())
        notes.awaitsHostsSince = turn->waitsSince();
    std::string edited = "a template";
    for (const ApplicationWatch &watch : m_watches) {
        notes.waitCauses[watch.path()] = watch.waitCause();
        if (const SharedOffer &confirmed = watch.ledger().lastConfirmed())
            notes.lastConfirmed[watch.path()] = confirmed->version();
        if (const std::optional<TurnReport> turn = watch.ledger().turnReport())
            notes.turns[watch.path()] = *turn;
        for (const SharedOffer &fallback : watch.ledger().fallbacks()) {
            if (!fallback->configuration.pins.empty() && !fallback->version().empty())
                notes.fallbacks[watch.path()].push_back(fallback->version());
        }
        if (watch.file().hasKnownEdit())
            edited = abbreviate(watch.path());
        if (watch.file().hasStrayFile())
            notes.conditions[FileEdited] = "An edited file has left " + abbreviate(watch.path())
                + ", but the program may still read it. The instance's log names it.";
    }
    if (std::ranges::any_of(m_files, &DeliveredFile::hasKnownEdit))
        notes.conditions[FileEdited] = "The file of " + edited + " was edited or deleted outside nesoi.";
    if (m_controller.isReloadFailing())
        notes.conditions[ReloadFailing] = "The " + m_options.reloadOption() + " command keeps failing.";
    if (std::ranges::any_of(m_templates, &TemplateFile::isFailing))
        notes.conditions[TemplateFailing] = failingTemplate;
    return notes;
}

std::optional<LastAction> ApplicationSet::nextAction(bool isRestart) const
{
    LedgersByPath ledgers;
    for (const ApplicationWatch &watch : m_watches)
        ledgers.emplace_back(watch.path(), &watch.ledger());
    return client::nextAction(m_controller, ledgers, !m_templates.empty(), isRestart);
}

std::string ApplicationSet::waitReason() const
{
    constexpr std::array<const char *, waitCauseNames.size()> endings{
        "", " does not exist.", " cannot be read with the token of the instance.",
        " has a secret that the instance cannot read or use.", " has a version that the instance has refused."};
    for (const ApplicationWatch &watch : m_watches) {
        if (const WaitCause cause = watch.waitCause(); cause != WaitCause::Pending && !watch.ledger().wanted())
            return "The application " + abbreviate(watch.path()) + endings.at(static_cast<std::size_t>(cause));
    }
    return std::ranges::any_of(m_templates, &TemplateFile::isFailing) ? failingTemplate
                                                                      : "The configuration is being read or verified.";
}

void ApplicationSet::stopAwaitingNodes()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::stopAwaitingNodes);
    std::ranges::for_each(m_templates, &TemplateFile::stopAwaitingNodes);
    m_admission.update();
}

std::vector<MissingInput> ApplicationSet::missingInputs() const
{
    std::vector<MissingInput> missing;
    if (!m_admission.hasSettled()) // Only then are the files of the last run in use.
        return missing;
    for (const ApplicationWatch &watch : m_watches) {
        const auto needsIt = [&watch](const TemplateFile &file) {
            return file.state() == Controller::Files::Unavailable
                && file.rendering().source.applications.contains(watch.application().name);
        };
        const std::optional<MissingInput> input = watch.findMissing();
        if (input && (watch.isDelivered() || std::ranges::any_of(m_templates, needsIt)))
            missing.push_back(*input);
    }
    for (const TemplateFile &file : m_templates) {
        if (const std::optional<MissingInput> input = file.findMissing())
            missing.push_back(*input);
    }
    return missing;
}

Versions ApplicationSet::collect(std::string (ApplicationWatch::*textOf)() const) const
{
    Versions texts;
    for (const ApplicationWatch &watch : m_watches) {
        if (std::string text = (watch.*textOf)(); !text.empty())
            texts[watch.path()] = std::move(text);
    }
    return texts;
}

} // namespace nesoi::client
