// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/problem.h"

#include "resource/canonicaljson.h"

namespace nesoi
{

bool Problem::is(ProblemName name) const
{
    return asStd(type) == name.text || asStd(subtype) == name.text;
}

QByteArray Problem::toJson() const
{
    QByteArray json;
    json.reserve(128 + detail.size() + pointer.size() + type.size());
    const auto addUnlessEmpty = [&json](const char *key, QByteArrayView text) {
        if (!text.isEmpty())
            json.append(",\n  \"").append(key).append("\": ").append(jsonString(text));
    };
    json.append("{\n  \"detail\": ").append(jsonString(detail));
    if (!errors.isEmpty())
        json.append(",\n  \"errors\": ").append(errors);
    addUnlessEmpty("expected", facts.expected);
    addUnlessEmpty("field", facts.field);
    addUnlessEmpty("hint", facts.hint);
    addUnlessEmpty("parameter", facts.parameter);
    if (!pointer.isNull())
        json.append(",\n  \"pointer\": ").append(jsonString(pointer));
    addUnlessEmpty("secret", facts.secret);
    json.append(",\n  \"status\": ").append(QByteArray::number(status));
    addUnlessEmpty("subtype", subtype);
    addUnlessEmpty("title", reasonPhrase(status));
    addUnlessEmpty("type", toByteArray(problemTypePrefix).append(type));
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

Problem badParameter(std::string_view name, const std::string &expected, const std::string &hint)
{
    // Compat(0.3.0): The client matches the "?" at the start, and cuts the sentence at " In a URL".
    const std::string detail = '?' + std::string(name) + " must be " + expected + (hint.empty() ? "." : ". ") + hint;
    return {.status = 400,
            .type = "bad-query",
            .detail = toByteArray(detail),
            .facts = {.parameter = std::string(name), .expected = expected, .hint = hint}};
}

Problem missingMember(QByteArrayView key, QByteArrayView what)
{
    // Compat(0.3.0): The console takes the first word in backquotes for the member's name.
    Problem problem{400, "missing-member", "Add the field `" + key.toByteArray() + "`: " + what.toByteArray() + ".",
                    ""};
    problem.facts.field = asStd(key);
    return problem;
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
    case 302:
        return "Found";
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
