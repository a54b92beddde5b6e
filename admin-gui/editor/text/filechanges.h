// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/differences/difference.h"
#include "common/files/editing/editing.h"
#include "editor/text/changeset.h"
#include "editor/text/versionpair.h"

#include <optional>
#include <span>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

namespace nesoi
{

/// The changes between two files of the same format, or those that create a file.
///
/// Values are compared by key, with their spelling. The other lines that differ, such as comments, repeated keys and
/// the lines of a text, form blocks. Inside of brackets, as in JSON, commas tie the lines together, so their layout is
/// a single change.
///
/// For a choice, whole lines are taken from the two files, which keeps their comments. Then editFile() corrects the
/// values that have no lines of their own.
class FileChanges
{
public:
    using Change = ChangeSet::Change;

    /// versions: must outlive this object.
    explicit FileChanges(const VersionPair &versions);

    [[nodiscard]] const QList<Change> &changes() const { return m_changes; }

    struct Outcome {
        ConfigFile file; ///< It may be invalid.
        std::optional<EditError> error{}; ///< Why the file does not have the chosen values.
    };
    /// Returns the old file with the chosen ones of changes(). description: as for VersionPair::joinFile().
    [[nodiscard]] Outcome apply(std::span<const Change> choice, const ConfigValue &description) const;

private:
    class Search;

    /// Lines of both files, of which a choice takes one side.
    struct Piece {
        LineChange lines;
        int owner; ///< The index of a change, or a negative code.
    };
    /// The name of an INI section, if there is one, and a key.
    using RepeatedKey = std::pair<std::optional<std::string>, std::string>;

    [[nodiscard]] const ConfigValue *valuesOf(VersionPair::Side side) const;
    [[nodiscard]] Lines mixLines(std::span<const Change> choice, std::optional<VersionPair::Side> sideOfValues) const;
    void setChosenValues(ConfigValue &values, std::span<const Change> choice) const;

    const VersionPair &m_versions;
    QList<Change> m_changes; ///< First the values, then the blocks, then the layout.
    int m_valueCount = 0;
    bool m_hasLayout = false;
    std::vector<Piece> m_pieces; ///< They cover both files.
    std::unordered_set<const ConfigValue *> m_wholes; ///< New collections that are a single change.
    std::vector<bool> m_isListed; ///< For each ValueChange. The order of keys and repeated keys are left to the lines.
    std::vector<RepeatedKey> m_repeatedKeys;
};

/// Returns whether the new value is a group of keys that make sense one by one, unlike those in an element of a list.
[[nodiscard]] bool isSection(const ValueChange &change);

} // namespace nesoi
