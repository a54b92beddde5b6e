// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/auditlog.h"

#include "logging.h"
#include "store/hybridclock.h"

#include <QDateTime>
#include <QFileInfo>

#include <climits>
#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 maxPendingAuditBytes = 8 * 1024 * 1024;
constexpr auto droppedLinesInterval = std::chrono::seconds(1); ///< Dropped lines are reported within this time.

constexpr auto maxAuditWait = std::chrono::milliseconds(250);
// A file is slow if writes that are not quick take a tenth of the time. It can borrow that for five seconds ahead.
constexpr auto quickAuditWrite = std::chrono::milliseconds(1);
constexpr int timePerAuditStall = 10;
constexpr auto auditStallCredit = std::chrono::seconds(5);

bool endsInsideLine(const QString &path)
{
    QFile file(path);
    return file.size() > 0 && file.open(QFile::ReadOnly) && file.seek(file.size() - 1) && file.read(1) != "\n";
}

QString cannotWriteAuditLog(const QString &file)
{
    const QString reason = qt_error_string(errno);
    return u"Cannot write the audit log %1: %2. Choose another --audit-log."_s.arg(file, reason);
}

} // namespace

QByteArray beginAuditLine()
{
    QByteArray time = HybridTime::fromMicroseconds(QDateTime::currentMSecsSinceEpoch() * 1000).toUpdatedAt();
    return R"({"time": ")" + time.replace(' ', 'T').chopped(3) + "Z\"";
}

AuditLog::AuditLog(QString file, QString marker)
    : m_file(std::move(file))
    , m_marker(std::move(marker))
{
}

std::optional<QString> AuditLog::check(const QString &file)
{
    const QFileInfo info(file);
    if (file == u"-" || access(QFile::encodeName(info.exists() ? file : info.path()).constData(), W_OK) == 0)
        return std::nullopt;
    return cannotWriteAuditLog(file);
}

std::optional<QString> AuditLog::start(qint64 memory)
{
    m_maxPendingBytes = std::min(memory / 128, maxPendingAuditBytes);
    if (!open())
        return cannotWriteAuditLog(m_file);
    QFile marker(m_marker);
    m_wasInterrupted = marker.exists();
    if (!marker.open(QFile::WriteOnly))
        qCWarning(lcAccess, "Cannot create %ls, so the audit log will not show a crash.", qUtf16Printable(m_marker));
    m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    pthread_setname_np(m_thread.native_handle(), "audit");
    return std::nullopt;
}

void AuditLog::add(QByteArrayView lines)
{
    std::unique_lock lock(m_mutex);
    if (m_pending.size() > m_maxPendingBytes)
        return drop(lines.count('\n'));
    m_pending += lines;
    ++m_added;
    lock.unlock();
    m_changed.notify_one();
}

void AuditLog::flush()
{
    std::unique_lock lock(m_mutex);
    if (!m_isStuck && m_stallsPaidAt < std::chrono::steady_clock::now() + auditStallCredit)
        m_isStuck = !m_progress.wait_for(lock, maxAuditWait, [this, added = m_added] { return m_handled >= added; });
}

/// Keeps the previous file if it fails.
bool AuditLog::open()
{
    const int opened = m_file == u"-"
        ? fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0)
        : ::open(QFile::encodeName(m_file).constData(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
    if (opened < 0)
        return false;
    m_descriptor = Descriptor(opened);
    if (m_file != u"-")
        m_isInLine = endsInsideLine(m_file);
    return true;
}

void AuditLog::run(const std::stop_token &stop)
{
    for (bool isLast = false; !isLast;) {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, stop, droppedLinesInterval, [this] { return !m_pending.isEmpty(); });
        const QByteArray lines = std::exchange(m_pending, {});
        const quint64 added = m_added;
        isLast = stop.stop_requested();
        lock.unlock();
        if (m_mustReopen.exchange(false) && !open())
            qCWarning(lcAccess, "Cannot open the audit log %ls again, so the previous file stays in use: %ls.",
                      qUtf16Printable(m_file), qUtf16Printable(qt_error_string(errno)));
        const auto begin = std::chrono::steady_clock::now();
        write(lines);
        const auto end = std::chrono::steady_clock::now();

        lock.lock();
        if (end - begin > quickAuditWrite)
            m_stallsPaidAt = std::min(std::max(m_stallsPaidAt, begin) + (end - begin) * timePerAuditStall,
                                      end + 2 * auditStallCredit);
        m_handled = added;
        m_isStuck = false;
        lock.unlock();
        m_progress.notify_all();
    }
    if (!m_wasInterrupted && m_dropped == m_reported)
        QFile::remove(m_marker);
}

/// Returns how many of the lines are lost.
qsizetype AuditLog::writeAtOnce(QByteArrayView lines)
{
    const QByteArray bytes = QByteArray(m_isInLine ? "\n" : "").append(lines);
    const ssize_t written = ::write(m_descriptor.get(), bytes.constData(), static_cast<size_t>(bytes.size()));
    if (written > 0)
        m_isInLine = bytes.at(written - 1) != '\n';
    const qsizetype lost = lines.last(std::min<qsizetype>(bytes.size() - written, lines.size())).count('\n');
    if (lost > 0 && !m_isFailing)
        qCWarning(lcAccess, "Cannot write the audit log %ls, so lines are dropped. Check its disk.",
                  qUtf16Printable(m_file));
    m_isFailing = lost > 0;
    return lost;
}

void AuditLog::write(QByteArrayView lines)
{
    const auto writeLine = [this](const QByteArray &line) { return writeAtOnce(line) == 0; };
    if (m_wasInterrupted)
        m_wasInterrupted = !writeLine(beginAuditLine() + ", \"event\": \"interrupted\"}\n");
    const quint64 dropped = m_dropped;
    if (dropped > m_reported
        && writeLine(beginAuditLine() + R"(, "event": "dropped", "lines": )" + QByteArray::number(dropped - m_reported)
                     + "}\n"))
        m_reported = dropped;
    while (!lines.isEmpty()) {
        // A pipe takes this much at once, so other lines on the standard error do not end up inside of these.
        const QByteArrayView fitting = lines.first(std::min<qsizetype>(lines.size(), PIPE_BUF - 1));
        const qsizetype size = std::max(fitting.lastIndexOf('\n'), lines.indexOf('\n')) + 1;
        drop(writeAtOnce(lines.first(size)));
        lines = lines.sliced(size);
    }
}

} // namespace nesoi
