// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/token.h"
#include "rest/nodecontext.h"

namespace nesoi
{

/// Returns the warnings about a waiting proposal that are not in its record, because they depend on the moment or on
/// the reader. access: null on an open node.
[[nodiscard]] ApiWarnings warnReviewer(const NodeContext &node, const TokenPointer &access, const Record &proposal);

} // namespace nesoi
