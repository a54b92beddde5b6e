// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/secrets.h"

#include "config/outline.h"
#include "config/parsers.h"
#include "config/secretforms.h"
#include "config/writeonly.h"

#include <algorithm>
#include <bitset>
#include <initializer_list>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

using WordList = std::initializer_list<std::string_view>;
using SecretNames = std::set<std::string_view>;

constexpr std::size_t minDistinctBytes = 8; ///< Shorter texts are often equal by chance.
constexpr std::string_view nameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";

bool isListed(std::string_view word, WordList list)
{
    return std::ranges::find(list, word) != list.end();
}

bool hasPart(std::string_view text, std::string_view part)
{
    return text.find(part) != std::string_view::npos;
}

/// Returns one part more than the text has line feeds.
std::vector<std::string_view> splitAtLineFeeds(std::string_view text)
{
    std::vector<std::string_view> lines;
    for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        lines.push_back(text.substr(0, end));
        text.remove_prefix(end + 1);
    }
    lines.push_back(text);
    return lines;
}

/// Returns the words of a name in lower case: "db", "api" and "key" for "db2.APIKey".
std::vector<std::string> wordsOfName(std::string_view name)
{
    const auto isLower = [name](std::size_t i) { return i < name.size() && name[i] >= 'a' && name[i] <= 'z'; };
    const auto isUpper = [name](std::size_t i) { return i < name.size() && name[i] >= 'A' && name[i] <= 'Z'; };
    std::vector<std::string> words;
    for (std::size_t i = 0; i < name.size(); ++i) {
        if (!isLower(i) && !isUpper(i))
            continue;
        if (isLower(i - 1) ? isUpper(i) : !isUpper(i - 1) || (isUpper(i) && isLower(i + 1)))
            words.emplace_back();
        words.back() += isUpper(i) ? static_cast<char>(name[i] - 'A' + 'a') : name[i];
    }
    return words;
}

bool isSecretWord(std::string_view word)
{
    if (word.ends_with("keys") || word.ends_with("tokens"))
        word.remove_suffix(1);
    const auto endsWithOneOf = [word](WordList endings) {
        return std::ranges::any_of(endings, [word](std::string_view end) { return word.ends_with(end); });
    };
    return isListed(word, {"psk", "salt", "pepper", "creds", "bearer", "authorization", "masterauth"})
        || (endsWithOneOf({"key", "token", "pass", "pwd", "pw"})
            && !endsWithOneOf({"monkey", "donkey", "hockey", "hotkey", "turkey", "bypass", "compass"}));
}

/// Names such as "auth" name a secret if their value is a text. Otherwise it is a section with ordinary settings.
bool isSecretNameOfText(std::string_view name)
{
    std::vector<std::string> words = wordsOfName(name);
    if (words.size() > 1 && isListed(words.back(), {"url", "uri"}) && words[words.size() - 2] == "webhook")
        words.pop_back();
    return isSecretName(name)
        || (!words.empty() && isListed(words.back(), {"auth", "cookie", "hmac", "jwt", "pat", "webhook"}));
}

/// Returns the first word of a line with the blank after it. If the word ends within the password of a URL, it goes on
/// to the @. line: has an @.
std::string_view firstWordWithUserInfo(std::string_view line)
{
    const auto wordUpTo = [line](std::size_t from) {
        return line.substr(0, std::min(line.find_first_of(" \t", from), line.size() - 1) + 1);
    };
    const std::string_view word = wordUpTo(0);
    const std::size_t slashes = word.find("://");
    const std::size_t colon = slashes == std::string_view::npos ? slashes : word.find_first_of(":/[", slashes + 3);
    if (colon == std::string_view::npos || word[colon] != ':' || hasPart(word, "@"))
        return word;
    const std::size_t afterPort = word.find_first_not_of("0123456789", colon + 1);
    const bool isPort = afterPort > colon + 1 && hasPart("/;,\"' \t", word.substr(std::min(afterPort, word.size()), 1));
    return isPort ? word : wordUpTo(line.find('@'));
}

/// Masks the password of "scheme://user:password@host" and "user:password@host", and a token in place of both.
std::string maskUserInfo(std::string_view line)
{
    const std::size_t tail = line.size() - (line.rfind('@') + 1); // Bytes after the last @, or all
    std::string masked;
    while (line.size() > tail) {
        const std::string_view word = firstWordWithUserInfo(line);
        line.remove_prefix(word.size());
        const std::size_t at = word.rfind('@'); // People do not escape the @ and / of a password.
        const std::size_t slashes = word.substr(0, at).find("://");
        const std::size_t user = slashes == std::string_view::npos ? 0 : slashes + 3;
        const std::size_t colon = word.find(':', user);
        if (at != std::string_view::npos && (colon < at || (user > 0 && word.find('/', user) > at)))
            masked.append(word.substr(0, colon < at ? colon + 1 : user)).append(secretMask).append(word.substr(at));
        else
            masked += word;
    }
    return masked.append(line);
}

/// Returns whether a position is surely in the password of "scheme://user:password@host", which maskUserInfo() masks.
bool isInPasswordOfUrl(std::string_view line, std::size_t position)
{
    constexpr std::string_view separators = "@/?;&=,\"' \t";
    const std::size_t slash = line.find_last_of(separators, position);
    const std::size_t at = line.find_first_of(separators, position);
    return slash != std::string_view::npos && at != std::string_view::npos && line[at] == '@'
        && line.substr(0, slash + 1).ends_with("://") && line.find(':', slash) < position;
}

/// Returns the position after the first secret name of a line, or npos. A folder, a host or a password is no such name.
std::size_t endOfSecretName(std::string_view line)
{
    for (std::size_t end = 0;;) {
        const std::size_t begin = line.find_first_of(nameCharacters, end);
        if (begin == std::string_view::npos)
            return begin;
        end = std::min(line.find_first_not_of(nameCharacters, begin), line.size());
        const std::string_view name = line.substr(begin, end - begin);
        const bool isHost = line.substr(0, begin).ends_with("://") && !line.substr(end).starts_with('=');
        if (!isHost && !line.substr(end).starts_with('/') && name != "proxy_pass" && isSecretNameOfText(name)
            && !isInPasswordOfUrl(line, begin))
            return end;
    }
}

/// Returns the position after the first of these names in a line, or npos. A name may have any characters.
std::size_t endOfListedName(std::string_view line, const SecretNames &names)
{
    const auto isInWord = [line](std::size_t i) {
        return i < line.size() && line[i] != '.' && nameCharacters.find(line[i]) != std::string_view::npos;
    };
    for (std::size_t begin = 0; begin < line.size() && !names.empty(); ++begin) {
        for (std::size_t end = begin + 1; end <= line.size() && !isInWord(begin - 1); ++end) {
            const std::string_view part = line.substr(begin, end - begin);
            const auto name = names.lower_bound(part);
            if (name == names.end() || !name->starts_with(part))
                break;
            if (*name == part && !isInWord(end))
                return end;
        }
    }
    return std::string_view::npos;
}

/// Returns whether a text begins with "name=" or "name:", in which the name may have quotes.
bool beginsWithSetting(std::string_view text)
{
    text.remove_prefix(std::min(text.find_first_not_of(" \"'"), text.size()));
    const std::size_t end = text.find_first_not_of(std::string(nameCharacters).append(" "));
    const std::string_view rest = text.substr(std::min(text.find_first_not_of("\"' ", end), text.size()));
    return end > 0
        && (rest.starts_with(':')
            || (rest.starts_with('=') && rest.find_first_not_of("=\"'") != std::string_view::npos));
}

/// Returns where a secret surely ends, because another setting follows it in its line. Otherwise returns npos.
/// nameEnd, begin: the end of its name, and its own beginning.
std::size_t endOfSecret(std::string_view line, std::size_t nameEnd, std::size_t begin)
{
    constexpr std::size_t none = std::string_view::npos;
    // In a pair such as key="DB_PASSWORD" value="…", the secret is in another setting.
    if (begin <= nameEnd || hasPart(line, "value") || hasPart(line, "Value") || hasPart("[{", line.substr(begin, 1)))
        return none;
    const std::string_view separator = line.substr(nameEnd, begin - nameEnd);
    const std::size_t nameBegin = line.find_last_not_of(nameCharacters, nameEnd - 1) + 1;
    const bool isOption = line[nameBegin] == '-';
    if (const char quote = separator.back(); quote == '"' || quote == '\'') {
        const std::size_t end = line.find(quote, begin);
        if (end == none || separator.size() == 1 || line[end - 1] == '\\' || !hasPart(",;& ", line.substr(end + 1, 1)))
            return none;
        const std::string_view rest = line.substr(std::min(end + 2, line.size()));
        return beginsWithSetting(rest) || (isOption && rest.starts_with('-')) ? end : none;
    }
    const char before = nameBegin > 0 ? line[nameBegin - 1] : ' ';
    const std::string_view delimiter = isOption                ? " -"
        : separator == "=" && (before == '?' || before == '&') ? "&"
        : separator == "=" && before == ';'                    ? ";"
                                                               : "";
    const std::size_t end = delimiter.empty() ? none : line.find(delimiter, begin);
    const bool hasQuotes = line.substr(begin, end - begin).find_first_of("\"'\\") != none;
    return end != none && !hasQuotes && (isOption || beginsWithSetting(line.substr(end + 1))) ? end : none;
}

/// Returns whether a text is a full line of PEM. If a key is split into members or elements, its heading is elsewhere.
bool isLineOfPem(std::string_view text)
{
    constexpr std::string_view base64 = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+/";
    return (text.size() == 64 || text.size() == 70) && text.find_first_not_of(base64) == std::string_view::npos
        && text.find_first_not_of("0123456789abcdefABCDEF") != std::string_view::npos;
}

/// Masks the lines of a text in turn. It knows no syntax, only how most formats continue a value on further lines.
class LineMasker
{
public:
    /// names: further secret names for this line. An empty one makes all of it secret.
    std::string mask(std::string_view line, const SecretNames &names = {})
    {
        const std::size_t indentation = line.find_first_not_of(" \t\r");
        if (indentation == std::string_view::npos)
            return std::string(line);
        const std::string_view text = line.substr(indentation, line.find_last_not_of(" \t\r") + 1 - indentation);
        const bool isInBlock = !m_closing.empty();
        const bool isContinued = continuesSecret(text, indentation, names);
        m_continues = isContinued && text.ends_with('\\');
        m_mayHaveValue = false;
        const std::string masked = isInBlock ? "" : maskSettings(line, indentation, names);
        if (isContinued || isLineOfPem(text) || names.contains({}))
            return std::string(line.substr(0, indentation)).append(secretMask);
        return maskSecretForms(masked);
    }

    /// Masks the line that mask() got last as a whole. The lines that are indented further become secret, too.
    std::string maskWithContinuation(std::string_view line)
    {
        const std::size_t indentation = std::min(line.find_first_not_of(" \t"), line.size());
        m_indentation = std::min(m_indentation, indentation);
        return std::string(line.substr(0, indentation)).append(secretMask);
    }

private:
    struct FoundSecret {
        std::size_t nameEnd = std::string_view::npos;
        std::size_t begin = std::string_view::npos;
    };

    /// Masks what follows the secret names of a line, and the passwords of its URLs.
    std::string maskSettings(std::string_view line, std::size_t indentation, const SecretNames &names)
    {
        constexpr int maxSecrets = 32; // The last one hides the rest of the line. This limits the time.
        std::string masked;
        for (int count = 1;; ++count) {
            const std::size_t offset = count == 1 ? indentation : 0;
            const std::string_view text = line.substr(offset, line.find_last_not_of(" \t\r") + 1 - offset);
            const FoundSecret secret = scan(text, indentation, names);
            const std::string safe = maskUserInfo(line);
            if (secret.begin >= text.size())
                return masked + safe;
            // The name may be a part of a password in a URL, whose @ follows.
            const std::string_view start = line.substr(0, offset + secret.begin);
            const auto shown = std::ranges::mismatch(start, safe).in1;
            masked.append(start.begin(), shown).append(secretMask);
            const std::size_t end = endOfSecret(text, secret.nameEnd, secret.begin);
            if (end == std::string_view::npos || safe != line || count == maxSecrets)
                return masked;
            const std::size_t quote = hasPart("\"'", text.substr(end, 1)) ? 1 : 0;
            masked += text.substr(end, quote);
            line.remove_prefix(offset + end + quote);
        }
    }

    bool continuesSecret(std::string_view text, std::size_t indentation, const SecretNames &names)
    {
        if (!m_closing.empty()) {
            if (hasPart(text, m_closing))
                m_closing.clear();
            return true;
        }
        // In JSON and in the flow style of YAML, a value on the next line need not be indented.
        if (m_mayHaveValue && m_mayBeList && indentation == m_indentation && !text.starts_with('#')
            && !text.ends_with(':') && !hasPart(text, ": ") && !hasPart(text, "\":"))
            return true;
        if (text.starts_with('[') && text.ends_with(']')) {
            m_isInSection = isSecretName(text) || endOfListedName(text, names) != std::string_view::npos;
            if (!m_continues && indentation <= m_indentation)
                return false;
        }
        if (indentation < m_indentation || (indentation == m_indentation && !(m_mayBeList && text.starts_with("- "))))
            m_indentation = std::string_view::npos;
        const std::vector<std::string> words = wordsOfName(text.substr(0, 20));
        return m_continues || m_isInSection || m_indentation != std::string_view::npos
            || (m_mayHaveValue && !words.empty() && words[0] == "value");
    }

    /// Notes how a secret of this line may continue. Returns its place.
    FoundSecret scan(std::string_view text, std::size_t indentation, const SecretNames &names)
    {
        const std::size_t pem = text.rfind("-----BEGIN");
        if (pem != std::string_view::npos && hasPart(text.substr(pem), "PRIVATE KEY")
            && !hasPart(text.substr(pem), "-----END"))
            m_closing = "-----END";
        const std::size_t end = std::min(endOfSecretName(text), endOfListedName(text, names));
        if (end == std::string_view::npos)
            return {};
        const std::size_t value = std::min(text.find_first_not_of(" \t\"']:=>", end), text.size());
        const std::size_t opening = text.find_last_not_of("\"'", value - 1) + 1;
        if (m_closing.empty())
            m_closing = closingOf(text.substr(opening > end ? opening : value));
        if (m_indentation == std::string_view::npos) {
            m_indentation = indentation;
            m_mayBeList = text.ends_with(':');
        }
        m_continues = text.ends_with('\\') || (value == text.size() && (text.ends_with('=') || text.ends_with('>')));
        m_mayHaveValue = true;
        const std::size_t earlier = text.substr(0, end).find("value"); // As in <add value="…" name="password"/>
        return {end,
                earlier == std::string_view::npos || !hasPart("=\":", text.substr(earlier + 5, 1)) ? value
                                                                                                   : earlier + 6};
    }

    /// Returns the text that ends a value on a later line. Returns nothing if the value ends on this one.
    static std::string closingOf(std::string_view value)
    {
        for (const std::string_view quote : {R"(""")", "'''", "\"", "'", "`"}) {
            if (value.starts_with(quote))
                return std::string(hasPart(value.substr(quote.size()), quote) ? "" : quote);
        }
        if (value.starts_with("<<")) { // A here document
            value.remove_prefix(std::min(value.find_first_not_of("<-~'\" "), value.size()));
            return std::string(value.substr(0, value.find_first_not_of(nameCharacters)));
        }
        const std::string_view bracket = value.starts_with('[') ? "]" : value.starts_with('{') ? "}" : "";
        return std::string(hasPart(value, bracket) ? "" : bracket);
    }

    std::string m_closing; ///< All lines up to the one with this text are secret.
    std::size_t m_indentation = std::string_view::npos; ///< Lines that are indented further are secret.
    bool m_mayBeList = false; ///< So are items of a YAML list with the same indentation.
    bool m_continues = false; ///< The next line is secret.
    bool m_mayHaveValue = false; ///< The next line is secret if it begins with "value".
    bool m_isInSection = false; ///< The last heading was one such as [credentials].
};

/// Masks a line from the first place at which it repeats the text of a secret.
class CopyMasker
{
public:
    void add(const ConfigValue &secret)
    {
        for (const std::string_view line : splitAtLineFeeds(secret.text)) {
            const std::string_view text = trimBlanks(line.substr(0, line.find('\r')));
            if (text.size() >= minDistinctBytes && !beginsWithSecret(text)) {
                auto longer = m_texts.upper_bound(text);
                while (longer != m_texts.end() && longer->starts_with(text))
                    longer = m_texts.erase(longer);
                m_texts.insert(text);
                m_beginnings.set(beginningOf(text));
            }
        }
        for (const ConfigValue &child : secret.children)
            add(child);
    }

    [[nodiscard]] std::string mask(std::string line) const
    {
        for (std::size_t i = 0; !m_texts.empty() && i + minDistinctBytes <= line.size(); ++i) {
            if (beginsWithSecret(std::string_view(line).substr(i)))
                return line.erase(i).append(secretMask);
        }
        return line;
    }

private:
    static std::size_t beginningOf(std::string_view text)
    {
        return std::size_t{static_cast<unsigned char>(text[0])} << 8U | static_cast<unsigned char>(text[1]);
    }

    [[nodiscard]] bool beginsWithSecret(std::string_view text) const
    {
        const auto next = m_beginnings[beginningOf(text)] ? m_texts.upper_bound(text) : m_texts.begin();
        return next != m_texts.begin() && text.starts_with(*std::prev(next));
    }

    std::set<std::string_view> m_texts; ///< None begins with another one.
    std::bitset<1U << 16U> m_beginnings; ///< Their first two bytes.
};

/// Knows the names that stand before the secrets of a file, and the lines in which they do.
struct FileSecrets {
    /// name: of the member that has this value.
    void collect(const Secrets &secrets, const ConfigValue &value, std::string_view name, bool isInSecret = false)
    {
        const bool isSecret = isInSecret || secrets.contains(value);
        lines[value.line] = lines[value.line] || isSecret;
        if (isSecret && !isInSecret)
            names.insert(name);
        for (const ConfigValue &child : value.children)
            collect(secrets, child, child.key.empty() ? name : std::string_view(child.key), isSecret);
    }

    std::string mask(LineMasker &masker, std::string_view line, std::size_t number) const
    {
        const auto known = lines.find(number);
        if (known == lines.end())
            return masker.mask(line, names);
        if (!known->second)
            return masker.mask(line, anchors);
        // The name may be missing, as before an element of a list, or be written with escapes.
        std::string masked = masker.mask(line, names);
        const bool hasName = std::min(endOfSecretName(line), endOfListedName(line, names)) != std::string_view::npos;
        return hasName ? masked : masker.maskWithContinuation(line);
    }

    SecretNames names;
    SecretNames anchors; ///< Those of the names that count in each line.
    std::map<std::size_t, bool> lines; ///< For each line in which values begin, whether one of them is a secret.
};

/// Returns whether a parser may count more lines than the text has line feeds.
bool hasOtherLineBreaks(std::string_view text)
{
    for (std::size_t cr = text.find('\r'); cr != std::string_view::npos; cr = text.find('\r', cr + 1)) {
        if (text.substr(cr, 2) != "\r\n")
            return true;
    }
    return hasPart(text, "\u0085") || hasPart(text, "\u2028") || hasPart(text, "\u2029");
}

/// Returns a value with the same containers, in which all keys and all other values are masked.
ConfigValue maskedShape(const ConfigValue &value)
{
    ConfigValue copy = value.children.empty() ? ConfigValue::string(std::string(secretMask)) : ConfigValue{value.type};
    copy.key = secretMask;
    std::ranges::transform(value.children, std::back_inserter(copy.children), maskedShape);
    return copy;
}

/// Adds the names of the properties that a schema may mark `writeOnly`. name: of the property that it describes.
/// followsReferences: each `$ref` counts as such a mark.
void collectWriteOnlyNames(const ConfigValue &schema, std::string_view name, bool followsReferences, SecretNames &names)
{
    for (const ConfigValue &child : schema.children) {
        if (schema.key == "properties" || schema.key == "definitions" || schema.key == "$defs")
            collectWriteOnlyNames(child, child.key, followsReferences, names);
        else if ((child.key == "writeOnly" && child.text == "true") || (followsReferences && child.key == "$ref"))
            names.insert(name);
        else
            collectWriteOnlyNames(child, name, followsReferences, names);
    }
}

/// Adds the YAML anchors, such as "&base", to which the masked part of a line refers.
void collectAnchors(std::string_view hidden, std::set<std::string> &anchors)
{
    for (std::size_t star = hidden.find('*'); star != std::string_view::npos; star = hidden.find('*')) {
        hidden.remove_prefix(star + 1);
        if (const std::string_view name = hidden.substr(0, hidden.find_first_not_of(nameCharacters)); !name.empty())
            anchors.insert(std::string("&").append(name));
    }
}

/// Restores the closing quotes, the comma and the CR that masking has cut off, so that highlighting still works.
std::string withEndOfLine(std::string masked, std::string_view line)
{
    if (masked == line || !masked.ends_with(secretMask))
        return masked;
    const std::string_view start = std::string_view(masked).substr(0, masked.size() - secretMask.size());
    const std::string quotes(start.substr(start.find_last_not_of("\"'") + 1));
    const bool hasComma = line.ends_with(',') || line.ends_with(",\r");
    return masked.append(quotes).append(hasComma ? "," : "").append(line.ends_with('\r') ? "\r" : "");
}

/// Masks the lines of JSON, YAML or TOML value by value, as far as it is sure what is secret in them.
class ValueMasker
{
public:
    ValueMasker(const Secrets &secrets, const CopyMasker &copies, std::string_view text)
        : m_secrets(secrets)
        , m_copies(copies)
        , m_text(text)
        , m_isUnsure(text.size() + 1)
    {
    }

    /// value: that of the entry, or null if there is none, as for `<<`.
    void visit(const SourceEntry &entry, const ConfigValue *value)
    {
        using Form = SourceEntry::Form;
        const std::string_view written = entry.valueIn(m_text);
        const bool isSecret = value && m_secrets.contains(*value);
        const bool isWhole = entry.form == Form::Scalar || (isSecret && entry.form == Form::Flow);
        // An anchor may give a secret a harmless name.
        if (!value || entry.form == Form::Alias || entry.tagBegin != entry.valueBegin
            || (isWhole ? hasPart(written, "\n") : isSecret))
            return markUnsure(entry);
        const std::string_view key = m_text.substr(entry.begin, entry.keyEnd - entry.begin);
        if (!key.empty())
            m_parts[entry.begin] = {entry.keyEnd, hasPart(key, "\n") ? "" : m_copies.mask(maskSecretsInText(key))};
        if (hasPart(key, "\n"))
            return markUnsure(entry);
        if (isWhole && !written.empty())
            m_parts[entry.valueBegin] = {entry.end, maskedValue(written, *value, isSecret)};
        std::map<std::string_view, const ConfigValue *> members;
        for (const ConfigValue &member : value->children)
            members.emplace(member.key, &member);
        for (std::size_t i = 0; !isWhole && i < entry.children.size(); ++i) {
            const bool isElement = value->type == ConfigValue::Type::Array && i < value->children.size();
            visit(entry.children[i], isElement ? &value->children[i] : members[entry.children[i].key]);
        }
    }

    /// Returns nothing if it is not sure about a line. names: those of secrets, for its comments.
    [[nodiscard]] std::optional<std::string> mask(std::string_view line, const SecretNames &names) const
    {
        auto position = static_cast<std::size_t>(line.data() - m_text.data());
        const std::size_t end = position + line.size();
        auto part = m_parts.lower_bound(position);
        for (std::size_t i = position; i <= end; ++i) {
            if (m_isUnsure[i] || part == m_parts.end() || part->first >= end)
                return std::nullopt;
        }
        std::string masked;
        const auto appendGap = [&](std::size_t gapEnd) {
            const std::string_view gap = m_text.substr(position, gapEnd - position);
            const std::size_t comment = std::min(gap.find_first_not_of(" \t\r:=,[]{}"), gap.size());
            const std::string_view text = gap.substr(comment);
            // What looks like a comment after a secret may be meant as a part of it.
            const bool followsSecret
                = !text.empty() && masked.substr(0, masked.find_last_not_of("\"'") + 1).ends_with(secretMask);
            const std::string shown
                = followsSecret ? std::string(secretMask) : m_copies.mask(LineMasker().mask(text, names));
            masked.append(gap.substr(0, comment)).append(withEndOfLine(shown, text));
        };
        for (; part != m_parts.end() && part->first < end; ++part) {
            if (part->first < position) // A table of TOML that a dotted key implies
                continue;
            appendGap(part->first);
            masked += part->second.second;
            position = part->second.first;
        }
        appendGap(end);
        return masked;
    }

private:
    void markUnsure(const SourceEntry &entry, std::size_t markedBegin = 0, std::size_t markedEnd = 0)
    {
        for (std::size_t i = entry.begin; i < entry.end && (entry.begin < markedBegin || entry.end > markedEnd); ++i)
            m_isUnsure[i] = true;
        for (const SourceEntry &child : entry.children) // Those of a table of TOML may be anywhere.
            markUnsure(child, entry.begin, entry.end);
    }

    [[nodiscard]] std::string maskedValue(std::string_view written, const ConfigValue &value, bool isSecret) const
    {
        const std::string text = isSecret ? std::string(secretMask) : m_copies.mask(maskSecretsInText(value.text));
        if (!isSecret && text == value.text)
            return std::string(written);
        if (written.starts_with('"') || hasPart(text, "\n"))
            return printCompact(ConfigValue::string(text));
        return written.starts_with('\'') ? '\'' + text + '\'' : text;
    }

    const Secrets &m_secrets;
    const CopyMasker &m_copies;
    std::string_view m_text;
    std::vector<bool> m_isUnsure; ///< For each byte
    std::map<std::size_t, std::pair<std::size_t, std::string>>
        m_parts; ///< By the beginning: the end, and what is shown
};

/// Returns whether a member is what remains of a private key that was pasted into a file with one key in each line.
bool isRestOfPrivateKey(const ConfigValue &member, const ConfigValue &previous)
{
    return (isLineOfPem(previous.key) || previous.text.ends_with("PRIVATE KEY-----")) && !member.key.starts_with('-')
        && member.children.empty() && (member.text.empty() || member.text == "=");
}

/// Returns whether an object is a pair such as {"name": "DB_PASSWORD", "value": …}.
bool namesSecret(const ConfigValue &object)
{
    return std::ranges::any_of(object.children, [](const ConfigValue &member) {
        return isListed(member.key, {"name", "Name", "key", "Key", "ParameterKey"}) && isSecretNameOfText(member.text);
    });
}

/// Returns whether the next element of an array is a secret, as after "--password".
bool announcesSecret(const ConfigValue &element)
{
    return element.text.find_first_not_of(nameCharacters) == std::string::npos && isSecretNameOfText(element.text);
}

} // namespace

bool isSecretName(std::string_view name)
{
    const std::vector<std::string> words = wordsOfName(name);
    if (words.empty()
        || isListed(words.back(),
                    {"algorithm", "count", "disabled", "enabled", "expiration", "expiry", "file", "interval", "length",
                     "lifetime", "limit", "required", "size", "timeout", "ttl"}))
        return false;
    std::string letters;
    bool isAmount = false; // As in max_tokens
    for (const std::string &word : words) {
        if (!(isAmount && word.ends_with("tokens")) && isSecretWord(word))
            return true;
        isAmount = isAmount || isListed(word, {"max", "min", "num"});
        letters += word;
    }
    const WordList parts
        = {"password", "passwd", "passphrase", "passcode", "secret", "credential", "apikey", "basicauth"};
    return std::ranges::any_of(parts, [&letters](std::string_view part) { return hasPart(letters, part); });
}

std::string maskSecretsInText(std::string_view text)
{
    LineMasker masker;
    std::string masked;
    for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        masked.append(masker.mask(text.substr(0, end))).append("\n");
        text.remove_prefix(end + 1);
    }
    return masked + masker.mask(text);
}

void Secrets::add(const ConfigValue &value)
{
    m_values.insert(&value);
    if (value.text.size() >= minDistinctBytes)
        m_texts.insert(value.text);
}

bool Secrets::contains(const ConfigValue &value) const
{
    return m_values.contains(&value) || m_texts.contains(value.text);
}

std::string Secrets::maskedKey(const ConfigValue &member) const
{
    return m_secretKeys.contains(member.key) ? std::string(secretMask) : maskSecretsInText(member.key);
}

void Secrets::findInConfig(const ConfigValue &config, std::span<const ConfigValue> schemas,
                           std::string_view application)
{
    findByName(config);
    if (config.type == ConfigValue::Type::String && isSecretName(application))
        add(config);
    for (const ConfigValue &schema : schemas) {
        for (const ConfigValue *value : findWriteOnlyValues(config, schema))
            add(*value);
    }
}

void Secrets::findInApplication(const ConfigValue &document, std::span<const ConfigValue> schemas)
{
    findByName(document);
    if (const ConfigValue *config = document.find("config"))
        findInConfig(*config, schemas, document.at("name").text);
    const ConfigValue *patches = document.find("for");
    for (std::size_t i = 0; patches && i < patches->children.size(); ++i)
        findInConfig(patches->children[i], schemas);
}

void Secrets::findByName(const ConfigValue &value)
{
    const bool isPair = namesSecret(value);
    const bool isOfKubernetes = value.at("kind").text == "Secret";
    bool isAnnounced = false;
    const ConfigValue *previous = nullptr;
    for (const ConfigValue &child : value.children) {
        if (previous && !child.key.empty() && isRestOfPrivateKey(child, *previous))
            m_secretKeys.insert(child.key);
        previous = &child;
        const bool isText = child.type == ConfigValue::Type::String;
        if (isAnnounced || (isText ? isSecretNameOfText(child.key) : isSecretName(child.key))
            || (isOfKubernetes && isListed(child.key, {"data", "stringData"}))
            || (isPair && isListed(child.key, {"value", "Value", "values", "ParameterValue"})))
            add(child);
        else
            findByName(child);
        isAnnounced = value.type == ConfigValue::Type::Array && announcesSecret(child)
            && (child.text.starts_with('-') || value.children.size() == 2);
    }
}

void Secrets::findInSchema(const ConfigValue &schema)
{
    findValuesInSchema(schema, false);
}

void Secrets::findValuesInSchema(const ConfigValue &schema, bool describesSecret)
{
    const ConfigValue *writeOnly = schema.find("writeOnly");
    describesSecret = describesSecret || (writeOnly && writeOnly->text == "true");
    for (const ConfigValue &child : schema.children) {
        if (schema.key == "properties" || !isListed(child.key, {"const", "default", "enum", "examples"}))
            findValuesInSchema(child, describesSecret || isSecretName(child.key));
        else if (describesSecret)
            add(child);
        else
            findInConfig(child, {&schema, 1});
    }
}

ConfigValue Secrets::masked(const ConfigValue &value) const
{
    if (contains(value))
        return {.type = ConfigValue::Type::String, .text = std::string(secretMask), .key = maskedKey(value)};
    ConfigValue copy{.type = value.type, .text = maskSecretsInText(value.text), .key = maskedKey(value)};
    for (const ConfigValue &child : value.children)
        copy.children.push_back(masked(child));
    return copy;
}

ConfigValue Secrets::maskedWithSameLines(const ConfigValue &value) const
{
    ConfigValue copy = contains(value) ? maskedShape(value) : ConfigValue{value.type, maskSecretsInText(value.text)};
    copy.key = maskedKey(value);
    for (std::size_t i = copy.children.size(); i < value.children.size(); ++i)
        copy.children.push_back(maskedWithSameLines(value.children[i]));
    return copy;
}

std::string Secrets::maskedFile(std::string_view text, const ConfigValue *values,
                                std::span<const ConfigValue> schemas) const
{
    return maskedLines(text, values, schemas, nullptr);
}

std::string Secrets::maskedFile(const ConfigFile &file, const ConfigValue &values) const
{
    const bool mayShareLines
        = file.format == ConfigFormat::Json || file.format == ConfigFormat::Yaml || file.format == ConfigFormat::Toml;
    if (mayShareLines && !hasOtherLineBreaks(file.text)) {
        if (const auto source = parseSource(file.format, file.text))
            return maskedLines(file.text, &values, {}, &source->outline);
    }
    return maskedLines(file.text, &values, {}, nullptr);
}

std::string Secrets::maskedLines(std::string_view text, const ConfigValue *values, std::span<const ConfigValue> schemas,
                                 const SourceEntry *outline) const
{
    FileSecrets found;
    if (values)
        found.collect(*this, *values, {});
    for (std::size_t i = 0; !values && i < schemas.size(); ++i)
        collectWriteOnlyNames(schemas[i], {}, hasPart(printCompact(schemas[i]), R"("writeOnly":true)"), found.names);
    if (hasOtherLineBreaks(text))
        found.lines.clear();
    CopyMasker copies;
    for (const ConfigValue *secret : m_values)
        copies.add(*secret);
    ValueMasker exact(*this, copies, text);
    if (outline)
        exact.visit(*outline, values);

    std::set<std::string> anchors;
    const auto maskLines = [&] {
        LineMasker masker;
        std::string masked;
        std::size_t number = 0;
        for (const std::string_view line : splitAtLineFeeds(text)) {
            const std::string shown = copies.mask(found.mask(masker, line, ++number));
            if (shown != line)
                collectAnchors(line, anchors);
            masked.append(exact.mask(line, found.names).value_or(withEndOfLine(shown, line))).append("\n");
        }
        masked.pop_back();
        return masked;
    };
    std::string masked = maskLines();
    found.anchors.insert(anchors.begin(), anchors.end());
    found.names.insert(anchors.begin(), anchors.end());
    return anchors.empty() ? masked : maskLines();
}

} // namespace nesoi
