// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/patchedit.h"

#include "common/files/differences/difference.h"
#include "common/files/editing/spelling.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/files/patches/writtenvalues.h"
#include "common/values/memberindex.h"
#include "editor/text/jsontext.h"
#include "editor/text/masking.h"
#include "resource/application.h"

#include <array>
#include <optional>
#include <set>

namespace nesoi
{

namespace
{

/// The values of one key. Each is null if the key is missing there.
struct EditedKey {
    const ConfigValue *shared; ///< In the file without patches
    const ConfigValue *typed;
    const ConfigValue *shown = nullptr; ///< In the file with the old patch
    const ConfigValue *old = nullptr; ///< In the old patch
};

/// Returns whether two values are equal, also in their spelling.
bool areWrittenAlike(const ConfigValue *one, const ConfigValue *other)
{
    return one && other ? writtenValuesOf(*one) == writtenValuesOf(*other) : one == other;
}

/// Returns the patch that gives a key its typed value, or nothing if it needs none. What the user has not touched stays
/// in the patch, even if it equals the shared value.
std::optional<ConfigValue> patchOfKey(const EditedKey &key)
{
    if (key.old && areWrittenAlike(key.shown, key.typed))
        return *key.old;
    if (areWrittenAlike(key.shared, key.typed))
        return std::nullopt;
    if (!key.typed)
        return ConfigValue{.key = key.shared->key, .spelling = "null"}; // Without a spelling, it would be a flag.
    if (!key.shared || key.shared->type != ConfigValue::Type::Object || key.typed->type != ConfigValue::Type::Object)
        return *key.typed;
    const ConfigValue none;
    const MemberIndex shared(*key.shared);
    const MemberIndex typed(*key.typed);
    const MemberIndex shown(key.shown ? *key.shown : none);
    const MemberIndex old(key.old ? *key.old : none);
    ConfigValue patch{.type = ConfigValue::Type::Object, .key = key.typed->key};
    std::set<std::string_view> names;
    for (const ConfigValue *object : {key.old ? key.old : &none, key.typed, key.shared}) {
        for (const ConfigValue &member : object->children) {
            const std::string &name = member.key;
            if (!names.insert(name).second)
                continue;
            if (auto part = patchOfKey({shared.find(name), typed.find(name), shown.find(name), old.find(name)}))
                patch.children.push_back(*std::move(part));
        }
    }
    return patch.children.empty() ? std::nullopt : std::optional(std::move(patch));
}

/// Returns the values that patches change, with their spelling.
ConfigValue spelledValuesOf(const ConfigFile &file)
{
    auto source = parseSource(file.format, file.text);
    const ConfigValue values = source ? patchTarget(source->values, file.format) : ConfigValue();
    return values.type == ConfigValue::Type::Null ? ConfigValue{ConfigValue::Type::Object} : values;
}

/// Returns the spelling that writes the values as they were typed.
std::string typedSpelling(const ConfigFile &shared, const ConfigFile &typed)
{
    const ConfigValue before = spelledValuesOf(shared);
    const ConfigValue after = spelledValuesOf(typed);
    const auto whole = FilePatch::read(typed, typed.format); // It tells which keys have no quotes.
    FilePatch patch = whole ? *whole : FilePatch();
    patch.values = patchOfKey({&before, &after}).value_or(ConfigValue());
    return printSpelling(shared, std::move(patch));
}

} // namespace

PatchEdit PatchEdit::of(const QByteArray &document, const std::string &label, const QByteArray &text)
{
    ConfigValue application = parseJsonOrNull(asStd(document));
    const InstanceConfig shared = InstanceConfig::of(application);
    const ConfigFile typed{shared.file.format, shared.file.encoding, text.toStdString()};
    const auto wanted = parseConfig(typed.format, typed.text);
    if (!wanted)
        return {.document = {}, .problem = tr("The file has a syntax error.")};
    ConfigValue patches = patchesOf(application);
    const ConfigValue *old = patches.find(label);
    InstanceConfig result = shared;
    static_cast<void>(result.applyPatches(findPatches(application, {label}))); // Otherwise, it was not shown.
    const std::array values{spelledValuesOf(shared.file), spelledValuesOf(typed), spelledValuesOf(result.file)};
    ConfigValue patch = patchOfKey({&values.at(0), &values.at(1), &values.at(2), old})
                            .value_or(ConfigValue{ConfigValue::Type::Object});
    if (patch.type != ConfigValue::Type::Object)
        return {.document = {}, .problem = tr("A patch needs a file with keys at its top level.")};

    for (ConfigValue &entry : patch.children) { // A patch replaces whole files of a folder.
        if (typed.format == ConfigFormat::Folder && entry.type == ConfigValue::Type::Object)
            entry = wanted->at(entry.key);
    }
    patch = parseJsonOrNull(printCompact(patch)); // As it is stored
    patch.key = label;
    std::optional<std::string> failure;
    const auto worksWith = [&](const std::string &spelling) {
        patch.spelling = spelling;
        result = shared;
        failure = result.applyPatches({patch});
        return !failure && haveSameValues(result.values, *wanted)
            && (typed.format == ConfigFormat::Json || areReadAlike(result.file, typed));
    };
    // As with `nesoi apply`, a patch gets a spelling only if programs would read its values alone differently.
    if (!worksWith(old ? old->spelling : "") && !worksWith(typedSpelling(shared.file, typed))) {
        const std::vector<ConfigDifference> lost = findDifferences(&result.values, &*wanted, nullptr);
        const QString key = lost.empty() || lost.front().key.empty() ? QStringLiteral("config")
                                                                     : QString::fromStdString(lost.front().key);
        //: %1: a key such as "pool.max". Do not translate "null".
        const QString problem = tr("A patch cannot hold this change of “%1”. It cannot set null, and changes only the "
                                   "first document of a file. Make the change for all instances.");
        return {.document = {}, .problem = failure ? QString::fromStdString(*failure) : problem.arg(maskedText(key))};
    }
    if (patch.children.empty())
        patches.remove(label);
    else
        patches.set(label, std::move(patch));
    const bool isChanged = !changedPatches(patchesOf(application), patches).empty();
    setPatches(application, std::move(patches));
    const QByteArray changed
        = canonicalJson(toByteArray(printIndented(application)), "/app/" + toByteArray(application.at("name").text));
    return {.document = isChanged ? changed : document, .losesLayout = result.file.text != typed.text};
}

} // namespace nesoi
