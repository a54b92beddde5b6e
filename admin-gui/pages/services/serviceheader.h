// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourceheader.h"
#include "models/hostmodel.h"

namespace nesoi
{

class Catalog;

/// Shows the name and path of a service, how many of its hosts are alive, and which one is the master. Or it says that
/// the page shows the expired hosts of all services.
class ServiceHeader : public ResourceHeader
{
    Q_OBJECT

public:
    /// catalog: must outlive this object.
    explicit ServiceHeader(const Catalog &catalog, QWidget *parent = nullptr);

    void setScope(const HostModel::Scope &scope);

private:
    void showService();

    const Catalog &m_catalog;
    HostModel::Scope m_scope;
};

} // namespace nesoi
