// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/apirequest.h"

#include "resource/canonicaljson.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Quotes the text for POSIX shells if necessary.
QByteArray shellQuoted(QByteArray text)
{
    static const QByteArray harmless("@%_-+=:,./?");
    const bool isPlain = !text.isEmpty() && std::ranges::all_of(text, [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || harmless.contains(c);
    });
    // "?" needs no quotes in POSIX sh, because no file name matches a URL. But zsh reports an error without them.
    if (isPlain && !text.contains('?'))
        return text;
    return '\'' + text.replace("'", "'\\''") + '\'';
}

/// Escapes the invisible characters of a JSON text that terminals and editors change or drop if it is pasted.
QByteArray escapeInvisible(const QByteArray &json)
{
    const QString text = QString::fromUtf8(json);
    QString escaped;
    for (const QChar c : text) {
        const uint code = c.unicode();
        if ((code >= 0x7F && code <= 0xA0) || code == 0x2028 || code == 0x2029 || code == 0xFEFF)
            escaped += u"\\u%1"_s.arg(code, 4, 16, QChar(u'0'));
        else
            escaped += c;
    }
    return escaped.toUtf8();
}

} // namespace

ApiRequest ApiRequest::get(const ResourcePath &path, Query query)
{
    return {.path = path.text(), .query = std::move(query)};
}

ApiRequest ApiRequest::create(const ResourcePath &path, QByteArray body)
{
    return {.method = Method::Put, .path = path.text(), .body = std::move(body), .ifNoneMatch = "*"};
}

ApiRequest ApiRequest::replace(const ResourcePath &path, QByteArray body, QByteArray etag)
{
    return {.method = Method::Put, .path = path.text(), .body = std::move(body), .ifMatch = std::move(etag)};
}

ApiRequest ApiRequest::remove(const ResourcePath &path, QByteArray etag)
{
    return {.method = Method::Delete, .path = path.text(), .ifMatch = std::move(etag)};
}

ApiRequest ApiRequest::earlier(const ResourcePath &path, const QByteArray &version)
{
    return {.path = path.text() + "/history/" + QByteArray(version).replace('"', "")};
}

ApiRequest ApiRequest::deliveries(const ResourcePath &hook)
{
    return {.path = hook.text() + "/deliveries"};
}

ApiRequest ApiRequest::testHook(const ResourcePath &hook)
{
    return {.method = Method::Post, .path = hook.text() + "/test"};
}

QUrl ApiRequest::url(const NodeAddress &node) const
{
    QUrl url = node.baseUrl();
    url.setPath(QString::fromUtf8(path), QUrl::DecodedMode);
    QByteArray text;
    for (const auto &[key, value] : query) {
        if (!text.isEmpty())
            text += '&';
        text += key.toPercentEncoding() + '=' + value.toPercentEncoding("/");
    }
    if (!text.isEmpty())
        url.setQuery(QString::fromLatin1(text), QUrl::StrictMode);
    return url;
}

QByteArray ApiRequest::methodName() const
{
    constexpr std::array names{"GET", "HEAD", "PUT", "POST", "DELETE"}; // In the order of Method.
    return names.at(static_cast<size_t>(method));
}

QString ApiResponse::reason() const
{
    if (error)
        return error->reason;
    if (problem && !problem->detail.isEmpty())
        return QString::fromUtf8(problem->detail);
    //: %1 is an HTTP status code, such as 503. %2 is its name in English, such as "Service Unavailable".
    return QCoreApplication::translate("nesoi::ApiResponse", "The node responded with %1 (%2).")
        .arg(QString::number(status), QString::fromLatin1(reasonPhrase(status)));
}

bool mayBeWritten(QByteArrayView path, const ApiResponse &response)
{
    if (response.error)
        return response.error->mayBeProcessed();
    // A write that ends the user's own token makes the node refuse its repetition.
    return response.hasProblem("too-few-copies") || (response.status == 401 && path.startsWith("/tokens/"));
}

std::optional<Problem> parseProblem(const QByteArray &body)
{
    const ApiProblem problem = ApiProblem::parse(asStd(body));
    if (problem.type.empty())
        return std::nullopt;
    return Problem{.status = problem.status,
                   .type = toByteArray(problem.type),
                   .detail = toByteArray(problem.detail),
                   .pointer = problem.pointer ? QByteArray::fromStdString(*problem.pointer) : QByteArray(),
                   .subtype = toByteArray(problem.subtype),
                   .facts = problem.facts};
}

QString toCurl(const ApiRequest &request, const NodeAddress &node, bool needsToken)
{
    using Method = ApiRequest::Method;
    QByteArray command = "curl";
    if (request.method == Method::Head)
        command += " --head";
    else if (request.method != Method::Get)
        command += " -X " + request.methodName();
    if (needsToken)
        command += R"( -H "Authorization: Bearer $TOKEN")";
    if (!request.ifMatch.isEmpty())
        command += " -H " + shellQuoted("If-Match: " + request.ifMatch);
    if (!request.ifNoneMatch.isEmpty())
        command += " -H " + shellQuoted("If-None-Match: " + request.ifNoneMatch);
    if (!request.body.isEmpty()) {
        constexpr qsizetype maxArgumentBytes = 128 << 10; // Of Linux. It does not apply to the shell's own printf.
        const QByteArray body = escapeInvisible(request.body);
        command += " -H 'Content-Type: application/json'";
        if (body.size() < maxArgumentBytes) // --data-raw: curl would treat a body that begins with "@" as a file name.
            command += " --data-raw " + shellQuoted(body);
        else
            command = "printf %s " + shellQuoted(body) + " | " + command + " --data-binary @-";
    }
    command += ' ' + shellQuoted(request.url(node).toEncoded());
    return QString::fromUtf8(command);
}

} // namespace nesoi
