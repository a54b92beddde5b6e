// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QEvent>
#include <QList>
#include <QString>

#include <functional>

class QLineEdit;
class QObject;
class QWidget;

namespace nesoi
{

/// Gives an object the name by which style sheets, saved layouts and tests find it. Returns the object.
template <typename Object>
Object *named(const char *name, Object *object)
{
    object->setObjectName(QString::fromLatin1(name));
    return object;
}

/// Calls a function before the widget handles an event of these types. If it returns true, the widget does not get it.
/// A widget still gets FocusOut, Leave and Hide while it is deleted, when the members of its owner are gone.
void filterEvents(QWidget &widget, QList<QEvent::Type> types, std::function<bool(QEvent &)> filter);
/// Does the same for any object, as long as the owner exists. If qApp is watched, the filter gets the events of all.
void filterEvents(QObject &watched, QObject &owner, QList<QEvent::Type> types,
                  std::function<bool(QObject *receiver, QEvent &)> filter);
/// Calls a function for each event of these types, such as QEvent::PaletteChange.
void onEvents(QWidget &widget, QList<QEvent::Type> types, std::function<void()> react);

/// Moves the focus from a widget on to one of its children, which need not be the first one. A focus proxy would do the
/// same, but Tab would then skip all widgets before that child.
void forwardFocus(QWidget &from, QWidget &to);
/// Lets an input ignore the mouse wheel while it does not have the focus. So scrolling a form changes no values.
void ignoreWheel(QWidget &input);

/// Gives a field a red frame, and tells screen readers what is wrong. problem: empty if the text is valid.
void markInvalid(QLineEdit &field, const QString &problem);

} // namespace nesoi
