// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutturns.h"
#include "resource/document.h"
#include "resource/metricgate.h"
#include "resource/person.h"

#include <QByteArrayList>

#include <functional>
#include <optional>
#include <span>

namespace nesoi
{

/// The record /policies/NAME: how some applications may be changed, or the floor of some services
/// (docs/reference/policies.md).
struct Policy {
    static constexpr int maxApprovals = 10;

    QByteArray name{};
    QByteArray covers{}; ///< The path of an application or a service, or the beginning of such paths and a "*".
    QByteArrayList services{}; ///< Paths or prefixes like `covers`, sorted. See CountingServices.
    int approvals = 0;
    qint64 minBake = 0; ///< In microseconds.
    std::optional<InstanceShare> maxFirstStep{};
    std::optional<InstanceShare> maxUnavailable{};
    std::optional<InstanceShare> maxTolerate{};
    QByteArray waves{}; ///< The text of the WaveLabels of each rollout; may be empty.
    QByteArray waveSteps{};
    std::optional<MetricGate> metric{};
    bool forbidsUntested = false;
    QByteArrayList approvers{}; ///< Empty: each writer of the application.
    QByteArrayList emergency{}; ///< Who may write directly, besides administrators.
    bool autoRevert = false; ///< See RevertWatch.
    // The rules for services:
    int floor = 0; ///< In percent.
    std::optional<InstanceShare> restartBudget{};

    [[nodiscard]] bool coversServices() const { return covers.startsWith("/srv/"); }

    /// Parses a stored text. Returns nothing if it is damaged.
    [[nodiscard]] static std::optional<Policy> parse(QByteArrayView text);
};

/// All that the programs need to know of a field of a policy, except how to obey it.
struct PolicyField {
    enum class Scope : quint8 { All, Applications, Services };
    using Parse = std::function<std::optional<Problem>(const JsonMember &, Policy &)>;
    /// Returns nothing unless `after` is weaker in this field. Otherwise, it returns a clause for the warning, which is
    /// empty if another field says it all. A default Policy stands for none.
    using FindLoss = std::function<std::optional<QByteArray>(const Policy &before, const Policy &after)>;

    QByteArray name;
    Parse parse;
    Scope scope;
    int level; ///< Clients can write it only if all members have this level. 0: It is as old as policies.
    FindLoss findLoss;
};

[[nodiscard]] std::span<const PolicyField> policyFields();
[[nodiscard]] const PolicyField *findPolicyField(QByteArrayView name); ///< Returns null for an unknown name.

/// pattern: Policy::covers, or one of Policy::services.
[[nodiscard]] bool matchesPolicyPattern(QByteArrayView pattern, const ResourcePath &path);

/// Returns those of the clients that a list does not name.
[[nodiscard]] QByteArrayList clientsBeyond(QByteArrayList clients, const QByteArrayList &list);
/// Returns whether `approvers` or `emergency` names a Record::client, or its token.
[[nodiscard]] bool namesClient(const QByteArrayList &list, QByteArrayView client, const Person &person);
/// Returns a space and a sentence for a refusal, if a list would name the client but for its unproven name.
[[nodiscard]] QByteArray explainUnprovenName(const QByteArrayList &list, QByteArrayView client);

/// Accepts no unknown members, because a misspelt one would protect less than its author expects.
KindTraits::Parse parsePolicyDocument;

} // namespace nesoi
