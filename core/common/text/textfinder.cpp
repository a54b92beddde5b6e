// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/textfinder.h"

#include "common/text/encoding.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <new>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

/// Finds one of some characters outside ASCII, in any case. PCRE2 has Unicode's cases, but no function that folds them.
class CaselessClass
{
public:
    explicit CaselessClass(std::string_view characters)
    {
        const std::string pattern = '[' + std::string(characters) + ']';
        int error = 0;
        PCRE2_SIZE offset = 0;
        m_code.reset(pcre2_compile(reinterpret_cast<PCRE2_SPTR>(pattern.data()), pattern.size(),
                                   PCRE2_CASELESS | PCRE2_UTF, &error, &offset, nullptr));
        if (!m_code || !m_match) // Such a pattern has no errors.
            throw std::bad_alloc();
    }

    /// Returns the first such character of valid UTF-8, or an empty text.
    [[nodiscard]] std::string_view findIn(std::string_view text) const
    {
        const int result = pcre2_match(m_code.get(), reinterpret_cast<PCRE2_SPTR>(text.data()), text.size(), 0, 0,
                                       m_match.get(), nullptr);
        if (result == PCRE2_ERROR_NOMEMORY)
            throw std::bad_alloc();
        const PCRE2_SIZE *ends = pcre2_get_ovector_pointer(m_match.get());
        return result < 0 ? std::string_view() : text.substr(ends[0], ends[1] - ends[0]);
    }

private:
    std::unique_ptr<pcre2_code, decltype(&pcre2_code_free)> m_code{nullptr, pcre2_code_free};
    std::unique_ptr<pcre2_match_data, decltype(&pcre2_match_data_free)> m_match{pcre2_match_data_create(1, nullptr),
                                                                                pcre2_match_data_free};
};

struct FoldedText {
    std::string text;
    /// For each byte and for the end, its place in the original. It is npos within a character.
    std::vector<std::size_t> origins;
};

} // namespace

/// Writes each character as the wanted text first has it, and then compares bytes. A pattern for the whole text would
/// be simpler, but needs seconds for a megabyte that nearly matches at each place.
class TextFinder::Caseless
{
public:
    explicit Caseless(std::string_view wanted)
    {
        std::ranges::copy_if(wanted, std::back_inserter(m_characters), [](unsigned char byte) { return byte >= 0x80; });
        if (!m_characters.empty())
            m_class.emplace(m_characters);
        m_wanted = fold(wanted).text;
    }

    /// piece: may begin or end within a character.
    [[nodiscard]] std::optional<Place> find(std::string_view piece)
    {
        constexpr std::size_t none = std::string::npos;
        const auto [text, origins] = fold(piece);
        for (std::size_t at = text.find(m_wanted); at != none; at = text.find(m_wanted, at + 1)) {
            if (const std::size_t end = origins[at + m_wanted.size()]; origins[at] != none && end != none)
                return Place{origins[at], end - origins[at]};
        }
        return std::nullopt;
    }

private:
    [[nodiscard]] FoldedText fold(std::string_view text)
    {
        // No character has twice its size in another case.
        FoldedText folded{std::string(2 * text.size(), '\0'), std::vector(2 * text.size() + 1, std::string::npos)};
        char *const bytes = folded.text.data();
        std::size_t *const origins = folded.origins.data();
        std::size_t size = 0;
        for (std::size_t at = 0; at < text.size();) {
            origins[size] = at;
            const char byte = text[at];
            const std::size_t length = static_cast<unsigned char>(byte) < 0x80 ? 1 : utf8CharacterSize(text.substr(at));
            if (length <= 1) {
                bytes[size++] = byte >= 'A' && byte <= 'Z' ? static_cast<char>(byte - 'A' + 'a') : byte;
                ++at;
            } else {
                const std::string_view character = foldCharacter(text.substr(at, length));
                size += character.copy(bytes + size, character.size());
                at += length;
            }
        }
        origins[size] = text.size();
        folded.text.resize(size);
        return folded;
    }

    [[nodiscard]] std::string_view foldCharacter(std::string_view character)
    {
        if (const auto known = m_folded.find(character); known != m_folded.end())
            return known->second;
        if (!m_class || m_class->findIn(character).empty())
            return character;
        return m_folded.emplace(character, CaselessClass(character).findIn(m_characters)).first->second;
    }

    std::string m_characters; ///< Those of the wanted text that are outside ASCII
    std::optional<CaselessClass> m_class; ///< Of these characters
    /// It begins with the characters that equal letters of ASCII. \u212A is the Kelvin sign.
    std::map<std::string, std::string, std::less<>> m_folded{{"ß", "ss"}, {"ẞ", "ss"}, {"ſ", "s"},
                                                             {"İ", "i"},  {"ı", "i"},  {"\u212A", "k"}};
    std::string m_wanted;
};

TextFinder::TextFinder(std::string wanted, bool isCaseSensitive)
    : m_wanted(std::move(wanted))
    , m_caseless(isCaseSensitive ? nullptr : std::make_shared<Caseless>(m_wanted))
{
}

std::optional<TextFinder::Place> TextFinder::find(std::string_view text, std::size_t from) const
{
    if (!m_caseless) {
        const std::size_t begin = text.find(m_wanted, from);
        return begin == std::string_view::npos ? std::nullopt : std::optional(Place{begin, m_wanted.size()});
    }
    // It folds only a piece at a time. The pieces begin small, because the next place may be near.
    constexpr std::size_t maxStep = 4096;
    const std::size_t maxSize = 3 * m_wanted.size(); // The Kelvin sign is a "k" of three bytes.
    for (std::size_t step = 256; from < text.size(); from += std::exchange(step, std::min(2 * step, maxStep))) {
        if (const std::optional<Place> place = m_caseless->find(text.substr(from, step + maxSize)))
            return Place{from + place->begin, place->size};
    }
    return std::nullopt;
}

} // namespace nesoi
