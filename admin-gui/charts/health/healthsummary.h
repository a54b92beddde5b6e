// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterstatus.h"
#include "client/transport/nodemetrics.h"

#include <QCoreApplication>
#include <QHash>

#include <optional>

namespace nesoi
{

/// A problem that needs the user's attention.
struct HealthIssue {
    enum class Severity : quint8 { Warning, Critical };
    /// The page on which the user finds details and can solve the problem.
    enum class Page : quint8 { Connection, Members, WebHooks, Services, Tokens, SignIn };

    Severity severity = Severity::Warning;
    QString text;
    Page page = Page::Members;
    QByteArray member{}; ///< Id of the member. Empty if the problem does not concern a single member.

    bool operator==(const HealthIssue &) const = default;
};

/// The data from which the summary is created.
struct HealthFacts {
    bool connected = false;
    std::optional<ClusterStatus> cluster{}; ///< The last known status.
    QHash<QByteArray, NodeMetrics> metrics{}; ///< Of the members that were measured, by id.
    int failingHooks = 0; ///< Number of failing web-hooks.
    int expiredHosts = 0; ///< Number of expired hosts.
    bool isOpenToOthers = false; ///< Other machines can reach the nodes and need no token.
    bool isIncomplete = false; ///< The token may not read all resources and the metrics.
    bool needsToken = false; ///< This is why there is no connection.
};

/// Lists the problems of the cluster in the user's language.
class HealthSummary
{
    Q_DECLARE_TR_FUNCTIONS(nesoi::HealthSummary)

public:
    static constexpr double clockToleranceMs = 1000;
    /// If more members have the same problem, one entry describes all of them.
    static constexpr qsizetype maxPerKind = 3;

    /// Returns all problems, the most severe first. Empty: there are none. Without a connection, it returns only this
    /// problem, because the last known data may be outdated.
    [[nodiscard]] static QList<HealthIssue> of(const HealthFacts &facts);

    [[nodiscard]] static QString noIssuesText(); ///< Returns the text for an empty list.

private:
    static void addFromMetrics(QList<HealthIssue> &list, const HealthFacts &facts);
    static void addVersions(QList<HealthIssue> &list, const ClusterStatus &cluster);
};

} // namespace nesoi
