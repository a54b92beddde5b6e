// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QJsonObject>

#include <array>
#include <optional>

namespace nesoi
{

enum class StatusSeverity : quint8 { Critical, Warning, Info };
inline constexpr std::array statusSeverityNames{"critical", "warning", "info"};

/// In the order of the list. Only the names are sent, never the numbers.
enum class StatusType : quint8 {
    ServiceUnhealthy,
    ServiceDown,
    FloorHolding,
    NoLeader,
    NodeDead,
    NodeCutOff,
    NodeDiskFailing,
    CertificateExpired,
    SecretDestroyed,
    TokenRefused,
    InstancesUnhealthy,
    ServiceGone,
    ApplicationDeleted,
    PatchIgnored,
    VersionRefused,
    RevertBlocked,
    VersionReverted,
    RolloutRolledBack,
    EmergencyWrite,
    StoredUntested,
    ProposalFailed,
    PolicyDeleted,
    NodeSuspect,
    NodeBehind,
    NodeClockWrong,
    NodeDiskLow,
    NodeStorageFull,
    SecretsKeyMissing,
    IssuerKeysMissing,
    MixedReleases,
    CertificateExpiring,
    BackupOld,
    TokenExpiring,
    VersionOutdated,
    VersionKept,
    HostsExpired,
    WebHookFailing,
    RolloutWaiting,
    RolloutRunning,
    HostsDisabled,
    NodeLeft,
    ClusterOpen,
};
inline constexpr size_t statusTypeCount = static_cast<size_t>(StatusType::ClusterOpen) + 1;

struct StatusTraits {
    const char *name;
    StatusSeverity severity;
    // In these sentences, {path} is the path, {name} its last segment, and any other word in braces a detail.
    const char *summary;
    const char *nextStep;
};

[[nodiscard]] const StatusTraits &traitsOf(StatusType type);

/// One thing that needs attention (docs/reference/status.md).
struct StatusEntry {
    StatusType type;
    QByteArray path;
    QJsonObject details{};
    qint64 since = 0; ///< In microseconds since 1970; 0: since this node has noticed it.

    /// Returns the form in which nodes exchange it.
    [[nodiscard]] QJsonObject toJson() const;
    /// Returns nothing if the object is malformed, or has a type of a later release.
    [[nodiscard]] static std::optional<StatusEntry> parse(const QJsonObject &object);

    /// Returns the text for clients, indented as an element of `entries`.
    [[nodiscard]] QByteArray print() const;

    bool operator==(const StatusEntry &) const = default;
};

/// How long the status shows that something has gone. It is short, because that may have been intended.
inline constexpr qint64 goneForUs = qint64(3600) * 1'000'000;

/// Adds who has made a change, and why.
[[nodiscard]] QJsonObject withAuthor(QJsonObject details, QByteArrayView client, QByteArrayView reason);

/// Returns when a token or a certificate with this lifetime is about to expire. In microseconds since 1970.
[[nodiscard]] qint64 startOfExpiryWarning(qint64 issued, qint64 expires, int maxDays = 14);

} // namespace nesoi
