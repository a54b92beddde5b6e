// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"
#include "http/requesthandler.h"
#include "rest/nodecontext.h"

#include <QByteArray>

namespace nesoi
{

/// Handles GET /cluster: the members.
class ClusterHandler
{
public:
    explicit ClusterHandler(const NodeContext &node);

    [[nodiscard]] Response get() const;

private:
    const NodeContext &m_node;
};

/// Returns the body of GET /cluster. Numbers are finite and rounded to thousandths; phi is at most 300.
[[nodiscard]] QByteArray toText(const ClusterView &view);

} // namespace nesoi
