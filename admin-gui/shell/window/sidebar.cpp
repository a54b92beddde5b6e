// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/window/sidebar.h"

#include "shell/connection/connectionchip.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QMenu>
#include <QPainter>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

Sidebar::Sidebar(const QList<QAction *> &tokenActions, QWidget *parent)
    : QWidget(parent)
    , m_find(named("find", new QPushButton(this)))
    , m_pages(boxColumn(2, {}))
    , m_chip(new ConnectionChip(this))
    , m_token(named("identity", new QPushButton(symbol(u"tokens"_s), {}, this)))
{
    setObjectName(u"sidebar"_s);
    setMinimumWidth(200);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_find->setIcon(symbol(u"search"_s));
    connect(m_find, &QPushButton::clicked, this, &Sidebar::findChosen);
    connect(m_chip, &ConnectionChip::clicked, this, &Sidebar::connectionChosen);

    m_token->setMenu(new QMenu(m_token));
    m_token->menu()->addActions(tokenActions);
    boxColumn(12, {m_find, m_pages, freeSpace, boxColumn(6, {m_chip, m_token})}, this)
        ->setContentsMargins(12, 12, 12, 12);
    keepTranslated(*this, [this] { retranslate(); });
}

void Sidebar::setCompact(bool isCompact)
{
    if (isCompact == m_isCompact)
        return;
    m_isCompact = isCompact;
    const int margin = isCompact ? 6 : 12;
    layout()->setContentsMargins(margin, margin, margin, margin);
    setMaximumWidth(isCompact ? fontMetrics().height() + 38 : QWIDGETSIZE_MAX);
    setMinimumWidth(isCompact ? maximumWidth() : 200);
    m_chip->setMaximumHeight(isCompact ? fontMetrics().height() + 14 : QWIDGETSIZE_MAX);
    setStyleSheet(isCompact ? u"QPushButton { padding: 6px 0; } QPushButton::menu-indicator { width: 0; }"_s
                            : QString());
    retranslate();
}

void Sidebar::addPage(const Page &page)
{
    auto *button = new SidebarButton(page.icon, this);
    button->setObjectName(page.id);
    connect(button, &SidebarButton::clicked, this, [this, id = page.id] { Q_EMIT pageChosen(id); });
    m_pages->addWidget(button);
    m_items << Item{page.id, page.title, button};
    setTabOrder(m_items.size() > 1 ? static_cast<QWidget *>(m_items[m_items.size() - 2].button) : m_find, button);
    setTabOrder(button, m_chip);
    setTabOrder(m_chip, m_token);
    retranslate();
}

void Sidebar::setCurrent(const QString &page)
{
    if (SidebarButton *current = findChild<SidebarButton *>(page))
        current->setChecked(true);
}

void Sidebar::setBadge(const QString &page, const Badge &badge)
{
    if (SidebarButton *shown = findChild<SidebarButton *>(page))
        shown->setBadge(badge);
}

void Sidebar::setConnectionState(const ShownConnection &state)
{
    m_chip->setState(state);
    m_state = state;
    showToken();
}

void Sidebar::showToken()
{
    //: %1 is the name of the token that the console uses.
    QString text = tr("Token: %1").arg(m_state.token);
    if (m_state.isOpen)
        //: The cluster needs no tokens.
        text = tr("No token needed");
    else if (m_state.token.isEmpty())
        text = m_state.isSignedIn && !m_state.needsToken ? tr("Token not checked") : tr("Not signed in");
    else if (!m_state.isSignedIn)
        //: The console uses no token.
        text = tr("Anonymous");
    m_token->setText(fontMetrics().elidedText(text, Qt::ElideMiddle, 22 * fontMetrics().averageCharWidth()));
    if (m_isCompact)
        m_token->setText({});
    m_token->setAccessibleName(text);
    if (!m_state.otherTokens.isEmpty())
        //: %1 is a list of names.
        text += u'\n' + tr("When you sign in, you can also choose: %1").arg(m_state.otherTokens.toHtmlEscaped());
    m_token->setToolTip(m_state.isOpen ? tr("Anyone who can reach a node can read and change everything.") : text);
}

void Sidebar::paintEvent(QPaintEvent * /*event*/)
{
    const Theme theme = Theme::current();
    QPainter painter(this);
    painter.fillRect(rect(), theme.sidebar);
}

void Sidebar::retranslate()
{
    setAccessibleName(tr("Pages"));
    showToken();
    const QString findKeys = QKeySequence(u"Ctrl+K"_s).toString(QKeySequence::NativeText);
    //: Button that opens the command palette; %1 is a shortcut such as Ctrl+K.
    m_find->setText(m_isCompact ? QString() : tr("Find…  %1").arg(findKeys));
    //: Tool tip of the button that opens the command palette.
    m_find->setToolTip(tr("Find anything by a few letters of its name"));
    m_find->setAccessibleName(tr("Find"));
    for (int i = 0; i < m_items.size(); ++i) {
        const QString title = m_items[i].title();
        const QString shortcut = QKeySequence(u"Ctrl+%1"_s.arg(i + 1)).toString(QKeySequence::NativeText);
        m_items[i].button->setName(title);
        //: Tool tip: %1 is a page's name, %2 a shortcut.
        m_items[i].button->setToolTip(tr("%1 (%2)").arg(title, shortcut));
    }
}

} // namespace nesoi
