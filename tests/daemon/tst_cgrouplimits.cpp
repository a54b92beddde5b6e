// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cgrouplimits.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QTemporaryDir>
#include <QTest>

namespace tst_cgrouplimits
{

using namespace nesoi;
using namespace Qt::StringLiterals;

using Files = QMap<QByteArray, QByteArray>; ///< Contents by path below /sys/fs/cgroup.

/// Tests which limits follow from the files of the kernel.
class TestCgroupLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theLowestLimitsCount_data();
    void theLowestLimitsCount();
    void connectionsDependOnMemoryAndFiles();
};

void TestCgroupLimits::theLowestLimitsCount_data()
{
    QTest::addColumn<QByteArray>("groups");
    QTest::addColumn<QByteArray>("mounts");
    QTest::addColumn<Files>("files");
    QTest::addColumn<qint64>("memory");
    QTest::addColumn<qint64>("processors");
    constexpr qint64 none = -1;
    const auto row
        = [](const char *name, const QByteArray &groups, const QByteArray &mounts, const Files &files, qint64 memory,
             qint64 processors) { QTest::newRow(name) << groups << mounts << files << memory << processors; };
    const QByteArray v2 = "22 1 8:1 / / rw - ext4 /dev/sda1 rw\n"
                          "30 22 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate\n";
    const auto v1 = [](const QByteArray &top) -> QByteArray {
        return "31 30 0:27 " + top + " /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset\n32 30 0:28 " + top
            + " /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct\n33 30 0:29 " + top
            + " /sys/fs/cgroup/memory ro master:9 - cgroup cgroup rw,memory\n"
              "34 30 0:30 / /sys/fs/cgroup/unified rw - cgroup2 cgroup2 rw\n";
    };
    const QByteArray inV1 = "5:cpuset:/\n4:memory:/a/b\n3:cpu,cpuacct:/a/b\n1:name=systemd:/c\n0::/c";

    row("no cgroups", "", "", {}, none, none);
    row("v2 without limits", "0::/a", v2, {{"a/memory.max", "max"}, {"a/cpu.max", "max 100000"}}, none, none);
    row("v2 in a container", "0::/", v2, {{"memory.max", "8589934592"}, {"cpu.max", "200000 100000"}}, 8589934592, 2);
    row("memory.high refuses nothing", "0::/", v2, {{"memory.max", "max"}, {"memory.high", "1000"}}, none, none);
    row("a part of a processor", "0::/", v2, {{"cpu.max", "1000 100000"}}, none, 1);
    row("v2 with parents", "0::/a/b/c", v2,
        {{"a/memory.max", "1000"},
         {"a/b/c/memory.max", "2000"},
         {"a/cpu.max", "800000 100000"},
         {"a/b/cpu.max", "125000 50000"},
         {"a/other/memory.max", "10"}},
        1000, 3);
    row("colons in the name", "0::/pod.slice:cri:1", v2, {{"pod.slice:cri:1/memory.max", "1000"}}, 1000, none);
    row("outside of the namespace", "0::/../a", v2, {{"memory.max", "1000"}}, none, none);
    row("faulty files", "0::/", v2 + "\n - \nx", {{"memory.max", "much"}, {"cpu.max", "5 0"}}, none, none);
    row("v1 with parents", inV1, v1("/"),
        {{"memory/a/memory.limit_in_bytes", "1000"},
         {"memory/a/b/memory.limit_in_bytes", "9223372036854771712"},
         {"cpu,cpuacct/a/cpu.cfs_quota_us", "150000"},
         {"cpu,cpuacct/a/cpu.cfs_period_us", "100000"},
         {"cpu,cpuacct/a/b/cpu.cfs_quota_us", "-1"},
         {"cpu,cpuacct/a/b/cpu.cfs_period_us", "100000"}},
        1000, 2);
    row("v1 in a container", inV1, v1("/a/b"),
        {{"memory/memory.limit_in_bytes", "2000"},
         {"memory/memory.stat", "cache 5\nhierarchical_memory_limit 1500\nhierarchical_memsw_limit 7"},
         {"cpu,cpuacct/cpu.cfs_quota_us", "400000"},
         {"cpu,cpuacct/cpu.cfs_period_us", "100000"}},
        1500, 4);
    row("escaped names", R"(4:memory:/a b\x2dc)", v1(R"(/a\040b\134x2dc)"), {{"memory/memory.limit_in_bytes", "2000"}},
        2000, none);
    row("the mount of another group", inV1, v1("/a/bc"), {{"memory/memory.limit_in_bytes", "2000"}}, none, none);
}

void TestCgroupLimits::theLowestLimitsCount()
{
    QFETCH(const QByteArray, groups);
    QFETCH(const QByteArray, mounts);
    QFETCH(const Files, files);
    const QTemporaryDir root;
    const auto write = [&root](const QByteArray &path, const QByteArray &text) {
        QFile file(root.filePath(QString::fromLatin1(path)));
        return QDir().mkpath(QFileInfo(file).path()) && file.open(QFile::WriteOnly) && file.write(text + '\n') > 0;
    };
    QVERIFY(write("proc/self/cgroup", groups) && write("proc/self/mountinfo", mounts));
    for (auto file = files.begin(); file != files.end(); ++file)
        QVERIFY(write("sys/fs/cgroup/" + file.key(), file.value()));

    const CgroupLimits limits = CgroupLimits::read(root.path());
    QTEST(limits.memoryBytes.value_or(-1), "memory");
    QTEST(limits.processors.value_or(-1), "processors");
}

void TestCgroupLimits::connectionsDependOnMemoryAndFiles()
{
    constexpr qint64 gibi = qint64(1) << 30;
    constexpr qint64 files = 524'288;
    QCOMPARE(defaultMaxConnections(2 * gibi, files, false), 131'072);
    QCOMPARE(defaultMaxConnections(12 * gibi, files, true), 131'072);
    QCOMPARE(defaultMaxConnections(64 * gibi, 4 * files, false), 262'144);
    // Never fewer than 0.2.0 accepted.
    QCOMPARE(defaultMaxConnections(gibi / 8, files, true), 32'768);
    QCOMPARE(defaultMaxConnections(64 * gibi, 40'000, false), 32'768);
    QCOMPARE(defaultMaxConnections(64 * gibi, 100'000, false), 50'000);
}

QTEST_APPLESS_MAIN(TestCgroupLimits)

} // namespace tst_cgrouplimits

#include "tst_cgrouplimits.moc"
