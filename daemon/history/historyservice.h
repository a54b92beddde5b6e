// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"
#include "storage/historyreader.h"
#include "store/store.h"
#include "store/version.h"

#include <QByteArray>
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
class HistoryLoop;
class PeerSecurity;
class Writer;

/// The versions that a HistoryQuery selects.
struct HistoryPage {
    std::vector<Version> versions; ///< The newest first.
    bool hasMore = false; ///< There are older ones.
};

/// Finds old versions of resources. This node may have missed some of several quick changes, or may have deleted them.
/// So it also asks other members and merges what they know. Without a response within a second, it does without them.
///
/// Threads: created, started and destroyed on the main thread; everything else can be called from any thread. The HTTP
/// workers must have stopped before this is destroyed. The functions with a callback call it once, on the thread
/// "history".
class HistoryService
{
public:
    /// The data file must be open. All references must outlive this object.
    HistoryService(const QString &dataFile, const Store &store, const GossipService &gossip, PeerSecurity &security);
    HistoryService(const QString &dataFile, const Store &store, const GossipService &gossip, PeerSecurity &security,
                   Writer &)
        : HistoryService(dataFile, store, gossip, security)
    {
    }
    ~HistoryService();

    void start();
    /// Returns whether this node has copied the history of the other members.
    [[nodiscard]] bool isCopied() const { return m_isCopied; }

    using Found = Result<HistoryPage, Problem>;
    void find(const HistoryQuery &query, const std::function<void(Found &&)> &answer);
    /// Returns the texts of versions; without those that no member has any more.
    using Texts = Result<std::vector<RecordPointer>, Problem>;
    void read(const std::vector<VersionName> &versions, const std::function<void(Texts &&)> &answer);

    /// Responds to a request of another member (HistoryRequest); with nothing if it is not valid.
    void respondToPeer(const QByteArray &request, const std::function<void(std::optional<QByteArray> &&)> &answer);

private:
    template <typename Answer, typename Work>
    void run(const std::function<void(Answer &&)> &answer, const Answer &refusal, Work work);

    QThread m_thread;
    std::unique_ptr<HistoryLoop> m_loop; ///< Lives on that thread and is deleted with it.
    std::atomic<bool> m_isCopied{false};
    std::atomic<int> m_waiting{0}; ///< Requests that the thread has not begun.
};

} // namespace nesoi
