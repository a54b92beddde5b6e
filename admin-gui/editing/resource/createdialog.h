// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/form/resourceform.h"
#include "editing/pagecontext.h"
#include "editing/resource/namefield.h"
#include "editing/resource/resourcewriter.h"
#include "shell/look/dialog.h"

#include <QByteArray>

#include <functional>

namespace nesoi
{

class DocumentEditor;
class JsonEditor;
class Label;

/// Asks for the name and the content of a new resource and creates it. It never replaces an existing resource. The
/// dialog stays open until a node has stored the resource, and its content is a draft, so the user's input is not lost.
class CreateDialog : public Dialog
{
    Q_OBJECT

public:
    /// Functions that return the texts in the current language.
    struct Texts {
        std::function<QString()> title; ///< "New Application"
        std::function<QString()> name; ///< "&Name of the application"
    };

    /// content: a JSON object with which the user begins; its `name` is ignored. context: must outlive this object.
    CreateDialog(const PageContext &context, const ResourcePath &collection, const QByteArray &content, Texts texts,
                 NameField::Taken taken, QWidget *parent = nullptr);

    void setForm(const ResourceForm::Maker &makeForm); ///< See DocumentEditor::setForm().
    /// Makes a file the configuration of a new application. fileName: suggests the format and the name; may be empty.
    void setFile(const QString &fileName, const QByteArray &bytes);
    void setSchema(const QByteArray &schema); ///< Of the application that is duplicated. It tells further secrets.
    void showWarning(const QString &warning); ///< Shows it above the buttons. Empty: none.
    /// Adds another field above the name.
    void addAbove(QWidget *field);
    /// Changes the collection of the new resource, which must be of the same kind. Nothing: it is not known yet.
    void setCollection(const std::optional<ResourcePath> &collection);

    [[nodiscard]] NameField &name() const { return *m_name; }
    [[nodiscard]] JsonEditor &content() const { return *m_content; } ///< Returns the JSON text.

    void reject() override; ///< Asks first if the user has changed the content.

Q_SIGNALS:
    void created(const nesoi::ResourcePath &path, const nesoi::SendOutcome &outcome);

private:
    void addConfiguration();
    void recognizePasted();
    void retranslate();
    void setDraft(bool isWanted);
    void create();
    void finished(const ResourcePath &path, const SendOutcome &outcome);
    void showState();
    void showProblem(const QString &problem);

    ClusterClient &m_client;
    Drafts &m_drafts;
    const NameField::Taken m_taken;
    std::optional<ResourcePath> m_draftPath;
    ResourcePath m_collection;
    const Texts m_texts;
    ResourceWriter *m_writer = nullptr; ///< Not null while the resource is being created.
    QByteArray m_untouched; ///< The content before the user changed it.
    QByteArray m_blank = "{}"; ///< The configuration as long as it is empty; afterwards null.
    QVBoxLayout *m_above;
    NameField *m_name;
    DocumentEditor *m_document;
    JsonEditor *m_content; ///< The text in m_document.
    Label *m_warning;
    Label *m_problem;
    QPushButton *m_create;
};

} // namespace nesoi
