// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

namespace nesoi
{

/// Limits for clients. Each has a command line option of the same name (docs/reference/configuration.md).
struct HttpLimits {
    qint64 maxHead = 16 * 1024; ///< Bytes of request line and header fields together; beyond: 431.
    qint64 maxBody = 1024 * 1024; ///< Bytes of a request's body; beyond: 413.
    int maxDepth = 64; ///< Nesting of a request's JSON; beyond: 400.
    /// Time for receiving a request; beyond: 408. Also the time without progress while a response is read; beyond:
    /// closed.
    int requestTimeoutMs = 30'000;
    int idleTimeoutMs = 75'000; ///< Between requests; beyond: closed.
    int maxConnections = 32'768; ///< Beyond: 503. Lowered if the process may not open that many files.
    /// Total bytes of unfinished requests, without the first 4 KiB of each; beyond: 503.
    qint64 maxInputBuffered = 64 * 1024 * 1024;
    /// Total bytes of responses that clients have not read yet; beyond: reads wait, others get 503.
    qint64 maxOutputBuffered = 256 * 1024 * 1024;
};

} // namespace nesoi
