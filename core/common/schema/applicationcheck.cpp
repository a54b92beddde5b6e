// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/applicationcheck.h"

#include "common/files/formats/configfile.h"
#include "common/files/formats/outline.h"
#include "common/files/patches/patches.h"
#include "common/files/schemas/schemalinks.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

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
    ApplicationReport result{};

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
            if (result.hasMore || !result.unfinished.empty())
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
        for (auto later = first + 1; later != documents.end() && !result.hasMore; ++later) {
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
        const auto placed = [&](SchemaFinding finding) {
            finding.pointer.insert(0, prefix);
            if (patch)
                finding.patch = patch->key;
            return finding;
        };
        for (const SchemaFinding &finding : report.violations) {
            if (finding.keyword == "type" && hasOnlyStringValues(format))
                result.hint = "The format " + std::string(formatName(format))
                    + " has only strings. They count as numbers and booleans if written as in JSON, such as 80 or "
                      "true.";
            if (std::ranges::contains(known, finding))
                continue;
            result.hasMore = result.hasMore || result.violations.size() == SchemaReport::maxViolations;
            if (!result.hasMore)
                result.violations.push_back(placed(finding));
        }
        result.hasMore = result.hasMore || report.hasMore || report.unfinished;
        if (report.unfinished)
            result.unfinished.push_back(placed(*report.unfinished));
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

ApplicationReport checkApplication(const JsonSchema &schema, const ConfigValue &application, SchemaBudget &budget)
{
    ApplicationCheck check{schema, budget, formatOfApplication(application)};
    check.run(application);
    return std::move(check.result);
}

std::optional<std::string> warnOfSkippedRules(const ConfigValue &schema, const ConfigValue &application)
{
    constexpr std::array names{"null", "boolean", "number", "string", "array", "object"};
    const std::string type = names.at(static_cast<std::size_t>(application.at("config").type));
    const TopLevelRules rules(schema);
    if (!rules.areForKeys || type == "object" || rules.types.contains(type))
        return std::nullopt;
    const std::string beginning = "The schema's rules for keys did not apply, because `config` is ";
    if (!hasYamlDocuments(application)) {
        const char *article = type == "null" ? "" : type == "array" ? "an " : "a ";
        return beginning + article + type + R"(. To refuse such a configuration, add "type": "object" to the schema.)";
    }
    if (!rules.types.empty()) // Then each document is checked.
        return std::nullopt;
    return beginning + R"(an array of YAML documents. To check each document, add "type": "object" to the schema.)";
}

} // namespace nesoi
