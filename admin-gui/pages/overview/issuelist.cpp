// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/issuelist.h"

#include "pages/overview/issuebutton.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QIcon>
#include <QVBoxLayout>

namespace nesoi
{

using namespace Qt::StringLiterals;

IssueList::IssueList(QWidget &page)
    : QWidget(&page)
    , m_page(page)
    , m_column(new QVBoxLayout(this))
    , m_noIssues(new QWidget(this))
    , m_icon(new QLabel(this))
    , m_noIssuesText(new Label(Label::Rank::Body, this))
{
    m_noIssuesText->setObjectName(u"noIssues"_s);
    auto *row = new QHBoxLayout(m_noIssues);
    row->setContentsMargins(0, 6, 0, 6);
    row->setSpacing(10);
    row->addWidget(m_icon);
    row->addWidget(m_noIssuesText, 1);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(6);
    m_column->addWidget(m_noIssues);
    showIcon();
    onEvents(*this, {QEvent::PaletteChange}, [this] { showIcon(); });
    keepTranslated(*this, [this] { m_noIssuesText->setText(HealthSummary::noIssuesText()); });
}

void IssueList::setEntries(const QList<HealthIssue> &entries)
{
    while (m_buttons.size() > entries.size()) {
        IssueButton *gone = m_buttons.takeLast();
        gone->hide();
        gone->deleteLater(); // Not deleted at once, because its click may have caused this call.
    }
    while (m_buttons.size() < entries.size()) {
        auto *button = new IssueButton(this);
        connect(button, &QAbstractButton::clicked, this, [this, button] { Q_EMIT chosen(button->issue()); });
        m_column->addWidget(button);
        setTabOrder(m_buttons.isEmpty() ? &m_page : m_buttons.last(), button);
        m_buttons << button;
    }
    for (qsizetype i = 0; i < entries.size(); ++i)
        m_buttons[i]->setIssue(entries[i]);
    m_noIssues->setVisible(entries.isEmpty());
}

void IssueList::showIcon()
{
    m_icon->setPixmap(symbol(u"good"_s, Theme::current().good).pixmap(QSize(22, 22), devicePixelRatioF()));
}

} // namespace nesoi
