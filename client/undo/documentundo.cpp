// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "undo/documentundo.h"

#include "base/apipath.h"
#include "base/parsedfile.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "common/values/memberindex.h"
#include "net/resourcechanges.h"
#include "undo/fileundo.h"
#include "undo/valueundo.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

UndoValues addressesOf(const UndoVersions<ConfigValue> &values)
{
    return values.map([](const ConfigValue &value) { return &value; });
}

/// Calls a function with each key of three objects in sorted order, and with its values.
void forEachUndoMember(const UndoValues &objects,
                       const std::function<void(const std::string &, const UndoValues &)> &function)
{
    const ConfigValue none;
    std::set<std::string> keys;
    const auto members = objects.map([&](const ConfigValue *object) {
        for (const ConfigValue &member : (object != nullptr ? *object : none).children)
            keys.insert(member.key);
        return MemberIndex(object != nullptr ? *object : none);
    });
    for (const std::string &key : keys)
        function(key, members.map([&key](const MemberIndex &index) { return index.find(key); }));
}

/// Sorts keys as a node does. So the client recognizes its own write after a lost response.
void sortKeysLikeNode(ConfigValue &value, bool isApplication)
{
    if (value.type == ConfigValue::Type::Object)
        std::ranges::sort(value.children, {}, &ConfigValue::key);
    for (ConfigValue &child : value.children) {
        if (!isApplication || (child.key != "config" && child.key != "for"))
            sortKeysLikeNode(child, false);
    }
}

/// Returns the members of an application that are neither its file, nor its patches, nor its pins.
ConfigValue withoutConfiguration(ConfigValue document)
{
    if (isFolder(document) || hasFileMarker(document.at("config_file")))
        document.remove("config_file");
    if (document.at("for").type == ConfigValue::Type::Object && !ignoresPatches(document))
        document.remove("for");
    document.remove("config");
    document.remove(spellingMember);
    std::erase_if(document.children, isPinsMember);
    return document;
}

/// Takes back a change of an application part by part, and collects the conflicts of all parts.
class ApplicationUndo
{
public:
    ApplicationUndo(const UndoVersions<ConfigValue> &documents, std::span<const ConfigValue> schemas)
        : m_documents(documents)
        , m_schemas(schemas)
        , m_result(documents.current)
    {
    }

    Undone<ConfigValue> run() &&;

private:
    void undoConfiguration();
    void takeConfigurationBefore();
    ConfigValue undoEntries(const UndoValues &folders, const std::string &prefix);
    void undoPatches();
    std::optional<ConfigValue> undoPatch(const std::string &label, const UndoValues &patches);
    void undoOtherMembers();
    void undoPins();
    void addConflicts(const UndoConflicts &conflicts, const std::string &prefix = {});

    const UndoVersions<ConfigValue> &m_documents;
    std::span<const ConfigValue> m_schemas;
    ConfigValue m_result;
    UndoConflicts m_conflicts;
};

Undone<ConfigValue> ApplicationUndo::run() &&
{
    undoConfiguration();
    undoOtherMembers();
    undoPatches();
    if (m_conflicts.empty())
        undoPins();
    if (!m_conflicts.empty())
        return std::move(m_conflicts);
    sortKeysLikeNode(m_result, true);
    return std::move(m_result);
}

void ApplicationUndo::undoConfiguration()
{
    const auto files = m_documents.map(
        [](const ConfigValue &document) { return effectiveFile(document).value_or(EffectiveFile()).file; });
    if (const ConfigFile *whole = files.choose(std::equal_to())) {
        if (whole == &files.before)
            takeConfigurationBefore();
        return;
    }
    const UndoVersions<bool> areFolders = m_documents.map(isFolder);
    if (areFolders.before != areFolders.current || areFolders.changed != areFolders.current)
        return addConflicts(
            {{"the configuration, which is a folder in only some of the versions", files.current.text}});
    if (areFolders.current)
        return m_result.set(
            "config", undoEntries(m_documents.map([](const ConfigValue &one) { return one.find("config"); }), {}));
    const Undone<ConfigFile> file = undoInFile(files, m_schemas);
    if (!file)
        return addConflicts(file.error());
    if (*file == files.current)
        return;
    Result<ConfigValue, Error> document = withConfigFile(m_result, file->bytes(), file->format);
    if (!document)
        return addConflicts({{"the layout of the file", {}}});
    if (hasFileMarker(m_result.at("config_file")))
        m_result = *std::move(document);
    else
        m_result.set("config", document->at("config"));
}

void ApplicationUndo::takeConfigurationBefore()
{
    const auto hasFile = [](const ConfigValue &one) { return isFolder(one) || hasFileMarker(one.at("config_file")); };
    m_result.set("config", m_documents.before.at("config"));
    if (hasFile(m_documents.before))
        m_result.set("config_file", m_documents.before.at("config_file"));
    else if (hasFile(m_result))
        m_result.remove("config_file");
}

/// folders: the entries of folders, or of their patches.
ConfigValue ApplicationUndo::undoEntries(const UndoValues &folders, const std::string &prefix)
{
    ConfigValue merged{ConfigValue::Type::Object};
    forEachUndoMember(folders, [&](const std::string &path, const UndoValues &entries) {
        if (const ConfigValue *const *whole = entries.choose(areWrittenAlike)) {
            if (*whole != nullptr)
                merged.children.push_back(**whole);
            return;
        }
        const auto files = entries.map(
            [](const ConfigValue *entry) { return entry != nullptr ? fileOfEntry(*entry) : std::nullopt; });
        if (!files.before || !files.changed || !files.current)
            return addConflicts({{path, files.current ? files.current->text : ""}}, prefix);
        const Undone<ConfigFile> file = undoInFile({*files.before, *files.changed, *files.current}, m_schemas, path);
        if (!file)
            return addConflicts(file.error(), prefix + path + ": ");
        merged.children.push_back(entryOfFile(path, *file));
    });
    return merged;
}

void ApplicationUndo::undoPatches()
{
    const UndoVersions<ConfigValue> all = m_documents.map(patchesOf);
    ConfigValue merged = all.current;
    forEachUndoMember(addressesOf(all), [&](const std::string &label, const UndoValues &patches) {
        if (std::optional<ConfigValue> patch = undoPatch(label, patches))
            merged.set(label, *std::move(patch));
        else
            merged.remove(label);
    });
    // This also corrects the patchedFlag of a file that has returned.
    if (!all.current.children.empty() || !merged.children.empty() || m_result.at("config_file").find(patchedFlag))
        setPatches(m_result, std::move(merged));
}

std::optional<ConfigValue> ApplicationUndo::undoPatch(const std::string &label, const UndoValues &patches)
{
    if (const ConfigValue *const *whole = patches.choose(areWrittenAlike))
        return *whole != nullptr ? std::optional(**whole) : std::nullopt;
    const std::string prefix = "patch " + label + ": ";
    if (isFolder(m_result)) {
        ConfigValue entries = undoEntries(patches, prefix);
        return entries.children.empty() ? std::nullopt : std::optional(std::move(entries));
    }
    // The spelling of a patch is a small file, which is merged by itself.
    const auto values = patches.map([](const ConfigValue *patch) {
        return patch != nullptr ? std::optional(ConfigValue{patch->type, patch->text, patch->children}) : std::nullopt;
    });
    Secrets secrets;
    const auto addressOf = [&](const std::optional<ConfigValue> &patch) {
        if (patch)
            secrets.findInConfig(*patch, m_schemas);
        return patch ? &*patch : nullptr;
    };
    const UndoValues addresses = values.map(addressOf);
    Undone<std::optional<ConfigValue>> patch = undoInValues(addresses, secrets);
    const ConfigFormat format = effectiveFile(m_result).value_or(EffectiveFile()).file.format;
    const Undone<ConfigFile> spelling = undoInFile(patches.map([format](const ConfigValue *one) {
        return ConfigFile{.format = format, .text = one != nullptr ? one->spelling : ""};
    }),
                                                   m_schemas);
    if (!patch || !spelling) {
        addConflicts(patch ? spelling.error() : patch.error(), prefix);
        return std::nullopt;
    }
    if (*patch)
        (*patch)->spelling = spelling->text;
    return *std::move(patch);
}

void ApplicationUndo::undoOtherMembers()
{
    const UndoVersions<ConfigValue> others = m_documents.map(withoutConfiguration);
    Secrets secrets;
    for (const ConfigValue *members : {&others.before, &others.changed, &others.current})
        secrets.findInApplication(*members, m_schemas);
    const Undone<std::optional<ConfigValue>> undone = undoInValues(addressesOf(others), secrets);
    if (!undone)
        return addConflicts(undone.error(), "(document) ");
    const ConfigValue merged = undone->value_or(ConfigValue());
    for (const ConfigValue &member : others.current.children) {
        if (merged.find(member.key) == nullptr && areWrittenAlike(&member, m_result.find(member.key)))
            m_result.remove(member.key);
    }
    for (const ConfigValue &member : merged.children)
        m_result.set(member.key, member);
}

/// Pins the secrets that the result refers to. A reference that returns gets the version that it had, unless the
/// application uses that secret in another place by now.
void ApplicationUndo::undoPins()
{
    const UndoVersions<SecretPins> all = m_documents.map(pinsOfReferences);
    SecretPins merged = pinsOfReferences(m_result);
    for (auto &[name, pin] : merged) {
        const auto pins = all.map([&](const SecretPins &one) { return one.contains(name) ? one.at(name) : ""; });
        const std::string *chosen = pins.choose(std::equal_to());
        if (pins.before.empty() || pins.current.empty())
            pin = !pins.current.empty() ? pins.current : !pins.before.empty() ? pins.before : pin;
        else if (chosen != nullptr)
            pin = *chosen;
        else if (pins.changed.empty() && (pins.before == textPin) == (pins.current == textPin))
            pin = pins.current;
        else
            addConflicts({{"secret " + name, pins.current}});
    }
    if (merged == all.current)
        return;
    std::erase_if(merged, [](const auto &pin) { return pin.second == textPin; });
    std::erase_if(m_result.children, isPinsMember);
    setPins(m_result, merged);
}

void ApplicationUndo::addConflicts(const UndoConflicts &conflicts, const std::string &prefix)
{
    for (const UndoConflict &conflict : conflicts)
        m_conflicts.push_back({prefix + conflict.place, conflict.content});
}

} // namespace

Undone<ConfigValue> undoInDocument(const std::string &path, const UndoVersions<ConfigValue> &documents,
                                   std::span<const ConfigValue> schemas)
{
    const UndoVersions<ConfigValue> own
        = documents.map([&path](const ConfigValue &document) { return withoutAddedMembers(path, document); });
    const UndoVersions<std::string> texts = own.map(printCompact);
    if (const std::string *whole = texts.choose(std::equal_to()))
        return whole == &texts.before ? documents.before : documents.current;
    if (matchesPath(path, {"/app/*"}))
        return ApplicationUndo(own, schemas).run();
    Secrets secrets;
    for (const ConfigValue *document : {&own.before, &own.changed, &own.current}) {
        if (isSchemaPath(path))
            secrets.findInSchema(*document);
        else
            secrets.findInConfig(*document);
    }
    const Undone<std::optional<ConfigValue>> undone = undoInValues(addressesOf(own), secrets);
    if (!undone)
        return undone.error();
    ConfigValue document = undone->value_or(ConfigValue());
    if (!isSchemaPath(path))
        sortKeysLikeNode(document, false);
    return document;
}

} // namespace nesoi::client
