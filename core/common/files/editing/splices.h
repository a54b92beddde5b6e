// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Collects replacements in a text, all by its original places, and applies them at once.
///
/// Its questions about lines look only at the blanks around a place, or towards the end of its line.
class Splices
{
public:
    /// text: must outlive this object.
    explicit Splices(std::string_view text);

    /// New text has '\n' for its line ends. They become those of the text. Erased ranges may overlap.
    void replace(std::size_t begin, std::size_t end, std::string_view text);
    void insert(std::size_t place, std::string_view text) { replace(place, place, text); }
    void erase(std::size_t begin, std::size_t end) { replace(begin, end, {}); }
    /// Erases the whole lines that a range touches.
    void eraseLines(std::size_t begin, std::size_t end);
    /// Inserts whole lines at the beginning of a line or at the end of the text. They have no last line end. Lines at
    /// the same place keep their order, but sections come last.
    void insertLines(std::size_t place, std::string_view lines, bool isSection = false);

    [[nodiscard]] std::string apply() &&;

    /// Returns the place before the blanks that precede this one.
    [[nodiscard]] std::size_t blanksBefore(std::size_t place) const;
    [[nodiscard]] std::size_t blanksAfter(std::size_t place) const;
    /// Returns the blanks before a place.
    [[nodiscard]] std::string indentation(std::size_t place) const;
    /// Returns whether only blanks precede a place in its line.
    [[nodiscard]] bool beginsLine(std::size_t place) const;
    /// Returns the place before the next line end.
    [[nodiscard]] std::size_t lineEnd(std::size_t place) const;
    [[nodiscard]] std::size_t nextLine(std::size_t place) const;

private:
    struct Splice {
        std::size_t begin = 0;
        std::size_t end = 0;
        std::string text{};
        bool areLines = false;
        bool isSection = false;
    };

    std::string_view m_text;
    std::string_view m_lineEnd;
    std::vector<Splice> m_splices;
};

} // namespace nesoi
