// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/snapshot.h"

#include <QMap>
#include <QObject>
#include <QStringList>

namespace nesoi
{

/// An edited text that has not been saved yet.
struct Draft {
    ResourceSnapshot base; ///< The version that was edited.
    QByteArray text; ///< Can be anything, even invalid JSON.
    QString reason{}; ///< What the user has typed in its review.
    QStringList leftOut{}; ///< ChangeSet::leftOut() of its last review.

    bool operator==(const Draft &) const = default;
};

/// The unsaved texts of all resources. So a text is not lost while the user looks at another resource.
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

Q_SIGNALS:
    void changed(const nesoi::ResourcePath &path); ///< Emitted when a resource gets or loses its draft.
    void contentChanged(); ///< Emitted for each change of any draft.

private:
    QMap<ResourcePath, Draft> m_drafts;
};

} // namespace nesoi
