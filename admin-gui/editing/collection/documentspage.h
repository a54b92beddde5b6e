// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/collection/listpage.h"
#include "editing/form/resourceform.h"

namespace nesoi
{

class ResourceEditor;
class ResourceOperations;

/// A ListPage whose members are documents. The user edits them in a form, and can delete them.
class DocumentsPage : public ListPage
{
    Q_OBJECT

public:
    [[nodiscard]] QAction *deleteAction() const { return m_delete; }
    [[nodiscard]] ResourceEditor &editor() const { return *m_editor; }

protected:
    DocumentsPage(const PageContext &context, const ResourcePath &collection, const QString &prefix,
                  const ResourceForm::Maker &makeForm);

    [[nodiscard]] ResourceOperations &operations() const { return *m_operations; }
    virtual void addRow(QTreeWidget &list, const QByteArray &document) const = 0;
    bool addRows(QTreeWidget &list, const QByteArray &collection) override;
    std::optional<ResourcePath> showCurrent() override;

private:
    QAction *m_delete;
    ResourceEditor *m_editor;
    ResourceOperations *m_operations;
};

} // namespace nesoi
