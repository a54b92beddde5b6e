// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/mentionindex.h"

#include "common/values/secretreferences.h"
#include "resource/canonicaljson.h"

#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

using MentionedNames = std::set<std::string_view>;

/// Returns the rest of each key that follows the opening in a canonical text, or only the empty name for too many.
MentionedNames findKeysAfter(std::string_view opening, std::string_view text)
{
    MentionedNames names;
    for (size_t at = 0; (at = text.find(opening)) != std::string_view::npos;) {
        text.remove_prefix(at + opening.size());
        const std::string_view name = text.substr(0, text.find('"'));
        text.remove_prefix(name.size());
        if (!name.empty() && text.starts_with("\": "))
            names.insert(name);
        if (names.size() > MentionIndex::maxMentions)
            return {std::string_view()};
    }
    return names;
}

/// lineStart: the line break and the indentation before the keys of the application.
MentionedNames findPinnedNames(std::string_view text, const std::string &lineStart)
{
    if (text.find("_secrets\": {") == std::string_view::npos) // It begins with a rare character, so this is quick.
        return {};
    const size_t begin = text.rfind(lineStart + '"' + std::string(secretPinsMember) + "\": {\n");
    if (begin == std::string_view::npos)
        return {};
    return findKeysAfter(lineStart + "  \"", text.substr(begin, text.find(lineStart + '}', begin) - begin));
}

MentionedNames findMentions(const Record *record)
{
    if (!record)
        return {};
    const std::string_view text = asStd(record->body());
    switch (record->pathKind()) {
    case ResourceKind::Host:
    case ResourceKind::Report:
    case ResourceKind::Health:
        return findKeysAfter("/app/", text);
    case ResourceKind::Application:
        return findPinnedNames(text, "\n  ");
    case ResourceKind::Rollout:
    case ResourceKind::Proposal:
        return findPinnedNames(text, "\n    ");
    default:
        return {};
    }
}

} // namespace

void MentionIndex::replace(const Record *before, const Record *after)
{
    const MentionedNames oldNames = findMentions(before);
    const MentionedNames newNames = findMentions(after);
    if (oldNames == newNames)
        return;
    const ResourcePath path = (after ? after : before)->path();
    for (const std::string_view name : oldNames) {
        const auto entry = m_paths.find({path.kind(), toByteArray(name)});
        entry->second.erase(path);
        if (entry->second.empty())
            m_paths.erase(entry);
    }
    for (const std::string_view name : newNames)
        m_paths[{path.kind(), toByteArray(name)}].insert(path);
}

std::vector<ResourcePath> MentionIndex::find(ResourceKind kind, const ResourcePath &mentioned) const
{
    std::vector<ResourcePath> paths;
    for (const QByteArray &name : {mentioned.name().toByteArray(), QByteArray()}) {
        if (const auto entry = m_paths.find({kind, name}); entry != m_paths.end())
            paths.insert(paths.end(), entry->second.begin(), entry->second.end());
    }
    return paths;
}

} // namespace nesoi
