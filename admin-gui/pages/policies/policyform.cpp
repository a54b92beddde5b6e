// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/policies/policyform.h"

#include "common/api/presets/policypreset.h"
#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"
#include "resource/policy.h"
#include "shell/look/controls.h"

#include <QCheckBox>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

PolicyForm::PolicyForm(JsonEditor &json)
    : ResourceForm(json)
    , m_preset(named("preset", new QPushButton))
{
    const char *share = QT_TR_NOOP("A number of instances, or a percentage such as 25%.");
    m_lines = {
        {"covers", Type::Text, QT_TR_NOOP("Applications or services"),
         QT_TR_NOOP("A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits "
                    "nothing from a wider one.")},
        {"floor", Type::Text, QT_TR_NOOP("Floor"),
         QT_TR_NOOP("A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those "
                    "that have expired.")},
        {"restart_budget", Type::Number, QT_TR_NOOP("Restart budget"),
         QT_TR_NOOP("How many instances of a service may restart or reload for a new version at once: a number, or a "
                    "percentage such as 25%. The others wait for their turn.")},
        {"services", Type::List, QT_TR_NOOP("Services that count for rollouts and reverts"),
         QT_TR_NOOP(
             "Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.")},
        {"approvals", Type::Number, QT_TR_NOOP("Approvals that a change needs")},
        {"approvers", Type::List, QT_TR_NOOP("Who may approve"),
         QT_TR_NOOP(
             "Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.")},
        {"emergency", Type::List, QT_TR_NOOP("Who may write in an emergency, besides administrators"),
         QT_TR_NOOP("They may also start urgent rollouts, which need no approval.")},
        {"auto_revert", Type::Flag, QT_TR_NOOP("Revert a version that most instances refuse")},
        {"forbid_untested", Type::Flag, QT_TR_NOOP("Forbid changes that no instance can try")},
        {"min_bake", Type::Number, QT_TR_NOOP("Shortest bake time in seconds")},
        {"max_first_step", Type::Number, QT_TR_NOOP("Largest first step"), share},
        {"max_unavailable", Type::Number, QT_TR_NOOP("Limit for unavailable instances"), share},
        {"max_tolerate", Type::Number, QT_TR_NOOP("Limit for tolerated failures"), share},
        {"waves", Type::Text, QT_TR_NOOP("Waves"),
         QT_TR_NOOP("The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.")},
        {"wave_steps", Type::Text, QT_TR_NOOP("Sites after each wave"),
         QT_TR_NOOP("Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.")},
        {"metric", Type::Text, QT_TR_NOOP("PromQL query of a metric"), "", "query"},
        {"metric", Type::Number, QT_TR_NOOP("Highest good value of the metric"), "", "limit"},
        {"metric", Type::Text, QT_TR_NOOP("Name of the metric"), "", "name"},
    };
    addInput(m_lines.first());
    m_presetField = addField("preset", m_preset);
    m_preset->setAutoDefault(false);
    m_preset->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_preset, &QPushButton::clicked, this, &PolicyForm::applyPreset);
    for (qsizetype i = 1; i < m_lines.size(); ++i)
        addInput(m_lines[i]);
    connect(m_lines.first().input, &QLineEdit::textEdited, this, &PolicyForm::showFittingFields);
    retranslate();
}

void PolicyForm::addInput(Line &line)
{
    if (line.type == Type::Flag) {
        line.box = new QCheckBox;
        line.field = addField(line.member, line.box);
        connect(line.box, &QCheckBox::clicked, this,
                [this, name = line.member](bool isOn) { setMember(name, isOn ? "true"_ba : QByteArray()); });
    } else {
        line.input = new QLineEdit;
        line.field = addField(line.member, line.input);
        connect(line.input, &QLineEdit::textEdited, this, [this, line] { change(line); });
    }
    line.field->input().setObjectName(QString::fromLatin1(QByteArray(line.member + line.key)));
}

void PolicyForm::applyPreset()
{
    ConfigValue policy{ConfigValue::Type::Object};
    for (const Line &line : std::as_const(m_lines))
        policy.set(line.member.toStdString(), parseJsonOrNull(asStd(member(line.member))));
    const ConfigValue before = policy;
    applyProductionPreset(policy);
    for (const ConfigValue &rule : policy.children) {
        if (!haveSameValues(rule, before.at(rule.key)))
            setMember(rule.key, toByteArray(printCompact(rule)));
    }
    showMembers();
}

/// A field that does not fit stays while it has a value, so that the user can clear it.
void PolicyForm::showFittingFields()
{
    const bool coversServices = m_lines.first().input->text().trimmed().startsWith("/srv"_L1);
    for (const Line &line : m_lines.sliced(1)) {
        const bool isForServices = findPolicyField(line.member)->scope == PolicyField::Scope::Services;
        line.field->setVisible(isForServices == coversServices || !member(line.member).isNull());
    }
}

/// Writes a text that is no number as a string, so that the check of the policy says what is wrong with it.
void PolicyForm::change(const Line &line)
{
    static const QRegularExpression number(uR"(^-?(0|[1-9]\d{0,11})(\.\d{1,12})?(e-?\d)?$)"_s);
    const QString text = line.input->text().trimmed();
    QByteArray value
        = line.type == Type::Number && number.match(text).hasMatch() ? text.toUtf8() : jsonString(text.toUtf8());
    if (line.type == Type::List) {
        const QStringList names = QString(text).replace(u',', u' ').split(u' ', Qt::SkipEmptyParts);
        value = QJsonDocument::fromVariant(names).toJson(QJsonDocument::Compact);
    }
    if (line.key.isEmpty())
        return setMember(line.member, text.isEmpty() ? QByteArray() : value);
    const auto parsed = parseCanonicalObject(member(line.member), 1);
    CanonicalObject object = parsed ? *parsed : CanonicalObject();
    object.remove(line.key);
    if (!text.isEmpty())
        object.set({.key = line.key, .text = value});
    QByteArray printed;
    if (!object.members.empty())
        appendIndented(printed, object.print());
    setMember(line.member, printed);
}

void PolicyForm::showMembers()
{
    for (const Line &line : std::as_const(m_lines)) {
        QByteArray value = member(line.member);
        if (!line.key.isEmpty()) {
            const auto object = parseCanonicalObject(value, 1);
            value = object && object->find(line.key) ? object->find(line.key)->text : QByteArray();
        }
        const QString text = line.type == Type::List
            ? QJsonDocument::fromJson(value).toVariant().toStringList().join(u", "_s)
            : QString::fromUtf8(plainText(value));
        if (line.box)
            line.box->setChecked(value == "true");
        else if (line.input->text() != text)
            line.input->setText(text);
    }
    showFittingFields();
}

void PolicyForm::retranslate()
{
    for (const Line &line : std::as_const(m_lines)) {
        line.field->setTexts(line.box ? QString() : tr(line.label), tr(line.explanation));
        if (line.box)
            line.box->setText(tr(line.label));
    }
    m_preset->setText(tr("Apply the Production Preset"));
    m_presetField->setTexts(
        {}, tr("Raises weaker rules. Use it once for your applications, and in a second policy for their services."));
}

} // namespace nesoi
