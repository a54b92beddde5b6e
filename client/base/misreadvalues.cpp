// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/misreadvalues.h"
#include "common/files/differences/difference.h"
#include "common/files/formats/readers.h"
#include "common/values/secretreferences.h"

#include <map>

namespace nesoi::client
{

namespace
{

/// Replaces each reference by a simple value, because no program reads the reference itself.
std::string withSampleSecrets(std::string text)
{
    for (const SecretReference &reference : findSecretReferences(text))
        text.replace(reference.begin, reference.end - reference.begin, reference.end - reference.begin, 'x');
    return text;
}

void collectMisreadValues(ConfigFormat format, const ConfigValue &before, const ConfigValue &after,
                          const std::string &key, std::vector<std::string> &warnings)
{
    std::map<std::string_view, const ConfigValue *> oldMembers;
    for (const ConfigValue &member : before.children)
        oldMembers.emplace(member.key, &member);
    const ConfigValue missing;
    for (const ConfigValue &member : after.children) {
        const ConfigValue *old = oldMembers[member.key];
        collectMisreadValues(format, old != nullptr ? *old : missing, member, keyOfMember(key, member.key, true),
                             warnings);
    }
    if (before.text == after.text)
        return;
    ReaderNames readers = findMisreaders(format, withSampleSecrets(after.text), withSampleSecrets(after.spelling));
    if (quoteAround(before.text, before.spelling) != '\0') { // The file is not meant for a reader that keeps quotes.
        for (const std::string_view reader : findMisreaders(format, "x", "'x'"))
            std::erase(readers, reader);
    }
    if (!readers.empty())
        warnings.push_back(describeMisreading(format, readers, "the value of " + key));
}

} // namespace

std::vector<std::string> warnOfMisreadValues(ConfigFormat format, const ConfigValue &before, const ConfigValue &after)
{
    std::vector<std::string> warnings;
    if (hasOnlyStringValues(format))
        collectMisreadValues(format, before, after, {}, warnings);
    return warnings;
}

} // namespace nesoi::client
