// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "../patience.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// A response exactly as received.
struct RawResponse {
    int status = 0;
    std::vector<std::pair<QByteArray, QByteArray>> fields; ///< In the order in which they came.
    QByteArray body;

    /// Returns the value of a header field, or null if there is none. The name is case-insensitive.
    [[nodiscard]] QByteArray field(QByteArrayView name) const;
};

/// A client that sends exactly the bytes of a test, valid or not. It has one blocking connection to a node on
/// 127.0.0.1.
///
/// Threads: one at a time, any; needs no event loop.
class RawClient
{
public:
    /// Connects; isOpen() returns whether that succeeded. timeoutMs: of each later call. receiveBuffer: approximate
    /// size of the kernel's receive buffer in bytes; 0: the default.
    explicit RawClient(quint16 port, int timeoutMs = testPatienceMs, int receiveBuffer = 0);
    /// Changes the size of the kernel's receive buffer. With a small one, the rest of a stream can take minutes.
    void setReceiveBuffer(int bytes);
    ~RawClient();
    RawClient(RawClient &&other) noexcept;
    RawClient &operator=(RawClient &&other) noexcept;

    /// Returns false after the node has closed the connection (and this was read), or after reset().
    [[nodiscard]] bool isOpen() const { return m_descriptor >= 0; }

    /// Sends bytes. Returns whether the kernel accepted all of them.
    bool send(QByteArrayView bytes);
    void finishSending(); ///< Half-closes the connection (SHUT_WR). Reading is still possible.
    void reset(); ///< Resets the connection (RST).

    /// Reads one response, after interim ones (100). Returns nothing if it was not complete in time. toHead: it
    /// responds to a HEAD, so it has no body, whatever Content-Length says.
    [[nodiscard]] std::optional<RawResponse> readResponse(bool toHead = false);

    /// Reads up to the next CRLF, which is left out. Returns nothing if none arrives.
    [[nodiscard]] std::optional<QByteArray> readLine();
    /// Reads this many bytes. Returns nothing if they do not arrive.
    [[nodiscard]] std::optional<QByteArray> readBytes(qsizetype count);
    /// Appends all chunks of a body. Returns false if the last one does not arrive.
    [[nodiscard]] bool readChunks(QByteArray &body);

    enum class End : quint8 { Closed, Reset, StillOpen };
    /// Waits for the end of the connection and discards everything before it.
    [[nodiscard]] End waitForEnd();
    /// Returns whether there is unread data. Does not wait.
    [[nodiscard]] bool hasInput();

    /// Sends a valid request and reads its response. fields: further header fields, each "Name: value\r\n".
    [[nodiscard]] std::optional<RawResponse> request(QByteArrayView method, QByteArrayView target,
                                                     QByteArrayView body = {}, QByteArrayView fields = {});
    /// Returns the bytes of a valid request.
    [[nodiscard]] static QByteArray requestBytes(QByteArrayView method, QByteArrayView target, QByteArrayView body = {},
                                                 QByteArrayView fields = {});

private:
    [[nodiscard]] bool waitFor(short events, int timeoutMs) const;
    [[nodiscard]] bool receive(int timeoutMs); ///< Appends to m_input; false at the end, see m_end.
    [[nodiscard]] std::optional<RawResponse> takeHead();
    void close();

    int m_descriptor = -1;
    int m_timeoutMs;
    End m_end = End::StillOpen;
    QByteArray m_input; ///< Received data that was not read yet.
};

} // namespace nesoi
