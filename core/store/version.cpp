// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/version.h"

#include "resource/canonicaljson.h"
#include "store/hash128.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Compat(preview): Record::replaces of a migrated version that has replaced something at an unknown time.
constexpr HybridTime unknownReplaced{1};

void markOverwritten(std::span<Version> versions, HybridTime current)
{
    const Version *winner = nullptr; // The last version that was reached.
    HybridTime next = current;
    for (Version &version : versions) {
        const HybridTime time = version.record->time;
        if (time < next) // The next version is unknown.
            return;
        if (time == next) {
            version.isCurrent = !winner;
            winner = &version;
            next = version.record->replaces;
            if (next <= unknownReplaced)
                return;
        } else {
            const bool isRepeated = winner && winner->textHash == version.textHash;
            version.isOverwritten = !isRepeated && version.record->client() != "nesoi";
        }
    }
}

} // namespace

quint64 textHashOf(const ResourcePath &path, QByteArrayView text)
{
    const QByteArrayView key = isHookKind(path.kind()) ? QByteArrayView("_seen") : "updated_at";
    const QByteArrayView added = path.kind() == ResourceKind::Schema ? QByteArrayView() : topLevelMember(text, key);
    const qsizetype begin = added.isNull() ? text.size() : added.data() - text.data();
    Hash128 hash;
    hash.absorb(text.first(begin));
    hash.absorb(text.sliced(begin + added.size()));
    return hash.low;
}

void relateVersions(std::span<Version> versions, HybridTime current)
{
    for (auto version = versions.begin(); version != versions.end(); ++version) {
        const auto older = versions.subspan(size_t(version - versions.begin()) + 1);
        const HybridTime replaces = version->record->replaces;
        // If it is unknown what a version replaced, this was probably the one before it.
        const auto replaced = replaces <= unknownReplaced
            ? older.begin()
            : std::ranges::find(older, replaces, [](const Version &other) { return other.record->time; });
        const bool isKnown = replaced != older.end();
        const bool existed = isKnown ? !replaced->record->isTombstone() : replaces != HybridTime();
        version->replaces = isKnown ? std::optional(replaced->record->version()) : std::nullopt;
        version->followsGap = !isKnown && replaces != HybridTime();
        version->event = version->record->isTombstone() ? Version::Event::Deleted
            : existed                                   ? Version::Event::Replaced
                                                        : Version::Event::Created;
    }
    markOverwritten(versions, current);
}

PreviousVersion findPrevious(std::span<const Version> versions)
{
    const auto current = std::ranges::find(versions, true, &Version::isCurrent);
    if (current == versions.end())
        return {.isMissing = !versions.empty()};
    for (auto version = current; version->replaces || version->followsGap;) {
        version = std::ranges::find(version + 1, versions.end(), version->replaces,
                                    [](const Version &other) { return std::optional(other.record->version()); });
        if (version == versions.end())
            return {.isMissing = true};
        if (!version->record->isTombstone() && version->textHash != current->textHash)
            return {.version = &*version};
    }
    return {};
}

} // namespace nesoi
