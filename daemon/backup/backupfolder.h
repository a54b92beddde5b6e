// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace nesoi
{

/// The backups of one node in a folder that may also hold those of other nodes, and other files.
///
/// Times are seconds since 1970, and come from the names. A backup from the future was made while a clock was wrong,
/// then or now. It is neither counted nor removed until its time has come.
class BackupFolder
{
public:
    struct Backup {
        QString file;
        qint64 time = 0;
        qint64 bytes = 0;
    };

    /// nodeId: in hexadecimal. dataFile: never counts as a backup, even if the node was started with one.
    BackupFolder(QString folder, const QByteArray &nodeId, QString dataFile);

    /// Returns why backups cannot be written to a folder. Changes nothing.
    [[nodiscard]] static std::optional<QString> check(const QString &folder);

    /// Returns the node's backups, newest first, without those from the future.
    [[nodiscard]] std::vector<Backup> list(qint64 now) const;
    /// Returns an unused path for a backup of this time.
    [[nodiscard]] QString newFile(qint64 time) const;
    /// Returns an unused path for a backup that is being written. Nothing takes it, or a longer one, for a backup.
    [[nodiscard]] QString newPartialFile() const;

    /// Removes what interrupted backups of this node have left.
    void removePartialFiles() const;
    /// Removes the oldest backups until count are left. latest: the one just made; it stays, whatever its time. Returns
    /// a file that could not be removed.
    [[nodiscard]] std::optional<QString> prune(int count, const QString &latest, qint64 now) const;

private:
    [[nodiscard]] QString nameAt(qint64 time) const;

    const QString m_folder;
    const QString m_nodeId;
    const QString m_dataFile;
};

} // namespace nesoi
