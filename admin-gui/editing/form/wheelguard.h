// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QEvent>
#include <QObject>
#include <QWidget>

namespace nesoi
{

/// Lets an input ignore the mouse wheel while it does not have the focus. So scrolling a form changes no values.
class WheelGuard : public QObject
{
public:
    explicit WheelGuard(QWidget &input)
        : QObject(&input)
        , m_input(input)
    {
        input.setFocusPolicy(Qt::StrongFocus); // The wheel does not move the focus to the input either.
        input.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        const bool isIgnored = event->type() == QEvent::Wheel && !m_input.hasFocus();
        if (isIgnored)
            event->ignore(); // The form scrolls.
        return isIgnored;
    }

private:
    QWidget &m_input;
};

} // namespace nesoi
