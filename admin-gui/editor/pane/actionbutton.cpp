// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/pane/actionbutton.h"

#include <QAction>
#include <QCoreApplication>
#include <QToolButton>

namespace nesoi
{

QToolButton *makeActionButton(QWidget *parent, QAction *action)
{
    auto *button = new QToolButton(parent);
    button->setAutoRaise(true);
    button->setDefaultAction(action);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

QString actionToolTip(const QAction &action)
{
    //: Tooltip of a button: its function and its keyboard shortcut.
    return QCoreApplication::translate("ActionButton", "%1 (%2)")
        .arg(QString(action.text()).remove(u'&'), action.shortcut().toString(QKeySequence::NativeText));
}

} // namespace nesoi
