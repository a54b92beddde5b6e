// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalog.h"

#include <QObject>
#include <QTimer>

#include <chrono>

namespace nesoi
{

class BannerStack;

/// Shows the progress in a banner while the catalog is being read, unless this takes only a moment.
class LoadingNotice : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::milliseconds showAfter{1'500}; ///< Delay before the banner appears.

    /// catalog, client and banners must outlive this object.
    LoadingNotice(const Catalog &catalog, const ClusterClient &client, BannerStack &banners, QObject *parent = nullptr);

private:
    void follow();
    void showBanner();

    const Catalog &m_catalog;
    const ClusterClient &m_client;
    BannerStack &m_banners;
    QTimer m_tick;
};

} // namespace nesoi
