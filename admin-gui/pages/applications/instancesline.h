// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QWidget>

namespace nesoi
{

class InstanceModel;
class Label;
class ResourceEditor;

/// Says whether the instances of the open application are healthy, and whether they run its stored version.
class InstancesLine : public QWidget
{
    Q_OBJECT

public:
    /// instances must outlive this widget. It adds itself to the header of the editor.
    InstancesLine(ResourceEditor &editor, const InstanceModel &instances);

private:
    void refresh();
    void showHealth();
    void showVersions();

    const InstanceModel &m_instances;
    Label *m_health;
    Label *m_versions;
};

} // namespace nesoi
