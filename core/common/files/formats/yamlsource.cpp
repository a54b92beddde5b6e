// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/yamlsource.h"

#include "common/text/encoding.h"

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

/// The stand-in of a character is this much higher, in a plane for private use. libyaml reads it as a letter.
constexpr char32_t standInOffset = 0x100000;

constexpr std::u32string_view separators = U" \t\r\n,[]{}";

bool isAmong(char32_t c, std::u32string_view characters)
{
    return characters.find(c) != std::u32string_view::npos;
}

bool isSeparatorAt(std::u32string_view text, size_t i)
{
    return i >= text.size() || isAmong(text[i], separators);
}

/// Replaces characters that are content in YAML 1.2, but not for libyaml: the first one of `[::1]` or `[?x]`, Unicode
/// line ends, and C1 controls, which are punctuation in files from Windows. Returns whether there were any.
bool insertStandIns(std::u32string &text)
{
    const bool usesPlane = std::ranges::any_of(text, [](char32_t c) { return c >= standInOffset; })
        || text.find(U"\\U0010") != std::u32string::npos;
    bool hasAny = false;
    char32_t previous = 0; // The last character that is no white space.
    for (size_t i = 0; i < text.size() && !usesPlane; ++i) {
        const char32_t c = text[i];
        const bool beginsScalar = (c == ':' || c == '?') && isAmong(previous, U"[{,:") && isSeparatorAt(text, i - 1)
            && !isSeparatorAt(text, i + 1);
        if (beginsScalar || (c >= 0x7F && c <= 0x9F) || c == 0x2028 || c == 0x2029) {
            text[i] += standInOffset;
            hasAny = true;
        }
        previous = c > ' ' ? c : previous;
    }
    return hasAny;
}

/// Replaces tabs that are no indentation by spaces: in empty lines, before comments, and after the dash of a list.
void replaceTabs(std::u32string &text)
{
    for (size_t begin = 0; begin < text.size(); begin = std::min(text.find('\n', begin), text.size()) + 1) {
        size_t end = std::min(text.find_first_not_of(U" \t", begin), text.size());
        if (end < text.size() && !isAmong(text[end], U"#\r\n"))
            begin = end;
        while (isAmong(text[end], U"-?:") && isAmong(text[end + 1], U" \t"))
            end = std::min(text.find_first_not_of(U" \t", end + 1), text.size());
        std::replace(text.data() + begin, text.data() + end, U'\t', U' ');
    }
}

/// Replaces what libyaml does not know in the names of anchors and aliases, such as the dot of `&db.main`.
void simplifyAnchors(std::u32string &text)
{
    for (size_t i = 0; i < text.size(); ++i) {
        if ((text[i] != '&' && text[i] != '*') || (i > 0 && !isSeparatorAt(text, i - 1)))
            continue;
        // This may be inside a scalar, so it changes nothing that could end one.
        while (!isSeparatorAt(text, ++i) && !isAmong(text[i], U"\"'\\")) {
            if (text[i] > 'z' || isAmong(text[i], U"!#$%&()*+./;<=>?@^`")
                || (text[i] == ':' && !isSeparatorAt(text, i + 1)))
                text[i] = '_';
        }
    }
}

/// Returns the edited text with the scalars of the unedited one.
std::u32string restoreScalars(std::u32string edited, std::u32string_view unedited, size_t maxDepth)
{
    const std::string input = toUtf8(edited);
    YamlReader reader(input);
    const auto restore = [&](size_t begin, size_t end) { unedited.copy(edited.data() + begin, end - begin, begin); };
    yaml_token_t token{};
    size_t scanned = 0;
    // Scanning takes quadratic time in the depth, and the parser refuses a deeper text anyway.
    while (size_t(reader.parser()->flow_level) <= maxDepth && yaml_parser_scan(reader.parser(), &token)) {
        if (token.type == YAML_STREAM_END_TOKEN)
            return edited;
        if (token.type == YAML_SCALAR_TOKEN)
            restore(token.start_mark.index, token.end_mark.index);
        scanned = token.end_mark.index;
        yaml_token_delete(&token);
    }
    restore(scanned, edited.size()); // It is unknown where the scalars are in the rest.
    return edited;
}

/// Returns false only if the functions above would change nothing. It is much quicker than they are.
bool mayNeedAdapting(std::string_view text)
{
    const auto followsSeparator = [text](char mark) {
        size_t i = text.find(mark);
        while (i > 0 && i < text.size() && !isAmong(std::uint8_t(text[i - 1]), separators))
            i = text.find(mark, i + 1);
        return i < text.size();
    };
    const auto occurs = [text](std::string_view part) { return text.contains(part); };
    constexpr std::array<std::string_view, 5> parts{"\t", "\x7F", "\xC2", "\u2028", "\u2029"}; // C2 begins C1 controls.
    return std::ranges::any_of(parts, occurs) || std::ranges::any_of(std::string_view(":?&*"), followsSeparator)
        || !isUtf8(text);
}

} // namespace

YamlReader::YamlReader(std::string_view text)
    : m_input(text)
{
    yaml_parser_initialize(&m_parser);
    yaml_parser_set_encoding(&m_parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&m_parser, reinterpret_cast<const yaml_char_t *>(m_input.data()), m_input.size());
}

YamlReader::~YamlReader()
{
    yaml_parser_delete(&m_parser);
}

SyntaxError YamlReader::error() const
{
    std::string cause = m_parser.problem ? m_parser.problem : "there is not enough memory";
    if (m_parser.error == YAML_READER_ERROR)
        return SyntaxError::at(m_input, m_parser.problem_offset, cause);
    if (cause == "found character that cannot start any token") {
        const bool isTab = toUtf32(m_input)[m_parser.problem_mark.index] == '\t';
        cause = isTab ? "indent with spaces, not with tabs" : "a value that begins with this character needs quotes";
    } else if (m_parser.context) {
        cause += std::string(" ") + m_parser.context + " from line " + std::to_string(m_parser.context_mark.line + 1);
    }
    return {m_parser.problem_mark.line + 1, m_parser.problem_mark.column + 1, cause};
}

YamlSource::YamlSource(std::string_view text, const ParseLimits &limits)
    : m_adapted(text)
{
    if (!mayNeedAdapting(text))
        return;
    m_original = toUtf32(text);
    std::u32string unedited = m_original;
    m_hasStandIns = insertStandIns(unedited);
    std::u32string edited = unedited;
    replaceTabs(edited);
    simplifyAnchors(edited);
    if (edited != unedited)
        edited = restoreScalars(std::move(edited), unedited, limits.maxDepth);
    m_adapted = toUtf8(edited);
}

std::string_view YamlSource::scalar(const yaml_event_t &event)
{
    const std::string_view value(reinterpret_cast<const char *>(event.data.scalar.value), event.data.scalar.length);
    if (!m_hasStandIns)
        return value;
    std::u32string characters = toUtf32(value);
    for (char32_t &c : characters)
        c %= standInOffset;
    m_scalar = toUtf8(characters);
    return m_scalar;
}

std::string YamlSource::anchor(const yaml_event_t &event, const yaml_char_t *name) const
{
    if (m_original.empty())
        return reinterpret_cast<const char *>(name);
    const std::u32string_view text = m_original;
    size_t i = event.start_mark.index;
    while (i < text.size() && text[i] != '&' && text[i] != '*') // A tag and comments may come first.
        i = text.find_first_not_of(U" \t\r\n", text.find_first_of(text[i] == '#' ? U"\r\n" : U" \t\r\n", i));
    return toUtf8(text.substr(i + 1, std::string_view(reinterpret_cast<const char *>(name)).size()));
}

} // namespace nesoi
