// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/boxes.h"

#include <QDialog>

class QPushButton;

namespace nesoi
{

class Label;

/// A dialog with a heading, a content, and a row of buttons at the lower right. The first button rejects it.
class Dialog : public QDialog
{
    Q_OBJECT

public:
    explicit Dialog(QWidget *parent = nullptr);

    /// Sets the heading and the title of the window.
    void setHeading(const QString &heading);
    void addContent(std::initializer_list<BoxItem> items);
    void addBesideButtons(QWidget *field); ///< It gets the free space in their row.
    /// Adds a button to the right of all others. Enter does not press it, unless the caller makes it the default.
    QPushButton *addButton(const QString &objectName);
    [[nodiscard]] QPushButton &cancelButton() const { return *m_cancel; } ///< Its text is "Cancel" at first.

private:
    Label *m_heading;
    QVBoxLayout *m_column;
    QHBoxLayout *m_buttons;
    QPushButton *m_cancel;
};

/// Returns whether this is the press of a key that types a character other than a space. Shortcuts do not count.
[[nodiscard]] bool isTypedCharacter(const QEvent &event);

/// Keeps typed text from pressing the buttons of a dialog that has no field for it. The dialog itself takes the focus,
/// so Space presses a button only after Tab. Letters need Alt, also in a message box. Enter and Esc work as usual.
///
/// Call it after choosing the default button.
void ignoreTyping(QDialog &dialog);

} // namespace nesoi
