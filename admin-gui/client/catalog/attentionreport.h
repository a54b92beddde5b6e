// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/status/statustype.h"

#include <QJsonObject>
#include <QList>
#include <QMap>
#include <QSet>
#include <QString>

#include <optional>

namespace nesoi
{

/// Something that needs attention. docs/reference/status.md lists the types and their details.
struct AttentionEntry {
    using Severity = StatusSeverity;

    Severity severity = Severity::Warning;
    std::optional<StatusType> type{}; ///< Nothing for a type of a later release, and for a rejection.
    QByteArray path{};
    qint64 since = 0; ///< Microseconds since 1970. 0: not known.
    QString summary{}; ///< In English, like nextStep.
    QString nextStep{};
    QJsonObject details{};
    bool isRejection = false; ///< It is from the RejectionWatch, and not from a node.

    [[nodiscard]] bool isOneOf(const QList<StatusType> &types) const { return type && types.contains(*type); }
    [[nodiscard]] bool isProblem() const { return severity != Severity::Info; }
    /// Returns whether all instances of a service are unhealthy or have exited.
    [[nodiscard]] bool isOutage() const
    {
        return type == StatusType::ServiceUnhealthy || type == StatusType::ServiceGone;
    }
    [[nodiscard]] bool canBeAcknowledged() const { return isAcknowledgeable(type); }
    /// Returns the path of the resource that the details `changed_at` and `working_version` are about.
    [[nodiscard]] QByteArray blamedPath() const;
    [[nodiscard]] qint64 timeIn(QStringView detail) const; ///< Like `since`.
    [[nodiscard]] QByteArray service() const; ///< Returns the name of the service that the entry is about, if any.
    [[nodiscard]] QByteArray member() const; ///< Returns the id of the member that the entry is about, if any.
    bool operator==(const AttentionEntry &) const = default;
};

/// What the console knows of GET /status.
struct AttentionReport {
    static constexpr int maxEntries = 10'000;

    /// Unless the phase is Read, the entries are the last known ones.
    enum class Phase : quint8 { Unread, Read, Failed, Unsupported };

    /// Why entries may be missing.
    struct Gap {
        QByteArray reason;
        QString summary; ///< In English.
    };

    /// What the live instances of an application have done with its current version.
    struct Instances {
        qint64 version = 0;
        int total = 0;
        int current = 0;
        int candidate = 0;
        int refused = 0;
    };

    /// An instance whose health check fails. It may have no host.
    struct Unhealthy {
        QByteArray host; ///< Its path.
        QString detail;
        qint64 since = 0;
        qint64 version = 0; ///< The one that it runs, in the report of an application.
    };

    Phase phase = Phase::Unread;
    QString failure{}; ///< If the phase is Failed: why, as a sentence for the user.
    QList<AttentionEntry> entries{}; ///< The most severe first.
    /// The index of the first entry of each path. An outage also counts for the application that it suspects.
    QMap<QByteArray, qsizetype> worstByPath{};
    QList<Gap> gaps{};
    std::optional<Instances> instances{};
    QList<Unhealthy> unhealthy{}; ///< Only in the report of one service or application.
    bool lacksTokens = false; ///< The token may read all entries except those of other tokens. This is not a gap.

    /// Returns the most severe entry of a resource, or null.
    [[nodiscard]] const AttentionEntry *worstOf(const QByteArray &path) const;
    /// Returns the paths that have an entry of one of these types.
    [[nodiscard]] QSet<QByteArray> pathsOf(const QList<StatusType> &types) const;
    /// Returns the entries without those that only repeat the outage that another entry explains.
    [[nodiscard]] QList<AttentionEntry> distinctEntries() const;
    /// Returns whether the report has all entries of applications and services.
    [[nodiscard]] bool coversResources() const;
};

/// Parses the response to GET /status. Returns nothing if it is invalid.
[[nodiscard]] std::optional<AttentionReport> parseAttentionReport(const QByteArray &json);

} // namespace nesoi
