// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "process/readiness.h"
#include "run/runner.h"

namespace nesoi::client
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
        Unchecked, ///< It is registered while the health check passes, but no check has ended yet.
        Down, ///< No check has passed, so it has no clients.
        Failing,
        Passing,
        Draining,
        Deleted, ///< Or it has expired, see letHostExpire().
    };
    enum class Stop {
        None,
        Asked,
        Finished, ///< restoreFiles() was called.
        RolledBack, ///< It has replaced a candidate.
    };

    void start() override;
    void abortStart() override;
    void giveUp(int exitCode) override;
    void announceChange() override;
    void afterCheck(bool isHealthy) override;
    void advance() override;

    void handleSignal(int signal);
    void stopWaiting();
    void checkHost();
    void drainHost();
    void restoreFiles();

    Readiness m_readiness;
    Timer m_readinessLimit;
    Timer m_earlyCheck;
    Timer m_drain;
    Host m_host = Host::Unknown;
    Stop m_stop = Stop::None;
    bool m_isTerminating = false; ///< SIGTERM or the like has come.
    bool m_isLeaving = false; ///< SIGQUIT has come: the service is about to stop.
};

} // namespace nesoi::client
