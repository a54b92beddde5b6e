// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/reply.h"
#include "storage/writer.h"

#include <map>

namespace nesoi
{

/// The imports of a worker's clients whose writes are in flight.
///
/// Threads: the worker's.
class Imports
{
public:
    /// token: of the request and of all its writes. response: sent if all of them succeed.
    void begin(quint64 token, Reply &&reply, Response &&response, size_t writes);
    /// Counts a write, and responds after the last one. Returns false if it is no part of an import.
    bool count(const WriteOutcome &outcome);

private:
    struct Import {
        Reply reply;
        Response response;
        size_t total = 0;
        size_t outstanding = 0;
        size_t failed = 0;
        Problem problem{}; ///< Of the last one that failed.
    };
    std::map<quint64, Import> m_imports;
};

} // namespace nesoi
