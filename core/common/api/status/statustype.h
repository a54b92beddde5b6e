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
    LinkBroken,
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
    ServiceStarting,
    RolloutWaiting,
    RolloutRunning,
    ChangeOverwritten,
    HostsDisabled,
    NodeLeft,
    TimestampsAhead,
    ClusterOpen,
};
inline constexpr std::size_t statusTypeCount = static_cast<std::size_t>(StatusType::ClusterOpen) + 1;

/// Tells the entries of one type apart if they need other words or other advice. The check that finds an entry names
/// it, and docs/reference/status.md describes each one.
enum class StatusSituation : std::uint8_t {
    Usual,
    // For a service:
    Crashed,
    AfterChange,
    CrashedAfterChange,
    VersionWithheld,
    ApplicationMissing,
    ApplicationGone,
    ApplicationUnusable,
    ApplicationForbidden,
    SecretUnavailable,
    InMaintenance,
    NoneReturned,
    TokensExpired,
    // For an application:
    WriteFailing,
    SecondTrial,
    Held,
    HeldWriteFailing,
    HeldInSite,
    HeldInSiteWriteFailing,
    EarlierRefused,
    NotCounting,
    NotStored,
    CatchingUp,
    Returning,
    HostExpired,
    WriteFailed,
    MaybeSlowStart,
    Urgent,
    Approved,
    BlockedByRevert,
    BlockedByOtherVersion,
    BlockedByChange,
    BlockedByHistory,
    BlockedBySecret,
    BlockedBySchema,
    BlockedByOtherApplication,
    DeletionLost,
    LostToDeletion,
    // For the nodes:
    Voter,
    MaybeFormerVoter,
    InMinority,
    SpareNode,
    ChangeStuck,
    VotersUnreachable,
    Upgraded,
    MemoryLow,
};
inline constexpr std::size_t statusSituationCount = static_cast<std::size_t>(StatusSituation::MemoryLow) + 1;

struct StatusTraits {
    const char *name;
    StatusSeverity severity;
};

struct SituationTraits {
    std::string_view name;
    /// What a client gets instead if it may not read the host or the application that the details name.
    std::optional<StatusSituation> withoutRelated{};
};

[[nodiscard]] const StatusTraits &traitsOf(StatusType type);
[[nodiscard]] const SituationTraits &traitsOf(StatusSituation situation);
/// These return nothing for a name of a later release.
[[nodiscard]] std::optional<StatusType> parseStatusType(std::string_view name);
[[nodiscard]] std::optional<StatusSituation> parseStatusSituation(std::string_view name);
[[nodiscard]] bool isAcknowledgeable(std::optional<StatusType> type);

} // namespace nesoi
