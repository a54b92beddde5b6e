// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/masking/secretlines.h"

#include "common/files/masking/imagesandhosts.h"
#include "common/files/masking/secretforms.h"
#include "common/files/masking/secrets.h"
#include "common/values/secretreferences.h"

#include <vector>

namespace nesoi
{

namespace
{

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
    // Most of these count only as whole words, because "approvalkey" and "returnkey" end like two of them.
    const bool isOrdinary
        = isListed(word,
                   {"bandpass", "highpass", "jockey", "lackey", "lowpass", "mickey", "misskey", "multipass", "overpass",
                    "sharkey", "smokey", "sparkey", "surpass", "trespass", "turnkey", "underpass", "valkey", "whiskey"})
        || (endsWithOneOf({"monkey", "donkey", "hockey", "hotkey", "turkey", "bypass", "compass"})
            && !endsWithOneOf({"commonkey", "daemonkey", "shotkey"}));
    return isListed(word, {"psk", "salt", "pepper", "creds", "bearer", "authorization", "masterauth", "primaryauth"})
        || (endsWithOneOf({"key", "token", "pass", "pwd", "pw"}) && !isOrdinary);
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
        std::size_t at = word.rfind('@'); // People do not escape the @ and / of a password.
        if (at != std::string_view::npos && beginsWithDigest(word.substr(at)))
            at = word.substr(0, at).rfind('@');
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

/// Puts the references of a line back. masked: its blanked form, in which masks have replaced some parts.
std::string withReferencesShown(std::string_view line, std::string_view blanked, std::string_view masked)
{
    constexpr std::size_t none = std::string_view::npos;
    std::string shown;
    std::size_t position = 0;
    for (bool isFirst = true;; isFirst = false) {
        const std::size_t mask = masked.find(secretMask);
        const std::string_view part = masked.substr(0, mask);
        const std::size_t begin = mask == none ? blanked.rfind(part) : blanked.find(part, position);
        if (begin == none || begin < position)
            return shown.append(secretMask);
        if (!isFirst)
            shown += maskAroundReferences(line.substr(position, begin - position));
        shown += line.substr(begin, part.size());
        if (mask == none)
            return shown;
        position = begin + part.size();
        masked.remove_prefix(mask + secretMask.size());
    }
}

} // namespace

std::string maskAroundReferences(std::string_view secret)
{
    const auto shown = [](std::string_view gap) {
        return gap.find_first_not_of(" \t\r\n\"',;:[]{}") == std::string_view::npos ? gap : secretMask;
    };
    std::string masked;
    std::size_t end = 0;
    for (const SecretReference &reference : findSecretReferences(secret)) {
        masked.append(shown(secret.substr(end, reference.begin - end)))
            .append(secret.substr(reference.begin, reference.end - reference.begin));
        end = reference.end;
    }
    return masked.append(end == 0 ? secretMask : shown(secret.substr(end)));
}

std::string withBlankedReferences(std::string_view line)
{
    std::string blanked(line);
    for (const SecretReference &reference : findSecretReferences(line))
        std::fill(blanked.data() + reference.begin, blanked.data() + reference.end, '\1');
    return blanked;
}

bool isSecretNameOfText(std::string_view name)
{
    std::vector<std::string> words = wordsOfName(name);
    if (words.size() > 1 && isListed(words.back(), {"url", "uri"}) && words[words.size() - 2] == "webhook")
        words.pop_back();
    return isSecretName(name) || name == "sk"
        || (!words.empty() && isListed(words.back(), {"auth", "cookie", "hmac", "jwt", "pat", "webhook"}));
}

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
            && !isInPasswordOfUrl(line, begin) && !namesImageOrHost(line.substr(0, begin), name, line.substr(end)))
            return end;
    }
}

std::size_t endOfListedName(std::string_view line, const SecretKeyNames &names)
{
    const auto isInWord
        = [line](std::size_t i) { return i < line.size() && line[i] != '.' && nameCharacters.contains(line[i]); };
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

bool isLineOfPem(std::string_view text)
{
    constexpr std::string_view base64 = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+/";
    return (text.size() == 64 || text.size() == 70) && text.find_first_not_of(base64) == std::string_view::npos
        && text.find_first_not_of("0123456789abcdefABCDEF") != std::string_view::npos;
}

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

std::string LineMasker::mask(std::string_view line, const SecretKeyNames &names)
{
    if (!hasPart(line, secretReferenceStart))
        return maskBlanked(line, names);
    const std::string blanked = withBlankedReferences(line);
    return withReferencesShown(line, blanked, maskBlanked(blanked, names));
}

std::string LineMasker::maskBlanked(std::string_view line, const SecretKeyNames &names)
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

std::string LineMasker::maskWithContinuation(std::string_view line)
{
    const std::size_t indentation = std::min(line.find_first_not_of(" \t"), line.size());
    m_indentation = std::min(m_indentation, indentation);
    return std::string(line.substr(0, indentation)).append(maskAroundReferences(line.substr(indentation)));
}

std::string LineMasker::maskSettings(std::string_view line, std::size_t indentation, const SecretKeyNames &names)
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

bool LineMasker::continuesSecret(std::string_view text, std::size_t indentation, const SecretKeyNames &names)
{
    if (!m_closing.empty()) {
        if (hasPart(text, m_closing))
            m_closing.clear();
        return true;
    }
    // In JSON and in the flow style of YAML, a value on the next line need not be indented.
    if (m_mayHaveValue && m_mayBeList && indentation == m_indentation && !text.starts_with('#') && !text.ends_with(':')
        && !hasPart(text, ": ") && !hasPart(text, "\":"))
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

LineMasker::FoundSecret LineMasker::scan(std::string_view text, std::size_t indentation, const SecretKeyNames &names)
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
            earlier == std::string_view::npos || !hasPart("=\":", text.substr(earlier + 5, 1)) ? value : earlier + 6};
}

std::string LineMasker::closingOf(std::string_view value)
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

} // namespace nesoi
