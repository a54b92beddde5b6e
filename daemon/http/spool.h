// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace nesoi
{

/// Bytes that may be too many for memory. Beyond memoryBytes they go to a temporary file that only its owner can read.
/// It never takes the last space of the disk, because the data file is there, too.
///
/// Threads: one at a time.
class Spool
{
public:
    static constexpr qsizetype memoryBytes = 1024 * 1024;

    /// beside: the file whose name the temporary one begins with. For inMemoryFile, it has no name and is on no disk.
    explicit Spool(const QString &beside);
    ~Spool(); ///< Removes the file.
    Q_DISABLE_COPY_MOVE(Spool)

    /// Removes the files that a killed process has left.
    static void removeLeftovers(const QString &beside);

    /// Returns the Problem if the disk has no space for this many more bytes.
    [[nodiscard]] std::optional<Problem> checkSpace(qint64 bytes) const;
    [[nodiscard]] std::optional<Problem> append(QByteArrayView bytes);
    [[nodiscard]] qint64 size() const { return m_inFile + m_buffer.size(); }
    /// Returns some bytes from a position; none at the end.
    [[nodiscard]] Result<QByteArray, Problem> read(qint64 position) const;
    /// Moves all bytes to the file, and returns its name.
    [[nodiscard]] Result<QString, Problem> fileName();

private:
    [[nodiscard]] std::optional<Problem> flush();
    void createFile(); ///< Sets errno if it fails.

    const bool m_isInMemory;
    QByteArray m_name; ///< Until the file exists, the template for mkostemp().
    int m_file = -1;
    qint64 m_inFile = 0;
    QByteArray m_buffer; ///< What follows the bytes in the file.
};

} // namespace nesoi
