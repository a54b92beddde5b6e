// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rawclient.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

/// An event of text/event-stream in the form that a browser's EventSource dispatches. `position` is left out, because
/// it only contains an id.
struct StreamEvent {
    QByteArray id; ///< The last id that was sent with this event or before it.
    QByteArray type;
    QByteArray data;
};

/// Reads an event stream. It accepts only the WHATWG's grammar and Nesoi's own stricter rules: one block per chunk,
/// lines that end in "\n", the fields id, event and data once in each block, and retry.
///
/// Threads: one at a time, any.
class EventClient
{
public:
    /// Requests a stream; head() is the response. fields: further header fields, each "Name: value\r\n".
    explicit EventClient(quint16 port, QByteArrayView target = "/events", QByteArrayView fields = {},
                         int timeoutMs = testPatienceMs, int receiveBuffer = 0);

    [[nodiscard]] const RawResponse &head() const { return m_head; }

    /// Waits for the next event. Returns nothing if the stream ends, is malformed (fault()) or is silent for too long.
    [[nodiscard]] std::optional<StreamEvent> next();
    /// Waits for the next block, including `position`. Returns false like next().
    bool readBlock();
    void setReceiveBuffer(int bytes) { m_connection.setReceiveBuffer(bytes); }
    [[nodiscard]] bool hasInput() { return !m_text.isEmpty() || m_connection.hasInput(); }

    [[nodiscard]] QByteArray lastId() const { return m_id; } ///< The value for Last-Event-ID.
    [[nodiscard]] QByteArray retry() const { return m_retry; }
    [[nodiscard]] bool hasEnded() const { return m_hasEnded; } ///< In order, by the last chunk.
    [[nodiscard]] QByteArray fault() const { return m_fault; } ///< The malformed line or block.

private:
    [[nodiscard]] bool readChunk();
    void take(QByteArrayView line);

    RawClient m_connection;
    int m_timeoutMs;
    RawResponse m_head;
    QByteArray m_text; ///< Received, not read yet.
    QByteArray m_id;
    QByteArray m_retry;
    StreamEvent m_block; ///< The last one.
    QByteArrayList m_fieldsOfBlock;
    bool m_hasEnded = false;
    QByteArray m_fault;
};

} // namespace nesoi
