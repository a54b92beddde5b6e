// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "history/versionsource.h"
#include "storage/historybounds.h"
#include "storage/historyreader.h"

#include <QObject>
#include <QTimer>

#include <atomic>
#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

class HistoryAccess;

/// Copies the old versions that other members have and this node lacks, once after each start. A node that has never
/// finished this copies all of them, from all members. Another one copies those of the time when it was not running,
/// from some members.
///
/// It copies from one member at a time, and a piece only when the previous one is on disk. After a failure it scans
/// that member again later. No text is fetched twice.
///
/// Threads: "history".
class HistoryCopier : public QObject
{
    Q_OBJECT

public:
    /// access: becomes its parent. isCopied: set as soon as HistoryBounds::isCopied is.
    HistoryCopier(HistoryAccess &access, std::atomic<bool> &isCopied);
    void start();

private:
    struct Progress {
        int attempts = 0;
        qint64 notReceived = 0; ///< In the last complete scan: versions that are newer than this node's records.
        bool isDone = false;
    };

    void chooseSource();
    void watchForOlderCluster();
    void beginSource(const std::optional<Member> &member);
    void scanSource();
    [[nodiscard]] bool isWanted(const VersionRow &row);
    void copyWanted();
    void endSource();
    [[nodiscard]] std::function<void(bool isOnDisk)> whenStored(const std::function<void()> &next);
    void retryLater();
    void finish();

    HistoryAccess &m_access;
    std::atomic<bool> &m_isCopied;
    const bool m_isFirstCopy;
    HybridTime m_after; ///< Only later versions are copied.
    QTimer m_timer; ///< Calls chooseSource().

    int m_pollMs = 50; ///< It grows while the node is alone.
    bool m_hasBegun = false;
    bool m_knowsOwnVersions = false;
    bool m_hasSettledSource = false; ///< A member is done that does not lack a history itself.
    std::map<NodeId, Progress> m_progress;
    std::vector<quint64> m_known; ///< Hashes of the old versions that this node has.
    size_t m_sortedKnown = 0; ///< This many of them are from before the present scan, and sorted.
    qint64 m_copied = 0;

    // The present scan:
    std::optional<VersionSource> m_source;
    HybridTime m_beganAt;
    HistoryBounds m_bounds; ///< What this node inherits.
    qint64 m_notReceived = 0;
    std::vector<VersionRow> m_wanted;
};

} // namespace nesoi
