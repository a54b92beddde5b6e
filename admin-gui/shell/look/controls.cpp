// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/controls.h"

#include <QFocusEvent>
#include <QLineEdit>
#include <QStyle>

#include <utility>

namespace nesoi
{

namespace
{

class FunctionFilter : public QObject
{
public:
    using QObject::QObject;

    QList<QEvent::Type> types;
    std::function<bool(QObject *, QEvent &)> filter;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        return types.contains(event->type()) && filter(watched, *event);
    }
};

} // namespace

void filterEvents(QObject &watched, QObject &owner, QList<QEvent::Type> types,
                  std::function<bool(QObject *receiver, QEvent &)> filter)
{
    auto *installed = new FunctionFilter(&owner);
    installed->types = std::move(types);
    installed->filter = std::move(filter);
    watched.installEventFilter(installed);
}

void filterEvents(QWidget &widget, QList<QEvent::Type> types, std::function<bool(QEvent &)> filter)
{
    filterEvents(widget, widget, std::move(types),
                 [filter = std::move(filter)](QObject *, QEvent &event) { return filter(event); });
}

void onEvents(QWidget &widget, QList<QEvent::Type> types, std::function<void()> react)
{
    filterEvents(widget, std::move(types), [react = std::move(react)](QEvent &) {
        react();
        return false;
    });
}

void forwardFocus(QWidget &from, QWidget &to)
{
    filterEvents(from, {QEvent::FocusIn}, [&to](const QEvent &event) {
        to.setFocus(dynamic_cast<const QFocusEvent &>(event).reason());
        return false;
    });
}

void ignoreWheel(QWidget &input)
{
    input.setFocusPolicy(Qt::StrongFocus); // The wheel does not move the focus to the input either.
    filterEvents(input, {QEvent::Wheel}, [&input](QEvent &event) {
        event.setAccepted(input.hasFocus()); // Otherwise the form scrolls.
        return !input.hasFocus();
    });
}

void markInvalid(QLineEdit &field, const QString &problem)
{
    field.setAccessibleDescription(problem);
    field.setProperty("invalid", !problem.isEmpty());
    field.style()->unpolish(&field);
    field.style()->polish(&field);
}

} // namespace nesoi
