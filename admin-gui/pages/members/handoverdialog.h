// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/collection/requestdialog.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QSet>

class QComboBox;

namespace nesoi
{

struct ClusterStatus;
struct MemberStatus;

/// Hands the vote of a node over to another one, like `nesoi voters set` without `--force`.
class HandOverDialog : public RequestDialog
{
    Q_OBJECT

public:
    HandOverDialog(const PageContext &context, const MemberStatus &voter, QWidget *parent);

private:
    void begin();
    void confirmVoters(const ClusterStatus &status);
    void stop(const QString &problem);

    PageContext m_context;
    QByteArray m_voter;
    QComboBox *m_successor;
    QDeadlineTimer m_patience; ///< Limits the wait for gossip heartbeats.
    QHash<QByteArray, QSet<qint64>> m_heartbeats; ///< Those that each node has sent since the click.
    QMetaObject::Connection m_confirming;
};

} // namespace nesoi
