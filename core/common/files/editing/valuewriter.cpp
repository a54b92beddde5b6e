// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/valuewriter.h"

#include "common/files/formats/parsers.h"
#include "common/files/formats/readers.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

constexpr std::string_view wordCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";

bool isAsciiByte(char c)
{
    return static_cast<unsigned char>(c) < 0x80;
}

/// Returns whether readers of both YAML 1.1 and 1.2 take this text without quotes for a string. In doubt, they do not.
bool isPlainYamlString(std::string_view text, bool isInFlow)
{
    if (text.empty() || hasAnyOf(text.substr(0, 1), "-?:,[]{}#&*!|>'\"%@` ~+=<") || text.ends_with(' ')
        || text.ends_with(':') || text.contains(": ") || text.contains(" #") || (isInFlow && hasAnyOf(text, ",[]{}:?"))
        || hasTypeInYaml(text))
        return false;
    // What only resembles a number gets quotes, too. Without them, files would differ from those of earlier releases.
    if (text.front() == '.')
        return text.starts_with("./") || text.starts_with("../");
    if (!hasAnyOf(text.substr(0, 1), "0123456789"))
        return true;
    const bool isVersion = consistsOf(text, "0123456789.:") && std::ranges::count(text, '.') > 1;
    const bool hasBase = text.front() == '0' && hasAnyOf(text.substr(1, 1), "xXoObB");
    return isVersion || !(hasBase || consistsOf(text, "0123456789_.:+-eE \ttTZ"));
}

/// Returns a number as YAML 1.1 needs it: with an exponent, it has a point, and the exponent has a sign.
std::string yamlNumber(std::string number)
{
    const size_t exponent = number.find_first_of("eE");
    if (exponent != std::string::npos && !hasAnyOf(number.substr(exponent), "+-"))
        number.insert(exponent + 1, "+");
    if (exponent != std::string::npos && !hasAnyOf(number, "."))
        number.insert(exponent, ".0");
    return number;
}

std::string withReplaced(std::string_view text, char character, std::string_view replacement)
{
    std::string result;
    for (const char &c : text)
        result += c == character ? replacement : std::string_view(&c, 1);
    return result;
}

/// Returns the tag in the spelling of a value of YAML, with a blank after it.
std::string tagOfSpelling(const ConfigValue &value)
{
    return value.spelling.starts_with('!') ? value.spelling.substr(0, value.spelling.find(' ')) + ' ' : "";
}

} // namespace

ValueWriter::ValueWriter(const ConfigFile &file, std::string unit, const WriterOptions &options)
    : m_format(file.format)
    , m_lastCharacter(file.encoding == Encoding::Latin1 ? 0xFF : 0x10FFFF)
    , m_unit(std::move(unit))
    , m_options(options)
{
    // Java reads properties as Latin-1 or as UTF-8. ASCII is the same in both.
    if (m_format == ConfigFormat::Properties && std::ranges::all_of(file.text, isAsciiByte))
        m_lastCharacter = 0x7E;
}

bool ValueWriter::needsEscape(char32_t c) const
{
    return c < ' ' || (c >= 0x7F && c <= 0x9F) || c == 0x2028 || c == 0x2029 || c == 0xFEFF || c == 0xFFFE
        || c == 0xFFFF || c > m_lastCharacter;
}

bool ValueWriter::needsEscapes(std::string_view text, std::u32string_view allowed) const
{
    return std::ranges::any_of(
        toUtf32(text), [&](char32_t c) { return needsEscape(c) && allowed.find(c) == std::u32string_view::npos; });
}

/// Returns a text with the escapes of JSON, YAML, TOML or properties. marks: get a backslash.
std::string ValueWriter::escaped(std::string_view text, std::u32string_view marks) const
{
    std::string out;
    const auto appendCode = [&out](unsigned code) {
        std::array<char, 11> digits{};
        std::snprintf(digits.data(), digits.size(), code > 0xFFFF ? "\\U%08X" : "\\u%04X", code);
        out += digits.data();
    };
    for (const char32_t c : toUtf32(text)) {
        if (c == '\n' || c == '\r' || c == '\t') {
            out += c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\t";
        } else if (!needsEscape(c)) {
            out += c == '\\' || marks.find(c) != std::u32string_view::npos ? "\\" : "";
            appendUtf8(out, c);
        } else if (c <= 0xFFFF || m_format == ConfigFormat::Yaml || m_format == ConfigFormat::Toml) {
            appendCode(c);
        } else {
            appendCode(0xD800 + ((c - 0x10000) >> 10U));
            appendCode(0xDC00 + (c & 0x3FFU));
        }
    }
    return out;
}

/// Returns whether a file with only this statement has this value.
bool ValueWriter::readsAs(const std::string &statement, const ConfigValue &value) const
{
    const auto values = parseConfig(m_format, statement);
    return values && values->children.size() == 1 && haveSameValues(values->children.front(), value);
}

bool ValueWriter::canUseSpelling(const ConfigValue &value, bool isInFlow) const
{
    const std::string_view spelling = value.spelling;
    if (spelling.empty() || isCollection(value) || needsEscapes(spelling, U"\t\r\n"))
        return false;
    if (m_format != ConfigFormat::Yaml)
        return m_format != ConfigFormat::Ini || !hasAnyOf(spelling, "\r\n");
    // Further lines would have the indentation of their old place.
    const std::string_view scalar = spelling.substr(std::min(tagOfSpelling(value).size(), spelling.size()));
    return !hasAnyOf(scalar, "\r\n") && !hasAnyOf(scalar.substr(0, 1), "|>")
        && (!isInFlow || hasAnyOf(scalar.substr(0, 1), "\"'") || (!scalar.empty() && !hasAnyOf(scalar, ",[]{}")));
}

/// expands: the old value used `${NAME}`, so these stay in a form that shells and dotenv expand.
std::string ValueWriter::envString(std::string_view text, char quote, bool expands) const
{
    bool isPlain = quote == '\0' && !needsEscapes(text) && !hasUnicodeSpaceAtEdge(text);
    bool hasVariable = false;
    bool needsShellEscapes = false; // In double quotes
    std::string inQuotes = "\"";
    for (size_t i = 0; i < text.size(); ++i) {
        const bool isVariable = expands && text.substr(i, 2) == "${";
        const size_t end = isVariable ? text.find_first_not_of(wordCharacters, i + 2) : std::string_view::npos;
        const std::string_view c = text.substr(i, 1);
        if (end != std::string_view::npos && text[end] == '}') {
            inQuotes += text.substr(i, end + 1 - i);
            hasVariable = true;
            i = end;
        } else {
            isPlain = isPlain && (!isAsciiByte(text[i]) || hasAnyOf(c, wordCharacters) || hasAnyOf(c, "./:@,+=%"));
            const std::string_view next = text.substr(i + 1, 1);
            needsShellEscapes = needsShellEscapes || hasAnyOf(c, "\"`\r") || (c == "$" && !isLiteralAfterDollar(next))
                || (c == "\\" && consistsOf(next, "$\\\n"));
            inQuotes.append(hasAnyOf(c, "\"\\$`\r") ? "\\" : "").append(c == "\r" ? "r" : c);
        }
    }
    if (isPlain)
        return std::string(text);
    // Shells read each of these spellings correctly.
    std::vector<std::string> spellings{inQuotes + '"'};
    if (!hasVariable && !hasAnyOf(text, "'\r"))
        spellings.insert(quote == '"' ? spellings.end() : spellings.begin(), '\'' + std::string(text) + '\'');
    if (!needsShellEscapes)
        spellings.push_back('"' + std::string(text) + '"');
    const auto common = std::ranges::find_if(
        spellings, [&](const std::string &spelling) { return findMisreaders(m_format, text, spelling).empty(); });
    return common == spellings.end() ? spellings.front() : *common;
}

/// Many readers of INI keep quotes, so a value gets them only if it had them or needs them.
std::string ValueWriter::iniString(const ConfigValue &value, char quote) const
{
    const std::string lines = withReplaced(value.text, '\n', '\n' + m_unit);
    const auto quoted = [&value](char mark) { return mark + value.text + mark; };
    for (const std::string &written :
         {quote != '\0' ? quoted(quote) : lines, lines, '\n' + m_unit + lines, quoted('"')}) {
        if (readsAs("k = " + written, value))
            return written;
    }
    return quoted('\'');
}

std::string ValueWriter::string(const ConfigValue &value, bool isInFlow, std::string_view replaced) const
{
    const std::string &text = value.text;
    const char quote = hasAnyOf(replaced.substr(0, 1), "\"'") ? replaced.front() : '\0';
    if (m_format == ConfigFormat::Env)
        return envString(text, quote, quote != '\'' && replaced.contains("${") && !replaced.contains("\\${"));
    if (m_format == ConfigFormat::Ini)
        return iniString(value, quote);
    if (m_format == ConfigFormat::Properties)
        return (hasAnyOf(text.substr(0, 1), " =:") ? "\\" : "") + escaped(text, {});
    if (m_format == ConfigFormat::Yaml && quote != '"' && !needsEscapes(text)) {
        if (quote == '\'')
            return '\'' + withReplaced(text, '\'', "''") + '\'';
        if (isPlainYamlString(text, isInFlow))
            return text;
    }
    if (m_format == ConfigFormat::Toml && quote == '\'' && !needsEscapes(text) && !hasAnyOf(text, "'"))
        return '\'' + text + '\'';
    // A date of TOML is a string among the values, and stays a date.
    const bool mayBeDate = m_format == ConfigFormat::Toml && quote == '\0'
        && hasAnyOf(replaced.substr(0, 1), "0123456789")
        && (replaced.substr(std::min<size_t>(4, replaced.size())).starts_with('-') || hasAnyOf(replaced, ":"));
    return mayBeDate && readsAs("k = " + text, value) ? text : '"' + escaped(text, U"\"") + '"';
}

std::string ValueWriter::key(std::string_view name, bool isInFlow) const
{
    if (m_format == ConfigFormat::Properties)
        return escaped(name, U" =:#!");
    const bool staysPlain
        = m_options.plainKeys.contains(name) && !needsEscapes(name) && !(isInFlow && hasAnyOf(name, ",[]{}"));
    if (staysPlain || m_format == ConfigFormat::Env || m_format == ConfigFormat::Ini
        || (m_format == ConfigFormat::Toml && !name.empty() && consistsOf(name, wordCharacters)))
        return std::string(name);
    return string(ConfigValue::string(std::string(name)), isInFlow, {});
}

std::string_view ValueWriter::separator() const
{
    if (m_format == ConfigFormat::Json || m_format == ConfigFormat::Yaml)
        return ": ";
    return m_format == ConfigFormat::Toml || m_format == ConfigFormat::Ini ? " = " : "=";
}

std::string ValueWriter::value(const ConfigValue &value, bool isInFlow, std::string_view replaced,
                               const std::optional<std::string> &indentation) const
{
    using Type = ConfigValue::Type;
    if (canUseSpelling(value, isInFlow))
        return value.spelling;
    const bool isYaml = m_format == ConfigFormat::Yaml;
    std::string out = isYaml ? tagOfSpelling(value) : "";
    if (value.type == Type::String)
        return out + string(value, isInFlow, replaced);
    if (!isCollection(value))
        return out
            + (value.type == Type::Null                   ? "null"
                   : isYaml && value.type == Type::Number ? yamlNumber(value.text)
                                                          : value.text);
    const bool isObject = value.type == Type::Object;
    const bool hasLines = indentation && m_format == ConfigFormat::Json;
    const auto inner = hasLines ? std::optional(*indentation + m_unit) : std::nullopt;
    const std::string_view padding = isObject && m_format == ConfigFormat::Toml ? " " : "";
    out += isObject ? '{' : '[';
    for (const ConfigValue &child : value.children) {
        const bool isFirst = &child == value.children.data();
        out.append(isFirst ? "" : ",").append(hasLines ? '\n' + *inner : std::string(isFirst ? padding : " "));
        if (isObject)
            out.append(key(child.key, true)).append(separator());
        out += this->value(child, true, {}, inner);
    }
    if (!value.children.empty())
        out += hasLines ? '\n' + *indentation : std::string(padding);
    return out + (isObject ? '}' : ']');
}

std::string ValueWriter::statement(const ConfigValue &member, std::string_view separator) const
{
    if (member.type == ConfigValue::Type::Null)
        return key(member.key);
    return key(member.key).append(separator).append(value(member, false));
}

bool ValueWriter::canWrite(const ConfigValue &member) const
{
    if (m_format != ConfigFormat::Env && m_format != ConfigFormat::Ini)
        return true;
    const bool isSection = member.type == ConfigValue::Type::Object;
    const auto values = parseConfig(m_format, isSection ? '[' + member.key + ']' : statement(member, separator()));
    if (!values || values->children.size() != 1 || values->children.front().key != member.key)
        return false;
    return isSection ? std::ranges::all_of(member.children, [this](const auto &child) { return canWrite(child); })
                     : haveSameValues(values->children.front(), member);
}

ValueWriter::Block ValueWriter::block(const ConfigValue &value, size_t column, bool isCompact,
                                      std::string_view replaced) const
{
    const std::string tag = tagOfSpelling(value);
    const size_t inner = column + m_unit.size();
    if (isCollection(value) && !value.children.empty()) {
        if (isCompact && tag.empty())
            return {blockEntries(value, column + 2)};
        return {value.spelling, std::string(inner, ' ') + blockEntries(value, inner)};
    }
    const std::string_view text = value.text;
    const std::string_view body = text.substr(0, text.size() - (text.ends_with('\n') ? 1 : 0));
    const std::string_view model = value.spelling.empty()
        ? replaced
        : std::string_view(value.spelling).substr(std::min(tag.size(), value.spelling.size()));
    if (!m_options.allowsBlockScalars || value.type != ConfigValue::Type::String || !hasAnyOf(model.substr(0, 1), "|>")
        || body.empty() || hasAnyOf(body.substr(0, 1), " \t\n") || body.ends_with('\n') || needsEscapes(body, U"\t\n"))
        return {this->value(value, false, replaced)};
    std::string lines;
    for (size_t i = 0; i < body.size(); ++i)
        lines.append((i == 0 || body[i - 1] == '\n') && body[i] != '\n' ? inner : 0, ' ').push_back(body[i]);
    return {tag + (body == text ? "|-" : "|"), lines};
}

std::string ValueWriter::blockEntry(const ConfigValue &value, bool isElement, size_t column) const
{
    const Block written = block(value, column, isElement);
    return (isElement ? "-" : key(value.key) + ':') + (written.head.empty() ? "" : " ") + written.head
        + (written.lines.empty() ? "" : "\n") + written.lines;
}

std::string ValueWriter::blockEntries(const ConfigValue &collection, size_t column) const
{
    std::string out;
    for (const ConfigValue &child : collection.children) {
        if (!out.empty())
            out.append("\n").append(column, ' ');
        out += blockEntry(child, collection.type == ConfigValue::Type::Array, column);
    }
    return out;
}

} // namespace nesoi
