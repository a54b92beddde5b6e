// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/problem.h"

#include "resource/canonicaljson.h"

namespace nesoi
{

QByteArray Problem::toJson() const
{
    QByteArray json;
    json.reserve(128 + detail.size() + pointer.size() + type.size());
    json.append("{\n  \"detail\": ").append(jsonString(detail));
    if (!errors.isEmpty())
        json.append(",\n  \"errors\": ").append(errors);
    if (!pointer.isNull())
        json.append(",\n  \"pointer\": ").append(jsonString(pointer));
    json.append(",\n  \"status\": ").append(QByteArray::number(status));
    if (!subtype.isEmpty())
        json.append(",\n  \"subtype\": ").append(jsonString(subtype));
    json.append(",\n  \"title\": ").append(jsonString(reasonPhrase(status)));
    json.append(",\n  \"type\": ").append(jsonString("urn:nesoi:problem:" + type));
    json.append("\n}\n");
    return json;
}

Problem unknownPath(const char *advice)
{
    // Compat(0.2.0): clients match "Nothing is here".
    return {.status = 404,
            .type = "not-found",
            .detail = QByteArray("Nothing is here; ") + advice,
            .subtype = "unknown-path"};
}

QByteArrayView reasonPhrase(int status)
{
    switch (status) { // RFC 9110, 15; 431: RFC 6585
    case 100:
        return "Continue";
    case 200:
        return "OK";
    case 201:
        return "Created";
    case 202:
        return "Accepted";
    case 204:
        return "No Content";
    case 304:
        return "Not Modified";
    case 400:
        return "Bad Request";
    case 401:
        return "Unauthorized";
    case 403:
        return "Forbidden";
    case 404:
        return "Not Found";
    case 405:
        return "Method Not Allowed";
    case 408:
        return "Request Timeout";
    case 409:
        return "Conflict";
    case 410:
        return "Gone";
    case 412:
        return "Precondition Failed";
    case 413:
        return "Content Too Large";
    case 414:
        return "URI Too Long";
    case 415:
        return "Unsupported Media Type";
    case 417:
        return "Expectation Failed";
    case 421:
        return "Misdirected Request";
    case 422:
        return "Unprocessable Content";
    case 431:
        return "Request Header Fields Too Large";
    case 500:
        return "Internal Server Error";
    case 501:
        return "Not Implemented";
    case 503:
        return "Service Unavailable";
    case 505:
        return "HTTP Version Not Supported";
    case 507:
        return "Insufficient Storage";
    default:
        return "Unknown";
    }
}

} // namespace nesoi
