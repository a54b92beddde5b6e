// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/hostform.h"

#include "editing/form/membertable.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QDoubleSpinBox>
#include <QLineEdit>
#include <QLocale>

#include <array>
#include <cmath>
#include <initializer_list>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr std::array units{1.0, 60.0, 3600.0, 86400.0}; ///< In seconds, in the order of the combo box.

void setUpEndpoint(QLineEdit &name, QLineEdit *address)
{
    name.setPlaceholderText(u"http"_s);
    name.setCompleter(new QCompleter({u"http"_s, u"https"_s, u"metrics"_s}, &name));
    address->setPlaceholderText(u"http://10.0.0.7:8080/"_s);
}

} // namespace

DurationField::DurationField(double seconds, QWidget *parent)
    : QWidget(parent)
    , m_isSet(new QCheckBox(this))
    , m_number(named("number", new QDoubleSpinBox(this)))
    , m_unit(named("unit", new QComboBox(this)))
{
    for (size_t i = 0; i < units.size(); ++i)
        m_unit->addItem({});
    m_number->setButtonSymbols(QAbstractSpinBox::NoButtons);
    m_number->setRange(0, 1e9); // The node has a lower limit, which the form explains.
    m_unit->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    ignoreWheel(*m_number);
    ignoreWheel(*m_unit);
    showSeconds(seconds);
    boxRow(6, {m_isSet, m_number, m_unit, freeSpace}, this);
    setFocusProxy(m_isSet);
    for (QWidget *input : std::initializer_list<QWidget *>{m_number, m_unit}) {
        input->setEnabled(false);
        connect(m_isSet, &QCheckBox::toggled, input, &QWidget::setEnabled);
    }
    connect(m_isSet, &QCheckBox::toggled, this, &DurationField::edited);
    connect(m_number, &QDoubleSpinBox::valueChanged, this, &DurationField::edited);
    connect(m_number, &QDoubleSpinBox::valueChanged, this, &DurationField::showUnits);
    connect(m_unit, &QComboBox::currentIndexChanged, this, &DurationField::edited);
}

void DurationField::setLabel(const QString &label)
{
    m_isSet->setText(label);
    m_number->setAccessibleName(label);
    showUnits();
}

void DurationField::showUnits()
{
    //: Units of time after the number 1.
    const QStringList one{HostForm::tr("second"), HostForm::tr("minute"), HostForm::tr("hour"), HostForm::tr("day")};
    const QStringList many{HostForm::tr("seconds"), HostForm::tr("minutes"), HostForm::tr("hours"),
                           HostForm::tr("days")};
    for (int i = 0; i < one.size(); ++i)
        m_unit->setItemText(i, (m_number->value() == 1 ? one : many).at(i));
}

void DurationField::setJson(const QByteArray &seconds)
{
    if (seconds == json())
        return;
    m_isSet->setChecked(!seconds.isNull());
    if (!seconds.isNull())
        showSeconds(seconds.toDouble());
}

/// Shows the time in the largest unit that needs no fraction.
void DurationField::showSeconds(double seconds)
{
    size_t unit = units.size() - 1;
    while (unit > 0 && (seconds < units.at(unit) || std::fmod(seconds, units.at(unit)) != 0))
        --unit;
    m_unit->setCurrentIndex(static_cast<int>(unit));
    const double number = seconds / units.at(unit);
    m_number->setDecimals(number == std::floor(number) ? 0 : 3);
    m_number->setValue(number);
}

QByteArray DurationField::json() const
{
    if (!m_isSet->isChecked())
        return {};
    const double seconds = m_number->value() * units.at(static_cast<size_t>(m_unit->currentIndex()));
    return QByteArray::number(seconds, 'f', QLocale::FloatingPointShortest);
}

HostForm::HostForm(JsonEditor &json)
    : ResourceForm(json)
    , m_endpoints(new MemberTable({}, setUpEndpoint))
    , m_ttl(named("ttl", new DurationField(30)))
    , m_reap(named("reap", new DurationField(3600)))
    , m_master(named("master", new QCheckBox))
    , m_endpointsField(addField("endpoints", m_endpoints))
    , m_ttlField(addField("ttl", m_ttl))
    , m_reapField(addField("reap", m_reap))
    , m_masterField(addField("master", m_master))
{
    connect(m_endpoints, &MemberTable::edited, this, [this] { setMember("endpoints", m_endpoints->json()); });
    connect(m_ttl, &DurationField::edited, this, [this] { setMember("ttl", m_ttl->json()); });
    connect(m_reap, &DurationField::edited, this, [this] { setMember("reap", m_reap->json()); });
    connect(m_master, &QCheckBox::toggled, this,
            [this](bool isMaster) { setMember("master", isMaster ? QByteArray("true") : QByteArray()); });
    retranslate();
}

void HostForm::showMembers()
{
    m_endpoints->setJson(member("endpoints"));
    m_ttl->setJson(member("ttl"));
    m_reap->setJson(member("reap"));
    m_master->setChecked(member("master") == "true");
}

void HostForm::retranslate()
{
    m_endpoints->setTexts({.name = tr("Name of the address"),
                           .value = tr("Address"),
                           .add = tr("Add Address"),
                           .remove = tr("Remove this address")});
    //: Heading of a list: where other programs reach a host.
    m_endpointsField->setTexts(tr("Addresses"), tr("Other programs find the host here. Each address has a name."));
    //: Followed by a number and a unit, such as "30 seconds".
    m_ttl->setLabel(tr("Expire after no heartbeat for"));
    m_ttlField->setTexts({}, tr("The host must register again within this time. Otherwise, it counts as expired."));
    //: Followed by a number and a unit, such as "30 seconds".
    m_reap->setLabel(tr("Delete after being expired for"));
    m_reapField->setTexts({}, tr("Without this, an expired host stays in the list."));
    //: Check box: one host of a service can be its master.
    m_master->setText(tr("Is the master of the service"));
    m_masterField->setTexts({}, tr("Clients that need exactly one host of the service use this one."));
}

} // namespace nesoi
