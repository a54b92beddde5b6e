// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterstatus.h"

#include <QFrame>

class QAction;
class QPushButton;

namespace nesoi
{

class Label;

/// Describes one member and offers actions for it.
class MemberDetail : public QFrame
{
    Q_OBJECT

public:
    /// The buttons trigger these actions and show their texts. After a change of the language, the caller must call
    /// showMember() again.
    MemberDetail(QAction &connectHere, QAction &compare, QAction &copyAddress, QAction &remove, QAction &handOver,
                 QWidget *parent = nullptr);

    void showMember(const MemberStatus &member, const ClusterStatus &cluster);
    void showNone();
    void setHints(const QStringList &hints); ///< What is unusual about the member: sentences.
    void focusFirst(); ///< Moves the focus to the first enabled button.

private:
    [[nodiscard]] QPushButton *buttonFor(QAction &action);

    Label *m_address;
    Label *m_state;
    Label *m_more;
    Label *m_hints;
    QPushButton *m_connect;
    QPushButton *m_compare;
    QPushButton *m_copy;
};

} // namespace nesoi
