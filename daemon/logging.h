// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QDateTime>
#include <QLoggingCategory>
#include <QStringView>

namespace nesoi
{

// The categories of log messages. (The folder http has its own, because it includes only core.)
Q_DECLARE_LOGGING_CATEGORY(lcAccess)
Q_DECLARE_LOGGING_CATEGORY(lcGossip)
Q_DECLARE_LOGGING_CATEGORY(lcHooks)
Q_DECLARE_LOGGING_CATEGORY(lcHttp)
Q_DECLARE_LOGGING_CATEGORY(lcNode)
Q_DECLARE_LOGGING_CATEGORY(lcStorage)

enum class LogFormat : quint8 { Text, Json };
enum class LogLevel : quint8 { Debug, Info, Warning, Error };

/// Sends Qt's log messages to standard error from now on, each as one line by one write(2), and drops those below the
/// level. Call it once, before other threads start; messages may then come from any thread.
void installLogging(LogFormat format, LogLevel level);

/// Returns a message as one line of valid UTF-8, including its line break:
///
///     2026-11-24T21:13:33.123Z info nesoi.rest: Listening on 127.0.0.1:6553
///     {"time":"2026-11-24T21:13:33.123Z","level":"info","category":"nesoi.rest","message":"Listening on …"}
///
/// Control characters, line separators and characters that change the text direction are escaped as in JSON. So a
/// client cannot forge log lines or confuse a terminal.
[[nodiscard]] QByteArray printLogLine(LogFormat format, LogLevel level, QByteArrayView category, QStringView message,
                                      const QDateTime &time);

} // namespace nesoi
