// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/turns/turnplace.h"
#include "turns/serviceturns.h"

#include <map>
#include <optional>
#include <string>
#include <utility>

namespace nesoi
{

/// Returns the fields of a promoted application. They outlast the rollout, and reach a node together with the version.
[[nodiscard]] QByteArray withLatecomerRules(const QByteArray &fields, const Rollout &rollout);

/// Tells latecomers their places. It reads the hosts of an application at most once a second, and only while they ask.
/// The queue of an application needs about 270 bytes for each instance.
///
/// Not thread-safe.
class Latecomers
{
public:
    Latecomers(const Store &store, IsHostAlive isAlive);

    /// Returns nothing if the application does not exist. now: cluster time, in microseconds since 1970.
    [[nodiscard]] std::optional<TurnPlace> placeOf(const ResourcePath &application, const ResourcePath &host,
                                                   qint64 now);
    /// Like placeOf(), but in the queue of the service. For a latecomer, the limits of its site apply, too.
    [[nodiscard]] std::optional<TurnPlace> placeInService(const ResourcePath &application, const ResourcePath &host,
                                                          qint64 now);
    [[nodiscard]] ServiceTurns &services() { return m_services; }

private:
    using GroupName = std::pair<ResourcePath, std::string>; ///< A service and a site.

    struct Group {
        size_t size = 0;
        size_t waiting = 0;
        size_t changing = 0;
        std::string refusedBy{};
        std::chrono::milliseconds timeout{}; ///< The longest one of its members.
    };

    /// The host of an older instance is deleted without a report while it restarts, so a queue remembers it.
    struct Member {
        ResourcePath path;
        /// The last change of its host, and the time of its report. It is parsed again only if they differ.
        std::pair<HybridTime, HybridTime> changedAt{};
        WriterCheck writer{};
        Group *group = nullptr; ///< Null if its site is unknown.
        std::optional<LateState> lateState{}; ///< HostReport::lateState
        bool isTrying = false; ///< Instance::attributes() say so.
        bool hasStoredVersion = false;
        bool hasLaterVersion = false;
        bool hasRefused = false; ///< It blames the stored version.
        bool cannotWrite = false; ///< It has failed to write that version.
        bool hasHost = false;
        bool isAlive = false;
        qint64 seenAt = 0;
        std::chrono::milliseconds timeout{}; ///< Queue::timeoutOf()
        std::optional<size_t> rankInService{};
        std::optional<size_t> waitersAhead{};
    };

    struct Queue {
        RecordVersion version{};
        TurnPlace common{};
        WaveLabels labels{};
        InstanceShare limit{};
        bool hasDefaultTimeout = false; ///< The user has set none, so slow instances get more time.
        qint64 readAt = 0;
        RecordPointer rollout{}; ///< At that time; may be null.
        std::map<QByteArray, Member> members{}; ///< By their paths.
        std::map<GroupName, Group> groups{};
        std::map<ResourcePath, size_t> strangers{}; ///< For each service, the deleted hosts whose site is unknown.

        /// Returns how long an instance may take to be healthy with the version.
        [[nodiscard]] std::chrono::milliseconds timeoutOf(const Instance &instance) const;
    };

    [[nodiscard]] Queue beginQueue(const Record &application) const;
    void readHosts(Queue &queue, const RecordPointer &application, qint64 now);
    void readMember(Queue &queue, const Record &application, Instance &instance);
    [[nodiscard]] static Member parseMember(Queue &queue, const Record &application, const Instance &instance);
    static void count(Queue &queue, Member &member);

    const Store &m_store;
    const IsHostAlive m_isAlive;
    std::map<ResourcePath, Queue> m_queues; ///< By their applications.
    ServiceTurns m_services;
};

} // namespace nesoi
