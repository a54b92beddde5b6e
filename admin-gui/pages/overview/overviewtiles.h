// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalog.h"
#include "client/transport/clusterclient.h"

#include <QWidget>

namespace nesoi
{

class StatTile;

/// Shows the numbers and states of members, applications, services, hosts and web-hooks. A click on a tile opens the
/// page with the details.
class OverviewTiles : public QWidget
{
    Q_OBJECT

public:
    struct Content {
        ClusterStatus cluster{};
        CatalogCounts counts{};
        bool isComplete = false; ///< All resources have been counted.
        bool isStale = false; ///< No node answers, so these values may be out of date.
        Readable applications = Readable::All;
        Readable services = Readable::All;
        Readable hooks = Readable::All;
    };

    explicit OverviewTiles(QWidget *parent = nullptr);

    void setContent(const Content &content);

Q_SIGNALS:
    void chosen(const QString &page);

private:
    [[nodiscard]] StatTile *createTile(const QString &page, const QString &name);
    void refresh();
    void showMembers();
    void showHosts();
    void showHooks();
    static void showRight(StatTile &tile, Readable readable);

    Content m_content{};
    QLayout *m_layout;
    StatTile *m_members;
    StatTile *m_applications;
    StatTile *m_services;
    StatTile *m_hosts;
    StatTile *m_hooks;
};

} // namespace nesoi
