// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/sourcedetails.h"

#include "common/files/formats/parsers.h"
#include "common/files/formats/readers.h"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns whether a text has a character that some readers refuse, or count as a line break.
bool hasOddCharacter(std::string_view text)
{
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view rest = text.substr(i, 3);
        const auto byte = static_cast<unsigned char>(text[i]);
        if ((byte < ' ' && !hasAnyOf(rest.substr(0, 1), "\t\r\n")) || byte == 0x7F)
            return true;
        if (byte >= 0xC2
            && ((rest >= "\u0080" && rest < "\u00A0") || rest == "\u2028" || rest == "\u2029" || rest == "\uFEFF"
                || rest == "\xEF\xBF\xBE" || rest == "\xEF\xBF\xBF"))
            return true;
    }
    return false;
}

/// Returns whether all readers get the number that is written, as with 10 and -0.5, but not with 010 or 1e3.
bool isOrdinaryNumber(std::string_view text)
{
    const auto isDigits = [](std::string_view part) { return !part.empty() && consistsOf(part, "0123456789"); };
    const std::string_view number = text.substr(text.starts_with('-') ? 1 : 0);
    const std::string_view whole = number.substr(0, number.find('.'));
    return number.size() <= 15 && isDigits(whole) && (whole == "0" || whole.front() != '0') && text != "-0"
        && (whole == number || isDigits(number.substr(whole.size() + 1)));
}

/// Returns whether YAML 1.1 and 1.2 both read a scalar as the same string. text: as a valid file spells it, with its
/// quotes. The writer's isPlainYamlString() gets a value instead, and must also keep the syntax valid.
bool isOrdinaryYamlString(std::string_view text, bool isInFlow)
{
    if (text.empty() || hasOddCharacter(text))
        return false;
    if (text.front() == '"') {
        for (std::size_t at = text.find('\\'); at != std::string_view::npos; at = text.find('\\', at + 2)) {
            if (!hasAnyOf(text.substr(at + 1, 1), "\\\"nrt"))
                return false;
        }
    }
    if (hasAnyOf(text.substr(0, 1), "\"'"))
        return true;
    if (hasAnyOf(text, "\t") || hasAnyOf(text.substr(0, 1), "!&*?:[{") || (isInFlow && hasAnyOf(text, ":?")))
        return false;
    // Ruby reads 1,000 as a number, and a time may continue on the next line.
    const bool mayBeNumberOrTime = hasAnyOf(text.substr(0, 1), "0123456789+-.")
        && consistsOf(text, "0123456789abcdefABCDEFoxtTZ_.,:+- \r\n") && std::ranges::count(text, '.') < 2;
    return !mayBeNumberOrTime && !hasTypeInYaml(text);
}

/// Returns whether a comment begins another document of a properties file for Spring Boot.
bool isDocumentSeparator(std::string_view comment)
{
    return comment.substr(1, 3) == "---" && consistsOf(comment.substr(4), " \t\f");
}

class DetailSearch
{
public:
    DetailSearch(ConfigFormat format, std::string_view text)
        : m_format(format)
        , m_text(text)
    {
    }

    std::vector<SourceDetail> run(const SourceEntry &outline) &&
    {
        visit(outline, {}, false);
        // In TOML, the parts of a table need not follow one another.
        std::ranges::stable_sort(m_parts, {}, &Part::begin);
        for (const Part &part : m_parts) {
            scanGap(part.begin, part.place);
            if (part.meaning || m_hasDocuments)
                note(part.place, part.meaning.value_or(""), part.begin, part.end);
            m_position = std::max(m_position, part.end);
        }
        scanGap(m_text.size(), 0);
        return std::move(m_details);
    }

private:
    using Form = SourceEntry::Form;

    struct Context {
        std::size_t place = 0; ///< A hash of the keys and indexes that lead to the entry
        bool isRepeated = false; ///< Its key, or one above it, occurs more than once.
        bool isInFlow = false;
    };

    /// Text that belongs to an entry.
    struct Part {
        std::size_t begin = 0;
        std::size_t end = 0;
        std::size_t place = 0;
        std::optional<std::string> meaning{}; ///< Nothing if the values tell all about it.
    };

    [[nodiscard]] std::string_view between(std::size_t begin, std::size_t end) const
    {
        return m_text.substr(begin, end - begin);
    }
    [[nodiscard]] std::size_t beginOfLine(std::size_t at) const
    {
        return m_text.substr(0, at).find_last_of("\r\n") + 1;
    }
    [[nodiscard]] std::size_t endOfLine(std::size_t at) const
    {
        return std::min(m_text.find_first_of("\r\n", at), m_text.size());
    }

    void note(std::size_t place, std::string_view meaning, std::size_t begin, std::size_t end)
    {
        m_details.push_back({std::to_string(place).append(" ").append(meaning), begin, end});
    }

    void addPart(std::size_t begin, std::size_t end, const Context &context, bool isOrdinary)
    {
        if (begin >= end)
            return;
        Part &part = m_parts.emplace_back(Part{begin, end, context.place});
        if (!isOrdinary || context.isRepeated)
            part.meaning = between(begin, end);
    }

    void visit(const SourceEntry &entry, const Context &context, bool hasKey)
    {
        if (m_format != ConfigFormat::Env && m_format != ConfigFormat::Ini)
            addKeyAndValue(entry, context, hasKey);
        else if (hasKey)
            addLine(entry, context);
        const bool isObject = !entry.isList && entry.form != Form::Documents;
        std::map<std::string_view, int> counts;
        for (const SourceEntry &child : entry.children)
            counts[child.key] += isObject ? 1 : 0;
        for (std::size_t i = 0; i < entry.children.size(); ++i) {
            const SourceEntry &child = entry.children[i];
            const bool isRepeated = counts[child.key] > 1;
            // The values tell only the first place of a repeated key. So its predecessor is a part of its place.
            const std::string step = std::to_string(context.place) + ' ' + (isObject ? child.key : std::to_string(i))
                + '\n' + (isRepeated && i > 0 ? entry.children[i - 1].key : "");
            visit(child,
                  {std::hash<std::string>()(step), context.isRepeated || isRepeated,
                   context.isInFlow || entry.form == Form::Flow},
                  isObject);
        }
    }

    void addKeyAndValue(const SourceEntry &entry, const Context &context, bool hasKey)
    {
        const std::string_view value = entry.valueIn(m_text);
        const bool isScalar = entry.form == Form::Scalar || entry.form == Form::NoValue;
        if (m_format == ConfigFormat::Properties) {
            // Java reads other characters as Latin-1 or as UTF-8, depending on how the file is opened.
            const auto isAscii = [](unsigned char byte) { return byte < 0x80; };
            if (isScalar)
                addPart(entry.begin, entry.end, context, std::ranges::all_of(between(entry.begin, entry.end), isAscii));
            return;
        }
        const bool isYaml = m_format == ConfigFormat::Yaml;
        addPart(entry.begin, entry.keyEnd, context,
                !isYaml || !hasKey || isOrdinaryYamlString(between(entry.begin, entry.keyEnd), context.isInFlow));
        addPart(entry.tagBegin, entry.valueBegin, context, false);
        if (!isScalar && entry.form != Form::Alias)
            return;
        // Among the values, a number with too many digits equals the string of these digits.
        const bool isLongNumber
            = hasAnyOf(value.substr(0, 1), "-0123456789") && decimalOrString(value).type == ConfigValue::Type::String;
        const bool isOrdinary = (m_format == ConfigFormat::Json && !isLongNumber) || value == "true" || value == "false"
            || value == "null" || isOrdinaryNumber(value)
            || (isYaml ? value == "~" || isOrdinaryYamlString(value, context.isInFlow)
                       : hasAnyOf(value.substr(0, 1), "\"'"));
        addPart(entry.valueBegin, entry.end, context, isOrdinary && isScalar);
    }

    /// Adds a key or a section of env or INI. Readers disagree about most of what its line can have besides the value.
    void addLine(const SourceEntry &entry, const Context &context)
    {
        const bool isIni = m_format == ConfigFormat::Ini;
        const bool isSection = entry.form == Form::Block;
        const std::size_t begin = beginOfLine(entry.begin);
        const std::size_t end = endOfLine(isSection ? entry.keyEnd : entry.end);
        const std::size_t previousEnd = m_parts.empty() ? 0 : m_parts.back().end;
        // For Python, an indented line continues a value. For shells and systemd, the line after a backslash does.
        const bool isIndented = isIni && entry.begin - begin > m_indentation;
        if (!isIndented)
            m_indentation = isSection ? std::string_view::npos : entry.begin - begin;
        if (isIndented || m_text.substr(0, previousEnd).ends_with('\\'))
            return addPart(previousEnd, end, context, false);
        const std::string_view line = isIni ? trimBlanks(between(begin, end)) : between(begin, end);
        if (entry.form != Form::Scalar)
            return addPart(begin, end, context, line == (isSection ? '[' + entry.key + ']' : entry.key));

        const std::string_view value = entry.valueIn(m_text);
        const bool isQuoted = value.size() >= 2 && hasAnyOf(value.substr(0, 1), "\"'") && value.back() == value.front();
        const std::string_view content = isQuoted ? value.substr(1, value.size() - 2) : value;
        const bool isVerbatim = !hasAnyOf(content, "\r\n") && !(isQuoted && hasAnyOf(content, "\\\"'"))
            && !hasAnyOf(value.substr(0, 1), isQuoted ? "" : ";#\"'") && !hasAnyOf(entry.key, ":");
        addPart(begin, end, context, isVerbatim);
        if (m_parts.back().meaning)
            return;
        const std::string_view start = between(isIni ? entry.keyEnd : begin, entry.valueBegin);
        const std::string_view rest = between(entry.end, end);
        const bool isOrdinary
            = isIni ? trimBlanks(start) == "=" && trimBlanks(rest).empty() : start == entry.key + '=' && rest.empty();
        if (!isOrdinary || isQuoted) // The value is left out, because its changes are shown by key.
            m_parts.back().meaning
                = std::string(start).append(value.substr(0, isQuoted ? 1 : 0)).append("\n").append(rest);
    }

    /// Returns the characters between entries whose meaning the values tell.
    [[nodiscard]] std::string_view punctuation() const
    {
        return m_format == ConfigFormat::Json ? " \t\r\n:,[]{}"
            : m_format == ConfigFormat::Yaml  ? " \r\n:,[]{}"
            : m_format == ConfigFormat::Toml  ? " \t\r\n=.,[]{}"
                                              : " \t\r\n";
    }

    /// Notes the details from the current position up to the next part. place: that of this part.
    void scanGap(std::size_t end, std::size_t place)
    {
        std::size_t comma = std::string_view::npos;
        while (m_position < end) {
            const std::size_t begin = m_position;
            const std::string_view next = m_text.substr(begin, 1);
            if (consistsOf(next, punctuation())) {
                ++m_position;
                if (m_format == ConfigFormat::Json && hasAnyOf(next, "]}") && comma != std::string_view::npos)
                    note(place, ",", comma, comma + 1);
                comma = next == "," ? begin : hasAnyOf(next, "]}") ? std::string_view::npos : comma;
                continue;
            }
            const std::string_view gap = between(begin, end);
            const std::string_view text
                = gap.substr(0, gap.starts_with("/*") ? gap.find("*/", 2) + 2 : gap.find_first_of("\r\n"));
            m_position += text.size();
            scanComment(text, begin, place);
        }
    }

    /// text: a comment, or unknown text up to the end of its line.
    void scanComment(std::string_view text, std::size_t begin, std::size_t place)
    {
        if (m_format == ConfigFormat::Json) {
            // A strict reader refuses any comment. So only the first one makes a difference, wherever it is.
            if (!std::exchange(m_hasComment, true))
                m_details.insert(m_details.begin(), {"comment", begin, m_position});
            return;
        }
        const bool isProperties = m_format == ConfigFormat::Properties;
        const bool isComment = hasAnyOf(text.substr(0, 1),
                                        isProperties                        ? "#!"
                                            : m_format == ConfigFormat::Ini ? "#;"
                                                                            : "#");
        if (isProperties && isComment && isDocumentSeparator(text)) {
            // It is an ordinary comment if it is indented, or next to another comment.
            const std::size_t line = beginOfLine(begin);
            const std::size_t previous
                = beginOfLine(line - std::min<std::size_t>(line, m_text.substr(0, line).ends_with("\r\n") ? 2 : 1));
            const std::size_t next = m_position + (m_text.substr(m_position).starts_with("\r\n") ? 2 : 1);
            std::string meaning(between(line, m_position));
            for (const std::size_t neighbour : {previous, std::min(next, m_text.size())}) {
                const std::string_view mark = trimBlanks(between(neighbour, endOfLine(neighbour))).substr(0, 1);
                meaning.append("\n").append(hasAnyOf(mark, "#!") ? mark : "");
            }
            m_hasDocuments = true;
            return note(place, meaning, begin, m_position);
        }
        const bool isDirective = (begin == 0 && (text.starts_with("#!") || text.starts_with("#cloud-config")))
            || text.starts_with("#include");
        const bool mayContinue = m_format == ConfigFormat::Ini && text.ends_with('\\');
        const bool isAttached
            = m_format == ConfigFormat::Yaml && begin > 0 && !hasAnyOf(m_text.substr(begin - 1, 1), " \r\n");
        if (!isComment || isDirective || mayContinue || isAttached || hasOddCharacter(text))
            note(place, text, begin, m_position);
    }

    ConfigFormat m_format;
    std::string_view m_text;
    std::vector<Part> m_parts;
    std::vector<SourceDetail> m_details;
    std::size_t m_position = 0; ///< The text before it has been searched.
    std::size_t m_indentation = std::string_view::npos; ///< Of the last key of INI, as Python counts keys
    bool m_hasComment = false;
    bool m_hasDocuments = false; ///< A properties file has had a separator. So it matters in which document a key is.
};

} // namespace

std::vector<SourceDetail> findSourceDetails(ConfigFormat format, std::string_view text, const SourceEntry &outline)
{
    return DetailSearch(format, text).run(outline);
}

} // namespace nesoi
