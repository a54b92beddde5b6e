// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutturns.h"
#include "common/values/value.h"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace nesoi
{

/// The value of --waves: the labels that are sites, in their order. One that ends with "*" is a prefix.
struct WaveLabels {
    static constexpr const char *expected = "different labels in their order, such as eu,us,asia, or prefixes such as "
                                            "shop-*, of at most 1000 bytes together";

    /// Sites compare in the order of their waves.
    struct Site {
        std::size_t entry = 0; ///< An index of `entries`, or their number.
        std::string label{}; ///< Empty if an instance has none of the labels.

        auto operator<=>(const Site &) const = default;
    };

    std::vector<std::string> entries{};

    /// Returns no entries if the text is invalid.
    [[nodiscard]] static WaveLabels parse(std::string_view text);

    /// labels: those of an instance, as std::string or QByteArray.
    [[nodiscard]] Site siteOf(const auto &labels) const
    {
        Site site{entries.size()};
        for (const auto &label : labels)
            site = std::min(site, match({label.data(), std::size_t(label.size())}));
        return site;
    }

private:
    [[nodiscard]] Site match(std::string_view label) const;
};

struct RolloutSite {
    static constexpr std::size_t lastWave = std::numeric_limits<std::size_t>::max(); ///< Of the hosts without a site

    std::string label{};
    std::size_t wave = lastWave; ///< Counts from 1.
    std::vector<std::string> hosts{}; ///< Those in the steps, and a few others that show whether it is reachable.
};

/// The field `waves` of a rollout (docs/reference/sites.md).
struct RolloutWaves {
    std::string labels{}; ///< The text of the WaveLabels. It is empty if the rollout has no waves.
    std::string steps{}; ///< Empty if each site is a wave.
    InstanceShare tolerate{}; ///< How many lost sites the rollout may leave out
    bool isUrgent = false; ///< Latecomers do not wait.
    std::vector<RolloutSite> sites{};
    std::vector<std::string> unusedLabels{}; ///< The entries of `labels` that are the site of no live instance
    std::vector<std::string> oldClients{}; ///< Compat(0.3.0): These hosts take no turns as latecomers.

    [[nodiscard]] static RolloutWaves parse(const ConfigValue &object);
    [[nodiscard]] std::string print() const;
    [[nodiscard]] bool isEmpty() const { return labels.empty(); }
};

/// Finds the sites of hosts. The waves must outlive it.
class SiteIndex
{
public:
    explicit SiteIndex(const RolloutWaves &waves);

    /// host: its path. Returns an empty label if it has no site.
    [[nodiscard]] const RolloutSite &of(std::string_view host) const;

private:
    std::unordered_map<std::string_view, const RolloutSite *> m_sites;
    RolloutSite m_none;
};

} // namespace nesoi
