// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/documenteditor.h"

#include "editor/jsoneditor.h"
#include "shell/language/keeptranslated.h"

#include <QAction>

namespace nesoi
{

using namespace Qt::StringLiterals;

DocumentEditor::DocumentEditor(QWidget *parent)
    : QTabWidget(parent)
    , m_json(new JsonEditor(this))
{
    setObjectName(u"views"_s); // The window saves which view is shown.
    setDocumentMode(true);
    setTabBarAutoHide(true);
    addTab(m_json, {});
    setFocusProxy(m_json);
    connect(this, &QTabWidget::currentChanged, this, [this] { setFocusProxy(currentWidget()); });
    // Menus contain these actions, so they must also work while the form is shown.
    using Action = JsonEditor::Action;
    for (const Action action : {Action::FindNext, Action::GoToLine, Action::GoToError})
        connect(m_json->action(action), &QAction::triggered, this, [this] { setCurrentWidget(m_json); });
    keepTranslated(*this, [this] { retranslate(); });
}

void DocumentEditor::setForm(const ResourceForm::Maker &makeForm)
{
    m_form = makeForm(*m_json);
    insertTab(0, m_form, {});
    setCurrentWidget(m_form);
    retranslate();
}

void DocumentEditor::setReadOnly(bool isReadOnly)
{
    if (isReadOnly == m_json->isReadOnly())
        return;
    m_json->setReadOnly(isReadOnly);
    if (m_form)
        m_form->refresh();
}

void DocumentEditor::goToError()
{
    if (m_form && currentWidget() == m_form && m_form->goToError())
        return;
    setCurrentWidget(m_json);
    m_json->goToError();
}

void DocumentEditor::restoreFocus()
{
    QWidget *lastField = currentWidget() == m_form ? m_form->focusWidget() : nullptr;
    (lastField ? lastField : currentWidget())->setFocus();
}

void DocumentEditor::retranslate()
{
    //: Tab: shows a resource as a form. The other tab shows its JSON text.
    if (m_form)
        setTabText(indexOf(m_form), tr("Form"));
    //: Tab: shows the JSON text of a resource. The other tab shows it as a form.
    setTabText(indexOf(m_json), tr("Text"));
}

} // namespace nesoi
