// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "applicationset.h"
#include "environment.h"
#include "output.h"

#include <algorithm>

namespace nesoi
{

ApplicationSet::ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options,
                               const std::function<void()> &changed)
    : m_options(options)
{
    const auto variables
        = [this](const ApplicationWatch &watch, const Offer &offer) { return variablesWith(watch, offer); };
    for (const RunOptions::Application &application : options.applications)
        m_watches.emplace_back(loop, nodes, application, options, variables, changed);
}

void ApplicationSet::start()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::start);
}

void ApplicationSet::finish()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::finish);
}

void ApplicationSet::collectVerifications()
{
    std::ranges::for_each(m_watches, &ApplicationWatch::collectVerification);
}

ApplicationSet::Applied ApplicationSet::apply(bool isStart)
{
    Applied applied;
    for (ApplicationWatch &watch : m_watches) {
        const SharedOffer before = watch.current();
        if (const std::optional<Problem> problem = watch.apply(isStart)) {
            log(problem->text);
            applied.isWritten = false;
        } else {
            applied.hasChanged |= !before || watch.differ(*before, *watch.current());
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
    return std::ranges::all_of(m_watches, &ApplicationWatch::isAvailable);
}

bool ApplicationSet::hasChanged() const
{
    return std::ranges::any_of(m_watches, &ApplicationWatch::hasChanged);
}

SharedOffer ApplicationSet::triedCandidate() const
{
    const auto watch = std::ranges::find_if(m_watches, &ApplicationWatch::isTrying);
    return watch != m_watches.end() ? watch->current() : nullptr;
}

std::vector<std::string> ApplicationSet::variables() const
{
    if (!m_options.environmentPrefix)
        return {};
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches)
        environment.add(watch.path(), watch.current()->configuration);
    return environment.variablesFor(m_options.command);
}

std::optional<std::vector<std::string>> ApplicationSet::variablesWith(const ApplicationWatch &changed,
                                                                      const Offer &offer) const
{
    if (!m_options.environmentPrefix)
        return std::vector<std::string>();
    if (std::ranges::any_of(m_watches, [](const ApplicationWatch &watch) { return !watch.expected(); }))
        return std::nullopt;
    Environment environment(*m_options.environmentPrefix);
    for (const ApplicationWatch &watch : m_watches)
        environment.add(watch.path(), (&watch == &changed ? offer : *watch.expected()).configuration);
    return environment.variablesFor(m_options.command);
}

Json ApplicationSet::versions() const
{
    Json versions = Json::object();
    for (const ApplicationWatch &watch : m_watches) {
        if (!watch.current()->version().empty())
            versions[watch.path()] = watch.current()->version();
    }
    return versions;
}

Json ApplicationSet::refusals() const
{
    Json refusals = Json::object();
    for (const ApplicationWatch &watch : m_watches) {
        if (const std::optional<RefusedVersion> refusal = watch.refusal())
            refusals[watch.path()]
                = {{"version", refusal->version}, {"cause", refusal->cause}, {"detail", refusal->detail}};
    }
    return refusals;
}

} // namespace nesoi
