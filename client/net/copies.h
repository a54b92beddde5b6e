// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace nesoi::client
{

/// Returns whether a text is a value of --copies.
bool isCopiesValue(std::string_view text);

/// Returns the path of a write with the parameter for --copies, if the user has given that option.
std::string withCopies(const std::string &path, const Nodes &nodes);

/// Returns whether the response to a successful write confirms what --copies asks for. Otherwise says why not.
[[nodiscard]] bool confirmCopies(const HttpResponse &response, const Nodes &nodes);

/// Waits until as many nodes as --copies asks for have all data of the node with this index.
HttpResponse requestCopies(Nodes nodes, std::size_t node);

/// Confirms --copies for what a command has not written, because the node with this index has it already. An earlier
/// write may have left it with too few copies. Returns the exit code, and says why if that is not Success.
[[nodiscard]] int confirmUnchangedCopies(const Nodes &nodes, std::size_t node);

} // namespace nesoi::client
