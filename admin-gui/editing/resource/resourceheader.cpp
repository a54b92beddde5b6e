// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/resourceheader.h"

#include "editing/resource/elidedlabel.h"
#include "models/agetext.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

ResourceHeader::ResourceHeader(QWidget *parent)
    : QWidget(parent)
    , m_name(new ElidedLabel(Label::Rank::Title, this))
    , m_remark(new Label(Label::Rank::Warning, this))
    , m_path(new ElidedLabel(Label::Rank::Hint, this))
    , m_facts(new ElidedLabel(Label::Rank::Hint, this))
    , m_updated(new Label(Label::Rank::Hint, this))
    , m_tag(new ElidedLabel(Label::Rank::Hint, this))
    , m_buttons(boxRow(8, {}))
{
    m_name->setObjectName(u"resourceName"_s);
    m_remark->setObjectName(u"remark"_s);
    m_path->setObjectName(u"path"_s);
    m_facts->setObjectName(u"facts"_s);
    m_facts->hide();
    m_updated->setObjectName(u"updated"_s);
    m_tag->setObjectName(u"etag"_s);
    m_tag->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    QHBoxLayout *title = boxRow(10, {m_name, m_remark, freeSpace});
    title->setAlignment(m_name, Qt::AlignBaseline);
    title->setAlignment(m_remark, Qt::AlignBaseline);
    // The ETag is elided before the others.
    boxColumn(4, {boxRow(12, {{title, 1}, m_buttons}), boxRow(18, {m_path, m_facts, m_updated, {m_tag, 1}})}, this);
    m_tick.setInterval(1s);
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

void ResourceHeader::setState(qint64 updatedAt, const QByteArray &etag)
{
    m_updatedAt = updatedAt;
    m_etag = etag;
    showState();
}

void ResourceHeader::setRemark(const QString &remark)
{
    m_remark->setText(remark);
    m_remark->setVisible(!remark.isEmpty());
}

void ResourceHeader::setFacts(const QString &facts)
{
    m_facts->setFullText(facts);
    m_facts->setVisible(!facts.isEmpty());
}

void ResourceHeader::addButton(QWidget *button, const QWidget *before)
{
    m_buttons->insertWidget(m_buttons->indexOf(before), button);
}

void ResourceHeader::showState()
{
    m_updated->setVisible(m_updatedAt != 0);
    if (m_updatedAt != 0) {
        //: When a resource was last written. %1: such as "3 minutes ago".
        m_updated->setText(tr("Updated %1").arg(ageText(m_updatedAt, nowMicroseconds())));
        m_updated->setToolTip(timeText(m_updatedAt));
    }
    m_tag->setVisible(!m_etag.isEmpty());
    //: ETag is an HTTP term: it identifies the version of a resource.
    m_tag->setFullText(tr("ETag %1").arg(QString::fromLatin1(m_etag)));
}

void ResourceHeader::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    showState();
    m_tick.start();
}

void ResourceHeader::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_tick.stop();
}

} // namespace nesoi
