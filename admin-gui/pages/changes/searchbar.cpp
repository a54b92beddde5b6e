// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/changes/searchbar.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace nesoi
{

QDateTimeEdit *makeTimeField(const char *name, QWidget *parent)
{
    auto *field = named(name, new QDateTimeEdit(QDateTime::currentDateTime().addDays(-1), parent));
    field->setCalendarPopup(true);
    keepTranslated(*field, [field] {
        field->setLocale(QLocale());
        // Qt reads a year with two digits as 19xx.
        field->setDisplayFormat(
            QLocale().dateTimeFormat(QLocale::ShortFormat).replace(QRegularExpression(u"y+"_s), u"yyyy"_s));
    });
    return field;
}

ChangeSearchBar::ChangeSearchBar(QWidget *parent)
    : QWidget(parent)
    , m_key(named("key", new QLineEdit(this)))
    , m_author(named("author", new QLineEdit(this)))
    , m_period(named("period", new QComboBox(this)))
    , m_range(new QWidget(this))
    , m_since(makeTimeField("since", m_range))
    , m_until(makeTimeField("until", m_range))
{
    m_period->addItems(QStringList(Between + 1, QString()));
    m_period->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    boxRow(6, {m_since, new QLabel(u"–"_s, m_range), m_until}, m_range);
    boxRow(8, {{boxRow(8, {m_key, m_author}), 1}, {boxRow(8, {m_period, m_range, freeSpace}), 1}}, this);
    choosePeriod();
    for (QLineEdit *field : {m_key, m_author}) {
        field->setClearButtonEnabled(true);
        connect(field, &QLineEdit::textChanged, this, &ChangeSearchBar::report);
    }
    for (const QDateTimeEdit *field : {m_since, m_until})
        connect(field, &QDateTimeEdit::dateTimeChanged, this, &ChangeSearchBar::report);
    connect(m_period, &QComboBox::currentIndexChanged, this, &ChangeSearchBar::choosePeriod);
    keepTranslated(*this, [this] { retranslate(); });
}

void ChangeSearchBar::clear()
{
    m_key->clear();
    m_author->clear();
    m_period->setCurrentIndex(AnyTime);
}

void ChangeSearchBar::choosePeriod()
{
    const int period = m_period->currentIndex();
    m_range->setVisible(period == Between);
    if (period != Between) {
        const QDate last = QDate::currentDate().addDays(period == Yesterday ? -1 : 0);
        m_since->setDateTime(last.addDays(period == Week ? -6 : 0).startOfDay());
        m_until->setDateTime(last.endOfDay());
    }
    report();
}

void ChangeSearchBar::report()
{
    constexpr qint64 microsecondsPerMinute = 60'000'000;
    const int period = m_period->currentIndex();
    VersionSearch search{m_key->text().trimmed(), m_author->text().trimmed()};
    if (period != AnyTime)
        search.since = m_since->dateTime().toSecsSinceEpoch() / 60 * microsecondsPerMinute;
    if (period == Yesterday || period == Between)
        search.until = (m_until->dateTime().toSecsSinceEpoch() / 60 + 1) * microsecondsPerMinute;
    Q_EMIT changed(search);
}

void ChangeSearchBar::retranslate()
{
    m_key->setPlaceholderText(tr("Key, such as pool.max"));
    m_key->setAccessibleName(m_key->placeholderText());
    m_author->setPlaceholderText(tr("Author"));
    m_author->setAccessibleName(m_author->placeholderText());
    m_period->setAccessibleName(tr("Time range"));
    m_period->setItemText(AnyTime, tr("Any time"));
    m_period->setItemText(Today, tr("Today"));
    m_period->setItemText(Yesterday, tr("Yesterday"));
    m_period->setItemText(Week, tr("Last 7 days"));
    m_period->setItemText(Between, tr("Time range"));
    m_since->setAccessibleName(tr("Start of the time range"));
    m_until->setAccessibleName(tr("End of the time range"));
}

} // namespace nesoi
