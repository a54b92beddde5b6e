// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/editeddelegate.h"

#include "editing/resource/drafts.h"
#include "models/filtermodel.h"

#include <QAbstractItemView>

#include <algorithm>

namespace nesoi
{

EditedDelegate::EditedDelegate(const Drafts &drafts, QAbstractItemView &view)
    : QStyledItemDelegate(&view)
    , m_drafts(drafts)
    , m_rows(qobject_cast<FilterModel *>(view.model()))
{
    connect(&drafts, &Drafts::changed, view.viewport(), qOverload<>(&QWidget::update));
    if (!m_rows)
        return;
    m_rows->setAccessibleText([this](const QModelIndex &index) {
        //: Read out by screen readers for a resource with unsaved changes. %1: its name.
        return isEdited(index) ? QVariant(tr("%1, edited").arg(index.data().toString())) : QVariant();
    });
}

bool EditedDelegate::isEdited(const QModelIndex &index) const
{
    if (index.column() != 0 || m_drafts.isEmpty())
        return false;
    const QByteArray text = index.data(TableModel::PathRole).toByteArray();
    if (m_rows && m_rows->isGroup(index)) {
        return std::ranges::any_of(m_drafts.paths(), [&text](const ResourcePath &path) {
            return path.text().startsWith(text) && path.text().indexOf('/', text.size()) < 0;
        });
    }
    const auto path = ResourcePath::fromKnownRecordText(text);
    return path && m_drafts.contains(*path);
}

/// Returns the text before the name of a group or of a row in a group.
QString EditedDelegate::groupMark(const QModelIndex &index, Qt::LayoutDirection direction) const
{
    if (!m_rows || index.column() != 0)
        return {};
    QString indent(2 * m_rows->groupsOf(index).size(), u'\u2002');
    if (!m_rows->isGroup(index))
        return indent;
    const QChar closed = direction == Qt::RightToLeft ? u'◂' : u'▸';
    return indent + (m_rows->isOpen(index) ? u'▾' : closed) + u'\u2002';
}

void EditedDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    option->text.prepend(groupMark(index, option->direction));
    if (!isEdited(index))
        return;
    //: Entry in a list for a resource with unsaved changes. %1: its name.
    option->text = tr("%1 •").arg(option->text);
    option->font.setItalic(true);
}

} // namespace nesoi
