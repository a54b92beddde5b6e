// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/attentionreport.h"

#include <QListView>

namespace nesoi
{

class StatusListModel;

/// Lists the entries of the status, each with its start time and its next step. It asks for the height of all entries.
class StatusList : public QListView
{
    Q_OBJECT

public:
    explicit StatusList(QWidget *parent = nullptr);

    void setEntries(const QList<AttentionEntry> &entries); ///< Keeps the current entry and the scroll position.
    [[nodiscard]] const QList<AttentionEntry> &entries() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosen(const nesoi::AttentionEntry &entry); ///< Emitted after a click, Enter or Space.

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    StatusListModel *m_model;
};

} // namespace nesoi
