// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/refusal.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "net/nodes.h"

#include <string>
#include <vector>

namespace nesoi::client
{

int logRefusal(const HttpResponse &response, std::string_view advice)
{
    const std::string cause = problemOf(response);
    log(cause + (advice.empty() ? "" : " ") + std::string(advice));
    const std::vector<ApiProblem::Finding> errors = ApiProblem::parse(response.body).errors;
    for (const auto &[pointer, patch, detail] : errors) {
        if (errors.size() == 1 && cause.contains((pointer + ' ').append(detail)) && patch.empty())
            break; // The first line has said all.
        log("  " + (pointer.empty() ? "the whole text" : pointer.substr(0, 1000))
            + (patch.empty() ? "" : " (for " + patch.substr(0, 200) + ')') + ": " + detail.substr(0, 1000));
    }
    return response.status == 0 ? NoNode : Failure;
}

int reportRefusal(const HttpResponse &response, bool printsJson, std::string_view advice)
{
    if (printsJson)
        printBody(response.body);
    if (response.status != 405 && !isUnknownRoute(response))
        return logRefusal(response, advice);
    // Compat(0.1.0): These nodes lack the routes and methods of later commands.
    return logError("The node is too old for this command, and nothing has changed. Upgrade nesoid.");
}

int logUnexpectedResponse(const std::string &fault)
{
    return logError("The response " + fault + ". Check --node, and any proxy in front of the node.");
}

bool needsRollout(const HttpResponse &response)
{
    return hasProblemType(response, "needs-rollout");
}

std::string rolloutAdvice(const HttpResponse &response)
{
    return needsRollout(response) ? "To roll out this change, repeat the command with --rollout." : "";
}

} // namespace nesoi::client
