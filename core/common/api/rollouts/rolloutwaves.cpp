// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/rollouts/rolloutwaves.h"

#include "common/text/names.h"

#include <utility>

namespace nesoi
{

WaveLabels WaveLabels::parse(std::string_view text)
{
    constexpr std::size_t maxBytes = 1000; // They become a field of the promoted application's record.
    WaveLabels labels;
    for (std::size_t begin = 0; begin <= text.size() && text.size() <= maxBytes;) {
        const std::size_t end = std::min(text.find(',', begin), text.size());
        std::string entry(text.substr(begin, end - begin));
        const std::string example = entry.ends_with('*') ? entry.substr(0, entry.size() - 1) + 'x' : entry;
        if (!isName(example) || std::ranges::count(labels.entries, entry) > 0)
            return {};
        labels.entries.push_back(std::move(entry));
        begin = end + 1;
    }
    return labels;
}

WaveLabels::Site WaveLabels::match(std::string_view label) const
{
    const auto entry = std::ranges::find_if(entries, [label](std::string_view one) {
        return one.ends_with('*') ? label.starts_with(one.substr(0, one.size() - 1)) && isName(label) : label == one;
    });
    return {std::size_t(entry - entries.begin()), std::string(entry == entries.end() ? "" : label)};
}

RolloutWaves RolloutWaves::parse(const ConfigValue &object)
{
    RolloutWaves waves{.labels = stringMember(object, "labels"),
                       .steps = stringMember(object, "steps"),
                       .tolerate = InstanceShare::parse(stringMember(object, "tolerate")).value_or(InstanceShare()),
                       .isUrgent = flagMember(object, "urgent"),
                       .unusedLabels = elementTexts(object.at("unused_labels")),
                       .oldClients = elementTexts(object.at("old_clients"))};
    for (const ConfigValue &site : object.at("sites").children)
        waves.sites.push_back({stringMember(site, "label"), countMember(site, "wave"), elementTexts(site.at("hosts"))});
    return WaveLabels::parse(waves.labels).entries.empty() ? RolloutWaves() : waves;
}

std::string RolloutWaves::print() const
{
    ConfigValue list{ConfigValue::Type::Array};
    for (const RolloutSite &site : sites) {
        ConfigValue &entry = list.children.emplace_back(ConfigValue{ConfigValue::Type::Object});
        entry.set("hosts", arrayOfTexts(site.hosts));
        entry.set("label", ConfigValue::string(site.label));
        entry.set("wave", jsonNumber(site.wave));
    }
    ConfigValue object{ConfigValue::Type::Object};
    object.set("labels", ConfigValue::string(labels));
    object.set("old_clients", arrayOfTexts(oldClients));
    object.set("sites", std::move(list));
    if (!steps.empty())
        object.set("steps", ConfigValue::string(steps));
    object.set("tolerate", ConfigValue::string(tolerate.toText()));
    object.set("unused_labels", arrayOfTexts(unusedLabels));
    if (isUrgent)
        object.set("urgent", jsonBoolean(true));
    return printCompact(object);
}

SiteIndex::SiteIndex(const RolloutWaves &waves)
{
    for (const RolloutSite &site : waves.sites) {
        for (const std::string &host : site.hosts)
            m_sites.emplace(host, &site);
    }
}

const RolloutSite &SiteIndex::of(std::string_view host) const
{
    const auto found = m_sites.find(host);
    return found == m_sites.end() ? m_none : *found->second;
}

} // namespace nesoi
