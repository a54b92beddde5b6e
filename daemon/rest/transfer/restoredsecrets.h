// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/transfer/pass.h"

#include <map>
#include <optional>
#include <set>

namespace nesoi
{

/// The part of a restore that concerns secrets (docs/operating/backup.md).
///
/// A version returns only as it is, so it never wins against its destruction. The first pass chooses the versions. The
/// last one writes them before all else, so that no instance gets an application whose secrets are missing.
class RestoredSecrets
{
public:
    /// ignoresLost: missing keys and destroyed versions are no reason to refuse the backup.
    RestoredSecrets(const NodeContext &node, bool ignoresLost);

    /// Call this before a pass reads the backup.
    [[nodiscard]] std::optional<Problem> begin(Pass &pass);
    /// Takes the newest record of an application, and returns what should be restored. That is a copy with other pins
    /// if versions have been destroyed since. current: the cluster's record, or null.
    [[nodiscard]] Result<RecordPointer, Problem> visitApplication(const RecordPointer &record,
                                                                  const RecordPointer &current);
    /// Takes each record of a version, after all applications, and the newest of a path first. isSelected: by the
    /// client's paths.
    void visitVersion(const RecordPointer &record, bool isSelected, const Pass &pass);
    /// Call this after a pass has read the backup.
    [[nodiscard]] std::optional<Problem> end(Pass &pass);

    /// Returns about how much memory this object needs.
    [[nodiscard]] qint64 keptBytes() const;

private:
    struct Entry {
        QByteArrayView change; ///< For Pass::list(); empty if it is not listed.
        RecordPointer record{}; ///< Null if nothing is written.
    };

    [[nodiscard]] std::optional<Entry> decide(const RecordPointer &record) const;
    [[nodiscard]] std::optional<Problem> checkKeys() const;
    [[nodiscard]] std::optional<Problem> merge(Pass &pass) const;
    [[nodiscard]] bool isDestroyedInCluster(const ResourcePath &version) const;
    [[nodiscard]] bool existsAfterwards(const ResourcePath &version) const;

    const NodeContext &m_node;
    const bool m_ignoresLost;
    std::map<ResourcePath, Entry> m_entries;
    qint64 m_bytesOfEntries = 0;
    std::set<QByteArray> m_missingKeys;
    QByteArray m_lastPath;
    // Of the present pass:
    std::multimap<ResourcePath, QByteArray> m_pins; ///< The versions that restored applications pin, and their paths.
    SomePaths m_repinned;
};

} // namespace nesoi
