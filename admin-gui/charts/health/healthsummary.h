// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterstatus.h"

#include <QCoreApplication>

#include <optional>

namespace nesoi
{

/// A problem that needs the user's attention.
struct HealthIssue {
    enum class Severity : quint8 { Warning, Critical };
    /// The page on which the user finds details and can solve the problem.
    enum class Page : quint8 { Connection, Members, WebHooks, Services, Tokens };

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
    QList<QByteArray> membersWithoutStorage{}; ///< Ids of members whose disk does not accept writes.
    int failingHooks = 0; ///< Number of failing web-hooks.
    int expiredHosts = 0; ///< Number of expired hosts.
    bool isOpenToOthers = false; ///< Other machines can reach the nodes and need no token.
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
};

} // namespace nesoi
