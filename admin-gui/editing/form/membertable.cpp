// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/membertable.h"

#include "editing/form/maskedfield.h"
#include "editor/text/jsontext.h"
#include "resource/canonicaljson.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

MemberTable::MemberTable(QStringList values, SetUpRow setUpRow, QWidget *parent)
    : QWidget(parent)
    , m_values(std::move(values))
    , m_setUpRow(std::move(setUpRow))
    , m_column(boxColumn(6, {}))
    , m_add(named("addMember", new QPushButton(symbol(u"add"_s), {}, this)))
{
    m_add->setAutoDefault(false);
    boxColumn(6, {m_column, boxRow(0, {m_add, freeSpace})}, this);
    connect(m_add, &QPushButton::clicked, this, [this] {
        addRow();
        m_rows.last().name->setFocus();
    });
    addRow();
}

void MemberTable::setJson(const QByteArray &object)
{
    const QList<PlacedMember> members = findMembers(object).value_or(QList<PlacedMember>());
    const qsizetype count = std::max<qsizetype>(1, members.size());
    while (m_rows.size() < count)
        addRow();
    while (m_rows.size() > count)
        removeRow(m_rows.last().widget);
    for (qsizetype i = 0; i < count; ++i) {
        const PlacedMember member = members.value(i);
        const QByteArray value = plainText(QByteArrayView(object).sliced(member.value.begin, member.value.size));
        setRow(m_rows.at(i), QString::fromUtf8(member.name), QString::fromUtf8(value));
    }
}

QByteArray MemberTable::json() const
{
    QByteArrayList members;
    for (const Row &row : m_rows) {
        const QString value = row.choice ? m_values.value(row.choice->currentIndex()) : row.text->text().trimmed();
        QString name = row.name->text().trimmed();
        if (name.isEmpty() && (row.choice || value.isEmpty()))
            continue;
        if (name.isEmpty())
            name = row.name->placeholderText();
        members << "    " + jsonString(name.toUtf8()) + ": " + jsonString(value.toUtf8());
    }
    return members.isEmpty() ? QByteArray("{}") : "{\n" + members.join(",\n") + "\n  }";
}

void MemberTable::addRow()
{
    auto *widget = new QWidget(this);
    const Row row{.widget = widget,
                  .name = new QLineEdit(widget),
                  .text = m_values.isEmpty() ? new MaskedField(MaskedField::Content::Address, widget) : nullptr,
                  .choice = m_values.isEmpty() ? nullptr : new QComboBox(widget),
                  .remove = new QToolButton(widget)};
    row.name->setObjectName(u"memberName"_s);
    row.remove->setObjectName(u"removeMember"_s);
    row.remove->setIcon(symbol(u"remove"_s));
    row.remove->setAutoRaise(true);
    QBoxLayout *line = boxRow(6, {{row.name, row.text ? 1 : 3}}, widget);
    if (row.text) {
        row.text->setObjectName(u"memberValue"_s);
        line->addWidget(row.text, 3);
        connect(row.text, &QLineEdit::textChanged, this, &MemberTable::edited);
    } else {
        row.choice->setObjectName(u"memberValue"_s);
        row.choice->addItems(m_values);
        ignoreWheel(*row.choice);
        line->addWidget(row.choice);
        connect(row.choice, &QComboBox::currentIndexChanged, this, &MemberTable::edited);
    }
    line->addWidget(row.remove);
    m_column->addWidget(widget);
    connect(row.name, &QLineEdit::textChanged, this, &MemberTable::edited);
    connect(row.remove, &QToolButton::clicked, this, [this, widget] {
        removeRow(widget);
        m_add->setFocus();
        Q_EMIT edited();
    });
    m_setUpRow(*row.name, row.text);
    translateRow(row);
    m_rows << row;
    setFocusProxy(m_rows.first().name);
}

void MemberTable::removeRow(const QWidget *widget)
{
    const auto row = std::ranges::find(m_rows, widget, &Row::widget);
    row->widget->hide();
    row->widget->deleteLater(); // Its button may have been clicked.
    m_rows.erase(row);
    setFocusProxy(m_rows.isEmpty() ? static_cast<QWidget *>(m_add) : m_rows.first().name);
}

/// Changes only what differs, so that the cursor stays where it is.
void MemberTable::setRow(const Row &row, const QString &name, const QString &value) const
{
    if (row.name->text() != name)
        row.name->setText(name);
    if (row.choice)
        row.choice->setCurrentIndex(value.isEmpty() ? 0 : static_cast<int>(m_values.indexOf(value)));
    else if (row.text->text() != value)
        row.text->setText(value);
}

// ---- Language

void MemberTable::setTexts(const Texts &texts)
{
    m_texts = texts;
    m_add->setText(texts.add);
    for (const Row &row : std::as_const(m_rows))
        translateRow(row);
}

void MemberTable::translateRow(const Row &row) const
{
    row.name->setAccessibleName(m_texts.name);
    (row.text ? static_cast<QWidget *>(row.text) : row.choice)->setAccessibleName(m_texts.value);
    for (int i = 0; row.choice && i < m_texts.values.size(); ++i)
        row.choice->setItemText(i, m_texts.values.at(i));
    row.remove->setToolTip(m_texts.remove);
    row.remove->setAccessibleName(m_texts.remove);
}

} // namespace nesoi
