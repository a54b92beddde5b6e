// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "brokenlinks.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr size_t maxNodesOfShape = 5;
constexpr double racingPace = 10;

enum class Shape : quint8 { OneLink, OneDirection, Bridge, Ring, Star, Tree };

/// Returns whether a shape has the link between two positions. parent: that of `right` in a tree.
bool hasLink(Shape shape, size_t left, size_t right, size_t nodes, size_t parent)
{
    switch (shape) {
    case Shape::OneLink:
    case Shape::OneDirection:
        return right > 1;
    case Shape::Bridge:
        return left >= nodes / 2 || right <= nodes / 2;
    case Shape::Ring:
        return right == left + 1 || right == left + nodes - 1;
    case Shape::Star:
        return left == 0;
    case Shape::Tree:
        return left == parent;
    }
    Q_UNREACHABLE();
}

} // namespace

void breakSomeLinks(Cluster &cluster, Random &random)
{
    std::vector<SimulatedNode *> nodes = cluster.live();
    if (nodes.size() < 3)
        return;
    for (size_t i = nodes.size(); i > 1; --i)
        std::swap(nodes[i - 1], nodes[random.below(i)]);
    const auto shape = static_cast<Shape>(random.below(nodes.size() <= maxNodesOfShape ? 6 : 2));
    if (const auto leader = std::ranges::find(nodes, cluster.leader()); leader != nodes.end() && random.chance(0.5))
        std::swap(*leader, nodes[random.below(2)]);
    const auto cut = [&cluster](const SimulatedNode *from, const SimulatedNode *to) {
        cluster.network().cut(from->number(), to->number());
        cluster.trace().add(from->number(), [to] { return "no longer reaches " + to->name(); });
    };
    for (size_t right = 1; right < nodes.size(); ++right) {
        const size_t parent = random.below(right);
        for (size_t left = 0; left < right; ++left) {
            if (hasLink(shape, left, right, nodes.size(), parent))
                continue;
            cut(nodes[left], nodes[right]);
            if (shape != Shape::OneDirection)
                cut(nodes[right], nodes[left]);
        }
    }
}

void mendLinks(Cluster &cluster)
{
    cluster.network().mend();
    cluster.trace().add(TraceLog::noNode, [] { return QByteArray("all links carry both ways again"); });
}

BrokenLinks::BrokenLinks(Cluster &cluster)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_racers(cluster, true, racingPace)
{
    m_racers.start();
}

void BrokenLinks::runOne()
{
    m_cluster.runFor(m_random.between(second, 5 * second));
    breakSomeLinks(m_cluster, m_random);
    m_cluster.runFor(m_random.between(second, 20 * second));
    mendLinks(m_cluster);
}

} // namespace nesoi::simulation
