// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hooksender.h"
#include "hooks/notificationqueue.h"
#include "http/workingmemory.h"
#include "live/liveness.h"
#include "resource/problem.h"
#include "result.h"
#include "storage/writer.h"
#include "store/store.h"

#include <QObject>
#include <QThread>

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

namespace nesoi
{

class GossipService;
class PeerSecurity;

struct HookSetup {
    const Store &store;
    Writer &writer;
    const GossipService &gossip;
    const Liveness &liveness;
    PeerSecurity &security;
    WorkingMemory &memory;
    /// Returns the beginning of `uri` in notifications: "http://10.0.0.1:6553", without a slash at the end.
    std::function<QByteArray()> publicUrl;
    QByteArray page{}; ///< The URL of the web page for links in chat messages. Empty: the node sends no links.
    HookSender::Settings sender{};
};

/// An attempt to notify a hook.
struct HookAttempt {
    QByteArray id; ///< webhook-id.
    NodeId node; ///< The member that sent it.
    bool isTest = false;
    HookResponse response;
    QByteArray application{}; ///< For a PrefixHook: the path that the notification is about. Empty for a test.
};

/// The hooks that a request is about.
struct HookSelection {
    ResourcePath path; ///< A web-hook; or a list of them for its members,
    Selection selection{}; ///< limited to these.
    bool isForClient = false; ///< The request is refused if the states need too much memory.

    bool operator==(const HookSelection &other) const { return path == other.path && selection == other.selection; }
    /// An arbitrary order, for sets.
    bool operator<(const HookSelection &other) const
    {
        const auto tied = [](const HookSelection &it) {
            return std::tie(it.path, it.selection.prefix, it.selection.after, it.selection.limit);
        };
        return tied(*this) < tied(other);
    }
};

/// A hook's state in the form that users see. Hooks that were never notified have none.
struct ShownHookState {
    QByteArray lastDelivery{}; ///< "YYYY-MM-DD HH:MM:SS.ffffff"; empty: none yet.
    QByteArray lastStatus{}; ///< "200", "timeout", …
    int failures = 0;
    QByteArray nextTry{}; ///< In the same format; empty: no delivery is waiting.
    bool isFailing = false;

    bool operator==(const ShownHookState &) const = default;
};
/// The states of some hooks, by their paths.
struct ShownHookStates : std::map<ResourcePath, ShownHookState> {
    // Only if HookSelection::isForClient:
    std::shared_ptr<MemoryReservation> reservation{}; ///< For this object and two copies.
    std::optional<Problem> refusal{}; ///< Why there are no states.
};

/// This node's part in delivering web-hooks. While it leads, it notifies them of changes. Every node stores checkpoints
/// for the next leader, and asks the leader for the states of hooks. It connects HookCoordinator and HookQueries to
/// the network, the disk and the clocks, on a thread of its own ("hooks").
///
/// Memory: on the leader, a web-hook whose receiver is down needs 3 KB in all, and up to 2 KB more for a long reason,
/// its own receiver and many former leaders. The details of undelivered changes, the AttemptLog and the commits that
/// wait for the thread each take at most a 64th of the node's memory, and the connections a 16th.
///
/// Threads: created, started and destroyed on the main thread; everything else can be called from any thread. The
/// Writer and the HTTP workers must have stopped before this is destroyed. The functions with a callback call it once,
/// on the thread "hooks", within a few seconds, even if the leader cannot be reached.
class HookService : public QObject, public CommitListener
{
    Q_OBJECT

public:
    explicit HookService(HookSetup setup);
    ~HookService() override;

    /// Returns after the first tick. A lone node leads by then, so it knows each change that it accepts.
    void start();
    void stop(); ///< No delivery begins afterwards. Another leader sends the rest, or this node after its next start.

    // ---- For clients.

    using StatesFound = std::function<void(ShownHookStates &&)>;
    using AttemptsFound = std::function<void(std::vector<HookAttempt> &&)>;
    using Tested = std::function<void(Result<HookAttempt, Problem> &&)>;

    /// Returns the delivery states of hooks, which the leader knows. Without a response from the leader: empty.
    void states(const HookSelection &hooks, const StatesFound &answer);
    /// Returns the last attempts that any live member knows, newest first.
    static constexpr size_t maxAttempts = 50;
    void attempts(const ResourcePath &hook, const AttemptsFound &answer);
    /// Makes the leader (or this node if there is none) send a test notification now. Returns a Problem if a delivery
    /// to the hook is in flight (409) or the hook does not exist (404).
    void test(const ResourcePath &hook, const Tested &answer);

    // ---- For other members: the bodies of requests to /cluster/hooks and their answers, as HookPeers makes them.

    /// Responds to a request of another member; with nothing if it is not valid.
    void respondToPeer(const QByteArray &request, const std::function<void(std::optional<QByteArray> &&)> &answer);

    /// Upper bounds of the latency histogram's buckets, in seconds.
    static constexpr std::array latencyBounds{0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 3.0};
    struct Statistics {
        std::array<quint64, 6> attempts{}; ///< By HookResponse::Kind.
        std::array<quint64, latencyBounds.size() + 1> latency{}; ///< Attempts by duration, not cumulative.
        double latencySum = 0; ///< Seconds.
        NotificationQueue::Depth depth{};
    };
    [[nodiscard]] Statistics statistics() const; ///< Some numbers are up to a second old.

    void committed(const Commit &commit) override;

Q_SIGNALS:
    void stopped();

private:
    struct Private;
    QThread m_thread;
    std::unique_ptr<Private> d; ///< Lives on that thread and is deleted with it.
};

} // namespace nesoi
