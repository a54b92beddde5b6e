// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "process/readiness.h"
#include "run/runner.h"

#include <optional>

namespace nesoi
{

/// `nesoi run` without a program. The service and its host outlive this process.
class Sidecar final : public Runner
{
public:
    Sidecar(Nodes nodes, RunOptions options);

    /// Returns the exit code after a signal to stop.
    int exec();

private:
    enum class Host {
        Unknown, ///< An earlier process may have left it.
        Checked, ///< It is registered while the health check passes.
        Draining,
        Deleted,
    };

    void start() override;
    void announceChange() override;
    void afterCheck(bool isHealthy) override;
    void afterReload() override { advance(); }

    void handleSignal(int signal);
    void reportStop();
    void stopWaiting();
    void advance();
    void checkHost();
    void drainHost();
    void restoreFiles();

    Readiness m_readiness;
    Timer m_readinessLimit;
    Timer m_earlyCheck;
    Timer m_drain;
    Timer m_next; ///< Calls advance().
    Host m_host = Host::Unknown;
    std::optional<bool> m_isHealthy; ///< Nothing while no check has ended since checkHost()
    bool m_wasChecked = false;
    bool m_mayHaveClients = false; ///< A check has passed since the last drain.
    bool m_isTerminating = false; ///< SIGTERM or the like has come.
    bool m_isLeaving = false; ///< SIGQUIT has come: the service is about to stop.
    bool m_hasFinalFiles = false; ///< restoreFiles() was called.
    bool m_hasRestoredFiles = false; ///< It has taken a candidate back.
};

} // namespace nesoi
