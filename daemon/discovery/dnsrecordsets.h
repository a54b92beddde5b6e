// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "discovery/dnsmessage.h"
#include "store/chunkedset.h"
#include "store/hybridclock.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QCache>

#include <memory>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Where an endpoint of a host is reached.
struct DnsTarget {
    DnsRecord machine; ///< A, AAAA or CNAME.
    quint16 port = 0;
};

/// The targets that the hosts of one service contribute, in sets by key. A question takes about as long as its result
/// is large, however many hosts there are.
///
/// Memory: about 130 bytes and the name for each host, the address or name of each target, and 30 bytes and the text
/// for each key and each label of a host.
///
/// Threads: one.
class DnsRecordSets
{
public:
    /// What one version of a host contributes.
    class Host
    {
    public:
        Host(QByteArrayView name, HybridTime changedAt);

        void addTarget(const DnsRecord &machine, quint16 port);
        void addKey(QByteArrayView key); ///< Puts the last target into this set.
        void addLabel(QByteArrayView label);

    private:
        friend DnsRecordSets;

        /// Offsets in m_text.
        struct Item {
            quint32 key;
            quint32 target; ///< 0 if the key is a label.
        };

        [[nodiscard]] quint32 addText(std::string_view text);
        [[nodiscard]] std::string_view textAt(quint32 offset) const;
        [[nodiscard]] std::string_view targetAt(quint32 offset) const;
        [[nodiscard]] std::string_view name() const { return textAt(0); }

        /// Texts, each with its size in front. Keys are backwards. A target is its type, a text and its port.
        std::string m_text;
        std::vector<Item> m_items;
        HybridTime m_changedAt;
        quint32 m_lastTarget = 0;
    };

    struct Question {
        QByteArray key;
        dns::Type type; ///< Of the machines, whose ports then do not count. SRV: all targets.
        QByteArray label{}; ///< If it is not empty, only the hosts with this label count.
    };
    /// What all objects of this class share.
    struct Context {
        std::minstd_rand random{std::random_device()()};
        QCache<QByteArray, QByteArray> scans{256 * 1024}; ///< The results of scan().
        quint64 lastVersion = 0;
    };

    /// Returns whether it has this version of a host.
    [[nodiscard]] bool has(QByteArrayView host, HybridTime changedAt) const;
    void insert(Host host); ///< It must have no host with this name.
    void remove(QByteArrayView host);
    /// Removes the hosts whose names are between these two. An empty name is no limit.
    void removeBetween(QByteArrayView after, QByteArrayView before);

    /// Returns different targets in random order: all, or a random choice if there are more than max.
    [[nodiscard]] std::vector<DnsTarget> pick(const Question &question, size_t max, Context &context) const;
    /// Returns whether a key ends with a dot and this one.
    [[nodiscard]] bool hasKeysBelow(const QByteArray &key) const;

private:
    class Choice;
    struct Entry {
        const Host *host;
        Host::Item item;

        [[nodiscard]] std::string_view key() const { return host->textAt(item.key); }
        [[nodiscard]] std::string_view target() const { return host->targetAt(item.target); }
        bool operator<(const Entry &other) const;
    };
    struct NameOrder {
        bool operator()(const std::unique_ptr<Host> &one, const std::unique_ptr<Host> &other) const
        {
            return one->name() < other->name();
        }
    };
    using Hosts = ChunkedSet<std::unique_ptr<Host>, NameOrder>;
    using Entries = ChunkedSet<Entry>;

    [[nodiscard]] Hosts::Iterator lowerBound(std::string_view host) const;
    void erase(Hosts::Iterator host);
    /// Return the first entry, or the one behind the last, that has this key and whose target has this prefix.
    [[nodiscard]] static Entries::Iterator firstOf(const Entries &all, std::string_view key, std::string_view prefix);
    [[nodiscard]] static Entries::Iterator endOf(const Entries &all, std::string_view key, std::string_view prefix);
    static void addTargetsOf(const Host &host, std::string_view key, Choice &choice, size_t start = 0);
    [[nodiscard]] QByteArray scan(const Question &question, const Entries::Slice &hosts, Context &context) const;

    Hosts m_hosts;
    Entries m_targets;
    Entries m_labels;
    mutable quint64 m_version = 0; ///< Names this state in Context::scans; 0 after a change.
};

} // namespace nesoi
