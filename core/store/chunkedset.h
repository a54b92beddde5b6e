// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <iterator>
#include <span>
#include <utility>
#include <vector>

namespace nesoi
{

/// A sorted set of small values that needs hardly more memory than they do. It consists of sorted vectors of at most
/// chunkSize values. A look-up takes O(log n), and a change moves at most one chunk.
///
/// Less: orders the values. Invariant: no chunk is empty.
template <typename Value, typename Less = std::less<>>
class ChunkedSet
{
    static constexpr size_t chunkSize = 128;
    static constexpr size_t maxSpare = 16; ///< Unused places of a chunk.
    using Chunk = std::vector<Value>;

public:
    /// Points to a value in the set. insert() and erase() make it invalid.
    class Iterator
    {
    public:
        const Value &operator*() const { return (*m_chunk)[m_at]; }
        const Value *operator->() const { return &**this; }
        Iterator &operator++()
        {
            if (++m_at == m_chunk->size())
                *this = {std::next(m_chunk), 0};
            return *this;
        }
        bool operator==(const Iterator &) const = default;

    private:
        friend ChunkedSet;
        using Place = typename std::vector<Chunk>::const_iterator;

        Iterator(Place chunk, size_t at)
            : m_chunk(chunk)
            , m_at(at)
        {
        }

        Place m_chunk;
        size_t m_at;
    };

    /// Gives random access to some adjacent values. insert() and erase() make it invalid.
    class Slice
    {
    public:
        Slice(Iterator first, Iterator last)
        {
            for (; first.m_chunk != last.m_chunk; first = {std::next(first.m_chunk), 0})
                add(std::span(*first.m_chunk).subspan(first.m_at));
            if (first.m_at < last.m_at)
                add(std::span(*first.m_chunk).subspan(first.m_at, last.m_at - first.m_at));
        }

        [[nodiscard]] size_t size() const { return m_size; }
        const Value &operator[](size_t index) const
        {
            const Part &part = *std::prev(std::ranges::upper_bound(m_parts, index, {}, &Part::begin));
            return part.values[index - part.begin];
        }

    private:
        struct Part {
            size_t begin;
            std::span<const Value> values;
        };

        void add(std::span<const Value> values)
        {
            m_parts.push_back({m_size, values});
            m_size += values.size();
        }

        std::vector<Part> m_parts;
        size_t m_size = 0;
    };

    [[nodiscard]] bool isEmpty() const { return m_chunks.empty(); }
    [[nodiscard]] size_t size() const { return m_size; }
    [[nodiscard]] Iterator begin() const { return {m_chunks.begin(), 0}; }
    [[nodiscard]] Iterator end() const { return {m_chunks.end(), 0}; }

    /// Returns the first value for which isBefore is false. It must be false for all later ones, too.
    template <typename IsBefore>
    [[nodiscard]] Iterator partitionPoint(IsBefore isBefore) const
    {
        const auto chunk
            = std::ranges::partition_point(m_chunks, [&](const Chunk &one) { return isBefore(one.back()); });
        if (chunk == m_chunks.end())
            return end();
        return {chunk, size_t(std::ranges::partition_point(*chunk, isBefore) - chunk->begin())};
    }

    /// The set must not have an equal value.
    void insert(Value value)
    {
        ++m_size;
        const Iterator place = lowerBound(value);
        const bool isLast = place == end();
        if (isLast && (m_chunks.empty() || m_chunks.back().size() == chunkSize))
            m_chunks.emplace_back();
        const auto chunk = isLast ? std::prev(m_chunks.end()) : chunkAt(place);
        if (chunk->size() == chunk->capacity())
            chunk->reserve(chunk->size() + std::clamp<size_t>(chunk->size(), 1, maxSpare));
        chunk->insert(isLast ? chunk->end() : chunk->begin() + std::ptrdiff_t(place.m_at), std::move(value));
        if (chunk->size() <= chunkSize)
            return;
        const auto middle = chunk->begin() + chunkSize / 2;
        Chunk upper(std::make_move_iterator(middle), std::make_move_iterator(chunk->end()));
        chunk->erase(middle, chunk->end());
        chunk->shrink_to_fit();
        m_chunks.insert(std::next(chunk), std::move(upper));
    }

    /// The set must have an equal value.
    void erase(const Value &value) { erase(lowerBound(value)); }
    void erase(Iterator place)
    {
        --m_size;
        const auto chunk = chunkAt(place);
        chunk->erase(chunk->begin() + std::ptrdiff_t(place.m_at));
        if (chunk->empty())
            m_chunks.erase(chunk);
        else if (chunk->capacity() - chunk->size() > std::max(maxSpare, chunk->size()))
            chunk->shrink_to_fit();
    }

private:
    [[nodiscard]] Iterator lowerBound(const Value &value) const
    {
        return partitionPoint([&value](const Value &other) { return Less()(other, value); });
    }
    [[nodiscard]] auto chunkAt(Iterator place) { return m_chunks.begin() + (place.m_chunk - m_chunks.cbegin()); }

    std::vector<Chunk> m_chunks;
    size_t m_size = 0;
};

} // namespace nesoi
