// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/tokens/tokenform.h"

#include "client/catalog/catalog.h"
#include "editing/form/membertable.h"
#include "resource/canonicaljson.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QCompleter>
#include <QDateTimeEdit>
#include <QLineEdit>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

void suggestRulePaths(QLineEdit &field, const Catalog &catalog)
{
    const QStringList paths = QStringList{u"/"_s, u"/app"_s, u"/srv"_s, u"/metrics"_s, u"/secrets"_s, u"/tokens"_s}
        + catalog.subjectPaths();
    auto *completer = new QCompleter(paths, &field);
    completer->setFilterMode(Qt::MatchContains);
    completer->setMaxVisibleItems(8);
    field.setCompleter(completer);
    field.setPlaceholderText(u"/app/…"_s);
    field.setLayoutDirection(Qt::LeftToRight); // Paths are ASCII.
}

} // namespace

TokenForm::TokenForm(JsonEditor &json, const Catalog &catalog)
    : ResourceForm(json)
    , m_rules(new MemberTable({u"read"_s, u"write"_s, u"store"_s, u"none"_s},
                              [&catalog](QLineEdit &path, QLineEdit * /*value*/) { suggestRulePaths(path, catalog); }))
    , m_expires(named("expires", new QCheckBox))
    , m_expiry(named("expiry", new QDateTimeEdit))
    , m_others(new Label(Label::Rank::Hint))
    , m_rulesField(addField("allow", m_rules))
{
    auto *expiry = new QWidget;
    boxRow(6, {m_expires, m_expiry, freeSpace}, expiry);
    expiry->setFocusProxy(m_expires);
    addField("expires", expiry)->setTexts({}, {});
    addField({}, m_others)->setTexts({}, {});
    m_expiry->setCalendarPopup(true);
    m_expiry->setEnabled(false);
    m_expiry->setDateTime(QDateTime(QDate::currentDate().addMonths(3), QTime(12, 0)));
    ignoreWheel(*m_expiry);
    connect(m_rules, &MemberTable::edited, this, [this] { setMember("allow", m_rules->json()); });
    connect(m_expires, &QCheckBox::toggled, m_expiry, &QWidget::setEnabled);
    connect(m_expires, &QCheckBox::toggled, this, &TokenForm::changeExpiry);
    connect(m_expiry, &QDateTimeEdit::dateTimeChanged, this, &TokenForm::changeExpiry);
    retranslate();
}

void TokenForm::changeExpiry()
{
    const QString time = m_expiry->dateTime().toUTC().toString(u"yyyy-MM-dd HH:mm:ss"_s);
    setMember("expires", m_expires->isChecked() ? jsonString(time.toLatin1()) : QByteArray());
}

void TokenForm::showMembers()
{
    m_rules->setJson(member("allow"));
    m_others->setVisible(!member("trust").isNull() || !member("quota").isNull());
    const QByteArray expires = member("expires");
    m_expires->setChecked(!expires.isNull());
    const QDateTime time = QDateTime::fromString(QString::fromUtf8(plainText(expires)) + u'Z', Qt::ISODate);
    if (time.isValid())
        m_expiry->setDateTime(time.toLocalTime());
}

void TokenForm::retranslate()
{
    m_rules->setTexts({
        .name = tr("Path"),
        .value = tr("Permission"),
        .add = tr("Add Rule"),
        .remove = tr("Remove this rule"),
        //: What a token may do at a path.
        .values = {tr("read"),
                   //: What a token may do at a path.
                   tr("read and write"),
                   //: What a token may do at a path below /secrets: store new values, but read none.
                   tr("store (only secrets)"),
                   //: What a token may do at a path.
                   tr("none")},
    });
    //: Heading of a list of rules.
    m_rulesField->setTexts(tr("Permissions"),
                           tr("A rule also applies to everything below its path. If several rules match, the one with "
                              "the longest path wins."));
    //: Check box, followed by a time.
    m_expires->setText(tr("Expires on"));
    //: Do not translate the words in quotes.
    m_others->setText(tr("This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them."));
    m_expiry->setAccessibleName(tr("Time of expiry"));
}

} // namespace nesoi
