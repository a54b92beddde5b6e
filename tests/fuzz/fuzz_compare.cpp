// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Fuzzes the requests and responses of POST /cluster/compare.

#include "fuzzing.h"
#include "gossip/comparecodec.h"
#include "gossip/wirecodec.h"

using namespace nesoi;

namespace
{

constexpr qsizetype headSize = 2 + 1 + 1 + 8;

/// Puts the head of a valid message before the input, so that the fuzzer need not find it.
QByteArray withHeadOf(const QByteArray &valid, QByteArrayView input)
{
    return valid.first(headSize) + input.toByteArray();
}

template <WireFormat Format>
void parseRequest(QByteArrayView input)
{
    const quint64 cluster = clusterHash("nesoi");
    const QByteArray bytes = withHeadOf(encode(CompareRequest{.format = Format}, cluster), input);
    const auto request = decodeCompareRequest(bytes, cluster);
    if (!request)
        return;
    const QByteArray written = encode(*request, cluster);
    require(Format == WireFormat::V2 ? bytes == written : bytes.startsWith(written),
            "what is decoded is encoded as it was");
    const CompareResponse response = respondToComparison(*request, Store(), 1000, 0);
    require(response.records.empty(), "an empty store has no records");
}

template <WireFormat Format>
void parseResponse(QByteArrayView input)
{
    const quint64 cluster = clusterHash("nesoi");
    const QByteArray bytes = withHeadOf(encode(CompareResponse{.format = Format}, cluster), input);
    auto response = decodeCompareResponse(bytes, cluster);
    if (!response)
        return;
    const Store store;
    Comparison comparison(store, 1, {}, Format);
    (void)comparison.take(CompareResponse(*response));
    (void)comparison.take(*std::move(response));
    (void)comparison.next();
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return feedOneOf(std::array{&parseRequest<WireFormat::V2>, &parseResponse<WireFormat::V2>,
                                &parseRequest<WireFormat::V3>, &parseResponse<WireFormat::V3>},
                     data, size);
}
