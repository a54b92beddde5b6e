// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/copies.h"
#include "base/apipath.h"
#include "base/exitcode.h"
#include "base/output.h"

#include <charconv>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns 0 if the text is no positive number.
unsigned parseCopies(std::string_view text)
{
    unsigned number = 0;
    const char *end = text.data() + text.size();
    return std::from_chars(text.data(), end, number).ptr == end ? number : 0;
}

} // namespace

bool isCopiesValue(std::string_view text)
{
    return text == "majority" || parseCopies(text) > 0;
}

std::string withCopies(const std::string &path, const Nodes &nodes)
{
    return nodes.copies.empty() ? path : withParameter(path, "copies=" + nodes.copies);
}

bool confirmCopies(const HttpResponse &response, const Nodes &nodes)
{
    const unsigned wanted = parseCopies(nodes.copies); // Only the node knows the size of a majority.
    const unsigned confirmed = parseCopies(response.copies);
    if (nodes.copies.empty() || wanted == 1 || (confirmed > 0 && confirmed >= wanted))
        return true;
    // Compat(0.1.0): "Upgrade nesoid" is for these nodes, which ignore ?copies.
    log("The change is stored, but the response does not confirm --copies " + nodes.copies + ". "
        + (response.isRepeated ? "The response of the node that has stored it was lost."
                               : "Upgrade nesoid, and check that proxies pass on the Nesoi-Copies header."));
    return false;
}

HttpResponse requestCopies(Nodes nodes, std::size_t node)
{
    nodes = nodes.only(node);
    // After an import, even an empty one, a node waits until enough other nodes have all of its data.
    HttpRequest request = commandRequest("POST", withCopies("/import", nodes), R"({"nesoi_export":1,"resources":{}})");
    request.needsCurrentData = true;
    return sendAndWait(nodes, std::move(request));
}

int confirmUnchangedCopies(const Nodes &nodes, std::size_t node)
{
    if (nodes.copies.empty() || parseCopies(nodes.copies) == 1)
        return Success;
    const HttpResponse response = requestCopies(nodes, node);
    if (response.status == 200)
        return confirmCopies(response, nodes) ? Success : Failure;
    const std::string problem
        = "--copies " + nodes.copies + " is not confirmed for what is unchanged. " + problemOf(response);
    // A client that may only read cannot ask for copies. But neither has it left a write with too few of them.
    if (isRefusedAccess(response)) {
        log("Warning: " + problem);
        return Success;
    }
    return logError(problem, response.status == 0 ? NoNode : Failure);
}

} // namespace nesoi::client
