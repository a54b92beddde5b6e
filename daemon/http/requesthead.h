// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <variant>

namespace nesoi
{

/// The head of an HTTP/1.x request: the request line and header fields (RFC 9112) that the transport needs. The views
/// point into the parsed bytes.
struct RequestHead {
    QByteArrayView method;
    QByteArrayView target; ///< Unchanged: origin-form, absolute-form or "*". Visible ASCII only.
    /// The host of an absolute-form target, otherwise the Host field (letters, digits, ".-_:[]%" only). Empty if
    /// HTTP/1.0 has none.
    QByteArrayView host;
    QByteArrayView authorization;
    /// The head for QHttpServer. It lacks Cookie, Authorization and the fields of the transport, which the other
    /// members describe. Qt would act on some of them, such as Upgrade and Expect.
    QByteArray forwarded;
    int forwardedFields = 0; ///< The number of its fields.
    qsizetype size = 0; ///< Bytes of the head, the empty line at its end included.
    qint64 contentLength = 0; ///< Bytes of the body that follows; 0 if it is chunked.
    bool isChunked = false; ///< A chunked body follows (see ChunkedBody).
    bool isGzip = false; ///< The body is compressed (see decompressGzip()).
    bool keepAlive = true; ///< The client wants to send more requests on this connection.
    bool http10 = false;
    bool expectsContinue = false; ///< The client waits for "100 Continue" before it sends the body.

    /// Returns the values of a field in `forwarded`, as findField() does.
    [[nodiscard]] std::optional<QByteArray> field(QByteArrayView name) const;
    /// Returns whether the method changes nothing: GET, HEAD or OPTIONS.
    [[nodiscard]] bool isReading() const { return method == "GET" || method == "HEAD" || method == "OPTIONS"; }
};

/// The parts of a target such as "http://node:6553/app?limit=2" (RFC 9112, 3.2.2; RFC 3986, 3).
struct AbsoluteForm {
    QByteArrayView authority; ///< "node:6553"; may be anything but "/", "?" and "#".
    QByteArrayView rest; ///< Path, query and fragment: empty, or begins with one of those three.
};

/// Parses an absolute-form target. Returns nothing if it does not begin with "http://" or "https://"
/// (case-insensitive).
[[nodiscard]] std::optional<AbsoluteForm> parseAbsoluteForm(QByteArrayView target);

/// The head is not complete yet.
struct IncompleteHead {
};

using ParsedHead = std::variant<RequestHead, IncompleteHead, Problem>;

/// Parses the head at the beginning of the input. The caller must have skipped empty lines. It is stricter than RFC
/// 9112, so that no two parsers can take the same bytes for different requests (request smuggling): lines end in CRLF,
/// no folded lines, no space before a colon, no control characters, at most 100 fields, one Content-Length that
/// consists of digits and none beside Transfer-Encoding, exactly one Host in HTTP/1.1, no user in an absolute-form
/// target. A Transfer-Encoding other than "chunked" is a 501, a body with a Content-Encoding other than gzip a 415.
/// After a Problem, nothing that follows on this connection can be trusted. maxHead: in bytes; beyond: 431.
[[nodiscard]] ParsedHead parseRequestHead(QByteArrayView input, qint64 maxHead);

/// Returns what is wrong with a header or trailer field, given as a line without its end.
[[nodiscard]] std::optional<Problem> checkField(QByteArrayView line);

/// Returns whether the text contains no control characters except tabs.
[[nodiscard]] bool isFieldText(QByteArrayView text);

/// Returns the 400 Problem of a request that is not valid HTTP.
[[nodiscard]] Problem badRequest(QByteArray detail);

} // namespace nesoi
