// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourcelist.h"

namespace nesoi
{

class Drafts;
class HostModel;

/// Lists the hosts of one service, or the expired hosts of all services.
class HostList : public ResourceList
{
    Q_OBJECT

public:
    /// client, catalog and drafts must outlive this object. Hosts in drafts are marked as edited.
    HostList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent = nullptr);

    void setService(const QByteArray &service); ///< Shows the hosts of this service; empty: none.
    void showExpired(); ///< Shows the expired hosts of all services.

    [[nodiscard]] bool has(const ResourcePath &path) const override; ///< Finds the hosts of all services.

protected:
    [[nodiscard]] Texts texts() const override;
    [[nodiscard]] int sourceRowOf(const ResourcePath &path) const override;

private:
    void prepareColumns(bool showsServices);
    void showConfigurations(int first, int last);
    HostList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, HostModel *model, QWidget *parent);

    const Catalog &m_catalog;
    HostModel &m_model;
    bool m_hadHosts = false; ///< The service has had hosts since setService().
};

} // namespace nesoi
