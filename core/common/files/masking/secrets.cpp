// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/masking/secrets.h"

#include "common/files/formats/folder.h"
#include "common/files/formats/outline.h"
#include "common/files/formats/parsers.h"
#include "common/files/masking/secretlines.h"
#include "common/files/schemas/writeonly.h"
#include "common/text/linenumbers.h"
#include "common/text/spelling.h"
#include "common/values/memberindex.h"
#include "common/values/secretreferences.h"

#include <algorithm>
#include <array>
#include <bitset>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::size_t minDistinctBytes = 8; ///< Shorter texts are often equal by chance.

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
        if ((isSecret && !isInSecret) || hasOnlyReferences(value))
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
        const std::string text = withBlankedReferences(line);
        const bool hasName = std::min(endOfSecretName(text), endOfListedName(text, names)) != std::string_view::npos;
        return hasName ? masked : masker.maskWithContinuation(line);
    }

    SecretKeyNames names;
    SecretKeyNames anchors; ///< Those of the names that count in each line.
    std::map<std::size_t, bool> lines; ///< For each line in which values begin, whether one of them is a secret.
};

/// Returns a value with the same containers, in which all keys and all other values are masked.
ConfigValue maskedShape(const ConfigValue &value)
{
    ConfigValue copy
        = value.children.empty() ? ConfigValue::string(maskAroundReferences(value.text)) : ConfigValue{value.type};
    copy.key = secretMask;
    std::ranges::transform(value.children, std::back_inserter(copy.children), maskedShape);
    return copy;
}

/// Adds the names of the properties that a schema may mark `writeOnly`. name: of the property that it describes.
/// followsReferences: each `$ref` counts as such a mark.
void collectWriteOnlyNames(const ConfigValue &schema, std::string_view name, bool followsReferences,
                           SecretKeyNames &names)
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
    [[nodiscard]] std::optional<std::string> mask(std::string_view line, const SecretKeyNames &names) const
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
        const std::string text
            = isSecret ? maskAroundReferences(value.text) : m_copies.mask(maskSecretsInText(value.text));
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

/// Returns whether a member is `nesoi_secrets` with the pins of an application, or with the 1 of a host.
bool holdsOnlyPins(const ConfigValue &object, const ConfigValue &member)
{
    return member.key == secretPinsMember && (member.text.empty() || member.text == "1")
        && secretPinsOf(object).size() + secretMarksOf(object).size() == member.children.size();
}

bool isValueOfPair(const ConfigValue &member)
{
    return isListed(member.key, {"value", "Value", "values", "ParameterValue"});
}

/// Adds the values of patches that only their places in the configuration show to be secrets.
void findByPlace(Secrets &secrets, const ConfigValue &config, const std::vector<const ConfigValue *> &patches)
{
    std::map<std::string_view, std::vector<const ConfigValue *>> members;
    const bool isPair = namesSecret(config);
    for (const ConfigValue *patch : patches) {
        for (const ConfigValue &member : patch->children) {
            members[member.key].push_back(&member);
            if (isPair && isValueOfPair(member))
                secrets.add(member);
        }
        if (secrets.contains(config))
            secrets.add(*patch);
    }
    for (const ConfigValue &member : config.children) {
        if (config.type == ConfigValue::Type::Object && members.contains(member.key))
            findByPlace(secrets, member, members[member.key]);
    }
}

/// Docker and systemd pass each secret as a file with any name, in one of these subfolders.
bool isSecretPath(std::string_view path)
{
    const std::string fromTop = '/' + toLowerCase(path);
    const auto isInPath = [&fromTop](const char *subfolder) { return fromTop.contains(subfolder); };
    return isSecretName(path.substr(path.rfind('/') + 1))
        || std::ranges::any_of(std::array{"/secrets/", "/.secrets/", "/credentials/", "/.credentials/"}, isInPath);
}

} // namespace

bool hasOnlyReferences(const ConfigValue &value)
{
    return hasPart(value.text, secretReferenceStart) && maskAroundReferences(value.text) == value.text;
}

void Secrets::add(const ConfigValue &value)
{
    if (hasOnlyReferences(value))
        return;
    if (!value.children.empty() && !secretsReferredIn(value).empty()) {
        for (const ConfigValue &child : value.children)
            add(child);
        return;
    }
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
                           std::string_view application, std::string_view path)
{
    findByName(config);
    if (config.type == ConfigValue::Type::String && (isSecretName(application) || isSecretPath(path)))
        add(config);
    for (const ConfigValue &schema : schemas) {
        for (const ConfigValue *value : findWriteOnlyValues(config, schema, path))
            add(*value);
    }
}

void Secrets::findInApplication(const ConfigValue &document, std::span<const ConfigValue> schemas)
{
    findByName(document);
    if (const ConfigValue *config = document.find("config"))
        findInConfig(*config, schemas, document.at("name").text);
    std::vector<const ConfigValue *> patches;
    for (const ConfigValue &patch : document.at("for").children)
        findInConfig(*patches.emplace_back(&patch), schemas);
    findByPlace(*this, document.at("config"), patches);
    if (isFolder(document)) {
        addTextsOfFiles(document.at("config"));
        for (const ConfigValue *patch : patches)
            addTextsOfFiles(*patch);
    }
    const MemberIndex patchesByName(document.at("for"));
    for (const ConfigValue &spelling : document.at(spellingMember).children) { // It repeats the values of its patch.
        const ConfigValue *patch = patchesByName.find(spelling.key);
        if (!patch || !haveSameValues(masked(*patch), *patch))
            add(spelling);
    }
}

void Secrets::addTextsOfFiles(const ConfigValue &entries)
{
    for (const ConfigValue &entry : entries.children) {
        if (entry.type != ConfigValue::Type::Null)
            add(entry.find("text") ? entry.at("text") : entry);
    }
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
        if (holdsOnlyPins(value, child))
            continue;
        const bool isText = child.type == ConfigValue::Type::String;
        if (isAnnounced || (isText ? isSecretNameOfText(child.key) : isSecretName(child.key))
            || (isOfKubernetes && isListed(child.key, {"data", "stringData"})) || (isPair && isValueOfPair(child)))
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
        return {.type = ConfigValue::Type::String, .text = maskAroundReferences(value.text), .key = maskedKey(value)};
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

std::string Secrets::maskedFile(const ConfigFile &file, const ConfigValue &values, const SourceEntry &outline) const
{
    const bool mayShareLines
        = file.format == ConfigFormat::Json || file.format == ConfigFormat::Yaml || file.format == ConfigFormat::Toml;
    return maskedLines(file.text, &values, {}, mayShareLines && !hasOtherLineBreaks(file.text) ? &outline : nullptr);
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
