// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

/// Responds to other nodes that compare their data with this node's: POST /cluster/compare
/// (docs/internals/wire-format.md).
///
/// Threads: any. All HTTP workers share one instance.
class CompareServer
{
public:
    CompareServer(const QByteArray &cluster, const Store &store);

    /// Returns nothing if the request is malformed, of another version, or from a node of another cluster.
    [[nodiscard]] std::optional<QByteArray> respond(QByteArrayView request, bool hasData) const;

private:
    const quint64 m_cluster;
    const Store &m_store;
};

} // namespace nesoi
