// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "rest/access/tokenindex.h"
#include "rest/nodecontext.h"

namespace nesoi
{

/// Handles the status pages of the node: /, /livez, /readyz.
class StatusHandler
{
public:
    explicit StatusHandler(const NodeContext &node);

    /// access: the client's token, which the response describes.
    [[nodiscard]] static Response index(const TokenPointer &access);
    [[nodiscard]] static Response livez();
    [[nodiscard]] Response readyz() const;

private:
    const NodeContext &m_node;
};

} // namespace nesoi
