// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <chrono>

namespace nesoi::client
{

/// Learns how long the program needs to become healthy, and decides how long a start may take.
class StartLimit
{
public:
    using Duration = std::chrono::steady_clock::duration;

    /// What the next run of `nesoi` should know. 0 stands for no value.
    struct Memory {
        std::chrono::seconds lastStart{};
        std::chrono::seconds extendedLimit{};

        bool operator==(const Memory &) const = default;
    };

    /// ttl: that of the host. option: the value of --start-timeout, or 0.
    StartLimit(Duration ttl, Duration option)
        : m_ttl(ttl)
        , m_option(option)
    {
    }

    void recall(Memory memory);
    /// A start has succeeded after this time.
    void measure(Duration time);
    /// Two versions have missed the limit, so it may be too short. isLikelySlow: nothing else explains that, so the
    /// limit grows by minutes.
    void extend(bool isLikelySlow);
    /// Yet another version has missed the limit. Frequent writes may keep its comparison from ever ending.
    void noteMiss();
    void endExtension() { m_extendedLimit = m_extendedEarlierLimit = m_limitAfterMiss = {}; }
    /// isEarlier: the program runs a version that has worked before, in place of a later one.
    void setEarlier(bool isEarlier) { m_isEarlier = isEarlier; }

    /// firstLimit: the least that a start gets until this run has measured one.
    [[nodiscard]] Duration limit(Duration firstLimit = {}) const;
    /// Like limit(), but for the stored version, even while the program runs an earlier one.
    [[nodiscard]] Duration limitOfStored(Duration firstLimit = {}) const;
    /// Returns the time that --start-timeout or earlier starts call for, or 0.
    [[nodiscard]] Duration knownLimit() const;
    /// Returns the time within which a start is no cause for concern, or 0.
    [[nodiscard]] Duration expected() const { return usesOption() ? m_option : m_lastStart * 3 / 2; }
    /// Returns 0 if no start was measured.
    [[nodiscard]] Duration lastStart() const { return m_lastStart; }
    [[nodiscard]] bool isEarlier() const { return m_isEarlier; }
    [[nodiscard]] Memory memory() const;

private:
    /// Returns false if the program has outgrown the option, or if that is not given.
    [[nodiscard]] bool usesOption() const { return m_option > m_lastStart; }

    Duration m_ttl;
    Duration m_option;
    Duration m_lastStart{};
    Duration m_extendedLimit{};
    Duration m_extendedEarlierLimit{};
    Duration m_limitAfterMiss{}; ///< For the stored version, after noteMiss()
    bool m_hasMeasured = false; ///< In this run
    bool m_isEarlier = false;
};

} // namespace nesoi::client
