// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutturns.h"
#include "common/values/value.h"

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace nesoi
{

/// Marks a rollout that a node without a majority has aborted. No leader may be there to begin the rollback, so the
/// first host does not wait for one. Only one host goes, because the other side may have given the change to all.
inline constexpr char firstReturnsMember[] = "first_returns";

struct RolloutRecord;

/// What a rollout and its turns mean for one host (docs/reference/rollouts.md). Its size does not grow with the fleet.
struct RolloutPart {
    /// The place of a host in the steps.
    struct Seat {
        std::size_t index = 0; ///< Counts through all steps.
        bool takesTurns = false;
        std::size_t batchesAhead = 0; ///< The batches of its service and site that still return before its own one
        std::string site{}; ///< May be empty.
    };

    std::string version{};
    std::string base{};
    std::string state{};
    std::size_t step = 0;
    std::string timeout{}; ///< A JSON number. Empty if the rollout sets none.
    std::string startTimeout{}; ///< A JSON number. Empty unless instances of the rollout start slowly.
    bool returnsNow = false;
    std::optional<Seat> seat{};
    bool mayTry = false;
    bool mayReturn = false;
    std::size_t released = 0; ///< How many hosts have had their turn to return, while the rollback lasts

    [[nodiscard]] static RolloutPart parse(const ConfigValue &object);
    /// candidate: the JSON for the key `application`. It is left out unless the host may still begin to try it.
    [[nodiscard]] std::string print(std::string_view candidate) const;

    /// Returns whether the state is one in which hosts give up the candidate.
    [[nodiscard]] bool hasFailed() const;
    /// Returns a text that is equal for two parts if the host does the same with both. So it ignores the progress of
    /// other hosts.
    [[nodiscard]] std::string meaning() const;
};

/// The hosts of one record of a rollout, arranged so that finding the part of a host does not scan them.
class RolloutSeats
{
public:
    explicit RolloutSeats(const ConfigValue &rollout);
    RolloutSeats(const RolloutSeats &) = delete;
    RolloutSeats &operator=(const RolloutSeats &) = delete;

    void setTurns(RolloutTurns turns);

    /// host: "/srv/SERVICE/HOST"
    [[nodiscard]] RolloutPart partOf(std::string_view host) const;
    [[nodiscard]] std::size_t size() const { return m_places.size() + m_extraHosts.size(); }
    [[nodiscard]] const std::string &hostAt(std::size_t index) const;

private:
    struct Place {
        std::string host;
        std::size_t step = 0;
        std::string site{};
        bool isSkipped = false;
        bool isOldClient = false;
    };
    /// The batches in which a service with a restart budget returns.
    using Batches = std::map<std::size_t, std::size_t>; ///< From the index of a host to the number of its batch

    [[nodiscard]] RolloutPart partOfExtraHost(std::size_t index) const;
    void planBatches(const RolloutRecord &rollout);
    [[nodiscard]] std::size_t batchesAheadOf(std::size_t index, std::size_t released) const;
    [[nodiscard]] bool hasTurn(const Place &place, const RolloutPart::Seat &seat) const;

    RolloutPart m_common; ///< The part of a host that is in no step
    std::optional<InstanceShare> m_limit;
    RolloutTurns m_turns; ///< Its absent hosts are sorted.
    std::vector<std::string> m_extraHosts; ///< The repairs that are in no step. Their seats follow all others.
    std::map<std::string, std::size_t, std::less<>> m_indexOfRepair;
    std::deque<Place> m_places; ///< In the order of the steps. The keys of both maps point into them.
    std::unordered_map<std::string_view, std::size_t> m_indexOfHost;
    std::map<std::pair<std::string_view, std::string_view>, std::vector<std::size_t>> m_indexesOfServiceAndSite;
    std::map<std::string_view, Batches> m_batchesOfService;
    std::optional<std::size_t> m_firstToReturn; ///< The index of the host that firstReturnsMember releases
    std::size_t m_spareBatches = 0; ///< They give the leader time to wait for other applications.
};

} // namespace nesoi
