// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Which services use which prefixes is known from the rules of gitleaks and detect-secrets.
// docs/internals/masking.md tells how many of their forms are masked.

#include "common/files/masking/secretforms.h"

#include "common/files/masking/secretlines.h"
#include "common/files/masking/secrets.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

namespace
{

constexpr std::string_view lettersAndDigits = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
constexpr std::size_t minTokenBytes = 13;

bool isLetterOrDigit(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool isTokenCharacter(char c)
{
    return isLetterOrDigit(c) || std::string_view("_-.+/=~$\\").contains(c);
}

bool isNumeral(std::string_view text)
{
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

struct TokenPrefix {
    std::string_view text;
    /// Letters and digits that must follow it directly. This tells a token from a name such as npm_config_cache.
    std::size_t minBody = 0;
};

/// Returns the prefixes of tokens by their first two characters.
const std::multimap<std::string_view, TokenPrefix> &tokenPrefixes()
{
    static const auto prefixes = [] {
        std::multimap<std::string_view, TokenPrefix> all;
        const auto add = [&all](std::size_t minBody, std::string_view list) {
            for (std::size_t end = list.find(' '); end != std::string_view::npos; end = list.find(' ')) {
                all.emplace(list.substr(0, 2), TokenPrefix{list.substr(0, end), minBody});
                list.remove_prefix(end + 1);
            }
        };
        add(0,
            "$2a$ $2b$ $2y$ $5$ $6$ $apr1$ $argon2 $y$ ABSK AGE-SECRET-KEY-1 AIza CLOJARS_ FLWSECK GR1348941 HRKU- "
            "PMAK- "
            "ZXlKaG bedrock-api-key-Y dp.pt. dp.st. dt0c01. duffel_live_ duffel_test_ fio-u- fm1a_ fm1r_ fm2_ fo1_ "
            "github_pat_ glagent- glc_ glcbt- gldt- glffct- glft- glimt- gloas- glpat- glptt- glrt- glsa_ glsoat- hvb. "
            "hvs. ops_eyJ pscale_oauth_ pscale_pw_ pscale_tkn_ pypi-Ag sha256~ sk-admin- sk-ant- sk-proj- sk-svcacct- "
            "sntrys_ sntryu_ sq0atp- sq0csp- tk-us- xkeysib- xoxa- xoxb- xoxe- xoxe. xoxo- xoxp- xoxr- xoxs- ");
        add(10, "eyJ rk_live_ rk_prod_ rk_test_ sk_live_ sk_prod_ sk_test_ sgp_ ");
        add(16, "A3T ABIA ACCA AKIA ASIA sm_aat_ sm_pat_ sm_sat_ ");
        add(20, "API- EAAA LTAI v1.0- ");
        add(32,
            "AKCp EAAC EAAM EZAK EZTK SK api_org_ cmVmd dapi doo_v1_ dop_v1_ dor_v1_ gho_ ghp_ ghr_ ghs_ ghu_ hf_ ico- "
            "lin_api_ npm_ ntn_ p8e- pnu_ pplx- pul- rdme_ rubygems_ s-s4t2af- s-s4t2ud- shippo_live_ shippo_test_ "
            "shpat_ shpca_ shppa_ shpss_ sk- ");
        return all;
    }();
    return prefixes;
}

/// Returns whether a text is a token. text: has only characters of tokens.
bool isKnownToken(std::string_view text)
{
    const auto bodyAt = [text](std::size_t at) {
        const std::string_view rest = text.substr(at, 64);
        return std::min(rest.find_first_not_of(lettersAndDigits), rest.size());
    };
    const auto [first, last] = tokenPrefixes().equal_range(text.substr(0, 2));
    if (std::any_of(first, last, [&](const auto &entry) {
            const TokenPrefix &prefix = entry.second;
            return text.starts_with(prefix.text) && text.size() >= prefix.text.size() + 8
                && bodyAt(prefix.text.size()) >= prefix.minBody;
        }))
        return true;
    const auto hasAt = [text](std::size_t at, std::string_view part) {
        return text.size() > at && text.substr(at).starts_with(part);
    };
    return (text.starts_with("SG.") && text.size() == 69) // SendGrid
        || (text.starts_with("xapp-") && hasAt(6, "-")) // Slack
        || (text.starts_with("A3-") && hasAt(9, "-") && bodyAt(3) == 6 && text.size() >= 39) // 1Password
        || (text.starts_with("s.") && text.size() == 26 && bodyAt(2) == 24) // Vault
        || ((text.starts_with("pat.") || text.starts_with("sat.")) && hasAt(26, ".") && bodyAt(27) == 24) // Harness
        || (text.starts_with("pat") && hasAt(17, ".") && bodyAt(18) == 64) // Airtable
        || (hasAt(4, "Q~") && text.size() >= 37) // Microsoft Entra
        || (hasAt(14, ".atlasv1.")) // Terraform
        || (text.size() == 40 && text.ends_with("_mmk")) // MaxMind
        || (hasAt(32, "-us") && bodyAt(0) == 32 && isNumeral(text.substr(35, 3))); // Mailchimp
}

std::string maskKnownTokens(std::string_view line)
{
    std::string masked;
    std::size_t copied = 0;
    std::size_t end = 0; // Of the characters of tokens at the current place
    for (std::size_t at = 0; at + minTokenBytes <= line.size(); ++at) {
        if (at < copied || (at > 0 && isLetterOrDigit(line[at - 1])))
            continue;
        for (end = std::max(end, at); end < line.size() && isTokenCharacter(line[end]);)
            ++end;
        if (end - at < minTokenBytes || !isKnownToken(line.substr(at, end - at)))
            continue;
        masked.append(line.substr(copied, at - copied)).append(secretMask);
        // The parameters of a hash have commas. A backslash at the end continues the line, or escapes a quote.
        end = line.substr(at).starts_with("$argon2") ? std::min(line.find_first_of(" \t\r\"'", at), line.size()) : end;
        copied = line[end - 1] == '\\' ? end - 1 : end;
    }
    return masked.append(line.substr(copied));
}

/// Masks what follows the host in the address of a chat web-hook, such as "slack+https://host/secret".
std::string maskChatAddresses(std::string line)
{
    for (const std::string_view mark :
         {"slack+http", "mattermost+http", "discord+http", "hooks.slack.com", "hooks.zapier.com", ".webhook.office.com",
          "discord.com/api/webhooks", "discordapp.com/api/webhooks", "api.telegram.org"}) {
        for (std::size_t at = line.find(mark); at != std::string::npos; at = line.find(mark, at + 1)) {
            const std::size_t end = std::min(line.find_first_of(" \t\r\"", at), line.size());
            const std::size_t host = at + mark.size() + (mark.ends_with("http") ? std::string_view("s://").size() : 0);
            const std::size_t slash = line.find_first_of("/?", host);
            if (slash != std::string::npos && slash + 1 < end)
                line.replace(slash + 1, end - slash - 1, secretMask);
        }
    }
    return line;
}

/// Returns a text without the first of these endings that it has, or nothing if it has none.
std::optional<std::string_view> withoutEnding(std::string_view text, WordList endings)
{
    for (const std::string_view ending : endings) {
        if (text.ends_with(ending))
            return text.substr(0, text.size() - ending.size());
    }
    return std::nullopt;
}

/// Returns whether the value of a parameter signs a URL. before: the line up to the equals sign, in lower case.
/// hasNext: an ampersand follows the value, so this may be a query without its URL.
bool isUrlSignature(std::string_view before, std::string_view value, bool hasNext)
{
    constexpr std::size_t minRandomBytes = 27; // SHA-1 in base64
    const WordList separators = {"?", "&", ";", "%3f", "%26", "\\u0026"};
    if (const auto start = withoutEnding(before, {"code", "mac", "s", "verify"})) // These can be harmless, too.
        return value.size() >= minRandomBytes && withoutEnding(*start, separators);
    const auto start = withoutEnding(before, {"sig", "sign", "signature"});
    if (!start || isListed(value, {"", "0", "1", "false", "true"}))
        return false;
    if (withoutEnding(*start, separators))
        return true;
    if (!before.ends_with("signature") && !start->empty() && isLetterOrDigit(start->back())) // As in "design"
        return false;
    const std::size_t name = start->find_last_not_of(nameCharacters) + 1; // It may have a prefix such as "x-amz-".
    return hasNext || withoutEnding(start->substr(0, name), {"?", "&", ";", "%", "\\"});
}

/// Masks the signatures in queries, also if the URL is escaped for JSON, XML, properties or another URL.
std::string maskUrlSignatures(std::string line)
{
    if (line.find_first_of("?&;%") == std::string::npos)
        return line;
    const std::string lower = toLowerCase(line);
    std::string masked;
    std::size_t copied = 0;
    std::size_t end = 0; // Of the value at the current place
    for (std::size_t at = 1; at < line.size(); at = std::max(at, copied) + 1) {
        const auto before = withoutEnding(std::string_view(lower).substr(0, at), {"\\=", "=", "%3d", "\\u003d"});
        if (!before)
            continue;
        end = std::min(line.find_first_of("&;#<>\"' \t\r", std::max(at, end)), line.size());
        if (!isUrlSignature(*before, std::string_view(lower).substr(at, end - at), line[end] == '&'))
            continue;
        masked.append(line, copied, at - copied).append(secretMask);
        copied = line[end - 1] == '\\' ? end - 1 : end; // It continues the line, or escapes a quote.
    }
    return masked.append(line, copied);
}

/// Returns where the password begins in a line of .pgpass, "host:5432:database:user:password", or npos.
std::size_t passwordOfPgpass(std::string_view line)
{
    std::vector<std::string_view> fields;
    std::size_t begin = 0;
    for (std::size_t colon = line.find(':'); colon != std::string_view::npos && fields.size() < 4;
         colon = line.find(':', begin)) {
        fields.push_back(line.substr(begin, colon - begin));
        begin = colon + 1;
    }
    const bool isEntry = fields.size() == 4 && begin < line.size() && !fields[3].empty()
        && line.find_first_of(" \t") >= begin && (fields[1] == "*" || (isNumeral(fields[1]) && fields[1].size() >= 4))
        && fields[2].find_first_not_of("0123456789abcdef.") != std::string_view::npos; // Not an IP address
    return isEntry ? begin : std::string_view::npos;
}

/// Masks the passwords of `curl -u user:password`, `mysql -pPASSWORD`, `redis-cli -a PASSWORD` and an ACL of Redis.
std::string maskPasswordsOfCommands(std::string_view line)
{
    const auto mentions = [line](std::string_view word) { return line.contains(word); };
    const bool isCurl = mentions("curl ");
    const bool isMysql = mentions("mysql") || mentions("mariadb");
    const bool isRedis = mentions("redis-cli ") || mentions("redis-benchmark ") || mentions("valkey");
    const bool isAcl = line.substr(std::min(line.find_first_not_of(" \t#"), line.size())).starts_with("user ")
        || mentions("SETUSER ");
    std::string masked;
    std::string_view previous;
    while ((isCurl || isMysql || isRedis || isAcl) && !line.empty()) {
        std::size_t end = line.find_first_of(" \t\r\"'");
        if (end != std::string_view::npos && (line[end] == '"' || line[end] == '\'')
            && (previous.starts_with('-') || line.starts_with('-')))
            end = line.find(line[end], end + 1);
        const std::string_view word = line.substr(0, line.find_first_of(" \t\r", end));
        std::size_t secret = std::string_view::npos;
        if (isCurl
            && (previous == "-u" || previous == "--user" || word.starts_with("-u") || word.starts_with("--user=")))
            secret = word.contains(':') ? word.find(':') + 1 : secret;
        else if (isMysql && word.starts_with("-p"))
            secret = 2;
        else if (isRedis && previous == "-a")
            secret = 0;
        else if (isAcl
                 && (word.starts_with('>') || word.starts_with('<') || (word.starts_with('#') && word.size() == 65)))
            secret = 1;
        masked.append(word.substr(0, secret))
            .append(secret < word.size() ? secretMask : "")
            .append(line.substr(word.size(), 1));
        previous = word.empty() ? previous : word;
        line.remove_prefix(std::min(word.size() + 1, line.size()));
    }
    return masked.append(line);
}

} // namespace

std::string maskSecretForms(std::string_view line)
{
    if (const std::size_t password = passwordOfPgpass(line); password != std::string_view::npos)
        return std::string(line.substr(0, password)).append(secretMask);
    return maskChatAddresses(maskKnownTokens(maskUrlSignatures(maskPasswordsOfCommands(line))));
}

} // namespace nesoi
