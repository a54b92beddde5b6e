// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/nodeaddress.h"
#include "resource/problem.h"
#include "resource/resourcepath.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QUrl>

#include <optional>
#include <utility>

namespace nesoi
{

/// A request to the REST API (docs/reference/rest-api.md). It does not say which node gets it.
struct ApiRequest {
    enum class Method : quint8 { Get, Head, Put, Post, Delete };
    /// Keys and values, not percent-encoded.
    using Query = QList<std::pair<QByteArray, QByteArray>>;

    Method method = Method::Get;
    QByteArray path; ///< The path without percent-encoding, such as "/app/dm". For a resource: ResourcePath::text().
    Query query{};
    QByteArray body{}; ///< Sent as JSON. For a file of another format, add the parameter `format`.
    QByteArray ifMatch{}; ///< An entity tag with its quotes, or "*". Empty: no condition.
    QByteArray ifNoneMatch{};
    QByteArray reason{}; ///< Why the user makes a change, for the history: one line of UTF-8.
    bool isBatchOfReads = false; ///< A POST that changes nothing.
    bool isEmergency = false; ///< The write goes around the policy of its application. It needs a reason.

    [[nodiscard]] static ApiRequest get(const ResourcePath &path, Query query = {});
    /// Creates a resource. The node responds with 412 if it exists.
    [[nodiscard]] static ApiRequest create(const ResourcePath &path, QByteArray body);
    /// Replaces a resource. etag: entity tag of the version that was edited. The node responds with 412 if it has
    /// changed.
    [[nodiscard]] static ApiRequest replace(const ResourcePath &path, QByteArray body, QByteArray etag);
    [[nodiscard]] static ApiRequest remove(const ResourcePath &path, QByteArray etag);
    /// Reads the text of an earlier version. version: its entity tag, or "previous" for the last text that differs from
    /// the current one.
    [[nodiscard]] static ApiRequest earlier(const ResourcePath &path, const QByteArray &version);
    [[nodiscard]] static ApiRequest deliveries(const ResourcePath &hook);
    [[nodiscard]] static ApiRequest testHook(const ResourcePath &hook);

    /// Returns whether the request only reads. All others may change something.
    [[nodiscard]] bool isReading() const { return method == Method::Get || method == Method::Head || isBatchOfReads; }
    [[nodiscard]] QUrl url(const NodeAddress &node) const;
    [[nodiscard]] QByteArray methodName() const; ///< "GET", …

    bool operator==(const ApiRequest &) const = default;
};

/// Why there is no response.
struct NetworkError {
    enum class Kind : quint8 {
        NotConnected, ///< No node is known. Nothing was sent.
        ReadOnly, ///< The connection is read-only (ClusterClient::setReadOnly()). Nothing was sent.
        Unreachable, ///< The connection failed: refused, unknown host name, no route. Nothing was sent.
        Lost, ///< The connection ended before the response was complete. A write may or may not have happened.
        Timeout, ///< No complete response in time. A write may or may not have happened.
        TooLarge, ///< The response exceeds RequestLimits::maxResponseBytes.
        /// The response is not from a node, but for example from a proxy. A write may or may not have happened.
        Foreign,
    };

    Kind kind = Kind::NotConnected;
    QString reason; ///< One sentence for the user, translated.
    int foreignStatus = 0; ///< The HTTP status code of a Foreign response.

    /// Returns whether the node may have processed the request, although its response did not arrive.
    [[nodiscard]] bool mayBeProcessed() const
    {
        return kind == Kind::Lost || kind == Kind::Timeout || kind == Kind::TooLarge || kind == Kind::Foreign;
    }
    bool operator==(const NetworkError &) const = default;
};

/// Why a write that has succeeded may still be overwritten by one that has not seen it. The greater risks come last.
enum class WriteRisk : quint8 {
    None,
    DecidedAlone, ///< The node has checked the condition without the leader.
    CutOff, ///< The node is cut off from the majority.
};

/// The result of a request: either a response of the node or a NetworkError.
///
/// Qt and proxies may send any request twice without a notice, so this may be the response to a repetition.
struct ApiResponse {
    int status = 0; ///< HTTP status code. 0 if there is an error.
    QByteArray etag{}; ///< Entity tag with its quotes. Empty if the response has none.
    QByteArray body{};
    std::optional<Problem> problem{}; ///< The body of an error response, if it is application/problem+json.
    std::optional<NetworkError> error{};
    NodeAddress node{}; ///< The node that received the request.
    bool hasNext = false; ///< The response is a page of a collection, and more pages follow.
    bool didWait = false; ///< The node supports the `Prefer: wait` of the request.
    bool lacksHistory = false; ///< The header Nesoi-History: versions are missing.
    ApiWarnings warnings{};
    WriteRisk risk = WriteRisk::None;

    [[nodiscard]] bool ok() const { return status >= 200 && status < 300; }
    [[nodiscard]] bool isConflict() const { return status == 412 || status == 409; }
    /// Returns why the request failed, as one sentence for the user. Messages of nodes are in English, others are
    /// translated.
    [[nodiscard]] QString reason() const;
    /// Returns whether the response is an error of this type or subtype.
    [[nodiscard]] bool hasProblem(ProblemName name) const { return problem && problem->is(name); }
};

/// Returns whether a write to this path may have happened, although its response is no success.
[[nodiscard]] bool mayBeWritten(QByteArrayView path, const ApiResponse &response);

/// Parses the body of an application/problem+json response. Returns nothing if it is invalid.
[[nodiscard]] std::optional<Problem> parseProblem(const QByteArray &body);

/// Returns the request as a curl command for POSIX shells. It is one line, unless the body has line breaks. needsToken:
/// the command reads the token from the variable TOKEN, so that no secret is copied.
[[nodiscard]] QString toCurl(const ApiRequest &request, const NodeAddress &node, bool needsToken = false);

} // namespace nesoi
