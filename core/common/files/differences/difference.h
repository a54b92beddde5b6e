// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/masking/secrets.h"
#include "common/values/value.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// A value, or a line of a text, that was added, removed or changed.
struct ConfigDifference {
    /// Such as `pool.max` or `servers[2]."a b"`; empty for the whole value. An index counts from 0, in the old array
    /// for a removed element, and otherwise in the new one.
    std::string key;
    std::optional<std::string> before{}; ///< JSON, or a line without its end. Nothing if it was added.
    std::optional<std::string> after{}; ///< Nothing if it was removed. Equals `before` if only a secret differs.
    std::size_t lineBefore = 0; ///< Counts from 1. It is 0 if `before` is no line.
    std::size_t lineAfter = 0;
    bool changesSecret = false; ///< Both sides have masks, and what these hide differs.
};

/// Mixed: both LF and CRLF, or a CR alone.
enum class LineEnds : std::uint8_t { None, Lf, CrLf, Mixed };

[[nodiscard]] LineEnds lineEndsOf(std::string_view text);

/// Returns the lines of a text without their ends.
[[nodiscard]] std::vector<std::string> linesOfText(std::string_view text);

/// Appends the name of a member to a key. Quotes it unless it is plain. Dots are plain at the top, as in properties.
[[nodiscard]] std::string keyOfMember(std::string key, const std::string &name, bool masksSecrets);

/// Returns the differences by key. The order of members and the spelling of numbers do not count. Strings with several
/// lines are compared line by line. A secret is compared as a whole, because keys below it can be secrets, too.
///
/// before, after: null if there is no such value. secrets: those of both values, or null to mask nothing.
[[nodiscard]] std::vector<ConfigDifference> findDifferences(const ConfigValue *before, const ConfigValue *after,
                                                            const Secrets *secrets);

struct ExactDifferences {
    std::vector<ConfigDifference> differences;
    bool changesOrder = false; ///< Of the keys that two objects have in common
};

/// Like findDifferences(), but the spelling of numbers counts, and so does the order of members.
[[nodiscard]] ExactDifferences findExactDifferences(const ConfigValue *before, const ConfigValue *after,
                                                    const Secrets *secrets);

struct ComparedText {
    std::string_view plain;
    std::string_view shown; ///< Has the same lines, in which secrets may be masked.
};

/// Returns the lines that differ. keepsCarriageReturns: the CR of a CRLF counts, and is shown.
[[nodiscard]] std::vector<ConfigDifference> findLineDifferences(const ComparedText &before, const ComparedText &after,
                                                                bool keepsCarriageReturns);

/// A difference that can be applied without the others.
struct ValueChange {
    std::string key; ///< As in ConfigDifference, with secrets masked.
    const ConfigValue *before = nullptr; ///< Null if it is added.
    const ConfigValue *after = nullptr; ///< Null if it is removed.
    const ConfigValue *parent = nullptr; ///< The old container. Null if there is none.
    const ConfigValue *previous = nullptr; ///< The old member or element after which it stands. Null if there is none.
    bool isOrder = false; ///< Both are objects, and this change is the order of their common members.
};

struct ChangeChoice {
    /// Returns whether a container is a single change, instead of one change for each of its values.
    std::function<bool(const ValueChange &)> isWhole;
    /// Returns whether to apply a change. The order of its calls does not depend on its results.
    std::function<bool(const ValueChange &)> isChosen;
};

/// Returns `change.before` with the chosen parts of the change, or nothing if there is no value then. Unlike in
/// findDifferences(), the order of members and all spelling count.
[[nodiscard]] std::optional<ConfigValue> applyChosenChanges(const ValueChange &change, const ChangeChoice &choice);

} // namespace nesoi
