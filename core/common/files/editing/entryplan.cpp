// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/entryplan.h"

#include "common/files/differences/itemchanges.h"

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>

namespace nesoi
{

namespace
{

/// Calls visit(old, wanted) for each wanted member in its order, then for each removed one. A missing one is null.
template <typename Visit>
void pairMembers(const ConfigValue &before, const ConfigValue &wanted, Visit visit)
{
    size_t same = 0; // Most edits keep all keys, and then need no map.
    for (; same < std::min(before.children.size(), wanted.children.size())
         && before.children[same].key == wanted.children[same].key;
         ++same)
        visit(&before.children[same], &wanted.children[same]);
    std::map<std::string_view, const ConfigValue *> rest;
    for (const ConfigValue &member : std::span(before.children).subspan(same))
        rest.emplace(member.key, &member);
    for (const ConfigValue &member : std::span(wanted.children).subspan(same)) {
        const auto old = rest.extract(member.key);
        visit(old ? old.mapped() : nullptr, &member);
    }
    for (const auto &[key, member] : rest)
        visit(member, nullptr);
}

void planMembers(EntryPlan &plan, const std::vector<SourceEntry> &entries, const ConfigValue &before,
                 const ConfigValue &wanted)
{
    std::map<std::string_view, EntryPlan::Step> stepsByKey;
    const ConfigValue *previous = nullptr;
    pairMembers(before, wanted, [&](const ConfigValue *old, const ConfigValue *member) {
        if (!old) {
            (previous ? stepsByKey[previous->key].followers : plan.leading).push_back(member);
            return;
        }
        previous = old;
        if (!member || !isAsWanted(*old, *member))
            stepsByKey[old->key] = {old, member};
    });
    std::map<std::string_view, size_t> lastEntries;
    for (size_t i = entries.size(); i-- > 0;) {
        const auto step = stepsByKey.find(entries[i].key);
        if (step == stepsByKey.end())
            continue;
        const auto [last, isLast] = lastEntries.try_emplace(step->first, i);
        if (isLast)
            plan.steps[i] = step->second;
        else if (step->second.isRemoved())
            plan.steps[i].before = step->second.before;
        else
            plan.steps[last->second].isRepeated = step->second.after != nullptr;
    }
    // The other keys come from YAML's <<. An entry of their own overrides them.
    EntryPlan::Values &atEnd = entries.empty() ? plan.leading : plan.steps.back().followers;
    for (const auto &[key, step] : stepsByKey) {
        if (lastEntries.contains(key))
            continue;
        if (step.after)
            atEnd.push_back(step.after);
        atEnd.insert(atEnd.end(), step.followers.begin(), step.followers.end());
    }
}

void planElements(EntryPlan &plan, std::span<const ConfigValue> before, std::span<const ConfigValue> wanted)
{
    const size_t shorter = std::min(before.size(), wanted.size());
    size_t front = 0;
    size_t back = 0;
    while (front < shorter && isAsWanted(before[front], wanted[front]))
        ++front;
    while (front + back < shorter && isAsWanted(before[before.size() - back - 1], wanted[wanted.size() - back - 1]))
        ++back;
    const auto textsOf = [&](std::span<const ConfigValue> elements) {
        std::vector<std::string> texts;
        for (const ConfigValue &element : elements.subspan(front, elements.size() - front - back))
            texts.push_back(printCompact(element));
        return texts;
    };
    const std::vector<std::string> oldTexts = textsOf(before);
    const std::vector<std::string> newTexts = textsOf(wanted);
    size_t old = front;
    size_t next = front;
    const auto pairUpTo = [&](size_t oldEnd, size_t nextEnd) {
        for (; old < oldEnd && next < nextEnd; ++old, ++next) {
            if (!isAsWanted(before[old], wanted[next]))
                plan.steps[old] = {&before[old], &wanted[next], next};
        }
        for (; old < oldEnd; ++old)
            plan.steps[old].before = &before[old];
        for (; next < nextEnd; ++next)
            (old == 0 ? plan.leading : plan.steps[old - 1].followers).push_back(&wanted[next]);
    };
    for (const ItemChange &change :
         diffItems({oldTexts.begin(), oldTexts.end()}, {newTexts.begin(), newTexts.end()}, DiffEffort::Limited))
        pairUpTo(front + change.beforeEnd, front + change.afterEnd);
    pairUpTo(before.size() - back, wanted.size() - back);
}

} // namespace

bool isAsWanted(const ConfigValue &value, const ConfigValue &wanted)
{
    if (value.type != wanted.type || value.text != wanted.text || value.children.size() != wanted.children.size()
        || (!wanted.spelling.empty() && value.spelling != wanted.spelling))
        return false;
    if (value.type != ConfigValue::Type::Object)
        return std::ranges::equal(value.children, wanted.children, isAsWanted);
    bool isSame = true;
    pairMembers(value, wanted, [&isSame](const ConfigValue *old, const ConfigValue *member) {
        isSame = isSame && old && member && isAsWanted(*old, *member);
    });
    return isSame;
}

EntryPlan EntryPlan::make(const std::vector<SourceEntry> &entries, const ConfigValue &before, const ConfigValue &wanted)
{
    EntryPlan plan{.steps = std::vector<Step>(entries.size())};
    if (wanted.type == ConfigValue::Type::Object)
        planMembers(plan, entries, before, wanted);
    else
        planElements(plan, before.children, wanted.children);
    if (!entries.empty() && plan.steps.front().isRemoved()) {
        Values &followers = plan.steps.front().followers;
        followers.insert(followers.begin(), plan.leading.begin(), plan.leading.end());
        plan.leading.clear();
    }
    return plan;
}

} // namespace nesoi
