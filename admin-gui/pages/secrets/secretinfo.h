// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QList>
#include <QMap>
#include <QString>

#include <optional>

namespace nesoi
{

/// The versions and uses of a secret. It never holds a value.
struct SecretInfo {
    struct Version {
        QString id;
        qint64 createdAt;
        QString client;
        QString reason;
    };
    struct Use {
        /// The last three are instances: they run the version, may fall back to it, or were not told of a later one.
        enum class Kind : quint8 { Stored, Running, Fallback, Unconfirmed };

        ResourcePath path; ///< Of an application, its running rollout or its waiting proposal
        QString version;
        Kind kind = Kind::Stored;
        int instances = 0; ///< 0: not known.

        [[nodiscard]] bool isPending() const { return path.kind() != ResourceKind::Application; }
    };

    QString latest{}; ///< Empty if all versions were destroyed.
    QList<Version> versions{}; ///< The newest first
    QList<Use> uses{};
    QList<Use> instanceUses{}; ///< Only of other versions than their applications pin
    int hiddenUses = 0; ///< In applications that the token may not read

    [[nodiscard]] bool has(const QString &version) const;
    /// Returns the version before this one if the same client has stored it a moment earlier, with the same reason.
    [[nodiscard]] QString twinOf(const QString &version) const;
    [[nodiscard]] bool isStillUsed(const ResourcePath &application) const; ///< It has one of the instanceUses.
    /// Returns the applications that pin another version, and have no rollout or proposal of this one.
    [[nodiscard]] QList<ResourcePath> applicationsWithout(const QString &version) const;
};
using SecretInfos = QMap<QString, SecretInfo>; ///< By name

[[nodiscard]] std::optional<SecretInfos> parseSecretInfos(const QByteArray &body); ///< body: of GET /secrets

} // namespace nesoi
