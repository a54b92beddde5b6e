// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "rest/nodecontext.h"

#include <QByteArrayView>

// Makes documents of the bodies of requests, with the limits of the node and the parts that it adds.

namespace nesoi
{

[[nodiscard]] DocumentLimits documentLimits(const NodeContext &node);

/// Parses the body of a PUT.
[[nodiscard]] Result<Document, Problem> parseBody(const NodeContext &node, const ResourcePath &path,
                                                  QByteArrayView body, const DocumentLimits &limits);
/// Parses the body of a POST to a collection of web-hooks.
[[nodiscard]] Result<Document, Problem> parseNewHookBody(const NodeContext &node, const ResourcePath &hooks,
                                                         QByteArrayView body);

} // namespace nesoi
