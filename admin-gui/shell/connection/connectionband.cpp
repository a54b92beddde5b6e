// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/connection/connectionband.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/theme.h"

#include <QDialog>
#include <QLayout>
#include <QPainter>
#include <QStyle>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int bandPadding = 16;

} // namespace

QColor backgroundOf(Connection::Colour colour)
{
    switch (colour) {
    case Connection::Colour::None:
        break;
    case Connection::Colour::Red:
        return QColor(0xb3261e);
    case Connection::Colour::Orange:
        return QColor(0xb04a00);
    case Connection::Colour::Green:
        return QColor(0x14713f);
    case Connection::Colour::Blue:
        return QColor(0x1f5fa8);
    }
    return {};
}

ConnectionBand::ConnectionBand(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(u"connectionBand"_s);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    keepTranslated(*this, [this] { refresh(); });
}

bool ConnectionBand::isNeeded(const ShownConnection &state)
{
    return state.colour != Connection::Colour::None || state.isReadOnly;
}

void ConnectionBand::addTo(QDialog &dialog, const ShownConnection &state)
{
    if (!isNeeded(state) || dialog.layout() == nullptr || dialog.layout()->menuBar() != nullptr)
        return;
    auto *band = new ConnectionBand(&dialog);
    band->setState(state);
    dialog.layout()->setMenuBar(band); // This is the place above the margins of any layout.
    band->show();
    dialog.resize(dialog.width(), dialog.height() + band->sizeHint().height());
}

void ConnectionBand::setState(const ShownConnection &state)
{
    m_state = state;
    refresh();
}

QString ConnectionBand::hint() const
{
    return m_state.isReadOnly ? tr("Read-only: the console changes nothing here") : QString();
}

void ConnectionBand::refresh()
{
    const QString text = m_state.isReadOnly ? m_state.title + u" – "_s + hint() : m_state.title;
    setAccessibleName(text);
    setToolTip(text);
    update();
}

QSize ConnectionBand::sizeHint() const
{
    return {200, fontMetrics().height() + 12};
}

void ConnectionBand::paintEvent(QPaintEvent * /*event*/)
{
    const Theme theme = Theme::current();
    const QColor background = backgroundOf(m_state.colour);
    QPainter painter(this);
    painter.fillRect(rect(), background.isValid() ? background : theme.hover);
    painter.setPen(background.isValid() ? QColor(Qt::white) : theme.text);

    QRect rest = rect().adjusted(bandPadding, 0, -bandPadding, 0);
    const auto draw = [&](const QString &text, QFont::Weight weight) {
        QFont face = font();
        face.setWeight(weight);
        painter.setFont(face);
        const QString shown = painter.fontMetrics().elidedText(text, Qt::ElideRight, rest.width());
        painter.drawText(QStyle::visualRect(layoutDirection(), rect(), rest),
                         static_cast<int>(Qt::AlignVCenter | QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft)),
                         shown);
        rest.setLeft(rest.left() + painter.fontMetrics().horizontalAdvance(shown) + bandPadding);
    };
    draw(m_state.title, QFont::Bold);
    if (rest.width() > 0)
        draw(hint(), QFont::Normal);
}

} // namespace nesoi
