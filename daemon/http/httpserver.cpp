// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpserver.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QTcpServer>
#include <QTcpSocket>

#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

/// Whether QHttpServer does not read a channel while a responder of it lives. Otherwise one channel serves all
/// requests.
constexpr bool responderBlocksChannel = QT_VERSION >= QT_VERSION_CHECK(6, 5, 0);

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
using ResponderArgument = QHttpServerResponder &;
#else
using ResponderArgument = QHttpServerResponder &&;
#endif

/// Returns a server whose own limits and timers do not interfere with those of the guard.
std::unique_ptr<QHttpServer> makeQtServer()
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    // Its constructor starts a timer for idle connections, and Qt warns if the thread has no event dispatcher. This
    // gives it one. The timer never fires, because the loop does not run.
    const QEventLoop loop;
#endif
    auto server = std::make_unique<QHttpServer>();
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0) // The only setting of 6.9 is a rate limit, which is off.
    QHttpServerConfiguration configuration;
    configuration.setKeepAliveTimeout(std::chrono::days(30)); // It has no "never", and the timer holds an int of ms.
#if QT_VERSION >= QT_VERSION_CHECK(6, 11, 0)
    // The fixed limits of earlier versions. The guard limits the rest, and bodies do not pass through Qt. The limit of
    // 64 KiB for the target stays, because Qt's time for parsing it grows with the square of its length.
    configuration.setMaximumHeaderFieldSize(100 * 1024);
    configuration.setMaximumTotalHeaderSize(256 * 1024);
    configuration.setMaximumHeaderFieldCount(-1);
#endif
    server->setConfiguration(configuration);
#endif
    return server;
}

/// Returns the head that Qt 6.8 or later has written, with only these fields. Qt adds a Content-Length, also to
/// responses that must not have one, and later versions add Connection and Keep-Alive, which describe the channel. It
/// also writes names in lower case, but scripts search for "ETag".
[[maybe_unused]] std::string withOwnFields(std::string_view written, const ResponseHead &head)
{
    const auto takeLine = [&written] {
        const std::string_view line = written.substr(0, written.find("\r\n"));
        written.remove_prefix(std::min(written.size(), line.size() + 2));
        return line;
    };
    std::string kept;
    kept.reserve(written.size());
    kept.append(takeLine()).append("\r\n");
    kept.replace(0, 8, "HTTP/1.1"); // Later versions repeat the version of the request.
    for (const auto &[name, value] : head.fields()) {
        QByteArrayView line;
        const qsizetype colon = name.size();
        do {
            line = takeLine();
            if (line.isEmpty()) // Qt has dropped or moved a field.
                return head.print().toStdString();
        } while (line.size() != colon + 2 + value.size() || line[colon] != ':' || !line.endsWith(value)
                 || line.first(colon).compare(name, Qt::CaseInsensitive) != 0);
        kept.append(name.begin(), name.end()).append(line.begin() + colon, line.end()).append("\r\n");
    }
    return kept.append("\r\n");
}

} // namespace

/// A socket that is not connected to anything. QHttpServer reads requests from it and writes responses to it.
class HttpServer::ServerChannel : public QTcpSocket
{
public:
    ServerChannel()
    {
        setSocketState(ConnectedState);
        setOpenMode(ReadWrite);
    }
    ~ServerChannel() override
    {
        setSocketState(UnconnectedState); // Otherwise QAbstractSocket's destructor reports a disconnected client.
        // Since Qt 6.5, the parent is QHttpServer's object for this connection.
        const std::unique_ptr<QObject> connection(parent());
        setParent(nullptr);
    }
    Q_DISABLE_COPY_MOVE(ServerChannel)

    /// Qt parses a head byte by byte. QIODevice has a fast path for that, but not for sequential devices.
    [[nodiscard]] bool isSequential() const override { return false; }
    [[nodiscard]] qint64 bytesAvailable() const override { return std::max<qint64>(inputEnd - pos(), 0); }
    void disconnectFromHost() override { } ///< QHttpServer calls this if it cannot parse a request.

    QByteArrayView input;
    qint64 inputEnd = 0; ///< pos() behind the input.
    std::string output; ///< What the responder has written, without the body.
    QByteArray responseBody;

protected:
    qint64 readData(char *data, qint64 maxSize) override
    {
        const qsizetype size = std::min<qsizetype>(input.size(), maxSize);
        std::copy_n(input.data(), size, data);
        input = input.sliced(size);
        return size;
    }
    qint64 writeData(const char *data, qint64 size) override
    {
        if (data != responseBody.constData())
            output.append(data, static_cast<size_t>(size));
        return size;
    }
};

HttpServer::Responder::Responder(HttpServer &server, std::shared_ptr<ServerChannel> channel,
                                 QHttpServerResponder &&responder)
    : m_server(server)
    , m_channel(std::move(channel))
    , m_responder(std::move(responder))
{
    ++m_server.m_responders;
}

HttpServer::Responder::~Responder()
{
    --m_server.m_responders;
    m_responder.reset();
    if (responderBlocksChannel) {
        QCoreApplication::removePostedEvents(m_channel.get()); // A readyRead(), which no event loop would take.
        m_server.m_idle.push_back(m_channel);
    }
}

std::pair<QByteArray, QByteArray> HttpServer::Responder::write(const ResponseHead &head, const QByteArray &body)
{
    m_channel->responseBody = body;
    std::string &output = m_channel->output;
    [[maybe_unused]] const auto status = static_cast<QHttpServerResponder::StatusCode>(head.status());
    output.clear();
#if QT_VERSION < QT_VERSION_CHECK(6, 5, 0)
    m_responder->writeStatusLine(status);
    for (const auto &[name, value] : head.fields())
        m_responder->writeHeader(QByteArray::fromRawData(name.data(), name.size()),
                                 QByteArray::fromRawData(value.data(), value.size()));
    m_responder->writeBody(body);
#elif QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    QHttpHeaders fields;
    fields.reserve(head.fields().size() + 1);
    for (const auto &[name, value] : head.fields())
        fields.append(QLatin1StringView(name), QLatin1StringView(value));
    m_responder->write(body, fields, status);
    output = withOwnFields(output, head);
#else // The responders of these versions do not keep the order of fields.
    output = head.print().toStdString();
#endif
    if (head.status() == 413) // Qt has the name that RFC 9110 has replaced.
        output.replace(0, output.find('\r'), "HTTP/1.1 413 " + reasonPhrase(413).toByteArray().toStdString());
    return {QByteArray::fromStdString(output), std::exchange(m_channel->responseBody, {})};
}

/// The server that QHttpServer takes the channels from. Its socket has no port, so no client can reach it.
class HttpServer::ChannelSource : public QTcpServer
{
public:
    using QTcpServer::addPendingConnection;
};

HttpServer::HttpServer(const std::vector<RouteRule> &rules)
    : m_server(makeQtServer())
    , m_source(new ChannelSource)
{
    if (!m_source->setSocketDescriptor(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)))
        qFatal("No socket for QHttpServer: %s", qUtf8Printable(m_source->errorString()));
    m_server->bind(m_source);
    for (size_t i = 0; i < rules.size(); ++i) {
        m_server->route(QString(rules[i].pattern), QHttpServerRequest::Methods(rules[i].methods),
                        [this, i](const QHttpServerRequest &request, ResponderArgument responder) {
                            receive(request, i, std::move(responder));
                        });
    }
    const auto missing = [this](const QHttpServerRequest &request, ResponderArgument responder) {
        receive(request, std::nullopt, std::move(responder));
    };
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    m_server->setMissingHandler(m_server.get(), missing);
#else
    m_server->setMissingHandler(missing);
#endif
}

HttpServer::~HttpServer() = default;

std::unique_ptr<HttpServer::Responder> HttpServer::deliver(const RequestHead &head, const Handler &handler)
{
    if (m_idle.empty())
        m_source->addPendingConnection(m_idle.emplace_back(std::make_shared<ServerChannel>()).get());
    m_channel = std::move(m_idle.back());
    m_idle.pop_back();
    m_channel->input = head.forwarded;
    m_channel->inputEnd = m_channel->pos() + head.forwarded.size();
    m_handler = &handler;
    m_fieldCount = head.forwardedFields;
    Q_EMIT m_channel->readyRead();
    if (m_responder && !responderBlocksChannel)
        m_idle.push_back(m_channel);
    m_channel.reset();
    return std::move(m_responder);
}

/// Called by QHttpServer, from within deliver().
void HttpServer::receive(const QHttpServerRequest &request, std::optional<size_t> rule,
                         QHttpServerResponder &&responder)
{
    // If one field is too long for Qt, it silently drops all of them, also the conditions of a write.
    if (m_channel->bytesAvailable() > 0 || request.headers().size() != m_fieldCount)
        return;
    m_responder = std::make_unique<Responder>(*this, m_channel, std::move(responder));
    (*m_handler)(request, rule);
}

std::optional<QByteArray> findField(const QHttpServerRequest &request, QByteArrayView name)
{
    const auto &fields = request.headers();
    for (qsizetype i = 0; i < fields.size(); ++i) { // NOLINT(modernize-loop-convert): QHttpHeaders has no begin().
#if QT_VERSION >= QT_VERSION_CHECK(6, 7, 0)
        const QByteArrayView found(fields.nameAt(i));
#else
        const QByteArrayView found(fields[i].first);
#endif
        if (found.size() == name.size() && found.compare(name, Qt::CaseInsensitive) == 0)
            return request.value(QByteArray::fromRawData(name.data(), name.size()));
    }
    return std::nullopt;
}

} // namespace nesoi
