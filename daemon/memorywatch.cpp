// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "memorywatch.h"

#include "cgrouplimits.h"
#include "logging.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <limits>

#include <dlfcn.h>
#include <pthread.h>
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

/// Returns the soft limit of a resource, in bytes.
qint64 softLimitOf(int resource)
{
    rlimit limit{RLIM_INFINITY, RLIM_INFINITY};
    getrlimit(resource, &limit);
    constexpr qint64 none = std::numeric_limits<qint64>::max();
    return limit.rlim_cur == RLIM_INFINITY ? none : qint64(std::min<quint64>(limit.rlim_cur, none));
}

bool isLimited(int resource)
{
    return softLimitOf(resource) < std::numeric_limits<qint64>::max();
}

/// By default, each thread of mimalloc 2 makes 32 MiB writable at once, and `ulimit -d` counts all of them. A few such
/// steps can pass the limit between two measurements.
void commitMemoryOnDemand()
{
    constexpr int eagerCommit = 3; // mi_option_eager_commit, which mimalloc 3 ignores
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): dlsym() knows no types.
    static const auto disable = reinterpret_cast<void (*)(int)>(dlsym(RTLD_DEFAULT, "mi_option_disable"));
    if (disable)
        disable(eagerCommit);
}

} // namespace

qint64 MemoryWatch::UnusableAddresses::update(qint64 mapped, qint64 peak, qint64 threads, const MemoryUse &last)
{
    // Near the limit, growth must not count twice, or a few reads would use up the room for instances and rollbacks.
    if (last.isHigh())
        lastPeak = peak;
    const qint64 before = bytes;
    const qint64 measured = std::clamp<qint64>(mapped - peak, 0, threads * forEachThread);
    // A new segment looks unusable until it fills. If it counted at once, the node would skip steps of its refusal.
    const qint64 rise = std::max<qint64>(std::min(measured - bytes, peak - lastPeak), 0);
    const qint64 withNewThreads = bytes + (threads - maxThreads) * forEachThread;
    bytes = std::clamp(bytes + rise, std::min(withNewThreads, measured - forEachThread), measured + forEachThread);
    maxThreads = std::max(maxThreads, threads);
    lastPeak = std::max(lastPeak, peak);
    if (last.isFull()) // Nor must a thread that starts now count both in `bytes` and in the reserve for it.
        forLaterThreads = std::clamp<qint64>(forLaterThreads - (bytes - before), 0, maxForLaterThreads);
    return bytes + forLaterThreads;
}

void reserveLessIfLimited()
{
    if (!isLimited(RLIMIT_DATA) && !isLimited(RLIMIT_AS))
        return;
    commitMemoryOnDemand();
    constexpr size_t stackBytes = 4 << 20; // Twice what glibc gives a thread if the stack has no limit
    pthread_attr_t attributes{};
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, stackBytes);
    pthread_setattr_default_np(&attributes);
    pthread_attr_destroy(&attributes);
}

qint64 usableMemory()
{
    const qint64 memory = qint64(sysconf(_SC_PHYS_PAGES)) * sysconf(_SC_PAGESIZE);
    return std::min(memory, CgroupLimits::read().memoryBytes.value_or(memory));
}

MemoryWatch::MemoryWatch(const Store &store)
    : m_store(store)
    , m_status(QStringLiteral("/proc/self/status"), O_RDONLY)
{
    m_usableTimer.callOnTimeout([this] { m_usable = usableMemory(); });
    m_usableTimer.start(std::chrono::seconds(10));
}

MemoryUse MemoryWatch::measure()
{
    const std::lock_guard lock(m_mutex);
    if (!m_nextMeasurement.hasExpired())
        return m_use;
    m_nextMeasurement.setRemainingTime(std::chrono::milliseconds(10));

    if (isLimited(RLIMIT_DATA)) // The limit may be new.
        commitMemoryOnDemand();
    const ProcessStatus status(m_status);
    const qint64 used = status.bytes("RssAnon:"); // The kernel can drop the pages of files, so they do not count.
    const qint64 peak = used + status.bytes("VmHWM:") - status.bytes("VmRSS:");
    const qint64 threads = status.number("Threads:");
    const qint64 ofData
        = softLimitOf(RLIMIT_DATA) - m_unusableData.update(status.bytes("VmData:"), peak, threads, m_use);
    const qint64 ofAll = softLimitOf(RLIMIT_AS) - m_unusableAll.update(status.bytes("VmSize:"), peak, threads, m_use);
    qint64 limit = std::max({std::min(ofData, ofAll), used, qint64(1)});
    if (const qint64 usable = m_usable; used <= usable) // Otherwise the kernel does not apply it to this process.
        limit = std::min(limit, usable);
    m_use.update(used, limit, m_store.size().stored);

    if (m_use.isHigh() && m_nextWarning.hasExpired()) {
        m_nextWarning.setRemainingTime(std::chrono::minutes(10));
        qCWarning(lcNode,
                  "This node uses %lld of %lld MiB of memory, and refuses new data from 70%% on. Delete resources, or "
                  "give all nodes more memory.",
                  used >> 20, limit >> 20);
    }
    return m_use;
}

} // namespace nesoi
