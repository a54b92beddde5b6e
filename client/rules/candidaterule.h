// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "config/value.h"

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

namespace nesoi
{

/// Decides from the records of an application's rollout whether this host is to try the candidate. It has no I/O and no
/// clock.
///
/// It never returns to an earlier state, such as that of a node that is behind.
class CandidateRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    /// What the caller has to do with a record.
    enum class Action {
        Ignore, ///< The record is older than the known state.
        Continue, ///< Only candidate() and base() may have changed.
        ParseCandidate, ///< The rollout has reached this host. Call setCandidate().
        StoreFailure, ///< The rollout of this host's candidate has failed. Keep its version for the next start.
    };

    /// A node that is behind has the known state after this time. A node that was restored from a backup has not.
    static constexpr std::chrono::seconds lossDelay{10};

    /// host: "/srv/SERVICE/HOST". lastFailure: the version of the last Action::StoreFailure, or an empty string.
    CandidateRule(std::string host, std::string lastFailure);

    /// A node has sent the record of a rollout.
    [[nodiscard]] Action observe(const ConfigValue &rollout, Time now);
    /// A node has said that the application has no rollout.
    void observeAbsence(Time now);
    /// candidate: null if the record has none that this host can use.
    void setCandidate(SharedOffer candidate) { m_candidate = std::move(candidate); }
    /// Forgets the rollout if lossTime() has come.
    void advanceTo(Time now);

    /// Returns null unless the rollout has reached this host, and has not failed.
    [[nodiscard]] const SharedOffer &candidate() const { return m_candidate; }
    /// Returns the version of the application that the last rollout changes, or an empty string.
    [[nodiscard]] const std::string &base() const { return m_base; }
    /// Returns when the rollout counts as lost. Returns nothing unless the node lacks the known state.
    [[nodiscard]] std::optional<Time> lossTime() const { return m_lossTime; }

private:
    /// The version of a rollout, whether it has failed, and its step. A later state is greater.
    using Progress = std::tuple<std::string, bool, std::size_t>;

    std::string m_host;
    Progress m_progress;
    std::string m_base;
    SharedOffer m_candidate;
    std::optional<Time> m_lossTime;
};

} // namespace nesoi
