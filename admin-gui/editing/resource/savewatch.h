// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/plan/plan.h"
#include "editing/resource/drafts.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <map>

namespace nesoi
{

/// Finds out whether the unconfirmed saves of Drafts have reached the cluster. One that has not becomes a draft again,
/// with a warning.
///
/// A node needs some seconds to notice that it is cut off. So a save is confirmed only when its node has heard from all
/// live members since then. If the node turns out to be cut off, or the console leaves it, the watch looks for the
/// saved version on the next node, or after the partition.
class SaveWatch : public QObject
{
    Q_OBJECT

public:
    /// target: needs drafts. open: shows a place in the window.
    SaveWatch(const PlanTarget &target, std::function<void(const Place &)> open);

private:
    enum class Fate : quint8 { Arrived, Missing, Overwritten };

    /// A save that the cluster may lack.
    struct Doubt {
        Draft save;
        bool isRestored = false; ///< It is a draft again, and no longer among the unconfirmed saves.
        Fate reported = Fate::Arrived; ///< What the warning says, if there is one.
        RequestHandle request{};
    };

    void added(const ResourcePath &path);
    void statusRead(const ClusterStatus &status);
    void doubtAll();
    [[nodiscard]] bool hasHeardFromAll(const ClusterStatus &status) const;
    void lookFor(const ResourcePath &path, bool mayConfirm);
    void lookInHistory(const ResourcePath &path, const ResourcePath &record, const std::function<void(Fate)> &decide);
    void confirm(const ResourcePath &path);
    void restore(const ResourcePath &path, Fate fate);
    void forget(const ResourcePath &path);

    PlanTarget m_target;
    Drafts &m_drafts;
    std::function<void(const Place &)> m_open;
    QByteArray m_node; ///< Id of the node that the console uses.
    QHash<QByteArray, qint64>
        m_heartbeats; ///< Of the members, since the last save or confirmation. Empty: not read yet.
    std::map<ResourcePath, Doubt> m_doubts;
};

} // namespace nesoi
