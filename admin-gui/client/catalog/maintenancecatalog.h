// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/catalogpart.h"
#include "client/catalog/servicecatalog.h"

namespace nesoi
{

/// Tells the ServiceCatalog which hosts are out of service. They are few, so it reads all after each change.
///
/// Threads: one, with Qt's event loop.
class MaintenanceCatalog : public CatalogPart
{
    Q_OBJECT

public:
    MaintenanceCatalog(ClusterClient &client, ServiceCatalog &services); ///< Both must outlive this object.

    void reload() override;
    void apply(const ChangeEvent &event) override;
    void clear() override;
    /// Compat(0.1.0): returns false for such a node, which cannot take hosts out of service.
    [[nodiscard]] bool isSupported() const { return m_isSupported; }

private:
    void addPage(const CollectionPage &page);
    void finish(bool isSupported);

    ServiceCatalog &m_services;
    CollectionReader m_reader;
    ServiceCatalog::Reasons m_read;
    bool m_isOutdated = false; ///< There was an event since the reading began.
    bool m_isSupported = false; ///< Compat(0.1.0): the node has /maintenance.
};

} // namespace nesoi
