// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/editeddelegate.h"

namespace nesoi
{

/// Shows an icon for the state of each web-hook and highlights those that fail.
class HookDelegate : public EditedDelegate
{
    Q_OBJECT

public:
    using EditedDelegate::EditedDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;
};

} // namespace nesoi
