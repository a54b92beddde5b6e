// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/secretvalues.h"

#include "common/files/editing/editing.h"
#include "common/files/formats/folder.h"
#include "common/files/formats/readers.h"
#include "common/text/encoding.h"
#include "common/text/webencoding.h"
#include "common/values/jsonsyntax.h"
#include "common/values/secretreferences.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

constexpr std::string_view repeatedKeyCause = "Its key occurs several times. Use a template for this file.";

/// Replaces the references in strings, up to a limit for the total size of the values.
class ReferenceReplacer
{
public:
    explicit ReferenceReplacer(const SecretValues &secrets)
        : m_secrets(secrets)
    {
    }

    /// keepsSpelling: if not, a changed string has none, so that editFile() chooses one.
    void replaceIn(ConfigValue &value, bool keepsSpelling)
    {
        for (ConfigValue &child : value.children)
            replaceIn(child, keepsSpelling);
        std::string text;
        std::size_t copied = 0;
        for (const SecretReference &reference : findSecretReferences(value.text)) {
            const auto secret = m_secrets.find(reference.key);
            if (secret == m_secrets.end() || isTooLarge())
                continue;
            m_bytes += secret->second.size();
            text.append(value.text, copied, reference.begin - copied).append(secret->second);
            copied = reference.end;
        }
        if (copied == 0)
            return;
        value.text = std::move(text.append(value.text, copied));
        if (!keepsSpelling)
            value.spelling.clear();
    }

    [[nodiscard]] bool isTooLarge() const { return m_bytes > maxFileDocumentBytes; }

private:
    const SecretValues &m_secrets;
    std::size_t m_bytes = 0;
};

/// Returns whether a character ends the line for some readers of INI, or is trimmed by some.
bool isUnsafeInIni(char32_t c)
{
    return (c < ' ' && c != '\t') || isUnicodeSpace(c);
}

/// Returns why programs could read a string of env or INI differently than Nesoi does, or an empty text.
/// before, after: the same keys in the same order.
std::string_view findAmbiguity(ConfigFormat format, const ConfigValue &before, const ConfigValue &after)
{
    for (std::size_t i = 0; i < before.children.size() && i < after.children.size(); ++i) {
        if (const std::string_view cause = findAmbiguity(format, before.children[i], after.children[i]); !cause.empty())
            return cause;
    }
    if (before.text == after.text)
        return {};
    if (format == ConfigFormat::Env && after.text.contains('\r'))
        return "The readers of env files do not agree on a carriage return. Store the secret without one.";
    if (format == ConfigFormat::Env && expansionsIn(before.spelling) != expansionsIn(after.spelling))
        return "A shell would expand other variables than before. Beside a reference, write variables as ${NAME}, and "
               "keep ${ out of the secret.";
    if (format != ConfigFormat::Ini)
        return {};
    const auto countUnsafe
        = [](const std::string &text) { return std::ranges::count_if(toUtf32(text), isUnsafeInIni); };
    if (countUnsafe(after.text) > countUnsafe(before.text) || after.spelling.ends_with('\\'))
        return "INI has no escapes for line breaks, unusual white space or a final backslash. Use another format.";
    if (quoteAround(before.text, before.spelling) != quoteAround(after.text, after.spelling))
        return "It needs other quotes than its reference has, and some readers of INI keep quotes. If your program "
               "removes them, put the value in quotes of a kind that the secret lacks.";
    return {};
}

/// Returns whether a reference is left in a value that a later one with the same key hides from Nesoi.
/// lookalikes: the names that the values of the secrets refer to.
bool hasReferenceLeft(const SourceEntry &entry, std::string_view text, const SecretValues &secrets,
                      const SecretNames &lookalikes)
{
    if (entry.key == "<<") // YAML defines that other keys override these.
        return false;
    const auto isLeft = [&](const SecretReference &reference) {
        return secrets.contains(reference.key) && !lookalikes.contains(reference.key);
    };
    if (entry.form == SourceEntry::Form::Scalar)
        return std::ranges::any_of(findSecretReferences(entry.valueIn(text)), isLeft);
    return std::ranges::any_of(
        entry.children, [&](const SourceEntry &child) { return hasReferenceLeft(child, text, secrets, lookalikes); });
}

/// The sentences of an EditError are of no use here: they may name a key that a value has added.
std::string_view causeOfRefusal(ConfigFormat format, EditError::Cause cause)
{
    if (cause == EditError::Cause::Unencodable)
        return "The file's encoding lacks one of its characters. Store the file as UTF-8.";
    if (cause == EditError::Cause::Repeated)
        return repeatedKeyCause;
    if (format == ConfigFormat::Ini)
        return "INI has no escapes for some of its characters. Use another format.";
    return "It would not be read back as it was meant. Write its reference as a plain value of its own key.";
}

/// A refusal is only the cause.
Result<EditedFile, std::string_view> writeSecretValues(const ConfigFile &file, const SecretValues &secrets)
{
    ConfigValue before;
    ReferenceReplacer replacer(secrets);
    auto edited = editFile(file, [&](ConfigValue &values) {
        before = values;
        replacer.replaceIn(values, false);
    });
    if (replacer.isTooLarge())
        return std::string_view("The values would take more than 16 MiB.");
    if (!edited)
        return causeOfRefusal(file.format, edited.error().cause);
    const ParsedSource &source = edited->source;
    if (const std::string_view cause = findAmbiguity(file.format, before, source.values); !cause.empty())
        return cause;
    if (hasReferenceLeft(source.outline, edited->file.text, secrets, referenceKeysIn(source.values)))
        return repeatedKeyCause;
    return *std::move(edited);
}

/// Returns the simplest value for each of these references.
SecretValues sampleValuesFor(const SecretNames &keys)
{
    SecretValues samples;
    for (const std::string &key : keys)
        samples.emplace(key, "x");
    return samples;
}

/// Returns nothing if the text has a character that XML 1.0 forbids. Attributes would lose a plain tab or line break.
std::optional<std::string> escapedForXml(std::string_view text)
{
    std::string escaped;
    for (const char32_t c : toUtf32(text)) {
        if (const std::size_t entity = std::u32string_view(U"&<>\"'\t\n\r").find(c); entity != std::string_view::npos)
            escaped += std::array{"&amp;", "&lt;", "&gt;", "&quot;", "&apos;", "&#9;", "&#10;", "&#13;"}[entity];
        else if (c < ' ' || c == 0xFFFE || c == 0xFFFF)
            return std::nullopt;
        else
            appendUtf8(escaped, c);
    }
    return escaped;
}

/// Returns nothing if the value does not suit the encoding.
std::optional<std::string> encodeSecret(std::string value, std::string_view encoding)
{
    if (encoding == "url")
        return percentEncoded(value);
    if (encoding == "xml")
        return escapedForXml(value);
    if (encoding == "json") {
        std::string quoted;
        appendJsonString(quoted, value);
        return quoted.substr(1, quoted.size() - 2);
    }
    std::erase_if(value, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
    return decodeBase64(value) ? std::optional(std::move(value)) : std::nullopt;
}

/// Collects the warnings of warnOfMisreadSecrets().
struct MisreadSecrets {
    static constexpr std::size_t maxWarnings = 5;

    ConfigFormat format;
    const SecretValues &secrets;
    std::string_view text; ///< Of the file with the secrets
    std::vector<std::string> warnings{};

    /// The arguments are the same value with its references, with samples, and with the secrets.
    void check(const ConfigValue &stored, const ConfigValue &sample, const ConfigValue &real)
    {
        for (std::size_t i = 0; i < stored.children.size() && warnings.size() < maxWarnings; ++i)
            check(stored.children[i], sample.children[i], real.children[i]);
        if (sample.text == real.text)
            return;
        ReaderNames readers = findMisreaders(format, real.text, real.spelling, text);
        // The file cannot be meant for a reader that gets even a sample wrong.
        for (const std::string_view reader : findMisreaders(format, sample.text, sample.spelling))
            std::erase(readers, reader);
        if (readers.empty())
            return;
        SecretNames names = secretsReferredIn(stored);
        std::erase_if(names, [this](const std::string &name) { return !secrets.contains(name); });
        const std::string subject = names.size() == 1 ? "the secret " + *names.begin() : "one of its secrets";
        warnings.push_back("Line " + std::to_string(stored.line) + ": " + describeMisreading(format, readers, subject));
    }
};

bool mayHaveReferences(const ConfigFile &file)
{
    return file.text.contains(secretReferenceStart);
}

Result<ConfigFile, SecretRefusal> writeSecretsIntoFolder(const ConfigFile &folder, const SecretValues &secrets)
{
    auto files = filesOfFolder(folder);
    if (!files)
        return SecretRefusal{files.error().detail};
    std::size_t bytes = 0;
    for (auto &[path, file] : *files) {
        if (!mayHaveReferences(file))
            continue;
        auto written = withSecretValues(file, secrets);
        if (!written)
            return SecretRefusal{path + ": " + written.error().detail};
        file = *std::move(written);
        bytes += file.text.size();
        if (bytes > maxFileDocumentBytes)
            return SecretRefusal{"The files with secrets would take more than 16 MiB. Use fewer references."};
    }
    return folderOfFiles(*files);
}

std::vector<std::string> warnOfSecretsInFolder(const ConfigFile &folder, const SecretValues &secrets)
{
    std::vector<std::string> warnings;
    const auto files = filesOfFolder(folder);
    if (!files)
        return warnings;
    for (const auto &[path, file] : *files) {
        if (!mayHaveReferences(file) || warnings.size() >= MisreadSecrets::maxWarnings)
            continue;
        for (std::string &warning : warnOfMisreadSecrets(file, secrets))
            warnings.push_back(std::move(warning.insert(0, path + ": ")));
    }
    return warnings;
}

} // namespace

Result<SecretValues, SecretRefusal> withEncodedValues(SecretValues secrets, const SecretNames &marks)
{
    for (const std::string &mark : marks) {
        const auto secret = secrets.find(secretOfKey(mark));
        if (secret == secrets.end())
            continue;
        std::optional<std::string> encoded = encodeSecret(secret->second, encodingOfKey(mark));
        if (!encoded)
            return SecretRefusal{"The secret " + secret->first
                                 + (encodingOfKey(mark) == binaryEncoding
                                        ? " is not Base64. Store the output of `base64 -w0 FILE`."
                                        : " has a control character that XML forbids. Store another value.")};
        secrets[mark] = *std::move(encoded);
    }
    return secrets;
}

std::string_view binaryReferenceOf(const ConfigFile &file)
{
    if (file.format != ConfigFormat::Text || !file.text.starts_with(secretReferenceStart))
        return {};
    const std::vector<SecretReference> references = findSecretReferences(file.text);
    const bool isAlone = references.size() == 1 && references.front().begin == 0
        && references.front().end > file.text.find_last_not_of(" \t\r\n");
    return isAlone && encodingOfKey(references.front().key) == binaryEncoding ? references.front().key : "";
}

Result<ConfigValue, SecretRefusal> withSecretValues(ConfigValue config, const SecretValues &secrets)
{
    ReferenceReplacer replacer(secrets);
    replacer.replaceIn(config, true);
    if (replacer.isTooLarge())
        return SecretRefusal{"The values of the secrets would take more than 16 MiB. Use fewer references."};
    return config;
}

Result<ConfigFile, SecretRefusal> withSecretValues(const ConfigFile &file, const SecretValues &secrets)
{
    if (file.format == ConfigFormat::Folder)
        return writeSecretsIntoFolder(file, secrets);
    if (const auto binary = secrets.find(binaryReferenceOf(file)); binary != secrets.end())
        return fileOfBytes(decodeBase64(binary->second).value_or(""), ConfigFormat::Text);
    auto written = writeSecretValues(file, secrets);
    if (written)
        return std::move(written->file);
    for (const auto &secret : secrets) {
        if (const auto alone = writeSecretValues(file, {secret}); !alone)
            return SecretRefusal{"The secret " + secretOfKey(secret.first) + " cannot be written into the file. "
                                 + std::string(alone.error())};
    }
    return SecretRefusal{"The secrets cannot be written into the file together. " + std::string(written.error())};
}

std::vector<std::string> warnOfMisreadSecrets(const ConfigFile &file, const SecretValues &secrets)
{
    if (file.format == ConfigFormat::Folder)
        return warnOfSecretsInFolder(file, secrets);
    if (file.format != ConfigFormat::Env && file.format != ConfigFormat::Ini)
        return {};
    const auto stored = parseConfig(file.format, file.text);
    if (!stored)
        return {};
    SecretValues values = sampleValuesFor(referenceKeysIn(*stored));
    const auto sample = writeSecretValues(file, values);
    for (const auto &[key, value] : secrets)
        values[key] = value;
    const auto real = writeSecretValues(file, values);
    if (!sample || !real)
        return {};
    MisreadSecrets misread{file.format, secrets, real->file.text};
    misread.check(*stored, sample->source.values, real->source.values);
    return std::move(misread.warnings);
}

std::string_view whyReferencesAreUnusable(const ConfigFile &file, const SecretNames &names)
{
    const auto written = writeSecretValues(file, sampleValuesFor(names));
    return written ? std::string_view() : written.error();
}

} // namespace nesoi
