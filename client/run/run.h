// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "base/regularfile.h"
#include "net/nodes.h"
#include "process/stopoptions.h"
#include "run/host/registration.h"
#include "template/template.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

struct RunOptions {
    struct Application {
        std::string name;
        std::string file; ///< Empty if there is none
        std::vector<std::string> verifyCommand{}; ///< Empty if there is none
        bool verifiesInPlace = false; ///< The command reads the file itself, and not a copy.
        bool isOnlyInTemplates = false; ///< No --app names it.
    };
    struct Rendering {
        Template source;
        Application output; ///< Its name is that of the file without the folder.
    };
    enum class OnChange { Nothing, Signal, Restart };

    std::vector<Application> applications; ///< Including those of the templates
    std::vector<Rendering> renderings;
    Overwrite overwrite = Overwrite::IfIrreplaceable; ///< Always with --in-place
    bool keepsEdits = false; ///< An edited file stays until it gets new content.
    Instance instance;
    std::optional<std::string> environmentPrefix; ///< Set if the program gets environment variables
    OnChange onChange = OnChange::Nothing;
    int signal = 0; ///< For OnChange::Signal
    std::vector<std::string> reloadCommand; ///< Of --reload or --restart; may be empty
    bool reloadInterrupts = false; ///< It is that of --restart.
    double reloadTimeout = 0; ///< In seconds
    double splay = 0; ///< In seconds
    double verifyTimeout = 30; ///< In seconds
    double fallback = 0; ///< In seconds; 0: the program does not fall back.
    double drain = 0; ///< In seconds
    double startTimeout = 0; ///< In seconds; 0 if the option is missing
    std::optional<std::chrono::milliseconds> waitLimit; ///< For the first configuration; nothing: there is no limit.
    StopOptions stop;
    std::optional<HostOptions> host; ///< Set if the program is registered as a host
    bool elects = false; ///< Whether the host takes part in the election of a master
    std::string roleFile; ///< Empty if there is none
    int roleSignal = 0; ///< 0 if there is none
    bool spreads = false; ///< Whether the instance has its own order of the nodes
    std::vector<std::string> command; ///< Empty if something else starts the program

    [[nodiscard]] bool hasProgram() const { return !command.empty(); }
    [[nodiscard]] bool hasHealthCheck() const { return host && !host->check.isEmpty(); }
    [[nodiscard]] bool reloads() const { return !reloadCommand.empty(); }
    /// Returns whether the program can return from any stored version to the one before.
    [[nodiscard]] bool keepsVersions() const { return fallback > 0 || reloads(); }
    [[nodiscard]] std::string reloadOption() const { return reloadInterrupts ? "--restart" : "--reload"; }

    [[nodiscard]] bool isInTemplate(const Application &application) const
    {
        const auto namesIt = [&](const Rendering &one) { return one.source.applications.contains(application.name); };
        return std::ranges::any_of(renderings, namesIt);
    }

    /// Returns whether a change of this application can reach the program while `nesoi run` runs.
    [[nodiscard]] bool triesCandidates(const Application &application) const
    {
        return !application.file.empty() || isInTemplate(application)
            || (environmentPrefix && onChange == OnChange::Restart);
    }

    /// Returns whether any application or template has a verify command.
    [[nodiscard]] bool verifies() const
    {
        const auto hasCommand = [](const Application &output) { return !output.verifyCommand.empty(); };
        return std::ranges::any_of(applications, hasCommand)
            || std::ranges::any_of(renderings, hasCommand, &Rendering::output);
    }
};

inline Clock::duration toDuration(double seconds)
{
    return std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(seconds));
}

/// Does the work of `nesoi run`, and returns its exit code.
int run(Nodes nodes, RunOptions options);

} // namespace nesoi::client
