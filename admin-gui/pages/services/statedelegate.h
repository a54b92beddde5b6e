// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/editeddelegate.h"
#include "shell/look/theme.h"

#include <functional>

namespace nesoi
{

/// Also shows the state of each row (TableModel::StateRole): with an icon in one column, and with muted text if the row
/// is no longer in use. Icons differ in shape, not only in colour.
class StateDelegate : public EditedDelegate
{
    Q_OBJECT

public:
    struct Look {
        QString mark{}; ///< Name of the icon; empty: none.
        QColor Theme::*colour = &Theme::text; ///< Colour of the icon.
        int column = 0; ///< The column that shows the icon.
        bool isFaint = false;
    };
    using LookOf = std::function<Look(int state)>;

    /// drafts: must outlive this object.
    StateDelegate(const Drafts &drafts, QAbstractItemView &view, LookOf lookOf);

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    const LookOf m_lookOf;
};

} // namespace nesoi
