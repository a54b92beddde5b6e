// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/review/changedmembers.h"

#include "common/files/differences/changedkeys.h"
#include "common/files/differences/filecomparison.h"
#include "common/files/formats/folder.h"
#include "common/review/pinchanges.h"

#include <algorithm>
#include <map>
#include <utility>

namespace nesoi
{

namespace
{

/// A secret counts as one key, because the keys below it can be secrets, too.
void collectChangedKeys(const std::string &key, const ConfigValue *before, const ConfigValue *after,
                        const Secrets &secrets, std::vector<std::string> &keys)
{
    const auto isObject = [&secrets](const ConfigValue *value) {
        return value != nullptr && value->type == ConfigValue::Type::Object && !secrets.contains(*value);
    };
    if (!isObject(before) || !isObject(after)) {
        if (before == nullptr || after == nullptr || !haveSameValues(*before, *after))
            keys.push_back(key);
        return;
    }
    std::map<std::string, std::pair<const ConfigValue *, const ConfigValue *>> members;
    for (const ConfigValue &member : before->children)
        members[member.key].first = &member;
    for (const ConfigValue &member : after->children)
        members[member.key].second = &member;
    const std::string prefix = key.empty() ? "" : key + '.';
    for (const auto &[name, values] : members)
        collectChangedKeys(prefix + secrets.maskedKey(values.first ? *values.first : *values.second), values.first,
                           values.second, secrets, keys);
}

} // namespace

std::vector<std::string> changedMembers(const ConfigValue &before, const ConfigValue &after, const Secrets &secrets)
{
    std::vector<std::string> keys;
    collectChangedKeys({}, &before, &after, secrets, keys);
    return keys;
}

std::vector<std::string> changedKeysOfApplication(const ConfigValue &before, const ConfigValue &after,
                                                  const DifferenceOptions &options)
{
    ConfigValue first = before;
    ConfigValue second = after;
    const bool hasFolder = isFolder(first) && isFolder(second);
    Secrets secrets;
    for (ConfigValue *document : {&first, &second}) {
        document->remove("updated_at");
        if (hasFolder)
            document->remove("config");
        std::erase_if(document->children, isPinsMember);
        if (!options.showsSecrets)
            secrets.findInApplication(*document, options.schemas);
    }
    std::vector<std::string> keys = changedMembers(first, second, secrets);
    const bool hasOtherFile
        = std::erase_if(keys, [](const std::string &key) { return (key + '.').starts_with("config_file."); }) > 0;
    const bool isText = std::ranges::find(keys, "config") != keys.end();
    for (std::string &key : keys)
        key.erase(0, key.starts_with("config.") ? key.find('.') + 1 : 0);
    for (const DifferenceLine &line : describePinChanges(before, after))
        keys.push_back(line.place);
    if (hasFolder) {
        const ChangedKeys ofFiles
            = findChangedKeys(findChangedFiles(folderEntriesOf(before), folderEntriesOf(after)), options.schemas);
        keys.insert(keys.begin(), ofFiles.names.begin(), ofFiles.names.end());
    }
    if (!hasOtherFile || isText)
        return keys;
    const ConfigComparison comparison = compareConfigs(first, second, false, {});
    if (comparison.hasContradiction || !comparison.files.lines.empty() || (keys.empty() && !comparison.files.isEmpty()))
        keys.emplace_back(keys.empty() ? "the file" : "other lines");
    else if (keys.empty())
        keys.emplace_back("the file, with the same values");
    return keys;
}

} // namespace nesoi
