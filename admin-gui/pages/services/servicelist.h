// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourcelist.h"

namespace nesoi
{

class Drafts;
class ServiceModel;

/// Lists all services with their states.
class ServiceList : public ResourceList
{
    Q_OBJECT

public:
    /// client, catalog and drafts must outlive this object. Services in drafts are marked as edited.
    ServiceList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent = nullptr);

protected:
    [[nodiscard]] Texts texts() const override;
    [[nodiscard]] int sourceRowOf(const ResourcePath &path) const override;

private:
    ServiceModel &m_model;
};

} // namespace nesoi
