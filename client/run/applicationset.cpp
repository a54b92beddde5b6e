// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/applicationset.h"
#include "base/output.h"
#include "run/environment.h"

#include <algorithm>

namespace nesoi
{

ApplicationSet::ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options,
                               const std::function<void()> &changed)
    : m_options(options)
    , m_sources(loop, nodes, options.instance, [this] { std::ranges::for_each(m_templates, &TemplateFile::update); })
{
    const auto variables
        = [this](const ApplicationWatch &watch, const Offer &offer) { return variablesWith(&watch, &offer); };
    for (const RunOptions::Application &application : options.applications)
        m_watches.emplace_back(loop, nodes, application, options, variables, changed);
    const auto expectedVariables = [this] { return variablesWith(nullptr, nullptr); };
    for (const RunOptions::Rendering &rendering : options.renderings)
        m_templates.emplace_back(loop, m_sources, rendering, options, expectedVariables, changed);
}

void ApplicationSet::start()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::start);
    std::ranges::for_each(m_templates, &TemplateFile::start);
}

void ApplicationSet::finish()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::finish);
}

void ApplicationSet::collectVerifications()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::collectVerification);
    std::ranges::for_each(m_templates, &TemplateFile::collectVerification);
}

ApplicationSet::Applied ApplicationSet::apply(bool isStart)
{
    Applied applied;
    for (ApplicationWatch &watch : m_watches) {
        const SharedOffer before = watch.rule().current();
        if (const std::optional<Error> problem = watch.apply(isStart)) {
            log(problem->text);
            applied.isWritten = false;
        } else {
            applied.hasChanged |= !before || watch.rule().differ(*before, *watch.rule().current());
        }
    }
    for (TemplateFile &file : m_templates) {
        const bool hasChanged = file.hasChanged();
        if (const std::optional<Error> problem = file.apply(isStart)) {
            log(problem->text);
            applied.isWritten = false;
        } else {
            applied.hasChanged |= hasChanged;
        }
    }
    return applied;
}

bool ApplicationSet::refuseTriedCandidates(const RefusedVersion &refusal)
{
    bool hasRefused = false;
    for (ApplicationWatch &watch : m_watches)
        hasRefused |= watch.refuseTriedCandidate(refusal);
    return hasRefused;
}

bool ApplicationSet::isAvailable() const
{
    return std::ranges::all_of(m_watches, &ApplicationWatch::isAvailable)
        && std::ranges::all_of(m_templates, &TemplateFile::isAvailable);
}

bool ApplicationSet::hasChanged() const
{
    return std::ranges::any_of(m_watches, &VersionRule::hasChanged, &ApplicationWatch::rule)
        || std::ranges::any_of(m_templates, &TemplateFile::hasChanged);
}

SharedOffer ApplicationSet::triedCandidate() const
{
    const auto watch = std::ranges::find_if(m_watches, &VersionRule::isTrying, &ApplicationWatch::rule);
    return watch != m_watches.end() ? watch->rule().current() : nullptr;
}

std::vector<std::string> ApplicationSet::variables() const
{
    if (!m_options.environmentPrefix)
        return {};
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches)
        environment.add(watch.path(), watch.rule().current()->configuration);
    return environment.variablesFor(m_options.command);
}

/// changed: gets this offer in place of the one that it expects; may be null.
std::optional<std::vector<std::string>> ApplicationSet::variablesWith(const ApplicationWatch *changed,
                                                                      const Offer *offer) const
{
    if (!m_options.environmentPrefix)
        return std::vector<std::string>();
    if (std::ranges::any_of(m_watches, [](const ApplicationWatch &watch) { return !watch.rule().expected(); }))
        return std::nullopt;
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches)
        environment.add(watch.path(), (&watch == changed ? *offer : *watch.rule().expected()).configuration);
    return environment.variablesFor(m_options.command);
}

Versions ApplicationSet::versions() const
{
    Versions versions;
    for (const ApplicationWatch &watch : m_watches) {
        if (!watch.rule().current()->version().empty())
            versions[watch.path()] = watch.rule().current()->version();
    }
    for (const TemplateFile &file : m_templates)
        file.addVersions(versions);
    return versions;
}

Refusals ApplicationSet::refusals() const
{
    Refusals refusals;
    for (const ApplicationWatch &watch : m_watches) {
        if (const std::optional<RefusedVersion> refusal = watch.rule().refusal())
            refusals[watch.path()] = *refusal;
    }
    for (const TemplateFile &file : m_templates)
        file.addRefusals(refusals);
    return refusals;
}

} // namespace nesoi
