// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/apirequest.h"
#include "shell/banner/banner.h"

#include <QObject>

#include <chrono>

namespace nesoi
{

class BannerStack;
class ClusterClient;

/// Reports a successful write, and says so if it may still be overwritten.
///
/// A node needs some seconds to notice that it is cut off. So the notice keeps watching the node for a while, and then
/// deletes itself.
class WriteNotice : public QObject
{
    Q_OBJECT

public:
    static constexpr std::chrono::seconds watchTime{15};

    /// Posts the banner, as a warning if there is a risk. It needs a key. If it has no text, only a risk is shown.
    static void post(const ClusterClient &client, BannerStack &banners, const Banner &banner, WriteRisk risk);

private:
    WriteNotice(const ClusterClient &client, BannerStack &banners, const Banner &banner);

    [[nodiscard]] static Banner asCutOffWarning(const Banner &banner);
    [[nodiscard]] static Banner asWarning(Banner banner, const QString &explanation);
};

} // namespace nesoi
