// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpbudget.h"

#include <algorithm>
#include <tuple>

namespace nesoi
{

namespace
{

constexpr qsizetype outputFree = 4096; ///< Responses up to this size are sent even if the budget is exhausted.
constexpr qint64 harmlessInputBytes = 1 << 20; ///< Of all unfinished requests together
constexpr qsizetype largeBodyBytes = 64 * 1024; ///< A larger body counts once for all its clients.

/// Returns what a BodySource counts in the budget. Besides its part, it may keep replaced resources in memory.
qint64 sourceCharge(const HttpLimits &limits)
{
    return std::min<qint64>(4 * 1024 * 1024, limits.maxOutputBuffered / 4);
}

} // namespace

void HttpBudget::release(Place place)
{
    if (place == Place::Client)
        connections.fetch_sub(1, std::memory_order_relaxed);
    else
        reserve.release(place);
}

bool HttpBudget::takeOutput(qint64 bytes, qint64 limit)
{
    qint64 buffered = outputBuffered.load(std::memory_order_relaxed);
    while (buffered + bytes <= limit) {
        if (outputBuffered.compare_exchange_weak(buffered, buffered + bytes, std::memory_order_relaxed))
            return true;
    }
    return false;
}

bool HttpBudget::takeSharedOutput(const QByteArray &body, qint64 limit, bool mayWaitForMemory)
{
    const std::pair key(body.constData(), body.size());
    const std::lock_guard lock(m_sharedMutex);
    if (!m_sharedBodies.contains(key)) {
        auto reservation = std::make_unique<MemoryReservation>(memory);
        const bool lacksMemory = reservation->growTo(body.size()).has_value();
        // One body always passes. It exists already, and the others wait for it.
        if ((lacksMemory && mayWaitForMemory && !m_sharedBodies.empty()) || !takeOutput(body.size(), limit))
            return false;
        m_sharedBodies[key].memory = std::move(reservation);
    }
    ++m_sharedBodies[key].clients;
    return true;
}

void HttpBudget::releaseSharedOutput(const QByteArray &body)
{
    const std::lock_guard lock(m_sharedMutex);
    const auto place = m_sharedBodies.find({body.constData(), body.size()});
    if (--place->second.clients > 0)
        return;
    m_sharedBodies.erase(place);
    outputBuffered.fetch_sub(body.size(), std::memory_order_relaxed);
}

BudgetShare::BudgetShare(HttpBudget &budget)
    : m_budget(budget)
{
}

bool BudgetShare::chargeInput(qint64 size, bool isEssential)
{
    const bool hasMemory = hasMemoryForInput(size, isEssential);
    const qint64 more = std::max<qint64>(0, size - inputFree) - m_input;
    if (more == 0)
        return hasMemory;
    m_input += more;
    const qint64 total = m_budget.inputBuffered.fetch_add(more, std::memory_order_relaxed) + more;
    const qint64 limit = m_budget.limits.maxInputBuffered + (isEssential ? Reserve::extraBytes : 0);
    return hasMemory && (more < 0 || total <= limit);
}

bool BudgetShare::hasMemoryForInput(qint64 size, bool isEssential)
{
    const qint64 more = size - std::exchange(m_heldInput, size);
    if (more == 0)
        return true;
    const qint64 total = m_budget.inputHeld.fetch_add(more, std::memory_order_relaxed) + more;
    if (size <= MemoryReservation::freeBytes)
        m_inputMemory.reset();
    if (more < 0 || isEssential)
        return true;
    if (size <= MemoryReservation::freeBytes) // Thousands of small ones add up, too.
        return total <= harmlessInputBytes || !m_budget.memory.isExhausted();
    if (!m_inputMemory)
        m_inputMemory = std::make_unique<MemoryReservation>(m_budget.memory);
    return !m_inputMemory->growTo(2 * size); // A buffer grows by doubling.
}

bool BudgetShare::reserveOutput(const Response &response, Claim claim)
{
    if (!claim.hasSource && response.body.size() <= outputFree)
        return true;
    const qint64 size = claim.hasSource ? sourceCharge(m_budget.limits) : response.body.size();
    const qint64 whole = m_budget.limits.maxOutputBuffered;
    qint64 limit = whole + (claim.isEssential ? Reserve::extraBytes : 0);
    // Sources last long, so they leave a quarter to other responses. Lists do not begin in that quarter.
    if (claim.hasSource)
        limit = whole / 4 * 3;
    else if (claim.isList)
        limit = std::min(whole, whole / 4 * 3 + size);
    if (claim.wouldOvertake && size > largeBodyBytes)
        limit = 0;
    if (size > largeBodyBytes && !claim.hasSource && !response.isStream && response.hasBody()) {
        if (m_budget.takeSharedOutput(response.body, limit, !claim.isOfWrite))
            m_largeBody = response.body;
        return hasLargeBody();
    }
    auto memory = claim.hasSource ? std::make_unique<MemoryReservation>(m_budget.memory) : nullptr;
    const bool lacksMemory = memory && memory->growTo(2 * BodySource::partSize) && !claim.isOfWrite;
    if (lacksMemory || !m_budget.takeOutput(size, limit))
        return false;
    m_output += size;
    m_sourceMemory = std::move(memory);
    return true;
}

bool BudgetShare::chargeOutput(qint64 unsent, bool hasSource)
{
    if (!hasSource)
        m_sourceMemory.reset();
    if (unsent == 0 && hasLargeBody())
        m_budget.releaseSharedOutput(std::exchange(m_largeBody, QByteArray()));
    const qint64 more = (hasLargeBody() ? 0 : unsent) + (hasSource ? sourceCharge(m_budget.limits) : 0) - m_output;
    if (more == 0)
        return true;
    m_output += more;
    const qint64 total = m_budget.outputBuffered.fetch_add(more, std::memory_order_relaxed) + more;
    return more < 0 || m_output <= outputFree || total <= m_budget.limits.maxOutputBuffered;
}

void BudgetShare::release()
{
    std::ignore = chargeInput(0, false);
    std::ignore = chargeOutput(0, false);
}

} // namespace nesoi
