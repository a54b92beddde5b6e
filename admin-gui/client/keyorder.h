// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/canonicaljson.h"
#include "resource/resourcepath.h"

namespace nesoi
{

/// Returns the order in which nodes store the members of a resource.
[[nodiscard]] constexpr KeyOrder keyOrderOf(ResourcePath::Kind kind)
{
    return kind == ResourcePath::Kind::Application ? KeyOrder::Application : KeyOrder::Sorted;
}

} // namespace nesoi
