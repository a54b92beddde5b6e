// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QWidget>

class QLineEdit;

namespace nesoi
{

class Label;

/// A line edit with a label. While the user types, it shows below the text what is wrong with it.
class CheckedField : public QWidget
{
    Q_OBJECT

public:
    void setLabel(const QString &text); ///< text: with a mnemonic.
    void setText(const QString &text);
    [[nodiscard]] QString text() const;
    /// Returns what is wrong with the text. Empty if it is valid or if there is no text yet.
    [[nodiscard]] virtual QString problem() const = 0;
    /// Shows an error message from a node until the text is edited.
    void showProblem(const QString &problem);
    void selectAll();

Q_SIGNALS:
    void edited();

protected:
    /// name: object name of the line edit. problemName: object name of the label below it.
    CheckedField(const QString &name, const QString &problemName, QWidget *parent);

    [[nodiscard]] QLineEdit &edit() const { return *m_edit; }
    void suggest(const QStringList &texts); ///< Offers those of these texts that contain what the user types.
    /// Updates the message. Subclasses call it in their constructor, and when the result of problem() may have changed.
    virtual void check();

private:
    Label *m_label;
    QLineEdit *m_edit;
    Label *m_problem;
};

} // namespace nesoi
