// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/comparison.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace nesoi
{

// Encode and decode the messages of a comparison (docs/internals/wire-format.md). cluster: clusterHash() of its name.
// The decoders accept any bytes: they check everything before they allocate memory, and return nothing if the message
// is malformed, of another version or of another cluster.

[[nodiscard]] QByteArray encode(const CompareRequest &request, quint64 cluster);
[[nodiscard]] std::optional<CompareRequest> decodeCompareRequest(QByteArrayView bytes, quint64 cluster);

[[nodiscard]] QByteArray encode(const CompareResponse &response, quint64 cluster);
[[nodiscard]] std::optional<CompareResponse> decodeCompareResponse(QByteArrayView bytes, quint64 cluster);

} // namespace nesoi
