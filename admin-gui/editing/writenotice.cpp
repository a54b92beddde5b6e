// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/writenotice.h"

#include "client/transport/clusterclient.h"
#include "shell/banner/bannerstack.h"

#include <QTimer>

namespace nesoi
{

void WriteNotice::post(const ClusterClient &client, BannerStack &banners, const Banner &banner, WriteRisk risk)
{
    delete banners.findChild<WriteNotice *>(banner.key); // It would bring back the previous banner.
    if (risk == WriteRisk::CutOff) {
        banners.post(asCutOffWarning(banner));
        return;
    }
    if (risk == WriteRisk::DecidedAlone)
        banners.post(asWarning(banner, tr("The node has accepted the change alone, without the leader.")));
    else if (banner.text.isEmpty()) // The previous banner would look like the result of this write.
        banners.remove(banner.key);
    else
        banners.post(banner);
    new WriteNotice(client, banners, banner);
}

WriteNotice::WriteNotice(const ClusterClient &client, BannerStack &banners, const Banner &banner)
    : QObject(&banners)
{
    setObjectName(banner.key);
    QTimer::singleShot(watchTime, this, &QObject::deleteLater);
    const auto check = [this, &client, &banners, banner, node = client.status().self](const ClusterStatus &status) {
        if (status.self != node || !status.isCutOff)
            return;
        client.disconnect(this);
        banners.remove(banner.key); // The warning does not replace a banner with a lifetime.
        banners.post(asCutOffWarning(banner));
    };
    connect(&client, &ClusterClient::statusRead, this, check);
}

Banner WriteNotice::asCutOffWarning(const Banner &banner)
{
    Banner warning = asWarning(banner, banner.text.isEmpty() ? QString() : banner.text + u'.');
    warning.text = tr("Saved only on a node that is cut off");
    return warning;
}

Banner WriteNotice::asWarning(Banner banner, const QString &explanation)
{
    const QString advice = tr("A change through another node may overwrite it, so check the history later.");
    if (banner.text.isEmpty())
        banner.text = tr("The node has accepted the change");
    banner.severity = Banner::Severity::Warning;
    banner.reason = QString(explanation + u' ' + advice + u'\n' + banner.reason).trimmed();
    banner.lifetime = {};
    return banner;
}

} // namespace nesoi
