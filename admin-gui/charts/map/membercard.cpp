// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "membercard.h"

#include "charts/charttheme.h"
#include "models/membertexts.h"
#include "shell/look/boxes.h"

#include <QFormLayout>
#include <QGraphicsDropShadowEffect>
#include <QLabel>
#include <QLocale>

#include <algorithm>
#include <limits>

namespace nesoi
{

using namespace Qt::StringLiterals;

MemberCard::MemberCard(QWidget *parent)
    : QFrame(parent)
    , m_title(new QLabel(this))
    , m_words(new QLabel(this))
    , m_rows(new QFormLayout)
{
    hide();
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setObjectName(u"memberCard"_s);
    m_title->setFont(nameFont(font()));
    m_title->setTextFormat(Qt::PlainText);
    m_words->setTextFormat(Qt::PlainText);
    m_rows->setHorizontalSpacing(16);
    m_rows->setVerticalSpacing(4);
    m_rows->setLabelAlignment(Qt::AlignLeading);

    boxColumn(10, {boxColumn(2, {m_title, m_words}), m_rows}, this)->setContentsMargins(14, 12, 14, 12);
    auto *shadow = new QGraphicsDropShadowEffect(this);
    shadow->setBlurRadius(18);
    shadow->setOffset(0, 3);
    shadow->setColor(QColor(0, 0, 0, 70));
    setGraphicsEffect(shadow);
}

void MemberCard::show(const MemberStatus &member, const ClusterStatus &cluster)
{
    const ChartTheme theme = ChartTheme::of(palette());
    setStyleSheet(u"#memberCard { background: %1; border: 1px solid %2; border-radius: 8px; }"_s.arg(
        theme.panel.name(), theme.border.name()));

    const QLocale locale;
    m_title->setAlignment(leading());
    m_words->setAlignment(leading());
    m_title->setText(MemberTexts::isolated(member.address));
    m_words->setText(
        (QStringList{MemberTexts::state(member.state)} + MemberTexts::roles(member, cluster)).join(u" · "_s));
    QPalette muted = palette();
    muted.setColor(QPalette::WindowText, theme.mutedText);
    m_words->setPalette(muted);

    while (m_rows->rowCount() > 0) {
        const QFormLayout::TakeRowResult gone = m_rows->takeRow(0);
        for (QLayoutItem *item : {gone.labelItem, gone.fieldItem}) {
            // Deletes the widgets later, because QApplication::setStyleSheet() may still be using them.
            item->widget()->hide();
            item->widget()->deleteLater();
            delete item;
        }
    }
    //: Of a member: 16 hexadecimal digits
    addRow(tr("Id"), MemberTexts::isolated(QString::fromLatin1(member.id)));
    //: Of a member: how likely it is that it has failed
    addRow(tr("Suspicion"), MemberTexts::phi(member.phi, locale));
    if (cluster.comparisonOf(member) != Comparison::NotNeeded)
        //: Of a member: how long ago it compared its data with another member's
        addRow(tr("Compared"), MemberTexts::comparedAgo(member.comparedAgoS, locale));
    addRow(tr("Clock offset"), MemberTexts::clockOffset(member.clockOffsetMs, locale));
    //: Of a member: number of its starts
    addRow(tr("Generation"), locale.toString(member.generation));
    addRow(tr("Gossip heartbeat"), locale.toString(member.heartbeat));
    //: Of a member: used for the election of a leader
    addRow(tr("Priority"), locale.toString(member.priority));
    addRow(tr("Release"), member.version);
    adjustSize();
    QFrame::show();
    raise();
}

/// Returns the alignment for values. By default, QLabel follows the direction of the text: numbers would be on the left
/// even in languages that are written from right to left.
Qt::Alignment MemberCard::leading() const
{
    const Qt::Alignment side = layoutDirection() == Qt::RightToLeft ? Qt::AlignRight : Qt::AlignLeft;
    return side | Qt::AlignAbsolute | Qt::AlignVCenter;
}

void MemberCard::addRow(const QString &label, const QString &value)
{
    auto *shown = new QLabel(value, this);
    shown->setTextFormat(Qt::PlainText);
    shown->setAlignment(leading());
    auto *name = new QLabel(label, this);
    name->setTextFormat(Qt::PlainText);
    name->setPalette(m_words->palette());
    m_rows->addRow(name, shown);
}

void MemberCard::moveBeside(const QRectF &island, const QList<QRectF> &others)
{
    constexpr double gap = 12;
    constexpr double edge = 4;
    const QRectF room = QRectF(parentWidget()->rect()).adjusted(edge, edge, -edge, -edge);
    const double right = island.right() + gap;
    const double left = island.left() - gap - width();
    const auto [first, second] = layoutDirection() == Qt::RightToLeft ? std::pair(left, right) : std::pair(right, left);
    const double high = height();
    const double heights[] = {island.center().y() - high / 2, island.top(), island.bottom() - high};

    QPointF best(first, heights[0]);
    double minHidden = std::numeric_limits<double>::max();
    for (const double x : {first, second}) {
        for (const double y : heights) {
            const QRectF card(x, std::clamp(y, edge, std::max(edge, room.bottom() - high)), width(), high);
            // The worst case is a card that is partly outside the map.
            double hidden = room.contains(card) ? 0 : 1e9;
            for (const QRectF &other : others) {
                const QRectF both = card & other;
                hidden += both.width() * both.height();
            }
            if (hidden >= minHidden)
                continue;
            minHidden = hidden;
            best = card.topLeft();
        }
    }
    best.setX(std::clamp(best.x(), edge, std::max(edge, room.right() - width())));
    move(best.toPoint());
}

} // namespace nesoi
