// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalog.h"
#include "client/transport/clusterstatus.h"
#include "shell/window/sidebarbutton.h"

namespace nesoi
{

/// The numbers next to the names of the pages. Normally, a badge shows how many items the page has. If some items need
/// attention, it shows their number instead.
struct Badges {
    Badge applications;
    Badge services; ///< Needs attention: expired hosts.
    Badge webHooks; ///< Needs attention: failing web-hooks.
    Badge members; ///< Needs attention: members that are suspect or dead.

    [[nodiscard]] static Badges of(const CatalogCounts &counts, const ClusterStatus &cluster);

    bool operator==(const Badges &) const = default;
};

} // namespace nesoi
