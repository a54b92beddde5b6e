// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/resourcelist.h"

namespace nesoi
{

class ApplicationModel;
class Drafts;

/// The list of all applications.
class ApplicationList : public ResourceList
{
    Q_OBJECT

public:
    /// client, catalog and drafts must outlive this object. Applications in drafts are marked as edited.
    ApplicationList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent = nullptr);

protected:
    [[nodiscard]] Texts texts() const override;
    [[nodiscard]] int sourceRowOf(const ResourcePath &path) const override;

private:
    ApplicationModel &m_model;
};

} // namespace nesoi
