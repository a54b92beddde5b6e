// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/rightsnotice.h"

#include "client/transport/clusterclient.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"

#include <QPushButton>

namespace nesoi
{

RightsNotice::RightsNotice(ClusterClient &client, QByteArray path, QWidget *parent)
    : QWidget(parent)
    , m_client(client)
    , m_path(std::move(path))
    , m_text(new Label(Label::Rank::Warning, this))
    , m_signIn(new QPushButton(this))
{
    m_text->setObjectName("rightsNotice");
    m_signIn->setObjectName("useAnotherToken");
    m_signIn->setAutoDefault(false);
    boxColumn(6, {m_text, boxRow(0, {m_signIn, freeSpace})}, this);
    connect(m_signIn, &QPushButton::clicked, &client, &ClusterClient::requestSignIn);
    connect(&client, &ClusterClient::rightsChanged, this, &RightsNotice::refresh);
    keepTranslated(*this, [this] { refresh(); });
}

QString RightsNotice::text(const ClusterClient &client, const QByteArray &path)
{
    const Readable readable = client.readable(path);
    if (readable == Readable::All || path.isEmpty())
        return {};
    const bool isSome = readable == Readable::Some;
    if (path == "/app")
        return isSome ? tr("Your token has permission to read only some applications.")
                      : tr("Your token does not have permission to read applications.");
    if (path == "/srv")
        return isSome ? tr("Your token has permission to read only some services.")
                      : tr("Your token does not have permission to read services.");
    if (path == "/web-hooks")
        return isSome ? tr("Your token has permission to read only some web-hooks.")
                      : tr("Your token does not have permission to read web-hooks.");
    if (path == "/")
        return isSome ? tr("Your token has permission to read only some resources.")
                      : tr("Your token does not have permission to read any resource.");
    //: %1 is a path such as /srv/shop.
    return (isSome ? tr("Your token has permission to read only a part of %1.")
                   : tr("Your token does not have permission to read %1."))
        .arg(QString::fromLatin1(path));
}

QString RightsNotice::buttonText(const ClusterClient &client)
{
    return client.credentials().token.isEmpty() ? tr("Sign In…") : tr("Use Another Token…");
}

void RightsNotice::setPath(const QByteArray &path)
{
    m_path = path;
    refresh();
}

void RightsNotice::refresh()
{
    m_text->setText(text(m_client, m_path));
    m_signIn->setText(buttonText(m_client));
    setVisible(!m_text->text().isEmpty());
}

} // namespace nesoi
