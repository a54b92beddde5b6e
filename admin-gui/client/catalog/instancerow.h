// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instancestate.h"
#include "common/api/rollouts/hostcause.h"
#include "instances/hostreport.h"

#include <QByteArrayList>
#include <QStringList>

#include <functional>
#include <optional>
#include <tuple>

class QJsonObject;

namespace nesoi
{

struct WaveLabels;

/// An instance of one application, as GET /instances lists it. A state or a status of a later release is nothing.
struct InstanceRow {
    QString name{}; ///< Such as "shop/web1".
    QString site{}; ///< The model sets it.
    QByteArrayList labels{};
    std::optional<InstanceState> state{};
    qint64 since = 0;
    QStringList reasons{}; ///< In English: its state, what Nesoi does to it, and its conditions.
    bool hasConditions = false;
    bool isOutOfService = false;
    bool isTrusted = false; ///< Its token may read the application.
    std::optional<VersionStatus> status{};
    qint64 version = 0; ///< 0: it has none.
    qint64 storedVersion = 0;
    qint64 refusedVersion = 0; ///< The last one that it has refused.
    RolloutHost refusal{};
    std::optional<TurnState> turn{};
    std::optional<WaitCause> waitCause{}; ///< Why it has no version.

    /// application: its path.
    [[nodiscard]] static InstanceRow parse(const QJsonObject &object, const QByteArray &application);

    [[nodiscard]] bool serves() const { return state == InstanceState::Serving; }
    /// Returns whether it is meant to serve with the application.
    [[nodiscard]] bool counts() const
    {
        return state != InstanceState::Stopped && !isOutOfService && (isTrusted || !serves());
    }
    [[nodiscard]] QString siteIn(const WaveLabels &waves) const; ///< Without waves, this is its first label.
    /// Returns whether it has exited or expired. It then runs no version, whatever it has last reported.
    [[nodiscard]] bool isDead() const
    {
        return state && (hasExited(*state) || state == InstanceState::Silent || state == InstanceState::TokenRefused);
    }
    [[nodiscard]] bool hasStoredVersion() const
    {
        return !isDead() && (status == VersionStatus::Current || status == VersionStatus::Unconfirmed);
    }
    /// In each site, those that are down come first.
    [[nodiscard]] std::tuple<QStringView, bool, QStringView> key() const { return {site, serves() || !counts(), name}; }
    bool operator==(const InstanceRow &) const = default;
};

/// Returns the sites in which all instances are dead or unhealthy, apart from those that were stopped or taken out.
[[nodiscard]] QStringList findLostSites(const QList<InstanceRow> &instances,
                                        const std::function<QString(const InstanceRow &)> &siteOf);

} // namespace nesoi
