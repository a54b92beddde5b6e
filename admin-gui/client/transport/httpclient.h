// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/apirequest.h"
#include "client/transport/nodenetwork.h"

#include <QNetworkReply>
#include <QObject>
#include <QPointer>

#include <chrono>
#include <functional>
#include <optional>

namespace nesoi
{

class PendingRequest;

/// A request in flight. The destructor cancels it; its callback is then not called.
class [[nodiscard]] RequestHandle
{
public:
    RequestHandle() = default;
    explicit RequestHandle(PendingRequest *pending);
    ~RequestHandle();
    RequestHandle(RequestHandle &&other) noexcept;
    RequestHandle &operator=(RequestHandle &&other) noexcept;
    Q_DISABLE_COPY(RequestHandle)

    void cancel();
    /// Lets the request continue after this handle is destroyed. Only the destruction of its context cancels it then.
    void detach() { m_pending.clear(); }
    [[nodiscard]] bool isActive() const; ///< Returns false as soon as the callback is called.

private:
    QPointer<PendingRequest> m_pending;
};

/// Limits for the duration of a request and the size of its response.
struct RequestLimits {
    std::chrono::milliseconds timeout{15'000}; ///< For the complete response. It starts again after each MiB.
    qsizetype maxResponseBytes = 64 << 20;
    /// Value of `Prefer: wait`, for long polling. It is added to time. 0: no long polling.
    std::chrono::seconds wait{0};
};

/// Sends requests to nodes over HTTP/1.1, without proxies, redirects, cookies or a cache. Each request has a timeout
/// and a maximum response size. A response that is not from a node becomes a NetworkError, without its status and body.
/// If a proxy may only have removed the marks of a node, a further request for /livez decides.
///
/// context: never null. The event loop calls the callback exactly once, never from within send(). It is not called if
/// the request was cancelled or its context was destroyed.
///
/// Threads: one, with Qt's event loop. (Qt reads and writes in a thread of its own.)
class HttpClient : public QObject
{
    Q_OBJECT

public:
    using Callback = std::function<void(const ApiResponse &response)>;

    /// credentials: must outlive this object; may change.
    explicit HttpClient(const Credentials &credentials, QObject *parent = nullptr);
    ~HttpClient() override; ///< Cancels all requests.

    RequestHandle send(const NodeAddress &node, const ApiRequest &request, const QObject *context, Callback callback,
                       const RequestLimits &limits = {});
    /// Sends nothing, but calls the callback with this error from the event loop.
    RequestHandle fail(NetworkError error, const QObject *context, Callback callback);
    /// Ends all requests in flight with an error that has this reason.
    void failAll(const QString &reason);

    [[nodiscard]] const NodeNetwork &network() const { return m_network; } ///< For its signal.

private:
    NodeNetwork m_network;
};

/// Returns a request for this URL of the node. If the node has an `ip`, TLS and the header Host still use its name.
[[nodiscard]] QNetworkRequest networkRequestTo(const NodeAddress &node, QUrl url);
/// Returns why a request got no response.
[[nodiscard]] NetworkError networkErrorOf(const QNetworkReply &reply, const NodeAddress &node);
/// Aborts and deletes the reply, if there is one, and clears the pointer. The receiver gets no more signals from it.
void dropReply(QPointer<QNetworkReply> &reply, const QObject &receiver);

/// One request and its response. HttpClient creates it; it deletes itself.
class PendingRequest : public QObject
{
    Q_OBJECT

public:
    PendingRequest(NodeAddress node, const QObject *context, HttpClient::Callback callback, QObject *parent);
    ~PendingRequest() override;

    void acceptAnyServer() { m_needsNode = false; } ///< For a request that is not meant for a node.
    void setReply(QNetworkReply *reply, const RequestLimits &limits);
    /// The function sends GET /livez to the same node.
    void setProbe(std::function<QNetworkReply *()> sendProbe) { m_sendProbe = std::move(sendProbe); }
    void finish(ApiResponse response); ///< Calls the callback and deletes this object.
    void cancel(); ///< Deletes this object without calling the callback.
    [[nodiscard]] bool isPending() const { return bool(m_callback); }

private:
    void readInput();
    void finished();
    [[nodiscard]] ApiResponse takeResponse(int status);
    [[nodiscard]] bool mayHaveLostMarks(int status) const;
    void finishProbe(bool isNode);

    const NodeAddress m_node;
    const QPointer<const QObject> m_context;
    HttpClient::Callback m_callback;
    QPointer<QNetworkReply> m_reply;
    std::function<QNetworkReply *()> m_sendProbe;
    std::optional<ApiResponse> m_unconfirmed; ///< Set while m_reply is the probe.
    QByteArray m_body;
    qsizetype m_maxBytes = 0;
    bool m_needsNode = true;
};

} // namespace nesoi
