// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/configuration.h"

#include "base/foldercontent.h"
#include "common/files/formats/outline.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/text/names.h"

#include <algorithm>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Takes the files of a folder with the values of their secrets. source: the same with the references.
void setFolder(Configuration &configuration, const ConfigFile &source, const ConfigFile &resolved)
{
    const FolderContent stored = FolderContent::parse(source.text).value_or(FolderContent());
    FolderContent content = FolderContent::parse(resolved.text).value_or(FolderContent());
    for (const auto &[path, file] : content.files) {
        if (const auto before = stored.files.find(path); before == stored.files.end() || before->second != file)
            content.secrets.insert(path);
    }
    configuration.values = entriesOfFiles(content.files);
    configuration.bytes = content.print();
}

} // namespace

Result<Configuration, Error> configurationFor(const Instance &instance, std::string_view documentText)
{
    const Result<ConfigValue, SyntaxError> document = parseStrictJson(documentText);
    if (!document)
        return Error{"The node has not responded with JSON."};
    const std::optional<EffectiveFile> effective = effectiveFile(*document);
    const ConfigValue *values = document->find("config");
    if (!effective || values == nullptr)
        return Error{"The document has no `config` field."};

    InstanceConfig own{effective->file, *values, secretPinsOf(*document), secretMarksOf(*document)};
    // Compat(0.1.0): Such a node or client may have sorted `config`, and changed the spelling of its numbers.
    if (auto parsed = parseSource(own.file.format, own.file.text); parsed && haveSameValues(parsed->values, *values))
        own.values = std::move(parsed->values);
    const std::vector<std::string> names = patchNames(instance.labels, instance.host);
    if (const std::optional<std::string> cause = own.applyPatches(findPatches(*document, names)))
        return Error{*cause};
    Configuration configuration{.bytes = own.file.bytes(),
                                .format = own.file.format,
                                .values = std::move(own.values),
                                .storedFormat = effective->storedFormat,
                                .version = document->at("updated_at").text,
                                .pins = own.pins,
                                .marks = own.marks,
                                .file = own.pins.empty() ? ConfigFile() : own.file};
    // Compat(0.1.0): These nodes can store a `config` that disagrees with the file.
    if (effective->source == EffectiveFile::Source::Mismatch)
        configuration.warning = "`config` and `config_file` disagree, so `config` is used. Store the file again.";
    const auto isPatch = [&document](const std::string &name) { return document->at("for").find(name) != nullptr; };
    if (ignoresPatches(*document) && std::ranges::any_of(names, isPatch)) {
        configuration.warning += configuration.warning.empty() ? "" : " ";
        configuration.warning
            += "The field `for` is ignored, because an older release has stored it. Write it again, or remove it.";
    }
    return configuration;
}

Result<ConfigValue, Error> patchesToChange(const ConfigValue &document)
{
    const ConfigValue &patches = document.at("for");
    const ConfigValue *file = document.find("config_file");
    const bool hasOwnFile = file != nullptr && !hasFileMarker(*file) && !isFolder(document);
    if (hasOwnFile || (patches.type != ConfigValue::Type::Object && patches.type != ConfigValue::Type::Null))
        return Error{"/app/" + document.at("name").text + " has its own field named "
                     + (hasOwnFile ? "`config_file`" : "`for`")
                     + ", and Nesoi needs this name. Rename that field first."};
    return ignoresPatches(document) ? patches : patchesOf(document);
}

Result<Configuration, Error> withSecrets(Configuration configuration, const SecretValues &secrets, bool needsFile)
{
    if (secrets.empty())
        return configuration;
    const Result<SecretValues, SecretRefusal> encoded = withEncodedValues(secrets, configuration.marks);
    if (!encoded)
        return Error{encoded.error().detail};
    Result<ConfigValue, SecretRefusal> values = withSecretValues(std::move(configuration.values), *encoded);
    if (!values)
        return Error{values.error().detail};
    configuration.values = *std::move(values);
    configuration.bytes.clear();
    const ConfigFile source = std::exchange(configuration.file, {});
    const bool isBinary = encoded->contains(binaryReferenceOf(source));
    if (!needsFile && !isBinary)
        return configuration;
    const Result<ConfigFile, SecretRefusal> file = withSecretValues(source, *encoded);
    if (!file)
        return Error{file.error().detail};
    if (isBinary) // The same value as after a start from the file alone
        configuration.values.text = file->text;
    configuration.bytes = file->bytes();
    if (source.format == ConfigFormat::Folder)
        setFolder(configuration, source, *file);
    configuration.secretWarnings = warnOfMisreadSecrets(source, *encoded);
    return configuration;
}

std::string documentToKeep(const std::string &documentText, const SecretValues &secrets)
{
    if (secrets.empty())
        return documentText;
    JsonMembers values;
    for (const auto &[name, value] : secrets)
        values[name] = jsonString(value);
    return printCompact(jsonObject({{"document", jsonString(documentText)}, {"secrets", jsonObject(values)}}));
}

std::optional<Configuration> keptConfigurationFor(const Instance &instance, std::string_view kept, bool needsFile)
{
    const ConfigValue wrapper = parseResponse(kept);
    Result<Configuration, Error> configuration
        = configurationFor(instance, wrapper.find("config") != nullptr ? kept : wrapper.at("document").text);
    if (!configuration)
        return std::nullopt;
    SecretValues secrets;
    for (const auto &[name, id] : configuration->pins) {
        const ConfigValue &value = wrapper.at("secrets").at(name);
        if (wrapper.find("config") != nullptr || value.type != ConfigValue::Type::String)
            return std::nullopt;
        secrets[name] = value.text;
    }
    configuration = withSecrets(*std::move(configuration), secrets, needsFile);
    return configuration ? std::optional(*std::move(configuration)) : std::nullopt;
}

} // namespace nesoi::client
