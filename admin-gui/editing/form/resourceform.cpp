// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/resourceform.h"

#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QApplication>
#include <QEvent>
#include <QKeyEvent>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

FormField::FormField(QByteArray member, QWidget *input, QWidget *parent)
    : QWidget(parent)
    , m_member(std::move(member))
    , m_input(input)
    , m_label(new Label(Label::Rank::Body, this))
    , m_explanation(new Label(Label::Rank::Hint, this))
    , m_problem(new Label(Label::Rank::Problem, this))
{
    m_problem->setObjectName(u"fieldProblem"_s);
    m_problem->hide();
    boxColumn(4, {m_label, m_input, m_problem, m_explanation}, this);
}

void FormField::setTexts(const QString &label, const QString &explanation)
{
    m_label->setText(label);
    m_label->setVisible(!label.isEmpty());
    m_explanation->setText(explanation);
    m_explanation->setVisible(!explanation.isEmpty());
    if (!label.isEmpty())
        m_input->setAccessibleName(label);
    m_input->setAccessibleDescription(explanation);
}

void FormField::showProblem(const QString &problem)
{
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
}

bool FormField::contains(const QByteArray &pointer) const
{
    return (pointer + '/').startsWith('/' + m_member + '/');
}

ResourceForm::ResourceForm(JsonEditor &json)
    : m_json(json)
    , m_column(boxColumn(14, {}))
    , m_problem(new Label(Label::Rank::Problem, this))
{
    m_problem->setObjectName(u"formProblem"_s);
    auto *content = new QWidget;
    boxColumn(6, {m_problem, m_column, freeSpace}, content)->setContentsMargins(2, 10, 10, 4);
    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);
    onEvents(*this, {QEvent::Show}, [this] { refresh(); });
    onEvents(*this, {QEvent::LanguageChange}, [this] {
        retranslate();
        showError();
    });
    connect(&json, &JsonEditor::checked, this, &ResourceForm::refresh);
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget * /*before*/, QWidget *now) {
        if (now && isAncestorOf(now))
            now->installEventFilter(this); // For undo.
    });
}

FormField *ResourceForm::addField(const QByteArray &member, QWidget *input)
{
    auto *field = new FormField(member, input, widget());
    m_column->addWidget(field);
    m_fields << field;
    setFocusProxy(&m_fields.first()->input());
    return field;
}

// ---- The document

QByteArray ResourceForm::member(QByteArrayView name) const
{
    const auto found = std::ranges::find(*m_members, name, &PlacedMember::name);
    return found == m_members->end() ? QByteArray() : m_text.sliced(found->value.begin, found->value.size);
}

void ResourceForm::setMember(QByteArrayView name, const QByteArray &value)
{
    if (m_isBusy)
        return;
    m_isBusy = true;
    m_json.apply(editMember(m_json.text(), name, value));
    m_text = m_json.text();
    m_members = findMembers(m_text);
    m_isBusy = false;
    refresh();
}

void ResourceForm::refresh()
{
    if (m_isBusy || !isVisible())
        return;
    if (const QByteArray text = m_json.text(); text != m_text) {
        m_text = text;
        m_members = findMembers(text);
        m_isBusy = true;
        if (m_members)
            showMembers();
        m_isBusy = false;
    }
    for (FormField *field : std::as_const(m_fields))
        field->setEnabled(m_members && !m_json.isReadOnly());
    showError();
}

// ---- Errors

/// Shows errors only after the user has changed something, so that a new form does not begin with one.
void ResourceForm::showError()
{
    const TextError *error = m_json.error();
    const bool isDue = error && (m_json.isModified() || m_isAskedForErrors);
    bool isShown = false;
    for (FormField *field : std::as_const(m_fields)) {
        const bool isHere = isDue && !isShown && field->contains(error->pointer);
        field->showProblem(isHere ? error->text : QString());
        isShown |= isHere;
    }
    if (!m_members)
        m_problem->setText(tr("The form cannot show this text, because it is not valid JSON. Correct the text first."));
    else if (isDue && !isShown)
        m_problem->setText(error->text);
    m_problem->setVisible(!m_members || (isDue && !isShown));
}

bool ResourceForm::goToError()
{
    m_isAskedForErrors = true;
    refresh();
    const TextError *error = m_json.error();
    const auto found = std::ranges::find_if(
        m_fields, [error](const FormField *field) { return error && field->contains(error->pointer); });
    if (found == m_fields.end()) {
        ensureWidgetVisible(m_problem);
        return error && !error->pointer.isNull() && error->pointer.isEmpty(); // It is about the whole resource.
    }
    (*found)->input().setFocus();
    return true;
}

// ---- Events

/// Lets undo and redo act on the document instead of on a single field.
bool ResourceForm::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QScrollArea::eventFilter(watched, event);
    const auto &key = *static_cast<QKeyEvent *>(event); // NOLINT(*-static-cast-downcast): the type was checked.
    const bool isUndo = key.matches(QKeySequence::Undo);
    if (!isUndo && !key.matches(QKeySequence::Redo))
        return QScrollArea::eventFilter(watched, event);
    event->accept();
    if (event->type() == QEvent::KeyPress) {
        isUndo ? m_json.pane().undo() : m_json.pane().redo();
        (void)m_json.isValid(); // Checks the text at once, so the form shows it at once.
    }
    return true;
}

} // namespace nesoi
