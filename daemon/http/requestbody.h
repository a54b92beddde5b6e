// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <memory>
#include <optional>
#include <utility>

struct z_stream_s;

namespace nesoi
{

/// Decodes a chunked request body while it arrives (RFC 9112, 7.1). Like parseRequestHead() it is stricter than the
/// RFC, so that no two readers see the end of the body at different places: lines end in CRLF, and no space stands
/// around a chunk's size. Chunk extensions and trailer fields are checked and dropped.
///
/// Memory: the decoded body and one line.
class ChunkedBody
{
public:
    /// maxBody: bytes of the decoded body; beyond: 413. maxExtra: bytes of all chunk extensions and trailer fields
    /// together; beyond: 431.
    ChunkedBody(qint64 maxBody, qint64 maxExtra);
    /// Returns one for a body with this Content-Length, which is like a single chunk without a frame.
    [[nodiscard]] static ChunkedBody ofLength(qint64 length);

    /// Decodes what has arrived and removes it from the input. Returns true if the body is complete; what is left of
    /// the input then is behind the body. Must not be called again after that, or after a Problem.
    [[nodiscard]] Result<bool, Problem> decode(QByteArrayView &input);

    [[nodiscard]] const QByteArray &bytes() const { return m_bytes; } ///< What was decoded so far.
    [[nodiscard]] QByteArray takeBytes() { return std::exchange(m_bytes, {}); }
    /// Returns how many bytes are buffered: what was decoded so far and the beginning of a line.
    [[nodiscard]] qsizetype buffered() const { return m_bytes.size() + m_line.capacity(); }

private:
    enum class Line : quint8 { ChunkSize, ChunkEnd, Trailer };

    [[nodiscard]] std::optional<Problem> parseLine(QByteArrayView line);
    [[nodiscard]] std::optional<Problem> parseChunkSize(QByteArrayView line);

    const qint64 m_maxBody;
    qint64 m_announced = 0; ///< Bytes of all chunks so far.
    qint64 m_extraLeft; ///< Bytes that further chunk extensions and trailer fields may hold.
    qint64 m_chunkLeft = 0; ///< Bytes of the current chunk that have yet to arrive.
    Line m_next = Line::ChunkSize; ///< What the next line is, behind the current chunk.
    bool m_isFramed = true;
    bool m_isComplete = false;
    QByteArray m_line; ///< The beginning of a line.
    QByteArray m_bytes;
};

/// Decompresses a body with Content-Encoding: gzip (RFC 1952), which must be one member with nothing behind it.
class GzipBody
{
public:
    using Output = std::function<std::optional<Problem>(QByteArrayView bytes)>;

    /// maxBody: bytes of the result; beyond: 413, and no more than that is decompressed.
    GzipBody(qint64 maxBody, Output output);
    ~GzipBody();
    Q_DISABLE_COPY_MOVE(GzipBody)

    /// Takes the next bytes, less than 4 GiB. Must not be called again after a Problem.
    [[nodiscard]] std::optional<Problem> decode(QByteArrayView compressed);
    /// Returns a Problem if the body is not complete.
    [[nodiscard]] std::optional<Problem> finish() const;

private:
    const qint64 m_maxBody;
    const Output m_output;
    const std::unique_ptr<z_stream_s> m_stream;
    int m_outcome; ///< Of zlib.
};

/// The same for a whole body.
[[nodiscard]] Result<QByteArray, Problem> decompressGzip(QByteArrayView compressed, qint64 maxBody);

/// Returns the 413 Problem for a body that is longer than maxBody.
[[nodiscard]] Problem bodyTooLarge(qint64 maxBody);

} // namespace nesoi
