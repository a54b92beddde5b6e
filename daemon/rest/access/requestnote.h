// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/access/auditlog.h"

#include <QByteArray>

namespace nesoi
{

/// Returns whether a response says that the client may not do this.
[[nodiscard]] inline bool isAccessRefusal(int status)
{
    return status == 401 || status == 403 || status == 421;
}

/// Returns whether a request claims an emergency. parseRecordFields() refuses a claim that is not valid.
[[nodiscard]] inline bool claimsEmergency(const Request &request)
{
    return request.field("Nesoi-Emergency") == "true";
}

/// What the logs say about a request, once its response is known: a refusal goes to the node's log and the AuditLog, a
/// write or a bulk read only to the latter. A write whose client has left without a response is logged at the end.
///
/// Threads: one at a time.
class RequestNote
{
public:
    enum class Kind : quint8 { Other, Write, BulkRead };

    /// audit: null without one. client: Token::client(); empty if the request has no known token.
    RequestNote(AuditLog *audit, const Request &request, QByteArray client, Kind kind);
    ~RequestNote();
    Q_DISABLE_COPY_MOVE(RequestNote)

    /// Makes it the note of one request in a batch.
    void setEntry(const QByteArray &method, const QByteArray &path);
    /// lines: if not null, it gets the line for the AuditLog. The caller must add and flush that before it responds.
    void finish(const Response &response, std::string *lines = nullptr);

private:
    void logRefusal(const QByteArray &detail) const;
    /// status: 0 if there was no response.
    void audit(const char *event, int status, QByteArrayView problemType, std::string *lines) const;

    AuditLog *m_audit;
    QByteArray m_method;
    QByteArray m_path; ///< Without the query, which may have a secret or a value.
    QByteArray m_address;
    QByteArray m_client;
    Kind m_kind;
    bool m_isEmergency; ///< The request claims one or is urgent, even if no policy covers its resource.
    bool m_isForced;
    bool m_isFinished = false;
};

} // namespace nesoi
