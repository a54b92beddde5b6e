// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/problems/apiproblem.h"
#include "net/credentials.h"
#include "net/eventloop.h"
#include "net/followedcontext.h"
#include "net/login.h"
#include "net/nodechoice.h"
#include "net/nodenames.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// What a node has said about its data.
enum class Freshness { Current, CutOff, Stale };

/// The nodes of a cluster, and how to reach them.
struct Nodes {
    std::vector<std::string> urls; ///< As they were given, such as "http://127.0.0.1:6553"; at least one
    NodeNames names;
    /// The nodes that the URLs lead to. Indexes of nodes refer to this list, which may grow at any request.
    std::vector<NodeTarget> targets;
    bool hasFixedTargets = false;
    bool isCommand = true; ///< False for a client that keeps running
    std::string spreadKey; ///< For spreadOverNodes(); empty if the URLs keep their order
    FollowedContext contextFile;
    CredentialFile tokenFile; ///< Read for each request, so that a new token needs no restart
    std::optional<LoginSession> login; ///< Takes the place of tokenFile
    std::function<std::string(bool isRefused)> tokenCommand; ///< The same; may be null
    std::optional<std::string> tokenName; ///< The token that a JWT chooses; nothing or empty for its default one
    CredentialFile certificates; ///< The trusted authorities. If it is not open, those of the system are trusted.
    std::string copies; ///< The value of --copies: a number or "majority"; empty if the node decides
    std::string reason; ///< The value of --reason, which each write carries; may be empty
    /// --emergency: each write passes a policy. A stale node is then used like one that is cut off.
    bool isEmergency = false;
    std::size_t current = 0; ///< Index of the node that gets the next request
    bool hasResponded = false; ///< A node has responded to the last request.
    std::string localAddress; ///< The address of this machine when a node responded last
    Clock::time_point nextSearch; ///< Until then, a node that is cut off or stale is used without a search.
    std::optional<Clock::time_point> linkBackAt; ///< When a search has succeeded after the use of a cut-off node
    Freshness freshness = Freshness::Current; ///< Of the last response
    /// The usual one of requests with HttpRequest::patience. It keeps clients from probing nodes that are only slow.
    Clock::duration responseTime{};
    /// Number of probes that such requests may send. Only responses in time add to it, so that a fleet does not keep an
    /// overloaded cluster busy with new connections.
    int probeBudget = 5;
    /// All nodes have refused this token. For a while, only one is asked, because each of the others costs a handshake.
    std::optional<std::string> refusedToken;
    Clock::time_point refusedUntil;
    bool hasWarnedOfLeader = false;
    bool hasWarnedOfOldCheck = false; ///< A node was too old to check a dry run.

    /// Follows changes of the URLs, and of the addresses of their names.
    void updateTargets();
    [[nodiscard]] std::size_t count() const { return targets.empty() ? urls.size() : targets.size(); }
    [[nodiscard]] NodeTarget target(std::size_t node) const;
    /// Returns a copy that uses no other node.
    [[nodiscard]] Nodes only(std::size_t node) const;
    /// isRefused: a node has just refused the last one.
    [[nodiscard]] std::optional<std::string> currentToken(bool isRefused = false);
    /// Returns a sentence that says what to do if a node refuses the token.
    [[nodiscard]] std::string tokenHint() const;
    /// Returns what names this cluster in the cache. It stays the same if a context file lists other nodes.
    [[nodiscard]] std::vector<std::string> cacheKeys() const;
};

/// Returns a sentence that says why a request failed.
std::string problemOf(const HttpResponse &response);

Freshness freshnessOf(const HttpResponse &response);

/// Returns "current", "cut off" or "stale".
std::string describe(Freshness freshness);

/// Returns whether a node or its proxy says that it cannot work at the moment, so that another node may be better.
bool isUnavailable(const HttpResponse &response);

/// Returns whether a node refuses the token, or the token lacks a permission.
bool isRefusedAccess(const HttpResponse &response);

/// Returns whether a node says that it does not know the path of the request.
bool isUnknownRoute(const HttpResponse &response);

/// Returns whether an error comes from a node, and not from a proxy.
bool isProblemOfNode(const HttpResponse &response);

/// Returns whether the response is an error of this type or subtype, such as "no-data".
bool hasProblemType(const HttpResponse &response, ProblemName type);

/// Sends a request to one of several nodes. They are tried in turn until one responds and accepts the token.
///
/// A node that is cut off or stale is used only if no other one is better. A request that cannot be repeated, such as
/// most writes, waits until GET /livez has shown the state of its node. A request that needs current data, and finds
/// no node that has it, waits for one that is catching up.
///
/// A request of a command, or one with HttpRequest::patience, leaves a silent node before its timeout, but only for a
/// node that has responded.
class NodeRequest
{
public:
    NodeRequest(EventLoop &loop, Nodes &nodes);

    /// Sends a request, whose `url` is only a path. Cancels the previous one if it is still in flight.
    void send(HttpRequest request, HttpTransfer::Done done);
    /// Like send(), but only to the node with this index. Its response is passed on as it is.
    void sendTo(std::size_t node, HttpRequest request, HttpTransfer::Done done);
    void cancel();
    [[nodiscard]] bool isInFlight() const;

private:
    /// What has gone wrong with the nodes that were skipped.
    struct Failures {
        /// A later kind says more. Compat(0.1.0): TooOld is a node that does not know configuration files.
        enum class Kind { Unreachable, Unavailable, TooOld };

        std::size_t count = 0;
        Kind kind = Kind::Unreachable;
        std::string errors{}; ///< Of all these nodes, for a message
        std::optional<HttpResponse> refusal{}; ///< The first response with the status 401
        std::size_t refusals = 0;
        bool isRepeated = false; ///< HttpResponse::isRepeated
        bool hasForeignResponse = false;
    };

    void prepare(HttpRequest request, std::function<void()> begin);
    void awaitAddresses();
    [[nodiscard]] std::string nameOf(std::size_t node) const { return m_nodes.target(node).name(); }
    void proceed(NodeChoice::Step step);
    void tryNode();
    [[nodiscard]] HttpRequest probeRequest(std::size_t node, const char *path, std::chrono::milliseconds timeout) const;
    void probe(std::size_t node, const char *path, std::chrono::milliseconds timeout, HttpTransfer::Done done);
    void sendToNode(std::size_t node, HttpTransfer::Done done);
    void sendAndReceive();
    void noteResponseTime(const HttpResponse &response, Clock::duration time);
    void startRace();
    void extendRace();
    void stopRace();
    void leaveSilentNode(std::size_t next, bool isOutdated);
    void confirmOrigin(const HttpResponse &response);
    void confirmAbsence(const HttpResponse &response);
    void receive(HttpResponse response);
    bool retryForToken(const HttpResponse &response);
    void skipNode(HttpResponse response);
    void awaitStaleNode();
    void fail();
    void avoidNode(HttpResponse response, bool isProbe);
    void searchBetterNode();
    [[nodiscard]] bool awaitsRejoining();
    void useOutdatedNode();
    void accept(HttpResponse response);
    void finish(HttpResponse response);
    [[nodiscard]] bool canBeRepeated() const;
    [[nodiscard]] bool isWriteOfCommand() const;
    /// The heartbeats of a fleet must leave a node sooner than a command, and must probe less.
    [[nodiscard]] bool racesAsCommand() const { return m_nodes.isCommand && !m_request.patience; }
    [[nodiscard]] bool isTooStale(const HttpResponse &response) const;

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::deque<HttpTransfer> m_transfers; ///< One for each node that there was when the request began
    HttpRequest m_request;
    std::optional<std::string> m_token; ///< The one that m_request is sent with
    int m_tokenRetries = 0;
    HttpTransfer::Done m_done;
    NodeChoice m_choice{1, 0};
    Failures m_failures;
    std::optional<Clock::time_point> m_catchUpEnd; ///< Set once the request has begun to wait for a stale node
    std::function<void()> m_begin; ///< Sends the request once the addresses are known
    Clock::time_point m_preparedAt;
    Timer m_lookupTimer;
    bool m_isProbing = false; ///< The chosen node has only got a probe.
    Timer m_catchUpTimer;
    Timer m_failoverTimer;
    Timer m_raceTimer;
    std::size_t m_racingNodes = 0; ///< Number of nodes that extendRace() has considered
    HttpTransfer m_silentNodeProbe; ///< To the node that has the request
};

/// Sends a request and waits for the response, or until a signal handler of the loop has set `signal`.
HttpResponse sendAndWait(EventLoop &loop, Nodes &nodes, HttpRequest request, const int &signal = 0);
/// Like the above, for a single request. It closes its connection.
HttpResponse sendAndWait(Nodes &nodes, HttpRequest request);

/// Like sendAndWait(), but goes on to the next node as long as the function says that another one may know more.
HttpResponse sendToNodesInTurn(EventLoop &loop, Nodes &nodes, const HttpRequest &request,
                               bool (*needsOtherNode)(const HttpResponse &));

/// Follows a resource by long polling.
class ResourceWatch
{
public:
    /// Lets the long polls wait for a second thing, which saves a connection.
    struct Companion {
        std::function<std::string()> query; ///< Returns parameters for the next request.
        /// Gets each response, and one with the status 0 when the watch stops. Returns whether it was of use.
        std::function<bool(const HttpResponse &)> observe;
    };

    /// The function gets the first response and then each one that differs: a new version (200), a deletion (404), or a
    /// problem.
    ResourceWatch(EventLoop &loop, Nodes &nodes, std::string path, std::function<void(const HttpResponse &)> function);

    void setMaxResponse(std::size_t bytes) { m_maxResponse = bytes; }
    void setPath(const std::string &path) { m_path = path; } ///< For the next request
    void setCompanion(Companion companion) { m_companion = std::move(companion); }
    void start() { sendRequest(); }
    [[nodiscard]] bool isActive() const { return m_timer.isActive() || m_request.isInFlight(); }
    /// Returns a path with the query of the companion.
    [[nodiscard]] std::string withQuery(const std::string &path) const;
    /// Returns whether the last response has told the companion something.
    [[nodiscard]] bool servesCompanion() const { return m_servesCompanion; }
    void stop();
    /// Goes on with the current node, and waits for something else than this version. etag: empty if the resource does
    /// not exist, nothing if that is unknown.
    void resume(const std::optional<std::string> &etag);
    /// Ends the pause between two long polls, at most once a second.
    void skipPause();

private:
    void scheduleRequest(Clock::duration maxJitter = {});
    void sendRequest();
    void receive(const HttpResponse &response);

    std::string m_path;
    std::function<void(const HttpResponse &)> m_function;
    std::optional<Companion> m_companion;
    bool m_servesCompanion = false;
    NodeRequest m_request;
    Timer m_timer;
    std::size_t m_maxResponse = HttpRequest().maxResponse;
    Clock::time_point m_sentAt;
    Clock::time_point m_skippedAt;
    std::string m_etag; ///< Of the newest version; empty if there is none
    std::string m_problem; ///< The last one, if the last response was one
    bool m_hasResponse = false; ///< False until a node has said whether the resource exists
};

inline constexpr std::chrono::seconds commandTimeout{60}; ///< For one request to one node

/// Returns a request that may take any time, and fails after commandTimeout without progress.
HttpRequest commandRequest(std::string method, std::string path, std::string body = {});

/// Returns a commandRequest() that reads what a command compares with. See HttpRequest::needsCurrentData.
HttpRequest comparisonRequest(std::string path);

} // namespace nesoi::client
