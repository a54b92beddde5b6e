// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"

#include <QWidget>

namespace nesoi
{

class InstanceModel;
class Label;
struct PageContext;
class ResourceEditor;

/// Says how many instances use the current version of the open application, and how many have a problem.
class InstancesLine : public QWidget
{
    Q_OBJECT

public:
    /// instances must outlive this widget. It adds itself to the header of the editor.
    InstancesLine(const PageContext &context, ResourceEditor &editor, const InstanceModel &instances);

private:
    void refresh();
    [[nodiscard]] QString countsText(const AttentionReport::Instances &instances) const;

    const InstanceModel &m_instances;
    Label *m_plain;
    Label *m_warning; ///< Replaces m_plain if an instance is unhealthy or has refused the version.
};

} // namespace nesoi
