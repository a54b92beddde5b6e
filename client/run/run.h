// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "net/nodes.h"
#include "run/registration.h"
#include "template/template.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

struct RunOptions {
    struct Application {
        std::string name;
        std::string file; ///< Empty if there is none
        std::vector<std::string> verifyCommand{}; ///< Empty if there is none
    };
    struct Rendering {
        Template source;
        Application output; ///< Its name is that of the file without the folder.
    };
    enum class OnChange { Nothing, Signal, Restart };

    std::vector<Application> applications;
    std::vector<Rendering> renderings;
    Instance instance;
    std::optional<std::string> environmentPrefix; ///< Set if the program gets environment variables
    OnChange onChange = OnChange::Nothing;
    int signal = 0; ///< For OnChange::Signal
    double splay = 0; ///< In seconds
    double verifyTimeout = 30; ///< In seconds
    double drain = 0; ///< In seconds
    std::optional<HostOptions> host; ///< Set if the program is registered as a host
    bool elects = false; ///< Whether the host takes part in the election of a master
    std::string roleFile; ///< Empty if there is none
    int roleSignal = 0; ///< 0 if there is none
    std::vector<std::string> command;

    /// Returns whether a change of this application can reach the program while `nesoi run` runs.
    [[nodiscard]] bool deliversChanges(const Application &application) const
    {
        return !application.file.empty() || (environmentPrefix && onChange == OnChange::Restart);
    }

    /// Returns whether the program can take part in a rollout of this application. A template gets no candidates.
    [[nodiscard]] bool triesCandidates(const Application &application) const
    {
        const auto namesIt = [&](const Rendering &one) { return one.source.applications.contains(application.name); };
        return deliversChanges(application) && std::ranges::none_of(renderings, namesIt);
    }
};

/// Runs a program with its configuration and registers it as a host. Returns its exit code.
int run(Nodes nodes, RunOptions options);

} // namespace nesoi
