// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/statuswatch.h"

#include <QListView>

namespace nesoi
{

class ClusterClient;
class StatusListModel;

/// Has one entry for each problem, with its start time and its next step. It asks for the height of all entries.
class StatusList : public QListView
{
    Q_OBJECT

public:
    explicit StatusList(const ClusterClient &client, QWidget *parent = nullptr); ///< client: must outlive the list.

    void setEntries(const QList<AttentionProblem> &entries); ///< Keeps the current entry and the scroll position.
    [[nodiscard]] const QList<AttentionProblem> &entries() const;
    /// Returns the area of an entry's button "Acknowledge". It is empty unless the user may acknowledge the entry.
    [[nodiscard]] QRect buttonRect(const QModelIndex &index) const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosen(const nesoi::AttentionEntry &entry); ///< Emitted with the cause after a click, Enter or Space.
    void acknowledged(const nesoi::AttentionEntry &entry); ///< Emitted after a click on its button, or Delete.

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent * /*event*/) override { } ///< Another entry may be there by now.

private:
    const ClusterClient &m_client;
    StatusListModel *m_model;
    QPoint m_pressedAt;
};

} // namespace nesoi
