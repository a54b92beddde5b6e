// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/migration.h"

#include "logging.h"
#include "storage/backupfile.h"
#include "storage/format4.h"
#include "storage/schema.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QFile>
#include <QFileInfo>

#include <cerrno>

#include <sqlite3.h>

namespace nesoi
{

namespace
{

using namespace Qt::StringLiterals;

constexpr qint64 copyStepBytes = 1024 * 1024; ///< writeBackup()
constexpr int copyReportMs = 2000;

bool convertTables(Database &database, const Migration &migration)
{
    if (migration.version == 4) // Compat(preview): Its data file has version 4.
        return format4::convert(database, migration.historyBytes, migration.now);
    const std::optional<schema::Meta> meta = schema::readMeta(database, migration.version);
    return meta && schema::upgradeFrom10(database) && schema::writeMeta(database, *meta);
}

std::optional<StorageError> copyOldFile(const QString &file, const QString &copy, qint64 megabytes)
{
    QFile::remove(copy); // It is from an attempt that has failed or was undone, and its space may be needed.
    QDeadlineTimer nextReport(copyReportMs);
    qint64 copied = 0;
    return writeBackup(file, copy, [&] {
        if (nextReport.hasExpired()) {
            qCInfo(lcStorage, "Copied %lld of %lld MiB.", qlonglong(copied), qlonglong(megabytes));
            nextReport.setRemainingTime(copyReportMs);
        }
        ++copied;
        return true;
    });
}

/// Gives the space of the write-ahead log back. If that fails, the log stays, and nothing is lost.
bool emptyWriteAheadLog(Database &database)
{
    return sqlite3_wal_checkpoint_v2(database.handle(), "main", SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr)
        == SQLITE_OK;
}

} // namespace

std::optional<StorageError> Migration::run(Database &database) const
{
    QElapsedTimer timer;
    timer.start();
    qCInfo(lcStorage, "Migrating %ls from format %d to %d.", qUtf16Printable(file), version, schema::currentVersion);
    const std::optional<QString> damage = schema::findDamage(database, version);
    if (!damage || !damage->isEmpty())
        return damage ? damaged(file, *damage) : database.readError();

    const qint64 megabytes = (QFileInfo(file).size() + QFileInfo(file + u"-wal"_s).size()) / copyStepBytes + 1;
    const auto notMigrated = [&](const QString &reason) {
        // Compat(preview): Converting version 4 needs three times the space.
        return StorageError{u"%1 was not migrated, and has lost nothing. The migration needs up to %2 MiB of free "
                            "space, and begins again at the next start. %3"_s.arg(
                                file, QString::number(megabytes * (version == 4 ? 3 : 1)), reason)};
    };
    const QString copy = file + u".format"_s + QString::number(version);
    if (const auto error = copyOldFile(file, copy, megabytes))
        return notMigrated(error->sentence);
    qCInfo(lcStorage, "The old file is kept as %ls. Delete it when you no longer need the previous release.",
           qUtf16Printable(copy));

    if (!convertTables(database, *this) || !database.run("COMMIT")) {
        const int code = sqlite3_errcode(database.handle()) & 0xff;
        database.rollBack();
        // If only the sync has failed, the commit may be on disk nevertheless. Then the copy is needed.
        if (emptyWriteAheadLog(database) && database.integer("PRAGMA user_version") == version)
            QFile::remove(copy);
        if (code == SQLITE_FULL)
            return notMigrated(systemError(ENOSPC, file).sentence);
        return notMigrated(u"Check its disk (%1)."_s.arg(QString::fromUtf8(sqlite3_errstr(code))));
    }
    emptyWriteAheadLog(database);
    qCInfo(lcStorage, "Migrated %ls in %lld ms.", qUtf16Printable(file), qlonglong(timer.elapsed()));
    return std::nullopt;
}

} // namespace nesoi
