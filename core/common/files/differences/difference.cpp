// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/differences/difference.h"

#include "common/files/differences/itemchanges.h"
#include "common/files/masking/secretlines.h"
#include "common/values/jsonsyntax.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>

namespace nesoi
{

namespace
{

using ItemTexts = std::vector<std::string>;

constexpr std::size_t noItem = std::string::npos;

/// The indexes of an item that was replaced. One of them is noItem if it was added or removed.
struct ItemPair {
    std::size_t before = noItem;
    std::size_t after = noItem;
};

/// Returns the items that differ. Those between the same two common items are paired in their order.
std::vector<ItemPair> findChangedItems(const ItemTexts &before, const ItemTexts &after)
{
    std::vector<ItemPair> changed;
    for (ItemChange rest :
         diffItems({before.begin(), before.end()}, {after.begin(), after.end()}, DiffEffort::Limited)) {
        while (rest.before < rest.beforeEnd || rest.after < rest.afterEnd) {
            const ItemPair pair{rest.before < rest.beforeEnd ? rest.before++ : noItem,
                                rest.after < rest.afterEnd ? rest.after++ : noItem};
            if (pair.before == noItem || pair.after == noItem || before[pair.before] != after[pair.after])
                changed.push_back(pair);
        }
    }
    return changed;
}

ItemTexts printElements(const std::vector<ConfigValue> &elements)
{
    ItemTexts texts;
    std::ranges::transform(elements, std::back_inserter(texts), printCompact);
    return texts;
}

std::string keyOfElement(const std::string &key, const ItemPair &pair)
{
    return key + '[' + std::to_string(pair.after == noItem ? pair.before : pair.after) + ']';
}

bool areIdentical(const ConfigValue &a, const ConfigValue &b)
{
    return a.type == b.type && a.key == b.key && a.text == b.text
        && std::ranges::equal(a.children, b.children, areIdentical);
}

ItemTexts splitIntoLines(std::string_view text, bool keepsCarriageReturns)
{
    ItemTexts lines;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        lines.emplace_back(line.substr(0, line.size() - (!keepsCarriageReturns && line.ends_with('\r') ? 1 : 0)));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
    }
    return lines;
}

/// Returns the parts of a text for which its masks stand, one after the other.
std::string hiddenParts(ComparedText text)
{
    std::string hidden;
    for (std::size_t mask = text.shown.find(secretMask); mask != std::string_view::npos;) {
        text.plain.remove_prefix(std::min(mask, text.plain.size()));
        text.shown.remove_prefix(mask + secretMask.size());
        mask = text.shown.find(secretMask);
        const std::string_view part
            = text.plain.substr(0,
                                mask == std::string_view::npos ? text.plain.rfind(text.shown)
                                                               : text.plain.find(text.shown.substr(0, mask)));
        hidden.append(part).append("\n");
        text.plain.remove_prefix(part.size());
    }
    return hidden;
}

bool hideDifferentSecrets(const ComparedText &before, const ComparedText &after)
{
    return before.plain != before.shown && after.plain != after.shown && hiddenParts(before) != hiddenParts(after);
}

class DifferenceSearch
{
public:
    DifferenceSearch(const Secrets *secrets, bool isExact)
        : m_secrets(secrets)
        , m_isExact(isExact)
    {
    }

    ExactDifferences run(const ConfigValue *before, const ConfigValue *after) &&
    {
        // A new or deleted configuration is listed by its members or lines.
        const ConfigValue *only = before && after ? nullptr : before ? before : after;
        const bool isListed = only && (!only->children.empty() || isText(only));
        const ConfigValue empty{only ? only->type : ConfigValue::Type::Null};
        if (isListed && !isSecret(only))
            compare({}, before ? before : &empty, after ? after : &empty);
        else if (before || after)
            compare({}, before, after);
        return {std::move(m_differences), m_changesOrder};
    }

private:
    static bool isText(const ConfigValue *value) { return value->text.contains('\n'); }
    bool isSecret(const ConfigValue *value) const { return m_secrets && value && m_secrets->contains(*value); }

    void compare(const std::string &key, const ConfigValue *before, const ConfigValue *after)
    {
        const bool hasSecret = isSecret(before) || isSecret(after);
        if (before && after && before->type == after->type && !hasSecret) {
            if (before->type == ConfigValue::Type::Object)
                return compareMembers(key, *before, *after);
            if (before->type == ConfigValue::Type::Array)
                return compareElements(key, before->children, after->children);
            if ((isText(before) || isText(after)) && compareLines(key, before->text, after->text))
                return;
        }
        const auto print = [&](const ConfigValue *value) -> std::optional<std::string> {
            if (!value)
                return std::nullopt;
            if (!hasSecret)
                return printCompact(m_secrets ? m_secrets->masked(*value) : *value);
            const std::string shown = maskAroundReferences(value->text);
            return shown == secretMask ? shown : printCompact(ConfigValue::string(shown));
        };
        if (before && after && (m_isExact ? areIdentical(*before, *after) : haveSameValues(*before, *after)))
            return;
        ConfigDifference &difference = m_differences.emplace_back(ConfigDifference{key, print(before), print(after)});
        difference.changesSecret = m_secrets && difference.before && difference.after
            && hideDifferentSecrets({printCompact(*before), *difference.before},
                                    {printCompact(*after), *difference.after});
    }

    [[nodiscard]] std::string keyOf(const std::string &parent, const ConfigValue &member) const
    {
        return keyOfMember(parent, m_secrets ? m_secrets->maskedKey(member) : member.key, false);
    }

    void compareMembers(const std::string &key, const ConfigValue &before, const ConfigValue &after)
    {
        std::map<std::string_view, const ConfigValue *> old;
        for (const ConfigValue &member : before.children)
            old.emplace(member.key, &member);
        const ConfigValue *previous = before.children.data();
        for (const ConfigValue &member : after.children) {
            const auto entry = old.extract(member.key);
            if (entry && std::exchange(previous, entry.mapped()) > entry.mapped())
                m_changesOrder = true;
            if (entry && member.children.empty() && areIdentical(*entry.mapped(), member))
                continue; // Masking its key would take most of the time.
            compare(keyOf(key, member), entry ? entry.mapped() : nullptr, &member);
        }
        for (const ConfigValue &member : before.children) {
            if (old.contains(member.key))
                compare(keyOf(key, member), &member, nullptr);
        }
    }

    void compareElements(const std::string &key, const std::vector<ConfigValue> &before,
                         const std::vector<ConfigValue> &after)
    {
        for (const auto [b, a] : findChangedItems(printElements(before), printElements(after)))
            compare(keyOfElement(key, {b, a}), b == noItem ? nullptr : &before[b], a == noItem ? nullptr : &after[a]);
    }

    /// Returns false if no line differs.
    bool compareLines(const std::string &key, std::string before, std::string after)
    {
        if (linesOfText(before) == linesOfText(after))
            return false;
        const bool hasCarriageReturns = lineEndsOf(before) != lineEndsOf(after) || lineEndsOf(after) == LineEnds::Mixed;
        if (!before.empty() && !after.empty() && before.ends_with('\n') != after.ends_with('\n')) {
            before += '\n'; // The last line end that only one of them has becomes an empty line.
            after += '\n';
        }
        for (ConfigDifference &line :
             findLineDifferences({before, m_secrets ? maskSecretsInText(before) : before},
                                 {after, m_secrets ? maskSecretsInText(after) : after}, hasCarriageReturns))
            m_differences.emplace_back(std::move(line)).key = key;
        return true;
    }

    const Secrets *m_secrets;
    bool m_isExact;
    bool m_changesOrder = false;
    std::vector<ConfigDifference> m_differences;
};

using MemberPair = std::pair<const ConfigValue *, const ConfigValue *>;

/// Pairs the members of two objects in the order of the first. One that only the second has follows its predecessor.
std::vector<MemberPair> pairMembers(const ConfigValue &first, const ConfigValue &second)
{
    std::map<std::string_view, std::size_t> places; // Count from 1
    std::vector<std::vector<MemberPair>> groups(1);
    for (const ConfigValue &member : first.children) {
        places.emplace(member.key, groups.size());
        groups.push_back({{&member, nullptr}});
    }
    std::size_t place = 0;
    for (const ConfigValue &member : second.children) {
        if (const auto found = places.find(member.key); found != places.end()) {
            place = found->second;
            groups[place].front().second = &member;
        } else {
            groups[place].emplace_back(nullptr, &member);
        }
    }
    std::vector<MemberPair> pairs;
    for (const std::vector<MemberPair> &group : groups)
        pairs.insert(pairs.end(), group.begin(), group.end());
    return pairs;
}

std::vector<ConfigValue> applyToMembers(ValueChange change, const ChangeChoice &choice)
{
    const ConfigValue none;
    const ConfigValue &old = change.before ? *change.before : none;
    std::vector<ConfigValue> members;
    const ConfigValue *previous = nullptr;
    const ConfigValue *previousCommon = nullptr;
    for (const auto &[after, before] : pairMembers(*change.after, old)) {
        const std::string key = keyOfMember(change.key, (after ? after : before)->key, true);
        if (auto member = applyChosenChanges({key, before, after, change.before, previous}, choice))
            members.push_back(*std::move(member));
        previous = before ? before : previous;
        if (before && after) {
            change.isOrder = change.isOrder || (previousCommon && before < previousCommon);
            previousCommon = before;
        }
    }
    if (!change.isOrder || choice.isChosen(change))
        return members;
    const ConfigValue inNewOrder{.type = ConfigValue::Type::Object, .children = std::exchange(members, {})};
    for (const auto &[before, member] : pairMembers(old, inNewOrder)) {
        if (member)
            members.push_back(*member);
    }
    return members;
}

/// Elements that differ only in their secrets get the same text. So a secret that is kept stays with its owner.
ItemTexts printWithoutSecrets(const std::vector<ConfigValue> &elements)
{
    ItemTexts texts;
    for (const ConfigValue &element : elements) {
        Secrets secrets;
        secrets.findInConfig(element);
        texts.push_back(printCompact(secrets.masked(element)));
    }
    return texts;
}

std::vector<ConfigValue> applyToElements(const ValueChange &change, const ChangeChoice &choice)
{
    const ConfigValue none;
    const std::vector<ConfigValue> &before = (change.before ? *change.before : none).children;
    const std::vector<ConfigValue> &after = change.after->children;
    std::vector<ConfigValue> elements;
    ItemPair next{0, 0};
    const auto apply = [&](std::size_t b, std::size_t a) {
        const ValueChange part{keyOfElement(change.key, {b, a}), b == noItem ? nullptr : &before[b],
                               a == noItem ? nullptr : &after[a], change.before,
                               next.before == 0 ? nullptr : &before[next.before - 1]};
        if (auto element = applyChosenChanges(part, choice))
            elements.push_back(*std::move(element));
        next.before += b == noItem ? 0 : 1;
        next.after += a == noItem ? 0 : 1;
    };
    for (const auto [b, a] : findChangedItems(printWithoutSecrets(before), printWithoutSecrets(after))) {
        while (b == noItem ? next.after < a : next.before < b)
            apply(next.before, next.after);
        apply(b, a);
    }
    while (next.before < before.size())
        apply(next.before, next.after);
    return elements;
}

bool haveSameSpelling(const ConfigValue &a, const ConfigValue &b)
{
    return a.spelling == b.spelling && std::ranges::equal(a.children, b.children, haveSameSpelling);
}

} // namespace

std::optional<ConfigValue> applyChosenChanges(const ValueChange &change, const ChangeChoice &choice)
{
    const ConfigValue *before = change.before;
    const ConfigValue *after = change.after;
    if (before && after && areIdentical(*before, *after) && haveSameSpelling(*before, *after))
        return *before;
    const bool hasParts = after && (!before || before->type == after->type)
        && (!after->children.empty() || (before && !before->children.empty()));
    if (!hasParts || choice.isWhole(change)) {
        const ConfigValue *value = choice.isChosen(change) ? after : before;
        return value ? std::optional(*value) : std::nullopt;
    }
    const bool isObject = after->type == ConfigValue::Type::Object;
    ConfigValue value{.type = after->type,
                      .children = isObject ? applyToMembers(change, choice) : applyToElements(change, choice),
                      .key = after->key};
    return before || !value.children.empty() ? std::optional(std::move(value)) : std::nullopt;
}

LineEnds lineEndsOf(std::string_view text)
{
    LineEnds ends = LineEnds::None;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '\r' && text[i] != '\n')
            continue;
        const LineEnds end = text[i] == '\n' ? LineEnds::Lf
            : text.substr(++i, 1) == "\n"    ? LineEnds::CrLf
                                             : LineEnds::Mixed;
        if (end == LineEnds::Mixed || (ends != LineEnds::None && ends != end))
            return LineEnds::Mixed;
        ends = end;
    }
    return ends;
}

std::vector<std::string> linesOfText(std::string_view text)
{
    return splitIntoLines(text, false);
}

std::string keyOfMember(std::string key, const std::string &name, bool masksSecrets)
{
    const bool hasEmptyPart = ('.' + name + '.').find("..") != std::string::npos;
    const bool isPlain = !hasEmptyPart && std::ranges::none_of(name, [&key](unsigned char c) {
        return c <= ' ' || c == '"' || c == '[' || c == ':' || c == '=' || c == '\\' || (c == '.' && !key.empty());
    });
    const std::string shown = masksSecrets ? maskSecretsInText(name) : name;
    key += key.empty() ? "" : ".";
    if (isPlain)
        return key + shown;
    appendJsonString(key, shown);
    return key;
}

std::vector<ConfigDifference> findDifferences(const ConfigValue *before, const ConfigValue *after,
                                              const Secrets *secrets)
{
    return DifferenceSearch(secrets, false).run(before, after).differences;
}

ExactDifferences findExactDifferences(const ConfigValue *before, const ConfigValue *after, const Secrets *secrets)
{
    return DifferenceSearch(secrets, true).run(before, after);
}

std::vector<ConfigDifference> findLineDifferences(const ComparedText &before, const ComparedText &after,
                                                  bool keepsCarriageReturns)
{
    const ItemTexts oldLines = splitIntoLines(before.plain, keepsCarriageReturns);
    const ItemTexts newLines = splitIntoLines(after.plain, keepsCarriageReturns);
    const ItemTexts oldShown = splitIntoLines(before.shown, keepsCarriageReturns);
    const ItemTexts newShown = splitIntoLines(after.shown, keepsCarriageReturns);
    std::vector<ConfigDifference> lines;
    for (const auto [b, a] : findChangedItems(oldLines, newLines)) {
        lines.push_back({{},
                         b == noItem ? std::nullopt : std::optional(oldShown[b]),
                         a == noItem ? std::nullopt : std::optional(newShown[a]),
                         b + 1,
                         a + 1,
                         b != noItem && a != noItem
                             && hideDifferentSecrets({oldLines[b], oldShown[b]}, {newLines[a], newShown[a]})});
    }
    return lines;
}

} // namespace nesoi
