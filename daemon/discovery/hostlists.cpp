// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/hostlists.h"

#include "http/bodysource.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

HostLists::Printer::Printer(HostLists &lists, QByteArray key, HostTable::Chunks chunks)
    : m_lists(lists)
    , m_key(std::move(key))
    , m_chunks(chunks)
{
}

bool HostLists::Printer::append(QByteArray &part, const IdOf &idOf, const Print &print)
{
    constexpr size_t chunksAtOnce = 64;
    constexpr size_t rowsAtOnce = 128; ///< Of those that are printed.
    constexpr size_t maxUncachedChunks = 4;
    constexpr qsizetype overhead = 256;
    const qsizetype begin = part.size();
    const size_t end = std::min(m_next + chunksAtOnce, m_chunks.size());
    for (size_t rows = 0; m_next < end && rows < rowsAtOnce && part.size() - begin < BodySource::partSize; ++m_next) {
        const HostTable::Chunk &chunk = *m_chunks[m_next];
        // With this key, the text of a changed chunk replaces the previous one.
        const QByteArray key = chunk.rows.front().path + '\n' + m_key;
        Text text = m_lists.find(key);
        bool isNew = false;
        if (const quint64 id = idOf(m_next); text.id != id) {
            text = {id};
            isNew = print(m_next, text.bytes);
            text.bytes.squeeze();
            rows += chunk.rows.size();
        }
        const qsizetype cost = overhead + key.size() + text.bytes.size();
        m_cost += cost;
        // If the end of a long list displaced its beginning, the next request would find none of its texts.
        if (isNew && m_chunks.size() > maxUncachedChunks && m_cost <= m_lists.m_maxTextBytes / 4 * 3)
            m_lists.insert(key, text, cost);
        part.append(QByteArrayView(text.bytes));
    }
    return m_next == m_chunks.size();
}

HostLists::HostLists(const Store &store, const ServiceIndex &index, qsizetype maxTextBytes)
    : m_table(store, index)
    , m_maxTextBytes(maxTextBytes)
    , m_texts(maxTextBytes)
{
}

void HostLists::dropUnused()
{
    m_table.dropUnused();
    const std::lock_guard lock(m_mutex);
    if (!std::exchange(m_isUsed, false))
        m_texts.clear();
}

HostLists::Text HostLists::find(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    m_isUsed = true;
    const Text *text = m_texts.object(key);
    return text ? *text : Text();
}

void HostLists::insert(const QByteArray &key, const Text &text, qsizetype cost)
{
    const std::lock_guard lock(m_mutex);
    m_texts.insert(key, new Text(text), cost); // QCache owns it.
}

} // namespace nesoi
