// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpserver.h"

#include <QCoreApplication>
#include <QTcpServer>
#include <QTcpSocket>

#include <sys/socket.h>

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

constexpr qsizetype channelBytes = 20 * 1024; ///< Memory of a channel without the body of its request.
constexpr qsizetype maxHeldBytes = 32 * 1024 * 1024;
constexpr size_t maxIdleChannels = 256;

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
using ResponderArgument = QHttpServerResponder &;
#else
using ResponderArgument = QHttpServerResponder &&;
#endif

} // namespace

/// A socket that is not connected to anything. QHttpServer reads requests from it and writes responses to it.
class HttpServer::ServerChannel : public QTcpSocket
{
public:
    explicit ServerChannel(HttpServer &owner)
        : server(owner)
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

    [[nodiscard]] qint64 bytesAvailable() const override
    {
        return QTcpSocket::bytesAvailable() + input[0].size() + input[1].size() + input[2].size();
    }
    void disconnectFromHost() override { } ///< QHttpServer calls this if it cannot parse a request.
    void writeResponse(const ResponseHead &head);

    HttpServer &server;
    std::array<QByteArrayView, 3> input;
    qsizetype bodySize = 0; ///< Of the last request, which QHttpServer keeps until the next one.
    bool isInOrder = false; ///< QHttpServer has understood the last request.
    std::optional<QHttpServerResponder> responder;
    QByteArray output; ///< What the responder has written, without the body.
    QByteArray body; ///< Of the response.

protected:
    qint64 readData(char *data, qint64 maxSize) override
    {
        qint64 size = 0;
        for (QByteArrayView &part : input) {
            const qsizetype taken = std::min<qsizetype>(part.size(), maxSize - size);
            std::copy_n(part.data(), taken, data + size);
            part = part.sliced(taken);
            size += taken;
        }
        return size;
    }
    qint64 writeData(const char *data, qint64 size) override
    {
        if (data != body.constData())
            output.append(data, size);
        return size;
    }
};

void HttpServer::ServerChannel::writeResponse(const ResponseHead &head)
{
    [[maybe_unused]] const auto status = static_cast<QHttpServerResponder::StatusCode>(head.status());
    output.reserve(head.maxSize());
#if QT_VERSION < QT_VERSION_CHECK(6, 5, 0)
    responder->writeStatusLine(status);
    for (const auto &[name, value] : head.fields())
        responder->writeHeader(QByteArray::fromRawData(name.data(), name.size()),
                               QByteArray::fromRawData(value.data(), value.size()));
    responder->writeBody(body);
#elif QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    QHttpHeaders fields;
    fields.reserve(head.fields().size() + 1);
    for (const auto &[name, value] : head.fields())
        fields.append(QLatin1StringView(name), QLatin1StringView(value));
    responder->write(body, fields, status);
    // Qt has added a Content-Length, also to responses that must not have one. And it writes names in lower case, but
    // scripts search for "ETag".
    output.resize(output.lastIndexOf("content-length"));
    output.append("\r\n");
    qsizetype line = 0;
    for (const auto &[name, value] : head.fields()) {
        line = output.indexOf('\n', line) + 1;
        if (QByteArrayView(output).sliced(line).left(name.size()).compare(name, Qt::CaseInsensitive) == 0)
            std::ranges::copy(name, output.data() + line);
    }
#else // The responders of these versions do not keep the order of fields.
    output = head.print();
#endif
    if (head.status() == 413) // Qt has the name that RFC 9110 has replaced.
        output.replace("Request Entity Too Large", reasonPhrase(413));
}

/// The server that QHttpServer takes the channels from. Its socket has no port, so no client can reach it.
class HttpServer::ChannelSource : public QTcpServer
{
public:
    using QTcpServer::addPendingConnection;
};

HttpServer::HttpServer(const std::vector<RouteRule> &rules)
    : m_source(new ChannelSource)
{
    if (!m_source->setSocketDescriptor(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)))
        qFatal("No socket for QHttpServer: %s", qUtf8Printable(m_source->errorString()));
    m_server.bind(m_source);
    for (size_t i = 0; i < rules.size(); ++i) {
        m_server.route(QString(rules[i].pattern), QHttpServerRequest::Methods(rules[i].methods),
                       [this, i](const QHttpServerRequest &request, ResponderArgument responder) {
                           receive(request, i, std::move(responder));
                       });
    }
    const auto missing = [this](const QHttpServerRequest &request, ResponderArgument responder) {
        receive(request, std::nullopt, std::move(responder));
    };
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    m_server.setMissingHandler(&m_server, missing);
#else
    m_server.setMissingHandler(missing);
#endif
}

HttpServer::~HttpServer() = default;

HttpServer::Responder HttpServer::deliver(const RequestHead &head, QByteArrayView body, const Handler &handler)
{
    if (m_idle.empty())
        m_source->addPendingConnection(m_idle.emplace_back(std::make_unique<ServerChannel>(*this)).get());
    Responder channel(m_idle.back().release());
    m_idle.pop_back();
    const QByteArray length = body.isEmpty() ? QByteArrayLiteral("\r\n")
                                             : "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n";
    channel->input = {head.forwarded, length, body};
    channel->bodySize = body.size();
    channel->isInOrder = false;
    m_heldBytes += channelBytes + body.size();
    m_channel = channel.get();
    m_handler = &handler;
    m_fieldCount = head.forwardedFields + (body.isEmpty() ? 0 : 1);
    Q_EMIT channel->readyRead();
    return channel->isInOrder ? std::move(channel) : nullptr;
}

/// Called by QHttpServer, from within deliver().
void HttpServer::receive(const QHttpServerRequest &request, std::optional<size_t> rule,
                         QHttpServerResponder &&responder)
{
    m_channel->responder.emplace(std::move(responder));
    // If one field is too long for Qt, it silently drops all of them, also the conditions of a write.
    m_channel->isInOrder = m_channel->bytesAvailable() == 0 && request.headers().size() == m_fieldCount;
    if (m_channel->isInOrder)
        (*m_handler)(request, rule);
}

std::pair<QByteArray, QByteArray> HttpServer::write(Responder responder, const ResponseHead &head,
                                                    const QByteArray &body)
{
    responder->body = body;
    responder->writeResponse(head);
    return {std::exchange(responder->output, {}), std::exchange(responder->body, {})};
}

bool HttpServer::isCrowded() const
{
    return m_heldBytes > maxHeldBytes;
}

void HttpServer::Release::operator()(ServerChannel *channel) const
{
    std::unique_ptr<ServerChannel> owned(channel);
    HttpServer &server = channel->server;
    channel->responder.reset();
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    QCoreApplication::removePostedEvents(channel); // A readyRead() after each response. No event loop would take it.
#endif
    server.m_heldBytes -= channelBytes + channel->bodySize;
    if (channel->isInOrder && channel->bodySize <= channelBytes && server.m_idle.size() < maxIdleChannels)
        server.m_idle.push_back(std::move(owned));
}

std::optional<QByteArray> findField(const QHttpServerRequest &request, QByteArrayView name)
{
    const auto &fields = request.headers();
    for (qsizetype i = 0; i < fields.size(); ++i) {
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
