// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/response.h"

#include <charconv>

namespace nesoi
{

Response Response::of(const Problem &problem)
{
    return {.status = problem.status,
            .contentType = "application/problem+json",
            .body = problem.toJson(),
            .problem = std::make_shared<const Problem>(problem)};
}

void Response::addWarnings(const ApiWarnings &warnings)
{
    const WarningHeaders headers = WarningHeaders::of(warnings);
    if (!headers.sentences.empty())
        addField("Nesoi-Warning", QByteArray::fromStdString(headers.sentences));
    if (!headers.fields.empty())
        addField("Nesoi-Warning-Fields", QByteArray::fromStdString(headers.fields));
}

void Response::forbidExecution()
{
    addField("X-Content-Type-Options", "nosniff");
    addField("Content-Security-Policy", "default-src 'none'; sandbox");
}

Response Response::refusal(const Problem &problem)
{
    Response response = of(problem);
    if (problem.status == 503)
        response.addField("Retry-After", "1");
    if (problem.status == 401) { // RFC 9110, 11.6.1; RFC 6750. Browsers ask their users for the second one.
        response.addField("WWW-Authenticate", "Bearer realm=\"nesoi\"");
        response.addField("WWW-Authenticate", "Basic realm=\"nesoi\", charset=\"UTF-8\"");
    }
    if (problem.status == 415)
        response.addField("Accept-Encoding", "gzip"); // RFC 9110, 12.5.3
    return response;
}

ResponseHead::ResponseHead(const Response &response, QByteArrayView date, bool close, bool http10, bool toHead)
    : m_status(response.status)
{
    const auto add = [this](QByteArrayView name, QByteArrayView value) { m_fields.emplace_back(name, value); };
    add("Date", date);
    if (response.hasBody()) {
        add("Content-Type", response.contentType);
        const char *const end = std::to_chars(m_length.begin(), m_length.end(), response.body.size()).ptr;
        if (!response.isStream && !toHead)
            add("Content-Length", QByteArrayView(m_length.data(), end));
        else if (response.isStream && !http10 && !toHead)
            add("Transfer-Encoding", "chunked");
    }
    if (!response.entityTag.isNull())
        add("ETag", response.entityTag);
    // Clients that cache a response must revalidate it with its ETag.
    add("Cache-Control", response.isSecret ? "no-store" : response.isPrivate ? "private, no-cache" : "no-cache");
    for (const auto &[name, value] : response.fields)
        add(name, value);
    if (close || http10)
        add("Connection", close ? "close" : "keep-alive");
}

QByteArray ResponseHead::print() const
{
    QVarLengthArray<char, 1024> text; // Appending to it is several times as fast as to a QByteArray.
    const auto add = [&text](std::initializer_list<QByteArrayView> parts) {
        for (const QByteArrayView part : parts)
            text.append(part.data(), part.size());
    };
    add({"HTTP/1.1 ", QByteArray::number(m_status), " ", reasonPhrase(m_status), "\r\n"});
    for (const auto &[name, value] : m_fields)
        add({name, ": ", value, "\r\n"});
    add({"\r\n"});
    return {text.data(), text.size()};
}

} // namespace nesoi
