// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "net/nodes.h"

#include <optional>
#include <string>

namespace nesoi
{

/// Writes /srv/SERVICE/HOST/health while the health check is failing, so that the status can say why the host is
/// missing. A failure lasts until a check passes, even if the program is restarted.
class HealthReporter
{
public:
    /// host: its path. interval: the time between two checks.
    HealthReporter(EventLoop &loop, Nodes &nodes, const std::string &host, Clock::duration interval);

    /// versions: the attribute `using`.
    void noteFailure(const std::string &detail, const ConfigValue &versions);
    void noteSuccess();
    /// The process is about to exit. Handles events until the report is deleted, for a second at most.
    void finish();

private:
    void send();
    void receive(const HttpResponse &response, bool isDeletion);

    EventLoop &m_loop;
    std::string m_path;
    Clock::duration m_interval;
    bool m_wasHealthy = false;
    bool m_mayBeStored = false;
    std::optional<Clock::time_point> m_failingSince;
    JsonMembers m_report; ///< Empty while there is nothing to report
    Clock::time_point m_sentAt;
    NodeRequest m_request;
    Timer m_timer;
};

} // namespace nesoi
