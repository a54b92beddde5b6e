// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/schemaundo.h"
#include "apply/schemabridge.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/versions.h"
#include "common/review/differencelines.h"
#include "common/review/pinchanges.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <utility>

namespace nesoi::client
{

namespace
{

std::time_t secondsOfEntry(const ConfigValue &entry)
{
    std::tm time{};
    return strptime(entry.at("updated_at").text.c_str(), "%Y-%m-%d %H:%M:%S", &time) != nullptr ? timegm(&time) : 0;
}

/// Returns whether two entries of the history look like the work of one command.
bool areOfOneCommand(const ConfigValue &a, const ConfigValue &b)
{
    return a.at("by").text == b.at("by").text && a.at("reason").text == b.at("reason").text
        && std::abs(secondsOfEntry(a) - secondsOfEntry(b)) <= 60;
}

} // namespace

SchemaUndo::SchemaUndo(Nodes &nodes, std::string application, const HttpResponse &earlier, const SecretPins &pins,
                       const std::string &firstKept)
    : m_nodes(nodes)
    , m_application(std::move(application))
    , m_path(m_application + "/schema")
    , m_checkTarget(withPinParameters(m_application + "/check?part=both", pins))
    , m_document(earlier.body)
{
    const HttpResponse present = matchesPath(m_application, {"/app/*"}) ? get(m_path) : HttpResponse();
    if (present.status != 200)
        return;
    m_present = parseResponse(present.body);
    m_etag = present.etag;
    HttpResponse result = check(m_present);
    if (!hasProblemType(result, "schema-violation"))
        return;
    m_isNeeded = findEarlierSchema(earlier.etag, firstKept);
    if (!m_isNeeded)
        m_refusal = std::move(result);
}

HttpResponse SchemaUndo::check(const ConfigValue &schema)
{
    HttpRequest request = commandRequest(
        "POST", m_checkTarget, R"({"schema":)" + printCompact(schema) + R"(,"application":)" + m_document + '}');
    request.isRepeatable = true;
    return sendAndWait(m_loop, m_nodes, std::move(request));
}

/// Finds the last schema that accepts the version with this ETag. Returns whether each later schema has come with a
/// change of the application, so that it is a part of what the user wants to undo.
bool SchemaUndo::findEarlierSchema(const std::string &since, const std::string &firstKept)
{
    const auto isKept = [&firstKept](const ConfigValue &entry) {
        return !firstKept.empty() && versionName(entry.at("etag").text) >= firstKept;
    };
    std::vector<ConfigValue> undone = parseResponse(get(m_application + "/history?limit=1000").body).children;
    std::erase_if(undone, [&](const ConfigValue &entry) {
        return versionName(entry.at("etag").text) <= versionName(since) || isKept(entry);
    });
    const std::vector<ConfigValue> entries = parseResponse(get(m_path + "/history").body).children;
    bool isTogether = true;
    std::string etag = m_etag;
    ConfigValue schema = m_present;
    for (const ConfigValue &entry : entries) {
        if (versionName(entry.at("etag").text) != versionName(etag))
            continue;
        if (entry.at("event").text == "created") // Only the user decides to do without a schema.
            break;
        const bool hasPartner
            = isSchemaBridge(schema) || std::ranges::any_of(undone, std::bind_front(areOfOneCommand, entry));
        etag = entry.at("replaces").text;
        const std::string version = versionName(etag).value_or("unknown");
        const HttpResponse replaced = get(m_path + "/history/" + version);
        if (replaced.status != 200)
            break;
        schema = parseResponse(replaced.body);
        isTogether = isTogether && !isKept(entry) && (hasPartner || isSchemaBridge(schema));
        if (!isSchemaBridge(schema) && check(schema).status == 200) {
            m_earlier = std::move(schema);
            m_version = version;
            return isTogether;
        }
    }
    return false;
}

std::string SchemaUndo::command() const
{
    return m_version.empty() ? "nesoi delete " + m_path
                             : "nesoi undo " + m_path + ' ' + shownVersionOfTag(m_version).value_or(m_version);
}

std::string SchemaUndo::advice() const
{
    return "The schema has to change first: " + command()
        + (m_version.empty() ? "" : ". If the present configuration violates that one: nesoi delete " + m_path)
        + ". Then repeat this undo. To list the schemas: nesoi history " + m_path;
}

std::vector<std::string> SchemaUndo::describe(bool showsSecrets) const
{
    if (!m_isNeeded)
        return {};
    std::vector<std::string> lines{m_path + " was changed together with the application, and returns, too:"};
    for (const std::string &line : describeSchemaDifferences(m_present, m_earlier, showsSecrets))
        lines.push_back("  " + line);
    return lines;
}

int SchemaUndo::run(const std::function<int()> &change, bool printsJson)
{
    if (!m_isNeeded)
        return change();
    if (const int code = write(bridgeSchemas(m_present, m_earlier)); code != Success)
        return code;
    const int code = change();
    // After an interruption, a rollout continues and needs the bridge.
    const int ofSchema = code > WrongUsage ? code : write(code == Success ? m_earlier : m_present);
    if (ofSchema != Success)
        log(m_path + " now allows both configurations. Once the earlier one is stored, finish with: " + command());
    else if (code == Success && !printsJson)
        printLines({"replaced " + m_path});
    return std::max(code, ofSchema);
}

int SchemaUndo::checkBridge()
{
    if (!m_isNeeded)
        return Success;
    const ConfigValue bridge = bridgeSchemas(m_present, m_earlier);
    return reportCheck(checkWrite(m_nodes, commandRequest("PUT", m_path, printCompact(bridge)), bridge), false);
}

int SchemaUndo::write(const ConfigValue &schema)
{
    HttpRequest request = commandRequest("PUT", withCopies(m_path, m_nodes), printCompact(schema));
    const WriteOutcome response
        = WriteSender(m_loop, m_nodes).replace(std::move(request), m_etag, hasValuesOf(m_path, schema));
    m_etag = response.etag;
    if (response.status / 100 == 2)
        return Success;
    log(m_path + ':');
    return logRefusal(response, response.isUnknown ? "" : "See: nesoi history " + m_path);
}

} // namespace nesoi::client
