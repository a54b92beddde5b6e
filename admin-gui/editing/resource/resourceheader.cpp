// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourceheader.h"

#include "editing/resource/elidedlabel.h"
#include "models/agetext.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

ResourceHeader::ResourceHeader(QWidget *parent)
    : QWidget(parent)
    , m_name(named("resourceName", new ElidedLabel(Label::Rank::Title, this)))
    , m_remark(named("remark", new Label(Label::Rank::Warning, this)))
    , m_path(named("path", new ElidedLabel(Label::Rank::Hint, this)))
    , m_facts(named("facts", new ElidedLabel(Label::Rank::Hint, this)))
    , m_updated(named("updated", new Label(Label::Rank::Hint, this)))
    , m_by(named("author", new ElidedLabel(Label::Rank::Hint, this)))
    , m_title(boxRow(10, {m_name, m_remark, freeSpace}))
    , m_buttons(boxRow(8, {}))
    , m_top(boxRow(8, {{m_title, 1}, m_buttons}))
{
    m_facts->hide();
    m_by->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_title->setAlignment(m_name, Qt::AlignBaseline);
    m_title->setAlignment(m_remark, Qt::AlignBaseline);
    // The author is elided before the others.
    boxColumn(4, {m_top, boxRow(18, {m_path, m_facts, m_updated, {m_by, 1}})}, this);
    m_buttons->setAlignment(Qt::AlignLeft);
    onEvents(*this, {QEvent::Resize, QEvent::LayoutRequest}, [this] {
        const int title = std::min(m_title->sizeHint().width(), 20 * fontMetrics().height());
        const bool fits = title + m_top->spacing() + m_buttons->sizeHint().width() <= width();
        m_top->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    });
    m_tick.setSingleShot(true);
    onEvents(*this, {QEvent::Show}, [this] { showState(); });
    connect(&m_tick, &QTimer::timeout, this, &ResourceHeader::showState);
    for (Label *label : {m_remark, m_updated})
        label->setWordWrap(false);
    keepTranslated(*this, [this] { showState(); });
}

void ResourceHeader::setName(const QString &name, const QString &path)
{
    m_name->setFullText(name);
    m_path->setFullText(path);
}

void ResourceHeader::setState(qint64 updatedAt, const QString &author)
{
    m_updatedAt = updatedAt;
    m_author = author;
    showState();
}

void ResourceHeader::setRemark(const QString &remark)
{
    m_remark->showText(remark);
}

void ResourceHeader::setFacts(const QString &facts)
{
    m_facts->setFullText(facts);
    m_facts->setVisible(!facts.isEmpty());
}

void ResourceHeader::addMark(QWidget *mark)
{
    m_title->insertWidget(1, mark);
}

void ResourceHeader::addButton(QWidget *button, const QWidget *before)
{
    m_buttons->insertWidget(m_buttons->indexOf(before), button);
}

QSize ResourceHeader::minimumSizeHint() const
{
    return {std::max(m_title->minimumSize().width(), m_buttons->minimumSize().width()),
            QWidget::minimumSizeHint().height()};
}

void ResourceHeader::showState()
{
    if (isVisible() && m_updatedAt != 0)
        m_tick.start(1s);
    m_updated->setVisible(m_updatedAt != 0);
    if (m_updatedAt != 0) {
        //: When a resource was last written. %1: such as "3 minutes ago".
        m_updated->setText(tr("Updated %1").arg(ageText(m_updatedAt, nowMicroseconds())));
        m_updated->setToolTip(timeText(m_updatedAt));
    }
    //: %1: name of a token, or an IP address.
    m_by->setFullText(m_author.isEmpty() ? QString() : tr("Changed by %1").arg(m_author));
}

} // namespace nesoi
