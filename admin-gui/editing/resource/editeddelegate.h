// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/shortening.h"

class QAbstractItemView;

namespace nesoi
{

class Drafts;

/// Marks resources with unsaved changes in a list: with a dot and italics in the first column, and with a word for
/// screen readers.
class EditedDelegate : public ShorteningDelegate
{
    Q_OBJECT

public:
    /// drafts: must outlive this object. The mark for screen readers requires that the view has a FilterModel.
    EditedDelegate(const Drafts &drafts, QAbstractItemView &view);

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    [[nodiscard]] bool isEdited(const QModelIndex &index) const; ///< Always false for columns other than the first.

    const Drafts &m_drafts;
};

} // namespace nesoi
