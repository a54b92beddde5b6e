// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/differences/itemchanges.h"

// In Debian 12, a function that we do not call is not valid C++.
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wtemplate-body"
#endif
#include <dtl/dtl.hpp>

#include <algorithm>
#include <iterator>
#include <limits>
#include <unordered_map>

namespace nesoi
{

namespace
{

using ItemIds = std::vector<std::size_t>;

/// Bounds the time of dtl: after a number of comparisons, all items are equal, so that its search ends.
struct LimitedComparison {
    mutable std::ptrdiff_t remaining = 0;
    [[nodiscard]] bool impl(std::size_t a, std::size_t b) const { return --remaining < 0 || a == b; }
};

/// Returns the changes between two sequences without their common beginning and end. offset: length of this beginning.
std::vector<ItemChange> diffItemIds(const ItemIds &before, const ItemIds &after, std::size_t offset, DiffEffort effort)
{
    if (before.empty() && after.empty())
        return {};
    if (before.empty() || after.empty())
        return {{offset, offset + before.size(), offset, offset + after.size()}};
    const std::ptrdiff_t maxComparisons
        = effort == DiffEffort::Limited ? 2'000'000 + std::ssize(before) : std::numeric_limits<std::ptrdiff_t>::max();
    dtl::Diff<std::size_t, ItemIds, LimitedComparison> diff(before, after, LimitedComparison{maxComparisons});
    if (effort == DiffEffort::Full)
        diff.onHuge(); // Allocates the memory for the search once.
    diff.compose();
    std::vector<ItemChange> changes;
    std::size_t b = offset;
    std::size_t a = offset;
    for (const auto &[id, info] : diff.getSes().getSequence()) {
        const bool isCommon = info.type == dtl::SES_COMMON && before[b - offset] == after[a - offset];
        if (!isCommon && (changes.empty() || changes.back().beforeEnd != b))
            changes.push_back({b, b, a, a});
        b += info.type == dtl::SES_ADD ? 0 : 1;
        a += info.type == dtl::SES_DELETE ? 0 : 1;
        if (!isCommon) {
            changes.back().beforeEnd = b;
            changes.back().afterEnd = a;
        }
    }
    return changes;
}

} // namespace

std::vector<ItemChange> diffItems(const std::vector<std::string_view> &before,
                                  const std::vector<std::string_view> &after, DiffEffort effort)
{
    const auto [b, a] = std::ranges::mismatch(before, after);
    const auto [bEnd, aEnd]
        = std::mismatch(before.rbegin(), std::make_reverse_iterator(b), after.rbegin(), std::make_reverse_iterator(a));
    std::unordered_map<std::string_view, std::size_t> numbers; // Numbers are faster to compare than texts.
    const auto number = [&numbers](auto begin, auto end) {
        ItemIds ids;
        for (; begin != end; ++begin)
            ids.push_back(numbers.try_emplace(*begin, numbers.size()).first->second);
        return ids;
    };
    const ItemIds beforeIds = number(b, bEnd.base());
    const ItemIds afterIds = number(a, aEnd.base());
    return diffItemIds(beforeIds, afterIds, static_cast<std::size_t>(b - before.begin()), effort);
}

} // namespace nesoi
