// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/patchedit.h"
#include "editing/resource/snapshot.h"

#include <QMap>
#include <QObject>
#include <QStringList>

#include <optional>

namespace nesoi
{

/// An edited text that has not been saved yet.
struct Draft {
    ResourceSnapshot base; ///< The version that was edited.
    QByteArray text; ///< Can be anything, even invalid JSON.
    QString reason{}; ///< What the user has typed in its review.
    QStringList leftOut{}; ///< ChangeSet::leftOut() of its last review.
    HeldText held{}; ///< What the user has typed beyond `text`.
    QByteArray savedEtag{}; ///< Of an unconfirmed save: the version, rollout or proposal that it has created.

    bool operator==(const Draft &) const = default;
};

/// The unsaved texts of all resources. So a text is not lost while the user looks at another resource.
///
/// It also keeps the *unconfirmed* saves: a node has stored them, but that node may be cut off. See SaveWatch.
class Drafts : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    void put(const ResourcePath &path, const Draft &draft);
    void setReason(const ResourcePath &path, const QString &reason); ///< Does nothing if there is no draft.
    void remove(const ResourcePath &path);
    void clear();
    /// Returns null if the resource has no draft. The pointer is valid until the next change.
    [[nodiscard]] const Draft *find(const ResourcePath &path) const;
    [[nodiscard]] bool contains(const ResourcePath &path) const { return find(path) != nullptr; }
    [[nodiscard]] QList<ResourcePath> paths() const { return m_drafts.keys(); } ///< In ascending order.
    [[nodiscard]] bool isEmpty() const { return m_drafts.isEmpty(); }

    /// An earlier unconfirmed save of the resource becomes a part of this one.
    void addUnconfirmed(const ResourcePath &path, Draft save);
    void removeUnconfirmed(const ResourcePath &path);
    [[nodiscard]] const QMap<ResourcePath, Draft> &unconfirmed() const { return m_unconfirmed; }

    /// Asks the editor to open the review of this draft as soon as it has read the resource.
    void requestReview(const ResourcePath &path);
    [[nodiscard]] bool takeReviewRequest(const ResourcePath &path);

Q_SIGNALS:
    void changed(const nesoi::ResourcePath &path); ///< Emitted when a resource gets or loses its draft.
    void contentChanged(); ///< Emitted for each change of any draft.
    void unconfirmedAdded(const nesoi::ResourcePath &path);
    /// Emitted by SaveWatch before and after it changes the draft that an editor may be showing.
    void aboutToReplace(const nesoi::ResourcePath &path);
    void replaced(const nesoi::ResourcePath &path);
    void reviewRequested(const nesoi::ResourcePath &path);

private:
    QMap<ResourcePath, Draft> m_drafts;
    QMap<ResourcePath, Draft> m_unconfirmed;
    std::optional<ResourcePath> m_pathToReview;
};

} // namespace nesoi
