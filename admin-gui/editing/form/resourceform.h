// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/jsontext.h"

#include <QByteArray>
#include <QList>
#include <QScrollArea>

#include <functional>
#include <optional>

class QVBoxLayout;

namespace nesoi
{

class JsonEditor;
class Label;

/// A field of a form: a label, an input, an explanation, and what is wrong with the value.
class FormField : public QWidget
{
    Q_OBJECT

public:
    /// member: the member of the resource that the input changes.
    FormField(QByteArray member, QWidget *input, QWidget *parent);

    void setTexts(const QString &label, const QString &explanation); ///< label: empty if the input contains it.
    void showProblem(const QString &problem); ///< problem: empty if there is none.
    /// Returns whether the input can correct an error at this place. pointer: JSON Pointer.
    [[nodiscard]] bool contains(const QByteArray &pointer) const;
    [[nodiscard]] QWidget &input() const { return *m_input; }

private:
    const QByteArray m_member;
    QWidget *m_input;
    Label *m_label;
    Label *m_explanation;
    Label *m_problem;
};

/// Shows the known members of a resource as fields. Each kind of resources has a subclass.
///
/// The text in the JsonEditor is the document. The form changes only those members in it that the user edits. So all
/// others stay as they are, and undo works for both.
class ResourceForm : public QScrollArea
{
    Q_OBJECT

public:
    /// Creates a form for the text in this editor.
    using Maker = std::function<ResourceForm *(JsonEditor &json)>;

    /// Shows the present text, its error, and whether it can be changed.
    void refresh();
    /// Shows the error and moves the focus to its field. Returns false if only a change of the text can correct it.
    bool goToError();

protected:
    explicit ResourceForm(JsonEditor &json); ///< json: lives as long as the form.

    FormField *addField(const QByteArray &member, QWidget *input);
    /// Returns the JSON text of a member's value; null if the member is missing.
    [[nodiscard]] QByteArray member(QByteArrayView name) const;
    /// Changes a member in the document. value: JSON; null removes the member. Does nothing during showMembers().
    void setMember(QByteArrayView name, const QByteArray &value);

    virtual void showMembers() = 0; ///< Fills the fields from member().
    virtual void retranslate() = 0;

    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showError();

    JsonEditor &m_json;
    QByteArray m_text{}; ///< The text that the fields show.
    std::optional<QList<PlacedMember>> m_members{}; ///< Its members; nothing if it is not a valid JSON object.
    bool m_isBusy = false; ///< The form is filling its fields or changing the text.
    bool m_isAskedForErrors = false; ///< The user has tried to send the text.
    QList<FormField *> m_fields{};
    QVBoxLayout *m_column;
    Label *m_problem; ///< Shows errors that no field can correct.
};

} // namespace nesoi
