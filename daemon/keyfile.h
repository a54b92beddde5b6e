// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "access/clusterkeys.h"
#include "result.h"

#include <QObject>
#include <QString>

#include <optional>

namespace nesoi
{

/// The file with the cluster keys, or the one with the secrets keys.
///
/// Threads: one.
class KeyFile : public QObject
{
    Q_OBJECT

public:
    enum class Kind : quint8 { Cluster, Secrets };

    /// keys: what read() has returned. clusterFile: for the secrets keys; it outlives this.
    KeyFile(Kind kind, QString file, ClusterKeys keys, const KeyFile *clusterFile = nullptr);

    /// Returns the keys in a file. Refuses one that all users can read or write, or whose first key is one of
    /// clusterKeys. The error is a sentence.
    [[nodiscard]] static Result<ClusterKeys, QString> read(Kind kind, const QString &file,
                                                           const ClusterKeys &clusterKeys = {});
    /// Creates a file with a new key, which only its owner can read. Returns why that was not possible.
    [[nodiscard]] static std::optional<QString> create(Kind kind, const QString &file);
    /// Returns a sentence with advice if all users can read or write a file with a key of any kind.
    [[nodiscard]] static std::optional<QString> checkPermissions(const QString &file);

    /// Emits changed() if there are other keys in the file. If it is faulty, this is logged, and the keys stay in use.
    void readAgain();

Q_SIGNALS:
    void changed(const nesoi::ClusterKeys &keys);

private:
    const Kind m_kind;
    const QString m_file;
    ClusterKeys m_keys; ///< Those in use.
    const KeyFile *const m_clusterFile;
    QString m_loggedError;
};

} // namespace nesoi
