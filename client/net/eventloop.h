// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/warnings/apiwarning.h"

#include <curl/curl.h>

#include <array>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

struct signalfd_siginfo;

namespace nesoi::client
{

using Clock = std::chrono::steady_clock;

/// Returns a random time from 0 to `max`. It keeps the clients of a fleet from acting at the same moment.
[[nodiscard]] Clock::duration randomDelay(Clock::duration max);

[[nodiscard]] sigset_t signalSet(const std::vector<int> &signals);

class Timer;
class UploadFile;
struct HttpResponse;

/// Waits for HTTP responses, times and signals, and calls the functions that handle them. Everything runs on one
/// thread.
class EventLoop
{
public:
    using SignalHandler = std::function<void(const signalfd_siginfo &)>;

    EventLoop();
    ~EventLoop();
    EventLoop(const EventLoop &) = delete;
    EventLoop &operator=(const EventLoop &) = delete;

    /// From now on, these signals do nothing but call this function.
    void handleSignals(const sigset_t &signals, SignalHandler handler);

    /// Waits until something happens, and handles it.
    void processEvents();

    /// Keeps idle connections only to this HttpRequest::node. Those to other nodes close with their last request, so
    /// that a node at its limit gets room when clients leave it.
    void keepConnectionsTo(const std::string &node) { m_keptConnections = connectionsTo(node); }

private:
    friend class Timer;
    friend class HttpTransfer;

    [[nodiscard]] std::shared_ptr<CURLSH> connectionsTo(const std::string &node);
    [[nodiscard]] Timer *nextTimer() const;
    void finishTransfers();
    void readSignals();

    CURLM *m_transfers;
    /// One pool for each node, because libcurl closes idle connections on demand only together with their pool.
    std::map<std::string, std::weak_ptr<CURLSH>> m_connections;
    std::shared_ptr<CURLSH> m_keptConnections;
    std::vector<Timer *> m_timers;
    int m_signals = -1; ///< File descriptor from which signals are read
    SignalHandler m_signalHandler;
    bool m_resetsConnections = false; ///< Set while a request is being withdrawn
};

/// Calls a function once after some time, unless it is stopped or started again before.
class Timer
{
public:
    Timer(EventLoop &loop, std::function<void()> function);
    ~Timer();
    Timer(const Timer &) = delete;
    Timer &operator=(const Timer &) = delete;

    void start(Clock::duration delay) { m_due = Clock::now() + delay; }
    /// Starts the timer for this time, or stops it if there is none.
    void setDue(std::optional<Clock::time_point> time) { m_due = time; }
    void stop() { m_due.reset(); }
    [[nodiscard]] bool isActive() const { return m_due.has_value(); }

private:
    friend class EventLoop;

    EventLoop &m_loop;
    std::function<void()> m_function;
    std::optional<Clock::time_point> m_due;
};

struct HttpRequest {
    enum class Purpose {
        Data,
        Issuer, ///< Like Data, but for an OpenID provider
        Check, ///< Accepts each certificate, uses a new connection and no proxy, and ignores the body of the response
        Connect, ///< Like Check, but only connects
    };

    std::string url;
    std::string node; ///< Requests with the same value share their connections.
    /// Of the host in `url`, separated by commas, with those of IPv6 in brackets. If it is empty, libcurl looks them
    /// up.
    std::string addresses;
    std::string method = "GET";
    std::vector<std::string> fields; ///< Such as "Prefer: wait=30"
    std::string body;
    std::string contentType = "application/json";
    const UploadFile *file = nullptr; ///< If it is set, it is sent in place of `body`.
    std::function<void(std::uint64_t bytes)> sent; ///< Optional; gets how much of the body has been sent
    /// Optional; called whenever the body of a response with a status of 2xx has grown. It may remove the beginning of
    /// the body, and returns false to end the transfer, perhaps with an error.
    std::function<bool(HttpResponse &)> consume;
    std::chrono::milliseconds timeout = std::chrono::seconds(10);
    bool progressRestartsTimeout = false; ///< The request times out only if no byte is sent or received.
    /// Upper limit for the body of the response in bytes: a document of 16 MiB, and what the node adds to it
    std::size_t maxResponse = (16U << 20U) + 4096;
    std::optional<std::string> certificates; ///< PEM text of the trusted authorities; nothing: those of the system
    Purpose purpose = Purpose::Data;
    bool isRepeatable = false; ///< Another node may get this write after a node that is cut off has accepted it.
    /// The command compares with the response. So a stale node counts as failed, and its response is not consumed.
    bool needsCurrentData = false;
    /// After the first node has failed, the request waits for a random time up to this one. All long polls of a node
    /// break together.
    std::chrono::milliseconds maxFailoverDelay{};
    /// If the response takes this much longer than usual, the request goes to the node that responds first to a
    /// probe. Only for requests that can be repeated.
    std::optional<std::chrono::milliseconds> patience;
    /// A timeout or a cancellation resets the connection. So the request is not carried out later, when a link is back
    /// or a frozen node continues.
    bool mustNotBeLate = false;

    [[nodiscard]] bool isCheck() const { return purpose == Purpose::Check || purpose == Purpose::Connect; }
};

struct HttpResponse {
    long status = 0; ///< 0 if there was no response
    std::string error; ///< Why there was no usable response; otherwise empty
    std::string body;
    std::string contentType;
    std::string etag;
    std::string cacheControl;
    std::string date;
    ApiWarnings warnings; ///< From the fields Nesoi-Warning and Nesoi-Warning-Fields
    std::string copies; ///< The field Nesoi-Copies
    std::string updatedAt; ///< The field Nesoi-Updated-At
    bool allowsKeepAlives = false; ///< The field Preference-Applied says so.
    std::string rolloutTag; ///< The header Nesoi-Rollout-Tag
    bool asksForTurns = false; ///< The header Nesoi-Take-Turns
    bool hasRestartBudget = false; ///< The header Nesoi-Restart-Budget
    bool isOutOfService = false; ///< The header Nesoi-Out-Of-Service
    bool hasFloor = false; ///< The header Nesoi-Floor
    std::string recoveredAt; ///< The header Nesoi-Recovered-At
    std::string secretVersion; ///< The header Nesoi-Secret-Version
    std::string hint; ///< A sentence that the client adds to a refusal
    std::string localAddress; ///< The address of this machine on the connection
    bool isCutOff = false; ///< The field Nesoi-Cut-Off: the node sees no majority of its cluster.
    bool isStale = false; ///< The field Nesoi-Stale: the node's disk refuses writes, or it is catching up.
    bool lacksHistory = false; ///< The field Nesoi-History: versions are missing.
    bool isDecidedAlone = false; ///< The header Nesoi-Decided-By: the node could not ask its leader.
    /// Something else than a node has responded, such as a proxy. The status is then 0, unless it is 401, or one of
    /// those with which a proxy says that its node is unavailable.
    bool isForeign = false;
    long foreignStatus = 0; ///< The original one
    bool wasSent = false; ///< The request has left this machine, and may have reached a node.
    bool isRepeated = false; ///< An earlier attempt is known to have lost its response. Proxies do not tell.
    std::size_t failedNodes = 0; ///< Number of nodes that have failed before this one responded
    bool isFinal = false; ///< The request must not go to another node, as when a part of the body has been used.
    bool hasUnreadableFile = false; ///< The error is that of HttpRequest::file.

    [[nodiscard]] bool mayBeOutdated() const { return isCutOff || isStale; }
    /// Returns a failure in its place, so that no part of a foreign response is taken for a result.
    [[nodiscard]] HttpResponse asForeign() const;
};

/// Sends a request, and calls a function with the response.
class HttpTransfer
{
public:
    using Done = std::function<void(HttpResponse)>;

    explicit HttpTransfer(EventLoop &loop);
    ~HttpTransfer();
    HttpTransfer(const HttpTransfer &) = delete;
    HttpTransfer &operator=(const HttpTransfer &) = delete;

    /// Cancels the previous request if it is still in flight.
    void send(HttpRequest request, Done done);
    void cancel();
    [[nodiscard]] bool isInFlight() const { return m_handle != nullptr; }
    [[nodiscard]] bool hasBegunResponse() const { return m_response.status != 0; }

private:
    friend class EventLoop;

    static std::size_t receive(const char *data, std::size_t size, std::size_t count, void *transfer);
    static std::size_t readUpload(char *buffer, std::size_t size, std::size_t count, void *transfer);
    static int seekUpload(void *transfer, curl_off_t offset, int origin);
    static int noteProgress(void *transfer, curl_off_t, curl_off_t received, curl_off_t, curl_off_t sent);
    static int closeSocket(void *loop, curl_socket_t socket);
    static int noteAttempt(void *transfer, char *, char *, int, int);
    void setOptions();
    void setBodyOptions();
    void readHead();
    [[nodiscard]] std::string field(const char *name) const;
    void checkOrigin();
    [[nodiscard]] bool hasLookupTimedOut() const;
    void finish(CURLcode result);

    EventLoop &m_loop;
    CURL *m_handle = nullptr;
    std::shared_ptr<CURLSH> m_connections; ///< Those of m_handle
    curl_slist *m_fields = nullptr;
    curl_slist *m_addresses = nullptr;
    std::array<char, CURL_ERROR_SIZE> m_errorDetails{};
    HttpRequest m_request;
    HttpResponse m_response;
    Done m_done;
    Timer m_timeout; ///< For the requests that libcurl's own timeout does not suit
    std::uint64_t m_uploadOffset = 0; ///< Of the next byte of the request's file
    curl_off_t m_sent = 0;
    curl_off_t m_received = 0;
    int m_attempts = 0; ///< libcurl sends a request again if a reused connection closes without a response.
    bool m_isOriginChecked = false;
    bool m_allowsSlowLookup = false; ///< For the request in flight
};

} // namespace nesoi::client
