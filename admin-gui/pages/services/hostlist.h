// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourcelist.h"
#include "models/hostmodel.h"

namespace nesoi
{

class Drafts;

/// Lists the hosts of one service, or the expired hosts of all services.
class HostList : public ResourceList
{
    Q_OBJECT

public:
    /// client, catalog and drafts must outlive this object. Hosts in drafts are marked as edited.
    HostList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent = nullptr);

    void setScope(const HostModel::Scope &scope);

    [[nodiscard]] bool has(const ResourcePath &path) const override; ///< Finds the hosts of all services.

protected:
    [[nodiscard]] Texts texts() const override;
    [[nodiscard]] int sourceRowOf(const ResourcePath &path) const override;

private:
    void showUsedColumns(int first, int last);

    const Catalog &m_catalog;
    HostModel &m_model;
    bool m_hadHosts = false; ///< The service has had hosts since setScope().
};

} // namespace nesoi
