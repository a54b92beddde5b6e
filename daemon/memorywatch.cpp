// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "memorywatch.h"

#include "allocator.h"
#include "cgrouplimits.h"
#include "logging.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>

#include <sys/resource.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

/// The text of /proc/self/status. What cannot be read counts as 0.
class ProcessStatus
{
public:
    explicit ProcessStatus(const Descriptor &file)
        : m_text(16'384, Qt::Uninitialized)
    {
        m_text.resize(std::max<qsizetype>(pread(file.get(), m_text.data(), size_t(m_text.size()), 0), 0));
    }

    [[nodiscard]] qint64 number(QByteArrayView key) const
    {
        const qsizetype place = m_text.indexOf(key);
        return place < 0 ? 0 : std::strtoll(m_text.constData() + place + key.size(), nullptr, 10);
    }
    [[nodiscard]] qint64 bytes(QByteArrayView key) const { return number(key) * 1024; }

private:
    QByteArray m_text;
};

/// Returns how much resident memory `ulimit -d` and `ulimit -v` leave. They also count addresses that hold no data.
qint64 memoryLeftByUlimits(const ProcessStatus &status)
{
    constexpr qint64 usualThreads = 28; // Pools start theirs only when they need them.
    const qint64 stacks = (std::max(status.number("Threads:"), usualThreads) + 4) * limitedStackBytes;
    // Addresses that were resident once are not lost, because the allocator uses them again.
    const qint64 peak = status.bytes("RssAnon:") + status.bytes("VmHWM:") - status.bytes("VmRSS:");
    const qint64 writable = status.bytes("VmData:");
    const qint64 readOnly = status.bytes("VmSize:") - writable;
    return std::min(softLimitOf(RLIMIT_DATA), softLimitOf(RLIMIT_AS) - readOnly) - std::max(stacks, writable - peak);
}

qint64 usableMemoryWith(const CgroupLimits &limits)
{
    const qint64 memory = qint64(sysconf(_SC_PHYS_PAGES)) * sysconf(_SC_PAGESIZE);
    return std::min(memory, limits.memoryBytes.value_or(memory));
}

} // namespace

qint64 usableMemory()
{
    return usableMemoryWith(CgroupLimits::read());
}

MemoryWatch::MemoryWatch(const Store &store)
    : m_store(store)
    , m_status(QStringLiteral("/proc/self/status"), O_RDONLY)
{
    readSlowValues();
    m_slowValuesTimer.callOnTimeout([this] { readSlowValues(); });
    m_slowValuesTimer.start(std::chrono::seconds(10));
}

void MemoryWatch::countOldVersionsWith(std::function<qint64()> count)
{
    m_countOldVersions = std::move(count);
    readSlowValues();
}

void MemoryWatch::readSlowValues()
{
    const CgroupLimits limits = CgroupLimits::read();
    const qint64 oldVersions = m_countOldVersions();
    const std::lock_guard lock(m_mutex);
    m_use.oldVersions = oldVersions;
    m_usable = usableMemoryWith(limits);
    m_use.throttledAbove = limits.throttledAboveBytes.value_or(MemoryUse().throttledAbove);
}

MemoryUse MemoryWatch::measure()
{
    const std::lock_guard lock(m_mutex);
    if (!m_nextMeasurement.hasExpired())
        return m_use;
    m_nextMeasurement.setRemainingTime(std::chrono::milliseconds(10));

    commitMemoryOnDemand(); // The limit may be new.
    if (m_use.used > m_use.limit / 2)
        releaseIfDue();
    const ProcessStatus status(m_status);
    const qint64 used = status.bytes("RssAnon:"); // The kernel can drop the pages of files, so they do not count.
    qint64 limit = std::max({memoryLeftByUlimits(status), used, qint64(1)});
    const qint64 heap = status.bytes("VmData:") - status.number("Threads:") * limitedStackBytes;
    m_gaps = limit < m_usable ? std::max<qint64>(heap - used, 0) : 0;
    if (used <= m_usable) // Otherwise the kernel does not apply it to this process.
        limit = std::min(limit, m_usable);
    m_use.update(used, limit, m_store);

    if (m_use.isHigh() && m_nextWarning.hasExpired()) {
        m_nextWarning.setRemainingTime(std::chrono::minutes(10));
        warn();
    }
    return m_use;
}

MemoryUse MemoryWatch::measureForRequests()
{
    MemoryUse use = measure();
    use.used += m_gaps / 2;
    return use;
}

void MemoryWatch::discountFreedMemory()
{
    const std::lock_guard lock(m_mutex);
    releaseIfDue();
    m_nextMeasurement = {};
}

void MemoryWatch::releaseIfDue()
{
    if (!m_nextRelease.hasExpired())
        return;
    releaseFreedMemory();
    m_nextRelease.setRemainingTime(std::chrono::milliseconds(200));
}

void MemoryWatch::warn() const
{
    const bool isThrottledFirst = m_use.throttledAbove < m_use.limit;
    qCWarning(lcNode,
              "This node needs %lld of %lld MiB of memory, counting all that its data can come to need, and %s. Delete "
              "resources, or give all nodes more memory.",
              m_use.needed() >> 20, std::min(m_use.limit, m_use.throttledAbove) >> 20,
              isThrottledFirst ? "is slowed down beyond that limit (MemoryHigh=)" : "refuses new data from 70% on");
}

} // namespace nesoi
