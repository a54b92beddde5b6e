// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "schema/evaluator.h"

#include "config/encoding.h"
#include "config/format.h"
#include "schema/compiledschema.h"
#include "schema/equalitykey.h"
#include "schema/place.h"

#include <algorithm>
#include <bit>
#include <set>
#include <utility>
#include <vector>

namespace nesoi::json_schema
{

namespace
{

using Type = ConfigValue::Type;

constexpr std::size_t maxAppliedSchemas = 3200; ///< Within each other. This limits the stack.
constexpr std::size_t maxReportBytes = std::size_t{256} * 1024;
constexpr std::size_t maxExplainedAlternatives = 5;

unsigned typeBit(Type type)
{
    return 1U << static_cast<unsigned>(type);
}

/// Returns a phrase such as "a string or null".
std::string describeTypes(unsigned types)
{
    constexpr std::array articles{"", "a ", "a ", "a ", "an ", "an ", "an "};
    std::string text;
    for (std::size_t index = typeNames.size(); index-- > 0;) {
        if ((types >> index & 1U) != 0)
            text.append(text.empty() ? "" : " or ").append(articles[index]).append(typeNames[index]);
    }
    return text;
}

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

bool satisfies(const Decimal &number, const NumberRule &rule)
{
    switch (rule.kind) {
    case NumberRule::Kind::Minimum:
        return std::is_gteq(number.compare(rule.operand));
    case NumberRule::Kind::ExclusiveMinimum:
        return std::is_gt(number.compare(rule.operand));
    case NumberRule::Kind::Maximum:
        return std::is_lteq(number.compare(rule.operand));
    case NumberRule::Kind::ExclusiveMaximum:
        return std::is_lt(number.compare(rule.operand));
    case NumberRule::Kind::MultipleOf:
        break;
    }
    return number.isMultipleOf(rule.operand);
}

/// Runs one check. Its functions return whether to go on: false after a limit, or if no more violations are wanted.
///
/// Some are not inlined, so that their variables stay out of the frames of the recursion.
class Evaluator
{
public:
    /// mayRetype: the check may change the types of strings, so the value must not be a constant object.
    Evaluator(SchemaBudget &budget, bool mayRetype)
        : m_budget(budget)
        , m_mayRetype(mayRetype)
    {
    }

    /// Returns whether run() has changed the value. Then its report is void, because some keywords have seen the
    /// string.
    [[nodiscard]] bool hasRetyped() const { return !m_retyped.empty(); }

    SchemaReport run(const Subschema &schema, const ConfigValue &value)
    {
        apply(schema, {&value});
        return std::move(m_report);
    }

private:
    enum class Mode : std::uint8_t {
        Report, ///< Lists all violations.
        Explain, ///< Stops at the first violation, and keeps it in m_explanation.
        Test, ///< Stops at the first violation, and builds no text.
    };

    bool apply(const Subschema &given, const Place &place)
    {
        const Subschema &schema = given.resolved();
        if (!spend(3, place))
            return false;
        if (m_depth == maxAppliedSchemas)
            return giveUp(place, {}, "the schema and the value are nested too deeply");
        if (!schema.falseKeyword.empty())
            return violate(place, schema.falseKeyword, [] { return "is not allowed"; });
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
        return checkType(schema, place) && checkChoices(schema, place) && checkContent(schema, place)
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
        bool goesOn = checkKeywords(schema, place) && spend(4 + children.size(), place);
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
        const Mode outer = std::exchange(m_mode, mode);
        const bool outerMayRetype = std::exchange(m_mayRetype, mayRetype);
        const std::size_t evaluated = m_evaluated.size();
        const std::size_t retyped = m_retyped.size();
        const bool isValid = apply(schema, place);
        m_mode = outer;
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
            return spend(1, place);
        std::string key;
        if (!spend(20 + place.value->text.size(), place) || !appendKey(key, place))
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

    [[gnu::noinline]] bool checkType(const Subschema &schema, const Place &place)
    {
        const Type type = place.value->type;
        if ((schema.types & typeBit(type)) != 0)
            return true;
        if (type == Type::Number && (schema.types & integerBit) != 0) {
            const auto number = parseNumber(place);
            if (!number || number->isInteger())
                return number.has_value();
        }
        return violate(place, "type", [&] {
            const bool isFraction = type == Type::Number && (schema.types & integerBit) != 0;
            return "must be " + describeTypes(schema.types) + ", not "
                + (isFraction ? "a fraction" : describeTypes(typeBit(type)));
        });
    }

    [[gnu::noinline]] bool checkChoices(const Subschema &schema, const Place &place)
    {
        for (const ChoiceRule &rule : schema.choices) {
            std::string key; // No value has the empty key.
            if ((rule.types & typeBit(place.value->type)) != 0 && !appendKey(key, place))
                return false;
            if (!spendOnSearch(key, rule.keys.size(), place))
                return false;
            if (!std::ranges::binary_search(rule.keys, key)
                && !violate(place, rule.keyword, [&] { return rule.reason; }))
                return false;
        }
        return true;
    }

    [[gnu::noinline]] bool checkContent(const Subschema &schema, const Place &place)
    {
        const std::size_t size = place.value->children.size();
        switch (place.value->type) {
        case Type::Number:
            return schema.numberRules.empty() || checkNumber(schema, place);
        case Type::String:
            return checkLength(schema.length, place) && checkString(schema.pattern, "pattern", place)
                && checkString(schema.format, "format", place);
        case Type::Array:
            return checkSize(size, schema.itemCount, "minItems", "maxItems", "item", place) && checkItems(schema, place)
                && (!schema.contains || checkContains(schema, place))
                && (!schema.hasUniqueItems || size < 2 || checkUniqueItems(place));
        case Type::Object:
            return checkSize(size, schema.memberCount, "minProperties", "maxProperties", "member", place)
                && checkMembers(schema, place);
        default:
            return true;
        }
    }

    [[gnu::noinline]] bool checkNumber(const Subschema &schema, const Place &place)
    {
        const auto number = parseNumber(place);
        return number && std::ranges::all_of(schema.numberRules, [&](const NumberRule &rule) {
                   return spend(rule.kind == NumberRule::Kind::MultipleOf ? 64 + number->digits.size() : 1, place)
                       && (satisfies(*number, rule) || violate(place, rule.keyword, [&] { return rule.reason; }));
               });
    }

    bool checkSize(std::size_t size, const SizeRange &range, const char *minKeyword, const char *maxKeyword,
                   const char *unit, const Place &place)
    {
        const auto violateLimit = [&](const char *keyword, const char *start, std::size_t limit) {
            return violate(place, keyword,
                           [&] { return start + std::to_string(limit) + ' ' + unit + (limit == 1 ? "" : "s"); });
        };
        return (size >= range.min || violateLimit(minKeyword, "must have at least ", range.min))
            && (size <= range.max || violateLimit(maxKeyword, "must have at most ", range.max));
    }

    [[gnu::noinline]] bool checkLength(const SizeRange &range, const Place &place)
    {
        const std::string &text = place.value->text;
        if (text.size() / 4 >= range.min && text.size() <= range.max)
            return true;
        if (!spend(text.size() / 8, place))
            return false;
        return checkSize(countCharacters(text), range, "minLength", "maxLength", "character", place);
    }

    bool checkString(const StringRule *rule, const char *keyword, const Place &place)
    {
        return !rule || search(*rule, place.value->text, keyword, place)
            || violate(place, keyword, [&] { return rule->reason; });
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
            if (m_report.unfinished || (count >= range.min && !needsAll))
                break;
            if (const Place item{&value, &place}; matches(*schema.contains, item)) {
                noteEvaluated(item);
                ++count;
            }
        }
        if (count == 0 && range.min == 1)
            return violate(place, "contains",
                           [] { return "must have an item that matches the schema of \"contains\""; });
        return !m_report.unfinished && checkSize(count, range, "minContains", "maxContains", "matching item", place);
    }

    [[gnu::noinline]] bool checkUniqueItems(const Place &place)
    {
        std::map<std::string, std::size_t> firstIndexes;
        const auto &items = place.value->children;
        for (std::size_t index = 0; index < items.size(); ++index) {
            const Place item{&items[index], &place};
            std::string key;
            if (!appendKey(key, item) || !spend(10, place) || !spendOnSearch(key, firstIndexes.size(), place))
                return false;
            const std::size_t first = firstIndexes.try_emplace(std::move(key), index).first->second;
            if (first != index
                && !violate(item, "uniqueItems", [&] { return "must differ from item " + std::to_string(first); }))
                return false;
        }
        return true;
    }

    bool checkMembers(const Subschema &schema, const Place &place)
    {
        if (schema.members.empty() && schema.patternMembers.empty() && !schema.otherMembers && !schema.memberNames)
            return true;
        std::size_t requiredCount = 0;
        for (const ConfigValue &value : place.value->children) {
            const Place member{&value, &place};
            if (!spendOnSearch(value.key, schema.members.size(), member))
                return false;
            const auto entry = schema.members.find(value.key);
            const MemberRule *rule = entry == schema.members.end() ? nullptr : &entry->second;
            requiredCount += rule && rule->isRequired ? 1 : 0;
            if ((schema.memberNames && !checkName(*schema.memberNames, member))
                || !checkMember(schema, rule ? rule->schema : nullptr, member)
                || (rule && !applyAll(rule->dependencies, place)))
                return false;
        }
        return requiredCount == schema.required.size() || reportMissingMembers(schema, place);
    }

    /// named: the schema that `properties` has for the member, or null.
    bool checkMember(const Subschema &object, const Subschema *named, const Place &member)
    {
        if (named && !apply(*named, member))
            return false;
        bool isCovered = named != nullptr;
        for (const auto &[name, schema] : object.patternMembers) {
            const bool isMatch = search(*name, member.value->key, "patternProperties", member);
            if (m_report.unfinished || (isMatch && !apply(*schema, member)))
                return false;
            isCovered = isCovered || isMatch;
        }
        if (isCovered || object.otherMembers)
            noteEvaluated(member);
        return isCovered || !object.otherMembers || apply(*object.otherMembers, member);
    }

    [[gnu::noinline]] bool checkName(const Subschema &schema, const Place &member)
    {
        if (!spend(4 + member.value->key.size() / 8, member))
            return false;
        const ConfigValue name{.type = Type::String, .text = member.value->key, .key = member.value->key};
        const Place place{&name, member.parent};
        return matches(schema, place, m_mode == Mode::Test ? Mode::Test : Mode::Explain)
            || violate(member, "propertyNames", [&] { return "has a name that " + m_explanation.reason; });
    }

    [[gnu::noinline]] bool reportMissingMembers(const Subschema &schema, const Place &place)
    {
        if (m_mode == Mode::Test)
            return false;
        std::set<std::string_view> present;
        for (const ConfigValue &member : place.value->children) {
            if (!spend(10, place) || !spendOnSearch(member.key, present.size(), place))
                return false;
            present.insert(member.key);
        }
        const bool isDependency = !schema.requiredBy.empty();
        return std::ranges::all_of(schema.required, [&](std::string_view name) {
            const auto reason = [&] {
                return "must have the key " + quote(name)
                    + (isDependency ? ", because it has " + schema.requiredBy : "");
            };
            return spendOnSearch(name, present.size(), place)
                && (present.contains(name) || violate(place, schema.requiredKeyword, reason));
        });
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
            if (!spendOnSearch(schema.dynamicAnchor, anchors->size(), place))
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
            && !violate(place, "not", [] { return "must not match the schema of \"not\""; }))
            return false;
        const Subschema *branch = nullptr;
        if (schema.condition)
            branch = matches(*schema.condition, place) ? schema.then : schema.otherwise;
        return !m_report.unfinished && (!branch || apply(*branch, place));
    }

    bool checkAlternatives(const Subschemas &alternatives, bool isOneOf, const Place &place)
    {
        std::size_t first = 0; // Alternatives count from 1.
        for (std::size_t number = 1; number <= alternatives.size() && !m_report.unfinished; ++number) {
            if (!matches(*alternatives[number - 1], place))
                continue;
            if (!isOneOf && place.value != m_tracked) // Otherwise each alternative that matches counts.
                return true;
            if (isOneOf && first != 0) {
                return violate(place, "oneOf", [&] {
                    return "must match only one alternative, but matches " + std::to_string(first) + " and "
                        + std::to_string(number);
                });
            }
            first = number;
        }
        // Strings stay strings if any alternative accepts that.
        for (std::size_t index = 0; m_mayRetype && first == 0 && index < alternatives.size(); ++index) {
            if (matches(*alternatives[index], place, Mode::Test, true) || m_report.unfinished)
                first = index + 1;
        }
        if (first != 0 || m_mode == Mode::Test)
            return first != 0 && !m_report.unfinished;
        if (const Subschema *intended = findIntended(alternatives, place))
            return apply(*intended, place);
        return violate(place, isOneOf ? "oneOf" : "anyOf", [&] { return explainAlternatives(alternatives, place); });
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
            if (!spendOnSearch(member.key, schema.members.size(), place))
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
        if (m_mode == Mode::Explain)
            return reason;
        const std::size_t prefix = place.pointer().size();
        for (std::size_t index = 0; index < std::min(alternatives.size(), maxExplainedAlternatives); ++index) {
            if (matches(*alternatives[index], place, Mode::Explain, m_mayRetype) || m_report.unfinished)
                break;
            reason += (index == 0 ? ": (" : "; (") + std::to_string(index + 1) + ") ";
            if (m_explanation.pointer.size() > prefix)
                reason += abbreviate(std::string_view(m_explanation.pointer).substr(prefix)) + ' ';
            reason += m_explanation.reason;
        }
        return alternatives.size() > maxExplainedAlternatives ? reason + "; …" : reason;
    }

    bool search(const StringRule &rule, std::string_view text, const char *keyword, const Place &place)
    {
        const auto isMatch = m_matcher.search(rule.pattern, text, m_budget);
        if (isMatch)
            return *isMatch;
        if (m_budget.steps == 0 && std::string_view(keyword) == "format") // The schema has no pattern to mend.
            return giveUp(place, keyword, "the check takes too many steps; simplify the schema");
        return giveUp(
            place, keyword,
            m_budget.steps == 0
                ? "the pattern takes too many steps; begin it with ^, and avoid nested repetitions such as (a+)+"
                : "the pattern needs too much memory; repeat a class instead of a group");
    }

    std::optional<Decimal> parseNumber(const Place &place)
    {
        if (!spend(3 + place.value->text.size() / 2, place))
            return std::nullopt;
        auto number = Decimal::parse(place.value->text);
        if (!number)
            giveUp(place, {}, "the exponent of a number is too long");
        return number;
    }

    bool appendKey(std::string &key, const Place &place)
    {
        return appendEqualityKey(key, *place.value, m_budget)
            || (spend(1, place) && giveUp(place, {}, "the exponent of a number is too long"));
    }

    /// Pays for finding a key among sorted ones.
    bool spendOnSearch(std::string_view key, std::size_t count, const Place &place)
    {
        return spend((1 + std::bit_width(count)) * (1 + key.size() / 64), place);
    }

    bool spend(std::uint64_t steps, const Place &place)
    {
        return !m_report.unfinished
            && (m_budget.spend(steps) || giveUp(place, {}, "the check takes too many steps; simplify the schema"));
    }

    [[gnu::noinline]] bool giveUp(const Place &place, std::string_view keyword, const char *cause)
    {
        if (!m_report.unfinished)
            m_report.unfinished
                = {place.pointer(), std::string(keyword), std::string("could not be checked: ") + cause};
        return false;
    }

    /// Builds the reason only if it is wanted.
    template <typename MakeReason>
    [[gnu::noinline]] bool violate(const Place &place, std::string_view keyword, MakeReason makeReason)
    {
        if (m_mode == Mode::Test || m_report.unfinished)
            return false;
        return record({place.pointer(), std::string(keyword), makeReason()}, place);
    }

    bool record(SchemaFinding finding, const Place &place)
    {
        const std::size_t bytes = finding.pointer.size() + finding.reason.size();
        if (!spend(100 + bytes, place))
            return false;
        if (m_mode == Mode::Explain) {
            m_explanation = std::move(finding);
            return false;
        }
        auto &violations = m_report.violations;
        if (std::ranges::find(violations, finding) != violations.end())
            return true;
        m_report.hasMore = violations.size() == SchemaReport::maxViolations || m_reportBytes > maxReportBytes;
        if (!m_report.hasMore)
            violations.push_back(std::move(finding));
        m_reportBytes += bytes;
        return !m_report.hasMore;
    }

    SchemaBudget &m_budget;
    bool m_mayRetype;
    std::vector<ConfigValue *> m_retyped; ///< The strings that have become numbers or booleans.
    PatternMatcher m_matcher;
    Mode m_mode = Mode::Report;
    std::size_t m_depth = 0;
    std::vector<const DynamicAnchors *> m_resources; ///< Those that the check is in, the outermost first.
    const ConfigValue *m_tracked = nullptr; ///< The value of the innermost schema with an `unevaluated…` keyword.
    std::vector<const ConfigValue *> m_evaluated; ///< The children of tracked values that keywords have evaluated.
    SchemaReport m_report;
    std::size_t m_reportBytes = 0;
    SchemaFinding m_explanation;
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
