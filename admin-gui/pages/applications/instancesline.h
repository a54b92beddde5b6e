// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/statuswatch.h"

#include <QWidget>

namespace nesoi
{

class Catalog;
class Label;
struct PageContext;
class ResourceEditor;

/// Says how many instances use the current version of the open application, and how many have refused it.
class InstancesLine : public QWidget
{
    Q_OBJECT

public:
    /// The objects that context refers to must outlive this widget. It adds itself to the header of the editor.
    InstancesLine(const PageContext &context, ResourceEditor &editor);

private:
    void refresh();
    [[nodiscard]] QString countsText(const AttentionReport::Instances &instances) const;

    const Catalog &m_catalog;
    const ResourceEditor &m_editor;
    StatusWatch m_watch;
    Label *m_plain;
    Label *m_warning; ///< Replaces m_plain if an instance has refused the version.
};

} // namespace nesoi
