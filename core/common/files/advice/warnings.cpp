// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/advice/warnings.h"

#include "common/files/differences/difference.h"
#include "common/files/formats/parsers.h"
#include "common/files/masking/secrets.h"
#include "common/text/encoding.h"
#include "common/text/linenumbers.h"
#include "common/values/dottedkeys.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::string_view noBreakSpace = "\u00A0";

// ---- plain scalars in YAML 1.1, as PyYAML resolves them

std::optional<ConfigValue> oldYamlBoolean(std::string_view text)
{
    constexpr std::array<std::string_view, 12> words{"yes", "Yes", "YES", "on",  "On",  "ON",
                                                     "no",  "No",  "NO",  "off", "Off", "OFF"};
    if (text.size() < 2 || text.size() > 3 || !consistsOf(text.substr(0, 1), "ynoYNO"))
        return std::nullopt;
    const auto *word = std::ranges::find(words, text);
    if (word == words.end())
        return std::nullopt;
    return ConfigValue{ConfigValue::Type::Boolean, word < words.begin() + 6 ? "true" : "false"};
}

/// Parses digits with underscores among them. Returns nothing if they are none, or too many.
std::optional<std::uint64_t> parseOldYamlDigits(std::string_view text, int base)
{
    std::string digits(text);
    std::erase(digits, '_');
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
    return error == std::errc() && end == digits.data() + digits.size() ? std::optional(number) : std::nullopt;
}

/// Parses a number with base 60, such as 22:22.
std::optional<std::uint64_t> parseOldYamlTime(std::string_view text)
{
    std::size_t colon = text.find(':');
    auto number = parseOldYamlDigits(text.substr(0, colon), 10);
    while (number && colon != std::string_view::npos) {
        text.remove_prefix(colon + 1);
        colon = text.find(':');
        const std::string_view part = text.substr(0, colon);
        const auto digit
            = part.size() <= 2 && consistsOf(part, "0123456789") ? parseOldYamlDigits(part, 10) : std::nullopt;
        number
            = digit && *digit < 60 && *number < UINT64_MAX / 61 ? std::optional(*number * 60 + *digit) : std::nullopt;
    }
    return number;
}

/// Returns the decimal text of a number without a sign, or nothing if YAML 1.1 reads a string. text: not empty.
std::optional<std::string> oldYamlNumber(std::string_view text)
{
    const auto asText = [](std::optional<std::uint64_t> number, std::string_view fraction = {}) {
        return number ? std::optional(std::to_string(*number).append(fraction)) : std::nullopt;
    };
    const std::size_t point = text.find('.');
    if (text.starts_with("0x") || text.starts_with("0b"))
        return asText(parseOldYamlDigits(text.substr(2), text[1] == 'x' ? 16 : 2));
    if (point == std::string_view::npos)
        return asText(text[0] == '0' ? parseOldYamlDigits(text, 8) : parseOldYamlTime(text));
    const std::size_t letter = std::min(text.find_first_of("eE", point), text.size());
    const std::string_view exponent = text.substr(letter);
    std::string fraction(text.substr(point, letter - point));
    const bool hasExponent = exponent.size() > 2 && consistsOf(exponent.substr(1, 1), "+-")
        && consistsOf(exponent.substr(2), "0123456789") && !text.contains(':');
    if (!consistsOf(fraction.substr(1), "0123456789_") || (!exponent.empty() && !hasExponent))
        return std::nullopt;
    std::erase(fraction, '_');
    return asText(point == 0 ? 0 : parseOldYamlTime(text.substr(0, point)), fraction.append(exponent));
}

/// Returns what YAML 1.1 reads if that is not this value of a plain scalar.
std::optional<ConfigValue> otherYamlReading(const ConfigValue &value)
{
    constexpr std::size_t maxNumberBytes = 40;
    const std::string_view text = value.spelling;
    if (auto boolean = oldYamlBoolean(text))
        return boolean;
    const std::string_view number = text.substr(text.starts_with('+') || text.starts_with('-') ? 1 : 0);
    const bool beginsWithPoint = text.starts_with('.');
    const std::size_t firstDigit = number.substr(0, 2).find_first_of("0123456789");
    if (firstDigit > (number.starts_with('.') ? 1U : 0U) || text.size() > maxNumberBytes)
        return std::nullopt;
    const auto digits = firstDigit == 0 || beginsWithPoint ? oldYamlNumber(number) : std::nullopt;
    ConfigValue other
        = digits ? decimalOrString((text[0] == '-' ? "-" : "") + *digits) : ConfigValue::string(value.spelling);
    const bool isTooLong
        = digits ? other.type != ConfigValue::Type::Number : number[0] != '0' && consistsOf(number, "0123456789.");
    return (isTooLong && firstDigit == 0) || haveSameValues(value, other) ? std::nullopt
                                                                          : std::optional(std::move(other));
}

/// Returns whether a null is written as only a tag that no usual reader knows.
bool isUnknownTagAlone(const ConfigValue &value)
{
    // Docker Compose and CloudFormation use the last two without a value.
    constexpr std::array<std::string_view, 6> known{"!!null", "!!map", "!!seq", "!!set", "!reset", "!GetAZs"};
    const std::string_view tag = value.type == ConfigValue::Type::Null ? trimBlanks(value.spelling) : "";
    return tag.starts_with('!') && tag.find_first_of(" \t\r\n") == std::string_view::npos
        && std::ranges::count(known, tag) == 0;
}

/// Returns the value at a path of Spring, whose parts may be nested keys or have dots. Returns null if there is none.
const ConfigValue *findSpringSetting(const ConfigValue &object, std::string_view path)
{
    for (const ConfigValue &member : object.children) {
        if (member.key == path)
            return &member;
        const bool isParent = path.starts_with(member.key) && path[member.key.size()] == '.';
        if (const ConfigValue *found
            = isParent ? findSpringSetting(member, path.substr(member.key.size() + 1)) : nullptr)
            return found;
    }
    return nullptr;
}

bool isSpringProfile(const ConfigValue &document)
{
    const ConfigValue *profiles = findSpringSetting(document, "spring.profiles"); // Before Spring Boot 2.4
    return findSpringSetting(document, "spring.config.activate.on-profile")
        || findSpringSetting(document, "spring.config.activate.on-cloud-platform")
        || (profiles && profiles->type != ConfigValue::Type::Object);
}

bool hasNoBreakSpaceAtEdge(std::string_view text)
{
    return text.starts_with(noBreakSpace) || text.ends_with(noBreakSpace);
}

class WarningSearch
{
public:
    WarningSearch(const ConfigFile &file, const ParsedSource &source, std::span<const ConfigValue> schemas)
        : m_file(file)
        , m_text(file.text)
        , m_source(source)
        , m_schemas(schemas)
    {
    }

    std::vector<FileWarning> run() &&
    {
        if (m_file.format == ConfigFormat::Yaml) {
            checkDocuments();
            checkYamlValues(m_source.values);
            checkYamlKeys(m_source.outline);
        } else if (hasOnlyStringValues(m_file.format)) {
            if (encodingName(m_file.encoding).ends_with("-bom"))
                add(Kind::ByteOrderMark, 1);
            checkSection(m_source.outline);
        }
        const bool hasDocuments = m_source.outline.form == Form::Documents;
        for (const ConfigValue &schema : m_schemas)
            m_dottedKeys.merge(findDottedKeys(m_source.values, hasDocuments, schema));
        if (!m_dottedKeys.empty())
            addDottedKeys(m_source.values);
        std::ranges::stable_sort(m_warnings, {}, &FileWarning::line);
        std::map<Kind, FileWarning *> lastOfKinds;
        for (FileWarning &warning : m_warnings)
            lastOfKinds[warning.kind] = &warning;
        for (const auto &[kind, warning] : lastOfKinds)
            warning->more = std::max(m_counts[kind], FileWarning::maxPerKind) - FileWarning::maxPerKind;
        return std::move(m_warnings);
    }

private:
    using Kind = FileWarning::Kind;
    using Form = SourceEntry::Form;
    using Type = ConfigValue::Type;

    /// The way from a collection to one of its values.
    struct Step {
        const std::string *key = nullptr; ///< Null for an element.
        std::size_t index = 0;
    };

    /// Calls a function for each child, while m_path leads to that child.
    template <typename Node, typename Function>
    void forEachChild(const Node &parent, bool isList, Function function)
    {
        for (std::size_t i = 0; i < parent.children.size(); ++i) {
            m_path.push_back({isList ? nullptr : &parent.children[i].key, i});
            function(parent.children[i]);
            m_path.pop_back();
        }
    }

    void checkDocuments()
    {
        if (m_source.outline.form != Form::Documents)
            return;
        const std::vector<ConfigValue> &documents = m_source.values.children;
        if (const auto profile = std::ranges::find_if(documents, isSpringProfile); profile != documents.end()) {
            add(Kind::Profiles, profile->line);
        } else if (std::ranges::count(documents, Type::Null, &ConfigValue::type) == std::ssize(documents) - 1) {
            const auto empty = std::ranges::find(documents, Type::Null, &ConfigValue::type);
            const std::size_t place = m_source.outline.children[std::size_t(empty - documents.begin())].end;
            add(Kind::EmptyDocument, lineAt(std::min(m_text.rfind("---", place), place)));
        }
    }

    void checkYamlValues(const ConfigValue &value)
    {
        forEachChild(value, value.type == Type::Array, [this](const ConfigValue &child) { checkYamlValues(child); });
        const std::string &text = value.spelling;
        if (text.empty() || std::string_view("\"'|>").contains(text[0]))
            return;
        if ((value.type == Type::Boolean || (value.type == Type::Number && !hasAnyOf("eE", text)))
            && text == value.text)
            return; // All versions of YAML read these like JSON.
        const auto other = otherYamlReading(value);
        const bool hasFalseSpace
            = text.starts_with(noBreakSpace) || text.starts_with("-\u00A0") || text.contains(":\u00A0");
        // Aliases repeat the values of their anchors.
        if (!(other || hasFalseSpace || isUnknownTagAlone(value)) || !m_yamlScalars.emplace(value.line, text).second)
            return;
        if (other)
            add(Kind::YamlVersions, value.line, 0, printCompact(value), printCompact(*other));
        else
            add(hasFalseSpace ? Kind::NoBreakSpace : Kind::TagWithoutValue, value.line);
    }

    void checkYamlKeys(const SourceEntry &parent)
    {
        forEachChild(parent, parent.isList || parent.form == Form::Documents, [this](const SourceEntry &entry) {
            const std::string &key = entry.key;
            const bool isPlain = m_text.substr(entry.begin).starts_with(key);
            // The readers of workflows take `on` for a string.
            if (const auto other = isPlain && key != "on" ? oldYamlBoolean(key) : std::nullopt)
                add(Kind::YamlVersions, lineAt(entry.begin), 0, '"' + key + '"', other->text);
            if (isPlain && hasNoBreakSpaceAtEdge(key))
                add(Kind::NoBreakSpace, lineAt(entry.begin));
            checkYamlKeys(entry);
        });
    }

    /// Checks a whole file of properties, env or INI, or a section.
    void checkSection(const SourceEntry &section)
    {
        std::map<std::string_view, const SourceEntry *> lastOfKeys;
        std::map<const SourceEntry *, const SourceEntry *> repeats; // The last entry of a key, and an earlier one
        std::optional<std::size_t> previousEnd;
        const bool hasNoRepeats // This saves a map of all keys of a large file.
            = &section == &m_source.outline && section.children.size() == m_source.values.children.size();
        for (const SourceEntry &entry : section.children) {
            if (previousEnd && beginsProfile(*previousEnd, entry.begin))
                lastOfKeys.clear();
            previousEnd = entry.end;
            if (hasNoRepeats)
                continue;
            const SourceEntry *earlier
                = entry.form == Form::NoValue ? nullptr : std::exchange(lastOfKeys[entry.key], &entry);
            const auto earlierRepeat = repeats.extract(earlier);
            // configparser refuses a repeated key even if its value is the same.
            if (earlier && (m_file.format == ConfigFormat::Ini || earlier->valueIn(m_text) != entry.valueIn(m_text)))
                repeats[&entry] = earlier;
            else if (earlierRepeat)
                repeats[&entry] = earlierRepeat.mapped();
        }
        forEachChild(section, false, [&](const SourceEntry &entry) {
            if (const auto repeat = repeats.find(&entry); repeat != repeats.end())
                add(repeat->second->form == Form::Block ? Kind::RepeatedSection : Kind::RepeatedKey,
                    lineAt(entry.begin), lineAt(repeat->second->begin));
            if (entry.form == Form::Block)
                checkSection(entry);
            else
                checkEntry(entry);
        });
    }

    /// Returns whether Spring begins another document between these places, and warns of the first one.
    bool beginsProfile(std::size_t begin, std::size_t end)
    {
        if (m_file.format != ConfigFormat::Properties)
            return false;
        const std::size_t separator = begin + endOfFirstPropertiesDocument(m_text.substr(begin, end - begin));
        if (separator < end && !m_counts.contains(Kind::Profiles))
            add(Kind::Profiles, lineAt(separator));
        return separator < end;
    }

    void checkEntry(const SourceEntry &entry)
    {
        if (entry.form == Form::NoValue)
            return;
        const std::string_view value = entry.valueIn(m_text);
        if (hasNoBreakSpaceAtEdge(entry.key) || hasNoBreakSpaceAtEdge(value))
            return add(Kind::NoBreakSpace, lineAt(entry.begin));
        if (m_file.format == ConfigFormat::Properties) {
            const std::string_view written = m_text.substr(entry.begin, entry.end - entry.begin);
            if (m_file.encoding != Encoding::Latin1 && !m_counts.contains(Kind::NotLatin1)
                && std::ranges::any_of(written, isUtf8Continuation))
                add(Kind::NotLatin1, lineAt(entry.begin));
            return;
        }
        const bool isQuoted
            = value.size() > 1 && consistsOf(value.substr(0, 1), "\"'") && value.back() == value.front();
        if (isQuoted)
            return;
        const bool isEnv = m_file.format == ConfigFormat::Env;
        const std::size_t lineEnd = std::min(value.find_first_of("\r\n"), value.size());
        const std::string_view firstLine = trimBlanks(value.substr(0, lineEnd));
        const bool isWindowsFolder
            = !firstLine.ends_with(" \\") && (firstLine.ends_with(":\\") || std::ranges::count(firstLine, '\\') > 1);
        if (isEnv && value.size() > 1 && value.starts_with('`') && value.ends_with('`')) {
            if (lineEnd == value.size())
                add(Kind::Backticks, lineAt(entry.begin));
        } else if (const auto comment = findCutComment(entry)) {
            add(Kind::CutComment, lineAt(*comment));
        } else if (isEnv && value.contains('#') && !consistsOf(value.substr(0, 1), "\"'")) {
            add(Kind::KeptComment, lineAt(entry.begin));
        } else if (firstLine.ends_with('\\') && !isWindowsFolder) {
            add(Kind::ContinuedLine, lineAt(entry.valueBegin));
        }
    }

    /// Returns the place of a comment that follows a value, or one of the lines of a value of INI.
    [[nodiscard]] std::optional<std::size_t> findCutComment(const SourceEntry &entry) const
    {
        const std::string_view marks = m_file.format == ConfigFormat::Env ? "#" : ";#";
        const std::size_t next = m_text.find_first_not_of(" \t", entry.end);
        if (next != std::string_view::npos && consistsOf(m_text.substr(next, 1), marks))
            return next;
        bool followsText = false;
        for (std::size_t i = entry.valueBegin; m_file.format == ConfigFormat::Ini && i < entry.end; ++i) {
            const char c = m_text[i];
            if (marks.contains(c) && i > entry.valueBegin && !followsText)
                i = std::min(m_text.find_first_of("\r\n", i), entry.end); // All readers skip a line of comment.
            else if (marks.contains(c) && followsText && consistsOf(m_text.substr(i - 1, 1), " \t"))
                return i;
            else if (c != ' ' && c != '\t')
                followsText = c != '\r' && c != '\n';
        }
        return std::nullopt;
    }

    void addDottedKeys(const ConfigValue &parent)
    {
        forEachChild(parent, parent.type == Type::Array, [this](const ConfigValue &value) {
            if (m_dottedKeys.contains(&value))
                add(Kind::DottedKey, value.line);
            addDottedKeys(value);
        });
    }

    /// Adds a warning about the value at m_path.
    void add(Kind kind, std::size_t line, std::size_t otherLine = 0, std::string reading = {},
             std::string otherReading = {})
    {
        if (++m_counts[kind] > FileWarning::maxPerKind)
            return;
        if (!m_secrets)
            m_secrets.emplace().findInConfig(m_source.values, m_schemas);
        FileWarning warning{.kind = kind, .line = std::max<std::size_t>(line, 1), .otherLine = otherLine};
        const ConfigValue *value = &m_source.values;
        for (auto step = m_path.begin(); step != m_path.end() && value && !m_secrets->contains(*value); ++step) {
            if (step->key) {
                // What follows a no-break space may be a value that was meant for the key before it.
                warning.key = keyOfMember(warning.key, step->key->substr(0, step->key->find(noBreakSpace, 1)), true);
                value = value->find(*step->key);
            } else {
                warning.key += '[' + std::to_string(step->index) + ']';
                value = step->index < value->children.size() ? &value->children[step->index] : nullptr;
            }
        }
        warning.key = abbreviate(warning.key);
        if (value && !m_secrets->contains(*value)) {
            warning.reading = std::move(reading);
            warning.otherReading = std::move(otherReading);
        }
        m_warnings.push_back(std::move(warning));
    }

    std::size_t lineAt(std::size_t offset)
    {
        if (!m_lines)
            m_lines.emplace(m_text, LineIndex::Ends::OfParsers);
        return m_lines->lineAt(offset);
    }

    const ConfigFile &m_file;
    std::string_view m_text;
    const ParsedSource &m_source;
    std::span<const ConfigValue> m_schemas;
    std::vector<Step> m_path;
    std::vector<FileWarning> m_warnings;
    std::map<Kind, std::size_t> m_counts; ///< Includes the warnings that are left out.
    std::set<std::pair<std::size_t, std::string_view>> m_yamlScalars; ///< Lines and spellings of those with a warning
    std::set<const ConfigValue *> m_dottedKeys;
    // Most files need neither of these, so they are filled for the first warning.
    std::optional<Secrets> m_secrets;
    std::optional<LineIndex> m_lines;
};

} // namespace

Result<ParsedSource, SyntaxError> parseForWarnings(const ConfigFile &file, ParseLimits limits)
{
    limits.isOutlinedKey
        = [](std::string_view key) { return (key.size() <= 3 && oldYamlBoolean(key)) || hasNoBreakSpaceAtEdge(key); };
    if (file.format != ConfigFormat::Json)
        return parseSource(file.format, file.text, limits);
    auto values = parseConfig(file.format, file.text, limits);
    if (!values)
        return values.error();
    return ParsedSource{*std::move(values), {}};
}

std::vector<FileWarning> findWarnings(const ConfigFile &file, const ParsedSource &source,
                                      std::span<const ConfigValue> schemas)
{
    return WarningSearch(file, source, schemas).run();
}

} // namespace nesoi
