// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/largerequests.h"

#include "http/requestcopy.h"
#include "rest/access/authenticator.h"
#include "rest/access/requestnote.h"
#include "rest/handlers/batchhandler.h"
#include "rest/handlers/checkhandler.h"
#include "rest/handlers/differencehandler.h"
#include "rest/handlers/patchhandler.h"
#include "rest/handlers/rollouthandler.h"
#include "rest/requestmemory.h"

#include <QElapsedTimer>
#include <QSemaphore>

#include <algorithm>
#include <array>
#include <functional>
#include <tuple>

namespace nesoi
{

namespace
{

/// Returns the lane that keeps the writes of a resource in order. It is empty for batches and checks.
QByteArray laneOfResource(const ApiCall &call, const Route &route)
{
    if (!call.resource || route.handler == postCheck)
        return {};
    return route.handler == postRollout ? call.resource->subject().text() : call.resource->text();
}

/// Returns whether a route changes nothing, and may take long even for a small request.
bool isSlowRead(const Route &route)
{
    static constexpr std::array handlers{getOverview, getDifferences, postDifferences, getContents};
    return std::ranges::contains(handlers, route.handler);
}

} // namespace

LargeRequests::LargeRequests(int workers)
    : m_queue({.name = "parser",
               .threads = std::max(workers, 2),
               .maxLaneBytes = 32 << 20, // Readers can fill two lanes, which must leave room for writers.
               .maxDelay = std::chrono::seconds(10),
               .tasks = "large requests"})
    , m_slowReads({.name = "reader",
                   .threads = 2,
                   .maxLaneBytes = 32 << 20,
                   .maxDelay = std::chrono::seconds(10),
                   .tasks = "slow reads"})
{
}

void LargeRequests::stop()
{
    m_queue.stop();
    m_slowReads.stop();
}

bool LargeRequests::takes(const ApiCall &call, const Route &route) const
{
    if (isSlowRead(route))
        return true;
    constexpr qsizetype maxDirectBytes = 32 * 1024; // A few milliseconds, even for YAML.
    // These may run on any thread. The first ones also parse the stored application.
    static constexpr std::array editing{putFile, putFolderFile, deleteFolderFile, patchRecord, postRollout, postCheck};
    static constexpr std::array others{putRecord, deleteRecord, postHook, putToken, putPolicy, postBatch, putSecret};
    const bool edits = std::ranges::count(editing, route.handler) > 0;
    if (!edits && std::ranges::count(others, route.handler) == 0)
        return false;
    if (call.resource && call.resource->kind() == ResourceKind::Host) // A heartbeat must not wait behind files.
        return false;
    const QByteArray lane = laneOfResource(call, route);
    if (m_queue.hasTasks(lane)) // Otherwise a large write that its client has given up would replace this later one.
        return true;
    const RecordPointer stored = edits ? call.node.store.find(call.resource->subject()) : RecordPointer();
    qsizetype storedBytes = stored ? stored->body().size() : 0;
    if (call.resource && route.handler == putSecret) { // It tries the value in each application.
        for (const RecordPointer &user : call.node.store.recordsMentioning(*call.resource, ResourceKind::Application))
            storedBytes += user->body().size() + call.request.body.size();
    }
    // A file is parsed again for each of its patches.
    const auto mentions = [&](QByteArrayView word) {
        return call.request.body.contains(word) || (stored && stored->body().contains(word));
    };
    const qsizetype bytes = std::max(call.request.body.size(), storedBytes);
    return (bytes > maxDirectBytes
            || (bytes > maxDirectBytes / 32 && mentions("\"for\"")
                && (edits || mentions("nesoi_file") || mentions("nesoi_folder"))))
        && (lane.isEmpty() || !claimsEmergency(call.request));
}

void LargeRequests::addRead(const CheckQueue::Task &task)
{
    if (const auto refusal = m_queue.add("/instances", 0, CheckQueue::Task(task)))
        task(refusal);
}

void LargeRequests::add(const ApiCall &call, const Route &route)
{
    const auto responded = std::make_shared<QSemaphore>();
    call.handling.review = [responded, review = std::move(call.handling.review)](Response &response) {
        responded->release();
        if (review)
            review(response);
    };
    const auto memory = std::make_shared<MemoryReservation>(call.node.memory);
    if (const auto problem = memory->growTo(call.request.body.size())) // For the copy
        return call.request.reply().then(std::identity())(Response::refusal(*problem));
    const auto copy = std::make_shared<const RequestCopy>(call.request);
    const auto task = [&node = call.node, &worker = call.worker, &route, copy, memory, resource = call.resource,
                       access = call.access, responded](std::optional<Problem> refusal) {
        if (!Authenticator(node).isCurrent(access))
            refusal = tokenChanged();
        const Request &request = copy->request();
        Handling handling;
        QElapsedTimer timer;
        timer.start();
        const auto response = refusal
            ? Response::refusal(*refusal)
            : handleWithinMemory({node, worker, request, request.target, resource, access, handling, nullptr}, route);
        if (response)
            request.reply().then(std::identity())(*response);
        else // Otherwise the next patch would build on the old version, and the Writer would have to apply it again.
            std::ignore = responded->tryAcquire(1, int(timer.elapsed()));
    };
    // Readers may send checks and batches, so each of these routes has only one lane.
    const QByteArray own = isSlowRead(route) ? QByteArray() : laneOfResource(call, route);
    const QByteArray lane = own.isEmpty() ? QByteArray(route.pattern) : own;
    if (const auto refusal = (isSlowRead(route) ? m_slowReads : m_queue).add(lane, call.request.body.size(), task))
        task(refusal);
}

} // namespace nesoi
