// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/httpresponseparser.h"

#include <algorithm>
#include <limits>

namespace nesoi
{

namespace
{

bool isDecimal(char c)
{
    return c >= '0' && c <= '9';
}

bool isNamed(QByteArrayView name, QByteArrayView wanted)
{
    return name.compare(wanted, Qt::CaseInsensitive) == 0;
}

/// Parses a number that consists of digits. Returns nothing for anything else, or if there are too many.
std::optional<qint64> readLength(QByteArrayView text)
{
    bool ok = false;
    const qint64 length = text.toLongLong(&ok);
    return ok && std::all_of(text.begin(), text.end(), isDecimal) ? std::optional(length) : std::nullopt;
}

bool lists(QByteArrayView value, QByteArrayView word)
{
    while (!value.isEmpty()) {
        const qsizetype comma = value.indexOf(',');
        const QByteArrayView item = comma < 0 ? value : value.first(comma);
        if (isNamed(item.trimmed(), word))
            return true;
        value = comma < 0 ? QByteArrayView() : value.sliced(comma + 1);
    }
    return false;
}

} // namespace

HttpResponseParser::HttpResponseParser(qsizetype excerptLimit)
    : m_excerptLimit(excerptLimit)
{
}

void HttpResponseParser::feed(QByteArrayView bytes)
{
    while (!bytes.isEmpty() && !isDone()) {
        if (isInBody()) {
            takeBody(bytes);
            continue;
        }
        if (const auto complete = takeLine(bytes))
            line(*complete);
    }
    if (!bytes.isEmpty())
        m_isPersistent = false; // The response belongs to no request.
}

bool HttpResponseParser::isDone() const
{
    if (m_state == State::Complete || m_state == State::Broken)
        return true;
    const bool isLong = m_bodyBytes > maxBody || m_length.value_or(0) > maxBody;
    return m_hasHead && isLong && m_excerpt.size() == m_excerptLimit;
}

bool HttpResponseParser::isInBody() const
{
    return m_state == State::Sized || m_state == State::Chunk || m_state == State::Unsized;
}

void HttpResponseParser::takeBody(QByteArrayView &bytes)
{
    const auto count = static_cast<qsizetype>(std::min<qint64>(bytes.size(), m_left));
    m_excerpt += bytes.first(std::min(count, m_excerptLimit - m_excerpt.size()));
    m_bodyBytes += count;
    m_left -= count;
    bytes = bytes.sliced(count);
    if (m_left == 0)
        m_state = m_state == State::Chunk ? State::ChunkEnd : State::Complete;
}

/// Returns a line without its end, or nothing if it is not complete yet.
std::optional<QByteArray> HttpResponseParser::takeLine(QByteArrayView &bytes)
{
    const qsizetype end = bytes.indexOf('\n');
    const qsizetype count = end < 0 ? bytes.size() : end + 1;
    m_headBytes += m_state == State::ChunkSize || m_state == State::ChunkEnd ? 0 : count;
    if (m_headBytes > maxHead || m_line.size() + count > maxHead) {
        m_state = State::Broken;
        return std::nullopt;
    }
    m_line += bytes.first(count);
    bytes = bytes.sliced(count);
    if (end < 0)
        return std::nullopt;
    m_line.chop(m_line.endsWith("\r\n") ? 2 : 1);
    return std::exchange(m_line, QByteArray());
}

void HttpResponseParser::line(QByteArrayView line)
{
    switch (m_state) {
    case State::StatusLine:
        return takeStatusLine(line);
    case State::Fields:
        return line.isEmpty() ? endHead() : takeField(line);
    case State::ChunkSize:
        return takeChunkSize(line);
    case State::ChunkEnd:
        m_state = line.isEmpty() ? State::ChunkSize : State::Broken;
        return;
    case State::Trailers:
        m_state = line.isEmpty() ? State::Complete : State::Trailers;
        return;
    default:
        m_state = State::Broken;
    }
}

/// Parses "HTTP/1.1 204 No Content"; the reason may be missing.
void HttpResponseParser::takeStatusLine(QByteArrayView line)
{
    static constexpr qsizetype statusAt = sizeof "HTTP/1.1 " - 1;
    static constexpr qsizetype statusEnd = statusAt + 3;
    const QByteArrayView digits = line.size() < statusEnd ? QByteArrayView() : line.sliced(statusAt, 3);
    const bool isStatus = line.startsWith("HTTP/1.") && digits.size() == 3 && isDecimal(line[statusAt - 2])
        && line[statusAt - 1] == ' ' && std::all_of(digits.begin(), digits.end(), isDecimal) && digits[0] != '0'
        && (line.size() == statusEnd || line[statusEnd] == ' ');
    if (!isStatus) {
        m_state = State::Broken;
        return;
    }
    m_status = digits.toInt();
    m_isPersistent = line[statusAt - 2] != '0';
    m_state = State::Fields;
}

void HttpResponseParser::takeField(QByteArrayView line)
{
    const qsizetype colon = line.indexOf(':');
    const QByteArrayView name = colon < 0 ? QByteArrayView() : line.first(colon);
    const QByteArrayView value = colon < 0 ? QByteArrayView() : line.sliced(colon + 1).trimmed();
    if (isNamed(name, "Content-Length"))
        takeLength(value);
    else if (isNamed(name, "Transfer-Encoding"))
        m_isChunked = isNamed(value, "chunked"), m_isAmbiguous = m_isAmbiguous || !m_isChunked;
    else if (isNamed(name, "Connection") && lists(value, "close"))
        m_isPersistent = false;
}

void HttpResponseParser::takeLength(QByteArrayView value)
{
    const auto length = readLength(value);
    if (!length || (m_length && m_length != length))
        m_isAmbiguous = true;
    m_length = length;
}

void HttpResponseParser::endHead()
{
    static constexpr int switchingProtocols = 101; // 101 was not requested. It is final, and HTTP ends here.
    if (m_status < 200 && m_status != switchingProtocols) {
        m_state = State::StatusLine;
        m_length.reset();
        m_isChunked = m_isAmbiguous = false;
        return;
    }
    m_hasHead = true;
    m_isAmbiguous = m_isAmbiguous || (m_isChunked && m_length) || m_status == switchingProtocols;
    m_left = m_length && !m_isAmbiguous ? *m_length : std::numeric_limits<qint64>::max();
    if (m_status == 204 || m_status == 304)
        m_state = State::Complete;
    else if (m_isAmbiguous)
        m_state = State::Unsized;
    else if (m_isChunked)
        m_state = State::ChunkSize;
    else
        m_state = m_left == 0 ? State::Complete : m_length ? State::Sized : State::Unsized;
}

/// Parses "1f;extension=value". The last chunk has size 0.
void HttpResponseParser::takeChunkSize(QByteArrayView line)
{
    const qsizetype semicolon = line.indexOf(';');
    const QByteArrayView digits = (semicolon < 0 ? line : line.first(semicolon)).trimmed();
    bool ok = false;
    const qint64 size = digits.toLongLong(&ok, 16);
    if (!ok || size < 0) {
        m_state = State::Broken;
        return;
    }
    m_left = size;
    m_state = size == 0 ? State::Trailers : State::Chunk;
}

} // namespace nesoi
