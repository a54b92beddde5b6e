// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthead.h"
#include "http/response.h"

#include <QHttpServer>

#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// The requests that a rule of QHttpServer takes.
struct RouteRule {
    QString pattern; ///< A regular expression for the whole decoded path, without capturing groups.
    QHttpServerRequest::Methods methods;
};

/// A QHttpServer that gets only complete and checked requests. It parses them, picks their rule, and writes their
/// responses. It does this through channels: sockets that exist only in memory. So it never sees a client that is slow,
/// malicious or gone.
///
/// All differences between Qt 6.4 and later versions are in this class and in findField().
///
/// Threads: belongs to the thread that made it, which needs no event loop.
class HttpServer
{
    class ServerChannel;
    class ChannelSource;

public:
    /// rule: the index of the first rule that takes the request; nothing if there is none.
    using Handler = std::function<void(const QHttpServerRequest &, std::optional<size_t> rule)>;

    /// The QHttpServerResponder of a request, with its channel. Must not outlive the server.
    class Responder
    {
    public:
        Responder(HttpServer &server, std::shared_ptr<ServerChannel> channel, QHttpServerResponder &&responder);
        ~Responder();
        Q_DISABLE_COPY_MOVE(Responder)

        /// Writes the response. Returns its bytes in two parts, so that the body stays shared.
        [[nodiscard]] std::pair<QByteArray, QByteArray> write(const ResponseHead &head, const QByteArray &body);

    private:
        HttpServer &m_server;
        std::shared_ptr<ServerChannel> m_channel;
        std::optional<QHttpServerResponder> m_responder;
    };

    explicit HttpServer(const std::vector<RouteRule> &rules);
    ~HttpServer();
    Q_DISABLE_COPY_MOVE(HttpServer)

    /// Passes the head of a request to QHttpServer, which calls the handler. Returns null without that call if
    /// QHttpServer has not understood all of it.
    [[nodiscard]] std::unique_ptr<Responder> deliver(const RequestHead &head, const Handler &handler);
    /// Returns whether there are too many responders to keep another one until a later response.
    [[nodiscard]] bool isCrowded() const { return m_responders > maxResponders; }

private:
    static constexpr size_t maxResponders = 1024; ///< With its channel, each needs about 20 KiB.

    void receive(const QHttpServerRequest &request, std::optional<size_t> rule, QHttpServerResponder &&responder);

    const std::unique_ptr<QHttpServer> m_server;
    ChannelSource *m_source; ///< A child of m_server.
    std::vector<std::shared_ptr<ServerChannel>> m_idle;
    size_t m_responders = 0;
    // During deliver():
    std::shared_ptr<ServerChannel> m_channel;
    std::unique_ptr<Responder> m_responder;
    const Handler *m_handler = nullptr;
    qsizetype m_fieldCount = 0;
};

/// Returns the value of a header field, or the list of its values. Unlike QHttpServerRequest::value(), it tells an
/// empty field from none.
[[nodiscard]] std::optional<QByteArray> findField(const QHttpServerRequest &request, QByteArrayView name);

} // namespace nesoi
