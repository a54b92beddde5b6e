// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/editeddelegate.h"

#include "editing/resource/drafts.h"
#include "models/filtermodel.h"

#include <QAbstractItemView>

namespace nesoi
{

EditedDelegate::EditedDelegate(const Drafts &drafts, QAbstractItemView &view)
    : ShorteningDelegate(&view)
    , m_drafts(drafts)
{
    connect(&drafts, &Drafts::changed, view.viewport(), qOverload<>(&QWidget::update));
    auto *rows = qobject_cast<FilterModel *>(view.model());
    if (!rows)
        return;
    rows->setAccessibleText([this](const QModelIndex &index) {
        //: Read out by screen readers for a resource with unsaved changes. %1: its name.
        return isEdited(index) ? QVariant(tr("%1, edited").arg(index.data().toString())) : QVariant();
    });
}

bool EditedDelegate::isEdited(const QModelIndex &index) const
{
    if (index.column() != 0 || m_drafts.isEmpty())
        return false;
    const auto path = ResourcePath::fromKnownRecordText(index.data(TableModel::PathRole).toByteArray());
    return path && m_drafts.contains(*path);
}

void EditedDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    ShorteningDelegate::initStyleOption(option, index);
    if (!isEdited(index))
        return;
    //: Entry in a list for a resource with unsaved changes. %1: its name.
    option->text = tr("%1 •").arg(option->text);
    option->font.setItalic(true);
}

} // namespace nesoi
