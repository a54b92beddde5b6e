// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "storage/historybounds.h"
#include "storage/historyreader.h"
#include "store/version.h"
#include "store/wireformat.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <variant>
#include <vector>

namespace nesoi
{

// Requests about the history that members send each other, and their responses (docs/internals/wire-format.md). The
// decoders check everything and return nothing if the input is malformed. Later versions may append to a ScanRequest,
// to a list of rows, and to their responses.

/// The arguments of HistoryReader::scan().
struct ScanRequest {
    RowFilter filter;
    quint64 after = 0;

    bool operator==(const ScanRequest &) const = default;
};
constexpr qsizetype maxFilterBytes = 32 * 1024; ///< Of RowFilter::bits.

struct ScanResponse {
    RowPage page;
    HistoryBounds bounds;
};

/// The argument of HistoryReader's find(), read(), scan() or readRows(). Release 0.1.0 knows only the first two.
using HistoryRequest = std::variant<HistoryQuery, std::vector<VersionName>, ScanRequest, std::vector<quint64>>;

/// Compat(0.1.0): Returns the format in which a member of this level is asked to find and read versions.
[[nodiscard]] inline WireFormat historyFormatFor(int level)
{
    return level > 0 ? WireFormat::V3 : WireFormat::V2;
}
/// Compat(0.1.0): Returns the format of the response to an encoded request that finds or reads versions.
[[nodiscard]] WireFormat historyFormatOf(QByteArrayView request);

/// cluster: clusterHash().
[[nodiscard]] QByteArray encode(const HistoryRequest &request, quint64 cluster, WireFormat format = WireFormat::V2);
[[nodiscard]] std::optional<HistoryRequest> decodeHistoryRequest(QByteArrayView bytes, quint64 cluster);

// These leave out what the format does not carry.
[[nodiscard]] QByteArray encode(const std::vector<Version> &versions, WireFormat format = WireFormat::V2);
[[nodiscard]] std::optional<std::vector<Version>> decodeVersions(QByteArrayView bytes,
                                                                 WireFormat format = WireFormat::V2);

[[nodiscard]] QByteArray encode(const std::vector<RecordPointer> &records, WireFormat format = WireFormat::V2);
[[nodiscard]] std::optional<std::vector<RecordPointer>> decodeRecords(QByteArrayView bytes,
                                                                      WireFormat format = WireFormat::V2);

[[nodiscard]] QByteArray encode(const ScanResponse &response);
[[nodiscard]] std::optional<ScanResponse> decodeScanResponse(QByteArrayView bytes);

/// Encodes the result of HistoryReader::readRows().
[[nodiscard]] QByteArray encodeRows(const std::vector<RecordPointer> &records);
[[nodiscard]] std::optional<std::vector<RecordPointer>> decodeRows(QByteArrayView bytes);

} // namespace nesoi
