// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/versiondiff.h"

#include <QByteArrayList>

namespace nesoi
{

class InstanceModel;
class ResourceEditor;
class RolloutView;

/// Shows what a rollout or a proposal changes, or how the stored version of the application in an editor differs from
/// the one that instances run.
class RunningDiff : public VersionDiff
{
    Q_OBJECT

public:
    /// client, editor, instances and rollout must outlive this object.
    RunningDiff(ClusterClient &client, const ResourceEditor &editor, const InstanceModel &instances,
                const RolloutView &rollout, QWidget *parent);

    [[nodiscard]] bool exists() const; ///< Returns whether there is anything to show.
    void refresh();

private:
    /// Returns the time of an earlier version that works or still runs. Returns 0 while a change runs or waits.
    [[nodiscard]] qint64 earlierVersion() const;
    void showRollout();
    void showEarlier(qint64 version);

    ClusterClient &m_client;
    const ResourceEditor &m_editor;
    const InstanceModel &m_instances;
    const RolloutView &m_rollout;
    QByteArrayList m_shown; ///< Identifies the difference. Showing it again would lose the user's place.
    RequestHandle m_request;
};

} // namespace nesoi
