// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/catalog/maintenancecatalog.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <utility>

namespace nesoi
{

MaintenanceCatalog::MaintenanceCatalog(ClusterClient &client, ServiceCatalog &services)
    : m_services(services)
    , m_reader(client, ResourcePath::allMaintenance().text(), 500)
{
    connect(&m_reader, &CollectionReader::pageRead, this, &MaintenanceCatalog::addPage);
    connect(&m_reader, &CollectionReader::finished, this, [this] { finish(true); });
    // Compat(0.1.0): such nodes do not have the collection.
    connect(&m_reader, &CollectionReader::notFound, this, [this] { finish(false); });
}

void MaintenanceCatalog::reload()
{
    m_isOutdated = false;
    m_read.clear();
    m_reader.start();
}

void MaintenanceCatalog::apply(const ChangeEvent & /*event*/)
{
    if (m_reader.isActive())
        m_isOutdated = true;
    else
        reload();
}

void MaintenanceCatalog::clear()
{
    m_reader.stop();
    m_isComplete = m_isSupported = false;
    m_services.setOutOfService({});
}

void MaintenanceCatalog::addPage(const CollectionPage &page)
{
    for (const CollectionMember &member : page.members) {
        const QJsonObject object = QJsonDocument::fromJson(member.text.toByteArray()).object();
        if (const auto path = ResourcePath::fromKnownRecordText(member.name))
            m_read.insert(path->collection(), object.value(u"reason").toString().toUtf8());
    }
}

void MaintenanceCatalog::finish(bool isSupported)
{
    m_isSupported = isSupported;
    m_services.setOutOfService(std::exchange(m_read, {}));
    if (m_isOutdated)
        reload();
    markComplete();
}

} // namespace nesoi
