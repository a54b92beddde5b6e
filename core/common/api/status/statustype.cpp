// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/status/statustype.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// In the order of StatusType.
constexpr auto statusTypes = [] {
    using enum StatusSeverity;
    return std::to_array<StatusTraits>({
        {"service-unhealthy", Critical},
        {"service-down", Critical},
        {"floor-holding", Critical},
        {"hosts-missing", Critical},
        {"no-leader", Critical},
        {"node-dead", Critical},
        {"node-cut-off", Critical},
        {"node-disk-failing", Critical},
        {"node-file-damaged", Critical}, // The node still works, but only until it restarts.
        {"certificate-expired", Critical},
        {"secret-destroyed", Critical},
        {"token-refused", Warning},
        {"instances-unhealthy", Warning},
        {"name-shared", Warning},
        {"reload-failing", Warning},
        {"template-failing", Warning},
        {"file-edited", Warning},
        {"health-flapping", Warning},
        {"instances-waiting", Warning},
        {"service-gone", Warning},
        {"master-lost", Warning},
        {"application-deleted", Warning},
        {"patch-ignored", Warning},
        {"version-refused", Warning},
        {"revert-blocked", Warning},
        {"version-reverted", Warning},
        {"rollout-rolled-back", Warning},
        {"emergency-write", Warning},
        {"stored-untested", Warning},
        {"proposal-failed", Warning},
        {"policy-deleted", Warning},
        {"backup-restored", Warning},
        {"link-broken", Warning},
        {"node-suspect", Warning},
        {"node-behind", Warning},
        {"node-clock-wrong", Warning},
        {"node-disk-low", Warning},
        {"node-disk-slow", Warning},
        {"node-storage-full", Warning},
        {"secrets-key-missing", Warning},
        {"issuer-keys-missing", Warning},
        {"voter-absent", Warning},
        {"voters-incomplete", Warning},
        {"mixed-releases", Warning},
        {"certificate-expiring", Warning},
        {"backup-old", Warning},
        {"token-expiring", Warning},
        {"version-outdated", Warning},
        {"version-kept", Warning},
        {"hosts-expired", Warning},
        {"web-hook-failing", Warning},
        {"service-starting", Info},
        {"rollout-waiting", Info},
        {"rollout-running", Info},
        {"change-overwritten", Info},
        {"hosts-disabled", Info},
        {"node-left", Info},
        {"timestamps-ahead", Info}, // Only time ends it.
        {"cluster-open", Info},
    });
}();
static_assert(statusTypes.size() == statusTypeCount);
static_assert(std::ranges::is_sorted(statusTypes, {}, &StatusTraits::severity));

/// In the order of StatusSituation.
constexpr auto statusSituations = [] {
    using enum StatusSituation;
    return std::to_array<SituationTraits>({
        {"usual"},
        {"crashed"},
        {"after-change", Usual},
        {"crashed-after-change", Crashed},
        {"version-withheld", Usual},
        {"application-missing", Usual},
        {"application-gone", Usual},
        {"application-unusable", Usual},
        {"application-forbidden"},
        {"secret-unavailable"},
        {"in-maintenance"},
        {"none-returned"},
        {"tokens-expired"},
        {"write-failing", Usual},
        {"second-trial"},
        {"held"},
        {"held-write-failing", Held},
        {"held-in-site"},
        {"held-in-site-write-failing", HeldInSite},
        {"earlier-refused"},
        {"not-counting"},
        {"not-stored"},
        {"catching-up"},
        {"returning"},
        {"host-expired", Usual},
        {"write-failed", Usual},
        {"maybe-slow-start", Usual},
        {"urgent"},
        {"approved"},
        {"blocked-by-revert"},
        {"blocked-by-other-version"},
        {"blocked-by-change"},
        {"blocked-by-history"},
        {"blocked-by-secret"},
        {"blocked-by-schema"},
        {"blocked-by-other-application"},
        {"deletion-lost"},
        {"lost-to-deletion"},
        {"voter"},
        {"maybe-former-voter"},
        {"in-minority"},
        {"spare-node"},
        {"change-stuck"},
        {"voters-unreachable"},
        {"upgraded"},
        {"memory-low"},
    });
}();
static_assert(statusSituations.size() == statusSituationCount);

} // namespace

const StatusTraits &traitsOf(StatusType type)
{
    return statusTypes.at(static_cast<std::size_t>(type));
}

std::optional<StatusType> parseStatusType(std::string_view name)
{
    const auto *row = std::ranges::find_if(statusTypes, [name](const StatusTraits &one) { return one.name == name; });
    return row == statusTypes.end() ? std::nullopt : std::optional(StatusType(row - statusTypes.begin()));
}

const SituationTraits &traitsOf(StatusSituation situation)
{
    return statusSituations.at(static_cast<std::size_t>(situation));
}

std::optional<StatusSituation> parseStatusSituation(std::string_view name)
{
    const auto *row = std::ranges::find(statusSituations, name, &SituationTraits::name);
    return row == statusSituations.end() ? std::nullopt
                                         : std::optional(StatusSituation(row - statusSituations.begin()));
}

bool isAcknowledgeable(std::optional<StatusType> type)
{
    using enum StatusType;
    return type == RolloutRolledBack || type == VersionReverted || type == EmergencyWrite || type == StoredUntested
        || type == ProposalFailed || type == BackupRestored || type == ChangeOverwritten;
}

} // namespace nesoi
