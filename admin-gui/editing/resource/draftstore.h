// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/drafts.h"

#include <QDir>
#include <QLockFile>
#include <QObject>
#include <QTimer>

#include <map>
#include <optional>

namespace nesoi
{

using DraftsByPath = std::map<ResourcePath, Draft>;

/// Keeps the drafts of a window in a file, so that they survive the end of the program, also a crash.
///
/// Each window has a file of its own, which exists and is locked while there are drafts. A file without a lock was left
/// behind. The next window that connects to its cluster takes the drafts over.
class DraftStore : public QObject
{
    Q_OBJECT

public:
    DraftStore(Drafts &drafts, const QString &folder); ///< drafts: must outlive this object.
    ~DraftStore() override;

    /// Replaces the drafts by those that were left behind for this cluster. Those of the previous cluster stay in their
    /// file. Returns whether it found any. key: any text that stays the same for a cluster.
    /// carried: drafts that the user takes along. Older ones for the same resources stay in their files.
    bool setCluster(const QString &key, const DraftsByPath &carried = {});

Q_SIGNALS:
    void failed(const QString &reason); ///< Emitted once if the file cannot be written.

private:
    void takeOver(const QString &path);
    bool write();

    Drafts &m_drafts;
    QDir m_folder;
    QString m_prefix; ///< Of the names of this cluster's files.
    QString m_path; ///< Of the own file. Empty before setCluster().
    std::optional<QLockFile> m_lock;
    QTimer m_timer; ///< Runs while the file is out of date.
    bool m_hasFailed = false;
};

} // namespace nesoi
