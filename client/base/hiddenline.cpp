// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/hiddenline.h"

#include <poll.h>
#include <sys/signalfd.h>
#include <termios.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>

namespace nesoi::client
{

namespace
{

constexpr std::size_t terminalLineBytes = 4096; ///< Linux cuts a longer line to this size.
constexpr int pasteMilliseconds = 100; ///< What follows a line within this time belongs to the same paste.

/// signals: a file descriptor that ends the waiting.
Result<std::string, Error> readSingleLine(termios settings, int signals)
{
    std::array<pollfd, 2> waiting{{{STDIN_FILENO, POLLIN, 0}, {signals, POLLIN, 0}}};
    std::string line(terminalLineBytes, '\0');
    const bool hasInput = poll(waiting.data(), waiting.size(), -1) > 0 && waiting[1].revents == 0;
    const ssize_t size = hasInput ? read(STDIN_FILENO, line.data(), line.size()) : -1;
    if (size < 0)
        return Error{"The input was interrupted."};
    line.resize(static_cast<std::size_t>(size));
    settings.c_lflag &= ~static_cast<tcflag_t>(ICANON); // This also reveals an unfinished line.
    tcsetattr(STDIN_FILENO, TCSANOW, &settings);
    bool hasMore = false;
    for (; poll(waiting.data(), 1, pasteMilliseconds) > 0 && waiting[0].revents == POLLIN; hasMore = true)
        tcflush(STDIN_FILENO, TCIFLUSH);
    if (hasMore || line.size() == terminalLineBytes)
        return Error{"A terminal can pass only one line of less than 4 KiB. Use a pipe, or < FILE."};
    return line;
}

} // namespace

Result<std::string, Error> readHiddenLine(const std::string &prompt)
{
    termios original{};
    if (tcgetattr(STDIN_FILENO, &original) != 0)
        return Error{"The terminal cannot hide the input. Use a pipe, or < FILE."};
    sigset_t signals;
    sigset_t earlierMask;
    sigemptyset(&signals);
    for (const int signal : {SIGINT, SIGQUIT, SIGTERM, SIGTSTP})
        sigaddset(&signals, signal);
    sigprocmask(SIG_BLOCK, &signals, &earlierMask);
    const int pendingSignals = signalfd(-1, &signals, SFD_CLOEXEC);
    termios hidden = original;
    hidden.c_lflag = (hidden.c_lflag | ICANON) & ~static_cast<tcflag_t>(ECHO | ECHONL);
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden);
    std::fputs(prompt.c_str(), stderr);

    Result<std::string, Error> line = readSingleLine(hidden, pendingSignals);

    tcsetattr(STDIN_FILENO, TCSAFLUSH, &original);
    std::fputs("\n", stderr);
    close(pendingSignals);
    sigprocmask(SIG_SETMASK, &earlierMask, nullptr);
    return line;
}

} // namespace nesoi::client
