// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/resource/editeddelegate.h"

#include <QColor>
#include <QIcon>

namespace nesoi
{

struct AttentionEntry;
class StatusWatch;

/// How an entry of the status is drawn. The icons differ in shape, not only in colour.
struct StatusLook {
    QIcon icon;
    QColor colour;
    QColor tint; ///< A background for text.

    [[nodiscard]] static StatusLook of(const AttentionEntry &entry);
};

/// Also shows the state of each application or service beside its name: with an icon, and with as many labels as
/// fit.
class StatusDelegate : public EditedDelegate
{
public:
    /// drafts and status must outlive this object.
    StatusDelegate(const Drafts &drafts, const StatusWatch &status, QAbstractItemView &view);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    [[nodiscard]] const AttentionEntry *entryAt(const QModelIndex &index) const;

    const StatusWatch &m_status;
};

} // namespace nesoi
