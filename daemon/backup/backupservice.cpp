// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "backup/backupservice.h"

#include "backup/backupprocess.h"
#include "logging.h"
#include "storage/writer.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace nesoi
{

namespace
{

constexpr std::chrono::seconds minBackupRetryDelay = 5s;
constexpr std::chrono::seconds maxBackupRetryDelay = 15min;

} // namespace

BackupService::BackupService(Settings settings, const Writer &writer)
    : m_settings(std::move(settings))
    , m_writer(writer)
    , m_status{.intervalSeconds = m_settings.interval.count()}
{
    beginJob(0);
    if (m_process->waitForReport(1s)) // So the first scrape has the right age.
        poll();
    m_timer.callOnTimeout([this] { poll(); });
    m_timer.start(250ms);
}

BackupService::~BackupService() = default;

void BackupService::start()
{
    m_isStarted = true;
}

void BackupService::stop()
{
    m_timer.stop();
    m_process.reset();
}

BackupService::Status BackupService::status() const
{
    const std::lock_guard lock(m_mutex);
    Status status = m_status;
    if (m_lastGood)
        status.ageSeconds = std::chrono::duration<double>(Clock::now() - *m_lastGood).count();
    return status;
}

void BackupService::beginJob(int keep)
{
    m_isSearch = keep == 0;
    m_began = Clock::now();
    m_minFreeBytes = m_isSearch ? 0 : std::min(minBackupReserve, m_writer.diskFreeBytes()) / 2;
    m_isAborted = false;
    m_process = std::make_unique<BackupProcess>(BackupJob{.dataFile = m_settings.dataFile,
                                                          .folder = m_settings.folder,
                                                          .nodeId = m_writer.nodeId().toHex(),
                                                          .keep = keep});
}

void BackupService::poll()
{
    if (!m_process) {
        if (m_isStarted && Clock::now() >= m_due)
            beginJob(m_settings.keep);
        return;
    }
    const std::optional<BackupReport> report = m_process->waitForReport(0ms);
    if (!report) {
        // The process watches this disk itself, unless it hangs. Meanwhile the write-ahead log can only grow.
        if (m_writer.diskFreeBytes() < m_minFreeBytes && !std::exchange(m_isAborted, true))
            m_process->abort();
        return;
    }
    m_process.reset();
    if (!report->file.isEmpty())
        noteGood(*report);
    else if (m_isAborted)
        noteFailed(u"The disk of the data file is nearly full. Free some space, and check the disk of --backup-dir."_s);
    else if (!report->error.isEmpty())
        noteFailed(report->error);
}

void BackupService::noteGood(const BackupReport &report)
{
    const Clock::time_point madeAt = m_began - std::chrono::seconds(report.ageSeconds);
    m_due = madeAt + m_settings.interval;
    m_retryDelay = 0s;
    {
        const std::lock_guard lock(m_mutex);
        m_lastGood = madeAt;
        m_status.bytes = report.bytes;
        m_status.made += m_isSearch ? 0 : 1;
        m_status.isFailing = false;
    }
    if (m_isSearch)
        qCInfo(lcStorage, "The newest backup is %ls.", qUtf16Printable(report.file));
    else
        qCInfo(lcStorage, "Wrote the backup %ls with %lld bytes.", qUtf16Printable(report.file), report.bytes);
    if (!report.error.isEmpty())
        qCWarning(lcStorage, "%ls", qUtf16Printable(report.error));
}

void BackupService::noteFailed(const QString &error)
{
    m_retryDelay
        = std::min(std::clamp(2 * m_retryDelay, minBackupRetryDelay, maxBackupRetryDelay), m_settings.interval);
    m_due = Clock::now() + m_retryDelay;
    {
        const std::lock_guard lock(m_mutex);
        ++m_status.failed;
        m_status.isFailing = true;
    }
    qCWarning(lcStorage, "The backup has failed: %ls The node tries again in %lld s.", qUtf16Printable(error),
              qint64(m_retryDelay.count()));
}

} // namespace nesoi
