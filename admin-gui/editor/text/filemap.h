// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/versionpair.h"

#include <cstddef>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace nesoi
{

// The owners of lines that belong to no single change.
inline constexpr int noOwner = -1;
inline constexpr int layoutOwner = -2; ///< The line is inside of brackets, or it has several changes.
inline constexpr int headingOwner = -3; ///< The line opens a new section whose keys are separate changes.

/// Knows in which lines the values of a file stand, and to which change each line belongs.
class FileMap
{
public:
    struct Line {
        int owner = noOwner;
        bool hasChangedValue = false; ///< Inside of brackets.
        std::size_t valuesEnd = 0; ///< The column after the last scalar.
        std::string repeatedKey{}; ///< As a label.
    };
    /// A value that comes from an alias has no entries.
    struct Place {
        std::vector<const SourceEntry *> entries{};
        bool isInBrackets = false;
    };

    /// versions: must outlive this object.
    FileMap(const VersionPair &versions, VersionPair::Side side);

    [[nodiscard]] const Place &placeOf(const ConfigValue *value) const;
    [[nodiscard]] bool isRepeated(const ConfigValue *value) const;
    [[nodiscard]] bool hasBrackets(const ConfigValue *value) const;
    /// Returns the lines of the first entry of a value.
    [[nodiscard]] LineRange rangeOf(const ConfigValue *value) const;
    /// Returns all lines of a value in order. Those of a table or a section need not be adjacent.
    [[nodiscard]] std::set<std::size_t> linesOf(const ConfigValue *value) const;
    [[nodiscard]] bool hasMaskedOwnLines(const ConfigValue *value) const;
    [[nodiscard]] bool hasSecretComment(std::size_t line) const;

    void giveToChange(const ConfigValue *value, int change);
    /// Takes the lines of a collection in brackets, except those that have only a comment.
    void giveToLayout(const ConfigValue *value);
    void giveToHeading(const ConfigValue *value);
    /// Labels the lines of a key that occurs several times.
    void markRepeated(const ConfigValue &value, const std::string &key);

    Lines plain;
    Lines masked;
    std::vector<Line> lines;

private:
    [[nodiscard]] std::size_t lineAt(std::size_t offset) const;
    [[nodiscard]] LineRange rangeOf(const SourceEntry &entry) const;
    [[nodiscard]] QByteArrayView restOf(std::size_t line) const;
    void collectLines(const SourceEntry &entry, std::set<std::size_t> &found) const;
    void addPlaces(const ConfigValue &value, const SourceEntry &entry, bool isInBrackets);

    std::vector<std::size_t> m_lineBegins;
    std::unordered_map<const ConfigValue *, Place> m_places;
};

} // namespace nesoi
