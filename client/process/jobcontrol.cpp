// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/jobcontrol.h"
#include "net/eventloop.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

namespace nesoi::client
{

namespace
{

int openControllingTerminal()
{
    return open("/dev/tty", O_RDONLY | O_NONBLOCK | O_CLOEXEC);
}

} // namespace

bool hasControllingTerminal()
{
    const int terminal = openControllingTerminal();
    if (terminal < 0) // /dev may be missing.
        return tcgetpgrp(STDIN_FILENO) >= 0 || tcgetpgrp(STDERR_FILENO) >= 0;
    close(terminal);
    return true;
}

bool isFromTerminal(const signalfd_siginfo &signal)
{
    if (signal.ssi_code != SI_KERNEL)
        return false;
    const auto number = static_cast<int>(signal.ssi_signo);
    if (number == SIGHUP || number == SIGCONT) // A terminal that is closed sends these only to the session's leader.
        return getsid(0) != getpid();
    return number == SIGINT || number == SIGQUIT || number == SIGTSTP || number == SIGWINCH;
}

void reclaimTerminal()
{
    const int terminal = openControllingTerminal();
    if (terminal < 0)
        return;
    const pid_t foreground = tcgetpgrp(terminal);
    if (foreground > 1 && kill(-foreground, 0) != 0 && errno == ESRCH) {
        const auto previous = std::signal(SIGTTOU, SIG_IGN);
        tcsetpgrp(terminal, getpgrp());
        std::signal(SIGTTOU, previous);
    }
    close(terminal);
}

void suspendThisProcess()
{
    const sigset_t stop = signalSet({SIGTSTP});
    raise(SIGTSTP);
    sigprocmask(SIG_UNBLOCK, &stop, nullptr);
    sigprocmask(SIG_BLOCK, &stop, nullptr);

    const sigset_t continuation = signalSet({SIGCONT}); // It is consumed here.
    const timespec noWait{};
    sigtimedwait(&continuation, nullptr, &noWait);
}

bool isSignalIgnored(int signal)
{
    using Action = struct sigaction;
    Action action{};
    return sigaction(signal, nullptr, &action) == 0 && action.sa_handler == SIG_IGN;
}

} // namespace nesoi::client
