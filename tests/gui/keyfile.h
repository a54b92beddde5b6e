// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/clusterkeys.h"

#include <QFile>
#include <QTemporaryDir>

namespace nesoi
{

/// A file with a new cluster key. A node with this key needs a token.
class KeyFile
{
public:
    [[nodiscard]] bool create()
    {
        const QByteArray line = ClusterKeys::newLine();
        const auto keys = ClusterKeys::parse(line);
        QFile file(path());
        if (!keys || !file.open(QIODevice::WriteOnly)
            || !file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner) || file.write(line) < 0)
            return false;
        m_adminToken = keys->adminTokens().constFirst();
        return true;
    }
    [[nodiscard]] QStringList options() const { return {QStringLiteral("--cluster-key-file"), path()}; }
    /// Returns the option that makes it the secrets key of a node.
    [[nodiscard]] QStringList secretsOptions() const { return {QStringLiteral("--secrets-key-file"), path()}; }
    [[nodiscard]] const QByteArray &adminToken() const { return m_adminToken; }

private:
    [[nodiscard]] QString path() const { return m_folder.filePath(QStringLiteral("cluster.key")); }

    QTemporaryDir m_folder;
    QByteArray m_adminToken;
};

} // namespace nesoi
