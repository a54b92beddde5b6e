// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "config/editing/secretvalues.h"

#include "config/editing/editing.h"
#include "config/text/encoding.h"
#include "config/values/secretreferences.h"

#include <algorithm>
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
            const auto secret = m_secrets.find(reference.name);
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

/// Returns the beginning of each `$…` that a shell expands in the spelling of a value of env.
std::vector<std::string_view> expansionsIn(std::string_view spelling)
{
    std::vector<std::string_view> expansions;
    char quote = '\0';
    for (std::size_t i = 0; i < spelling.size(); ++i) {
        const char c = spelling[i];
        if (quote == '\0' ? c == '\'' || c == '"' : c == quote)
            quote = quote == '\0' ? c : '\0';
        else if (quote != '\'' && c == '\\')
            ++i;
        else if (quote != '\'' && c == '$')
            expansions.push_back(spelling.substr(i, spelling.find_first_of("}$", i + 1) - i));
    }
    return expansions;
}

/// Returns the quote around a value of INI, or NUL.
char quoteOfIniValue(const ConfigValue &value)
{
    const char quote = value.spelling.empty() ? '\0' : value.spelling.front();
    return (quote == '"' || quote == '\'') && value.spelling == quote + value.text + quote ? quote : '\0';
}

/// Returns whether a character ends the line for some readers of INI, or is trimmed by some.
bool isUnsafeInIni(char32_t c)
{
    return (c < ' ' && c != '\t') || (c >= 0x2000 && c <= 0x200A)
        || std::u32string_view(U"\u0085\u00A0\u1680\u2028\u2029\u202F\u205F\u3000").find(c) != std::string_view::npos;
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
    if (format == ConfigFormat::Env && after.text.find('\r') != std::string::npos)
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
    if (quoteOfIniValue(before) != quoteOfIniValue(after))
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
        return secrets.contains(reference.name) && !lookalikes.contains(reference.name);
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
Result<ConfigFile, std::string_view> writeSecretValues(const ConfigFile &file, const SecretValues &secrets)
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
    if (hasReferenceLeft(source.outline, edited->file.text, secrets, secretsReferredIn(source.values)))
        return repeatedKeyCause;
    return std::move(edited->file);
}

} // namespace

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
    auto written = writeSecretValues(file, secrets);
    if (written)
        return *std::move(written);
    for (const auto &secret : secrets) {
        if (const auto alone = writeSecretValues(file, {secret}); !alone)
            return SecretRefusal{"The secret " + secret.first + " cannot be written into the file. "
                                 + std::string(alone.error())};
    }
    return SecretRefusal{"The secrets cannot be written into the file together. " + std::string(written.error())};
}

std::string_view whyReferencesAreUnusable(const ConfigFile &file, const SecretNames &names)
{
    SecretValues samples;
    for (const std::string &name : names)
        samples.emplace(name, "x");
    const auto written = writeSecretValues(file, samples);
    return written ? std::string_view() : written.error();
}

} // namespace nesoi
