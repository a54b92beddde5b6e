// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"

#include <map>
#include <optional>

namespace nesoi
{

/// The last `nesoid --restore` of a cluster (docs/internals/decisions.md). Its record is of no known kind, so clients
/// never see it, and nodes of earlier releases pass it on.
struct Recovery {
    HybridTime time; ///< Of its record. After the recovery, this is its end.
    HybridTime restoredAt = time; ///< When the data file was created.
    bool hasEnded = false; ///< The instances have had their time to register again.

    [[nodiscard]] static const ResourcePath &path();
    [[nodiscard]] static std::optional<Recovery> find(const Store &store);
    [[nodiscard]] RecordPointer toRecord(NodeId author) const;
};

/// The hosts with a ttl that were alive in the backup of the last Recovery. They have a record of their own, because
/// each DNS query reads the other one.
struct AwaitedHosts {
    static constexpr size_t maxServices = 2000;
    std::map<ResourcePath, qint64> counts; ///< By service.

    [[nodiscard]] static const ResourcePath &path();
    [[nodiscard]] static AwaitedHosts parse(const Record &record);
    [[nodiscard]] RecordPointer toRecord(HybridTime time, NodeId author) const;
};

/// Says that a Recovery may have brought back revoked tokens and destroyed secrets. An acknowledgement replaces its
/// record with an empty document.
struct RestoreWarning {
    HybridTime restoredAt;
    HybridTime backupAt;

    [[nodiscard]] static const ResourcePath &path();
    [[nodiscard]] static std::optional<RestoreWarning> find(const Store &store);
    [[nodiscard]] RecordPointer toRecord(NodeId author) const;
};

/// Returns whether nodes withhold the lists of hosts, so that proxies keep theirs while the instances register again.
[[nodiscard]] bool withholdsHosts(const Store &store);

/// Returns the time up to which instances keep their versions of an application, if these are newer than the stored
/// one. Returns nothing unless the application is protected, and has not changed since a recovery.
/// The time is HybridTime::max until that recovery has ended.
[[nodiscard]] std::optional<HybridTime> recoveryTimeOf(const Store &store, const ResourcePath &application);

} // namespace nesoi
