// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/windowrules.h"

#include "shell/look/controls.h"

#include <QCoreApplication>
#include <QLabel>
#include <QScreen>

#include <algorithm>

namespace nesoi
{

void keepLabelsPlain(QObject &owner)
{
    filterEvents(*qApp, owner, {QEvent::Polish}, [](QObject *receiver, const QEvent & /*event*/) {
        auto *label = qobject_cast<QLabel *>(receiver);
        if (label && label->textFormat() == Qt::AutoText)
            label->setTextFormat(Qt::PlainText);
        return false;
    });
}

void fitWindowsToScreen(QObject &owner)
{
    filterEvents(*qApp, owner, {QEvent::Show}, [](QObject *receiver, const QEvent &event) {
        auto *window = event.spontaneous() ? nullptr : qobject_cast<QWidget *>(receiver);
        if (!window || (window->windowType() != Qt::Window && window->windowType() != Qt::Dialog)
            || window->isMaximized() || window->isFullScreen())
            return false;
        constexpr QMargins frame(4, 40, 4, 4); // The window manager tells the real one only later.
        const QRect room = window->screen()->availableGeometry().marginsRemoved(frame);
        if (window->width() > room.width() || window->height() > room.height())
            window->resize(window->size().boundedTo(room.size()));
        const QPoint last = room.bottomRight() - window->rect().bottomRight() - QPoint(frame.left(), frame.top());
        // The window manager places a window that was never moved.
        if (window->testAttribute(Qt::WA_Moved) && (window->x() > last.x() || window->y() > last.y()))
            window->move(std::min(window->x(), last.x()), std::min(window->y(), last.y()));
        return false;
    });
}

} // namespace nesoi
