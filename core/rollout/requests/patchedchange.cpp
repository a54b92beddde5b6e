// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/patchedchange.h"

#include "common/files/editing/editing.h"
#include "common/files/formats/configfile.h"
#include "common/text/names.h"

#include <algorithm>

namespace nesoi
{

namespace
{

std::string spellingsOf(const InstancePatches &patches)
{
    std::string texts;
    for (const ConfigValue &patch : patches)
        texts += patch.spelling;
    return texts;
}

} // namespace

PatchedChange::PatchedChange(QByteArrayView base, QByteArrayView candidate)
{
    if (topLevelMember(base, "for") != "{" && topLevelMember(candidate, "for") != "{")
        return;
    const std::array documents{parseJsonOrNull(asStd(base)), parseJsonOrNull(asStd(candidate))};
    for (size_t i = 0; i < documents.size(); ++i) {
        m_sides[i].config = InstanceConfig::of(documents[i]);
        m_cost += std::ssize(printCompact(m_sides[i].config.values));
        for (const ConfigValue &patch : patchesOf(documents[i]).children)
            m_sides[i].patches.emplace(patch.key, patch);
    }
    m_changed = changedPatches(patchesOf(documents[0]), patchesOf(documents[1]));
    InstanceConfig before = m_sides[0].config;
    InstanceConfig after = m_sides[1].config;
    // A pin that only one side has may belong to a changed patch, which must not make all instances expensive.
    const auto dropOwnPins = [](InstanceConfig &config, const SecretNames &ofOther) {
        std::erase_if(config.pins, [&ofOther](const auto &pin) { return !ofOther.contains(pin.first); });
    };
    dropOwnPins(before, secretsReferredBy(documents[1]));
    dropOwnPins(after, secretsReferredBy(documents[0]));
    m_changesOnlyPatches = changesPatches() && before == after;
}

bool PatchedChange::reaches(const Instance &instance)
{
    return m_cost == 0
        || reaches(patchNames(instance.labels(), asStd(instance.path.name())), !instance.use->knowsSites);
}

PatchedChange::Effect PatchedChange::addInstance(const Instance &instance)
{
    Effect effect{.isReached = reaches(instance)};
    if (!changesPatches())
        return effect;
    m_hasReached |= effect.isReached;
    for (const std::string &name : patchNames(instance.labels(), asStd(instance.path.name()))) {
        const bool isIgnored
            = m_sides[1].patches.contains(name) && m_sides[1].find({name}, !instance.use->knowsSites).empty();
        if (m_changed.contains(name) && !isIgnored) {
            m_isTried[name] |= effect.isReached;
            effect.isOwner = true;
        }
    }
    return effect;
}

std::vector<QByteArray> PatchedChange::untriedPatches()
{
    std::vector<QByteArray> names;
    for (const std::string &name : m_changed) {
        // If its instances keep their files, either there is nothing to try, or their other patches hide it.
        if (!m_isTried.contains(name) || (!m_isTried[name] && reaches({name}, false)))
            names.push_back(toByteArray(name));
    }
    return names;
}

bool PatchedChange::isTriedByOwners()
{
    // A change without any effect is not untested, but a rollout needs a step.
    return !m_hasReached && untriedPatches().empty();
}

bool PatchedChange::reaches(Names names, bool isOld)
{
    std::erase_if(names,
                  [this](const auto &name) { return !m_sides[1].patches.contains(name) && !m_changed.contains(name); });
    if (m_changesOnlyPatches
        && std::ranges::none_of(names, [this](const auto &name) { return m_changed.contains(name); }))
        return false;
    constexpr size_t maxResults = 1024; // Each host may have a combination of its own.
    if (m_results.size() == maxResults && !m_results.contains({names, isOld}))
        m_results.clear();
    const auto [result, isNew] = m_results.try_emplace({names, isOld}, true);
    if (isNew && m_budget >= 0)
        result->second = compare(m_sides[0].find(names, isOld), m_sides[1].find(names, isOld));
    return result->second;
}

bool PatchedChange::compare(const InstancePatches &before, const InstancePatches &after)
{
    for (const InstancePatches *patches : {&before, &after}) {
        for (const ConfigValue &patch : *patches)
            m_budget -= m_cost / 2 + std::ssize(printCompact(patch));
    }
    if (m_budget < 0 || m_sides[0].printValues(before) != m_sides[1].printValues(after))
        return true;
    if (!changesPatches())
        return false;
    InstanceConfig one = m_sides[0].config;
    InstanceConfig other = m_sides[1].config;
    const size_t edited = one.file.text.size() * before.size() + other.file.text.size() * after.size();
    if (one.file.format != ConfigFormat::Json || other.file.format != ConfigFormat::Json)
        m_editingBudget -= qint64(edited);
    if (edited > 0 && m_editingBudget < 0)
        return spellingsOf(before) != spellingsOf(after) || changesLayout();
    return one.applyPatches(before) || other.applyPatches(after) || one != other;
}

bool PatchedChange::changesLayout()
{
    if (!m_changesLayout) {
        const InstanceConfig &wanted = m_sides[1].config;
        const auto edited
            = editFile(m_sides[0].config.file, [&wanted](ConfigValue &values) { values = wanted.values; });
        m_changesLayout = !edited || edited->file.bytes() != wanted.file.bytes();
    }
    return *m_changesLayout;
}

InstancePatches PatchedChange::Side::find(const Names &names, bool isOld) const
{
    InstancePatches found;
    for (const std::string &name : names) {
        if (patches.contains(name) && (!isOld || config.file.format == ConfigFormat::Json))
            found.push_back(patches.at(name));
    }
    return found;
}

std::string PatchedChange::Side::printValues(const InstancePatches &own) const
{
    ConfigValue values = config.values;
    for (const ConfigValue &patch : own)
        patchValues(values, patch, config.file.format);
    std::string text = printCompact(values);
    for (const std::string &name : secretsReferredIn(values))
        text += ' ' + (config.pins.contains(name) ? config.pins.at(name) : "");
    return text;
}

} // namespace nesoi
