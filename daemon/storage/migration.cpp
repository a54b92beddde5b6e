// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/migration.h"

#include "logging.h"
#include "storage/backupfile.h"
#include "storage/schema.h"

#include <QFile>

namespace nesoi
{

using namespace Qt::StringLiterals;

std::optional<StorageError> migrate(Database &database, const QString &file, int version)
{
    const QString copy = file + u".format"_s + QString::number(version);
    qCInfo(lcStorage, "Migrating %ls from format %d to %d. A copy of the old file stays as %ls.", qUtf16Printable(file),
           version, schema::currentVersion, qUtf16Printable(copy));
    QFile::remove(copy); // It is from an attempt that has failed or was undone, and its space may be needed.
    if (auto error = writeBackup(file, copy, [] { return true; }))
        return error;
    return schema::upgradeFrom10(database) ? std::nullopt : std::optional(database.writeError());
}

} // namespace nesoi
