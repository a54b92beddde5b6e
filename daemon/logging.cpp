// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "logging.h"

#include <QMutex>

#include <array>
#include <atomic>
#include <cerrno>

#include <unistd.h>

namespace nesoi
{

Q_LOGGING_CATEGORY(lcAccess, "nesoi.access")
Q_LOGGING_CATEGORY(lcGossip, "nesoi.gossip")
Q_LOGGING_CATEGORY(lcHooks, "nesoi.hooks")
Q_LOGGING_CATEGORY(lcHttp, "nesoi.http")
Q_LOGGING_CATEGORY(lcNode, "nesoi.node")
Q_LOGGING_CATEGORY(lcStorage, "nesoi.storage")

using namespace Qt::StringLiterals;

namespace
{

constexpr std::array levelNames{"debug", "info", "warning", "error"};

// Qt's message handler and category filter are plain functions, so their state is global.
std::atomic<LogFormat> chosenFormat{LogFormat::Text};
std::atomic<LogLevel> leastLevel{LogLevel::Info};
QLoggingCategory::CategoryFilter qtFilter = nullptr;

LogLevel levelOf(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg:
        return LogLevel::Debug;
    case QtInfoMsg:
        return LogLevel::Info;
    case QtWarningMsg:
        return LogLevel::Warning;
    case QtCriticalMsg:
    case QtFatalMsg:
        break;
    }
    return LogLevel::Error;
}

bool isDangerous(QChar c)
{
    const char16_t code = c.unicode();
    return code < 0x20 || (code >= 0x7f && code < 0xa0) // C0, DEL, C1
        || code == 0x2028 || code == 0x2029 // Line and paragraph separator
        || code == 0x200e || code == 0x200f || code == 0x061c // Direction marks
        || (code >= 0x202a && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069); // Embeddings, overrides, isolates
}

QString escaped(QStringView text, bool quotesToo)
{
    QString result;
    result.reserve(text.size());
    for (const QChar c : text) {
        if (c == u'\n')
            result += "\\n"_L1;
        else if (isDangerous(c))
            result += u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QLatin1Char('0'));
        else if (quotesToo && (c == u'"' || c == u'\\'))
            (result += u'\\') += c;
        else
            result += c;
    }
    return result;
}

void writeLine(const QByteArray &line)
{
    // A single write(2) is atomic on files and terminals. A pipe may split a long line, and no other thread may write
    // in between.
    static QMutex mutex;
    const QMutexLocker locker(&mutex);
    const char *data = line.constData();
    auto left = static_cast<size_t>(line.size());
    while (left > 0) {
        const ssize_t written = ::write(STDERR_FILENO, data, left);
        if (written < 0 && errno == EINTR)
            continue;
        if (written < 0)
            return; // There is no other place to report the error.
        data += written;
        left -= static_cast<size_t>(written);
    }
}

void handleMessage(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    const LogLevel level = levelOf(type);
    if (level < leastLevel)
        return;
    writeLine(printLogLine(chosenFormat, level, context.category, message, QDateTime::currentDateTimeUtc()));
}

/// Messages of disabled categories are not even formatted.
void filterCategory(QLoggingCategory *category)
{
    qtFilter(category); // Qt's defaults and QT_LOGGING_RULES, which may disable more.
    for (const QtMsgType type : {QtDebugMsg, QtInfoMsg, QtWarningMsg, QtCriticalMsg})
        category->setEnabled(type, category->isEnabled(type) && levelOf(type) >= leastLevel);
}

} // namespace

void installLogging(LogFormat format, LogLevel level)
{
    chosenFormat = format;
    leastLevel = level;
    qInstallMessageHandler(handleMessage);
    QLoggingCategory::installFilter(nullptr); // Back to Qt's filter, …
    qtFilter = QLoggingCategory::installFilter(nullptr); // … which only the next change tells.
    QLoggingCategory::installFilter(filterCategory);
}

QByteArray printLogLine(LogFormat format, LogLevel level, QByteArrayView category, QStringView message,
                        const QDateTime &time)
{
    const QLatin1StringView levelName(levelNames[static_cast<size_t>(level)]);
    const QString timeText = time.toUTC().toString(Qt::ISODateWithMs);
    const bool json = format == LogFormat::Json;
    const QString layout
        = json ? u"{\"time\":\"%1\",\"level\":\"%2\",\"category\":\"%3\",\"message\":\"%4\"}\n"_s : u"%1 %2 %3: %4\n"_s;
    // All four at once, because a message may contain text that looks like a placeholder.
    return layout.arg(timeText, levelName, escaped(QString::fromUtf8(category), json), escaped(message, json)).toUtf8();
}

} // namespace nesoi
