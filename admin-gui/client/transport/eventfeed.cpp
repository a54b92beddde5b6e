// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/eventfeed.h"

#include "client/transport/httpclient.h"

#include <QNetworkReply>
#include <QNetworkRequest>

namespace nesoi
{

EventFeed::EventFeed(const Credentials &credentials, QObject *parent)
    : QObject(parent)
    , m_network(credentials)
{
    m_timeout.setSingleShot(true);
    connect(&m_timeout, &QTimer::timeout, this, &EventFeed::streamEnded);
}

EventFeed::~EventFeed()
{
    close();
}

void EventFeed::open(const NodeAddress &node, const QByteArray &lastEventId)
{
    close();
    m_parser = {};
    ApiRequest apiRequest;
    apiRequest.path = "/events";
    apiRequest.query = {{"path", "/"}};
    QNetworkRequest request = networkRequestTo(node, apiRequest.url(node));
    request.setRawHeader("Accept", "text/event-stream");
    if (!lastEventId.isEmpty())
        request.setRawHeader("Last-Event-ID", lastEventId);
    m_reply = m_network.get(request);
    m_reply->setParent(this);
    connect(m_reply, &QNetworkReply::readyRead, this, &EventFeed::readInput);
    connect(m_reply, &QNetworkReply::finished, this, &EventFeed::streamEnded);
    m_timeout.start(firstInputTimeout);
}

void EventFeed::close()
{
    m_timeout.stop();
    dropReply(m_reply, *this);
}

void EventFeed::readInput()
{
    const int status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const QByteArray type = m_reply->header(QNetworkRequest::ContentTypeHeader).toByteArray();
    if (status != 200 || !type.startsWith("text/event-stream")) {
        streamEnded();
        return;
    }
    const bool hadStarted = m_parser.hasStarted();
    const QPointer<QNetworkReply> reply = m_reply; // A receiver of a signal may close this stream or open another one.
    const QList<EventParser::Block> blocks = m_parser.parse(reply->readAll());
    if (m_parser.isBroken()) {
        streamEnded();
        return;
    }
    m_timeout.start(m_parser.hasStarted() ? inputTimeout : firstInputTimeout);
    if (!hadStarted && m_parser.hasStarted())
        Q_EMIT opened();
    for (const EventParser::Block &block : blocks) {
        if (!m_reply || m_reply != reply)
            return;
        if (block.event == "reset")
            Q_EMIT eventsMissed();
        else if (const auto event = parseChangeEvent(block.event, block.data))
            Q_EMIT changed(*event);
    }
}

void EventFeed::streamEnded()
{
    // A response that is no event stream, or no response in time, means that streams are refused. A failed connection
    // counts as lost.
    const bool hasResponse = m_reply && m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).isValid();
    const bool hasTimedOut = m_reply && !m_reply->isFinished();
    const bool hadStarted = m_parser.hasStarted();
    close();
    if (!hadStarted && (hasResponse || hasTimedOut))
        Q_EMIT refused();
    else
        Q_EMIT lost();
}

} // namespace nesoi
