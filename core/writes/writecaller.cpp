// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writecaller.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs minCallPause = 40;
constexpr MonotonicMs maxCallPause = 250;
constexpr MonotonicMs seekAfter = 70; // A call and its first repetition have got no answer.
constexpr MonotonicMs spareAfter = 300; // Later than the answer that a call is waiting.

} // namespace

WriteCaller::WriteCaller(const WriteEnvironment &environment, Detours &detours)
    : m_environment(environment)
    , m_detours(detours)
    , m_nextNumber(environment.firstNumber)
{
}

quint64 WriteCaller::call(const WritePeer &to, WriteCall call, Answered answered)
{
    call.number = m_nextNumber++;
    m_calls.emplace(
        call.number,
        Call{.to = to, .bytes = encode(call), .answered = std::move(answered), .begun = m_environment.now()});
    m_due.insert(call.number);
    return call.number;
}

std::optional<MonotonicMs> WriteCaller::seenWaitingAt(quint64 number) const
{
    const auto found = m_calls.find(number);
    return found == m_calls.end() ? std::nullopt : found->second.seenWaitingAt;
}

void WriteCaller::receive(const WriteAnswer &answer)
{
    const auto found = m_calls.find(answer.number);
    if (found == m_calls.end() || !found->second.answered)
        return;
    const bool isWaiting = answer.kind == WriteAnswer::Kind::Waiting;
    if (answer.kind != WriteAnswer::Kind::TooLarge && !isWaiting) {
        m_calls.extract(found).mapped().answered(answer);
        return;
    }
    Call &call = found->second;
    if (isWaiting)
        call.seenWaitingAt = m_environment.now();
    if (isWaiting || !std::exchange(call.needsTcp, true))
        makeDue(answer.number, call);
}

void WriteCaller::makeDue(quint64 number, Call &call)
{
    call.repeatAt.reset();
    call.request.reset();
    m_due.insert(number);
}

void WriteCaller::scheduleRepeat(Call &call) const
{
    const MonotonicMs now = m_environment.now();
    call.repeatAt = now + std::clamp((now - call.begun) / 3, minCallPause, maxCallPause);
}

void WriteCaller::tick()
{
    const MonotonicMs now = m_environment.now();
    for (auto &[number, call] : m_calls) {
        if (now >= call.seenWaitingAt.value_or(call.begun) + seekAfter)
            m_detours.seek(call.to.id);
        if (call.repeatAt && *call.repeatAt <= now)
            makeDue(number, call);
        else if (call.request)
            watchRequest(number, call);
    }
}

/// A request on a broken link hangs for seconds. If datagrams still pass, TCP alone may be blocked, or the member may
/// be slow. So the request is then kept, and gets a spare.
void WriteCaller::watchRequest(quint64 number, Call &call)
{
    if (call.request->way.route.empty() && m_detours.neededTo(call.to.id))
        makeDue(number, call);
    else if (m_environment.now() >= call.request->sentAt + spareAfter)
        sendSpare(number, call);
}

/// Sends a call whose request hangs or has failed on another way, too.
void WriteCaller::sendSpare(quint64 number, Call &call)
{
    Request &request = *call.request;
    const std::optional<Way> detour = m_detours.anyTo(call.to.id);
    const Way other = detour && *detour != request.way ? *detour : Way{call.to.address};
    if (other != request.way && !std::exchange(request.hasSpare, true))
        sendRequest(number, call, other);
}

/// Returns the id of the request.
quint64 WriteCaller::sendRequest(quint64 number, const Call &call, const Way &way)
{
    const quint64 id = ++m_lastRequestId;
    m_requests.push_back({way.next, headFor(call.to, way) + call.bytes,
                          [this, number, id](QByteArrayView response) { requestEnded(number, id, response); }});
    return id;
}

void WriteCaller::requestEnded(quint64 number, quint64 id, QByteArrayView response)
{
    const auto found = m_calls.find(number);
    if (found != m_calls.end() && found->second.request && found->second.request->id == id) {
        Call &call = found->second;
        if (response.isEmpty())
            sendSpare(number, call);
        call.request.reset();
        scheduleRepeat(call);
    }
    if (const auto message = decodeWriteMessage(response, m_environment.cluster); message && !message->answers.empty())
        receive(message->answers.front());
}

QByteArray WriteCaller::headFor(const WritePeer &to, const Way &way) const
{
    return way.head(m_environment.cluster) + headOfCalls(m_environment.cluster, to);
}

/// Datagrams also keep taking the direct link, because one that merely loses some of them is better than a detour.
void WriteCaller::take(OutgoingWrites &outgoing)
{
    std::map<std::pair<WritePeer, Way>, std::vector<QByteArray>> byWay;
    for (const quint64 number : std::exchange(m_due, {})) {
        const auto found = m_calls.find(number);
        if (found == m_calls.end())
            continue;
        Call &call = found->second;
        const Way direct{call.to.address};
        const Way way = m_detours.neededTo(call.to.id).value_or(direct);
        call.needsTcp = call.needsTcp || headFor(call.to, way).size() + call.bytes.size() > m_environment.mtu;
        if (call.needsTcp) {
            call.request = Request{.id = sendRequest(number, call, way), .way = way, .sentAt = m_environment.now()};
        } else {
            byWay[{call.to, direct}].push_back(call.bytes);
            if (way != direct)
                byWay[{call.to, way}].push_back(call.bytes);
            scheduleRepeat(call);
        }
        if (!call.answered)
            m_calls.erase(found);
    }
    for (const auto &[to, calls] : byWay) {
        for (QByteArray &bytes : packWriteMessages(headFor(to.first, to.second), calls, m_environment.mtu))
            outgoing.datagrams.push_back({to.second.next, std::move(bytes)});
    }
    std::ranges::move(std::exchange(m_requests, {}), std::back_inserter(outgoing.requests));
}

} // namespace nesoi
