// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/turns/turnplace.h"
#include "net/nodes.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi::client
{

/// What a starting instance has learned about the version that the others of its service run.
struct StartVersion {
    TurnPlace place{};
    std::string document{}; ///< Empty if the program is to start with the stored version, or if there is a problem
    std::string problem{}; ///< A sentence if the version is unknown. The stored one may then be held back.
};

/// Reads a StartVersion: the place of the host, the history, and the version in it. If a request fails, it begins
/// again, for up to ten seconds.
class StartVersionReader
{
public:
    using Done = std::function<void(const StartVersion &)>;

    /// application: its path. placeTarget: the path and query of the host's place in the queue of its service.
    StartVersionReader(EventLoop &loop, Nodes &nodes, std::string application, std::string placeTarget);

    /// Replaces a call that is in progress, but keeps its time limit, so that frequent writes cannot prevent a start.
    void read(Done done);

private:
    void readPlace();
    void readHistory();
    void readDocument(const HttpResponse &history);
    void get(const std::string &target, HttpTransfer::Done next);
    void fail(std::string problem, bool isFinal = false);
    void finish(std::string document = {}, std::string problem = {});

    std::string m_application;
    std::string m_placeTarget;
    Done m_done;
    TurnPlace m_place;
    std::optional<Clock::time_point> m_end; ///< Only while it reads
    NodeRequest m_request;
    Timer m_pause;
};

} // namespace nesoi::client
