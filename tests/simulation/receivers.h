// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/checkpoint.h"
#include "random.h"
#include "store/record.h"
#include "timeline.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace nesoi::simulation
{

/// A web-hook's subject as a client sees it: by path, the last change of each resource and whether it is dead.
using Subject = std::map<QByteArray, std::pair<HybridTime, bool>>;

/// A notification on its way.
struct SimulatedDelivery {
    RecordPointer hook; ///< In the version of its sender.
    QByteArray id;
    Checkpoint checkpoint; ///< The checkpoint that its sender recorded.
    Subject subject; ///< As it was when the notification was sent.
    bool isOutdated = false; ///< The subject has changed while the checkpoint was written. Another one must follow.
    HybridTime changedAt; ///< Time of the newest change in it.
    std::function<std::optional<Subject>()> read; ///< Reads the subject at the sender; nothing if that is down.
};

/// The receivers of notifications. Each skips ids that it knows. After each new one it reads the subject at the sender:
/// this is its view of the subject from then on. The first view is what the client saw when it registered the web-hook.
class Receivers
{
public:
    Receivers(Timeline &timeline, Random random);

    /// subject: the state that its client sees.
    void registered(const Record &hook, const Subject &subject);
    /// Returns how the view of a web-hook's receiver differs from the subject.
    [[nodiscard]] std::optional<QByteArray> objection(const Record &hook, const Subject &subject) const;
    /// Call this when a disk is lost. If no node knows the last notification of a web-hook, its view need not be
    /// correct any more.
    using IsKnown = std::function<bool(const Checkpoint &checkpoint)>;
    void accountForLoss(const IsKnown &isKnown);

    /// ended: called once, with whether it was accepted.
    void deliver(const SimulatedDelivery &delivery, const std::function<void(bool isAccepted)> &ended);
    /// Lets some receivers fail for a while, until heal().
    void beginOutages();
    void setAllDown(bool areDown) { m_areAllDown = areDown; }
    void heal();
    enum class Behavior : quint8 {
        Flawless, ///< Accepts everything at once.
        Honest, ///< Is down, hangs or fails sometimes. Does not process what it does not accept.
        Forgetful, ///< Sometimes processes a notification without a response.
    };
    void setBehavior(Behavior behavior) { m_behavior = behavior; }
    /// Returns a web-hook's endpoint, at one of a few receivers.
    [[nodiscard]] static QByteArray endpointOf(const ResourcePath &hook);

    struct Arrival {
        ResourcePath hook;
        VirtualTime sentAt;
        /// When the same state of the subject had arrived before, if nothing has changed since then.
        std::optional<VirtualTime> arrivedBefore;
    };
    [[nodiscard]] const std::vector<Arrival> &arrivals() const { return m_arrivals; }

private:
    using Key = std::tuple<QByteArray, HybridTime, NodeId>;
    [[nodiscard]] static Key keyOf(const Record &hook) { return {hook.path().text(), hook.time, hook.author}; }
    struct View {
        Subject subject; ///< As read last.
        std::optional<Subject> sent; ///< When the last notification was sent; nothing: it must be repeated.
        HybridTime changedAt{}; ///< SimulatedDelivery::changedAt of that one.
        VirtualTime arrivedAt = 0;
        std::optional<Checkpoint> last{}; ///< Of the last notification.
        bool isForgotten = false; ///< No node knows of the last notification.
    };
    void arrive(const SimulatedDelivery &delivery, VirtualTime sentAt);

    Timeline &m_timeline;
    Random m_random;
    std::map<Key, View> m_views; ///< By registration.
    std::set<QByteArray> m_ids; ///< Known ones.
    std::vector<Arrival> m_arrivals;
    std::set<QByteArray> m_down;
    bool m_areAllDown = false;
    Behavior m_behavior = Behavior::Forgetful;
    bool m_isHealed = false;
};

} // namespace nesoi::simulation
