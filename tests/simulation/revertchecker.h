// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "leaderwork.h"

#include <array>
#include <map>
#include <optional>
#include <vector>

namespace nesoi::simulation
{

/// Checks the guarantees of automatic reverts (docs/internals/rollouts.md) against all that nodes store.
class RevertChecker
{
public:
    /// A configuration of one of the two applications. Its text contains only its number.
    struct Config {
        size_t hits = 0; ///< It fails on the instances with a lower index.
        bool isInvalid = false; ///< A schema refuses it by the time that it is needed again.
        bool isForgotten = false; ///< The history lacks it.
    };
    /// What a host says about one application. Both may be null.
    struct Claim {
        RecordPointer used{};
        RecordPointer refused{};

        bool operator==(const Claim &) const = default;
    };
    using Claims = std::array<Claim, 2>;

    explicit RevertChecker(Cluster &cluster);

    [[nodiscard]] static const std::array<ResourcePath, 2> &applications();
    [[nodiscard]] static ResourcePath service();
    [[nodiscard]] Document add(size_t application, const Config &config);
    [[nodiscard]] const Config &config(size_t number) const { return m_configs.at(number); }
    [[nodiscard]] const Config &configIn(QByteArrayView text) const;
    /// Returns the body of a host.
    [[nodiscard]] QByteArray print(const ResourcePath &host, const Claims &claims);
    [[nodiscard]] static QByteArray attributesOf(const Claims &claims); ///< Without braces.
    /// Returns the last version before or at a time, on any node; may be null.
    [[nodiscard]] RecordPointer versionAt(const ResourcePath &application, HybridTime time) const;

    void committed(const SimulatedNode &node, const Commit &commit);
    void decided(const SimulatedNode &leader, const LeaderWrites &reverts);
    void written(const Batch &batch, const Record &revert);

    /// Returns which revert is still missing. Only valid if all nodes have the same records.
    [[nodiscard]] std::optional<QByteArray> trouble() const;
    [[nodiscard]] qsizetype count() const { return m_count; }

private:
    /// The live instances of an application, as one node sees them.
    struct Census {
        int live = 0;
        int returned = 0;
        int withOther = 0; ///< Of the returned ones, those that have also refused the other application,
        int withoutOther = 0; ///< and those that use it without a complaint.

        [[nodiscard]] bool needsOther() const { return withOther > withoutOther; }
    };

    [[nodiscard]] Census censusOf(const SimulatedNode &node, size_t application) const;
    /// Returns why an application must not be reverted, whatever happens to the other one; null if it must be.
    [[nodiscard]] const char *objection(const SimulatedNode &node, size_t application) const;
    void checkOrder(const Record &revert, const Record &write);
    void violated(const ResourcePath &application, const QByteArray &what);

    Cluster &m_cluster;
    NetworkReach m_reach{m_cluster};
    std::vector<Config> m_configs;
    std::vector<Claims> m_claims; ///< A host has the index.
    std::map<ResourcePath, std::map<RecordVersion, RecordPointer>> m_history;
    std::map<std::pair<int, ResourcePath>, VirtualTime> m_storedAt; ///< By the node and the application.
    qsizetype m_count = 0;
};

} // namespace nesoi::simulation
