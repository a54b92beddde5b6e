// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"
#include "editing/pagecontext.h"
#include "editing/resource/namefield.h"

#include <QList>
#include <QObject>

class QWidget;

namespace nesoi
{

class CreateDialog;

/// Creates, duplicates, renames and deletes the resources of a page. It asks the user for the details and shows the
/// result in a banner.
class ResourceOperations : public QObject
{
    Q_OBJECT

public:
    /// context: must outlive this object. taken: returns whether a resource exists. widget: parent of the dialogs.
    ResourceOperations(PageContext &context, NameField::Taken taken, QWidget &widget);

    /// Sets the form for new resources. Without it, the dialog shows only their JSON.
    void setForm(const ResourceForm::Maker &makeForm) { m_makeForm = makeForm; }

    /// Opens the dialog for a new resource. If collection is that of all services, the dialog also asks for the service
    /// of the new host. content: a JSON object with which the user begins; its `name` is ignored.
    /// Returns the dialog, so that the caller can add fields. It is deleted when it is closed.
    CreateDialog &create(const ResourcePath &collection, const QByteArray &content);
    /// content: the text in the editor, including unsaved changes.
    void duplicate(const ResourcePath &path, const QByteArray &content, const QByteArray &schema);
    void rename(const ResourcePath &path);
    void remove(const QList<ResourcePath> &paths); ///< paths: of the same kind.

Q_SIGNALS:
    void created(const nesoi::ResourcePath &path);
    void renamed(const nesoi::ResourcePath &from, const nesoi::ResourcePath &to);
    void deleting(const QList<nesoi::ResourcePath> &paths); ///< Emitted before the resources are deleted.
    void deleted(const QList<nesoi::ResourcePath> &paths);

private:
    CreateDialog &openCreateDialog(const ResourcePath &collection, bool isCopy, const QByteArray &content,
                                   const QString &name);
    [[nodiscard]] QString unusedName(const ResourcePath &path) const; ///< Returns a name for a copy.

    PageContext &m_context;
    const NameField::Taken m_taken;
    QWidget &m_widget;
    ResourceForm::Maker m_makeForm{};
};

} // namespace nesoi
