// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editing/form/resourceform.h"

#include <QTabWidget>

namespace nesoi
{

class JsonEditor;

/// Edits the JSON text of a resource in two views: as a form, and as text. Without a form, there is only the text.
class DocumentEditor : public QTabWidget
{
    Q_OBJECT

public:
    explicit DocumentEditor(QWidget *parent = nullptr);

    void setForm(const ResourceForm::Maker &makeForm); ///< Adds the form and shows it. May be called once.
    void setReadOnly(bool isReadOnly);
    /// Moves the focus to the error: in the form, if it has a field for it, otherwise in the text.
    void goToError();
    /// Moves the focus to the shown view. In the form, this is the field that had it last.
    void restoreFocus();

    [[nodiscard]] JsonEditor &json() const { return *m_json; }

private:
    void retranslate();

    JsonEditor *m_json;
    ResourceForm *m_form = nullptr; ///< Null if there is none for this kind of resources.
};

} // namespace nesoi
