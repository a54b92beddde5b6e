// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/checkedfield.h"

#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCompleter>
#include <QLineEdit>

namespace nesoi
{

CheckedField::CheckedField(const QString &name, const QString &problemName, QWidget *parent)
    : QWidget(parent)
    , m_label(new Label(Label::Rank::Body, this))
    , m_edit(new QLineEdit(this))
    , m_problem(new Label(Label::Rank::Problem, this))
{
    m_edit->setObjectName(name);
    m_problem->setObjectName(problemName);
    m_edit->setLayoutDirection(Qt::LeftToRight); // Names and paths are ASCII.
    m_label->setBuddy(m_edit);
    setFocusProxy(m_edit);
    boxColumn(6, {m_label, m_edit, m_problem}, this);
    onEvents(*this, {QEvent::LanguageChange}, [this] { check(); });
    connect(m_edit, &QLineEdit::textChanged, this, [this] {
        check();
        Q_EMIT edited();
    });
}

void CheckedField::suggest(const QStringList &texts)
{
    auto *completer = new QCompleter(texts, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    completer->setMaxVisibleItems(8);
    m_edit->setCompleter(completer);
}

void CheckedField::setLabel(const QString &text)
{
    m_label->setTextFormat(Qt::AutoText); // Plain text shows no mnemonic.
    m_label->setText(text);
}

void CheckedField::setText(const QString &text)
{
    m_edit->setText(text);
}

QString CheckedField::text() const
{
    return m_edit->text();
}

void CheckedField::showProblem(const QString &problem)
{
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    markInvalid(*m_edit, problem);
}

void CheckedField::selectAll()
{
    m_edit->selectAll();
}

void CheckedField::check()
{
    showProblem(problem());
}

} // namespace nesoi
