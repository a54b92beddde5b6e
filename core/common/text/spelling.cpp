// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/spelling.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace nesoi
{

namespace
{

std::size_t editDistance(std::string_view a, std::string_view b)
{
    std::vector<std::size_t> row(b.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    for (const char fromA : a) {
        std::size_t diagonal = row[0]++;
        for (std::size_t j = 1; j < row.size(); ++j) {
            const std::size_t best = std::min({row[j] + 1, row[j - 1] + 1, diagonal + (fromA == b[j - 1] ? 0 : 1)});
            diagonal = std::exchange(row[j], best);
        }
    }
    return row.back();
}

} // namespace

std::vector<std::string> similarNames(std::string_view unknown, const std::vector<std::string> &known)
{
    std::size_t maxDistance = std::max<std::size_t>(2, unknown.size() / 3);
    std::vector<std::string> nearest;
    for (const std::string &name : known) {
        const std::size_t distance = name.starts_with(unknown) ? 0 : editDistance(unknown, name);
        if (distance < maxDistance) {
            maxDistance = distance;
            nearest.clear();
        }
        if (distance == maxDistance)
            nearest.push_back(name);
    }
    return nearest;
}

std::string toLowerCase(std::string_view text)
{
    std::string lower(text);
    for (char &c : lower)
        c = c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c;
    return lower;
}

} // namespace nesoi
