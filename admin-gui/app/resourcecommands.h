// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/command/command.h"
#include "shell/window/navigator.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

class Catalog;
class ClusterClient;

/// Returns the entries of the command palette that open a resource or a member: all applications, services, hosts,
/// web-hooks and members. Each kind has its own source. So after a change, only one list is created again, and only
/// when the palette opens. This takes a few hundredths of a second for 100,000 entries. catalog and client must outlive
/// the sources.
[[nodiscard]] std::vector<std::unique_ptr<CommandSource>>
makeResourceCommands(const Catalog &catalog, const ClusterClient &client,
                     const std::function<void(const Place &)> &open);

/// Returns the place for a path that is the id of no command: that of a token, a policy, a secret or a node.
[[nodiscard]] std::optional<Place> placeOfUnlistedPath(const QString &text);

} // namespace nesoi
