// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/searchjob.h"
#include "editing/pagecontext.h"
#include "editing/plan/bulkchange.h"

#include <QObject>

class QWidget;

namespace nesoi
{

/// Changes many resources for a page. The user reviews all differences before anything is sent. Afterwards, a banner
/// offers to undo everything.
class BulkOperations : public QObject
{
    Q_OBJECT

public:
    /// context: must outlive this object. widget: parent of the dialogs.
    BulkOperations(PageContext &context, QWidget &widget);

    /// Replaces the text of a search. The names of resources stay as they are.
    void replace(const QList<ResourcePath> &paths, const TextQuery &query, const QString &replacement);
    /// Brings back what was there before these changes. Resources that have been changed since stay as they are.
    void undo(const QList<UndoableChange> &changes);

Q_SIGNALS:
    void changed(); ///< Emitted when the user has changed resources.

private:
    void review(BulkChange *change);

    PageContext &m_context;
    QWidget &m_widget;
};

} // namespace nesoi
