// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayView>

namespace nesoi
{

class Channel;

/// Data for one client, a response or a part of a stream, that the kernel has not accepted yet.
///
/// Invariant: it needs no memory once everything is sent, and before that at most about twice the unsent bytes,
/// unless the body is a large one.
class Outgoing
{
public:
    static constexpr qsizetype stepBytes = 256 * 1024; ///< Of a large body, for each transmit().

    /// Appends data. If nothing was left before, the body is shared and not copied. tail: must live forever.
    void add(QByteArray head, QByteArray body, QByteArrayView tail = {});
    /// Adds a response whose body other clients may share. It is sent in steps, and no part of it is ever copied.
    ///
    /// Precondition: isEmpty().
    void addLarge(QByteArray head, QByteArray body);

    enum class Outcome : quint8 {
        All, ///< Nothing is left.
        Some, ///< The kernel's buffer is full.
        More, ///< A step of a large body was sent, and the kernel may accept the next one.
        Failed, ///< The connection is broken.
    };
    /// Sends as much as the kernel accepts, with one system call if possible.
    [[nodiscard]] Outcome transmit(Channel &channel);

    [[nodiscard]] qsizetype left() const { return m_head.size() + m_body.size() + m_tail.size() - m_sent; }
    [[nodiscard]] bool isEmpty() const { return left() == 0; }

private:
    [[nodiscard]] qsizetype sendOnce(Channel &channel, qsizetype maxBytes) const;
    void keepOnlyUnsent();

    QByteArray m_head;
    QByteArray m_body;
    QByteArrayView m_tail;
    qsizetype m_sent = 0; ///< Bytes of head, body and tail together.
    bool m_isLarge = false;
};

} // namespace nesoi
