// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/signincache.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 minSignInSweepBytes = 1024 * 1024;
constexpr qint64 maxSignInBytes = 128 * 1024 * 1024;

/// Only a client that already has 192 bits of a signature finds its entry. So the time that the comparison of the rest
/// takes reveals nothing.
size_t signInKeyOf(QByteArrayView authorization)
{
    return qHash(authorization.last(std::min<qsizetype>(authorization.size(), 32)), QHashSeed::globalSeed());
}

qint64 signInBytesOf(const SignInCache::Entry &entry)
{
    return entry.authorization.size() + 1024 * std::ssize(entry.jwt->choices);
}

} // namespace

SignInCache::Entry *SignInCache::find(QByteArrayView authorization)
{
    const auto found = m_entries.find(signInKeyOf(authorization));
    return found != m_entries.end() && QByteArrayView(found->authorization) == authorization ? &*found : nullptr;
}

void SignInCache::insert(Entry entry, qint64 now, qint64 memory)
{
    if (m_bytes >= m_sweepAt) {
        const qint64 maxBytes = std::min(memory / 32, maxSignInBytes);
        m_entries.removeIf([now](QHash<size_t, Entry>::iterator one) { return one->jwt->expires <= now; });
        m_bytes = 0;
        for (const Entry &one : std::as_const(m_entries))
            m_bytes += signInBytesOf(one);
        if (m_bytes > maxBytes / 2) {
            m_entries.clear();
            m_bytes = 0;
        }
        m_sweepAt = std::max(2 * m_bytes, std::min(minSignInSweepBytes, maxBytes));
    }
    m_bytes += signInBytesOf(entry);
    const size_t key = signInKeyOf(entry.authorization);
    m_entries[key] = std::move(entry);
}

void SignInCache::remove(QByteArrayView authorization)
{
    m_entries.remove(signInKeyOf(authorization));
}

} // namespace nesoi
