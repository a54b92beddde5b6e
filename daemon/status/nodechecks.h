// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "status/statusentry.h"

#include <functional>
#include <memory>
#include <set>
#include <vector>

namespace nesoi
{

class BackupService;
class HistoryService;
class SecretKeyService; // NOLINT(cppcoreguidelines-virtual-class-destructor): It is final.
class Store;
class TlsServer;
struct Token;
class Writer;

/// The parts of this node whose faults no other node can see.
struct OwnParts {
    const Store &store;
    const Writer &writer;
    HistoryService &history;
    const TlsServer &tls;
    SecretKeyService &secretKeys;
    const BackupService *backups; ///< Null without --backup-dir.
    /// Returns a token for whose issuer the node could get no keys, or null.
    std::function<std::shared_ptr<const Token>()> findTokenWithoutKeys;
};

[[nodiscard]] QByteArray pathOfMember(NodeId id);

// The limits of these checks are also in packaging/prometheus/nesoi.rules.yml. now: in microseconds since 1970.

/// Finds what gossip shows about all nodes.
class MemberChecks
{
public:
    [[nodiscard]] std::vector<StatusEntry> check(const ClusterView &view, qint64 now);

private:
    void noteLiveMembers(const ClusterView &view);
    [[nodiscard]] StatusEntry describeAbsence(const Member &member, const ClusterView &view) const;

    quint64 m_edition = 0; ///< Of the latest list of voters
    std::set<NodeId> m_informed; ///< The members that have been live with that list.
};

/// latest: the record with the latest timestamp, or null.
[[nodiscard]] std::vector<StatusEntry> checkTimestamps(const RecordPointer &latest, qint64 now);

/// Returns what only this node knows about itself.
[[nodiscard]] std::vector<StatusEntry> checkOwnNode(const OwnParts &parts, const ClusterView &view, qint64 now);

} // namespace nesoi
