// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "gossip/peerclient.h"
#include "history/historycodec.h"
#include "result.h"
#include "storage/historyreader.h"

#include <QByteArray>
#include <QObject>
#include <QString>
#include <QTimer>

#include <atomic>
#include <functional>
#include <optional>
#include <vector>

namespace nesoi
{

class GossipService;
class PeerSecurity;
class Store;
class WorkingMemory;
class Writer;

/// The other members that may have versions.
struct HistoryMembers {
    std::vector<Member> reachable; ///< Those that are alive, then the suspect ones.
    std::vector<Member> dead; ///< Without those whose address another member has now.
};

/// Reaches the history of this node and that of other members.
///
/// Threads: "history".
class HistoryAccess : public QObject
{
    Q_OBJECT

public:
    static constexpr size_t maxAskedMembers = 8; ///< At once.

    HistoryAccess(QString dataFile, const Store &nodeStore, const GossipService &nodeGossip, PeerSecurity &security,
                  Writer &nodeWriter, WorkingMemory &nodeMemory, std::atomic<bool> &isDamaged);
    ~HistoryAccess() override;

    /// Returns the reader of the data file. It is valid until control returns to the event loop.
    [[nodiscard]] Result<HistoryReader *, StorageError> reader();
    /// Returns whether a reader has met damage since the start.
    [[nodiscard]] bool isDamaged() const { return m_isDamaged; }
    [[nodiscard]] HistoryMembers members() const;
    /// Returns whether this node is ready, and has received the current records of a member since its start.
    [[nodiscard]] bool hasCompared() const;
    /// Sends a request to a member. received: called once and later, with nothing if there is no response.
    void ask(const Member &member, const HistoryRequest &request, int timeoutMs,
             const std::function<void(std::optional<QByteArray> &&)> &received);
    /// Calls a function on the thread of this object, after what is waiting there. Any thread may call this.
    void post(std::function<void()> &&function);

    const Store &store;
    const GossipService &gossip;
    Writer &writer;
    WorkingMemory &memory;
    const quint64 cluster; ///< clusterHash().

private:
    void reportDamage(const QString &what);

    const QString m_dataFile;
    std::atomic<bool> &m_isDamaged;
    PeerClient m_client;
    std::optional<HistoryReader> m_reader; ///< Opened when it is needed.
    QTimer m_idle; ///< Ends when the history has not been read for some time.
};

} // namespace nesoi
