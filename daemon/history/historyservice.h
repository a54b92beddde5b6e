// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "history/runningpins.h"
#include "history/stateprinter.h"
#include "history/statesearch.h"
#include "history/versionjump.h"
#include "resource/problem.h"
#include "result.h"
#include "storage/historyreader.h"
#include "store/store.h"
#include "store/version.h"

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <QThread>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

class GossipService;
class HistoryAccess;
class PeerSecurity;
class WorkingMemory;
class Writer;

/// The versions that a HistoryQuery selects.
struct HistoryPage {
    std::vector<Version> versions; ///< The newest first.
    bool hasMore = false; ///< There are older ones.
    bool hasSilentMembers = false; ///< A member that may know further versions is dead or has not responded.
    bool hasHiddenGap = false; ///< A state of a rollout follows a gap, so earlier rollouts may be missing.
    std::vector<QJsonObject> details{}; ///< Further attributes of each version. Only describe() sets them.
};

struct HistoryText {
    RecordPointer record{}; ///< Null if no member that has responded has it.
    bool hasSilentMembers = false; ///< As in HistoryPage.
};

/// The beginning of the export file with a state of the past.
struct RebuiltState {
    StatePart first;
    std::shared_ptr<StatePrinter> rest; ///< For HistoryService::print().
};

/// Finds old versions of resources. This node may have missed some of several quick changes, or may have deleted them.
/// So it also asks other members and merges what they know. It also copies their history (HistoryCopier).
///
/// Threads: created, started and destroyed on the main thread; everything else can be called from any thread. The HTTP
/// workers must have stopped before this is destroyed. The functions with a callback call it once, on the thread
/// "history".
class HistoryService
{
public:
    /// The data file must be open. All references must outlive this object.
    HistoryService(const QString &dataFile, const Store &store, const GossipService &gossip, PeerSecurity &security,
                   Writer &writer, WorkingMemory &memory);
    ~HistoryService();

    void start();
    /// Returns whether this node has copied the history of the other members.
    [[nodiscard]] bool isCopied() const { return m_isCopied; }
    /// Returns whether a read has met damage in the data file since the start.
    [[nodiscard]] bool isDamaged() const { return m_isDamaged; }

    using Found = Result<HistoryPage, Problem>;
    /// query: without `at`.
    void find(const HistoryQuery &query, const std::function<void(Found &&)> &answer);
    /// Like find(), but also reads the texts (PageDescriber). A page may be shorter, but only the last one can be
    /// empty.
    void describe(const HistoryQuery &query, bool findsKeys, const std::function<void(Found &&)> &answer);
    using Text = Result<HistoryText, Problem>;
    void read(const VersionName &version, const std::function<void(Text &&)> &answer);
    /// Calls findRunningPins().
    using Pins = Result<SecretUses, Problem>;
    void findPins(const RunningPinsQuery &query, const std::function<void(Pins &&)> &answer);
    /// Calls scanForVersionJumps().
    void findJumps(const std::function<void(VersionJumps &&)> &answer);

    /// Begins to print a state of the past. Refuses this before any work if there is too little memory.
    using Rebuilt = Result<RebuiltState, Problem>;
    void rebuild(const StateQuery &query, const std::function<void(Rebuilt &&)> &answer);
    /// Calls StatePrinter::print().
    void print(const std::shared_ptr<StatePrinter> &printer, const StatePrinter::Done &done);

    /// Responds to a request of another member (HistoryRequest); with nothing if it is not valid.
    void respondToPeer(const QByteArray &request, const std::function<void(std::optional<QByteArray> &&)> &answer);

private:
    template <typename Answer, typename Work>
    void run(std::atomic<int> &waiting, const std::function<void(Answer &&)> &answer, const Answer &refusal,
             const Work &work);

    std::atomic<bool> m_isCopied{false};
    std::atomic<bool> m_isDamaged{false};
    /// The memory that the states in flight may need. It is shared, because a response may keep its state for longer.
    const std::shared_ptr<std::atomic<qint64>> m_reservedBytes = std::make_shared<std::atomic<qint64>>(0);
    QThread m_thread;
    std::unique_ptr<HistoryAccess> m_access; ///< Lives on that thread and is deleted with it.
    std::atomic<int> m_waiting{0}; ///< Requests that the thread has not begun.
    std::atomic<int> m_waitingPeers{0}; ///< Counted apart, so that clients cannot keep a node from copying the history.
};

} // namespace nesoi
