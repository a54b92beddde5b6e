// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/turns/turnplace.h"
#include "instances/instances.h"

namespace nesoi
{

/// Returns how long an interrupted instance uses the budget: for a start that fails, and for the way back.
[[nodiscard]] constexpr qint64 maxInterruptionOf(qint64 startTimeout)
{
    return 2 * startTimeout;
}

/// Why an instance uses the restart budget of its service.
enum class BudgetUse : quint8 {
    None,
    Turn, ///< Nesoi interrupts it, or is about to.
    Absence, ///< It has just served, and something else has stopped or disabled it.
};

/// Keeps equal versions only once, because most instances of a service report the same ones.
class SharedVersions
{
public:
    using Pointer = std::shared_ptr<const ReportedVersions::Map>;

    [[nodiscard]] Pointer share(ReportedVersions::Map versions);
    void forgetUnused();

private:
    struct ByValue {
        bool operator()(const Pointer &left, const Pointer &right) const { return *left < *right; }
    };

    std::set<Pointer, ByValue> m_all;
};

/// An instance in the queue of its service. Times are the cluster's, in microseconds since 1970.
struct QueueMember {
    Instance instance; ///< Without the record of its host, which each heartbeat replaces.
    qint64 seenAt = 0;
    qint64 servedAt = 0; ///< When its host was last known to be alive
    qint64 leftAt = 0; ///< The same, or when it was taken out of service if that was earlier
    qint64 startTimeout = Rollout::defaultTimeout;
    bool isMaster = false; ///< When it last had a host

    // From its attributes:
    HybridTime changedAt{};
    SharedVersions::Pointer versions{}; ///< Only of the applications that exist, and that its token may read.
    std::string labels{}; ///< Separated by spaces. A label with a space cannot be a site, and is left out.
    std::optional<DoubtState> doubt{};
    std::optional<qint64> awaitsHostsSince{}; ///< Set while a restart for new hosts waits for its turn.
    bool lacksSecret = false; ///< Such a refusal comes before any trial, and can end by itself.
    bool isInterrupted = false;

    // From the queue:
    bool cannotWrite = false; ///< It has failed to write the stored version of an application.
    bool goesLast = false; ///< It is the master, or serves alone beside hosts that are out of service.
    BudgetUse use = BudgetUse::None;
    bool mayHaveTurn = false; ///< It has its turn, or may begin at any moment.
    BudgetUse lastDownFor = BudgetUse::None; ///< Its use when it last had no live host
    qint64 downAt = 0; ///< That time
    std::optional<size_t> waitersAhead{};

    void read(const Store &store, const Instance &latest, SharedVersions &shared, qint64 now);
    /// isTrying: it has a turn that it has reported, or that a rollout gives it. refuses: a stored version.
    /// longestStart: the longest start timeout in the service, because a new process may not know its own.
    void decideUse(bool isTrying, bool refuses, qint64 longestStart, qint64 now);

    [[nodiscard]] const QByteArray &host() const { return instance.path.text(); }
    [[nodiscard]] std::string siteAmong(const WaveLabels &sites) const; ///< Empty if it is in none.
    [[nodiscard]] bool hasTurn() const { return use == BudgetUse::Turn; }
    [[nodiscard]] bool isDownTooLong(qint64 now) const;
    /// Returns whether something else has just stopped it, and its program has not been started again.
    [[nodiscard]] bool isBetweenRuns() const;
    /// Returns whether it has not served yet, but may soon.
    [[nodiscard]] bool isComing(qint64 longestStart, qint64 now) const;
};

} // namespace nesoi
