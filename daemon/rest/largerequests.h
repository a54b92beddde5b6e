// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/checkqueue.h"
#include "rest/routes.h"

namespace nesoi
{

/// Runs the handlers of requests that take long to parse, so that the HTTP workers go on serving other clients.
///
/// Threads: any. It must stop before the Writer and the workers do.
class LargeRequests
{
public:
    explicit LargeRequests(int workers);

    [[nodiscard]] bool takes(const ApiCall &call, const Route &route) const;
    /// Calls the handler with a copy of the request, and sends its response or a refusal.
    void add(const ApiCall &call, const Route &route);
    /// Runs a long read after the earlier ones. If it waits too long, it gets a refusal.
    void addRead(const CheckQueue::Task &task);
    /// Calls a function when the batches that wait now have been submitted. They may contain heartbeats.
    void afterBatches(const std::function<void()> &done) { m_queue.after("/batch", done); }
    void stop();

private:
    CheckQueue m_queue;
    CheckQueue m_slowReads; ///< These have their own threads, so that they delay no write.
};

} // namespace nesoi
