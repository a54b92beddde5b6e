// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/bodysource.h"
#include "resource/problem.h"

#include <QByteArray>
#include <QVarLengthArray>

#include <array>
#include <memory>
#include <utility>
#include <vector>

namespace nesoi
{

/// Names and values. The names are literals.
using HeaderFields = std::vector<std::pair<QByteArrayView, QByteArray>>;

/// An HTTP response before it is serialized.
struct Response {
    int status = 200;
    QByteArray contentType = QByteArrayLiteral("application/json");
    QByteArray body{}; ///< Shared, never copied. The same for HEAD as for GET: the transport leaves it out.
    QByteArray entityTag{}; ///< With its quotes; null if there is none.
    HeaderFields fields{}; ///< Further ones.
    /// The body is only the beginning: HttpWorker::stream() sends more, endStream() ends it. (HTTP/1.1: in chunks;
    /// HTTP/1.0: until the connection closes.)
    bool isStream = false;
    bool isPrivate = false; ///< Caches that several clients share must not store it.
    bool isSecret = false; ///< No cache may store it.
    BodySourceFactory source{}; ///< If set, it makes the body.
    std::shared_ptr<const Problem> problem{}; ///< What of() has printed, for the logs. Otherwise null.

    [[nodiscard]] static Response of(const Problem &problem);
    /// Like of(), but with the header fields that a 401, a 415 and a 503 need.
    [[nodiscard]] static Response refusal(const Problem &problem);
    [[nodiscard]] bool hasBody() const { return status != 204 && status != 304; }

    void addField(QByteArrayView name, QByteArray value) { fields.emplace_back(name, std::move(value)); }
    void addWarnings(const ApiWarnings &warnings); ///< Call it at most once.
    /// Forbids browsers to run the body as a script or a page. A user's text may be HTML or JavaScript.
    void forbidExecution();
};

/// The status and all header fields of a response, which must outlive it.
class ResponseHead
{
public:
    /// date: an HTTP date (RFC 9110, 5.6.7). close: the connection is closed afterwards. http10: the client uses
    /// HTTP/1.0, which needs a Connection field to keep the connection and does not know chunks. toHead: the response
    /// to a HEAD. It has no Content-Length, because `curl -X HEAD` would wait for that many bytes. So the connection
    /// must be closed, which ends the response for such clients, too.
    ResponseHead(const Response &response, QByteArrayView date, bool close, bool http10, bool toHead);
    Q_DISABLE_COPY_MOVE(ResponseHead)

    [[nodiscard]] int status() const { return m_status; }
    [[nodiscard]] const auto &fields() const { return m_fields; }
    /// Returns its text, the empty line included. This is for responses that have no QHttpServerResponder.
    [[nodiscard]] QByteArray print() const;

private:
    int m_status;
    std::array<char, 20> m_length{}; ///< The digits of Content-Length.
    QVarLengthArray<std::pair<QByteArrayView, QByteArrayView>, 12> m_fields;
};

} // namespace nesoi
