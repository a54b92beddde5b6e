// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourcewatch.h"

#include <QTimer>

namespace nesoi
{

ResourceWatch::ResourceWatch(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
    auto *poll = new QTimer(this); // The events leave out the web-hooks for a prefix.
    connect(poll, &QTimer::timeout, this, [this] {
        if (m_path && m_path->kind() == ResourceKind::PrefixHook && m_client.isOnline() && !m_request.isActive())
            readNow();
    });
    poll->start(std::chrono::seconds(2));
    connect(&client, &ClusterClient::reloadNeeded, this, &ResourceWatch::readNow);
    connect(&client, &ClusterClient::changed, this, &ResourceWatch::changed);
    connect(&client, &ClusterClient::collectionChanged, this, [this](const QByteArray &collection) {
        const bool isHook = m_path && m_path->kind() == ResourcePath::Kind::Hook;
        if (isHook ? collection == "/web-hooks" : m_path && m_path->text().startsWith(collection + '/'))
            readNow();
    });
}

void ResourceWatch::follow(const std::optional<ResourcePath> &path)
{
    m_request.cancel();
    m_path = path;
    m_knownEtag.clear();
    readNow();
}

void ResourceWatch::readNow()
{
    if (m_path)
        m_request = m_client.send(ApiRequest::get(*m_path), this,
                                  [this](const ApiResponse &response) { processResponse(response); });
}

void ResourceWatch::changed(const ChangeEvent &event)
{
    using Kind = ChangeEvent::Kind;
    if (!m_path || event.path != *m_path)
        return;
    if (event.kind == Kind::Deleted) {
        m_request.cancel();
        m_knownEtag.clear();
        Q_EMIT gone();
    } else if (!isSameEtag(event.etag, m_knownEtag)) {
        readNow();
    }
}

void ResourceWatch::processResponse(const ApiResponse &response)
{
    if (response.status == 404) {
        m_knownEtag.clear();
        Q_EMIT gone();
        return;
    }
    const std::optional<ResourceSnapshot> snapshot = response.ok() ? parseSnapshot(*m_path, response) : std::nullopt;
    if (!snapshot) {
        Q_EMIT failed(response.reason(), response.status);
        return;
    }
    m_knownEtag = snapshot->etag;
    Q_EMIT read(*snapshot);
}

} // namespace nesoi
