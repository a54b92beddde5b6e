// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/plan.h"
#include "apply/folderwarnings.h"
#include "apply/schemabridge.h"
#include "base/apipath.h"
#include "base/configuration.h"
#include "base/newfile.h"
#include "base/output.h"
#include "base/parsedfile.h"
#include "base/progress.h"
#include "common/api/warnings/filewarnings.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/writtenvalues.h"
#include "common/review/differencelines.h"
#include "common/review/pinchanges.h"
#include "common/text/names.h"
#include "net/instancelist.h"
#include "net/refusal.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

/// An application or a schema as a node has it.
struct StoredResource {
    std::string path;
    std::string etag{};
    ConfigValue value{}; ///< Null if it does not exist

    [[nodiscard]] bool exists() const { return value.type != ConfigValue::Type::Null; }
};

/// All that is known about one name.
struct ComparedApplication {
    std::string name;
    FolderApplication files;
    StoredResource stored;
    StoredResource storedSchema;
    ConfigValue document{}; ///< The application with its new file and pins; null if it has no file in the folder
    SecretPins pins{}; ///< Those that change
    ConfigValue schema{}; ///< The schema that it gets or keeps; null for none

    [[nodiscard]] bool hasPatchesOf(const ConfigValue &other) const
    {
        return changedPatches(patchesOf(other), patchesOf(document)).empty();
    }
};

bool hasSameFile(const ConfigValue &document, const FolderFile &file)
{
    const std::optional<EffectiveFile> stored = effectiveFile(document);
    // Compat(0.1.0): These nodes can store a `config` that disagrees with the file.
    return stored && stored->source != EffectiveFile::Source::Mismatch && stored->file.format == file.format
        && stored->file.bytes() == file.bytes;
}

PlannedChange changeOf(const StoredResource &stored, const FolderFile &file)
{
    using enum PlannedChange::Action;
    return {.action = !file.exists() ? Delete
                : stored.exists()    ? Replace
                                     : Create,
            .path = stored.path,
            .etag = stored.etag,
            .file = file.path};
}

/// Returns the prefixes of other environments that begin like that of the folder, such as "prod-eu-" beside "prod-".
/// They show in names that have no file, but end with the name of one. names: all that --prune covers.
std::set<std::string> findOtherEnvironments(const Folder &folder, const std::set<std::string> &names)
{
    const auto isSeparator = [](char c) { return c == '-' || c == '.' || c == '_'; };
    const bool needsSeparator = folder.prefix.empty() || isSeparator(folder.prefix.back());
    std::set<std::string> prefixes;
    for (const std::string &name : names) {
        if (!folder.isEnvironment || folder.applications.contains(name))
            continue;
        for (std::size_t size = folder.prefix.size() + 1; size < name.size(); ++size) {
            if ((!needsSeparator || isSeparator(name[size - 1]))
                && folder.applications.contains(folder.prefix + name.substr(size)))
                prefixes.insert(name.substr(0, size));
        }
    }
    return prefixes;
}

class Planner
{
public:
    Planner(Nodes &nodes, const Folder &folder, const PlanOptions &options)
        : m_nodes(nodes)
        , m_folder(folder)
        , m_options(options)
    {
    }

    Plan run() &&
    {
        std::set<std::string> names = m_options.prunedPrefix ? listPrunedNames() : std::set<std::string>();
        spareOtherEnvironments(names);
        for (const auto &[name, files] : m_folder.applications)
            names.insert(name);
        std::size_t done = 0;
        for (auto name = names.begin(); name != names.end() && !m_isHopeless; ++name) {
            m_progress.show("checking " + std::to_string(++done) + " of " + std::to_string(names.size()));
            compare(*name);
        }
        std::ranges::move(m_deletions, std::back_inserter(m_plan.changes));
        return std::move(m_plan);
    }

private:
    /// Returns the names below the prefix that have an application or a schema.
    std::set<std::string> listPrunedNames()
    {
        const std::string &prefix = *m_options.prunedPrefix;
        std::set<std::string> names;
        // Only an export lists the schemas that have no application. But it needs the right to read all applications.
        HttpResponse response = send(comparisonRequest("/export?path=/app"));
        ConfigValue list = parseResponse(response.body);
        if (response.status == 200 && list.find("resources")) {
            for (const ConfigValue &resource : list.at("resources").children) {
                if (matchesPath(resource.key, {"/app/*", "/app/*/schema"}))
                    names.insert(nameInPath(resource.key));
            }
        } else {
            response = send(comparisonRequest("/app?prefix=" + prefix));
            list = parseResponse(response.body);
            if (response.status != 200 || list.type != ConfigValue::Type::Object) {
                fail("--prune", response);
                return {};
            }
            log("/app cannot be exported, so --prune will miss schemas that have no application, and resources that "
                "you have no permission to read.");
            for (const ConfigValue &application : list.children)
                names.insert(application.key);
        }
        std::erase_if(names, [&](const std::string &name) { return !name.starts_with(prefix) || !isName(name); });
        return names;
    }

    void spareOtherEnvironments(std::set<std::string> &names)
    {
        for (const std::string &prefix : findOtherEnvironments(m_folder, names)) {
            std::vector<std::string> spared;
            for (auto name = names.lower_bound(prefix); name != names.end() && name->starts_with(prefix);) {
                if (!m_folder.applications.contains(*name))
                    spared.push_back("/app/" + *name);
                name = names.erase(name);
            }
            if (!spared.empty())
                log("--prune leaves " + listOf(spared) + " alone, because " + prefix
                    + " looks like the prefix of another environment. If it is none, use nesoi delete.");
        }
    }

    void compare(const std::string &name)
    {
        static const FolderApplication none;
        const auto found = m_folder.applications.find(name);
        const FolderApplication &files = found != m_folder.applications.end() ? found->second : none;
        if (files.config.exists() && !files.config.isValid()) {
            if (files.schema.isValid()) // It may have errors of its own.
                acceptUnlessInvalid(files.schema.path, checkSchema(name, files.schema.document.at("config")));
            return;
        }
        if (files.schema.exists() && !files.schema.isValid())
            return;
        ComparedApplication application{name, files, {"/app/" + name}, {"/app/" + name + "/schema"}};
        if (!fetch(application.stored) || !fetch(application.storedSchema)
            || !checkKind(files.config, application.stored))
            return;
        keepPresentFormat(application.files.config, application.stored.value);
        plan(application);
    }

    /// Returns false if a file would replace a folder, or the reverse.
    bool checkKind(const FolderFile &file, const StoredResource &stored)
    {
        const bool wasFolder = isFolder(stored.value);
        if (!file.exists() || !stored.exists() || wasFolder == (file.format == ConfigFormat::Folder))
            return true;
        fail(file.path + " cannot replace " + stored.path + ", which is " + (wasFolder ? "a folder" : "a single file")
             + ". Give it another name and move the instances to that application, or first run: nesoi delete "
             + stored.path);
        return false;
    }

    /// A file such as db.conf gets the application's format if it is valid in it.
    void keepPresentFormat(FolderFile &file, const ConfigValue &stored)
    {
        if (!file.exists() || file.format == ConfigFormat::Folder || !hasUnknownExtension(file.path))
            return;
        const NewFileFormat chosen = formatOfNewFile(file.path, file.bytes, stored);
        file.format = chosen.format;
        file.document = *withConfigFile({}, file.bytes, file.format);
        if (!chosen.warning.empty())
            warn(file.path
                 + " has no keys in the application's present format, so `config` becomes a plain text. To see the "
                   "error, give the file the extension of that format.");
    }

    void plan(ComparedApplication &application)
    {
        const FolderFile &config = application.files.config;
        const FolderFile &schema = application.files.schema;
        const bool deletes = isPruned(application.name, application.stored, config, "");
        if (!deletes && application.stored.exists()
            && application.name.starts_with(m_options.prunedPrefix.value_or("")))
            ++m_plan.sparedApplications;
        if (schema.exists())
            application.schema = schema.document.at("config");
        else if (!isPruned(application.name, application.storedSchema, schema, ".schema"))
            application.schema = application.storedSchema.value;
        // A file with null, or an empty one, must not pass as a missing schema.
        const bool changesSchema = printCompact(application.schema) != printCompact(application.storedSchema.value);
        if (schema.exists() && application.schema.type == ConfigValue::Type::Null)
            return fail(schema.path + ": A schema must be an object, true or false.");
        const FolderWarnings warnings = findFolderWarnings(application.files, application.schema);
        m_knownWarnings = warnings.ofMergedFile;
        for (const Finding &line : warnings.lines)
            warn(line.message);
        for (const Finding &line : warnings.doubts)
            warn(line.message, true);
        if (config.exists() && !makeDocument(application))
            return;
        const bool changesConfig = config.exists()
            && (!hasSameFile(application.stored.value, config) || !application.pins.empty()
                || !application.hasPatchesOf(application.stored.value)
                || m_options.retried.contains(application.stored.path));
        if (config.exists())
            m_plan.patches.push_back(PatchLabels::of(application.stored.path, application.document, application.files));
        m_plan.unchangedFiles
            += (config.exists() && !changesConfig ? 1U : 0U) + (schema.exists() && !changesSchema ? 1U : 0U);
        if (config.exists() && application.stored.exists() && (!changesConfig || m_options.replacesCandidates))
            findConflict(application, changesConfig);

        if (changesConfig && changesSchema)
            planBoth(application);
        else if (changesConfig && acceptResult(config.path, checkFile(application)))
            m_plan.changes.push_back(configChange(application));
        else if (changesSchema)
            planSchema(application, deletes);
        else if (deletes)
            m_deletions.push_back(changeOf(application.stored, config));
    }

    /// Gives an application its new file, and the latest version of each secret. Returns false if a node refuses that.
    bool makeDocument(ComparedApplication &application)
    {
        ConfigValue &document = application.document;
        document = application.stored.value;
        document.type = ConfigValue::Type::Object;
        document.set("name", ConfigValue::string(application.name));
        for (const ConfigValue &member : application.files.config.document.children)
            document.set(member.key, member);
        if (!addPatches(application))
            return false;
        if (secretsReferredBy(document).empty())
            return true;
        const HttpResponse response = checkBoth(application, {}, "part=both&pin=latest");
        if (!accept(application.files.config.path, response))
            return false;
        application.pins = changedPins(application.stored.value, parseResponse(response.body));
        keepPinsOfFailedVersions(application);
        setPins(document, application.pins);
        return true;
    }

    /// Gives the document the patches of the folder, and the stored ones that are not pruned.
    bool addPatches(ComparedApplication &application)
    {
        const ConfigValue &stored = application.stored.value;
        if (application.files.patches.empty() && patchesOf(stored).children.empty())
            return true;
        Result<ConfigValue, Error> patches = patchesToChange(stored);
        if (!patches) {
            fail(patches.error().text);
            return false;
        }
        if (m_options.prunes(application.name))
            prunePatches(application, *patches);
        for (const auto &[label, patch] : application.files.patches) {
            if (patch.children.empty())
                patches->remove(label);
            else
                patches->set(label, patch);
        }
        if (!fitSpellingToNode(application, *patches))
            return false;
        setPatches(application.document, *std::move(patches));
        return true;
    }

    /// Compat(0.4.0): Such a node cannot roll out a spelling, or tell which instances are too old for it.
    bool fitSpellingToNode(const ComparedApplication &application, ConfigValue &patches)
    {
        const ConfigValue &stored = application.stored.value.at(spellingMember);
        const auto isNew = [&](const ConfigValue &patch) { return !patch.spelling.empty() && !stored.find(patch.key); };
        if (std::ranges::none_of(patches.children, isNew)
            || !isUnknownRoute(InstanceList(m_nodes, application.stored.path, 1).response))
            return true;
        for (ConfigValue &patch : patches.children) {
            if (!isNew(patch))
                continue;
            const std::string cause = application.files.patchFiles.at(patch.key).back().path
                + ": The node is too old for the spelling of this patch";
            if (dependsOnSpelling(application.files.config.format, patch)
                && !haveSameValues(application.stored.value.at("for").at(patch.key), patch)) {
                fail(cause + ". Upgrade nesoid, or write plain values with the quotes of the application's file.");
                return false;
            }
            warn(cause + ", so instances get its values with other quotes. Upgrade nesoid.", true);
            patch.spelling.clear();
        }
        return true;
    }

    void prunePatches(const ComparedApplication &application, ConfigValue &patches)
    {
        const StoredResource &stored = application.stored;
        // Compat(0.3.0): Its folders could have no files for the patches of JSON, and --prune kept them.
        const auto hasPatchFiles = [](const auto &entry) { return !entry.second.patchFiles.empty(); };
        if (!flagMember(stored.value.at("config_file"), patchedFlag) && !isFolder(stored.value)
            && std::ranges::none_of(m_folder.applications, hasPatchFiles)) {
            m_progress.clear();
            return log("--prune keeps the patches of " + stored.path
                       + ", because the folder has no patch at all. To remove one: nesoi set " + stored.path
                       + " --for LABEL --reset");
        }
        std::erase_if(patches.children, [&](const ConfigValue &patch) {
            const StoredResource part{"The patch of " + stored.path + " for " + patch.key, {}, jsonBoolean(true)};
            return !application.files.patchFiles.contains(patch.key)
                && isPruned(application.name, part, {}, '@' + patch.key);
        });
    }

    /// A node keeps a pin only for the application whose rollout has failed. But a rotation stops there, so those with
    /// later names have never tried that version, and must not get it either.
    void keepPinsOfFailedVersions(ComparedApplication &application)
    {
        const std::string &path = application.stored.path;
        const ConfigValue list = parseResponse(sendAndWait(m_loop, m_nodes, comparisonRequest(path + "/secrets")).body);
        const SecretNames referred = secretsReferredBy(application.document);
        for (const ConfigValue &pin : list.at("secrets").children) {
            const std::string &name = pin.at("name").text;
            const std::string &latest = pin.at("latest").text;
            const bool hasFailedHere
                = flagMember(pin, "latest_failed") || (m_nodes.isEmergency && flagMember(pin, "latest_suspected"));
            if (hasFailedHere)
                m_failedVersions[latest] = path;
            if (!referred.contains(name) || !m_failedVersions.contains(latest)
                || (!hasFailedHere && pin.at("state").text != "outdated"))
                continue;
            application.pins.erase(name);
            logKeptPin(path, name, latest);
        }
    }

    void logKeptPin(const std::string &path, const std::string &secret, const std::string &latest)
    {
        m_progress.clear();
        log(path + " keeps its pin of the secret " + secret + ", because the latest version was rolled back in "
            + m_failedVersions[latest] + ". To try it again: nesoi secret rotate " + secret + " --to " + latest);
    }

    /// Without a change of its own and without --prune, a folder has a say only in the patches for which it has files.
    [[nodiscard]] bool agreesOnPatches(const ComparedApplication &application, const ConfigValue &candidate,
                                       bool changesConfig) const
    {
        const bool decidesAll = changesConfig || m_options.prunes(application.name);
        return std::ranges::none_of(
            changedPatches(patchesOf(candidate), patchesOf(application.document)),
            [&](const std::string &name) { return decidesAll || application.files.patches.contains(name); });
    }

    /// changesConfig: the plan has a candidate of its own, which can only join a change that also has its pins.
    void findConflict(const ComparedApplication &application, bool changesConfig)
    {
        auto found = findChangeInProgress(m_loop, m_nodes, application.name, application.stored.etag);
        if (!found)
            return fail(application.stored.path, found.error());
        std::optional<ChangeInProgress> &change = *found;
        if (!change
            || (hasSameFile(change->candidate, application.files.config)
                && agreesOnPatches(application, change->candidate, changesConfig)
                && (!changesConfig || changedPins(change->candidate, application.document).empty())))
            return;
        change->differences
            = describeLiveDifferences(m_nodes, application.stored.path, application.stored.value, change->candidate,
                                      {m_options.showsSecrets, {application.storedSchema.value, application.schema}});
        m_plan.conflicts.push_back(*std::move(change));
    }

    /// deletes: the application is pruned.
    void planSchema(const ComparedApplication &application, bool deletes)
    {
        const FolderFile &config = application.files.config;
        const FolderFile &schema = application.files.schema;
        // A schema goes first, because it is harder to find without its application.
        if (!schema.exists())
            m_deletions.push_back(schemaChange(application));
        if (deletes)
            m_deletions.push_back(changeOf(application.stored, config));
        if (!schema.exists())
            return;
        HttpResponse response = checkSchema(application.name, application.schema);
        const bool hasConflict = !m_plan.conflicts.empty() && m_plan.conflicts.back().application == application.name;
        if (hasConflict && hasProblemType(response, "schema-violation")) { // Perhaps only the candidate violates it.
            response = checkBoth(application, application.schema);
            m_plan.needsReplace = true;
        }
        if (deletes ? acceptUnlessInvalid(schema.path, response) : acceptResult(schema.path, response))
            (deletes ? m_deletions : m_plan.changes).push_back(schemaChange(application));
    }

    /// Finds an order in which the configuration always fits the schema.
    void planBoth(const ComparedApplication &application)
    {
        const FolderFile &config = application.files.config;
        const FolderFile &schema = application.files.schema;
        const HttpResponse both = checkBoth(application, application.schema);
        if (!acceptResult(hasProblemType(both, "bad-schema") ? schema.path : config.path, both))
            return;
        // The configuration goes first if it can, so that a rollout that is taken back leaves nothing behind.
        const HttpResponse configFirst = checkFile(application);
        if (!acceptUnlessInvalid(config.path, configFirst))
            return;
        const HttpResponse schemaFirst = schema.exists() ? checkSchema(application.name, application.schema) : both;
        if (!acceptUnlessInvalid(schema.path, schemaFirst))
            return;
        std::array changes{configChange(application), schemaChange(application)};
        if (schemaFirst.status == 200 && (configFirst.status != 200 || !application.stored.exists())) {
            std::swap(changes[0], changes[1]);
        } else if (configFirst.status != 200) {
            const ConfigValue bridge = bridgeSchemas(application.storedSchema.value, application.schema);
            const std::string subject = schema.path
                + " needs an intermediate step; first apply a schema that allows both the old and the new "
                  "configuration";
            if (!accept(subject, checkSchema(application.name, bridge))
                || !accept(subject, checkBoth(application, bridge)))
                return;
            changes[1].bridge = printCompact(bridge);
            changes[1].oldSchema = printCompact(application.storedSchema.value);
        }
        std::ranges::move(changes, std::back_inserter(m_plan.changes));
    }

    /// Returns whether a resource is deleted. suffix: what the stem of its file has after the name.
    bool isPruned(const std::string &name, const StoredResource &stored, const FolderFile &file,
                  const std::string &suffix)
    {
        if (file.exists() || !stored.exists() || !m_options.prunes(name))
            return false;
        const auto ignored = std::ranges::find_if(m_folder.ignored, [&](const IgnoredEntry &other) {
            const std::string entry = m_folder.prefix + other.name;
            const std::string stem = std::filesystem::path(entry).stem().string();
            return entry == name + '/' || entry == name + suffix || (stem == name + suffix && !entry.ends_with(".md"));
        });
        if (ignored == m_folder.ignored.end())
            return true;
        m_progress.clear();
        log(stored.path + " is not deleted, because the ignored " + ignored->shown + " may be meant for it."
            + (isFolder(stored.value) ? " To apply a subfolder, name it in folder-apps." : ""));
        return false;
    }

    PlannedChange configChange(const ComparedApplication &application)
    {
        const FolderFile &file = application.files.config;
        PlannedChange change = changeOf(application.stored, file);
        change.body = file.bytes;
        change.format = file.format;
        change.document = application.document;
        change.pins = application.pins;
        change.base = application.stored.value;
        change.storedPins = pinsOfReferences(application.stored.value);
        change.knownWarnings = m_knownWarnings;
        change.differences
            = describeLiveDifferences(m_nodes, application.stored.path, application.stored.value, application.document,
                                      {m_options.showsSecrets, {application.storedSchema.value, application.schema}});
        const std::optional<EffectiveFile> before = effectiveFile(application.stored.value);
        if (file.bytes.empty() && before) {
            change.differences.emplace_back("Warning: the file is empty.");
            m_plan.hasWarnings = true;
        }
        change.leavesJson = before && before->file.format == ConfigFormat::Json && file.format != ConfigFormat::Json;
        return change;
    }

    [[nodiscard]] PlannedChange schemaChange(const ComparedApplication &application) const
    {
        PlannedChange change = changeOf(application.storedSchema, application.files.schema);
        if (change.action == PlannedChange::Action::Delete)
            return change;
        change.body = printCompact(application.schema);
        change.knownWarnings = m_knownWarnings;
        change.differences
            = describeSchemaDifferences(application.storedSchema.value, application.schema, m_options.showsSecrets);
        if (change.differences.empty())
            change.differences.emplace_back("Only the order of keys or the spelling of numbers differs.");
        return change;
    }

    bool fetch(StoredResource &resource)
    {
        HttpResponse response = send(comparisonRequest(resource.path));
        if (hasProblemType(response, "not-found") && !isUnknownRoute(response))
            return true;
        if (hasProblemType(response, "forbidden")) {
            m_progress.clear();
            log(resource.path + ':');
            logRefusal(response);
            m_plan.unreadable.push_back("/app/" + nameInPath(resource.path));
            return false;
        }
        if (!accept(resource.path, response))
            return false;
        resource.value = parseResponse(response.body);
        resource.etag = std::move(response.etag);
        if (resource.exists() && !resource.etag.empty())
            return true;
        fail(resource.path
             + ": The response is not JSON with an ETag. Check --node, and any proxy in front of the node.");
        m_isHopeless = true;
        return false;
    }

    HttpResponse checkFile(const ComparedApplication &application)
    {
        const FolderFile &file = application.files.config;
        if (!application.hasPatchesOf(application.stored.value))
            return checkBoth(application, application.storedSchema.value);
        return check(application.name, "format=" + std::string(formatName(file.format)), file.bytes, application.pins);
    }

    HttpResponse checkSchema(const std::string &name, const ConfigValue &schema)
    {
        return check(name, "part=schema", printCompact(schema));
    }

    HttpResponse checkBoth(const ComparedApplication &application, const ConfigValue &schema,
                           const std::string &query = "part=both")
    {
        ConfigValue document = application.document;
        if (ignoresPatches(document)) // The write of the file leaves them ignored.
            document.remove("for");
        if (!isFolder(document))
            document.remove("config");
        std::erase_if(document.children, isPinsMember);
        return check(application.name, query,
                     R"({"schema":)" + printCompact(schema) + R"(,"application":)" + printCompact(document) + '}',
                     application.pins);
    }

    HttpResponse check(const std::string &name, const std::string &query, std::string body, const SecretPins &pins = {})
    {
        HttpRequest request
            = commandRequest("POST", withPinParameters("/app/" + name + "/check?" + query, pins), std::move(body));
        request.isRepeatable = true;
        request.needsCurrentData = true;
        if (query.starts_with("format="))
            request.contentType = "application/octet-stream";
        return send(request);
    }

    HttpResponse send(const HttpRequest &request) { return sendToNewNode(m_loop, m_nodes, request); }

    /// Returns whether a request has succeeded. Otherwise logs why not. subject: a file or a resource.
    bool accept(const std::string &subject, const HttpResponse &response)
    {
        if (response.status != 200)
            fail(subject, response);
        return response.status == 200;
    }

    /// Like accept(), for the check of what an application will be in the end. Logs the node's further warnings.
    bool acceptResult(const std::string &subject, const HttpResponse &response)
    {
        for (const ApiWarning &warning : withoutKnownWarnings(response.warnings, m_knownWarnings)) {
            m_knownWarnings.push_back(warning);
            warn(subject + ": " + warning.text, warning.isAdvisory);
        }
        return accept(subject, response);
    }

    void warn(const std::string &line, bool isAdvisory = false)
    {
        m_progress.clear();
        log("Warning: " + line);
        m_plan.hasWarnings |= !isAdvisory;
    }

    /// Like accept(), but also accepts that a configuration violates a schema.
    bool acceptUnlessInvalid(const std::string &subject, const HttpResponse &response)
    {
        return hasProblemType(response, "schema-violation") || accept(subject, response);
    }

    void fail(const std::string &subject, const HttpResponse &response)
    {
        m_progress.clear();
        // All other files would fail in the same way.
        m_isHopeless = response.status == 0 || response.status == 401 || isUnknownRoute(response);
        if (isUnknownRoute(response)) // Compat(0.1.0): These nodes have neither schemas nor checks.
            return fail("The node is too old for schemas and validation, which this command needs. Upgrade nesoid.");
        if (!m_isHopeless)
            log(subject + ':');
        m_plan.exitCode = static_cast<ExitCode>(logRefusal(response));
    }

    void fail(const std::string &message)
    {
        m_progress.clear();
        log(message);
        m_plan.exitCode = Failure;
    }

    Nodes &m_nodes;
    const Folder &m_folder;
    const PlanOptions &m_options;
    EventLoop m_loop;
    Progress m_progress;
    Plan m_plan;
    std::vector<PlannedChange> m_deletions; ///< They come last, so that a failure deletes nothing.
    ApiWarnings m_knownWarnings; ///< PlannedChange::knownWarnings of the present application
    std::map<std::string, std::string> m_failedVersions; ///< Of secrets, each with an application that has tried it
    bool m_isHopeless = false;
};

} // namespace

Plan makePlan(Nodes &nodes, const Folder &folder, const PlanOptions &options)
{
    return Planner(nodes, folder, options).run();
}

HttpResponse sendToNewNode(EventLoop &loop, Nodes &nodes, const HttpRequest &request)
{
    return sendToNodesInTurn(loop, nodes, request, isUnknownRoute);
}

} // namespace nesoi::client
