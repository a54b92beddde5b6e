// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "mappicture.h"

#include "charts/map/maplayout.h"
#include "models/membertexts.h"
#include "shell/look/contrast.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr double edge = 10; // Distance between labels and the edge of the sea.
constexpr qsizetype maxLabelledLinks = 12; // Up to this number of members, each link can have a label.

/// Creates a MapPicture step by step.
class Composer
{
public:
    Composer(const ClusterStatus &cluster, const MapFrame &frame)
        : m_cluster(cluster)
        , m_frame(frame)
        , m_nameMetrics(nameFont(frame.font))
        , m_statusMetrics(statusFont(frame.font))
    {
    }

    MapPicture compose()
    {
        addIslands();
        addLinks();
        labelLinks();
        labelIslands();
        return std::move(m_picture);
    }

private:
    [[nodiscard]] QSizeF sizeOf(const QString &name, const QString &status) const
    {
        const double wide = std::max(m_nameMetrics.horizontalAdvance(name), m_statusMetrics.horizontalAdvance(status));
        return {std::ceil(wide) + 4, m_nameMetrics.height() + (status.isEmpty() ? 0 : m_statusMetrics.height())};
    }

    [[nodiscard]] QStringList addresses() const
    {
        QStringList addresses;
        for (const MemberStatus &member : m_cluster.members)
            addresses << member.address;
        return addresses;
    }

    [[nodiscard]] QSizeF widest(const QStringList &names) const
    {
        QSizeF size(0, m_nameMetrics.height() + m_statusMetrics.height());
        for (const QString &name : names)
            size.setWidth(std::max(size.width(), sizeOf(name, {}).width()));
        return size;
    }

    /// Returns whether labels of this size fit next to all islands. Labels outside the visible area count, too.
    [[nodiscard]] bool labelsFit(const MapLayout &layout, const QSizeF &label) const
    {
        QList<LabelRequest> requests;
        for (const QPointF place : layout.places)
            requests << LabelRequest{onMap(place), islandReach(radiusOf(layout)), label, 0};
        const QList<std::optional<QRectF>> labels = placeLabels(requests, sea(1e6));
        return std::all_of(labels.begin(), labels.end(), [](const auto &rect) { return rect.has_value(); });
    }

    [[nodiscard]] QRectF sea(double beyond = 0) const
    {
        return m_frame.area.adjusted(edge - beyond, edge - beyond, beyond - edge, beyond - edge);
    }

    [[nodiscard]] QPointF onMap(QPointF place) const
    {
        const QPointF middle = m_frame.area.center();
        if (m_frame.direction == Qt::RightToLeft)
            place.setX(2 * middle.x() - place.x());
        return middle + (place - middle) * m_frame.zoom + m_frame.pan;
    }

    [[nodiscard]] double radiusOf(const MapLayout &layout) const
    {
        return std::min(layout.radius * std::sqrt(m_frame.zoom), std::max(layout.radius, 44.0));
    }

    void addIslands()
    {
        QStringList names = addresses();
        MapLayout layout = placeMembers(names.size(), sea(), widest(names));
        if (!layout.ring && !labelsFit(layout, widest(names))) {
            names = shortAddresses(names);
            layout = placeMembers(names.size(), sea(), widest(names));
        }
        m_isRing = layout.ring;
        if (!layout.ring)
            moveEntryToMiddle(layout);
        for (qsizetype i = 0; i < m_cluster.members.size(); ++i) {
            const MemberStatus &member = m_cluster.members.at(i);
            IslandPicture island = createIsland(member);
            island.place = onMap(layout.places.value(i, m_frame.area.center()));
            island.radius = radiusOf(layout);
            island.name = names.at(i);
            m_picture.islands << island;
        }
    }

    /// Exchanges the entry node with the member in the middle. All others keep their places if the entry node changes.
    void moveEntryToMiddle(MapLayout &layout) const
    {
        const auto entry = std::ranges::find(m_cluster.members, m_cluster.self, &MemberStatus::id);
        const qsizetype middle = middlePlace(layout, m_frame.area.center());
        if (entry != m_cluster.members.end() && middle < layout.places.size())
            layout.places.swapItemsAt(entry - m_cluster.members.begin(), middle);
    }

    [[nodiscard]] IslandPicture createIsland(const MemberStatus &member) const
    {
        const ChartTheme &theme = m_frame.theme;
        IslandPicture island;
        island.id = member.id;
        island.leader = member.id == m_cluster.leader;
        island.entry = member.id == m_cluster.self;
        island.land = !member.isLive() || m_cluster.isCutOff || m_frame.stale ? theme.neutral : theme.phi(member.phi);
        island.coast = mixed(island.land, theme.text, 0.45);
        island.statusColor = theme.mutedText;
        switch (member.state) {
        case MemberStatus::State::Alive:
            break;
        case MemberStatus::State::Suspect:
        case MemberStatus::State::InMinority:
        case MemberStatus::State::CutOff:
        case MemberStatus::State::OutOfReach:
            island.coastLine = IslandPicture::Coast::Dashed;
            island.coast = theme.warning;
            island.statusColor = theme.warning;
            break;
        case MemberStatus::State::Dead:
            island.coastLine = IslandPicture::Coast::Dashed;
            island.coast = theme.bad;
            island.statusColor = theme.bad;
            island.shallows = false;
            island.land.setAlphaF(0.45F);
            break;
        case MemberStatus::State::Left:
            island.coastLine = IslandPicture::Coast::Dotted;
            island.shallows = false;
            island.land.setAlphaF(0.15F);
            break;
        }
        if (m_cluster.mayLag(member) && member.state == MemberStatus::State::Alive)
            island.statusColor = theme.warning;
        if (m_frame.stale) {
            island.coast = mixed(island.coast, theme.neutral, 0.6);
            island.statusColor = theme.mutedText;
            island.land.setAlphaF(std::min(island.land.alphaF(), 0.6F));
        }
        return island;
    }

    [[nodiscard]] QString statusOf(const MemberStatus &member, bool withLag) const
    {
        QStringList status;
        if (member.state != MemberStatus::State::Alive)
            status << MemberTexts::state(member.state);
        if (m_isRing) // In rows, the crown and the badge must suffice, or the label would not fit.
            status << MemberTexts::roles(member, m_cluster);
        if (withLag && member.state == MemberStatus::State::Alive && m_cluster.mayLag(member))
            status << MemberTexts::freshness(member, m_cluster.comparisonOf(member), m_frame.locale);
        return status.join(u" · "_s);
    }

    /// A node does not say which others are connected directly, so all links meet in the middle.
    void addLinks()
    {
        const auto entry = std::ranges::find_if(m_picture.islands, &IslandPicture::entry);
        // A few members in rows have little space, so a link would seem to belong to the islands that it crosses.
        const bool wouldCross
            = !m_isRing && m_picture.islands.size() > 3 && m_picture.islands.size() <= maxLabelledLinks;
        if (entry == m_picture.islands.end() || wouldCross)
            return;
        QPointF middle;
        for (const IslandPicture &island : std::as_const(m_picture.islands))
            middle += island.place / static_cast<double>(m_picture.islands.size());
        const bool hasOpenMiddle = m_isRing && m_picture.islands.size() > 2;
        for (qsizetype i = 0; i < m_picture.islands.size(); ++i) {
            if (hasOpenMiddle || !m_picture.islands.at(i).entry)
                m_picture.links << linkBetween(hasOpenMiddle ? middle : entry->place, m_picture.islands.at(i),
                                               m_cluster.members.at(i));
        }
    }

    [[nodiscard]] LinkPicture linkBetween(QPointF middle, const IslandPicture &other, const MemberStatus &member) const
    {
        const ChartTheme &theme = m_frame.theme;
        const bool few = m_picture.islands.size() <= maxLabelledLinks;
        LinkPicture link;
        link.to = other.id;
        link.start = middle;
        link.end = other.place;
        link.color = m_frame.stale ? theme.neutral : theme.link;
        link.width = few ? 1.6 : 1.0;
        // With many links, each is more transparent.
        link.opacity = few ? 1 : std::clamp(14.0 / static_cast<double>(m_picture.islands.size()), 0.16, 0.6);
        if (!member.isLive()) {
            link.line = LinkPicture::Line::Dotted;
            link.color = mixed(theme.neutral, theme.text, 0.2);
        } else if (m_cluster.mayLag(member)) {
            link.line = LinkPicture::Line::Dashed;
            link.color = m_frame.stale ? theme.neutral : theme.warning;
            link.width = std::min(1.6 + 0.7 * std::log10(member.comparedAgoS.value_or(10)), 5.0);
            link.opacity = 1;
            link.text = MemberTexts::freshness(member, m_cluster.comparisonOf(member), m_frame.locale);
        }
        return link;
    }

    /// Adds texts to the links if there are few. Otherwise the labels of the members contain this information.
    void labelLinks()
    {
        if (m_picture.islands.size() > maxLabelledLinks)
            return;
        for (LinkPicture &link : m_picture.links) {
            if (link.text.isEmpty())
                continue;
            const QSizeF size(m_statusMetrics.horizontalAdvance(link.text) + 16, m_statusMetrics.height() + 6);
            for (const double way : {0.5, 0.6, 0.4, 0.68, 0.32}) {
                const QPointF place = link.start + way * (link.end - link.start);
                QRectF rect(QPointF(), size);
                rect.moveCenter(place);
                if (!isFreeForLink(rect))
                    continue;
                link.label = rect;
                m_linkLabels << rect;
                break;
            }
        }
    }

    [[nodiscard]] bool isFreeForLink(const QRectF &rect) const
    {
        const auto isInTheWay = [&rect](const QRectF &taken) { return taken.intersects(rect); };
        if (!sea().contains(rect) || std::ranges::any_of(m_linkLabels, isInTheWay))
            return false;
        // The islands, and the most likely places of their labels.
        return std::none_of(m_picture.islands.begin(), m_picture.islands.end(), [&](const IslandPicture &island) {
            const double reach = islandReach(island.radius) + 4;
            const QSizeF label = sizeOf(island.name, u"x"_s);
            const double half = std::max(reach, label.width() / 2);
            return QRectF(island.place.x() - half, island.place.y() - reach, 2 * half, 2 * reach + label.height())
                .intersects(rect);
        });
    }

    void labelIslands()
    {
        QList<LabelRequest> requests;
        for (qsizetype i = 0; i < m_picture.islands.size(); ++i) {
            IslandPicture &island = m_picture.islands[i];
            const MemberStatus &member = m_cluster.members.at(i);
            const auto link = std::ranges::find(m_picture.links, island.id, &LinkPicture::to);
            const bool hasLinkText = link != m_picture.links.end() && link->label;
            island.status = statusOf(member, !hasLinkText);
            if (hasLinkText && member.state == MemberStatus::State::Alive)
                island.statusColor = m_frame.theme.mutedText;
            requests << LabelRequest{island.place, islandReach(island.radius), sizeOf(island.name, island.status),
                                     importanceOf(member, island)};
        }
        const QList<std::optional<QRectF>> labels = placeLabels(requests, sea(), m_linkLabels);
        for (qsizetype i = 0; i < labels.size(); ++i)
            m_picture.islands[i].label = labels.at(i);
    }

    [[nodiscard]] int importanceOf(const MemberStatus &member, const IslandPicture &island) const
    {
        return (member.id == m_frame.current ? 16 : 0)
            + (member.isAlive() || member.state == MemberStatus::State::Left ? 0 : 8)
            + (island.leader || island.entry ? 4 : 0) + (m_cluster.mayLag(member) ? 2 : 0);
    }

    const ClusterStatus &m_cluster;
    const MapFrame &m_frame;
    QFontMetricsF m_nameMetrics;
    QFontMetricsF m_statusMetrics;
    QList<QRectF> m_linkLabels; // Rectangles of the labels of links.
    bool m_isRing = false;
    MapPicture m_picture;
};

} // namespace

MapPicture composeMap(const ClusterStatus &cluster, const MapFrame &frame)
{
    return Composer(cluster, frame).compose();
}

} // namespace nesoi
