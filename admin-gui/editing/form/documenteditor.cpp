// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/documenteditor.h"

#include "editing/form/configeditor.h"
#include "editing/form/foldereditor.h"
#include "editing/form/maskedfield.h"
#include "editor/jsoneditor.h"
#include "editor/pane/codepane.h"
#include "editor/pane/secretcover.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"
#include "shell/window/navigator.h"

#include <QAction>
#include <QCheckBox>
#include <QTabBar>

#include <algorithm>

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
    connect(this, &QTabWidget::currentChanged, this, [this] {
        setFocusProxy(currentWidget());
        if (m_configuration)
            static_cast<void>(isValid()); // Brings both views up to date.
    });
    // Menus contain these actions, so they must also work while the form is shown.
    using Action = JsonEditor::Action;
    for (const Action action : {Action::FindNext, Action::GoToLine, Action::GoToError})
        connect(m_json->action(action), &QAction::triggered, this, [this] {
            if (&m_json->acting() == m_json)
                setCurrentWidget(m_json);
        });
    keepTranslated(*this, [this] { showTitles(); });
}

void DocumentEditor::setForm(const ResourceForm::Maker &makeForm)
{
    m_form = makeForm(*m_json);
    addFirstView(m_form);
    const auto maskFields = [this] {
        for (MaskedField *field : m_form->findChildren<MaskedField *>())
            field->setShowsSecrets(m_showsSecrets);
    };
    connect(m_json, &JsonEditor::checked, this, maskFields); // The form may have added fields.
    connect(this, &DocumentEditor::showsSecretsChanged, this, maskFields);
}

void DocumentEditor::addConfiguration()
{
    if (m_configuration)
        return;
    setObjectName({}); // Applications always open with their configuration.
    m_configuration = new ConfigEditor(*m_json);
    m_folder = new FolderEditor(*m_configuration);
    m_json->addStandIn(&m_folder->file());
    connect(m_configuration, &ConfigEditor::typed, this, &DocumentEditor::typed);
    connect(m_configuration, &ConfigEditor::holdingChanged, this, &DocumentEditor::holdingChanged);
    addFirstView(m_configuration);
}

void DocumentEditor::addFirstView(QWidget *view)
{
    insertTab(0, view, {});
    setCurrentWidget(view);
    showTitles();
    if (cornerWidget())
        return;
    auto *box = named("editorSecrets", new QCheckBox(this));
    setCornerWidget(box);
    filterEvents(*this, {QEvent::Paint}, [](QEvent &) { return true; }); // Qt would draw a line through the corner.
    const auto setTexts = [this, box] { // If the tabs need the space, the box has only an icon.
        const QString text = tr("Show secrets");
        const bool fits = tabBar()->sizeHint().width() + fontMetrics().horizontalAdvance(text) + 40 < width();
        box->setText(fits ? text : QString());
        box->setIcon(fits ? QIcon() : symbol(u"secrets"_s));
        box->setToolTip(fits ? QString() : text);
        box->setAccessibleName(text);
    };
    keepTranslated(*box, setTexts);
    onEvents(*this, {QEvent::Resize, QEvent::Show}, setTexts);
    connect(box, &QCheckBox::toggled, this, &DocumentEditor::setShowsSecrets);
    connect(this, &DocumentEditor::showsSecretsChanged, box, &QCheckBox::setChecked);
    connect(this, &QTabWidget::currentChanged, box, [this] { maskSecrets(); });
    maskSecrets();
}

void DocumentEditor::addPage(QWidget *page, std::function<QString()> title)
{
    addTab(page, title());
    m_pages.emplace_back(page, std::move(title));
    if (const auto *inner = page->findChild<DocumentEditor *>()) {
        connect(this, &DocumentEditor::showsSecretsChanged, inner, &DocumentEditor::setShowsSecrets);
        connect(inner, &DocumentEditor::showsSecretsChanged, this, &DocumentEditor::setShowsSecrets);
    }
}

void DocumentEditor::setResource(const ResourcePath &path, const QByteArray &schema)
{
    m_path = path;
    m_schema = schema;
    if (m_configuration)
        m_configuration->setSchema(schema);
    maskSecrets();
}

void DocumentEditor::setShowsSecrets(bool showsSecrets)
{
    if (std::exchange(m_showsSecrets, showsSecrets) == showsSecrets)
        return;
    maskSecrets();
    Q_EMIT showsSecretsChanged(showsSecrets);
}

void DocumentEditor::setStored(const QByteArray &text)
{
    if (m_folder)
        m_folder->setStored(text);
}

bool DocumentEditor::showsFiles() const
{
    return m_folder && !m_folder->isHidden();
}

void DocumentEditor::maskSecrets()
{
    const bool mayHaveSecrets = m_path.kind() != ResourceKind::Token && m_path.kind() != ResourceKind::Policy;
    const QWidget *view = currentWidget();
    const bool isOwnView = currentIndex() == 0 || view == m_json || view == m_form;
    if (QWidget *box = cornerWidget())
        box->setVisible(mayHaveSecrets && (isOwnView || view->findChild<DocumentEditor *>()));
    const auto cover = [&](JsonEditor &editor, const EditorMasker &masker) {
        SecretCover::set(editor.pane(), m_showsSecrets || !mayHaveSecrets ? std::nullopt : std::optional(masker));
    };
    cover(*m_json, {m_path, m_schema});
    if (!m_configuration)
        return;
    cover(m_configuration->json(), {m_path, m_schema, true, [this] { return m_configuration->showsFolder(); }});
    cover(m_folder->file(), {m_path, m_schema, true, {}, [this] { return m_folder->path(); }});
}

void DocumentEditor::setText(const QByteArray &text, bool keepsPlace)
{
    if (keepsPlace)
        changeText([&] { m_json->setText(text); });
    else
        m_json->setText(text);
}

void DocumentEditor::replaceText(const QByteArray &text)
{
    if (text == this->text())
        return;
    changeText([&] {
        m_json->replaceText(text);
        m_json->check();
    });
}

/// Keeps the lines of carets and scroll bars. Scrolls to the left, because a long line may be gone.
void DocumentEditor::changeText(const std::function<void()> &change)
{
    const bool isFirstView = currentWidget() == m_configuration;
    CodePane &pane = (!isFirstView ? *m_json : showsFiles() ? m_folder->file() : m_configuration->json()).pane();
    const int first = pane.firstVisibleLine();
    const int line = pane.lineAt(pane.caret());
    const int column = pane.columnAt(pane.caret());
    change();
    const int keptLine = std::min(line, pane.lines() - 1);
    pane.setCursorPosition(keptLine, column < pane.text(keptLine).size() ? column : 0);
    pane.setFirstVisibleLine(first);
    pane.SendScintilla(QsciScintillaBase::SCI_SETXOFFSET, 0);
    pane.setScrollWidth(1);
}

QByteArray DocumentEditor::text() const
{
    if (m_configuration)
        m_configuration->flush();
    return m_json->text();
}

bool DocumentEditor::isValid() const
{
    if (!m_configuration)
        return m_json->isValid();
    // A configuration such as `1, "a": 2` is invalid, although the document around it is valid.
    JsonEditor &configuration = m_configuration->json();
    m_configuration->flush();
    const bool isDocumentValid = m_json->isValid();
    return (configuration.isValid() || !configuration.isChecking()) && isDocumentValid;
}

bool DocumentEditor::holdsText() const
{
    return m_configuration && m_configuration->holdsText();
}

void DocumentEditor::select(const TextHit &hit)
{
    if (m_configuration)
        m_configuration->showSharedFile();
    if (showsFiles() && hit.isInFile) {
        setCurrentWidget(m_configuration);
        m_folder->showFile(hit.file.toStdString());
        m_folder->file().selectNear(hit.text, hit.line - 1);
        return restoreFocus();
    }
    const std::optional<int> line = m_configuration && !showsFiles() ? m_configuration->lineOf(hit) : std::nullopt;
    setCurrentWidget(line ? static_cast<QWidget *>(m_configuration) : m_json);
    (line ? m_configuration->json() : *m_json).selectNear(hit.text, line.value_or(hit.line - 1));
    restoreFocus();
}

void DocumentEditor::setReadOnly(bool isReadOnly)
{
    if (isReadOnly == m_json->isReadOnly())
        return;
    m_json->setReadOnly(isReadOnly);
    if (m_form)
        m_form->refresh();
    if (m_configuration)
        m_configuration->refresh();
}

void DocumentEditor::goToError()
{
    if (m_form && currentWidget() == m_form && m_form->goToError())
        return;
    if (showsFiles() && currentWidget() != m_json) {
        setCurrentWidget(m_configuration);
        return m_folder->goToError();
    }
    const TextError *error = m_configuration && currentWidget() != m_json ? m_configuration->json().error() : nullptr;
    const bool isInConfiguration = (error && error->begin >= 0) || (m_configuration && !m_json->error());
    setCurrentWidget(isInConfiguration ? static_cast<QWidget *>(m_configuration) : m_json);
    (isInConfiguration ? m_configuration->json() : *m_json).goToError();
}

void DocumentEditor::restoreFocus()
{
    QWidget *lastField = currentWidget() == m_form ? m_form->focusWidget() : nullptr;
    (lastField ? lastField : currentWidget())->setFocus();
}

void DocumentEditor::showTitles()
{
    //: Tab: shows a resource as a form. The other tab shows its JSON text.
    if (m_form)
        setTabText(indexOf(m_form), tr("Form"));
    //: Tab: shows the JSON text of a resource. The other tab shows it as a form.
    setTabText(indexOf(m_json), tr("Text"));
    if (m_configuration) {
        //: Tab: shows the configuration file of an application.
        setTabText(indexOf(m_configuration), tr("Configuration"));
        //: Tab: shows all of an application as JSON.
        setTabText(indexOf(m_json), tr("Document"));
    }
    for (const auto &[page, title] : std::as_const(m_pages))
        setTabText(indexOf(page), title());
}

} // namespace nesoi
