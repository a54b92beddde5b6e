// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/schemaviolations.h"

#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"
#include "common/files/patches/patches.h"
#include "common/files/schemas/schemalinks.h"
#include "common/text/encoding.h"
#include "resource/canonicaljson.h"

#include <QByteArrayList>

#include <algorithm>
#include <array>
#include <set>

namespace nesoi
{

namespace
{

/// Collects findings for the members `detail` and `errors` of a Problem.
class FindingList
{
public:
    /// root: the pointer of what is checked.
    explicit FindingList(std::string root)
        : m_root(std::move(root))
    {
    }

    /// patch: the member of `for` that has caused it; may be null. prefix: follows the root in its pointer.
    void add(const SchemaFinding &finding, const ConfigValue *patch = nullptr, const std::string &prefix = {})
    {
        constexpr qsizetype maxInDetail = 3;
        constexpr qsizetype maxBytes = 512 * 1024;
        m_hasMore = m_hasMore || m_count == qsizetype(SchemaReport::maxViolations) || m_errors.size() > maxBytes;
        if (m_hasMore)
            return;
        const std::string pointer = m_root + prefix + finding.pointer;
        m_errors += (m_count > 0 ? "," : "") + ("\n    {\n      \"detail\": " + jsonString(finding.reason));
        if (patch)
            m_errors += ",\n      \"for\": " + jsonString(patch->key);
        m_errors += ",\n      \"keyword\": " + jsonString(finding.keyword)
            + ",\n      \"pointer\": " + jsonString(pointer) + "\n    }";
        // Compat(0.2.0): The client and the console look for "POINTER finding", with one space between them.
        if (++m_count <= maxInDetail)
            m_first.append(toByteArray((pointer.empty() ? "the top level" : abbreviate(pointer))
                                       + (patch ? " (for " + abbreviate(patch->key) + ") " : " ")
                                       + abbreviate(finding.reason)));
    }
    void noteMore(bool hasMore) { m_hasMore = m_hasMore || hasMore; }
    [[nodiscard]] bool isEmpty() const { return m_count == 0; }
    [[nodiscard]] bool hasMore() const { return m_hasMore; }

    /// beginning: of the sentence that names the first places.
    [[nodiscard]] Problem toProblem(int status, QByteArray type, const QByteArray &beginning) const
    {
        QByteArray detail = beginning + ": " + m_first.join("; ");
        if (m_count > m_first.size())
            detail += "; and " + QByteArray::number(m_count - m_first.size()) + " more";
        detail += m_hasMore ? ". There may be more than `errors` lists." : ".";
        return {.status = status, .type = std::move(type), .detail = detail, .errors = '[' + m_errors + "\n  ]"};
    }

private:
    std::string m_root;
    QByteArray m_errors;
    QByteArrayList m_first;
    qsizetype m_count = 0;
    bool m_hasMore = false;
};

size_t stepsToCopy(const ConfigValue &value)
{
    size_t steps = 4 + (value.key.size() + value.text.size()) / 32;
    for (const ConfigValue &child : value.children)
        steps += stepsToCopy(child);
    return steps;
}

/// Returns the format of an application's file, or Json.
ConfigFormat formatOfApplication(const ConfigValue &application)
{
    const ConfigValue &file = application.at("config_file");
    return hasFileMarker(file) ? parseFormat(file.at("format").text).value_or(ConfigFormat::Json) : ConfigFormat::Json;
}

/// Returns whether `config` is an array only because its YAML file has several documents.
bool hasYamlDocuments(const ConfigValue &application)
{
    if (formatOfApplication(application) != ConfigFormat::Yaml
        || application.at("config").type != ConfigValue::Type::Array)
        return false;
    const auto effective = effectiveFile(application);
    const auto source = parseSource(effective->file.format, effective->file.text);
    return source && source->outline.form == SourceEntry::Form::Documents;
}

/// Returns whether a schema may have refused a value as a whole, because of its type.
bool refusesRootType(const SchemaReport &report)
{
    return std::ranges::any_of(report.violations, [](const SchemaFinding &finding) {
        return finding.pointer.empty()
            && (finding.keyword == "type" || finding.keyword == "anyOf" || finding.keyword == "oneOf");
    });
}

/// The check of one application.
struct ApplicationCheck {
    const JsonSchema &schema;
    SchemaBudget &budget;
    ConfigFormat format;
    FindingList violations{"/config"};
    FindingList unfinished{"/config"};
    bool hasWrongType = false;

    SchemaReport check(const ConfigValue &value)
    {
        return hasOnlyStringValues(format) ? schema.checkUntyped(value, budget) : schema.check(value, budget);
    }

    void run(const ConfigValue &application)
    {
        const ConfigValue &config = application.at("config");
        const ConfigValue patches = ignoresPatches(application) ? application.at("for") : patchesOf(application);
        const SchemaReport base = check(config);
        if (refusesRootType(base) && hasYamlDocuments(application))
            return runOnDocuments(config.children, patches);
        note(base, {}, nullptr);
        runOnPatches(config, base, patches);
    }

    /// base: the report without patches. prefix: of the pointers.
    void runOnPatches(const ConfigValue &config, const SchemaReport &base, const ConfigValue &patches,
                      const std::string &prefix = {})
    {
        if (patches.type != ConfigValue::Type::Object || patches.children.empty())
            return;
        const size_t stepsOfCopy = stepsToCopy(config);
        for (const ConfigValue &patch : patches.children) {
            if (violations.hasMore() || !unfinished.isEmpty())
                return;
            if (!budget.spend(stepsOfCopy))
                return note({.unfinished = {{"", "", "there are too many patches for its size"}}}, {}, &patch);
            ConfigValue patched = config;
            patchValues(patched, patch, format);
            note(check(patched), base.violations, &patch, prefix);
        }
    }

    /// Checks the first document that is not empty. Each later one must be valid alone, or laid over the first.
    void runOnDocuments(const std::vector<ConfigValue> &documents, const ConfigValue &patches)
    {
        const auto hasContent = [](const ConfigValue &document) { return document.type != ConfigValue::Type::Null; };
        const auto first = std::ranges::find_if(documents, hasContent);
        if (first == documents.end())
            return note(check({}), {}, nullptr);
        const auto pointerOf = [&](auto document) { return '/' + std::to_string(document - documents.begin()); };
        const SchemaReport base = check(*first);
        note(base, {}, nullptr, pointerOf(first));
        runOnPatches(*first, base, patches, pointerOf(first));
        const size_t stepsOfCopy = stepsToCopy(*first);
        for (auto later = first + 1; later != documents.end() && !violations.hasMore(); ++later) {
            if (!hasContent(*later) || check(*later).isValid())
                continue;
            if (!budget.spend(stepsOfCopy))
                return note({.unfinished = {{"", "", "has too many documents for its size"}}}, {}, nullptr);
            ConfigValue combined = *first;
            combinePatches(combined, *later); // As in a profile of Spring, null is a value.
            note(check(combined), base.violations, nullptr, pointerOf(later));
        }
    }

    /// known: the violations without the patch or the document, which are not repeated. prefix: of the pointers.
    void note(const SchemaReport &report, const std::vector<SchemaFinding> &known, const ConfigValue *patch,
              const std::string &prefix = {})
    {
        for (const SchemaFinding &finding : report.violations) {
            hasWrongType = hasWrongType || finding.keyword == "type";
            if (std::ranges::find(known, finding) == known.end())
                violations.add(finding, patch, prefix);
        }
        violations.noteMore(report.hasMore || report.unfinished);
        if (report.unfinished)
            unfinished.add(*report.unfinished, patch, prefix);
    }
};

/// What a schema says about the top level of `config`, in any of its branches.
struct TopLevelRules {
    bool areForKeys = false;
    std::set<std::string> types;

    explicit TopLevelRules(const ConfigValue &schema)
    {
        constexpr std::size_t maxSubschemas = 200;
        const SchemaLinks links(schema);
        SchemaLinks::Subschemas seen;
        for (SchemaLinks::Subschemas pending{&schema}; !pending.empty() && seen.size() < maxSubschemas;) {
            const ConfigValue *next = pending.extract(pending.begin()).value();
            if (!seen.insert(next).second)
                continue;
            links.addAppliedInPlace(pending, *next);
            for (const ConfigValue &keyword : next->children)
                add(keyword);
        }
    }

    void add(const ConfigValue &keyword)
    {
        const std::string &name = keyword.key;
        areForKeys = areForKeys || name == "properties" || name == "required" || name == "propertyNames"
            || name.ends_with("Properties") || name.starts_with("dependen");
        if (name != "type")
            return;
        if (keyword.type == ConfigValue::Type::String)
            types.insert(keyword.text);
        for (const ConfigValue &type : keyword.children)
            types.insert(type.text);
    }
};

} // namespace

Result<JsonSchema, Problem> compileSchemaText(QByteArrayView text)
{
    const auto value = parseStrictJson(asStd(text));
    if (!value)
        return Problem{400, "bad-schema", "Correct the schema at " + toByteArray(value.error().message()) + '.'};
    auto schema = JsonSchema::compile(*value);
    if (schema)
        return *std::move(schema);
    FindingList errors("");
    for (const SchemaFinding &finding : schema.error().violations)
        errors.add(finding);
    errors.noteMore(schema.error().hasMore);
    return errors.toProblem(400, "bad-schema", "Correct the schema");
}

std::optional<Problem> findViolations(const JsonSchema &schema, const ResourcePath &path, QByteArrayView text,
                                      SchemaBudget &budget)
{
    const bool isCandidate = path.kind() == ResourceKind::Rollout || path.kind() == ResourceKind::Proposal;
    const QByteArray subject = (isCandidate ? "The candidate in " : "The configuration of ") + path.text();
    const auto document = parseStrictJson(asStd(text), {.maxDepth = ParseLimits().maxDepth + 1});
    const ConfigValue *application = !document ? nullptr : isCandidate ? document->find("application") : &*document;
    if (!application || !application->find("config"))
        return Problem{422, "check-unfinished", subject + " cannot be read by this node: write it again."};

    const ConfigFormat format = formatOfApplication(*application);
    ApplicationCheck check{schema, budget, format};
    check.run(*application);
    if (!check.violations.isEmpty()) {
        Problem problem = check.violations.toProblem(422, "schema-violation", subject + " violates the schema");
        if (check.hasWrongType && hasOnlyStringValues(format))
            problem.detail += " The format " + toByteArray(formatName(format))
                + " has only strings. They count as numbers and booleans if written as in JSON, such as 80 or true.";
        return problem;
    }
    if (!check.unfinished.isEmpty())
        return check.unfinished.toProblem(422, "check-unfinished",
                                          subject + " could not be checked against the schema");
    return std::nullopt;
}

std::optional<std::string> warnOfSkippedRules(QByteArrayView schemaText, QByteArrayView applicationText)
{
    if (schemaText.isEmpty() || applicationText.isEmpty() || topLevelMember(applicationText, "config").startsWith('{'))
        return std::nullopt;
    const auto schema = parseStrictJson(asStd(schemaText));
    const auto application = parseStrictJson(asStd(applicationText), {.maxDepth = ParseLimits().maxDepth + 1});
    if (!schema || !application)
        return std::nullopt;
    constexpr std::array names{"null", "boolean", "number", "string", "array", "object"};
    const std::string type = names.at(static_cast<std::size_t>(application->at("config").type));
    const TopLevelRules rules(*schema);
    if (!rules.areForKeys || type == "object" || rules.types.contains(type))
        return std::nullopt;
    const std::string beginning = "The schema's rules for keys did not apply, because `config` is ";
    if (!hasYamlDocuments(*application)) {
        const char *article = type == "null" ? "" : type == "array" ? "an " : "a ";
        return beginning + article + type + R"(. To refuse such a configuration, add "type": "object" to the schema.)";
    }
    if (!rules.types.empty()) // Then each document is checked.
        return std::nullopt;
    return beginning + R"(an array of YAML documents. To check each document, add "type": "object" to the schema.)";
}

} // namespace nesoi
