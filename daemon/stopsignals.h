// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QDeadlineTimer>
#include <QObject>
#include <QSocketNotifier>
#include <QTimer>

namespace nesoi
{

/// Converts signals of the system to Qt signals. The first SIGTERM or SIGINT requests a clean shutdown. A second one
/// ends the process immediately with the exit code 128 + its number, even if the event loop is blocked. SIGHUP requests
/// to read files again. If it comes from a closed terminal and was not ignored before, it also requests a shutdown.
///
/// At most one instance; lives on the main thread.
class StopSignals : public QObject
{
    Q_OBJECT

public:
    StopSignals();
    ~StopSignals() override;

Q_SIGNALS:
    void stopRequested();
    void reloadRequested();

private:
    void forward();
    void checkTerminal();

    QSocketNotifier m_notifier;
    QTimer m_terminalTimer;
    QDeadlineTimer m_recentTerminal; ///< Expires shortly after the terminal was last seen.
    QDeadlineTimer m_recentHangUp; ///< Expires shortly after the last SIGHUP.
};

} // namespace nesoi
