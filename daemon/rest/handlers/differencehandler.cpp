// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/differencehandler.h"

#include "common/api/rollouts/rolloutrisks.h"
#include "common/api/warnings/filewarnings.h"
#include "common/files/formats/parsingcost.h"
#include "common/review/contents.h"
#include "common/review/pinchanges.h"
#include "common/text/printable.h"
#include "resource/jsonshape.h"
#include "rest/handlers/checkhandler.h"
#include "rest/handlers/instanceshandler.h"
#include "rest/handlers/readhandler.h"
#include "rest/handlers/reviewwarnings.h"
#include "rest/handlers/rollouthandler.h"
#include "rest/handlers/versionreader.h"
#include "rest/writes/parsebody.h"
#include "rollout/records/recordmembers.h"
#include "store/entitytag.h"
#include "store/exportdocument.h"

#include <utility>

namespace nesoi
{

namespace
{

/// Collects the response to one request for differences.
class DifferenceReport
{
public:
    explicit DifferenceReport(const ApiCall &call)
        : m_call(call)
        , m_application(*call.resource)
        , m_reader(call)
    {
    }

    [[nodiscard]] std::optional<Problem> describeStoredVersion();
    [[nodiscard]] std::optional<Problem> describeBody();
    [[nodiscard]] Response respond(const std::optional<Problem> &problem);

private:
    [[nodiscard]] Result<RecordPointer, Problem> readVersion(const char *parameter, const ResourcePath &path) const;
    [[nodiscard]] Result<RecordPointer, Problem> findTarget(const ResourcePath &path) const;
    [[nodiscard]] Result<ConfigValue, Problem> compare(const ConfigValue &after, const ConfigValue *baseTag);
    [[nodiscard]] std::optional<Problem> addLines(const ConfigValue &before, const ConfigValue &after, bool isLive);
    [[nodiscard]] std::optional<Problem> describeWrite(const ConfigValue &after);
    [[nodiscard]] std::optional<Problem> describeRollout(const Record &record, const ConfigValue &json);
    [[nodiscard]] std::optional<Problem> describeProposal(const Record &record, const ConfigValue &json);
    void addWarnings(const ApiWarnings &warnings);
    void noteEarlierChanges(const ConfigValue &next);

    const ApiCall &m_call;
    const ResourcePath &m_application;
    VersionReader m_reader;
    bool m_needsEarlierSchemas = false;
    std::vector<std::string> m_warnings;
    ConfigValue m_json{ConfigValue::Type::Object};
};

Result<RecordPointer, Problem> DifferenceReport::readVersion(const char *parameter, const ResourcePath &path) const
{
    if (const auto version = parseRecordTag(m_call.target.value(parameter).value_or(QByteArray())))
        return m_reader.read({path, *version});
    return badParameter(parameter, "the `etag` of a version");
}

/// Returns the version that ?to names.
Result<RecordPointer, Problem> DifferenceReport::findTarget(const ResourcePath &path) const
{
    if (auto problem = m_reader.checkAccess(path))
        return *std::move(problem);
    const bool isNamed = m_call.target.value("to").has_value();
    auto record = isNamed ? readVersion("to", path) : m_call.node.store.findIncludingTombstone(path);
    const bool mayBeDeletion = path == m_application && (isNamed || m_call.target.value("from"));
    if (record && (!*record || ((*record)->isTombstone() && !mayBeDeletion)))
        return *notFound(path).problem;
    return record;
}

/// Compares a document with the version that ?from names, and returns that version.
/// baseTag: the default of ?from. If it is null, that is the stored version.
Result<ConfigValue, Problem> DifferenceReport::compare(const ConfigValue &after, const ConfigValue *baseTag)
{
    const RecordPointer stored = m_call.node.store.findIncludingTombstone(m_application);
    const auto from = m_call.target.value("from");
    Result<RecordPointer, Problem> base = from == "none" ? RecordPointer() : stored;
    if (from && from != "none")
        base = readVersion("from", m_application);
    else if (!from && baseTag)
        base = m_reader.read(m_application, baseTag->text);
    auto before = base ? m_reader.parse(*base ? (*base)->body() : QByteArrayView()) : base.error();
    if (!before)
        return before;
    const bool isStored = *base == stored || (*base && stored && (*base)->version() == stored->version());
    m_needsEarlierSchemas = m_needsEarlierSchemas || (*base && !isStored);
    if (auto problem = addLines(*before, after, isStored))
        return *std::move(problem);
    return before;
}

/// isLive: the present instances would get this change.
std::optional<Problem> DifferenceReport::addLines(const ConfigValue &before, const ConfigValue &after, bool isLive)
{
    const auto showsSecrets = m_call.target.flag("show_secrets");
    if (!showsSecrets)
        return showsSecrets.error();
    if (auto problem = m_reader.reserve(costOfDifferences(before) + costOfDifferences(after)))
        return problem;
    DifferenceOptions options{.showsSecrets = *showsSecrets};
    if (const auto problem = *showsSecrets ? std::nullopt : m_reader.addSchemas(options.schemas, m_needsEarlierSchemas))
        m_warnings.push_back("All values of " + m_application.text().toStdString()
                             + " are masked, because its schema may mark secrets and cannot be read. "
                             + problem->detail.toStdString());
    std::optional<LivePatches> live;
    if (isLive) {
        options.readLivePatches = [&] {
            if (!live) {
                PatchNames names = changedPatches({}, patchesOf(before));
                names.merge(changedPatches({}, patchesOf(after)));
                live = findLivePatches(m_call.node, m_call.access, m_application, names);
            }
            return *live;
        };
    }
    DifferenceLines lines = describeDifferences(before, after, options);
    qint64 bytes = 0;
    for (const DifferenceLine &line : lines)
        bytes += 1024 + 10 * std::ssize(line.text); // The lines without masks, the JSON and its text
    if (auto problem = m_reader.reserve(bytes))
        return problem;
    options.showsSecrets = true;
    const bool isMasked = !*showsSecrets && lines != describeDifferences(before, after, options);

    ConfigValue array{ConfigValue::Type::Array};
    array.children.reserve(lines.size());
    for (DifferenceLine &line : lines) {
        ConfigValue &object = array.children.emplace_back(ConfigValue::Type::Object);
        object.set("text", ConfigValue::string(printable(line.text)));
        if (line.hasValue())
            object.set("place", ConfigValue::string(std::move(line.place)));
        if (line.before)
            object.set("before", ConfigValue::string(*std::move(line.before)));
        if (line.after)
            object.set("after", ConfigValue::string(*std::move(line.after)));
    }
    m_json.set("lines", std::move(array));
    m_json.set("masked", jsonBoolean(isMasked));
    return std::nullopt;
}

/// Adds the differences, and the parameters of a write that stores exactly this document.
std::optional<Problem> DifferenceReport::describeWrite(const ConfigValue &after)
{
    const auto before = compare(after, nullptr);
    if (!before)
        return before.error();
    const SecretPins changed = changedPins(*before, after);
    std::vector<std::string> pins;
    for (const auto &[name, version] : changed)
        pins.push_back(std::string(name).append(":").append(version));
    m_json.set("pins", arrayOfTexts(pins));
    m_json.set("restore", jsonBoolean(ignoresPatches(after)));
    return std::nullopt;
}

std::optional<Problem> DifferenceReport::describeRollout(const Record &record, const ConfigValue &json)
{
    if (const auto before = compare(json.at("application"), &json.at("base_tag")); !before)
        return before.error();
    m_json.set("id", json.at("version"));
    const RecordPointer latest = m_call.node.store.find(record.path());
    if (!latest || plainStringIn(latest->body(), "version") != plainStringIn(record.body(), "version"))
        return std::nullopt;
    if (const auto rollout = RolloutRecord::parse(asStd(latest->body())); rollout && !rollout->hasEnded())
        addWarnings(warnOfPlan(*rollout));
    return std::nullopt;
}

/// Each approval makes a new version of a proposal. So an earlier version of the waiting one gets the warnings, too.
std::optional<Problem> DifferenceReport::describeProposal(const Record &record, const ConfigValue &json)
{
    const ConfigValue &candidate = json.at("application");
    if (const auto before = compare(candidate, &json.at("base_tag")); !before)
        return before.error();
    m_json.set("id", json.at("id"));
    const RecordPointer latest = m_call.node.store.find(record.path());
    if (!latest || plainStringIn(latest->body(), "id") != plainStringIn(record.body(), "id"))
        return std::nullopt;
    const auto proposal = ProposalRecord::parse(asStd(latest->body()));
    if (!proposal || !proposal->isWaiting())
        return std::nullopt;
    const auto ofCheck = warnOfCandidate(m_call, printCompact(candidate));
    if (!ofCheck && ofCheck.error().subtype == "memory")
        return ofCheck.error();
    for (const OptionRisk &risk : findOptionRisks(proposal->options))
        m_warnings.push_back(describeRisk(risk));
    addWarnings(proposal->warnings);
    addWarnings(warnReviewer(m_call.node, m_call.access, *latest));
    addWarnings(withoutKnownWarnings(ofCheck ? *ofCheck : ApiWarnings(), proposal->warnings));
    noteEarlierChanges(candidate);
    for (const auto &[name, approves] : {std::pair("approval_refusal", true), {"rejection_refusal", false}}) {
        if (const auto problem = checkReview(m_call, toByteArray(proposal->id), approves))
            m_json.set(name, ConfigValue::string(problem->detail.toStdString()));
    }
    return std::nullopt;
}

void DifferenceReport::addWarnings(const ApiWarnings &warnings)
{
    for (const ApiWarning &warning : warnings)
        m_warnings.push_back(warning.text);
}

void DifferenceReport::noteEarlierChanges(const ConfigValue &next)
{
    m_warnings.append_range(
        describeEarlierChanges("The change of " + m_application.text().toStdString(), next, m_reader.readPast()));
}

std::optional<Problem> DifferenceReport::describeStoredVersion()
{
    const QByteArray of = m_call.target.value("of").value_or("application");
    if (of != "application" && of != "rollout" && of != "proposal")
        return badParameter("of", "application, rollout or proposal");
    const ResourcePath path = of == "application"
        ? m_application
        : m_application.part(of == "rollout" ? ResourceKind::Rollout : ResourceKind::Proposal);
    const auto record = findTarget(path);
    const auto json = record ? m_reader.parse((*record)->body()) : record.error();
    if (!json)
        return json.error();
    m_needsEarlierSchemas = path == m_application;
    if (path == m_application)
        return describeWrite(*json);
    if (json->find("application") == nullptr)
        return Problem{404, "not-found",
                       "This version of " + path.text() + " has no candidate: choose another one from " + path.text()
                           + "/history."};
    const RecordPointer latest = m_call.node.store.find(path);
    const char *id = of == "rollout" ? "version" : "id";
    m_needsEarlierSchemas = !latest || plainStringIn(latest->body(), id) != plainStringIn((*record)->body(), id);
    return of == "rollout" ? describeRollout(**record, *json) : describeProposal(**record, *json);
}

std::optional<Problem> DifferenceReport::describeBody()
{
    const JsonShape shape = JsonShape::of(m_call.request.body);
    if (auto problem = m_reader.reserve(parsingCostOfJson(shape.canonicalBytes, shape.values)))
        return problem;
    DocumentLimits limits = documentLimits(m_call.node);
    if (const auto checked = parseBody(m_call.node, m_application, m_call.request.body, limits); !checked)
        return checked.error();
    limits.acceptsMismatch = true; // As with ?restore=true, patches that the document ignores stay ignored.
    const auto document = parseBody(m_call.node, m_application, m_call.request.body, limits);
    const auto after = document ? m_reader.parse(withoutUpdatedAt(document->text)) : document.error();
    if (auto problem = after ? describeWrite(*after) : after.error())
        return problem;
    noteEarlierChanges(*after);
    return std::nullopt;
}

Response DifferenceReport::respond(const std::optional<Problem> &problem)
{
    if (problem)
        return Response::refusal(*problem);
    for (std::string &warning : m_warnings)
        warning = printable(warning);
    m_json.set("warnings", arrayOfTexts(m_warnings));
    return {.body = toByteArray(printIndented(m_json)), .isSecret = true};
}

} // namespace

std::optional<Response> getDifferences(const ApiCall &call)
{
    DifferenceReport report(call);
    return report.respond(report.describeStoredVersion());
}

std::optional<Response> postDifferences(const ApiCall &call)
{
    DifferenceReport report(call);
    return report.respond(report.describeBody());
}

std::optional<Response> getContents(const ApiCall &call)
{
    const auto showsSecrets = call.target.flag("show_secrets");
    const RecordPointer record = call.node.store.find(*call.resource);
    if (!showsSecrets || !record)
        return showsSecrets ? notFound(*call.resource) : Response::of(showsSecrets.error());
    VersionReader reader(call);
    const auto document = reader.parse(record->body());
    if (!document)
        return Response::refusal(document.error());
    DifferenceOptions options{.showsSecrets = *showsSecrets};
    if (!*showsSecrets)
        reader.addSchemas(options.schemas, false);
    ApplicationContents contents = ApplicationContents::of(*document, options);

    ConfigValue files{ConfigValue::Type::Array};
    for (auto &[path, file] : contents.files) {
        ConfigValue &object = files.children.emplace_back(ConfigValue::Type::Object);
        object.set("path", ConfigValue::string(path));
        object.set("format", ConfigValue::string(std::string(formatName(file.format))));
        object.set("encoding", ConfigValue::string(std::string(encodingName(file.encoding))));
        object.set("text", ConfigValue::string(std::move(file.text)));
    }
    ConfigValue json{ConfigValue::Type::Object};
    json.set("etag", ConfigValue::string(entityTag(*record).toStdString()));
    json.set("updated_at", document->at("updated_at"));
    json.set("folder", jsonBoolean(contents.isFolder));
    json.set("masked", jsonBoolean(contents.isMasked));
    json.set("files", std::move(files));
    if (contents.patches)
        json.set("patches", ConfigValue::string(*std::move(contents.patches)));
    return Response{.body = toByteArray(printIndented(json)), .isSecret = true};
}

} // namespace nesoi
