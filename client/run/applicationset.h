// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/applicationwatch.h"
#include "run/templatefile.h"

#include <functional>
#include <list>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// All applications and templates of a program. The functions of ApplicationWatch and VersionRule with the same names
/// apply to each of them.
class ApplicationSet
{
public:
    struct Applied {
        bool isWritten = true; ///< False if a file cannot be written. The reason is logged.
        bool hasChanged = false; ///< Whether the program has got something new
    };

    ApplicationSet(EventLoop &loop, Nodes &nodes, const RunOptions &options, const std::function<void()> &changed);

    void start();
    void finish();
    void collectVerifications();
    Applied apply(bool isStart);
    /// Returns false if the program runs no candidate.
    bool refuseTriedCandidates(const RefusedVersion &refusal);

    [[nodiscard]] bool isAvailable() const;
    [[nodiscard]] bool hasChanged() const;
    /// Returns a candidate that the program tries, or null.
    [[nodiscard]] SharedOffer triedCandidate() const;

    /// Returns the environment variables of the current versions.
    [[nodiscard]] std::vector<std::string> variables() const;
    /// Returns the attribute `using` of the host.
    [[nodiscard]] Versions versions() const;
    /// Returns the attribute `refused` of the host.
    [[nodiscard]] Refusals refusals() const;

private:
    [[nodiscard]] std::optional<std::vector<std::string>> variablesWith(const ApplicationWatch *changed,
                                                                        const Offer *offer) const;

    const RunOptions &m_options;
    std::list<ApplicationWatch> m_watches;
    TemplateSources m_sources;
    std::list<TemplateFile> m_templates;
};

} // namespace nesoi
