// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/labelindex.h"

#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <string_view>

namespace nesoi
{

namespace
{

// They are apart, so that the heartbeats of a host do not move its label back and forth.
constexpr size_t maxHostsOfRareLabel = 16;
constexpr qsizetype minHostsOfCommonLabel = 8;

} // namespace

/// Each heartbeat needs the labels, so this reads the lines of the canonical text instead of parsing it.
std::vector<QByteArrayView> preferableLabelsOf(const Record &host)
{
    constexpr int maxLabels = 32;
    constexpr std::string_view opening = "\n    \"";
    const QByteArrayView text = host.body();
    const QByteArrayView bracket = topLevelMember(text, "labels");
    if (bracket != QByteArrayView("[") || topLevelMember(text, host_attribute::held) == QByteArrayView("true"))
        return {};
    std::vector<QByteArrayView> labels;
    std::string_view rest(bracket.end(), text.end());
    for (int count = 0; count < maxLabels && rest.starts_with("\n    "); ++count) {
        const std::string_view line = rest.substr(0, rest.find('\n', 1));
        rest.remove_prefix(line.size());
        if (!line.starts_with(opening))
            continue;
        const QByteArrayView label(line.substr(opening.size(), line.rfind('"') - opening.size()));
        if (isName(asStd(label)) && std::ranges::find(labels, label) == labels.end())
            labels.push_back(label);
    }
    return labels;
}

void LabelIndex::insert(const RecordPointer &host)
{
    for (const QByteArrayView label : preferableLabelsOf(*host)) {
        if (const auto common = m_common.find(label); common != m_common.end()) {
            common->second.insert(host);
            continue;
        }
        m_rare.insert(RareLabel::of(host, label));
        const std::vector<RareLabel> all = findRare(label);
        if (all.size() <= maxHostsOfRareLabel)
            continue;
        CommonLabel &common = m_common[label.toByteArray()];
        for (const RareLabel &one : all) {
            common.insert(one.host);
            m_rare.erase(one);
        }
    }
}

void LabelIndex::erase(const RecordPointer &host)
{
    for (const QByteArrayView label : preferableLabelsOf(*host)) {
        const auto common = m_common.find(label);
        if (common == m_common.end()) {
            m_rare.erase(RareLabel::of(host, label));
            continue;
        }
        common->second.hosts.erase(host->name());
        common->second.hash.remove(host->name(), *host);
        if (common->second.hosts.size() >= minHostsOfCommonLabel)
            continue;
        for (const RecordPointer &other : common->second.hosts) {
            const std::vector<QByteArrayView> own = preferableLabelsOf(*other);
            m_rare.insert(RareLabel::of(other, *std::ranges::find(own, label)));
        }
        m_common.erase(common);
    }
}

LabelIndex::Hosts LabelIndex::find(QByteArrayView label) const
{
    Hosts hosts;
    if (const auto common = m_common.find(label); common != m_common.end()) {
        common->second.hosts.appendTo(hosts.queue);
        hosts.count = common->second.hosts.size();
        hosts.hash = common->second.hash;
    }
    for (const RareLabel &one : findRare(label)) {
        hosts.queue.append(one.host);
        ++hosts.count;
        hosts.hash.add(one.host->name(), *one.host);
    }
    return hosts;
}

std::vector<LabelIndex::RareLabel> LabelIndex::findRare(QByteArrayView label) const
{
    std::vector<RareLabel> found;
    auto place = m_rare.partitionPoint([label](const RareLabel &one) { return one.label() < label; });
    for (; place != m_rare.end() && place->label() == label; ++place)
        found.push_back(*place);
    return found;
}

void LabelIndex::CommonLabel::insert(const RecordPointer &host)
{
    hosts.insert(host);
    hash.add(host->name(), *host);
}

LabelIndex::RareLabel LabelIndex::RareLabel::of(const RecordPointer &host, QByteArrayView label)
{
    return {host, quint32(label.data() - host->body().data()), quint8(label.size())};
}

bool LabelIndex::RareLabel::operator<(const RareLabel &other) const
{
    const int order = label().compare(other.label());
    return order == 0 ? host->name() < other.host->name() : order < 0;
}

} // namespace nesoi
