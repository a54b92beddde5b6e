// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QList>

namespace nesoi
{

/// Parses a text/event-stream incrementally (WHATWG HTML, 9.2.6). The input may be split anywhere.
class EventParser
{
public:
    /// Upper limit for a block in bytes. A longer one makes the stream invalid.
    static constexpr qsizetype maxBlock = 1 << 20;

    struct Block {
        QByteArray event; ///< Value of the `event` field. Empty if the block has none.
        QByteArray data;

        bool operator==(const Block &) const = default;
    };

    /// Processes input and returns the blocks that are complete now. Blocks without data are left out; they only set
    /// lastId().
    [[nodiscard]] QList<Block> parse(QByteArrayView bytes);
    /// Returns the value for the next Last-Event-ID.
    [[nodiscard]] const QByteArray &lastId() const { return m_lastId; }
    [[nodiscard]] bool hasStarted() const { return m_hasStarted; } ///< Returns whether at least one block was complete.
    [[nodiscard]] bool isBroken() const { return m_isBroken; } ///< Returns whether a block was too long.

private:
    void parseLine(QByteArrayView line, QList<Block> &completed);

    QByteArray m_line; ///< Beginning of an incomplete line.
    Block m_block;
    QByteArray m_id;
    QByteArray m_lastId;
    bool m_hasStarted = false;
    bool m_isBroken = false;
    bool m_endedInReturn = false; ///< The last input ended with CR. If LF follows, it belongs to the same line break.
};

} // namespace nesoi
