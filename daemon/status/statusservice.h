// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "rollout/rolloutservice.h"
#include "status/lostchanges.h"
#include "status/nodechecks.h"
#include "status/nodereports.h"
#include "status/resourcechecks.h"
#include "store/bypass.h"

#include <QThread>

#include <future>

namespace nesoi
{

struct StatusSetup {
    OwnParts own;
    const Liveness &liveness;
    const ServiceIndex &services;
    const GossipService &gossip;
    HookService &hooks;
    const RolloutService &rollouts;
    PeerSecurity &security;
    std::function<MemoryUse()> measureMemory;
    bool isOpenToOthers = false; ///< Other machines can reach this node, and need no token.
};

/// Keeps the StatusBoard up to date, on a thread of its own ("status"). A write only adds its record to a queue.
///
/// Memory: the queue needs 8 bytes for each record, and keeps about 4 MiB of records that have been replaced.
///
/// It must receive a commit after the ServiceIndex.
///
/// Threads: created, started, stopped and destroyed on the main thread; the rest can be called from any thread.
class StatusService final : public CommitListener
{
public:
    explicit StatusService(const StatusSetup &setup);
    ~StatusService();
    Q_DISABLE_COPY_MOVE(StatusService)

    /// changed: called after the board has changed, a few times a second at most.
    void start(std::function<void()> changed);
    void stop(); ///< Afterwards, no function is called.

    [[nodiscard]] const StatusBoard &board() const { return m_board; }
    /// Returns StatusBoard::revision() at the last call of `changed`.
    [[nodiscard]] quint64 announcedRevision() const { return m_announced.load(); }
    [[nodiscard]] quint64 countOf(Bypass bypass) const { return m_bypasses.at(size_t(bypass)); } ///< Since the start.
    /// Calls a function on the thread "status", once the board shows all commits so far.
    void afterUpdate(std::function<void()> done);
    /// NodeReports::respond().
    [[nodiscard]] std::optional<QByteArray> respondToPeer(const QByteArray &request);

    void committed(const Commit &commit) override;

private:
    /// One round of questions about the states of all web-hooks.
    struct HookRound {
        std::future<ShownHookStates> states{};
        bool isAtPrefixHooks = false; ///< The next page has those. They follow the ordinary web-hooks.
        QByteArray next{}; ///< The path after which the next page begins; empty after the last page.
        std::vector<StatusEntry> entries{};
    };

    void thinOutQueue();
    void run();
    void findLatestRecord();
    void update();
    void checkNodes(qint64 now);
    void report(PeerClient &client);
    void checkHooks(bool isLeading, size_t maxEntries);

    const StatusSetup m_setup;
    StatusBudget m_budget{m_setup.measureMemory};
    StatusBoard m_board{m_budget};
    ResourceChecks m_resources;
    LostChanges m_lostChanges;
    MemberChecks m_members;
    LinkWatch m_links;
    NodeReports m_reports;
    std::function<void()> m_changed;
    std::atomic<quint64> m_announced{0};
    std::array<std::atomic<quint64>, bypassNames.size()> m_bypasses{};
    std::vector<StatusEntry> m_ownEntries;
    std::vector<StatusEntry> m_hookEntries;
    HookRound m_hookRound;

    std::unique_ptr<QThread> m_thread;
    QObject m_receiver; ///< Takes calls for that thread.

    std::mutex m_mutex; ///< Guards what follows.
    std::vector<RecordPointer> m_queue;
    qint64 m_replacedBytes = 0; ///< Of the records that m_queue may have kept since it was last thinned out.
    VersionJumps m_jumps;
    RecordPointer m_latest; ///< The record with the latest timestamp that this node has stored.
    std::vector<std::function<void()>> m_waiting;
};

} // namespace nesoi
