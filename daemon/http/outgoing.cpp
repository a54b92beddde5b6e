// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/outgoing.h"

#include "http/channel.h"

#include <sys/uio.h>

#include <array>
#include <cerrno>
#include <span>
#include <utility>

namespace nesoi
{

void Outgoing::add(QByteArray head, QByteArray body, QByteArrayView tail)
{
    if (isEmpty()) {
        m_head = std::move(head);
        m_body = std::move(body);
    } else {
        m_body.append(m_tail).append(head).append(body);
    }
    m_tail = tail;
}

void Outgoing::addLarge(QByteArray head, QByteArray body)
{
    add(std::move(head), std::move(body));
    m_isLarge = true;
}

Outgoing::Outcome Outgoing::transmit(Channel &channel)
{
    const qsizetype end = m_sent + (m_isLarge ? stepBytes : left());
    while (!isEmpty()) {
        if (m_sent >= end)
            return Outcome::More;
        // Not only up to the end: after EAGAIN, OpenSSL needs at least as many bytes as in the last call.
        const qsizetype sent = sendOnce(channel, m_isLarge ? stepBytes : left());
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0 && errno != EAGAIN)
            return Outcome::Failed;
        if (sent < 0) {
            keepOnlyUnsent();
            return Outcome::Some;
        }
        m_sent += sent;
    }
    m_head = QByteArray(); // Not "= {}": that is the assignment of a const char *, out of line in Qt, where
    m_body = QByteArray(); // ThreadSanitizer does not see that the bytes, shared with the store, are let go of.
    m_tail = {};
    m_sent = 0;
    m_isLarge = false;
    return Outcome::All;
}

qsizetype Outgoing::sendOnce(Channel &channel, qsizetype maxBytes) const
{
    std::array<iovec, 3> parts{};
    size_t count = 0;
    qsizetype skip = m_sent;
    for (const QByteArrayView part : {QByteArrayView(m_head), QByteArrayView(m_body), m_tail}) {
        const qsizetype skipped = qMin(skip, part.size());
        skip -= skipped;
        const qsizetype size = qMin(part.size() - skipped, maxBytes);
        maxBytes -= size;
        if (size > 0) // It is only read: the body stays shared with the store.
            parts[count++] = {const_cast<char *>(part.data()) + skipped, static_cast<size_t>(size)};
    }
    return channel.send(std::span(parts).first(count));
}

/// Frees the sent part of the body, so that at most twice the unsent bytes are in memory.
void Outgoing::keepOnlyUnsent()
{
    const qsizetype bodySent = qMin(m_sent - m_head.size(), m_body.size());
    if (m_isLarge || bodySent <= m_body.size() / 2)
        return;
    m_body = m_body.sliced(bodySent);
    m_sent -= bodySent;
}

} // namespace nesoi
