// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "random.h"
#include "system/scripts/script.h"

#include <initializer_list>

namespace nesoi::simulation
{

/// Returns seven minutes of overlapping changes and faults for a server that starts quickly.
[[nodiscard]] Script drawOverlappingEvents(quint64 seed);
/// Returns a few episodes for any kind of program.
[[nodiscard]] Script drawEpisodes(quint64 seed);

template <typename Value>
Value pick(Random &random, std::initializer_list<Value> values)
{
    return values.begin()[random.below(values.size())];
}

/// Returns all numbers below the count, or at least one of them.
[[nodiscard]] std::vector<size_t> pickSome(Random &random, size_t count);
/// Adds a fault of the database, an instance, a node or the network.
void addFault(Script &script, Random &random, VirtualTime time);

} // namespace nesoi::simulation
