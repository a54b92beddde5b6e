// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writecaller.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs minCallPause = 40;
constexpr MonotonicMs maxCallPause = 250;

} // namespace

WriteCaller::WriteCaller(const WriteEnvironment &environment)
    : m_environment(environment)
    , m_nextNumber(environment.firstNumber)
{
}

quint64 WriteCaller::call(const WritePeer &to, WriteCall call, Answered answered)
{
    call.number = m_nextNumber++;
    m_calls.emplace(
        call.number,
        Call{.to = to, .bytes = encode(call), .answered = std::move(answered), .begun = m_environment.now()});
    m_due.push_back(call.number);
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
        m_calls.extract(found).mapped().answered(answer.later);
        return;
    }
    Call &call = found->second;
    if (isWaiting)
        call.seenWaitingAt = m_environment.now();
    if ((isWaiting || !std::exchange(call.needsTcp, true)) && std::exchange(call.repeatAt, std::nullopt))
        m_due.push_back(answer.number);
}

void WriteCaller::requestEnded(quint64 number)
{
    if (const auto found = m_calls.find(number); found != m_calls.end())
        scheduleRepeat(found->second);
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
        if (call.repeatAt && *call.repeatAt <= now) {
            call.repeatAt.reset();
            m_due.push_back(number);
        }
    }
}

void WriteCaller::take(std::vector<OutgoingDatagram> &datagrams, std::vector<OutgoingWriteRequest> &requests)
{
    std::map<WritePeer, std::vector<QByteArray>> byPeer;
    for (const quint64 number : std::exchange(m_due, {})) {
        const auto found = m_calls.find(number);
        if (found == m_calls.end())
            continue;
        Call &call = found->second;
        const QByteArray head = headOfCalls(m_environment.cluster, call.to);
        call.needsTcp = call.needsTcp || head.size() + call.bytes.size() > m_environment.mtu;
        if (call.needsTcp) {
            requests.push_back({number, call.to.address, head + call.bytes});
        } else {
            byPeer[call.to].push_back(call.bytes);
            scheduleRepeat(call);
        }
        if (!call.answered)
            m_calls.erase(found);
    }
    for (const auto &[peer, calls] : byPeer) {
        for (QByteArray &bytes : packWriteMessages(headOfCalls(m_environment.cluster, peer), calls, m_environment.mtu))
            datagrams.push_back({peer.address, std::move(bytes)});
    }
}

} // namespace nesoi
