// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/splices.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

Splices::Splices(std::string_view text)
    : m_text(text)
    , m_lineEnd(text.substr(lineEnd(0), nextLine(0) - lineEnd(0)))
{
    if (m_lineEnd.empty())
        m_lineEnd = "\n";
}

void Splices::replace(size_t begin, size_t end, std::string_view text)
{
    Splice &splice = m_splices.emplace_back(Splice{begin, end});
    for (const char c : text) {
        if (c == '\n')
            splice.text += m_lineEnd;
        else if (c != '\r') // Text from another file has that file's line ends.
            splice.text += c;
    }
}

void Splices::eraseLines(size_t begin, size_t end)
{
    erase(blanksBefore(begin), nextLine(end));
}

void Splices::insertLines(size_t place, std::string_view lines, bool isSection)
{
    insert(place, lines);
    m_splices.back().areLines = true;
    m_splices.back().isSection = isSection;
}

std::string Splices::apply() &&
{
    std::ranges::stable_sort(m_splices, {}, [](const Splice &s) { return std::tuple(s.begin, s.end, s.isSection); });
    const auto endsLine
        = [](std::string_view text) { return text.empty() || text.ends_with('\n') || text.ends_with('\r'); };
    std::string result;
    result.reserve(m_text.size());
    size_t copied = 0;
    for (const Splice &splice : m_splices) {
        if (splice.begin > copied)
            result += m_text.substr(copied, splice.begin - copied);
        copied = std::max(copied, splice.end);
        if (splice.areLines && !endsLine(result))
            result += m_lineEnd;
        if (splice.isSection && splice.begin == m_text.size() && !result.empty())
            result += m_lineEnd; // An empty line sets it apart.
        result += splice.text;
        if (splice.areLines && (splice.begin < m_text.size() || endsLine(m_text)))
            result += m_lineEnd;
    }
    return result.append(m_text.substr(copied));
}

size_t Splices::blanksBefore(size_t place) const
{
    return m_text.substr(0, place).find_last_not_of(" \t\f") + 1;
}

size_t Splices::blanksAfter(size_t place) const
{
    return std::min(m_text.find_first_not_of(" \t", place), m_text.size());
}

std::string Splices::indentation(size_t place) const
{
    const size_t begin = blanksBefore(place);
    return std::string(m_text.substr(begin, place - begin));
}

bool Splices::beginsLine(size_t place) const
{
    const size_t begin = blanksBefore(place);
    return begin == 0 || m_text[begin - 1] == '\n' || m_text[begin - 1] == '\r';
}

size_t Splices::lineEnd(size_t place) const
{
    return std::min(m_text.find_first_of("\r\n", place), m_text.size());
}

size_t Splices::nextLine(size_t place) const
{
    const size_t end = lineEnd(place);
    return std::min(end + (m_text.substr(end, 2) == "\r\n" ? 2 : 1), m_text.size());
}

} // namespace nesoi
