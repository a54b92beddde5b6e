// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"
#include "resource/resourcepath.h"

#include <QTabWidget>

#include <functional>
#include <utility>

namespace nesoi
{

class ConfigEditor;
class FolderEditor;
class JsonEditor;
struct TextHit;

/// Edits the JSON text of a resource in two views: as a form or as an application's configuration, and as text.
class DocumentEditor : public QTabWidget
{
    Q_OBJECT

public:
    explicit DocumentEditor(QWidget *parent = nullptr);

    void setForm(const ResourceForm::Maker &makeForm); ///< Adds the form and shows it. May be called once.
    void addConfiguration(); ///< Adds the view for applications and shows it, unless it exists.
    [[nodiscard]] ConfigEditor *configuration() const { return m_configuration; } ///< Null if it was not added.
    /// Adds a tab with something else than the document. title: returns it in the current language.
    void addPage(QWidget *page, std::function<QString()> title);
    void showTitles();

    /// Says what the text is, so that all views can mask its secrets. schema: of an application; may be empty.
    void setResource(const ResourcePath &path, const QByteArray &schema = {});
    void setShowsSecrets(bool showsSecrets);
    void setStored(const QByteArray &text); ///< Sets the version against which the files of a folder count as edited.

    /// Replaces the text and clears the undo history. keepsPlace: carets and scroll bars stay in their lines.
    void setText(const QByteArray &text, bool keepsPlace = false);
    void replaceText(const QByteArray &text); ///< This can be undone in each view.
    [[nodiscard]] QByteArray text() const; ///< Includes all that was typed in any view.
    [[nodiscard]] bool isValid() const;
    /// Returns whether the user has typed something that text() cannot have. See ConfigEditor.
    [[nodiscard]] bool holdsText() const;
    void select(const TextHit &hit);
    void setReadOnly(bool isReadOnly);
    /// Moves the focus to the error: in the first view if it can be corrected there, otherwise in the text.
    void goToError();
    /// Moves the focus to the shown view. In the form, this is the field that had it last.
    void restoreFocus();

    [[nodiscard]] JsonEditor &json() const { return *m_json; }

Q_SIGNALS:
    void typed(); ///< The user has changed the configuration. json() follows after a pause, or in text().
    void holdingChanged();
    void showsSecretsChanged(bool showsSecrets);

private:
    void addFirstView(QWidget *view);
    void maskSecrets();
    [[nodiscard]] bool showsFiles() const;
    void changeText(const std::function<void()> &change);

    JsonEditor *m_json;
    ResourceForm *m_form = nullptr; ///< Null if there is none for this kind of resources.
    ConfigEditor *m_configuration = nullptr;
    FolderEditor *m_folder = nullptr; ///< A part of m_configuration.
    QList<std::pair<QWidget *, std::function<QString()>>> m_pages;
    ResourcePath m_path = ResourcePath::applications();
    QByteArray m_schema;
    bool m_showsSecrets = false;
};

} // namespace nesoi
