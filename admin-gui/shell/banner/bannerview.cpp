// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/banner/bannerview.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QAccessible>
#include <QEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyle>
#include <QToolButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

struct BannerLook {
    QColor tint;
    QColor mark;
    QString icon;
    QString kind; ///< For screen readers.
};

BannerLook lookOf(Banner::Severity severity)
{
    const Theme theme = Theme::current();
    switch (severity) {
    case Banner::Severity::Info:
        //: Read out by screen readers before a message.
        return {theme.infoTint, theme.info, u"info"_s, BannerView::tr("Note")};
    case Banner::Severity::Good:
        //: Read out by screen readers before a message about a success.
        return {theme.goodTint, theme.good, u"good"_s, BannerView::tr("Done")};
    case Banner::Severity::Warning:
        //: Read out by screen readers before a message.
        return {theme.warningTint, theme.warning, u"warning"_s, BannerView::tr("Warning")};
    case Banner::Severity::Error:
        break;
    }
    //: Read out by screen readers before a message.
    return {theme.badTint, theme.bad, u"error"_s, BannerView::tr("Error")};
}

} // namespace

BannerView::BannerView(const Banner &banner, QWidget *parent)
    : QFrame(parent)
    , m_banner(banner)
    , m_icon(new QLabel(this))
    , m_text(named("text", new Label(Label::Rank::Body, this)))
    , m_reason(named("reason", new Label(Label::Rank::Body, this)))
    , m_texts(boxColumn(2, {m_text, m_reason}))
    , m_buttons(boxRow(12, {}))
    , m_others(named("otherBanners", new QToolButton(this)))
    , m_dismiss(named("dismiss", new QToolButton(this)))
{
    m_others->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_others->setFocusPolicy(Qt::StrongFocus);
    m_others->hide();
    connect(m_others, &QToolButton::clicked, this, &BannerView::nextRequested);
    m_dismiss->setIcon(symbol(u"close"_s));
    m_dismiss->setFocusPolicy(Qt::StrongFocus);
    connect(m_dismiss, &QToolButton::clicked, this, &BannerView::dismissed);
    m_lifetime.setSingleShot(true);
    connect(&m_lifetime, &QTimer::timeout, this, &BannerView::dismissed);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_reason->setTextInteractionFlags(Qt::TextSelectableByMouse);

    boxRow(12, {m_icon, {m_texts, 1}, m_buttons, m_others, m_dismiss}, this)->setContentsMargins(14, 6, 10, 6);
    onEvents(*this, {QEvent::PaletteChange}, [this] { showIcon(); });
    keepTranslated(*this, [this] { retranslate(); });
    setBanner(banner);
}

void BannerView::setBanner(const Banner &banner)
{
    const auto texts = [](const Banner &one) {
        QStringList list;
        for (const Banner::Action &action : one.actions)
            list << action.text;
        return list;
    };
    const bool sameButtons = m_buttons->count() > 0 && texts(banner) == texts(m_banner);
    m_banner = banner;
    if (!sameButtons)
        makeButtons();
    m_text->setText(banner.text);
    m_reason->setText(banner.reason);
    m_reason->setVisible(!banner.reason.isEmpty());
    m_dismiss->setVisible(banner.dismissible);
    retranslate();
    showIcon();
    m_lifetime.stop();
    if (banner.lifetime.count() > 0)
        m_lifetime.start(banner.lifetime);
}

void BannerView::setOthers(int count, Banner::Severity worst)
{
    m_otherCount = count;
    m_worstOther = worst;
    m_others->setVisible(count > 0);
    retranslate();
    showIcon();
}

void BannerView::focusOthers()
{
    m_others->setFocus();
}

void BannerView::makeButtons()
{
    while (QLayoutItem *item = m_buttons->takeAt(0)) {
        item->widget()->deleteLater();
        delete item;
    }
    // Beside the text, three buttons would leave it no room.
    const bool isBelow = m_banner.actions.size() > 2;
    static_cast<QLayout *>(m_buttons->parent())->removeItem(m_buttons);
    (isBelow ? m_texts : static_cast<QBoxLayout *>(layout()))->insertLayout(2, m_buttons);
    m_buttons->setContentsMargins(0, isBelow ? 6 : 0, 0, 0);
    m_buttons->setAlignment(Qt::AlignLeft);
    for (qsizetype i = 0; i < m_banner.actions.size(); ++i) {
        auto *button = new QPushButton(m_banner.actions[i].text, this);
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, [this, i] { run(i); });
        m_buttons->addWidget(button);
    }
}

void BannerView::run(qsizetype action)
{
    const Banner::Action chosen = m_banner.actions.value(action); // A copy, because the action may delete this widget.
    if (chosen.dismisses)
        Q_EMIT dismissed();
    if (chosen.run)
        chosen.run();
}

void BannerView::announce()
{
    QAccessibleEvent event(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
    Q_EMIT announced();
}

void BannerView::retranslate()
{
    //: Read out by screen readers. %1 is a word such as "Error", %2 the message.
    setAccessibleName(tr("%1: %2").arg(lookOf(m_banner.severity).kind, m_banner.text));
    setAccessibleDescription(m_banner.reason);
    //: Button in a message: shows the next of the hidden ones.
    m_others->setText(tr("%Ln more message(s)", nullptr, m_otherCount));
    //: Tool tip of the button that closes a message.
    m_dismiss->setToolTip(tr("Dismiss (Esc)"));
    m_dismiss->setAccessibleName(tr("Dismiss"));
}

void BannerView::showIcon()
{
    const BannerLook look = lookOf(m_banner.severity);
    const int size = style()->pixelMetric(QStyle::PM_SmallIconSize) + 4;
    m_icon->setPixmap(symbol(look.icon, look.mark).pixmap(QSize(size, size), devicePixelRatioF()));
    const BannerLook other = lookOf(m_worstOther);
    m_others->setIcon(symbol(other.icon, other.mark));
}

void BannerView::paintEvent(QPaintEvent * /*event*/)
{
    const BannerLook look = lookOf(m_banner.severity);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QColor line = look.mark;
    line.setAlphaF(0.45F);
    painter.setPen(line);
    painter.setBrush(look.tint);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
}

} // namespace nesoi
