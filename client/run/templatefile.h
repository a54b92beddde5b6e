// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "run/filewriter.h"
#include "run/run.h"
#include "run/verifier.h"
#include "template/templatesource.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// Keeps the file of one --template up to date. Functions with the names of those of ApplicationWatch and VersionRule
/// do the same.
class TemplateFile
{
public:
    /// Returns the variables that the program gets, or nothing if they are not known yet.
    using Variables = std::function<std::optional<std::vector<std::string>>()>;

    TemplateFile(EventLoop &loop, TemplateSources &sources, const RunOptions::Rendering &rendering,
                 const RunOptions &options, Variables variables, std::function<void()> changed);

    void start();
    /// Renders the template with the present values of its sources, and has the result verified.
    void update();
    void collectVerification();
    std::optional<Error> apply(bool isStart);

    [[nodiscard]] bool isAvailable() const { return m_chosen.has_value(); }
    [[nodiscard]] bool hasChanged() const { return !m_current || m_chosen->bytes != m_current->bytes; }
    /// Adds to the attribute `using`. If an application is named there, the older version counts.
    void addVersions(Versions &versions) const;
    /// Adds the applications whose present version is not in the file because of a failure.
    void addRefusals(Refusals &refusals) const;

private:
    struct Content {
        std::string bytes;
        Versions versions{}; ///< Of the applications in it
        bool isFromLastRun = false;
    };

    void verify(Content content);
    void processVerification(std::optional<RefusedVersion> refusal);
    void accept(Content content);
    void refuse(RefusedVersion refusal, const std::string &message, Versions versions);
    void useLastFile();

    TemplateSources &m_sources;
    const RunOptions::Rendering &m_rendering;
    const RunOptions &m_options;
    Variables m_variables;
    std::function<void()> m_changed;
    FileWriter m_writer;
    std::optional<Verifier> m_verifier;
    Timer m_updateAgain;

    std::optional<Content> m_inVerification;
    std::optional<std::string> m_refusedBytes; ///< What --verify has refused last
    std::optional<Content> m_chosen;
    std::optional<Content> m_current;
    RefusedVersion m_refusal;
    Versions m_refusedVersions;
    std::string m_message; ///< The last failure that was logged
    bool m_hasLookedForLastFile = false;
};

} // namespace nesoi
