// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/httplimits.h"
#include "http/reserve.h"
#include "http/response.h"
#include "http/tlsserver.h"
#include "http/workingmemory.h"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

namespace nesoi
{

/// What all workers of a node share: limits, how much of them is used, and the certificate.
struct HttpBudget {
    HttpLimits limits;
    TlsServer tls;
    bool isPrivate = false; ///< Response::isPrivate of all responses.
    std::atomic<bool> isCutOff{false}; ///< All responses say that the node sees no majority.
    std::atomic<bool> isStale{false}; ///< All responses say that the node may lack changes of other nodes.
    std::atomic<int> workers{0};
    std::atomic<int> connections{0}; ///< Connections that are served or waiting to be served.
    Reserve reserve;
    WorkingMemory memory;
    std::atomic<qint64> inputBuffered{0};
    std::atomic<qint64> inputHeld{0}; ///< Like inputBuffered, but with the bytes that are free there
    std::atomic<qint64> outputBuffered{0};

    void release(Place place); ///< Of a connection that no longer needs it.
    /// Adds bytes to outputBuffered, unless it would exceed the limit.
    [[nodiscard]] bool takeOutput(qint64 bytes, qint64 limit);
    /// The same for a body that counts once, however many clients receive it. Keep it until releaseSharedOutput().
    [[nodiscard]] bool takeSharedOutput(const QByteArray &body, qint64 limit, bool mayWaitForMemory);
    void releaseSharedOutput(const QByteArray &body);

private:
    struct SharedBody {
        std::unique_ptr<MemoryReservation> memory;
        int clients = 0;
    };

    std::mutex m_sharedMutex; ///< Guards what follows.
    std::map<std::pair<const char *, qsizetype>, SharedBody> m_sharedBodies;
};

/// What the buffers of one connection use of the HttpBudget.
///
/// Threads: its worker's.
class BudgetShare
{
public:
    static constexpr qsizetype inputFree = 4096; ///< Bytes of each request that do not count.

    /// Decides how much of the budget a response may fill.
    struct Claim {
        bool hasSource = false; ///< A BodySource makes the rest of the body.
        bool isList = false;
        bool isEssential = false; ///< Reserve::isEssential()
        bool isOfWrite = false; ///< A refusal for memory would hide that it has succeeded.
        bool wouldOvertake = false; ///< Earlier requests wait for room, so only a small response gets any.
    };

    explicit BudgetShare(HttpBudget &budget);

    /// Sets the size of the buffered input. Returns false if it has grown beyond the budget or the free memory.
    [[nodiscard]] bool chargeInput(qint64 size, bool isEssential);
    /// Ends the reservation for a request that is being answered, so that the client's next one finds the memory free.
    void releaseInputMemory() { m_inputMemory.reset(); }
    /// Takes the share of a response, if there is room. This happens before its first byte is sent, so the threads
    /// cannot all take the last room. chargeOutput() corrects the amount later.
    [[nodiscard]] bool reserveOutput(const Response &response, Claim claim);
    /// Sets the size of the unsent output. Returns false if it has grown beyond the budget.
    [[nodiscard]] bool chargeOutput(qint64 unsent, bool hasSource);
    [[nodiscard]] bool hasLargeBody() const { return !m_largeBody.isNull(); }
    void release();

private:
    [[nodiscard]] bool hasMemoryForInput(qint64 size, bool isEssential);

    HttpBudget &m_budget;
    qint64 m_input = 0;
    qint64 m_heldInput = 0;
    qint64 m_output = 0;
    std::unique_ptr<MemoryReservation> m_inputMemory; ///< Only for a large request
    std::unique_ptr<MemoryReservation> m_sourceMemory; ///< Only for a BodySource
    QByteArray m_largeBody; ///< The body being sent, if it counts as HttpBudget::takeSharedOutput().
};

} // namespace nesoi
