// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/hostcause.h"
#include "resource/resourcepath.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QList>
#include <QTypeInfo>

#include <algorithm>
#include <utility>

namespace nesoi
{

// What the lists of the console show of each resource. Times are microseconds since 1970; 0: not known (yet).

struct ApplicationRow {
    QByteArray name;
    qint64 updatedAt = 0;

    [[nodiscard]] QByteArrayView key() const { return name; }
    [[nodiscard]] ResourcePath path() const { return *ResourcePath::applications().member(name); }
    bool operator==(const ApplicationRow &) const = default;
};

struct ServiceRow {
    QByteArray name;
    qsizetype hosts = 0; ///< 0 if only the status knows the service.
    qsizetype expired = 0; ///< Number of expired hosts, among those that have been read.
    qsizetype outOfService = 0; ///< They do not count as expired.
    qint64 updatedAt = 0; ///< Time of the latest update of a host.
    QByteArray master{}; ///< Name of the host that `GET /srv/NAME?master=true` returns. Empty: none.
    bool isRead = false; ///< The hosts have been read, not only their names.

    [[nodiscard]] QByteArrayView key() const { return name; }
    [[nodiscard]] ResourcePath path() const { return *ResourcePath::services().member(name); }
    [[nodiscard]] qsizetype inService() const { return hosts - expired - outOfService; }
    bool operator==(const ServiceRow &) const = default;
};

/// What a host says about an application in its attributes `using` and `refused`.
struct ApplicationUse {
    QByteArray application; ///< Its name.
    qint64 version = 0; ///< The version that the host uses: of the application or of a rollout. 0: none.
    qint64 refusedVersion = 0;
    RolloutHost refusal{}; ///< Without a path.

    bool operator==(const ApplicationUse &) const = default;
};

struct HostRow {
    QByteArray service;
    QByteArray name;
    qint64 updatedAt = 0;
    double ttl = 0; ///< In seconds. 0: the host never expires.
    QByteArray endpoints{}; ///< Compact JSON object. Its values are strings.
    QList<QByteArray> labels{};
    QList<ApplicationUse> uses{};
    bool isMaster = false; ///< Its document contains `"master": true`.
    bool isTrustedMaster = false; ///< Of the hosts with `"master": true`, this one was updated last.
    bool isAlive = true; ///< Not reliable while it is out of service.
    bool isRead = false; ///< If false, only the name is known yet.
    bool isOutOfService = false;
    bool isHeld = false; ///< It has expired, but the floor of its service keeps it in discovery.
    QByteArray reason{}; ///< Why it is out of service.

    [[nodiscard]] std::pair<QByteArrayView, QByteArrayView> key() const { return {service, name}; }
    [[nodiscard]] ResourcePath path() const { return *ResourcePath::services().member(service)->member(name); }
    [[nodiscard]] bool isExpired() const { return !isAlive && !isOutOfService; }
    /// Returns null if the host neither uses the application with this name nor has refused a version of it.
    [[nodiscard]] const ApplicationUse *useOf(QByteArrayView application) const
    {
        const auto use = std::ranges::find(uses, application, &ApplicationUse::application);
        return use == uses.end() ? nullptr : &*use;
    }
    bool operator==(const HostRow &) const = default;
};

struct HookRow {
    QByteArray path; ///< "/app/dm/web-hooks/NAME"
    QByteArray endpoint{};
    qint64 updatedAt = 0; ///< Time of its registration or last change, if the console has seen it.
    int failures = 0; ///< Number of failed attempts since the last successful one.
    /// HTTP status code such as "200", or the reason why there is none, such as "timeout". Empty: nothing was sent yet.
    QByteArray lastStatus{};
    qint64 lastDelivery = 0;
    qint64 nextTry = 0;
    bool isFailing = false; ///< Its deliveries failed for too long, and have stopped.
    bool hasSecret = false;
    bool isRead = false; ///< If false, only the path is known yet.

    [[nodiscard]] QByteArrayView key() const { return path; }
    [[nodiscard]] ResourcePath resourcePath() const { return *ResourcePath::fromKnownRecordText(path); }
    bool operator==(const HookRow &) const = default;
};

} // namespace nesoi

Q_DECLARE_TYPEINFO(nesoi::ApplicationRow, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(nesoi::ServiceRow, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(nesoi::HostRow, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(nesoi::HookRow, Q_RELOCATABLE_TYPE);
