// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cgrouplimits.h"

#include <QFile>
#include <QStringList>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

QStringList readKernelFile(const QString &path, QChar separator)
{
    QFile file(path);
    return file.open(QFile::ReadOnly) ? QFile::decodeName(file.readAll()).trimmed().split(separator) : QStringList();
}

/// Returns the first number in a file, or 0 if it has none.
qint64 readKernelNumber(const QString &path)
{
    return readKernelFile(path, u' ').value(0).toLongLong();
}

/// Returns the folders of a group and of its parents that a line of /proc/self/mountinfo makes visible.
/// controller: empty for cgroup v2.
QStringList visibleCgroupFolders(const QString &mount, const QString &controller, const QString &group)
{
    const QStringList place = mount.section(" - "_L1, 0, 0).split(u' ').replaceInStrings(u"\\040"_s, u" "_s);
    const QStringList system = mount.section(" - "_L1, 1).split(u' ');
    const bool hasController = controller.isEmpty()
        ? system.value(0) == "cgroup2"_L1
        : system.value(0) == "cgroup"_L1 && system.value(2).split(u',').contains(controller);
    // A container may have only its own group mounted.
    const QStringList top = place.value(3).replace("\\134"_L1, "\\"_L1).split(u'/', Qt::SkipEmptyParts);
    const QStringList names = group.split(u'/', Qt::SkipEmptyParts);
    if (!hasController || names.mid(0, top.size()) != top || names.contains(".."_L1))
        return {};
    QStringList folders{place.value(4)};
    for (qsizetype i = top.size(); i < names.size(); ++i)
        folders << folders.constLast() + u'/' + names[i];
    return folders;
}

QStringList cgroupFolders(const QString &root, const QString &controller)
{
    const QStringList groups = readKernelFile(root + "/proc/self/cgroup"_L1, u'\n'); // ID:CONTROLLERS:PATH
    const auto group = std::ranges::find_if(
        groups, [&](const QString &line) { return line.section(u':', 1, 1).split(u',').contains(controller); });
    if (group == groups.end())
        return {};
    QStringList folders;
    for (const QString &mount : readKernelFile(root + "/proc/self/mountinfo"_L1, u'\n')) {
        for (const QString &folder : visibleCgroupFolders(mount, controller, group->section(u':', 2)))
            folders << root + folder;
    }
    return folders;
}

void lowerCgroupLimit(std::optional<qint64> &limit, qint64 value)
{
    if (value > 0)
        limit = std::min(limit.value_or(value), value);
}

qint64 processorsOfQuota(qint64 quota, qint64 period)
{
    return quota > 0 && period > 0 ? (quota - 1) / period + 1 : 0;
}

} // namespace

CgroupLimits CgroupLimits::read(const QString &root)
{
    CgroupLimits limits;
    for (const QString &folder : cgroupFolders(root, {})) {
        lowerCgroupLimit(limits.memoryBytes, readKernelNumber(folder + "/memory.max"_L1));
        lowerCgroupLimit(limits.throttledAboveBytes, readKernelNumber(folder + "/memory.high"_L1));
        const QStringList cpu = readKernelFile(folder + "/cpu.max"_L1, u' ');
        lowerCgroupLimit(limits.processors, processorsOfQuota(cpu.value(0).toLongLong(), cpu.value(1).toLongLong()));
    }
    for (const QString &folder : cgroupFolders(root, u"memory"_s)) {
        lowerCgroupLimit(limits.memoryBytes, readKernelNumber(folder + "/memory.limit_in_bytes"_L1));
        // This includes the parents that a container does not see.
        const QStringList inherited
            = readKernelFile(folder + "/memory.stat"_L1, u'\n').filter(u"hierarchical_memory_limit "_s);
        lowerCgroupLimit(limits.memoryBytes, inherited.value(0).section(u' ', 1).toLongLong());
    }
    for (const QString &folder : cgroupFolders(root, u"cpu"_s)) {
        lowerCgroupLimit(limits.processors,
                         processorsOfQuota(readKernelNumber(folder + "/cpu.cfs_quota_us"_L1),
                                           readKernelNumber(folder + "/cpu.cfs_period_us"_L1)));
    }
    return limits;
}

int defaultMaxConnections(qint64 memoryBytes, qint64 files, bool hasTls)
{
    const qint64 bytesForEach = (hasTls ? 96 : 16) * qint64(1024); // Four times what a long poll needs.
    return static_cast<int>(std::clamp<qint64>(std::min(memoryBytes / bytesForEach, files / 2), 32'768, 262'144));
}

} // namespace nesoi
