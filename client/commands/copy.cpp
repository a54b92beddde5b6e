// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/files/formats/configfile.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/outcome.h"
#include "net/refusal.h"

#include <memory>
#include <utility>

namespace nesoi::client
{

namespace
{

struct CopyOptions {
    std::string source;
    std::string target;
    bool isDryRun = false;
};

std::optional<Error> checkCopy(CopyOptions &options)
{
    for (std::string *path : {&options.source, &options.target}) {
        if (std::optional<Error> problem = normalizeResourcePath("copy", *path))
            return problem;
        if (!namesApplication(*path))
            return wrongValue(
                "copy needs two applications such as /app/shop, with names of letters, digits and \"._-\"", *path);
    }
    return std::nullopt;
}

/// Copies an application and its schema. Functions that return an int return an exit code.
///
/// The schema is written first, so that the copy is never without its checks and its marks for secrets.
class ApplicationCopier
{
public:
    ApplicationCopier(CommonOptions &common, const CopyOptions &options)
        : m_common(common)
        , m_options(options)
        , m_requester(common)
        , m_schemaPath(options.target + "/schema")
    {
    }

    int run();

private:
    int planApplication();
    int planSchema();
    int write();
    [[nodiscard]] HttpRequest creation(const std::string &path) const;
    WriteOutcome create(const std::string &path);
    void removeSchema(const std::string &etag);
    void printResult() const;

    CommonOptions &m_common;
    const CopyOptions &m_options;
    Requester m_requester;
    std::string m_schemaPath; ///< Of the copy
    JsonMembers m_documents; ///< All that is to be created, by path
};

int ApplicationCopier::run()
{
    for (const auto step : {&ApplicationCopier::planApplication, &ApplicationCopier::planSchema}) {
        if (const int code = (this->*step)(); code != Success)
            return code;
    }
    if (m_common.nodes.reason.empty())
        m_common.nodes.reason = "Copy of " + m_options.source;
    if (const HttpResponse response = checkWrites(m_common.nodes, m_documents); response.status != 200) {
        // The refusal of that import may ask for more than the copy needs.
        const HttpResponse own
            = isRefusedAccess(response) ? checkWrite(m_common.nodes, creation(m_options.target)) : response;
        return reportRefusal(isRefusedAccess(own) ? own : response, m_common.printsJson, "Nothing was copied.");
    }
    if (!m_options.isDryRun)
        return write();
    for (const auto &[path, document] : m_documents) { // An administrator's import has wider limits than these writes.
        if (const HttpResponse response = checkWrite(m_common.nodes, creation(path), document);
            response.status / 100 != 2)
            return reportRefusal(response, m_common.printsJson);
    }
    printResult();
    return Success;
}

int ApplicationCopier::planApplication()
{
    std::optional<ConfigValue> document = m_requester.readDocument(m_options.source);
    const auto present = document ? m_requester.readDocument(m_options.target, true) : std::nullopt;
    if (!document || !present)
        return m_requester.exitCode();
    if (present->type != ConfigValue::Type::Null)
        return logError(m_options.target + " exists already, and copy overwrites nothing. To compare them: nesoi diff "
                        + m_options.target + ' ' + m_options.source);
    if (ignoresPatches(*document)) { // Compat(0.3.0): A write would make them apply.
        log("Warning: the field `for` has no effect in " + m_options.source + ", so it is not copied.");
        document->remove("for");
    }
    document->remove("updated_at");
    document->set("name", ConfigValue::string(nameInPath(m_options.target)));
    m_documents[m_options.target] = *std::move(document);
    return Success;
}

/// The target may have the same schema already, for example after a copy that was interrupted.
int ApplicationCopier::planSchema()
{
    const std::optional<ConfigValue> schema = m_requester.readDocument(m_options.source + "/schema", true);
    if (!schema || schema->type == ConfigValue::Type::Null)
        return m_requester.exitCode();
    const std::optional<ConfigValue> present = m_requester.readDocument(m_schemaPath, true);
    if (!present)
        return m_requester.exitCode();
    if (present->type == ConfigValue::Type::Null)
        m_documents[m_schemaPath] = *schema;
    else if (!haveSameValues(*present, *schema))
        return logError(m_schemaPath
                        + " has another schema, and copy overwrites nothing. Delete it, or choose another name.");
    return Success;
}

int ApplicationCopier::write()
{
    std::string schemaTag;
    if (m_documents.contains(m_schemaPath)) {
        const WriteOutcome response = create(m_schemaPath);
        if (response.status != 201)
            return reportRefusal(response, m_common.printsJson, "The application was not copied.");
        schemaTag = response.etag;
    }
    AffectedInstances affected(m_common.nodes, {m_options.target});
    const WriteOutcome response = create(m_options.target);
    if (response.status == 201) {
        printResult();
        affected.logTurns(m_options.target, response.etag);
        logWarnings(response.warnings);
        return confirmCopies(response, m_common.nodes) ? Success : Failure;
    }
    const bool isUnsafe = hasProblemType(response, "too-few-copies");
    const int code = reportRefusal(response, m_common.printsJson,
                                   isUnsafe ? "To see whether the copy exists: nesoi history " + m_options.target : "");
    if (!isUnsafe && !response.isUnknown && !schemaTag.empty())
        removeSchema(schemaTag);
    return code;
}

HttpRequest ApplicationCopier::creation(const std::string &path) const
{
    const ConfigValue &document = m_documents.at(path);
    const SecretPins pins = path == m_options.target ? pinsOfReferences(document) : SecretPins();
    return commandRequest("PUT", withPinParameters(path, pins), printCompact(document));
}

WriteOutcome ApplicationCopier::create(const std::string &path)
{
    HttpRequest request = creation(path);
    request.url = withCopies(request.url, m_common.nodes);
    return WriteSender(m_requester.loop(), m_common.nodes)
        .replace(std::move(request), {}, hasValuesOf(path, m_documents[path]));
}

/// Keeps the schema if the application exists by now, because a copy by another client may rely on it.
void ApplicationCopier::removeSchema(const std::string &etag)
{
    WriteSender sender(m_requester.loop(), m_common.nodes);
    if (sendAndWait(m_common.nodes, comparisonRequest(m_options.target)).status != 404
        || sender.replace(commandRequest("DELETE", m_schemaPath), etag, nullptr).status != 204)
        log("The schema was copied, and is still there. To remove it: nesoi delete " + m_schemaPath);
}

void ApplicationCopier::printResult() const
{
    JsonMembers outcomes; // As in the response to an import
    std::vector<std::string> lines;
    for (const auto &[path, document] : m_documents) {
        outcomes[path] = jsonString("created");
        lines.push_back((m_options.isDryRun ? "create " : "created ") + path);
    }
    if (m_common.printsJson)
        printBody(printIndented(jsonObject(outcomes)));
    else
        printLines(lines);
    if (m_options.isDryRun && !m_common.printsJson)
        printEndOfDryRun();

    std::vector<std::string> secrets;
    for (const auto &[name, version] : secretPinsOf(m_documents.at(m_options.target)))
        secrets.push_back(name);
    if (!secrets.empty())
        log("Note: the copy refers to the same secrets as " + m_options.source + ": " + listOf(secrets) + '.');
}

} // namespace

Command makeCopyCommand(CommonOptions &common)
{
    const auto options = std::make_shared<CopyOptions>();
    const Completion applications{Completion::Kind::Paths, {"/app/*"}};
    Command command;
    command.name = "copy";
    command.synonyms = {"clone", "cp", "duplicate"};
    command.summary = "Copies an application with its patches and its schema";
    command.options = {
        {"SOURCE", &options->source, "Such as /app/shop", applications},
        {"TARGET", &options->target, "An application that does not exist yet", applications},
        dryRunOption(options->isDryRun),
        reasonOption(common),
        emergencyOption(common),
        copiesOption(common),
    };
    command.examples = {{"Start a new application from an existing one", "nesoi copy /app/shop /app/staging-shop"}};
    command.check = [options] { return checkCopy(*options); };
    command.run = [options, &common] { return ApplicationCopier(common, *options).run(); };
    return command;
}

} // namespace nesoi::client
