// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/largerequests.h"

#include "http/requestcopy.h"
#include "rest/handlers/batchhandler.h"
#include "rest/handlers/checkhandler.h"
#include "rest/handlers/patchhandler.h"
#include "rest/handlers/rollouthandler.h"

#include <QElapsedTimer>
#include <QSemaphore>

#include <algorithm>
#include <array>
#include <functional>
#include <tuple>

namespace nesoi
{

LargeRequests::LargeRequests(int workers)
    : m_queue({.name = "parser",
               .threads = std::max(workers, 2),
               .maxLaneBytes = 64 << 20,
               .maxDelay = std::chrono::seconds(10),
               .tasks = "large requests"})
{
}

bool LargeRequests::takes(const ApiCall &call, const Route &route)
{
    constexpr qsizetype maxDirectBytes = 32 * 1024; // A few milliseconds, even for YAML.
    // These may run on any thread. The first ones also parse the stored application.
    static constexpr std::array editing{putFile, patchRecord, postRollout, postCheck};
    static constexpr std::array others{putRecord, postHook, putToken, putPolicy, postBatch};
    const bool edits = std::ranges::count(editing, route.handler) > 0;
    if (!edits && std::ranges::count(others, route.handler) == 0)
        return false;
    if (call.resource && call.resource->kind() == ResourceKind::Host) // A heartbeat must not wait behind files.
        return false;
    const RecordPointer stored = edits ? call.node.store.find(call.resource->subject()) : RecordPointer();
    return call.request.body.size() > maxDirectBytes || (stored && stored->body().size() > maxDirectBytes);
}

void LargeRequests::add(const ApiCall &call, const Route &route)
{
    const auto responded = std::make_shared<QSemaphore>();
    call.handling.review = [responded, review = std::move(call.handling.review)](Response &response) {
        responded->release();
        if (review)
            review(response);
    };
    const auto copy = std::make_shared<const RequestCopy>(call.request);
    const auto task = [&node = call.node, &worker = call.worker, &route, copy, resource = call.resource,
                       access = call.access, responded](const std::optional<Problem> &refusal) {
        const Request &request = copy->request();
        Handling handling;
        QElapsedTimer timer;
        timer.start();
        const auto response = refusal
            ? Response::refusal(*refusal)
            : route.handler({node, worker, request, request.target, resource, access, handling, nullptr});
        if (response)
            request.reply().then(std::identity())(*response);
        else // Otherwise the next patch would build on the old version, and the Writer would have to apply it again.
            std::ignore = responded->tryAcquire(1, int(timer.elapsed()));
    };
    // Readers may send checks, so all checks share one lane and delay no write.
    const bool isOfResource = call.resource && route.handler != postCheck;
    const QByteArray lane = isOfResource ? call.resource->subject().text() : QByteArray(route.pattern);
    if (const auto refusal = m_queue.add(lane, call.request.body.size(), task))
        task(refusal);
}

} // namespace nesoi
