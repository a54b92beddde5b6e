// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutturns.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace nesoi
{

inline constexpr int maxStepSizes = 50;

/// Parses the steps of a rollout, such as "1,25%,100%". Returns no sizes if the text is invalid.
[[nodiscard]] inline std::vector<InstanceShare> parseStepSizes(std::string_view text)
{
    if (std::ranges::count(text, ',') >= maxStepSizes)
        return {};
    std::vector<InstanceShare> sizes;
    std::array<int, 2> last{}; // The last count, and the last percentage.
    for (std::size_t begin = 0; begin <= text.size();) {
        const std::size_t end = std::min(text.find(',', begin), text.size());
        const std::optional<InstanceShare> size = InstanceShare::parse(text.substr(begin, end - begin));
        if (!size || size->number <= last.at(size->isPercentage))
            return {};
        last.at(size->isPercentage) = size->number;
        sizes.push_back(*size);
        begin = end + 1;
    }
    return sizes;
}

} // namespace nesoi
