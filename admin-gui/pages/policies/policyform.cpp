// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/policies/policyform.h"

#include "resource/canonicaljson.h"

#include <QJsonDocument>
#include <QLineEdit>
#include <QRegularExpression>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

PolicyForm::PolicyForm(JsonEditor &json)
    : ResourceForm(json)
{
    const char *share = QT_TR_NOOP("A number of instances, or a percentage such as 25%.");
    m_lines = {
        {"covers", Type::Text, QT_TR_NOOP("Applications"),
         QT_TR_NOOP(
             "One application such as /app/shop, or a prefix such as /app/prod-*. All other fields are optional.")},
        {"approvals", Type::Number, QT_TR_NOOP("Approvals that a change needs")},
        {"approvers", Type::List, QT_TR_NOOP("Who may approve"),
         QT_TR_NOOP(
             "Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.")},
        {"emergency", Type::List, QT_TR_NOOP("Who may write in an emergency, besides administrators")},
        {"min_bake", Type::Number, QT_TR_NOOP("Shortest bake time in seconds")},
        {"max_first_step", Type::Number, QT_TR_NOOP("Largest first step"), share},
        {"max_unavailable", Type::Number, QT_TR_NOOP("Limit for unavailable instances"), share},
        {"max_tolerate", Type::Number, QT_TR_NOOP("Limit for tolerated failures"), share},
        {"metric", Type::Text, QT_TR_NOOP("PromQL query of a metric"), "", "query"},
        {"metric", Type::Number, QT_TR_NOOP("Highest good value of the metric"), "", "limit"},
        {"metric", Type::Text, QT_TR_NOOP("Name of the metric"), "", "name"},
    };
    for (Line &line : m_lines) {
        line.input = new QLineEdit;
        line.input->setObjectName(QString::fromLatin1(QByteArray(line.member + line.key)));
        line.field = addField(line.member, line.input);
        connect(line.input, &QLineEdit::textEdited, this, [this, line] { change(line); });
    }
    retranslate();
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
        if (line.input->text() != text)
            line.input->setText(text);
    }
}

void PolicyForm::retranslate()
{
    for (const Line &line : std::as_const(m_lines))
        line.field->setTexts(tr(line.label), tr(line.explanation));
}

} // namespace nesoi
