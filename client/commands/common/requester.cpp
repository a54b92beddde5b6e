// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/requester.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "commands/common/clusterpaths.h"
#include "common/text/encoding.h"
#include "net/copies.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <cstdio>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns the offset of the UTF-8 character that contains this byte.
std::size_t characterBegin(std::string_view text, std::size_t offset)
{
    for (int step = 0; step < 3 && offset > 0 && isUtf8Continuation(text[offset]); ++step)
        --offset;
    return offset;
}

} // namespace

std::optional<std::string> Requester::send(HttpRequest request, bool accepts404)
{
    const std::string method = request.method;
    const std::string path = request.url;
    WriteOutcome response = method == "GET" ? WriteOutcome{sendAndWait(m_loop, m_common.nodes, std::move(request))}
                                            : WriteSender(m_loop, m_common.nodes).send(std::move(request));
    m_status = response.status;
    m_etag = response.etag;
    m_exitCode = response.status == 0 ? NoNode : Failure;
    if (std::ferror(stdout) != 0) // CommandLine::run() reports this.
        return std::nullopt;
    logWarnings(response.warnings);
    if (accepts404 && response.status == 404 && !response.isUnknown) {
        m_exitCode = Success;
        return std::move(response.body);
    }
    if (response.status / 100 == 2) {
        m_exitCode = method == "GET" || confirmCopies(response, m_common.nodes) ? Success : Failure;
        return std::move(response.body);
    }
    if (m_common.printsJson && response.status != 0)
        printBody(response.body);
    if (response.isFinal)
        logRefusal(response, "Do not use the output; repeat the command.");
    else
        logRefusal(response, response.isUnknown ? "" : adviceForPath(m_common.nodes, path, response));
    return std::nullopt;
}

std::optional<ConfigValue> Requester::readDocument(const std::string &path, bool accepts404)
{
    return parse(send(comparisonRequest(path), accepts404));
}

std::optional<ConfigValue> Requester::readJson(const std::string &path, bool accepts404)
{
    return parse(send(commandRequest("GET", path), accepts404));
}

/// text: the result of send().
std::optional<ConfigValue> Requester::parse(const std::optional<std::string> &text)
{
    if (!text)
        return std::nullopt;
    if (m_status == 404)
        return ConfigValue();
    if (ConfigValue document = parseResponse(*text); document.type != ConfigValue::Type::Null)
        return document;
    m_exitCode = ExitCode(logUnexpectedResponse("is not JSON"));
    return std::nullopt;
}

std::optional<std::string> Requester::write(const std::string &method, const std::string &path, std::string body)
{
    return send(commandRequest(method, withCopies(path, m_common.nodes), std::move(body)));
}

int Requester::printResponse(const std::string &path, std::size_t maxHeld, bool indents)
{
    constexpr std::string_view objectEnd = "\n}\n";
    bool hasPrinted = false;
    bool isIndentedObject = false;
    HttpRequest request = commandRequest("GET", path);
    request.consume = [&](HttpResponse &response) {
        if (response.contentType.starts_with("text/event-stream")) {
            response.error = "An event stream has no end; use nesoi watch";
            return false;
        }
        std::string &body = response.body;
        if (body.size() <= (hasPrinted ? heldBytes : maxHeld))
            return true;
        isIndentedObject |= !hasPrinted && body.starts_with("{\n  \"");
        hasPrinted = response.isFinal = true;
        const std::size_t end = characterBegin(body, body.size() - objectEnd.size());
        printBody(std::string_view(body).substr(0, end));
        body.erase(0, end);
        return std::ferror(stdout) == 0;
    };
    const std::optional<std::string> rest = send(std::move(request));
    if (!rest)
        return m_exitCode;
    // A proxy that speaks HTTP/1.0 with the node cannot tell a broken connection from the end of the response.
    isIndentedObject |= !hasPrinted && rest->starts_with("{\n  \"");
    if (isIndentedObject && !isConfigPath(path) && !rest->ends_with(objectEnd))
        return logError("The response was interrupted. Do not use the output; repeat the command.", NoNode);
    if (m_common.printsJson && matchesPath(path, {"/app/*/config"}) && !parseStrictJson(*rest))
        log("--json does not convert a file. For its values as JSON, use: nesoi get " + resourceOfPath(path) + " .");
    const ConfigValue json = indents && !hasPrinted ? parseResponse(*rest) : ConfigValue();
    printBody(json.type == ConfigValue::Type::Object ? printIndented(json) : *rest);
    return Success;
}

} // namespace nesoi::client
