// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "fuzzing.h"
#include "history/historycodec.h"
#include "rest/handlers/historyhandler.h"
#include "rest/routes.h"
#include "store/exportdocument.h"
#include "store/recordfields.h"

using namespace nesoi;

namespace
{

constexpr quint64 cluster = 0x2020202020202020; ///< Easy to find for the fuzzer.

/// Decodes the request of another member.
void fuzzRequest(QByteArrayView input)
{
    if (const auto request = decodeHistoryRequest(input, cluster))
        require(decodeHistoryRequest(encode(*request, cluster), cluster) == request, "a request survives");
}

/// Decodes the response of another member.
void fuzzVersions(QByteArrayView input)
{
    if (const auto versions = decodeVersions(input)) {
        require(encode(*versions) == input, "there is one encoding");
        for (const Version &version : *versions)
            require(version.record->replaces < version.record->time, "a version replaces an older one");
    }
    for (const Version &version : decodeVersions(input, WireFormat::V3).value_or(std::vector<Version>()))
        require(isValidReason(reasonOf(*version.record)), "a reason is one line of text");
}

void fuzzScanResponse(QByteArrayView input)
{
    if (const auto response = decodeScanResponse(input)) {
        require(input.startsWith(encode(*response)), "there is one encoding");
        for (const VersionRow &row : response->page.rows)
            require(row.sequence > 0 && row.replaces < row.version.time, "a row exists and replaces an older version");
    }
}

void fuzzRows(QByteArrayView input)
{
    if (const auto records = decodeRows(input)) {
        const auto again = decodeRows(encodeRows(*records));
        require(again && again->size() == records->size() && encodeRows(*again) == encodeRows(*records),
                "rows survive");
    }
}

/// Parses the body of an import.
void fuzzImport(QByteArrayView input)
{
    const auto resources = ExportDocument::parse(input, 64);
    if (!resources)
        require(resources.error().problem.status == 400 && !resources.error().problem.detail.isEmpty(),
                "the reason is given");
}

void fuzzTime(QByteArrayView input)
{
    if (const auto time = parseHistoryTime(input))
        require(time->toUpdatedAt().first(10) == input.first(10), "the day stays");
}

/// Finds the route and the resource of a path.
void fuzzRoute(QByteArrayView input)
{
    const RouteMatch match = matchRoute(std::nullopt, '/' + input.toByteArray());
    require((match.route == nullptr) == match.problem.has_value(), "a path has a route or a problem");
    const bool isOfHistory = routeLabels().at(qsizetype(match.label)) == "/{resource}/history";
    require(!isOfHistory || (match.resource && match.resource->isRecord()), "only resources have versions");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return feedOneOf(std::array{fuzzRequest, fuzzVersions, fuzzImport, fuzzTime, fuzzRoute, fuzzScanResponse, fuzzRows},
                     data, size);
}
