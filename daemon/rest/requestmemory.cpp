// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/requestmemory.h"

#include "common/files/formats/parsingcost.h"
#include "common/values/jsonsyntax.h"
#include "http/requestbody.h"
#include "resource/application.h"
#include "resource/jsonshape.h"
#include "rest/consul/consulhandler.h"
#include "rest/handlers/batchhandler.h"
#include "rest/handlers/checkhandler.h"
#include "rest/handlers/differencehandler.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/patchhandler.h"
#include "rest/handlers/rollouthandler.h"

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

/// A file reserves the memory for its values by itself, because that depends on its format. So does each request of a
/// batch.
qint64 costOfRequestBody(const ApiCall &call, const Route &route)
{
    constexpr qint64 copies = 4; // The decoded body, its canonical text, the record and the response
    const QByteArrayView body = call.request.body;
    const bool hasOnlyText = route.handler == putFile || route.handler == putFolderFile || route.handler == postBatch
        || route.handler == putSecret || (route.handler == postRollout && !call.target.value("document"))
        || (route.handler == postCheck && call.target.value("format"));
    constexpr qsizetype maxCheapBytes = 1024; // This spares heartbeats and most other writes a scan.
    if (hasOnlyText || body.size() <= maxCheapBytes)
        return copies * body.size();
    const JsonShape shape = JsonShape::of(body);
    return parsingCostOfJson(shape.canonicalBytes, shape.values);
}

qint64 costOfStoredResource(const ApiCall &call, const Route &route)
{
    // The first three reserve by themselves, because they may parse it later. The others parse no stored resource, or
    // leave that to the SchemaChecker.
    static constexpr std::array exempt{getResource, getConsul, patchRecord, putRecord, deleteRecord, postKeepAlive};
    if (!call.resource || std::ranges::count(exempt, route.handler) > 0 || !call.resource->text().startsWith("/app/"))
        return 0;
    const RecordPointer record = call.node.store.find(call.resource->subject());
    return record ? MemoryCost::parsingOf(record->body()) : 0;
}

} // namespace

std::optional<Response> handleWithinMemory(const ApiCall &call, const Route &route)
{
    MemoryReservation reservation(call.node.memory);
    // These reserve by themselves. They must not keep a turn of waitFor() while they wait for the history.
    static constexpr std::array waiting{getDifferences, postDifferences, getContents};
    const qint64 bytes = route.access == Access::Members || std::ranges::contains(waiting, route.handler)
        ? 0
        : std::max(costOfRequestBody(call, route), costOfStoredResource(call, route));
    const auto problem = reservation.waitFor(bytes);
    if (!problem)
        return route.handler(call);
    const qint64 maxBody = call.node.budget.limits.maxBody;
    const bool isTooLarge = route.method == Route::Method::Put && !mayHaveFileMark(call.request.body)
        && qint64(compactJsonSize(asStd(call.request.body))) > maxBody;
    return Response::refusal(isTooLarge ? bodyTooLarge(maxBody) : *problem); // Trying that one again would not help.
}

} // namespace nesoi
