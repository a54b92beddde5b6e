// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/consulexport.h"
#include "base/document.h"
#include "common/text/encoding.h"
#include "common/text/webencoding.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns the first bytes of a file as UTF-8. Lines that begin with # or // become blank, so that the others keep
/// their numbers.
std::optional<std::string> readWithoutComments(const UploadFile &file, std::uint64_t maxBytes)
{
    std::string bytes(static_cast<std::size_t>(std::min(file.size(), maxBytes)), '\0');
    for (std::size_t done = 0; done < bytes.size();) {
        const std::size_t count = file.read(done, std::span(bytes).subspan(done)).value_or(0);
        if (count == 0)
            return std::nullopt;
        done += count;
    }
    std::string text = normalizeUnicode(bytes);
    for (std::size_t at = 0; (at = text.find_first_not_of(" \t\r\n", at)) != std::string::npos;) {
        const std::size_t length = std::min(text.find('\n', at), text.size()) - at;
        if (text[at] == '#' || text.compare(at, 2, "//") == 0)
            text.replace(at, length, length, ' ');
        at += length;
    }
    return text;
}

/// Returns a member of an entry. `consul kv import` also accepts the capital letters of Consul's HTTP API.
const ConfigValue *findEntryMember(const ConfigValue &entry, std::string_view name, std::string_view capitalized)
{
    const ConfigValue *member = entry.find(name);
    return member != nullptr ? member : entry.find(capitalized);
}

bool differsFromDefault(const ConfigValue *member, std::string_view standard)
{
    return member != nullptr && !member->text.empty() && member->text != standard;
}

Result<ConsulKey, Error> parseConsulEntry(const ConfigValue &entry)
{
    using Type = ConfigValue::Type;
    const ConfigValue *key = findEntryMember(entry, "key", "Key");
    const ConfigValue *value = findEntryMember(entry, "value", "Value");
    if (key == nullptr || key->type != Type::String || value == nullptr
        || (value->type != Type::String && value->type != Type::Null))
        return Error{"The entry in line " + std::to_string(entry.line)
                     + " needs the strings `key` and `value`. Name a file from `nesoi export` or `consul kv export`."};
    std::optional<std::string> bytes = decodeBase64(value->text);
    if (!bytes)
        return Error{"The value of " + key->text.substr(0, 200) + " in line " + std::to_string(value->line)
                     + " is not Base64. Encode it with `base64 -w0`, or export the keys again."};
    const ConfigValue *flags = findEntryMember(entry, "flags", "Flags");
    return ConsulKey{.name = key->text,
                     .value = *std::move(bytes),
                     .hasFlags = differsFromDefault(flags, "0") && !haveSameValues(*flags, {Type::Number, "0"}),
                     .hasNamespace = differsFromDefault(findEntryMember(entry, "namespace", "Namespace"), "default")
                         || differsFromDefault(findEntryMember(entry, "partition", "Partition"), "default")};
}

} // namespace

bool isConsulExport(const UploadFile &file)
{
    const std::string text = readWithoutComments(file, 65536).value_or("");
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    return first != std::string::npos && text[first] == '[';
}

Result<std::vector<ConsulKey>, Error> readConsulExport(const UploadFile &file)
{
    if (file.size() > maxBodyBytes)
        return Error{"An export of Consul may have at most 256 MiB. Export it in parts: consul kv export PREFIX"};
    const std::optional<std::string> text = readWithoutComments(file, file.size());
    if (!text)
        return Error{"The file cannot be read to its end."};
    if (!isUtf8(*text))
        return Error{"The file is neither UTF-8 nor UTF-16. Save it as UTF-8, or export the keys again."};
    const Result<ConfigValue, SyntaxError> entries = parseConfig(ConfigFormat::Json, *text);
    if (!entries)
        return Error{"The file is not valid JSON at " + entries.error().message() + ". Export the keys again."};
    std::vector<ConsulKey> keys;
    for (const ConfigValue &entry : entries->children) {
        Result<ConsulKey, Error> key = parseConsulEntry(entry);
        if (!key)
            return key.error();
        keys.push_back(*std::move(key));
    }
    const auto members
        = [](const ConsulKey &key) { return std::tie(key.name, key.value, key.hasFlags, key.hasNamespace); };
    std::ranges::sort(keys, {}, members);
    keys.erase(std::ranges::unique(keys, {}, members).begin(), keys.end());
    if (const auto twice = std::ranges::adjacent_find(keys, {}, &ConsulKey::name); twice != keys.end())
        return Error{"The file has two different entries for " + twice->name.substr(0, 200) + ". Remove one."};
    return keys;
}

} // namespace nesoi::client
