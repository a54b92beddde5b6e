// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "undo/undomerge.h"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Takes back a change of the lines of a text, or of other items that have an order.

namespace nesoi::client
{

struct ItemRange {
    std::size_t begin = 0;
    std::size_t end = 0;

    [[nodiscard]] std::size_t size() const { return end - begin; }
};

/// Items that correspond to each other in the three versions.
using UndoChunk = UndoVersions<ItemRange>;

template <typename Item>
[[nodiscard]] UndoVersions<std::span<const Item>> itemsOfChunk(const UndoVersions<std::span<const Item>> &all,
                                                               const UndoChunk &chunk)
{
    return {all.before.subspan(chunk.before.begin, chunk.before.size()),
            all.changed.subspan(chunk.changed.begin, chunk.changed.size()),
            all.current.subspan(chunk.current.begin, chunk.current.size())};
}

/// Cuts three sequences into chunks that can be merged one by one. An item that all have is a chunk of its own. Unlike
/// in diff3, changes of neighbouring items are separate chunks, unless both add items, whose order is then unknown.
///
/// isBackwards: among equal items, a change is placed as early as possible, and not as late.
[[nodiscard]] std::vector<UndoChunk> alignVersions(const UndoVersions<std::vector<std::string_view>> &items,
                                                   bool isBackwards = false);

/// Returns the current text without the change. Conflicts name lines of the current text.
[[nodiscard]] Undone<std::string> undoInLines(const UndoVersions<std::string> &texts);

} // namespace nesoi::client
