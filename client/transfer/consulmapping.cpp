// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/consulmapping.h"
#include "common/files/advice/guessformat.h"
#include "common/files/formats/configfile.h"
#include "common/text/names.h"
#include "common/values/consulwalk.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

using KeyValues = MappedApplication::Values;

constexpr std::size_t maxMappedDepth = 63; ///< What nodes accept in `config` by default
constexpr std::size_t maxMappedBytes = maxFileDocumentBytes - 4096; ///< Leaves room for `name` and `updated_at`.
constexpr std::string_view configRoot = "config/";
constexpr std::string_view fileRoot = "app/";
constexpr const char *springDataKey = "/data";

/// Returns the keys that /v1/kv shows below config/NAME for an application.
KeyValues shownValues(const ConfigValue &document)
{
    KeyValues values;
    const std::optional<EffectiveFile> stored = effectiveFile(document);
    if (!stored)
        return values;
    visitConsulKeys({}, document.at("config"),
                    [&](const std::string &key, const std::string &value) { values.try_emplace(key, value); });
    if (stored->file.format == ConfigFormat::Yaml || stored->file.format == ConfigFormat::Properties)
        values.try_emplace(springDataKey, stored->file.bytes());
    return values;
}

bool hasOnlyStrings(const ConfigValue &value)
{
    return value.type == ConfigValue::Type::String
        || (value.type == ConfigValue::Type::Object && std::ranges::all_of(value.children, hasOnlyStrings));
}

/// Returns the object for keys whose first `offset` bytes are the same, and end with a slash.
///
/// A name keeps its slashes if its first part is also a key with a value, or if it would be nested too deeply.
ConfigValue nestKeys(KeyValues::const_iterator begin, KeyValues::const_iterator end, std::size_t offset,
                     std::size_t depth)
{
    ObjectBuilder object;
    while (begin != end) {
        const auto &[key, value] = *begin;
        const std::size_t slash = key.find('/', offset);
        std::string name = key.substr(offset, slash == std::string::npos ? slash : slash - offset);
        if (slash == std::string::npos || depth == maxMappedDepth || object.contains(name)) {
            if (key.size() > offset || !value.empty()) // Otherwise the empty object stands for this key.
                object.set(key.substr(offset), ConfigValue::string(value));
            ++begin;
            continue;
        }
        const std::string_view folder(key.data(), slash + 1);
        const auto last = std::find_if(begin, end, [&](const auto &one) { return !one.first.starts_with(folder); });
        object.set(std::move(name), nestKeys(begin, last, folder.size(), depth + 1));
        begin = last;
    }
    return std::move(object).finish();
}

ConfigValue membersWithConfig(ConfigValue config)
{
    ConfigValue members{ConfigValue::Type::Object};
    members.set("config", std::move(config));
    return members;
}

/// Returns the members of an application with this file, or null if the file is not valid in this format.
ConfigValue membersWithFile(ConfigFormat format, const DecodedText &decoded)
{
    const Result<ConfigValue, SyntaxError> config
        = parseConfig(format, decoded.text, {.maxDepth = maxMappedDepth, .maxAliasBytes = 1U << 20U});
    if (!config)
        return {};
    ConfigValue members = membersWithConfig(*config);
    members.set("config_file", ConfigFile{format, decoded.encoding, decoded.text}.toMember(*config));
    return members;
}

/// Returns the members with a file in the first format that gives the application all its keys, or else null.
ConfigValue chooseFileFormat(const MappedApplication &application, const DecodedText &decoded,
                             const std::vector<ConfigFormat> &formats)
{
    for (const ConfigFormat format : formats) {
        ConfigValue members = membersWithFile(format, decoded);
        if (application.isContainedIn(members))
            return members;
    }
    return {};
}

/// Returns the formats for the value of a key app/NAME, the most likely one first.
std::vector<ConfigFormat> formatsOfFile(const std::string &name, const DecodedText &decoded)
{
    using enum ConfigFormat;
    const ConfigFormat named = formatOfFileName(name);
    return {named == Text ? guessFormat(decoded.text) : named, Text, Json, Yaml, Toml, Properties, Env, Ini};
}

/// Returns the members if the only key is a whole file: config/NAME, or config/NAME/data of Spring. Otherwise null.
ConfigValue membersOfLoneKey(const MappedApplication &application)
{
    using enum ConfigFormat;
    const auto &[rest, value] = *application.values.begin();
    if (application.values.size() > 1 || (!rest.empty() && rest != springDataKey))
        return {};
    const DecodedText decoded = decodeText(value);
    if (rest.empty())
        return chooseFileFormat(application, decoded, {Text});
    const ConfigFormat guess = guessFormat(decoded.text);
    ConfigValue members = guess == Text
        ? ConfigValue()
        : chooseFileFormat(application, decoded, {guess == Yaml || guess == Json ? Yaml : Properties});
    return members.at("config").children.empty() ? ConfigValue() : std::move(members);
}

class KeyMapper
{
public:
    void add(ConsulKey key);
    ConsulMapping finish(std::size_t folders) &&;

private:
    /// The keys of one application.
    struct Group {
        std::optional<std::string> file;
        std::map<std::string, KeyValues> byPrefix;
    };

    MappedApplication resolvePrefixes(const std::string &name, Group group);
    void convertFile(MappedApplication &application);
    void convertValues(MappedApplication &application);
    void refuseValues(MappedApplication &application, const std::string &reason,
                      const std::function<bool(const KeyValues::value_type &)> &isRefused);

    std::map<std::string, Group> m_groups; ///< By the name of the application
    RefusedKeys m_refused;
};

void KeyMapper::add(ConsulKey key)
{
    const bool isFile = key.name.starts_with(fileRoot) && key.name.find('/', fileRoot.size()) == std::string::npos;
    const std::size_t root = key.name.starts_with(configRoot) ? configRoot.size() : 0;
    const std::string prefix = isFile ? key.name : key.name.substr(0, key.name.find('/', root));
    std::string name = prefix.substr(isFile ? fileRoot.size() : root);
    if (!isFile)
        std::ranges::replace(name, ',', '.');

    if (key.hasFlags)
        m_refused["Nesoi has no flags. If no program needs them, set `flags` to 0 in the file"].push_back(key.name);
    else if (key.hasNamespace)
        m_refused["Nesoi has no namespaces and partitions. Remove these fields from the file"].push_back(key.name);
    else if (!isName(name))
        m_refused["The name of an application must have 1 to 128 letters, digits, dots, hyphens or underscores. Rename "
                  "the first part of the key, or the part after config/ or app/"]
            .push_back(key.name);
    else if (isFile)
        m_groups[name].file = std::move(key.value);
    else
        m_groups[name].byPrefix[prefix].emplace(key.name.substr(prefix.size()), std::move(key.value));
}

ConsulMapping KeyMapper::finish(std::size_t folders) &&
{
    std::vector<MappedApplication> applications;
    for (auto &[name, group] : m_groups) {
        MappedApplication application = resolvePrefixes(name, std::move(group));
        if (application.file)
            convertFile(application);
        else if (!application.values.empty())
            convertValues(application);
        if (application.members.children.empty())
            continue;
        if (printIndented(application.members).size() > maxMappedBytes)
            std::ranges::move(application.keys(),
                              std::back_inserter(m_refused["/app/" + name + " would have more than 16 MiB. Spread "
                                                           + "the keys over several names below config/"]));
        else
            applications.push_back(std::move(application));
    }
    return {std::move(applications), std::move(m_refused), folders};
}

MappedApplication KeyMapper::resolvePrefixes(const std::string &name, Group group)
{
    MappedApplication application{.name = name, .file = std::move(group.file)};
    for (auto &[prefix, values] : group.byPrefix) {
        application.prefix = prefix;
        application.values = std::move(values);
        if (group.byPrefix.size() > 1)
            refuseValues(application, "Different prefixes would go to /app/" + name + ". Rename all but one",
                         [](const auto &) { return true; });
    }
    return application;
}

/// The other keys of the application may only repeat the file. They do so in an export from Nesoi's own view.
void KeyMapper::convertFile(MappedApplication &application)
{
    const DecodedText decoded = decodeText(application.file.value_or(""));
    const std::vector<ConfigFormat> formats = formatsOfFile(application.name, decoded);
    application.members = chooseFileFormat(application, decoded, formats);
    if (!application.members.children.empty())
        return;
    refuseValues(application,
                 "The key app/" + application.name + " is the whole configuration of /app/" + application.name
                     + ", and has other values. Rename it or these keys",
                 [](const auto &) { return true; });
    application.members = chooseFileFormat(application, decoded, formats);
}

void KeyMapper::convertValues(MappedApplication &application)
{
    KeyValues &values = application.values;
    if (values.size() > 1)
        refuseValues(application,
                     "An application is either one value or a folder of keys. Move the value into the folder",
                     [](const auto &entry) { return entry.first.empty(); });
    application.members = membersOfLoneKey(application);
    if (!application.members.children.empty())
        return;
    refuseValues(application,
                 "The value is not UTF-8. Encode it as text, or rename the key to app/NAME, which keeps any bytes",
                 [](const auto &entry) { return !isUtf8(entry.second); });
    if (!values.empty())
        application.members
            = membersWithConfig(values.begin()->first.empty() ? ConfigValue::string(values.begin()->second)
                                                              : nestKeys(values.begin(), values.end(), 1, 1));
}

void KeyMapper::refuseValues(MappedApplication &application, const std::string &reason,
                             const std::function<bool(const KeyValues::value_type &)> &isRefused)
{
    std::erase_if(application.values, [&](const KeyValues::value_type &entry) {
        if (!isRefused(entry))
            return false;
        m_refused[reason].push_back(application.prefix + entry.first);
        return true;
    });
}

} // namespace

std::string MappedApplication::newPrefix() const
{
    return prefix.starts_with(configRoot) ? prefix : std::string(configRoot) + prefix;
}

std::vector<std::string> MappedApplication::keys() const
{
    std::vector<std::string> names;
    if (file)
        names.push_back(std::string(fileRoot) + name);
    for (const auto &[rest, value] : values)
        names.push_back(prefix + rest);
    return names;
}

bool MappedApplication::isContainedIn(const ConfigValue &document) const
{
    if (file) {
        const std::optional<EffectiveFile> stored = effectiveFile(document);
        if (!stored || stored->file.bytes() != *file)
            return false;
    }
    return values.empty() || std::ranges::includes(shownValues(document), values);
}

std::vector<std::string> MappedApplication::lossesOf(const ConfigValue &document) const
{
    std::vector<std::string> losses;
    const ConfigValue *oldFile = document.find("config_file");
    const bool hasFile = oldFile != nullptr && hasFileMarker(*oldFile);
    const bool getsFile = members.find("config_file") != nullptr;
    if (hasFile && !getsFile)
        losses.emplace_back("its file");
    if (!hasFile && getsFile && oldFile != nullptr)
        losses.emplace_back("its field config_file");
    if (!getsFile && !hasOnlyStrings(document.at("config")))
        losses.emplace_back("the types of its values, which become strings");
    const KeyValues kept = shownValues(members);
    visitConsulKeys({}, document.at("config"), [&](const std::string &key, const std::string &value) {
        const auto next = kept.lower_bound(key);
        const bool isFilledFolder
            = key.ends_with('/') && value.empty() && next != kept.end() && next->first.starts_with(key);
        if (!isFilledFolder && !kept.contains(key))
            losses.push_back("the key " + std::string(configRoot) + name + key);
    });
    return losses;
}

ConsulMapping mapConsulKeys(std::vector<ConsulKey> keys)
{
    KeyMapper mapper;
    std::size_t folders = 0;
    for (auto key = keys.begin(); key != keys.end(); ++key) {
        const bool isImplied = key->name == configRoot || key->name == fileRoot
            || (key + 1 != keys.end() && (key + 1)->name.starts_with(key->name));
        if (isImplied && key->name.ends_with('/') && key->value.empty() && !key->hasFlags)
            ++folders;
        else
            mapper.add(std::move(*key));
    }
    return std::move(mapper).finish(folders);
}

} // namespace nesoi::client
