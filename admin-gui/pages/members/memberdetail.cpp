// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/members/memberdetail.h"

#include "models/membertexts.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QAction>
#include <QLocale>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

MemberDetail::MemberDetail(QAction &connectHere, QAction &compare, QAction &copyAddress, QAction &remove,
                           QAction &handOver, QWidget *parent)
    : QFrame(parent)
    , m_address(named("address", new Label(Label::Rank::Heading, this)))
    , m_state(new Label(Label::Rank::Body, this))
    , m_more(new Label(Label::Rank::Hint, this))
    , m_hints(named("hints", new Label(Label::Rank::Warning, this)))
    , m_connect(buttonFor(connectHere))
    , m_compare(buttonFor(compare))
    , m_copy(buttonFor(copyAddress))
{
    setObjectName(u"memberDetail"_s);
    setStyleSheet(
        u"#memberDetail { background: palette(base); border: 1px solid palette(mid); border-radius: 6px; }"_s);
    m_address->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_more->setTextInteractionFlags(Qt::TextSelectableByMouse);

    boxColumn(11,
              {boxColumn(3,
                         {boxRow(8, {{boxColumn(3, {m_address, m_state}), 1}, buttonFor(remove), buttonFor(handOver)}),
                          m_more, m_hints}),
               boxRow(8, {m_connect, m_compare, m_copy, freeSpace})},
              this)
        ->setContentsMargins(10, 12, 10, 14);
    showNone();
    setHints({});
}

QPushButton *MemberDetail::buttonFor(QAction &action)
{
    auto *button = new QPushButton(this);
    button->setObjectName(action.objectName());
    button->setAutoDefault(false);
    const auto follow = [button, &action] {
        button->setText(action.text());
        button->setIcon(action.icon());
        button->setToolTip(action.toolTip());
        button->setEnabled(action.isEnabled());
        button->setVisible(action.isVisible());
    };
    connect(&action, &QAction::changed, button, follow);
    connect(button, &QPushButton::clicked, &action, &QAction::trigger);
    follow();
    return button;
}

void MemberDetail::showMember(const MemberStatus &member, const ClusterStatus &cluster)
{
    const QLocale locale;
    m_address->setText(MemberTexts::isolated(member.address));
    QStringList words = QStringList{MemberTexts::state(member.state)} + MemberTexts::roles(member, cluster);
    if (const QString freshness = MemberTexts::freshness(member, cluster.comparisonOf(member), locale);
        !freshness.isEmpty())
        words << freshness;
    m_state->setText(words.join(u" · "_s));

    QStringList more;
    //: Software version of a cluster member.
    more << tr("Release %1").arg(member.version);
    //: Priority of a cluster member in the election of the leader. %1 is a number.
    more << tr("priority %1").arg(locale.toString(member.priority));
    //: How often a cluster member has been started.
    more << tr("started %n time(s)", nullptr, static_cast<int>(member.generation));
    //: Id of a cluster member. %1 is 16 hexadecimal digits.
    more << tr("id %1").arg(MemberTexts::isolated(QString::fromLatin1(member.id)));
    m_more->setText(more.join(u" · "_s));
    m_more->show();
}

void MemberDetail::showNone()
{
    //: Shown instead of the description of a cluster member.
    m_address->setText(tr("No node selected"));
    m_state->setText(tr("Choose one on the map or in the table."));
    m_more->hide();
}

void MemberDetail::setHints(const QStringList &hints)
{
    m_hints->showText(hints.join(u'\n'));
}

void MemberDetail::focusFirst()
{
    (m_connect->isEnabled() ? m_connect : m_copy)->setFocus(Qt::OtherFocusReason);
}

} // namespace nesoi
