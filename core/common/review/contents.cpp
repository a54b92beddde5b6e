// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/review/contents.h"

#include "common/values/memberindex.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

FolderFiles filesOfEntries(const ConfigValue &entries)
{
    FolderFiles files;
    for (ChangedFile &file : findChangedFiles({}, entries))
        files.emplace(std::move(file.path), *std::move(file.after));
    return files;
}

/// Masks each file in the patches of a folder as the folder's own files are masked.
ConfigValue maskPatchesOfFolder(ConfigValue patches, FileMasking masking)
{
    for (ConfigValue &patch : patches.children) {
        for (ConfigValue &entry : patch.children) {
            std::optional<ConfigFile> file = fileOfEntry(entry);
            masking.path = entry.key;
            std::string shown = file ? maskFile(*file, masking) : std::string();
            if (file && shown != std::exchange(file->text, shown))
                entry = entryOfFile(entry.key, *file);
            else if (!file && entry.type != ConfigValue::Type::Null)
                entry = {.type = ConfigValue::Type::String, .text = std::string(secretMask), .key = entry.key};
        }
    }
    return patches;
}

void addSecretsAtSamePlaces(Secrets &secrets, const ConfigValue &patch, const ConfigValue &values,
                            const Secrets &ofValues)
{
    if (ofValues.contains(values))
        return secrets.add(patch);
    if (patch.type == ConfigValue::Type::Array) {
        for (std::size_t i = 0; i < std::min(patch.children.size(), values.children.size()); ++i)
            addSecretsAtSamePlaces(secrets, patch.children[i], values.children[i], ofValues);
    } else if (!patch.children.empty()) {
        const MemberIndex members(values);
        for (const ConfigValue &member : patch.children) {
            if (const ConfigValue *value = members.find(member.key))
                addSecretsAtSamePlaces(secrets, member, *value, ofValues);
        }
    }
}

/// Also masks what is a secret only in the configuration that a patch gives, such as the first of several documents.
ConfigValue maskPatchesOfFile(const ConfigValue &document, ConfigFormat format, const FileMasking &masking)
{
    Secrets secrets = masking.known;
    const ConfigValue &patches = document.at("for");
    constexpr std::size_t maxPatchedValueBytes = 64U << 20U;
    if (patches.children.size() * printCompact(document.at("config")).size() > maxPatchedValueBytes)
        return secrets.masked(patches); // The differences have the same limit.
    for (const ConfigValue &patch : patches.children) {
        ConfigValue values = document.at("config");
        patchValues(values, patch, format);
        Secrets ofInstance;
        ofInstance.findInConfig(values, masking.schemas, masking.application);
        if (ofInstance.contains(values))
            secrets.add(patch);
        else
            addSecretsAtSamePlaces(secrets, patch, patchTarget(values, format), ofInstance);
    }
    return secrets.masked(patches);
}

} // namespace

ApplicationContents ApplicationContents::of(const ConfigValue &document, const DifferenceOptions &options)
{
    const ConfigValue &entries = folderEntriesOf(document);
    ApplicationContents contents{.isFolder = entries.type == ConfigValue::Type::Object};
    if (contents.isFolder)
        contents.files = filesOfEntries(entries);
    else if (std::optional<EffectiveFile> effective = effectiveFile(document))
        contents.files.emplace("", std::move(effective->file));
    if (!patchesOf(document).children.empty())
        contents.patches = printIndented(document.at("for"));
    if (options.showsSecrets)
        return contents;

    FileMasking masking{.schemas = options.schemas, .application = document.at("name").text};
    if (!contents.isFolder)
        masking.known.findInApplication(document, options.schemas);
    const auto replace = [&contents](std::string &text, std::string shown) {
        contents.isMasked = contents.isMasked || shown != text;
        text = std::move(shown);
    };
    if (contents.patches) {
        const ConfigFormat format = contents.files.empty() ? ConfigFormat::Json : contents.files.begin()->second.format;
        replace(*contents.patches,
                printIndented(contents.isFolder ? maskPatchesOfFolder(document.at("for"), masking)
                                                : maskPatchesOfFile(document, format, masking)));
    }
    for (auto &[path, file] : contents.files) {
        masking.path = path;
        replace(file.text, maskFile(file, masking));
    }
    return contents;
}

} // namespace nesoi
