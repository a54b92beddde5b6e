// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace nesoi
{

enum class StatusSeverity : std::uint8_t { Critical, Warning, Info };
inline constexpr std::array statusSeverityNames{"critical", "warning", "info"};

/// In the order of the list (docs/reference/status.md). Only the names are sent, never the numbers.
enum class StatusType : std::uint8_t {
    ServiceUnhealthy,
    ServiceDown,
    FloorHolding,
    HostsMissing,
    NoLeader,
    NodeDead,
    NodeCutOff,
    NodeDiskFailing,
    NodeFileDamaged,
    CertificateExpired,
    SecretDestroyed,
    TokenRefused,
    InstancesUnhealthy,
    NameShared,
    ReloadFailing,
    TemplateFailing,
    FileEdited,
    HealthFlapping,
    InstancesWaiting,
    ServiceGone,
    MasterLost,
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
    BackupRestored,
    NodeSuspect,
    NodeBehind,
    NodeClockWrong,
    NodeDiskLow,
    NodeDiskSlow,
    NodeStorageFull,
    SecretsKeyMissing,
    IssuerKeysMissing,
    VoterAbsent,
    VotersIncomplete,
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
inline constexpr std::size_t statusTypeCount = static_cast<std::size_t>(StatusType::ClusterOpen) + 1;

struct StatusTraits {
    const char *name;
    StatusSeverity severity;
};

[[nodiscard]] const StatusTraits &traitsOf(StatusType type);
/// Returns nothing for a type of a later release.
[[nodiscard]] std::optional<StatusType> parseStatusType(std::string_view name);
[[nodiscard]] bool isAcknowledgeable(std::optional<StatusType> type);

} // namespace nesoi
