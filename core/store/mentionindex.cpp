// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/mentionindex.h"

#include "common/values/secretreferences.h"
#include "resource/canonicaljson.h"

#include <QVarLengthArray>

#include <algorithm>
#include <string>
#include <string_view>

namespace nesoi
{

namespace
{

using MentionedNames = QVarLengthArray<std::string_view, 16>; ///< In order, each once.

size_t hashOfMention(ResourceKind kind, std::string_view name)
{
    return std::hash<std::string_view>()(name) + size_t(kind);
}

/// Returns the rest of each key that follows the opening in a canonical text, or only the empty name for too many.
MentionedNames findKeysAfter(std::string_view opening, std::string_view text)
{
    MentionedNames names;
    for (size_t at = 0; (at = text.find(opening)) != std::string_view::npos;) {
        text.remove_prefix(at + opening.size());
        const std::string_view name = text.substr(0, text.find('"'));
        text.remove_prefix(name.size());
        if (name.empty() || !text.starts_with("\": "))
            continue;
        const auto *place = std::lower_bound(names.cbegin(), names.cend(), name);
        if (place == names.cend() || *place != name)
            names.insert(place, name);
        if (size_t(names.size()) > MentionIndex::maxMentions)
            return {std::string_view()};
    }
    return names;
}

/// lineStart: the line break and the indentation before the keys of the application.
MentionedNames findPinnedNames(std::string_view text, const std::string &lineStart)
{
    if (!text.contains("_secrets\": {")) // It begins with a rare character, so this is quick.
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
    MentionedNames names = findMentions(before);
    for (const std::string_view name : names)
        m_mentions.erase(Mention{hashOfMention(before->pathKind(), name), before});
    if (!before || !after || before->body() != after->body()) // A heartbeat repeats the text.
        names = findMentions(after);
    for (const std::string_view name : names)
        m_mentions.insert({hashOfMention(after->pathKind(), name), after});
}

std::vector<RecordPointer> MentionIndex::find(ResourceKind kind, const ResourcePath &mentioned) const
{
    std::vector<RecordPointer> records;
    for (const size_t name : {hashOfMention(kind, asStd(mentioned.name())), hashOfMention(kind, {})}) {
        auto mention = m_mentions.partitionPoint([name](const Mention &one) { return one.name < name; });
        for (; mention != m_mentions.end() && mention->name == name; ++mention) {
            if (mention->record->pathKind() == kind)
                records.emplace_back(mention->record);
        }
    }
    return records;
}

} // namespace nesoi
