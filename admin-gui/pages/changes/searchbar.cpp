// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/changes/searchbar.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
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
    , m_filter(named("filter", new QLineEdit(this)))
    , m_period(named("period", new QComboBox(this)))
    , m_range(new QWidget(this))
    , m_since(makeTimeField("since", m_range))
    , m_until(makeTimeField("until", m_range))
{
    m_period->addItems(QStringList(Between + 1, QString()));
    m_period->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    boxRow(6, {m_since, new QLabel(u"–"_s, m_range), m_until}, m_range);
    m_filter->setClearButtonEnabled(true);
    m_filter->addAction(symbol(u"search"_s), QLineEdit::LeadingPosition);
    boxRow(8, {{m_filter, 1}, m_period, m_range}, this);
    choosePeriod();
    connect(m_filter, &QLineEdit::textChanged, this, &ChangeSearchBar::changed);
    for (const QDateTimeEdit *field : {m_since, m_until})
        connect(field, &QDateTimeEdit::dateTimeChanged, this, &ChangeSearchBar::changed);
    connect(m_period, &QComboBox::currentIndexChanged, this, &ChangeSearchBar::choosePeriod);
    keepTranslated(*this, [this] { retranslate(); });
}

void ChangeSearchBar::showOnly(const QString &path)
{
    m_filter->setText(path);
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
    Q_EMIT changed();
}

ChangeSearchBar::Query ChangeSearchBar::query() const
{
    constexpr qint64 microsecondsPerMinute = 60'000'000;
    const int period = m_period->currentIndex();
    Query query;
    VersionSearch &search = query.search;
    for (const QString &word : QProcess::splitCommand(m_filter->text())) {
        if (word.startsWith(u'/') && query.path.isEmpty())
            query.path = word.toUtf8();
        else if (word.startsWith(u"key:"))
            search.key = word.section(u':', 1);
        else if (word.startsWith(u"by:"))
            search.author = word.section(u':', 1);
        else
            query.words += word + u' ';
    }
    if (period != AnyTime)
        search.since = m_since->dateTime().toSecsSinceEpoch() / 60 * microsecondsPerMinute;
    if (period == Yesterday || period == Between)
        search.until = (m_until->dateTime().toSecsSinceEpoch() / 60 + 1) * microsecondsPerMinute;
    return query;
}

void ChangeSearchBar::retranslate()
{
    //: %1: an example of a filter.
    m_filter->setPlaceholderText(tr("Filter by any word, or like this: %1").arg(u"/app/shop key:pool.max by:alice"_s));
    m_filter->setAccessibleName(tr("Filter by path, author, key or reason"));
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
