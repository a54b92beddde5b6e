// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/copylinkaction.h"

#include "client/transport/clusterclient.h"
#include "common/api/rollouts/pagelinks.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QJsonDocument>

namespace nesoi
{

CopyLinkAction::CopyLinkAction(const PageContext &context,
                               const std::function<std::string(const std::string &)> &makeLink, QWidget *parent)
    : QAction(parent)
{
    connect(this, &QAction::triggered, this, [this, makeLink, &banners = context.banners] {
        const QString link = QString::fromStdString(makeLink(m_page));
        QGuiApplication::clipboard()->setText(link);
        banners.post(
            Banner::done(tr("The link was copied: %1").arg(link), QStringLiteral("copied"), std::chrono::seconds(4)));
    });
    ClusterClient &client = context.client;
    connect(&client, &ClusterClient::stateChanged, this, [this, &client] { readPageUrl(client); });
    //: Copies the address of what the console shows, for a web browser.
    keepTranslated(*parent, [this] { setText(tr("Copy Link")); });
    readPageUrl(client);
}

void CopyLinkAction::setHasTarget(bool hasTarget)
{
    m_hasTarget = hasTarget;
    setEnabled(hasTarget && isPageUrl(m_page));
}

void CopyLinkAction::readPageUrl(ClusterClient &client)
{
    m_page.clear();
    setEnabled(false);
    m_request = client.send({.path = "/"}, this, [this](const ApiResponse &response) {
        m_page = QJsonDocument::fromJson(response.body)[u"page"].toString().toStdString();
        setHasTarget(m_hasTarget);
    });
}

} // namespace nesoi
