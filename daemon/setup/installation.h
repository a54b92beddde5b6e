// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "result.h"
#include "storage/newfile.h"

#include <QString>

#include <functional>
#include <optional>

namespace nesoi
{

/// Where the files of a node are, who owns them, and who starts it: the Debian package, or a folder of the user.
struct Installation {
    QString settingsFolder;
    QString outputFolder; ///< For the files that the user takes away
    QString dataFile;
    QString backupFolder;
    QString auditLog;
    FileAccess ofNode{};
    FileAccess ofKeys{};
    FileAccess ofOutput{};
    bool isPackage = false;
    bool hasService = false; ///< systemd runs the node.

    /// folder: empty for the package. Otherwise it is created. The error is a sentence.
    [[nodiscard]] static Result<Installation, QString> open(const QString &folder);

    [[nodiscard]] QString file(QStringView name) const { return settingsFolder + u'/' + name.toString(); }

    /// Calls a function as the node's user, who could otherwise lead root to any file by a link in the data folder.
    [[nodiscard]] std::optional<QString> asNode(const std::function<std::optional<QString>()> &function) const;
    /// Runs `systemctl VERB nesoid` if there is a service. Returns false if that fails or takes over 40 seconds.
    [[nodiscard]] bool controlService(const QString &verb) const;
};

} // namespace nesoi
