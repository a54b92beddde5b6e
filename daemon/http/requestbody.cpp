// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/requestbody.h"

#include "http/requesthead.h"

#include <zlib.h>

#include <array>
#include <charconv>

namespace nesoi
{

namespace
{

constexpr qsizetype plainSizeLine = 18; ///< Bytes of a chunk's size and CRLF. More bytes count as extension.

Problem badGzip()
{
    return {400, "bad-gzip",
            "Content-Encoding is gzip, but the body is not exactly one complete gzip stream: check that it is not cut "
            "off. If it is not compressed, leave out this header."};
}

/// Removes the first `count` bytes from the input and returns them. If the input is shorter, takes all of it.
QByteArrayView takeFirst(QByteArrayView &input, qint64 count)
{
    const QByteArrayView taken = input.first(qMin<qint64>(input.size(), count));
    input = input.sliced(taken.size());
    return taken;
}

} // namespace

ChunkedBody::ChunkedBody(qint64 maxBody, qint64 maxExtra)
    : m_maxBody(maxBody)
    , m_extraLeft(maxExtra)
{
}

ChunkedBody ChunkedBody::ofLength(qint64 length)
{
    ChunkedBody body(length, 0);
    body.m_isFramed = false;
    body.m_chunkLeft = length;
    body.m_isComplete = length == 0;
    return body;
}

Result<bool, Problem> ChunkedBody::decode(QByteArrayView &input)
{
    while (!input.isEmpty() && !m_isComplete) {
        if (m_chunkLeft > 0) {
            const QByteArrayView data = takeFirst(input, m_chunkLeft);
            m_bytes.append(data);
            m_chunkLeft -= data.size();
            m_isComplete = !m_isFramed && m_chunkLeft == 0;
            continue;
        }
        const qsizetype lineFeed = input.indexOf('\n');
        m_line.append(takeFirst(input, lineFeed < 0 ? input.size() : lineFeed + 1));
        const qsizetype extra = m_line.size() - (m_next == Line::Trailer ? 0 : plainSizeLine);
        if (extra > m_extraLeft)
            return Problem{431, "head-too-large", "Chunk extensions or trailer fields are too long: leave them out."};
        if (lineFeed < 0)
            break;
        m_extraLeft -= qMax<qsizetype>(0, extra);
        if (!m_line.endsWith("\r\n"))
            return badRequest("Lines between chunks must end in CRLF.");
        if (auto problem = parseLine(QByteArrayView(m_line).chopped(2)))
            return *std::move(problem);
        m_line.truncate(0); // Keeps the memory for the next line.
    }
    return m_isComplete;
}

std::optional<Problem> ChunkedBody::parseLine(QByteArrayView line)
{
    switch (m_next) {
    case Line::ChunkSize:
        return parseChunkSize(line);
    case Line::ChunkEnd:
        m_next = Line::ChunkSize;
        return line.isEmpty() ? std::nullopt : std::optional(badRequest("A chunk is longer than its size says."));
    case Line::Trailer:
        m_isComplete = line.isEmpty();
        return m_isComplete ? std::nullopt : checkField(line);
    }
    return std::nullopt;
}

/// Reads "1f" or "1f;name=value".
std::optional<Problem> ChunkedBody::parseChunkSize(QByteArrayView line)
{
    quint64 size = 0;
    const auto [end, error] = std::from_chars(line.begin(), line.end(), size, 16);
    if (error == std::errc::invalid_argument || (end != line.end() && *end != ';') || !isFieldText(line))
        return badRequest("A chunk must begin with its size in hexadecimal digits and CRLF.");
    if (error != std::errc() || size > static_cast<quint64>(m_maxBody - m_announced))
        return bodyTooLarge(m_maxBody);
    m_chunkLeft = static_cast<qint64>(size);
    m_announced += m_chunkLeft;
    m_next = size == 0 ? Line::Trailer : Line::ChunkEnd;
    return std::nullopt;
}

GzipBody::GzipBody(qint64 maxBody, Output output)
    : m_maxBody(maxBody)
    , m_output(std::move(output))
    , m_stream(std::make_unique<z_stream>())
    , m_outcome(inflateInit2(m_stream.get(), 16 + MAX_WBITS)) // Accepts only gzip, neither zlib nor raw deflate.
{
}

GzipBody::~GzipBody()
{
    inflateEnd(m_stream.get());
}

std::optional<Problem> GzipBody::decode(QByteArrayView compressed)
{
    z_stream &stream = *m_stream;
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(compressed.data())); // zlib only reads it.
    stream.avail_in = static_cast<uInt>(compressed.size());
    std::array<char, 16 * 1024> part;
    while (m_outcome == Z_OK) {
        stream.next_out = reinterpret_cast<Bytef *>(part.data());
        stream.avail_out = part.size();
        const int outcome = inflate(&stream, Z_NO_FLUSH);
        if (outcome == Z_BUF_ERROR) // It needs more input.
            return std::nullopt;
        m_outcome = outcome;
        if (stream.total_out > static_cast<quint64>(m_maxBody))
            return bodyTooLarge(m_maxBody);
        if (auto problem = m_output({part.data(), static_cast<qsizetype>(part.size() - stream.avail_out)}))
            return problem;
    }
    return stream.avail_in > 0 ? badGzip() : finish();
}

std::optional<Problem> GzipBody::finish() const
{
    return m_outcome == Z_STREAM_END ? std::nullopt : std::optional(badGzip());
}

Result<QByteArray, Problem> decompressGzip(QByteArrayView compressed, qint64 maxBody)
{
    QByteArray body;
    GzipBody gzip(maxBody, [&body](QByteArrayView bytes) {
        body.append(bytes);
        return std::nullopt;
    });
    const auto problem = gzip.decode(compressed);
    if (const auto fault = problem ? problem : gzip.finish())
        return *fault;
    return body;
}

Problem bodyTooLarge(qint64 maxBody)
{
    return {413, "body-too-large",
            "A request's body may hold at most " + QByteArray::number(maxBody) + " bytes: send less."};
}

} // namespace nesoi
