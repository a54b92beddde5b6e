// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterstatus.h"

#include <QFrame>

class QFormLayout;
class QLabel;

namespace nesoi
{

/// Shows all details of a member beside its island. Accepts neither mouse nor keyboard input.
class MemberCard : public QFrame
{
    Q_OBJECT

public:
    explicit MemberCard(QWidget *parent);

    void show(const MemberStatus &member, const ClusterStatus &cluster);
    /// Moves the card beside an island. It stays inside the parent and covers the other islands as little as possible.
    void moveBeside(const QRectF &island, const QList<QRectF> &others);

private:
    [[nodiscard]] Qt::Alignment leading() const;
    void addRow(const QString &label, const QString &value);

    QLabel *m_title;
    QLabel *m_words;
    QFormLayout *m_rows;
};

} // namespace nesoi
