// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/changeevent.h"
#include "client/transport/eventparser.h"
#include "client/transport/nodeaddress.h"
#include "client/transport/nodenetwork.h"

#include <QNetworkReply>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <chrono>

namespace nesoi
{

/// Follows the event stream (GET /events) of one node: new events, or all since a certain one.
///
/// Threads: one, with Qt's event loop.
class EventFeed : public QObject
{
    Q_OBJECT

public:
    /// Timeout after the last input. Nodes send something every 15 s (docs/reference/rest-api.md).
    static constexpr std::chrono::seconds inputTimeout{45};
    /// Timeout for the first input. Nodes send it at once, but a proxy may hold it back. Only tests change it.
    static inline std::chrono::seconds firstInputTimeout{3};

    /// credentials: must outlive this object; may change.
    explicit EventFeed(const Credentials &credentials, QObject *parent = nullptr);
    ~EventFeed() override;

    /// lastEventId: continues after this event. Empty: begins with new events.
    void open(const NodeAddress &node, const QByteArray &lastEventId = {});
    void close(); ///< Closes the stream. No signal follows.
    [[nodiscard]] bool isOpen() const { return m_reply && m_parser.hasStarted(); }
    [[nodiscard]] const QByteArray &lastEventId() const { return m_parser.lastId(); }

Q_SIGNALS:
    void opened(); ///< Emitted when all later changes will be reported.
    void changed(const nesoi::ChangeEvent &event);
    void eventsMissed(); ///< Emitted if events were lost. Everything must be read again.
    void refused(); ///< Emitted if the node, or a proxy before it, provides no event stream.
    void lost(); ///< Emitted if the stream has ended or sends nothing more, or if the node cannot be reached.

private:
    void readInput();
    void streamEnded();

    NodeNetwork m_network; ///< Separate: the stream keeps a connection busy.
    QPointer<QNetworkReply> m_reply;
    EventParser m_parser;
    QTimer m_timeout;
};

} // namespace nesoi
