// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/record.h"

#include <QByteArrayView>

#include <optional>
#include <span>

namespace nesoi
{

/// A version in the history of a resource: a record that changed it. Refreshes of a host are no versions.
struct Version {
    RecordPointer record; ///< Its body may be missing.
    quint64 size = 0; ///< Of the body.
    quint64 textHash = 0; ///< textHashOf() the body.

    // Set by relateVersions():
    enum class Event : quint8 { Created, Replaced, Deleted };
    Event event = Event::Created;
    std::optional<RecordVersion> replaces{}; ///< Nothing if there was none, or if it is unknown.
    bool followsGap = false; ///< It has replaced a version that is not known.
    bool isCurrent = false;
    bool isOverwritten = false; ///< A newer change was made without knowing this one: a lost update.
};

/// Returns a hash that is equal for texts of a resource that only differ in what nodes have added. path: of the
/// resource.
[[nodiscard]] quint64 textHashOf(const ResourcePath &path, QByteArrayView text);

/// Finds out how the versions of one resource follow from each other, as far as they are known. versions: the newest
/// first. current: Record::changedAt of the current record.
///
/// There is no lock across nodes, so two nodes can accept a change of the same version. The newer one wins. This
/// follows Record::replaces from the current version to older ones. What it skips has lost. Two kinds of these are not
/// marked as overwritten: if the winner has the same text, a client has just repeated its request; and a reaped host
/// may come back.
void relateVersions(std::span<Version> versions, HybridTime current);

/// The result of findPrevious().
struct PreviousVersion {
    const Version *version = nullptr; ///< Null if there is none, or if it is missing.
    bool isMissing = false; ///< A version that may be the previous one is not known.
};

/// Finds the last text that differs from the current one. So a client that has written the same again does not hide the
/// previous text. versions: of one resource, the newest first, after relateVersions().
[[nodiscard]] PreviousVersion findPrevious(std::span<const Version> versions);

} // namespace nesoi
