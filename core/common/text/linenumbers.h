// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Returns whether a byte is the last one of a line for the parsers: an LF, or a CR that no LF follows.
[[nodiscard]] inline bool isLineEndAt(std::string_view text, std::size_t offset)
{
    return text[offset] == '\n' || (text[offset] == '\r' && text.substr(offset, 2) != "\r\n");
}

/// Returns whether a parser may count more lines than the text has line feeds.
[[nodiscard]] inline bool hasOtherLineBreaks(std::string_view text)
{
    for (std::size_t cr = text.find('\r'); cr != std::string_view::npos; cr = text.find('\r', cr + 1)) {
        if (text.substr(cr, 2) != "\r\n")
            return true;
    }
    return text.contains("\u0085") || text.contains("\u2028") || text.contains("\u2029");
}

/// Finds the lines of ascending places in a text, in linear time for all of them. LF, CRLF and CR end a line.
class LineCounter
{
public:
    /// Returns the line of a byte, from 1. offset: at least that of the previous call.
    [[nodiscard]] std::size_t lineAt(std::string_view text, std::size_t offset)
    {
        while (m_offset < offset) {
            if (isLineEndAt(text, m_offset))
                ++m_line;
            m_nextLf = m_nextLf > m_offset ? m_nextLf : text.find('\n', m_offset + 1);
            m_nextCr = m_nextCr > m_offset ? m_nextCr : text.find('\r', m_offset + 1);
            m_offset = std::min(m_nextLf, m_nextCr);
        }
        return m_line;
    }

private:
    std::size_t m_offset = 0; ///< The first byte that may end a line, and is not counted yet.
    std::size_t m_nextLf = 0;
    std::size_t m_nextCr = 0;
    std::size_t m_line = 1;
};

/// Finds the lines of places in a text, in any order.
class LineIndex
{
public:
    enum class Ends : std::uint8_t {
        OfParsers, ///< LF, CRLF and CR
        LineFeeds, ///< A single CR is a part of its line, as in differences.
    };

    LineIndex(std::string_view text, Ends ends)
    {
        for (std::size_t i = 0; i < text.size(); ++i) {
            if (ends == Ends::LineFeeds ? text[i] == '\n' : isLineEndAt(text, i))
                m_ends.push_back(i);
        }
    }

    /// Returns the line of a byte, from 1.
    [[nodiscard]] std::size_t lineAt(std::size_t offset) const
    {
        return static_cast<std::size_t>(std::ranges::lower_bound(m_ends, offset) - m_ends.begin()) + 1;
    }
    /// Returns the number of lines, which is one more than that of their ends.
    [[nodiscard]] std::size_t count() const { return m_ends.size() + 1; }

private:
    std::vector<std::size_t> m_ends;
};

} // namespace nesoi
