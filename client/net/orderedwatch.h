// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/hostdifferences.h"
#include "net/nodes.h"
#include "net/watchposition.h"

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace nesoi::client
{

/// Follows a resource like ResourceWatch, but does not step back to an older state.
///
/// After a response that may be older, it asks all nodes in rounds, until one that is neither cut off nor stale has
/// the known state or a later one. It passes on an older state only if all nodes keep it, and none of them is cut off
/// or stale.
///
/// Of a service it asks for differences, and passes on the whole list.
class OrderedWatch
{
public:
    using Function = std::function<void(const HttpResponse &)>;

    /// function: as for ResourceWatch. blocked: optional; called if there are only older states, and they are not used
    /// because a node does not respond, or is cut off or stale.
    OrderedWatch(EventLoop &loop, Nodes &nodes, const std::string &path, Function function,
                 std::function<void()> blocked = {});

    void setMaxResponse(std::size_t bytes);
    /// See ResourceWatch::Companion.
    void setCompanion(ResourceWatch::Companion companion) { m_watch.setCompanion(std::move(companion)); }
    /// veto: gets each older state. If it returns true, that state is never passed on, and the watch awaits the next.
    void setVeto(std::function<bool(const HttpResponse &)> veto) { m_veto = std::move(veto); }
    /// position: position() of an earlier run; may be empty.
    void start(const std::string &position);
    void skipPause() { m_watch.skipPause(); }
    /// Returns a line of text that describes the last state that the function has received.
    [[nodiscard]] std::string position() const { return m_position.toText(); }
    /// Returns whether a node has confirmed that the last state has all hosts, also those that a token could lack.
    [[nodiscard]] bool hasAllHosts() const { return m_hasAllHosts; }

private:
    /// What the nodes have responded in one round.
    struct Round {
        std::size_t firstNode = 0;
        std::size_t askedNodes = 0;
        std::string olderNode{}; ///< The first one with an older state
        std::optional<HttpResponse> older{}; ///< The newest of the older states
        std::string olderVersion{};
        /// For each URL, why an older state cannot be used, as a part of a sentence
        std::map<std::string, std::string> obstacles{};
        std::set<std::string> currentUrls{}; ///< One address of a name is enough, because DNS may list lost nodes.
    };

    void receive(const HttpResponse &response);
    void receiveDifference(HttpResponse response, const ConfigValue &difference);
    void receiveState(const HttpResponse &response, const MemberVersions &members, bool hasAllHosts);
    [[nodiscard]] bool undoesRemoval(std::size_t node, const HttpResponse &response,
                                     const MemberVersions &members) const;
    void passOn(std::size_t node, const HttpResponse &response, const MemberVersions &members,
                bool hasAllHosts = false);
    [[nodiscard]] bool skipIfVetoed(std::size_t node, const HttpResponse &older);
    void startRound();
    void askNextNode();
    void receiveInRound(std::size_t node, const HttpResponse &response, bool hasSeenNewest);
    void finishRound();
    void resume();
    void scheduleCheck();
    void checkOtherNode();
    void logOnce(const std::string &message);
    [[nodiscard]] HttpRequest requestFor(const std::string &path) const;

    Nodes &m_nodes;
    std::string m_path;
    Function m_function;
    std::function<void()> m_blocked;
    std::function<bool(const HttpResponse &)> m_veto;
    WatchPosition m_position;
    std::optional<HostDifferences> m_hosts; ///< Set if the path has differences
    ResourceWatch m_watch;
    NodeRequest m_request; ///< For rounds and checkOtherNode()
    Timer m_roundTimer;
    Timer m_checkTimer;
    std::size_t m_maxResponse = HttpRequest().maxResponse;
    std::size_t m_checkedNode = 0;
    std::optional<std::size_t> m_lastNode; ///< Has sent the last state that was passed on
    Round m_round;
    std::optional<std::string> m_etag; ///< Of the last state that was passed on or vetoed; empty for a deletion
    std::optional<Clock::time_point> m_olderSince; ///< Since when all nodes have an older state
    std::string m_message; ///< The last one about the present older state
    bool m_hasAllHosts = false;
};

} // namespace nesoi::client
