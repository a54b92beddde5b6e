// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/dnsrecordsets.h"

#include "resource/canonicaljson.h"

#include <QtEndian>

#include <algorithm>
#include <iterator>
#include <limits>
#include <numeric>
#include <tuple>
#include <unordered_set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t sizeOfTargetsPort = 2;
constexpr size_t sizeOfTargetsHead = 2; ///< The type and the size of the machine.

std::string keyBackwards(QByteArrayView key)
{
    return {key.rbegin(), key.rend()};
}

/// Returns the target with which a text begins.
std::string_view firstTargetIn(std::string_view text)
{
    return text.substr(0, sizeOfTargetsHead + quint8(text[1]) + sizeOfTargetsPort);
}

/// Returns how the targets for a type of question begin.
std::string prefixOfTargets(dns::Type type)
{
    return type == dns::Type::Srv ? std::string() : std::string{char(type)};
}

DnsTarget parseDnsTarget(std::string_view target)
{
    const QByteArray machine = toByteArray(target.substr(sizeOfTargetsHead, quint8(target[1])));
    return {DnsRecord::of(dns::Type(target[0]), machine),
            qFromBigEndian<quint16>(&target[target.size() - sizeOfTargetsPort])};
}

/// Returns a step with which indexes reach each place once.
size_t randomStride(size_t size, std::minstd_rand &random)
{
    size_t step = random() % size;
    while (std::gcd(step, size) != 1)
        step = random() % size;
    return step;
}

} // namespace

/// Collects the different targets for a type of question.
class DnsRecordSets::Choice
{
public:
    Choice(dns::Type type, size_t max)
        : m_prefix(prefixOfTargets(type))
        , m_max(max)
    {
    }

    /// Returns the part of a target that must differ.
    [[nodiscard]] std::string_view identityOf(std::string_view target) const
    {
        return m_prefix.empty() ? target : target.substr(0, target.size() - sizeOfTargetsPort);
    }
    [[nodiscard]] bool isFull() const { return m_targets.size() >= m_max; }
    [[nodiscard]] const std::vector<std::string_view> &targets() const { return m_targets; }

    void add(std::string_view target)
    {
        if (!isFull() && target.starts_with(m_prefix) && m_known.insert(identityOf(target)).second)
            m_targets.push_back(target);
    }

private:
    const std::string m_prefix;
    const size_t m_max;
    std::unordered_set<std::string_view> m_known;
    std::vector<std::string_view> m_targets;
};

// ---- A host

DnsRecordSets::Host::Host(QByteArrayView name, HybridTime changedAt)
    : m_changedAt(changedAt)
{
    std::ignore = addText(asStd(name));
}

void DnsRecordSets::Host::addTarget(const DnsRecord &machine, quint16 port)
{
    m_lastTarget = quint32(m_text.size());
    m_text += char(machine.type);
    std::ignore = addText(asStd(machine.data));
    m_text += {char(port >> 8), char(port)};
}

void DnsRecordSets::Host::addKey(QByteArrayView key)
{
    if (key.size() <= std::numeric_limits<quint8>::max()) // No question has a longer one.
        m_items.push_back({addText(keyBackwards(key)), m_lastTarget});
}

void DnsRecordSets::Host::addLabel(QByteArrayView label)
{
    m_items.push_back({addText(asStd(label)), 0});
}

quint32 DnsRecordSets::Host::addText(std::string_view text)
{
    Q_ASSERT(text.size() <= std::numeric_limits<quint8>::max());
    const auto offset = quint32(m_text.size());
    m_text += char(text.size());
    m_text += text;
    return offset;
}

std::string_view DnsRecordSets::Host::textAt(quint32 offset) const
{
    return std::string_view(m_text).substr(offset + 1, quint8(m_text[offset]));
}

std::string_view DnsRecordSets::Host::targetAt(quint32 offset) const
{
    return offset == 0 ? std::string_view() : firstTargetIn(std::string_view(m_text).substr(offset));
}

bool DnsRecordSets::Entry::operator<(const Entry &other) const
{
    return std::tuple(key(), target(), host->name(), item.key)
        < std::tuple(other.key(), other.target(), other.host->name(), other.item.key);
}

// ---- Changing

bool DnsRecordSets::has(QByteArrayView host, HybridTime changedAt) const
{
    const auto found = lowerBound(asStd(host));
    return found != m_hosts.end() && (*found)->name() == asStd(host) && (*found)->m_changedAt == changedAt;
}

void DnsRecordSets::insert(Host host)
{
    auto own = std::make_unique<Host>(std::move(host));
    own->m_text.shrink_to_fit();
    own->m_items.shrink_to_fit();
    for (const Host::Item &item : own->m_items)
        (item.target == 0 ? m_labels : m_targets).insert({own.get(), item});
    m_hosts.insert(std::move(own));
    m_version = 0;
}

void DnsRecordSets::remove(QByteArrayView host)
{
    if (const auto found = lowerBound(asStd(host)); found != m_hosts.end() && (*found)->name() == asStd(host))
        erase(found);
}

void DnsRecordSets::removeBetween(QByteArrayView after, QByteArrayView before)
{
    for (;;) {
        const auto host = m_hosts.partitionPoint([&](const auto &one) { return one->name() <= asStd(after); });
        if (host == m_hosts.end() || (!before.isEmpty() && (*host)->name() >= asStd(before)))
            return;
        erase(host);
    }
}

DnsRecordSets::Hosts::Iterator DnsRecordSets::lowerBound(std::string_view host) const
{
    return m_hosts.partitionPoint([host](const auto &one) { return one->name() < host; });
}

void DnsRecordSets::erase(Hosts::Iterator host)
{
    for (const Host::Item &item : (*host)->m_items)
        (item.target == 0 ? m_labels : m_targets).erase(Entry{host->get(), item});
    m_hosts.erase(host);
    m_version = 0;
}

// ---- Reading

std::vector<DnsTarget> DnsRecordSets::pick(const Question &question, size_t max, Context &context) const
{
    const std::string key = keyBackwards(question.key);
    const std::string prefix = prefixOfTargets(question.type);
    const Entries::Iterator first = firstOf(m_targets, key, prefix);
    const Entries::Iterator end = endOf(m_targets, key, prefix);
    if (first == end)
        return {};
    const std::string_view label = asStd(question.label);
    const Entries::Slice entries = label.empty()
        ? Entries::Slice(first, end)
        : Entries::Slice(firstOf(m_labels, label, {}), endOf(m_labels, label, {}));
    if (entries.size() == 0)
        return {};

    Choice choice(question.type, max);
    const size_t attempts = std::min(entries.size(), 2 * max + 16);
    const size_t stride = randomStride(entries.size(), context.random);
    for (size_t tried = 0, at = context.random(); tried < attempts && !choice.isFull(); ++tried, at += stride) {
        const Entry &entry = entries[at % entries.size()];
        if (label.empty())
            choice.add(entry.target());
        else
            addTargetsOf(*entry.host, key, choice, context.random());
    }
    // If many hosts have the same target or none, the attempts may have missed some.
    const bool mayLackSome = !choice.isFull() && attempts < entries.size();
    const QByteArray scanned = mayLackSome && !label.empty() ? scan(question, entries, context) : QByteArray();
    for (std::string_view rest = asStd(scanned); !rest.empty() && !choice.isFull();
         rest.remove_prefix(firstTargetIn(rest).size()))
        choice.add(firstTargetIn(rest));
    for (auto entry = mayLackSome && label.empty() ? first : end; entry != end && !choice.isFull();
         entry = endOf(m_targets, key, choice.identityOf(entry->target())))
        choice.add(entry->target());

    std::vector<DnsTarget> targets;
    targets.reserve(choice.targets().size());
    std::ranges::transform(choice.targets(), std::back_inserter(targets), parseDnsTarget);
    std::ranges::shuffle(targets, context.random);
    return targets;
}

bool DnsRecordSets::hasKeysBelow(const QByteArray &key) const
{
    const std::string prefix = keyBackwards(key) + '.';
    const Entries::Iterator below = firstOf(m_targets, prefix, {});
    return below != m_targets.end() && below->key().starts_with(prefix);
}

DnsRecordSets::Entries::Iterator DnsRecordSets::firstOf(const Entries &all, std::string_view key,
                                                        std::string_view prefix)
{
    return all.partitionPoint(
        [&](const Entry &entry) { return std::pair(entry.key(), entry.target()) < std::pair(key, prefix); });
}

DnsRecordSets::Entries::Iterator DnsRecordSets::endOf(const Entries &all, std::string_view key, std::string_view prefix)
{
    return all.partitionPoint([&](const Entry &entry) {
        return std::pair(entry.key(), entry.target().substr(0, prefix.size())) <= std::pair(key, prefix);
    });
}

/// start: any number, which decides the order.
void DnsRecordSets::addTargetsOf(const Host &host, std::string_view key, Choice &choice, size_t start)
{
    const size_t size = host.m_items.size();
    for (size_t i = 0; i < size && !choice.isFull(); ++i) {
        const Host::Item &item = host.m_items[(start + i) % size];
        if (item.target != 0 && host.textAt(item.key) == key)
            choice.add(host.targetAt(item.target));
    }
}

/// Returns the targets of all hosts with a label in a row, or as many as any response can have. The result is cached,
/// because sets for each label would need many times the memory of the hosts.
QByteArray DnsRecordSets::scan(const Question &question, const Entries::Slice &hosts, Context &context) const
{
    constexpr qsizetype overhead = 192;
    if (m_version == 0)
        m_version = ++context.lastVersion;
    const QByteArray name = QByteArray::number(m_version) + '/' + QByteArray::number(int(question.type)) + '/'
        + question.label + '/' + question.key;
    if (const QByteArray *known = context.scans.object(name))
        return *known;
    const std::string key = keyBackwards(question.key);
    Choice choice(question.type, size_t(dns::maxTcp / dns::minRecordSize + 1));
    for (size_t i = 0; i < hosts.size() && !choice.isFull(); ++i)
        addTargetsOf(*hosts[i].host, key, choice);
    QByteArray targets;
    for (const std::string_view target : choice.targets())
        targets.append(QByteArrayView(target));
    targets.squeeze();
    context.scans.insert(name, new QByteArray(targets), overhead + name.size() + targets.size()); // QCache owns it.
    return targets;
}

} // namespace nesoi
