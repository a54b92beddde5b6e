// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/instancerow.h"
#include "common/api/status/statustype.h"

#include <QHash>
#include <QJsonObject>
#include <QList>
#include <QMap>
#include <QSet>
#include <QString>

#include <optional>
#include <utility>

namespace nesoi
{

/// Something that needs attention. docs/reference/status.md lists the types and their details.
struct AttentionEntry {
    using Severity = StatusSeverity;

    Severity severity = Severity::Warning;
    std::optional<StatusType> type{}; ///< Nothing for a type of a later release, and for a rejection.
    std::optional<StatusSituation> situation = StatusSituation::Usual; ///< Nothing for one of a later release.
    QByteArray path{};
    qint64 since = 0; ///< Microseconds since 1970. 0: not known.
    QString summary{}; ///< In English, like nextStep.
    QString nextStep{};
    QJsonObject details{};
    QSet<QByteArray> subjects{}; ///< Its path, and for a problem of a service also the applications of its instances.
    bool isRejection = false; ///< It is from the RejectionWatch, and not from a node.

    [[nodiscard]] bool isOneOf(const QList<StatusType> &types) const { return type && types.contains(*type); }
    [[nodiscard]] bool isProblem() const { return severity != Severity::Info; }
    /// Returns whether all instances of a service are unhealthy or have exited.
    [[nodiscard]] bool isOutage() const
    {
        return type == StatusType::ServiceUnhealthy || type == StatusType::ServiceGone;
    }
    /// Returns whether `working_version` is only the version before a blamed change, which may never have run.
    [[nodiscard]] bool guessesWorkingVersion() const
    {
        return type != StatusType::VersionRefused && details.contains(u"changed_at");
    }
    [[nodiscard]] bool canBeAcknowledged() const { return isAcknowledgeable(type); }
    /// Returns the path of the resource that the details `changed_at` and `working_version` are about.
    [[nodiscard]] QByteArray blamedPath() const;
    [[nodiscard]] qint64 timeIn(QStringView detail) const; ///< Like `since`.
    [[nodiscard]] QByteArray service() const; ///< Returns the name of the service that the entry is about, if any.
    [[nodiscard]] QByteArray member() const; ///< Returns the id of the member that the entry is about, if any.
    bool operator==(const AttentionEntry &) const = default;
};

/// What the console knows of GET /status, or of GET /instances for one application.
struct AttentionReport {
    static constexpr int maxEntries = 10'000;

    /// Unless the phase is Read, the entries are the last known ones.
    enum class Phase : quint8 { Unread, Read, Failed, Unsupported };

    /// Why entries may be missing.
    struct Gap {
        QByteArray reason;
        QString summary; ///< In English.
    };

    /// An instance whose health check fails. It may have no host.
    struct Unhealthy {
        QByteArray host; ///< Its path.
        QString detail;
        qint64 since = 0;
    };

    Phase phase = Phase::Unread;
    QString failure{}; ///< If the phase is Failed: why, as a sentence for the user.
    QList<AttentionEntry> entries{}; ///< The most severe first.
    /// The indexes of the entries, by their subjects.
    QMap<QByteArray, QList<qsizetype>> byPath{};
    bool knowsUses = false; ///< Compat(0.4.0): Such nodes name only the application whose change they suspect.
    QSet<QByteArray> used{}; ///< The paths of the applications that have instances.
    QList<Gap> gaps{};
    QList<Unhealthy> unhealthy{}; ///< Only in the report of one service.
    QList<InstanceRow> instances{}; ///< Only in the list of instances, like isDown.
    bool isDown = false; ///< Instances should serve, but none does.
    bool lacksTokens = false; ///< The token may read all entries except those of other tokens. This is not a gap.

    /// Whether a service has served with the `working_version` of an entry, by the entry's path and that version.
    QMap<std::pair<QByteArray, qint64>, bool> hasServed{};

    /// Returns the most severe entry of a resource, or null.
    [[nodiscard]] const AttentionEntry *worstOf(const QByteArray &path) const;
    [[nodiscard]] QList<AttentionEntry> entriesOf(const QByteArray &path) const; ///< The most severe first.
    /// Returns the time of the version that an entry names as the last one that works, or 0 unless it has served.
    [[nodiscard]] qint64 workingVersionOf(const QByteArray &application) const;
    /// Returns the paths that have an entry of one of these types.
    [[nodiscard]] QSet<QByteArray> pathsOf(const QList<StatusType> &types) const;
    /// Returns whether the report has all entries of applications and services.
    [[nodiscard]] bool coversResources() const;
    /// Returns whether an application or a service without an entry has no problem.
    [[nodiscard]] bool covers(const QByteArray &path) const
    {
        return coversResources() && (knowsUses || !path.startsWith("/app/"));
    }
    /// Returns whether a path that the report covers() is that of an application without instances.
    [[nodiscard]] bool isUnused(const QByteArray &path) const
    {
        return path.startsWith("/app/") && !used.contains(path);
    }
};

/// What the console has found out by itself, as further details for the entries of each path: `cut_off` for a dead node
/// that responds, `is_entry` for the entry node, and `lost_sites` for a service. `unused_at` is the time of a blamed
/// change before which a service had never had a host.
using OwnDetails = QHash<QByteArray, QJsonObject>;

/// Parses the response to GET /status. Returns nothing if it is invalid.
[[nodiscard]] std::optional<AttentionReport> parseAttentionReport(const QByteArray &json, const OwnDetails &own = {});
/// Does the same for GET /instances. application: its path.
[[nodiscard]] std::optional<AttentionReport> parseInstanceReport(const QByteArray &json, const QByteArray &application);

} // namespace nesoi
