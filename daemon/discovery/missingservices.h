// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/writer.h"
#include "store/recovery.h"
#include "store/store.h"

#include <QByteArrayView>
#include <QSet>

#include <functional>
#include <mutex>

namespace nesoi
{

/// Returns whether a host, or its tombstone, was written after the restore, which has deleted the hosts with a ttl.
[[nodiscard]] bool isHostAfter(const Recovery &recovery, const Record &record);

/// The services that had live hosts in the backup of the last Recovery, and to which none has returned. Their programs
/// may still serve, for example if the backup lacks their tokens. A floor cannot hold hosts that it does not know, so
/// the node withholds the empty list instead, and proxies keep theirs.
///
/// It must receive a commit before the EventBuffer does.
///
/// Threads: any.
class MissingServices final : public CommitListener
{
public:
    /// now: returns the cluster's time in microseconds.
    MissingServices(const Store &store, std::function<qint64()> now);

    /// Returns whether the service with this name is missing and has a floor, in the first hour after the recovery.
    [[nodiscard]] bool isWithheld(QByteArrayView name, Qt::CaseSensitivity sensitivity);

    void committed(const Commit &commit) override;

private:
    void load(const Recovery &recovery);

    const Store &m_store;
    const std::function<qint64()> m_now;
    std::mutex m_mutex; ///< Guards what follows.
    Recovery m_recovery; ///< The last one that was loaded.
    QSet<ResourcePath> m_missing;
};

} // namespace nesoi
