// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "storage/writer.h"
#include "store/store.h"

#include <mutex>
#include <vector>

namespace nesoi
{

/// Compat(preview): Counts the changes of the Store over time, to tell how far members are behind. Only the deprecated
/// attribute `behind` and its metrics need this: nodes compare their data, and do not count what others lack.
///
/// Threads: any.
class ChangeCounter final : public CommitListener
{
public:
    explicit ChangeCounter(const Store &store);

    void committed(const Commit &commit) override;
    /// Counts changes that happened at this time. Times never decrease.
    void add(qint64 changes, MonotonicMs at);

    /// Of another member, returns an upper limit of this node's records that it lacks. Of this node, returns
    /// lacking().
    [[nodiscard]] qint64 behind(const ClusterView &view, const Member &member) const;
    /// Returns an estimate of the records that this node has yet to fetch: one for each part that differs. It is at
    /// least 1 while the node is not ready.
    [[nodiscard]] static qint64 lacking(const ClusterView &view);

private:
    struct Total {
        MonotonicMs at = 0;
        qint64 changes = 0; ///< All up to this time.
    };

    void thinOut();

    const Store &m_store;
    mutable std::mutex m_mutex; ///< Guards what follows.
    std::vector<Total> m_totals; ///< Oldest first. The older they are, the more of them are left out.
};

} // namespace nesoi
