// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/evaluator.h"

#include "common/files/formats/format.h"
#include "common/schema/assertions.h"
#include "common/schema/checkrun.h"
#include "common/schema/compiledschema.h"
#include "common/schema/place.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::json_schema
{

namespace
{

using Type = ConfigValue::Type;
using Mode = CheckRun::Mode;

constexpr std::size_t maxAppliedSchemas = 3200; ///< Within each other. This limits the stack.
constexpr std::size_t maxExplainedAlternatives = 5;

/// Returns the type of the number or boolean that a string spells as in JSON, or else String.
Type spelledType(const std::string &text)
{
    constexpr std::size_t maxNumberBytes = 100;
    if (text == "true" || text == "false")
        return Type::Boolean;
    if (text.size() > maxNumberBytes || text.find_first_not_of("0123456789+-.eE") != std::string::npos)
        return Type::String;
    return parseStrictJson(text) && Decimal::parse(text) ? Type::Number : Type::String;
}

/// Returns whether `type` allows some value of a type.
bool allowsType(const Subschema &schema, Type type)
{
    return (schema.types & (typeBit(type) | (type == Type::Number ? integerBit : 0))) != 0;
}

/// Applies subschemas to a value and its parts. As in CheckRun, its functions return whether the check continues.
///
/// Some are not inlined, so that their variables stay out of the frames of the recursion.
class Evaluator
{
public:
    /// mayRetype: the check may change the types of strings, so the value must not be a constant object.
    Evaluator(SchemaBudget &budget, bool mayRetype)
        : m_run(budget)
        , m_mayRetype(mayRetype)
    {
    }

    /// Returns whether run() has changed the value. Then its report is void, because some keywords have seen the
    /// string.
    [[nodiscard]] bool hasRetyped() const { return !m_retyped.empty(); }

    SchemaReport run(const Subschema &schema, const ConfigValue &value)
    {
        apply(schema, {&value});
        return m_run.takeReport();
    }

private:
    bool apply(const Subschema &given, const Place &place)
    {
        const Subschema &schema = given.resolved();
        if (!m_run.spend(3, place))
            return false;
        if (m_depth == maxAppliedSchemas)
            return m_run.giveUp(place, {}, "the schema and the value are nested too deeply");
        if (!schema.falseKeyword.empty())
            return m_run.violate(place, schema.falseKeyword, [] { return "is not allowed"; });
        if (m_mayRetype && place.value->type == Type::String && !retypeIfNeeded(schema, place))
            return false;
        ++m_depth;
        const bool hasScope = schema.dynamicAnchors || schema.unevaluatedItems || schema.unevaluatedMembers;
        const bool goesOn = hasScope ? checkInScope(schema, place) : checkKeywords(schema, place);
        --m_depth;
        return goesOn;
    }

    bool checkKeywords(const Subschema &schema, const Place &place)
    {
        return checkType(m_run, schema, place) && checkChoices(m_run, schema, place) && checkContent(schema, place)
            && checkCombinations(schema, place);
    }

    /// Checks a schema that has to know what the schemas in it evaluate, or that offers them dynamic anchors.
    [[gnu::noinline]] bool checkInScope(const Subschema &schema, const Place &place)
    {
        const bool entersResource
            = schema.dynamicAnchors && (m_resources.empty() || m_resources.back() != schema.dynamicAnchors);
        if (entersResource)
            m_resources.push_back(schema.dynamicAnchors);
        const Subschema *rest = place.value->type == Type::Array ? schema.unevaluatedItems : schema.unevaluatedMembers;
        const bool goesOn = rest && !place.value->children.empty() ? checkWithUnevaluated(schema, *rest, place)
                                                                   : checkKeywords(schema, place);
        if (entersResource)
            m_resources.pop_back();
        return goesOn;
    }

    /// rest: applies to the items or members that no other keyword has evaluated.
    bool checkWithUnevaluated(const Subschema &schema, const Subschema &rest, const Place &place)
    {
        const auto &children = place.value->children;
        const std::size_t start = m_evaluated.size();
        const ConfigValue *outer = std::exchange(m_tracked, place.value);
        bool goesOn = checkKeywords(schema, place) && m_run.spend(4 + children.size(), place);
        m_tracked = outer;
        std::vector<bool> isEvaluated(goesOn ? children.size() : 0);
        for (std::size_t entry = start; goesOn && entry < m_evaluated.size(); ++entry)
            isEvaluated[static_cast<std::size_t>(m_evaluated[entry] - children.data())] = true;
        m_evaluated.resize(start);
        for (std::size_t index = 0; goesOn && index < children.size(); ++index) {
            const Place child{&children[index], &place};
            noteEvaluated(child);
            goesOn = isEvaluated[index] || apply(rest, child);
        }
        return goesOn;
    }

    void noteEvaluated(const Place &child)
    {
        if (child.parent->value == m_tracked)
            m_evaluated.push_back(child.value);
    }

    /// Returns whether a value is valid, and reports no violation. After a limit the result means nothing, but then
    /// spend() and violate() stop the check.
    bool matches(const Subschema &schema, const Place &place, Mode mode = Mode::Test, bool mayRetype = false)
    {
        const Mode outer = m_run.exchangeMode(mode);
        const bool outerMayRetype = std::exchange(m_mayRetype, mayRetype);
        const std::size_t evaluated = m_evaluated.size();
        const std::size_t retyped = m_retyped.size();
        const bool isValid = apply(schema, place);
        m_run.exchangeMode(outer);
        m_mayRetype = outerMayRetype;
        if (!isValid) {
            m_evaluated.resize(evaluated);
            undoRetyping(retyped);
        }
        return isValid;
    }

    /// Turns a string into the number or boolean that it spells, if the schema refuses the string but not that type.
    [[gnu::noinline]] bool retypeIfNeeded(const Subschema &schema, const Place &place)
    {
        if (allowsType(schema, Type::String) && schema.choices.empty())
            return true;
        const Type type = spelledType(place.value->text);
        if (type == Type::String || !allowsType(schema, type))
            return m_run.spend(1, place);
        std::string key;
        if (!m_run.spend(20 + place.value->text.size(), place) || !m_run.appendKey(key, place))
            return false;
        const auto needsType = [&](const ChoiceRule &rule) {
            return (rule.types & typeBit(type)) != 0 && !std::ranges::binary_search(rule.keys, key);
        };
        if (!allowsType(schema, Type::String) || std::ranges::any_of(schema.choices, needsType))
            m_retyped.emplace_back(const_cast<ConfigValue *>(place.value))->type = type;
        return true;
    }

    /// count: of the values that keep their new types.
    void undoRetyping(std::size_t count)
    {
        for (; m_retyped.size() > count; m_retyped.pop_back())
            m_retyped.back()->type = Type::String;
    }

    [[gnu::noinline]] bool checkContent(const Subschema &schema, const Place &place)
    {
        const std::size_t size = place.value->children.size();
        switch (place.value->type) {
        case Type::Number:
            return schema.numberRules.empty() || checkNumber(m_run, schema, place);
        case Type::String:
            return checkLength(m_run, schema.length, place) && checkString(m_run, schema.pattern, "pattern", place)
                && checkString(m_run, schema.format, "format", place);
        case Type::Array:
            return checkSize(m_run, size, schema.itemCount, "minItems", "maxItems", "item", place)
                && checkItems(schema, place) && (!schema.contains || checkContains(schema, place))
                && (!schema.hasUniqueItems || size < 2 || checkUniqueItems(m_run, place));
        case Type::Object:
            return checkSize(m_run, size, schema.memberCount, "minProperties", "maxProperties", "member", place)
                && checkMembers(schema, place);
        default:
            return true;
        }
    }

    bool checkItems(const Subschema &schema, const Place &place)
    {
        const auto &items = place.value->children;
        for (std::size_t index = 0; index < items.size(); ++index) {
            const Subschema *rule = index < schema.firstItems.size() ? schema.firstItems[index] : schema.otherItems;
            if (!rule)
                break;
            const Place item{&items[index], &place};
            noteEvaluated(item);
            if (!apply(*rule, item))
                return false;
        }
        return true;
    }

    [[gnu::noinline]] bool checkContains(const Subschema &schema, const Place &place)
    {
        const SizeRange &range = schema.containsCount;
        const bool needsAll = place.value == m_tracked || range.max < place.value->children.size();
        std::size_t count = 0;
        for (const ConfigValue &value : place.value->children) {
            if (m_run.isUnfinished() || (count >= range.min && !needsAll))
                break;
            if (const Place item{&value, &place}; matches(*schema.contains, item)) {
                noteEvaluated(item);
                ++count;
            }
        }
        if (count == 0 && range.min == 1)
            return m_run.violate(place, "contains",
                                 [] { return "must have an item that matches the schema of \"contains\""; });
        return !m_run.isUnfinished()
            && checkSize(m_run, count, range, "minContains", "maxContains", "matching item", place);
    }

    bool checkMembers(const Subschema &schema, const Place &place)
    {
        if (schema.members.empty() && schema.patternMembers.empty() && !schema.otherMembers && !schema.memberNames)
            return true;
        std::size_t requiredCount = 0;
        for (const ConfigValue &value : place.value->children) {
            const Place member{&value, &place};
            if (!m_run.spendOnSearch(value.key, schema.members.size(), member))
                return false;
            const auto entry = schema.members.find(value.key);
            const MemberRule *rule = entry == schema.members.end() ? nullptr : &entry->second;
            requiredCount += rule && rule->isRequired ? 1 : 0;
            if ((schema.memberNames && !checkName(*schema.memberNames, member))
                || !checkMember(schema, rule ? rule->schema : nullptr, member)
                || (rule && !applyAll(rule->dependencies, place)))
                return false;
        }
        return requiredCount == schema.required.size() || reportMissingMembers(m_run, schema, place);
    }

    /// named: the schema that `properties` has for the member, or null.
    bool checkMember(const Subschema &object, const Subschema *named, const Place &member)
    {
        if (named && !apply(*named, member))
            return false;
        bool isCovered = named != nullptr;
        for (const auto &[name, schema] : object.patternMembers) {
            const bool isMatch = m_run.search(*name, member.value->key, "patternProperties", member);
            if (m_run.isUnfinished() || (isMatch && !apply(*schema, member)))
                return false;
            isCovered = isCovered || isMatch;
        }
        if (isCovered || object.otherMembers)
            noteEvaluated(member);
        return isCovered || !object.otherMembers || apply(*object.otherMembers, member);
    }

    [[gnu::noinline]] bool checkName(const Subschema &schema, const Place &member)
    {
        if (!m_run.spend(4 + member.value->key.size() / 8, member))
            return false;
        const ConfigValue name{.type = Type::String, .text = member.value->key, .key = member.value->key};
        const Place place{&name, member.parent};
        return matches(schema, place, m_run.mode() == Mode::Test ? Mode::Test : Mode::Explain)
            || m_run.violate(member, "propertyNames", [&] { return "has a name that " + m_run.explanation().reason; });
    }

    bool applyAll(const Subschemas &schemas, const Place &place)
    {
        for (const Subschema *schema : schemas) {
            if (!apply(*schema, place))
                return false;
        }
        return true;
    }

    /// Applies the schema that has the anchor of a `$dynamicRef` in the outermost resource.
    [[gnu::noinline]] bool applyDynamicReference(const Subschema &schema, const Place &place)
    {
        for (const DynamicAnchors *anchors : m_resources) {
            if (!m_run.spendOnSearch(schema.dynamicAnchor, anchors->size(), place))
                return false;
            if (const auto target = anchors->find(schema.dynamicAnchor); target != anchors->end())
                return apply(*target->second, place); // It may change m_resources, but the loop ends here.
        }
        return apply(*schema.dynamicDefault, place);
    }

    bool checkCombinations(const Subschema &schema, const Place &place)
    {
        if (!applyAll(schema.allOf, place) || (schema.dynamicDefault && !applyDynamicReference(schema, place)))
            return false;
        if ((!schema.anyOf.empty() && !checkAlternatives(schema.anyOf, false, place))
            || (!schema.oneOf.empty() && !checkAlternatives(schema.oneOf, true, place)))
            return false;
        if (schema.negated && matches(*schema.negated, place)
            && !m_run.violate(place, "not", [] { return "must not match the schema of \"not\""; }))
            return false;
        const Subschema *branch = nullptr;
        if (schema.condition)
            branch = matches(*schema.condition, place) ? schema.then : schema.otherwise;
        return !m_run.isUnfinished() && (!branch || apply(*branch, place));
    }

    bool checkAlternatives(const Subschemas &alternatives, bool isOneOf, const Place &place)
    {
        std::size_t first = 0; // Alternatives count from 1.
        for (std::size_t number = 1; number <= alternatives.size() && !m_run.isUnfinished(); ++number) {
            if (!matches(*alternatives[number - 1], place))
                continue;
            if (!isOneOf && place.value != m_tracked) // Otherwise each alternative that matches counts.
                return true;
            if (isOneOf && first != 0) {
                return m_run.violate(place, "oneOf", [&] {
                    return "must match only one alternative, but matches " + std::to_string(first) + " and "
                        + std::to_string(number);
                });
            }
            first = number;
        }
        // Strings stay strings if any alternative accepts that.
        for (std::size_t index = 0; m_mayRetype && first == 0 && index < alternatives.size(); ++index) {
            if (matches(*alternatives[index], place, Mode::Test, true) || m_run.isUnfinished())
                first = index + 1;
        }
        if (first != 0 || m_run.mode() == Mode::Test)
            return first != 0 && !m_run.isUnfinished();
        if (const Subschema *intended = findIntended(alternatives, place))
            return apply(*intended, place);
        return m_run.violate(place, isOneOf ? "oneOf" : "anyOf",
                             [&] { return explainAlternatives(alternatives, place); });
    }

    /// Returns the alternative that the author of the value probably meant, if there is exactly one.
    const Subschema *findIntended(const Subschemas &alternatives, const Place &place)
    {
        const Subschema *intended = nullptr;
        for (const Subschema *alternative : alternatives) {
            if (isSameKind(alternative->resolved(), place) && std::exchange(intended, alternative))
                return nullptr;
        }
        return intended;
    }

    /// Returns whether a value has the type that a schema wants, and its constant members, such as "kind": "file".
    bool isSameKind(const Subschema &schema, const Place &place)
    {
        const Type type = place.value->type;
        if (m_mayRetype && type == Type::String && allowsType(schema, spelledType(place.value->text)))
            return true;
        if (!allowsType(schema, type) || type != Type::Object)
            return allowsType(schema, type);
        return std::ranges::all_of(place.value->children, [&](const ConfigValue &member) {
            if (!m_run.spendOnSearch(member.key, schema.members.size(), place))
                return false;
            const auto entry = schema.members.find(member.key);
            if (entry == schema.members.end() || !entry->second.schema)
                return true;
            const Subschema &rule = entry->second.schema->resolved();
            const std::size_t retyped = m_retyped.size();
            const bool fits = rule.choices.empty() || rule.choices.front().keys.size() != 1
                || matches(rule, {&member, &place}, Mode::Test, m_mayRetype);
            undoRetyping(retyped);
            return fits;
        });
    }

    /// Returns a reason that has the first violation of each alternative.
    std::string explainAlternatives(const Subschemas &alternatives, const Place &place)
    {
        std::string reason = "must match one of " + std::to_string(alternatives.size()) + " alternatives";
        if (m_run.mode() == Mode::Explain)
            return reason;
        const std::size_t prefix = place.pointer().size();
        for (std::size_t index = 0; index < std::min(alternatives.size(), maxExplainedAlternatives); ++index) {
            if (matches(*alternatives[index], place, Mode::Explain, m_mayRetype) || m_run.isUnfinished())
                break;
            reason += (index == 0 ? ": (" : "; (") + std::to_string(index + 1) + ") ";
            if (m_run.explanation().pointer.size() > prefix)
                reason += abbreviate(std::string_view(m_run.explanation().pointer).substr(prefix)) + ' ';
            reason += m_run.explanation().reason;
        }
        return alternatives.size() > maxExplainedAlternatives ? reason + "; …" : reason;
    }

    CheckRun m_run;
    bool m_mayRetype;
    std::vector<ConfigValue *> m_retyped; ///< The strings that have become numbers or booleans.
    std::size_t m_depth = 0;
    std::vector<const DynamicAnchors *> m_resources; ///< Those that the check is in, the outermost first.
    const ConfigValue *m_tracked = nullptr; ///< The value of the innermost schema with an `unevaluated…` keyword.
    std::vector<const ConfigValue *> m_evaluated; ///< The children of tracked values that keywords have evaluated.
};

} // namespace

SchemaReport evaluate(const Subschema &schema, const ConfigValue &value, SchemaBudget &budget)
{
    return Evaluator(budget, false).run(schema, value);
}

SchemaReport evaluateUntyped(const Subschema &schema, ConfigValue &value, SchemaBudget &budget)
{
    // A new type can select another branch of `if`, which can retype more. The first run without a change decides.
    while (true) {
        Evaluator evaluator(budget, true);
        SchemaReport report = evaluator.run(schema, value);
        if (!evaluator.hasRetyped())
            return report;
        if (report.unfinished)
            return {.unfinished = std::move(report.unfinished)};
    }
}

} // namespace nesoi::json_schema
