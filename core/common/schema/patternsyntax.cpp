// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/patternsyntax.h"

#include "common/text/encoding.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>

namespace nesoi::json_schema
{

namespace
{

constexpr std::string_view spaceRanges = R"(\t-\r \xA0\u1680\u2000-\u200A\u2028\u2029\u202F\u205F\u3000\uFEFF)";
constexpr std::string_view nonSpaceRanges = R"(\x00-\x08\x0E-\x1F!-\x9F\xA1-\u167F\u1681-\u1FFF\u200B-\u2027)"
                                            R"(\u202A-\u202E\u2030-\u205E\u2060-\u2FFF\u3001-\uFEFE\uFF00-\u{10FFFF})";
constexpr std::string_view asciiDigits = "0123456789";
constexpr std::string_view wordCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
/// The long and the short name of each general category.
constexpr std::string_view categoryNames
    = " Cased_Letter=LC Close_Punctuation=Pe Combining_Mark=M Connector_Punctuation=Pc Control=Cc"
      " Currency_Symbol=Sc Dash_Punctuation=Pd Decimal_Number=Nd Enclosing_Mark=Me Final_Punctuation=Pf Format=Cf"
      " Initial_Punctuation=Pi Letter=L Letter_Number=Nl Line_Separator=Zl Lowercase_Letter=Ll Mark=M"
      " Math_Symbol=Sm Modifier_Letter=Lm Modifier_Symbol=Sk Nonspacing_Mark=Mn Number=N Open_Punctuation=Ps"
      " Other=C Other_Letter=Lo Other_Number=No Other_Punctuation=Po Other_Symbol=So Paragraph_Separator=Zp"
      " Private_Use=Co Punctuation=P Separator=Z Space_Separator=Zs Spacing_Mark=Mc Surrogate=Cs Symbol=S"
      " Titlecase_Letter=Lt Unassigned=Cn Uppercase_Letter=Lu cntrl=Cc digit=Nd punct=P ";

bool startsWithOneOf(std::string_view text, std::string_view characters)
{
    return !text.empty() && characters.contains(text.front());
}

std::string_view skipAll(std::string_view text, std::string_view characters)
{
    return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

/// Returns whether the text begins with an escape that stands for a set of characters, such as \d.
bool startsWithSet(std::string_view text)
{
    return text.starts_with('\\') && startsWithOneOf(text.substr(1), "dDsSwWpP");
}

/// Returns the value of \uXXXX at the start of the text, or 0.
char32_t leadingCodeUnit(std::string_view text)
{
    std::uint32_t unit = 0;
    if (text.size() >= 6 && text.starts_with("\\u"))
        std::from_chars(text.data() + 2, text.data() + 6, unit, 16);
    return unit;
}

/// name: what stands between the braces of \p{…}.
std::string_view shortCategoryName(std::string_view name)
{
    if (name.starts_with("General_Category=") || name.starts_with("gc="))
        name.remove_prefix(name.find('=') + 1);
    const std::size_t entry = categoryNames.find(' ' + std::string(name) + '=');
    if (entry == std::string_view::npos)
        return name;
    const std::string_view rest = categoryNames.substr(entry + name.size() + 2);
    return rest.substr(0, rest.find(' '));
}

class PatternTranslator
{
public:
    explicit PatternTranslator(std::string_view source)
        : m_rest(source)
    {
    }

    Result<TranslatedPattern, std::string> translate() &&
    {
        // A search needs no ".*" at its start, which would take quadratic time.
        if (m_rest.starts_with(".*") && !startsWithOneOf(m_rest.substr(2), "?*+{"))
            m_rest.remove_prefix(2);
        while (!m_rest.empty() && m_error.empty())
            translateItem();
        if (!m_error.empty())
            return m_error;
        return std::move(m_result);
    }

private:
    void translateItem()
    {
        m_result.alternatives += m_rest.front() == '|' ? 1 : 0;
        switch (m_rest.front()) {
        case '\\':
            return translateEscape(false);
        case '[':
            return translateClass();
        case '(':
            return translateGroup();
        case '{':
            return translateBrace();
        case '.':
            return replace(1, R"([^\n\r\u2028\u2029])");
        default:
            return copy(1);
        }
    }

    void translateGroup()
    {
        for (const std::string_view opening : {"(?:", "(?=", "(?!", "(?<=", "(?<!"}) {
            if (m_rest.starts_with(opening))
                return copy(opening.size());
        }
        if (m_rest.starts_with("(?<")) {
            if (const auto end = skipAll(m_rest.substr(3), wordCharacters); end.starts_with('>'))
                return replace(m_rest.size() - end.size() + 1, "(?:");
        }
        if (startsWithOneOf(m_rest.substr(1), "?*"))
            m_error = "ECMA-262 has no such group, and no flags such as (?i); for both cases of a letter, write [aA]";
        copy(1);
    }

    /// Copies a quantifier. Any other brace is a character.
    void translateBrace()
    {
        std::string_view end = skipAll(m_rest.substr(1), asciiDigits);
        if (end.starts_with(','))
            end = skipAll(end.substr(1), asciiDigits);
        if (!startsWithOneOf(m_rest.substr(1), asciiDigits) || !end.starts_with('}'))
            return replace(1, "\\{");
        std::size_t count = 0;
        std::from_chars(m_rest.data() + 1, end.data(), count);
        m_result.maxRepeat = std::max(m_result.maxRepeat, count);
        copy(1);
    }

    void translateClass()
    {
        if (m_rest.starts_with("[]")) // PCRE2 10.42 ignores a quantifier after an empty class.
            return replace(2, R"([^\x00-\u{10FFFF}])");
        copy(m_rest.starts_with("[^") ? 2 : 1);
        std::size_t items = 0;
        bool followsSet = false;
        while (!m_rest.empty() && m_rest.front() != ']' && m_error.empty()) {
            const char next = m_rest.front();
            const bool touchesSet = std::exchange(followsSet, startsWithSet(m_rest)) || startsWithSet(m_rest.substr(1));
            if (next == '\\' || static_cast<unsigned char>(next) >= 0xC0)
                items += m_rest.starts_with("\\s") || m_rest.starts_with("\\S") ? 5 : 1;
            if (m_rest.starts_with("[:") && startsWithOneOf(m_rest.substr(2), wordCharacters)
                && skipAll(m_rest.substr(2), wordCharacters).starts_with(":]"))
                m_error = "ECMA-262 has no classes such as [:alpha:]; write ranges such as A-Za-z";
            else if (next == '\\')
                translateEscape(true);
            else if (startsWithOneOf(m_rest, "[:.=") || (next == '-' && touchesSet))
                replace(1, std::string{'\\', next});
            else
                copy(1);
        }
        m_result.maxClassItems = std::max(m_result.maxClassItems, items);
    }

    void translateEscape(bool isInClass)
    {
        const std::string_view name = m_rest.substr(1);
        if (startsWithOneOf(name, "sS")) {
            const std::string ranges(name.front() == 's' ? spaceRanges : nonSpaceRanges);
            replace(2, isInClass ? ranges : '[' + ranges + ']');
        } else if (name.starts_with('v')) {
            replace(2, "\\x0B");
        } else if (isHighSurrogate(leadingCodeUnit(m_rest)) && isLowSurrogate(leadingCodeUnit(m_rest.substr(6)))) {
            const char32_t high = leadingCodeUnit(m_rest) - 0xD800;
            appendUtf8(m_result.text, 0x10000 + high * 0x400 + leadingCodeUnit(m_rest.substr(6)) - 0xDC00);
            m_rest.remove_prefix(12);
        } else if (startsWithOneOf(name, "pPu") && name.substr(1).starts_with('{')) {
            copy(m_rest.size() - skipAll(m_rest.substr(3), std::string(wordCharacters) + '=').size());
        } else if (startsWithOneOf(name, "123456789k")) {
            m_error = "it has a backreference; list the cases with | instead";
        } else if (!startsWithOneOf(name, wordCharacters) || startsWithOneOf(name, "_0bBdDfnrtuwWx")
                   || (name.starts_with('c') && startsWithOneOf(name.substr(1), wordCharacters))) {
            copy(2);
        } else {
            m_error = "ECMA-262 has no \\" + std::string(1, name.front())
                + "; use ^ and $ for the start and the end of a string";
        }
    }

    void copy(std::size_t count) { replace(count, m_rest.substr(0, count)); }

    void replace(std::size_t count, std::string_view replacement)
    {
        m_result.text += replacement;
        m_rest.remove_prefix(std::min(count, m_rest.size()));
    }

    std::string_view m_rest;
    TranslatedPattern m_result;
    std::string m_error;
};

} // namespace

Result<TranslatedPattern, std::string> translatePattern(std::string_view source)
{
    return PatternTranslator(source).translate();
}

std::string shortenCategoryNames(std::string_view source)
{
    constexpr std::size_t maxEscapeBytes = 64;
    std::string result;
    while (!source.empty()) {
        const bool isProperty = source.starts_with("\\p{") || source.starts_with("\\P{");
        std::size_t length = isProperty ? source.substr(0, maxEscapeBytes).find('}') : std::string_view::npos;
        if (length != std::string_view::npos) {
            result.append(source.substr(0, 3)).append(shortCategoryName(source.substr(3, length - 3)));
        } else {
            length = source.starts_with("\\\\") ? 2 : 1;
            result += source.substr(0, length);
        }
        source.remove_prefix(length);
    }
    return result;
}

} // namespace nesoi::json_schema
