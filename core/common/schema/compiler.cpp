// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/compiler.h"

#include "common/files/schemas/schemadialect.h"
#include "common/schema/compiledschema.h"
#include "common/schema/equalitykey.h"
#include "common/schema/evaluator.h"
#include "common/schema/patternsyntax.h"
#include "common/schema/place.h"
#include "common/schema/schemaindex.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace nesoi::json_schema
{

namespace
{

constexpr std::string_view draft2020Uri = "https://json-schema.org/draft/2020-12/schema";
constexpr std::size_t maxSubschemas = 20'000;
constexpr std::size_t maxCompiledPatternBytes = std::size_t{2} << 20;
constexpr std::size_t maxErrorBytes = std::size_t{256} * 1024;

template <typename Value>
using ByKeyword = std::map<std::string_view, Value>;

/// Returns whether a `$ref` is all that a schema demands of a value.
bool isOnlyReference(const ConfigValue &schema)
{
    static const std::set<std::string_view> passive{
        "$anchor",     "$comment",   "$defs",       "$id",      "$ref",     "$schema", "default",
        "definitions", "deprecated", "description", "examples", "readOnly", "title",   "writeOnly",
    };
    return std::ranges::all_of(schema.children, [](const ConfigValue &member) { return passive.contains(member.key); });
}

/// Returns the schemas that apply to the same value as this one. The target of a `$dynamicRef` is not known yet.
Subschemas appliedInPlace(const Subschema &schema)
{
    if (schema.reference)
        return {schema.reference};
    Subschemas parts{schema.negated, schema.condition};
    if (schema.condition)
        parts.insert(parts.end(), {schema.then, schema.otherwise});
    for (const Subschemas *list : {&schema.allOf, &schema.anyOf, &schema.oneOf})
        parts.insert(parts.end(), list->begin(), list->end());
    for (const auto &[name, rule] : schema.members)
        parts.insert(parts.end(), rule.dependencies.begin(), rule.dependencies.end());
    std::erase(parts, nullptr);
    return parts;
}

class Compiler
{
public:
    /// isPlainDraft7: stops at anything of a later draft. Otherwise a schema without `$schema` is Unversioned.
    Compiler(const ConfigValue &root, const MetaSchemas &metaSchemas, bool isPlainDraft7)
        : m_index(root)
        , m_metaSchemas(metaSchemas)
        , m_metaSchema(isPlainDraft7 ? metaSchemas.draft7 : metaSchemas.later)
    {
        m_compiled->isPlainDraft7 = isPlainDraft7;
    }

    /// Returns whether compile() has stopped because the schema is not plain draft 7. Its result means nothing then.
    [[nodiscard]] bool needsLaterDraft() const { return m_needsLaterDraft; }

    Result<std::shared_ptr<const CompiledSchema>, SchemaReport> compile()
    {
        if (checkForm(m_index.root()))
            add(m_index.root());
        // All $id are known before the first reference is resolved. A target outside of known keywords adds work.
        for (std::size_t next = 0; !m_errors.hasMore && !m_isTooLarge && !m_needsLaterDraft;) {
            if (!m_pending.empty())
                readNext();
            else if (next < m_references.size())
                resolve(m_references[next++]);
            else
                break;
        }
        if (m_errors.violations.empty() && !m_needsLaterDraft)
            refuseCycles();
        if (!m_errors.violations.empty())
            return std::move(m_errors);
        shareDynamicAnchors();
        return std::shared_ptr<const CompiledSchema>(std::move(m_compiled));
    }

private:
    /// A subschema, and its source or that of one of its keywords.
    struct Entry {
        Subschema *schema = nullptr;
        const Place *place = nullptr;
    };

    /// A subschema, and what it passes on to those in it. That is known once its keywords are read.
    struct Context {
        Subschema *schema = nullptr;
        SchemaDialect dialect = SchemaDialect::Draft7;
        const ConfigValue *resource = nullptr; ///< The nearest schema with its own base URI.
    };

    /// Notes that the schema has something that draft 7 lacks. Returns whether to read it.
    bool allowsLaterDraft()
    {
        m_needsLaterDraft = m_compiled->isPlainDraft7;
        return !m_needsLaterDraft;
    }

    bool checkForm(const Place &place)
    {
        if (!m_metaSchema || m_malformed.contains(place.value))
            return !m_metaSchema;
        const SchemaReport report = evaluate(*m_metaSchema, *place.value, m_budget);
        if (report.isValid())
            return true;
        m_malformed.insert(place.value);
        const std::string prefix = place.pointer();
        for (const SchemaFinding &finding : report.violations)
            addError({prefix + finding.pointer, finding.keyword, finding.reason});
        m_errors.hasMore = m_errors.hasMore || report.hasMore;
        if (report.unfinished)
            refuseSize(prefix + report.unfinished->pointer, report.unfinished->reason);
        return false;
    }

    /// Returns the subschema for a place. Its keywords are read later, so that nothing here is recursive.
    const Subschema *add(const Place &place)
    {
        if (m_compiled->subschemas.size() == maxSubschemas && !m_bySource.contains(place.value))
            refuseSize({}, "has more than " + std::to_string(maxSubschemas) + " subschemas: share them with \"$ref\"");
        if (m_isTooLarge)
            return nullptr;
        Subschema *&schema = m_bySource[place.value].schema;
        if (!schema) {
            schema = &m_compiled->subschemas.emplace_back();
            m_pending.push_back({schema, &place});
        }
        return schema;
    }

    Subschemas addChildren(const Place &place)
    {
        Subschemas schemas;
        for (const ConfigValue &child : place.value->children) {
            if (!m_isTooLarge)
                schemas.push_back(add(m_index.child(place, child)));
        }
        return schemas;
    }

    void readNext()
    {
        const Entry entry = m_pending.front();
        m_pending.pop_front();
        Subschema &schema = *entry.schema;
        const ConfigValue &source = *entry.place->value;
        enterContext(*entry.place);
        if (source.type == ConfigValue::Type::Boolean) {
            if (source.text == "false")
                schema.falseKeyword = keywordOfFalse(source);
            return;
        }
        if (source.type == ConfigValue::Type::Array) { // Only a list of names that depend on another name.
            const bool isOfDraft7 = entry.place->parent->value->key == "dependencies";
            schema.requiredKeyword = isOfDraft7 ? "dependencies" : "dependentRequired";
            schema.requiredBy = quote(source.key);
            return readRequired(schema, source);
        }
        for (const ConfigValue &member : source.children) {
            const Place &place = m_index.child(*entry.place, member);
            if (isLaterSchemaKeyword(member.key) && !acceptLaterKeyword(place))
                continue;
            readReferenceKeyword(schema, place);
            readValueKeyword(schema, place);
            readSizeKeyword(schema, place);
            readNumberKeyword(schema, place);
            readSchemaKeyword(schema, place);
            readMemberKeyword(schema, place);
        }
    }

    /// Sets m_context for a subschema whose keywords are read next.
    void enterContext(const Place &place)
    {
        const Place *outer = place.parent;
        while (outer && !m_bySource.contains(outer->value))
            outer = outer->parent;
        m_context = &m_bySource[place.value];
        if (outer) {
            m_context->dialect = m_bySource[outer->value].dialect;
            m_context->resource = m_bySource[outer->value].resource;
        } else if (!m_compiled->isPlainDraft7) {
            m_context->dialect = SchemaDialect::Unversioned;
        }
        if (const ConfigValue *uri = place.value->find("$schema"))
            readDialect(m_index.child(place, *uri));
        if (const auto error = m_index.declareId(place, m_context->dialect, m_budget))
            fail(m_index.child(place, *place.value->find("$id")), "$id", *error);
        if (m_index.isResource(*place.value))
            m_context->resource = place.value;
    }

    void readDialect(const Place &place)
    {
        const auto dialect = parseSchemaDialect(place.value->text);
        if (dialect != SchemaDialect::Draft7 && !allowsLaterDraft())
            return;
        if (dialect)
            m_context->dialect = *dialect;
        else
            fail(place, "$schema", "must name a supported draft: " + quote(draft2020Uri) + " or " + quote(draft7Uri));
    }

    bool acceptLaterKeyword(const Place &place)
    {
        const std::string &keyword = place.value->key;
        if (!allowsLaterDraft())
            return false;
        if (keyword.starts_with("$recursive"))
            fail(place, keyword, R"(exists only in draft 2019-09: use "$dynamicAnchor" and "$dynamicRef")");
        else if (m_context->dialect == SchemaDialect::Draft7 && keyword != "$defs")
            fail(place, keyword, R"(is a keyword of a later draft than 7: set "$schema" to )" + quote(draft2020Uri));
        else if (keyword == "prefixItems" && place.parent->value->at("items").type == ConfigValue::Type::Array)
            fail(place, keyword, R"(cannot stand beside an array in "items": remove one of them)");
        else
            return true;
        return false;
    }

    static std::string_view keywordOfFalse(const ConfigValue &source)
    {
        for (const std::string_view keyword :
             {"additionalProperties", "additionalItems", "unevaluatedProperties", "unevaluatedItems"}) {
            if (source.key == keyword)
                return keyword;
        }
        return "false";
    }

    void readReferenceKeyword(Subschema &schema, const Place &place)
    {
        const ConfigValue &value = *place.value;
        if (value.key == "$ref" || value.key == "$dynamicRef")
            m_references.push_back({&schema, &place});
        if (value.key != "$anchor" && value.key != "$dynamicAnchor")
            return;
        if (const auto error = m_index.declareAnchor(place, m_budget))
            return fail(place, value.key, *error);
        if (value.key == "$dynamicAnchor") {
            DynamicAnchors *&anchors = m_dynamicAnchors[m_context->resource];
            if (!anchors)
                anchors = &m_compiled->dynamicAnchors.emplace_back();
            anchors->emplace(value.text, &schema);
        }
    }

    void readValueKeyword(Subschema &schema, const Place &place)
    {
        const ConfigValue &value = *place.value;
        if (value.key == "type")
            schema.types = typeBits(value);
        else if (value.key == "enum" || value.key == "const")
            readChoices(schema, place);
        else if (value.key == "pattern")
            schema.pattern = addPattern(value.text, "pattern", place);
        else if (value.key == "format" && m_context->dialect != SchemaDialect::Draft2020)
            schema.format = findStringFormat(value.text);
        else if (value.key == "uniqueItems")
            schema.hasUniqueItems = value.text == "true";
    }

    static unsigned typeBits(const ConfigValue &names)
    {
        if (names.type == ConfigValue::Type::String)
            return 1U << (std::ranges::find(typeNames, names.text) - typeNames.begin());
        unsigned bits = 0;
        for (const ConfigValue &name : names.children)
            bits |= typeBits(name);
        return bits;
    }

    void readChoices(Subschema &schema, const Place &place)
    {
        const ConfigValue &value = *place.value;
        const bool isEnum = value.key == "enum";
        ChoiceRule &rule = schema.choices.emplace_back();
        std::string list;
        for (const ConfigValue &choice : isEnum ? std::span(value.children) : std::span(&value, 1)) {
            if (!m_budget.spend(40) || !appendEqualityKey(rule.keys.emplace_back(), choice, m_budget))
                return fail(place, value.key, "has too many values, or a number whose exponent is too long");
            rule.types |= 1U << static_cast<unsigned>(choice.type);
            if (list.size() < 1000)
                list += (list.empty() ? "" : ", ") + printCompact(choice);
        }
        std::ranges::sort(rule.keys);
        rule.keyword = value.key;
        rule.reason = list.empty() ? "is not allowed"
                                   : (rule.keys.size() == 1 ? "must be " : "must be one of ") + abbreviate(list);
    }

    void readSizeKeyword(Subschema &schema, const Place &place)
    {
        const std::string &keyword = place.value->key;
        if (!keyword.starts_with("min") && !keyword.starts_with("max"))
            return;
        static const ByKeyword<SizeRange Subschema::*> ranges{
            {"Contains", &Subschema::containsCount},
            {"Length", &Subschema::length},
            {"Items", &Subschema::itemCount},
            {"Properties", &Subschema::memberCount},
        };
        if (const auto entry = ranges.find(std::string_view(keyword).substr(3)); entry != ranges.end()) {
            SizeRange &range = schema.*entry->second;
            (keyword.starts_with("min") ? range.min : range.max) = readNumber(place).toSize();
        }
    }

    void readNumberKeyword(Subschema &schema, const Place &place)
    {
        using enum NumberRule::Kind;
        static const ByKeyword<std::pair<NumberRule::Kind, const char *>> kinds{
            {"minimum", {Minimum, "must be at least "}},
            {"exclusiveMinimum", {ExclusiveMinimum, "must be greater than "}},
            {"maximum", {Maximum, "must be at most "}},
            {"exclusiveMaximum", {ExclusiveMaximum, "must be less than "}},
            {"multipleOf", {MultipleOf, "must be a multiple of "}},
        };
        const ConfigValue &value = *place.value;
        const auto entry = kinds.find(value.key);
        if (entry == kinds.end())
            return;
        const auto [kind, reason] = entry->second;
        schema.numberRules.push_back({kind, readNumber(place), value.key, reason + abbreviate(value.text)});
        if (kind == MultipleOf && schema.numberRules.back().operand.digits.size() > Decimal::maxDivisorDigits)
            fail(place, value.key, "must have at most " + std::to_string(Decimal::maxDivisorDigits) + " digits");
    }

    Decimal readNumber(const Place &place)
    {
        const auto number = Decimal::parse(place.value->text);
        if (!number)
            fail(place, place.value->key, "has an exponent that is too long");
        return number.value_or(Decimal{});
    }

    void readSchemaKeyword(Subschema &schema, const Place &place)
    {
        static const ByKeyword<const Subschema * Subschema::*> singles{
            {"additionalProperties", &Subschema::otherMembers},
            {"contains", &Subschema::contains},
            {"else", &Subschema::otherwise},
            {"if", &Subschema::condition},
            {"items", &Subschema::otherItems},
            {"not", &Subschema::negated},
            {"propertyNames", &Subschema::memberNames},
            {"then", &Subschema::then},
            {"unevaluatedItems", &Subschema::unevaluatedItems},
            {"unevaluatedProperties", &Subschema::unevaluatedMembers},
        };
        static const ByKeyword<Subschemas Subschema::*> lists{
            {"allOf", &Subschema::allOf},
            {"anyOf", &Subschema::anyOf},
            {"items", &Subschema::firstItems},
            {"oneOf", &Subschema::oneOf},
            {"prefixItems", &Subschema::firstItems},
        };
        const std::string &keyword = place.value->key;
        if (place.value->type == ConfigValue::Type::Array) {
            if (const auto list = lists.find(keyword); list != lists.end())
                schema.*list->second = addChildren(place);
        } else if (const auto single = singles.find(keyword); single != singles.end()) {
            schema.*single->second = add(place);
        } else if (keyword == "additionalItems") {
            const Subschema *others = add(place);
            const ConfigValue *items = place.parent->value->find("items");
            if (items && items->type == ConfigValue::Type::Array)
                schema.otherItems = others;
        } else if (keyword == "definitions" || keyword == "$defs") {
            addChildren(place);
        }
    }

    void readMemberKeyword(Subschema &schema, const Place &place)
    {
        const std::string &keyword = place.value->key;
        if (keyword == "required")
            readRequired(schema, *place.value);
        const bool isDependency
            = keyword == "dependencies" || keyword == "dependentRequired" || keyword == "dependentSchemas";
        if (keyword != "properties" && !isDependency && keyword != "patternProperties")
            return;
        for (const ConfigValue &member : place.value->children) {
            if (m_isTooLarge)
                return;
            const Place &child = m_index.child(place, member);
            if (keyword == "properties")
                schema.members[member.key].schema = add(child);
            else if (isDependency)
                schema.members[member.key].dependencies.push_back(add(child));
            else
                schema.patternMembers.emplace_back(addPattern(member.key, keyword, child), add(child));
        }
    }

    static void readRequired(Subschema &schema, const ConfigValue &names)
    {
        for (const ConfigValue &name : names.children) {
            const auto member = schema.members.try_emplace(name.text).first;
            member->second.isRequired = true;
            schema.required.emplace_back(member->first);
        }
    }

    const StringRule *addPattern(const std::string &source, std::string_view keyword, const Place &place)
    {
        if (const auto known = m_compiled->patterns.find(source); known != m_compiled->patterns.end())
            return &known->second;
        if (m_errors.hasMore)
            return nullptr;
        auto pattern = Pattern::compile(m_compiled->isPlainDraft7 ? source : shortenCategoryNames(source));
        if (!pattern) {
            fail(place, keyword, pattern.error());
            return nullptr;
        }
        m_patternBytes += std::max(pattern->compiledBytes(), source.size());
        if (m_patternBytes > maxCompiledPatternBytes)
            refuseSize({}, "has too many or too large patterns");
        StringRule rule{*std::move(pattern), "must match the pattern " + quote(source)};
        return &m_compiled->patterns.emplace(source, std::move(rule)).first->second;
    }

    void resolve(Entry reference)
    {
        const std::string &keyword = reference.place->value->key;
        const auto target = m_index.resolve(*reference.place, m_budget);
        if (!target)
            return fail(*reference.place, keyword, target.error());
        if (!target->place) {
            const bool isOfDraft7 = target->metaSchema == SchemaDialect::Draft7;
            if (isOfDraft7 || allowsLaterDraft())
                link(reference, isOfDraft7 ? m_metaSchemas.draft7 : m_metaSchemas.later);
            return;
        }
        if (!isKnownSchema(*target->place->value) && !checkForm(*target->place))
            return;
        const ConfigValue *anchor = keyword == "$dynamicRef" ? target->place->value->find("$dynamicAnchor") : nullptr;
        if (!anchor || anchor->text != target->fragment)
            return link(reference, add(*target->place));
        reference.schema->dynamicDefault = add(*target->place);
        reference.schema->dynamicAnchor = anchor->text;
    }

    /// Makes a subschema apply the target of its reference. If possible, the target takes its place. That is not
    /// possible if other keywords count, or if a `$dynamicRef` has to know that the check came through this resource.
    void link(Entry reference, const Subschema *target)
    {
        const ConfigValue &source = *reference.place->parent->value;
        const Context &context = m_bySource[&source];
        if (context.dialect == SchemaDialect::Draft7
            || (isOnlyReference(source) && !m_dynamicAnchors.contains(context.resource)))
            reference.schema->reference = target;
        else
            reference.schema->allOf.insert(reference.schema->allOf.begin(), target);
    }

    void shareDynamicAnchors()
    {
        for (const auto &[source, context] : m_bySource) {
            if (const auto anchors = m_dynamicAnchors.find(context.resource); anchors != m_dynamicAnchors.end())
                context.schema->dynamicAnchors = anchors->second;
        }
    }

    [[nodiscard]] bool isKnownSchema(const ConfigValue &source) const
    {
        return m_bySource.contains(&source) && source.type != ConfigValue::Type::Array;
    }

    /// Refuses a schema that applies itself to the same value again. Also shortens each chain of references to one.
    void refuseCycles()
    {
        struct Visit {
            const Subschema *schema = nullptr;
            Subschemas pending;
        };
        std::map<const Subschema *, Entry> references;
        for (const Entry &reference : m_references)
            references[reference.schema] = reference;
        std::map<const Subschema *, bool> isFinished;
        std::vector<Visit> path(1);
        for (const Entry &reference : m_references) // Each cycle has a reference.
            path.front().pending.push_back(reference.schema);
        while (path.size() > 1 || !path.front().pending.empty()) {
            Visit &visit = path.back();
            if (visit.pending.empty()) {
                if (visit.schema->reference)
                    references[visit.schema].schema->reference = &visit.schema->reference->resolved();
                isFinished[visit.schema] = true;
                path.pop_back();
                continue;
            }
            const Subschema *next = visit.pending.back();
            visit.pending.pop_back();
            const auto [state, isNew] = isFinished.try_emplace(next, false);
            if (isNew) {
                path.push_back({next, appliedInPlace(*next)});
            } else if (!state->second) {
                while (!references.contains(path.back().schema))
                    path.pop_back();
                const Place &place = *references[path.back().schema].place;
                return fail(place, place.value->key,
                            "is part of an endless loop: a schema may refer to itself only for a property or an item");
            }
        }
    }

    void refuseSize(const std::string &pointer, const std::string &reason)
    {
        if (!std::exchange(m_isTooLarge, true))
            addError({pointer, {}, reason});
    }

    void fail(const Place &place, std::string_view keyword, std::string reason)
    {
        if (!m_errors.hasMore)
            addError({place.pointer(), std::string(keyword), std::move(reason)});
    }

    void addError(SchemaFinding error)
    {
        m_errors.hasMore = m_errors.violations.size() == SchemaReport::maxViolations || m_errorBytes > maxErrorBytes;
        m_errorBytes += error.pointer.size();
        if (!m_errors.hasMore)
            m_errors.violations.push_back(std::move(error));
    }

    SchemaIndex m_index;
    MetaSchemas m_metaSchemas;
    const Subschema *m_metaSchema; ///< The one of them that checks this schema.
    SchemaBudget m_budget;
    std::shared_ptr<CompiledSchema> m_compiled = std::make_shared<CompiledSchema>();
    std::map<const ConfigValue *, Context> m_bySource;
    Context *m_context = nullptr; ///< Of the subschema whose keywords are being read.
    std::map<const ConfigValue *, DynamicAnchors *> m_dynamicAnchors; ///< By Context::resource.
    std::set<const ConfigValue *> m_malformed; ///< Their errors are already listed.
    std::deque<Entry> m_pending; ///< Subschemas whose keywords are not read yet.
    std::vector<Entry> m_references; ///< With the place of `$ref` or `$dynamicRef`.
    std::size_t m_patternBytes = 0;
    bool m_isTooLarge = false;
    bool m_needsLaterDraft = false;
    SchemaReport m_errors;
    std::size_t m_errorBytes = 0;
};

} // namespace

Result<std::shared_ptr<const CompiledSchema>, SchemaReport> compileSchema(const ConfigValue &schema,
                                                                          const MetaSchemas &metaSchemas)
{
    // Plain draft 7 comes first, so that later drafts change neither the meaning nor the limits of such a schema.
    Compiler plain(schema, metaSchemas, true);
    auto compiled = plain.compile();
    if (plain.needsLaterDraft())
        return Compiler(schema, metaSchemas, false).compile();
    return compiled;
}

} // namespace nesoi::json_schema
