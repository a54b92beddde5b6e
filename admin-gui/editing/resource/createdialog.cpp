// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/createdialog.h"

#include "client/jobs/applicationfile.h"
#include "client/jobs/resourcetexts.h"
#include "common/files/advice/guessformat.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/resource/drafts.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/fileintake.h"
#include "editing/resource/secretdialog.h"
#include "editing/resource/unsavedguard.h"
#include "editor/errortext.h"
#include "editor/jsoneditor.h"
#include "resource/application.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/label.h"

#include <QApplication>
#include <QClipboard>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QShortcut>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

CreateDialog::CreateDialog(const PageContext &context, const ResourcePath &collection, const QByteArray &content,
                           Texts texts, NameField::Taken taken, QWidget *parent)
    : Dialog(parent)
    , m_client(context.client)
    , m_drafts(context.drafts)
    , m_taken(std::move(taken))
    , m_collection(collection)
    , m_texts(std::move(texts))
    , m_above(new QVBoxLayout)
    , m_name(new NameField(collection, m_taken, this))
    , m_document(new DocumentEditor(this))
    , m_content(&m_document->json())
    , m_warning(new Label(Label::Rank::Warning, this))
    , m_problem(new Label(Label::Rank::Problem, this))
    , m_create(addButton(u"create"_s))
{
    m_problem->setObjectName(u"writeProblem"_s);
    m_create->setDefault(true);
    m_warning->hide();
    addContent({m_above, m_name, {m_document, 1}, m_warning, m_problem});
    resize(620, 520);
    setSizeGripEnabled(true);
    setSchema({});
    m_document->setText(withoutName(content));
    m_content->setCheck([this, original = ResourceSnapshot{content}](const QByteArray &json) {
        // If there is no name yet, any other name will do, because only the content is checked here.
        const ResourcePath path = m_name->path().value_or(*m_collection.member("name"));
        // A copy gets the file of an application as it is, but not the secret of a web-hook.
        const bool isApplication = path.kind() == ResourcePath::Kind::Application;
        return findProblem(path, renamedText(path, json), isApplication ? &original : nullptr);
    });
    if (collection == ResourcePath::applications())
        addConfiguration();
    m_untouched = m_document->text();
    connect(m_name, &NameField::edited, this, &CreateDialog::showState);
    connect(m_content, &JsonEditor::textChanged, this, [this] {
        showProblem({});
        setDraft(isVisible());
    });
    connect(this, &QDialog::finished, this, [this] { setDraft(false); });
    connect(m_create, &QPushButton::clicked, this, &CreateDialog::create);
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter})
        connect(new QShortcut(Qt::CTRL | key, this), &QShortcut::activated, this, &CreateDialog::create);
    m_name->setFocus();
    keepTranslated(*this, [this] { retranslate(); });
}

void CreateDialog::addConfiguration()
{
    m_document->addConfiguration();
    resize(760, 600);
    if (m_document->configuration()->json().text().trimmed() != m_blank)
        m_blank = {};
    // Queued, because Scintilla allows no changes in its change notification.
    connect(m_document, &DocumentEditor::typed, this, &CreateDialog::recognizePasted, Qt::QueuedConnection);
    const auto load = [this](const QString &file) {
        if (const auto bytes = readFile(file))
            setFile(QFileInfo(file).fileName(), *bytes);
        else
            showProblem(bytes.error());
    };
    acceptDroppedFiles(*this, load);
    auto *open = new QPushButton(this);
    open->setAutoDefault(false);
    m_document->configuration()->json().setConfiguration(open);
    keepTranslated(*open, [open] { open->setText(tr("&Open File…")); });
    connect(open, &QPushButton::clicked, this, [this, load] {
        m_name->setFocus();
        auto *dialog = new QFileDialog(this, windowTitle());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(QFileDialog::ExistingFile);
        connect(dialog, &QFileDialog::fileSelected, this, load);
        dialog->open();
    });
}

void CreateDialog::setSchema(const QByteArray &schema)
{
    m_document->setResource(*m_collection.member("name"), schema);
}

/// A text that is pasted into the empty configuration replaces it, and becomes a file of the format that it has.
void CreateDialog::recognizePasted()
{
    if (m_blank.isNull())
        return;
    JsonEditor &editor = m_document->configuration()->json();
    QByteArray text = editor.text();
    if (text.trimmed().isEmpty() || text.trimmed() == "{}") {
        m_blank = text.trimmed().isEmpty() ? "" : "{}";
        return;
    }
    const bool hadBraces = !std::exchange(m_blank, {}).isEmpty();
    const QByteArray pasted = QApplication::clipboard()->text().toUtf8();
    const QByteArray around = text.replace('\r', "").replace(QByteArray(pasted).replace('\r', ""), "").trimmed();
    const bool isPasted = pasted.size() > 1 && (around.isEmpty() || (hadBraces && around == "{}"));
    const bool isMember = !around.isEmpty() && pasted.trimmed().startsWith('"') && editor.isValid();
    if (isPasted && !isMember && !editor.fileFormat())
        setFile({}, pasted);
}

void CreateDialog::setFile(const QString &fileName, const QByteArray &bytes)
{
    DecodedText decoded = decodeText(asStd(bytes));
    const ConfigFormat named = formatOfFileName(fileName.toStdString());
    const std::optional<ConfigFormat> present = m_document->configuration()->json().fileFormat();
    const bool fits = present && !namesFormat(fileName.toStdString()) && checkFormatFit(*present, decoded.text).fits;
    const ConfigFormat format = named != ConfigFormat::Text ? named : fits ? *present : guessFormat(decoded.text);
    const QByteArray document = m_document->isValid() ? m_document->text() : m_untouched;
    m_blank = {};
    m_document->replaceText(withFile(document, {format, decoded.encoding, std::move(decoded.text)}));
    if (m_name->text().isEmpty()) {
        m_name->setText(QFileInfo(fileName).completeBaseName());
        m_name->selectAll();
    }
    showState();
}

void CreateDialog::reject()
{
    if (m_document->text() == m_untouched) {
        Dialog::reject();
        return;
    }
    const auto discard = [this] { Dialog::reject(); };
    UnsavedGuard::makeQuestion(*this, windowTitle(), tr("Discard what you have entered?"), discard)->open();
}

void CreateDialog::setForm(const ResourceForm::Maker &makeForm)
{
    m_document->setForm(makeForm);
    resize(620, 620); // The form needs more space than the text.
}

void CreateDialog::addAbove(QWidget *field)
{
    m_above->addWidget(field);
    field->show(); // If the dialog is already open, the field must be visible before it can receive the focus.
    setTabOrder(&cancelButton(), field->focusProxy()); // This button is the last stop before the name.
}

void CreateDialog::setCollection(const std::optional<ResourcePath> &collection)
{
    m_collection = collection.value_or(m_collection);
    m_name->setCollection(collection);
    showState();
}

/// After a crash, the editor shows the draft. Until the user has entered a free name, it has one like "new-1".
void CreateDialog::setDraft(bool isWanted)
{
    const bool isEdited = isWanted && m_document->text() != m_untouched;
    if (m_draftPath)
        m_drafts.remove(*std::exchange(m_draftPath, {}));
    if (!isEdited)
        return;
    m_draftPath = m_name->path();
    for (int number = 1; !m_draftPath || m_drafts.contains(*m_draftPath) || m_taken(*m_draftPath); ++number)
        m_draftPath = *m_collection.member("new-" + QByteArray::number(number));
    m_drafts.put(*m_draftPath,
                 {{renamedText(*m_draftPath, m_untouched)}, renamedText(*m_draftPath, m_document->text())});
}

void CreateDialog::create()
{
    const std::optional<ResourcePath> path = m_name->path();
    if (!path || m_writer)
        return;
    if (!m_document->isValid()) {
        m_document->goToError();
        return;
    }
    showProblem({});
    m_writer = new ResourceWriter(m_client, *path, renamedText(*path, m_document->text()), {}, this);
    connect(m_writer, &ResourceWriter::finished, this,
            [this, path = *path](const SendOutcome &outcome) { finished(path, outcome); });
    m_writer->start();
    setFocus(); // The disabled fields would pass it on to a button, which a typed space presses.
    showState();
}

void CreateDialog::finished(const ResourcePath &path, const SendOutcome &outcome)
{
    m_writer->deleteLater();
    m_writer = nullptr;
    showState();
    m_document->restoreFocus();
    switch (outcome.kind) {
    case SendOutcome::Kind::Written:
        accept(); // Ends the draft before an editor opens the resource.
        m_drafts.addUnconfirmed(path,
                                {.base = {renamedText(path, m_untouched)},
                                 .text = renamedText(path, m_document->text()),
                                 .savedEtag = outcome.now.etag});
        Q_EMIT created(path, outcome);
        showSecret(&m_client, path, outcome, parentWidget());
        return;
    case SendOutcome::Kind::Conflict:
        if (!outcome.reason.isEmpty())
            return showProblem(outcome.reason);
        //: %1: the name that the user entered for a new resource.
        m_name->showProblem(tr("“%1” already exists. Choose another name.").arg(m_name->text()));
        m_name->setFocus();
        return;
    case SendOutcome::Kind::Refused:
        if (outcome.problem && !outcome.problem->pointer.isNull()) {
            m_content->showProblem(*outcome.problem);
            m_document->goToError();
        }
        break;
    case SendOutcome::Kind::Gone: // Deleted between two responses. The user can try again.
    case SendOutcome::Kind::Unreached:
        break;
    }
    const QString reason = outcome.problem ? problemText(*outcome.problem) : outcome.reason;
    if (outcome.mayBeWritten)
        //: %1: a sentence with the reason.
        showProblem(tr("It is not known whether it was created. %1 It is safe to try again.").arg(reason));
    else
        //: %1: a sentence with the reason.
        showProblem(tr("It was not created. %1").arg(reason));
}

void CreateDialog::showWarning(const QString &warning)
{
    m_warning->showText(warning);
    m_create->setAccessibleDescription(warning);
}

void CreateDialog::showProblem(const QString &problem)
{
    m_problem->showText(problem);
}

void CreateDialog::showState()
{
    m_create->setEnabled(m_name->path() && !m_writer);
    m_name->setEnabled(!m_writer);
    m_document->setReadOnly(m_writer != nullptr);
    setDraft(isVisible());
}

void CreateDialog::retranslate()
{
    setHeading(m_texts.title());
    m_name->setLabel(m_texts.name());
    m_content->setTextName(tr("Content"));
    cancelButton().setText(tr("Cancel"));
    //: Button: creates the resource on the node.
    m_create->setText(tr("C&reate"));
    m_create->setToolTip(QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText));
    showProblem(m_problem->text());
    showState();
}

} // namespace nesoi
