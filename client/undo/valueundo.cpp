// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "undo/valueundo.h"

#include "common/files/differences/difference.h"
#include "common/files/editing/entryplan.h"
#include "common/values/memberindex.h"
#include "undo/sequenceundo.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

using UndoElements = UndoVersions<std::span<const ConfigValue>>;
using ElementIds = std::vector<std::string>;

bool haveSameElements(std::span<const ConfigValue> first, std::span<const ConfigValue> second)
{
    return std::ranges::equal(first, second,
                              [](const ConfigValue &a, const ConfigValue &b) { return areWrittenAlike(&a, &b); });
}

/// Returns what an element is recognized by. usesName: an object has its first member as its name.
std::string idOfElement(const ConfigValue &element, bool usesName)
{
    if (!usesName || element.type != ConfigValue::Type::Object || element.children.empty())
        return printCompact(element);
    return element.children.front().key + '=' + printCompact(element.children.front());
}

ElementIds idsOfElements(std::span<const ConfigValue> elements, bool usesName)
{
    ElementIds ids;
    for (const ConfigValue &element : elements)
        ids.push_back(idOfElement(element, usesName));
    return ids;
}

bool hasRepeatedId(const ElementIds &ids)
{
    return std::set<std::string_view>(ids.begin(), ids.end()).size() < ids.size();
}

bool hasRepeatedId(const UndoVersions<ElementIds> &ids)
{
    return hasRepeatedId(ids.before) || hasRepeatedId(ids.changed) || hasRepeatedId(ids.current);
}

/// Returns whether a merged list lacks what the change has added, and has once what it has removed. This is not so if
/// elements were moved.
bool lacksChangeOfElements(const UndoVersions<ElementIds> &ids, const ElementIds &merged)
{
    const auto sets = ids.map([](const ElementIds &all) { return std::set<std::string_view>(all.begin(), all.end()); });
    return !hasRepeatedId(merged) && std::ranges::none_of(merged, [&sets](std::string_view id) {
        return sets.before.contains(id) ? sets.changed.contains(id) && !sets.current.contains(id)
                                        : sets.changed.contains(id);
    });
}

class ValueUndo
{
public:
    /// Names a value in a conflict.
    struct Place {
        std::string key{};
        bool isSecret = false; ///< The key is that of a secret, which stands for all values below it.
    };

    explicit ValueUndo(const Secrets &secrets)
        : m_secrets(secrets)
    {
    }

    std::optional<ConfigValue> undo(const UndoValues &values, Place place);

    UndoConflicts conflicts;

private:
    std::optional<ConfigValue> undoInObject(const UndoValues &objects, const Place &place);
    std::optional<ConfigValue> undoInList(const UndoValues &lists, const Place &place);
    std::optional<ConfigValue> refuse(const UndoValues &values, const Place &place);

    const Secrets &m_secrets;
};

std::optional<ConfigValue> ValueUndo::undo(const UndoValues &values, Place place)
{
    if (const ConfigValue *const *chosen = values.choose(areWrittenAlike))
        return *chosen != nullptr ? std::optional(**chosen) : std::nullopt;
    bool areObjects = true;
    bool areLists = true;
    for (const ConfigValue *value : {values.before, values.changed, values.current}) {
        areObjects = areObjects && (value == nullptr || value->type == ConfigValue::Type::Object);
        areLists = areLists && value != nullptr && value->type == ConfigValue::Type::Array;
        place.isSecret = place.isSecret || (value != nullptr && m_secrets.contains(*value));
    }
    if (!areObjects && !areLists)
        return refuse(values, place);
    std::optional<ConfigValue> merged = areObjects ? undoInObject(values, place) : undoInList(values, place);
    if (!merged)
        return merged;
    const auto tags = values.map([](const ConfigValue *value) { return value != nullptr ? value->spelling : ""; });
    const std::string *tag = tags.choose(std::equal_to());
    if (tag == nullptr)
        return refuse(values, place);
    merged->spelling = *tag;
    merged->key = values.current->key;
    return merged;
}

/// A missing object counts as an empty one, so the first key of a section can be taken back like any other.
std::optional<ConfigValue> ValueUndo::undoInObject(const UndoValues &objects, const Place &place)
{
    const ConfigValue none;
    const auto members = objects.map([&](const ConfigValue *one) { return MemberIndex(one != nullptr ? *one : none); });
    // The keys that only the version before has, by the key after which they return
    std::map<const ConfigValue *, std::vector<const ConfigValue *>> followers;
    const ConfigValue *previous = nullptr;
    for (const ConfigValue &member : (objects.before != nullptr ? *objects.before : none).children) {
        if (const ConfigValue *kept = members.current.find(member.key))
            previous = kept;
        else
            followers[previous].push_back(&member);
    }
    std::vector<const ConfigValue *> order = followers[nullptr];
    for (const ConfigValue &member : (objects.current != nullptr ? *objects.current : none).children) {
        order.push_back(&member);
        order.append_range(followers[&member]);
    }
    ConfigValue merged{ConfigValue::Type::Object};
    for (const ConfigValue *member : order) {
        const UndoValues values = members.map([member](const MemberIndex &index) { return index.find(member->key); });
        const Place inner = place.isSecret ? place : Place{keyOfMember(place.key, m_secrets.maskedKey(*member), true)};
        if (std::optional<ConfigValue> value = undo(values, inner))
            merged.children.push_back(*std::move(value));
    }
    if (objects.current == nullptr) // A later change has removed the whole object, so no key of it may return.
        return merged.children.empty() ? std::nullopt : refuse(objects, place);
    if (merged.children.empty() && objects.before == nullptr)
        return std::nullopt;
    return merged;
}

std::optional<ConfigValue> ValueUndo::undoInList(const UndoValues &lists, const Place &place)
{
    const UndoElements elements = lists.map([](const ConfigValue *list) { return std::span(list->children); });
    const auto idsWith = [&elements](bool usesNames) {
        return elements.map([usesNames](std::span<const ConfigValue> all) { return idsOfElements(all, usesNames); });
    };
    const bool usesNames = !hasRepeatedId(idsWith(true));
    const UndoVersions<ElementIds> ids = idsWith(usesNames);
    if (hasRepeatedId(ids))
        return refuse(lists, place);
    const auto items
        = ids.map([](const ElementIds &all) { return std::vector<std::string_view>(all.begin(), all.end()); });
    const std::size_t knownConflicts = conflicts.size();
    ConfigValue merged{ConfigValue::Type::Array};
    for (const UndoChunk &chunk : alignVersions(items)) {
        const UndoElements part = itemsOfChunk(elements, chunk);
        if (const auto *chosen = part.choose(haveSameElements)) {
            merged.children.append_range(*chosen);
            continue;
        }
        // An element with another name may be another one, whose keys have nothing to do with the change.
        if (part.before.size() != 1 || part.changed.size() != 1 || part.current.size() != 1
            || (usesNames && ids.changed[chunk.changed.begin] != ids.current[chunk.current.begin]))
            return refuse(lists, place);
        const Place inner = place.isSecret ? place : Place{place.key + '[' + std::to_string(chunk.current.begin) + ']'};
        if (auto element = undo(part.map([](std::span<const ConfigValue> one) { return one.data(); }), inner))
            merged.children.push_back(*std::move(element));
    }
    if (conflicts.size() == knownConflicts && !lacksChangeOfElements(ids, idsOfElements(merged.children, usesNames)))
        return refuse(lists, place);
    return merged;
}

std::optional<ConfigValue> ValueUndo::refuse(const UndoValues &values, const Place &place)
{
    conflicts.push_back({place.key.empty() ? "the whole value" : place.key,
                         values.current != nullptr ? printCompact(*values.current) + values.current->spelling : ""});
    return std::nullopt;
}

} // namespace

bool areWrittenAlike(const ConfigValue *a, const ConfigValue *b)
{
    return a == nullptr || b == nullptr ? a == b : isAsWanted(*a, *b) && isAsWanted(*b, *a);
}

Undone<std::optional<ConfigValue>> undoInValues(const UndoValues &values, const Secrets &secrets)
{
    ValueUndo undo(secrets);
    std::optional<ConfigValue> value = undo.undo(values, {});
    if (!undo.conflicts.empty())
        return std::move(undo.conflicts);
    return value;
}

} // namespace nesoi::client
