// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/target.h"

#include "http/requesthead.h"

#include <algorithm>
#include <charconv>

namespace nesoi
{

namespace
{

Problem badTarget(QByteArray detail)
{
    return {400, "bad-target", std::move(detail)};
}

/// Returns whether this start of a path leads to a name with slashes: a key of Consul's API, or a file of a folder.
/// Generated clients encode these slashes, because OpenAPI has no parameter for several segments.
bool allowsEncodedSlash(QByteArrayView start)
{
    constexpr QByteArrayView applications = "/app/";
    if (!start.startsWith(applications))
        return start.startsWith("/v1/kv/");
    const qsizetype endOfName = start.indexOf('/', applications.size());
    return endOfName >= 0 && start.sliced(endOfName).startsWith("/files/");
}

/// Percent-decodes a text once.
Result<QByteArray, Problem> decode(QByteArrayView text, bool isQuery)
{
    if (std::ranges::all_of(text, [](char c) { return c > '+' && c < 0x7f; })) // Neither "%" nor "+" nor a control.
        return text.toByteArray();
    QByteArray decoded;
    decoded.reserve(text.size());
    for (qsizetype i = 0; i < text.size(); ++i) {
        char c = text[i];
        if (c == '%') {
            const char *digits = text.data() + i + 1;
            quint8 octet = 0;
            if (i + 2 >= text.size() || std::from_chars(digits, digits + 2, octet, 16).ptr != digits + 2)
                return badTarget("A \"%\" in the target must be followed by two hexadecimal digits.");
            c = static_cast<char>(octet);
            i += 2;
            if (c == '/' && !isQuery && !allowsEncodedSlash(text.first(i)))
                return badTarget(
                    "An encoded slash (%2F) is not allowed in a path, because names cannot contain slashes.");
        } else if (c == '+' && isQuery) {
            c = ' ';
        }
        if (static_cast<quint8>(c) < 0x20 || c == 0x7f)
            return badTarget("The target holds an encoded control character: leave it out.");
        decoded.append(c);
    }
    return decoded;
}

} // namespace

Result<Target, Problem> Target::parse(QByteArrayView raw)
{
    if (raw == "*")
        return Target{"*"};
    const auto absolute = parseAbsoluteForm(raw);
    if (absolute)
        raw = absolute->rest;
    else if (!raw.startsWith('/'))
        return badTarget("The target must be a path that begins with \"/\", such as /app.");
    if (raw.contains('#'))
        return badTarget("A fragment (\"#…\") cannot be sent to a server: leave it out, or write %23.");

    const qsizetype mark = raw.indexOf('?');
    auto path = decode(mark < 0 ? raw : raw.first(mark), false);
    if (!path)
        return path.error();
    Target target{path->isEmpty() ? QByteArray("/") : *std::move(path)}; // RFC 9110, 4.2.3.
    QByteArrayView query = mark < 0 ? QByteArrayView() : raw.sliced(mark + 1);
    while (!query.isEmpty()) {
        const qsizetype end = query.indexOf('&');
        const QByteArrayView pair = end < 0 ? query : query.first(end);
        query = end < 0 ? QByteArrayView() : query.sliced(end + 1);
        const qsizetype equals = pair.indexOf('=');
        auto name = decode(equals < 0 ? pair : pair.first(equals), true);
        auto value = decode(equals < 0 ? QByteArrayView() : pair.sliced(equals + 1), true);
        if (!name || !value)
            return name ? value.error() : name.error();
        target.query.emplace_back(*std::move(name), *std::move(value));
    }
    return target;
}

std::optional<QByteArray> Target::value(QByteArrayView name) const
{
    const auto found = std::ranges::find_if(query, [name](const auto &pair) { return pair.first == name; });
    if (found == query.end())
        return std::nullopt;
    return found->second;
}

QByteArrayList Target::values(QByteArrayView name) const
{
    QByteArrayList all;
    for (const auto &[parameter, text] : query) {
        if (parameter == name)
            all.append(text);
    }
    return all;
}

Result<bool, Problem> Target::flag(QByteArrayView name) const
{
    const auto given = value(name);
    if (!given || *given == "false")
        return false;
    if (*given == "true")
        return true;
    return badParameter(name.toByteArray().toStdString(), "true or false");
}

Result<Selection, Problem> Target::selection() const
{
    Selection selection{value("prefix").value_or(QByteArray()), value("after").value_or(QByteArray())};
    if (const auto given = value("limit")) {
        bool ok = false;
        selection.limit = given->toLongLong(&ok);
        if (!ok || selection.limit < 1)
            return badParameter("limit", "a whole number of at least 1");
    }
    return selection;
}

Problem badQuery(QByteArray detail)
{
    return {400, "bad-query", std::move(detail)};
}

} // namespace nesoi
