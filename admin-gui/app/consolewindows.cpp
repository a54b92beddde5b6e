// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/consolewindows.h"

#include "app/console.h"
#include "shell/look/windowrules.h"

namespace nesoi
{

ConsoleWindows::ConsoleWindows(QSettings &settings, Appearance &appearance, LanguageSwitch &languageSwitch)
    : m_settings(settings)
    , m_appearance(appearance)
    , m_languageSwitch(languageSwitch)
{
    fitWindowsToScreen(*this);
}

Console &ConsoleWindows::open(const Connection &connection)
{
    auto *console = new Console(m_settings, m_appearance, m_languageSwitch);
    console->setParent(this);
    MainWindow &window = console->window();
    connect(&window, &MainWindow::closed, console, &QObject::deleteLater);
    connect(&window, &MainWindow::connectionsSaved, this, [this] {
        for (Console *one : findChildren<Console *>())
            one->window().readConnections();
    });
    connect(&window, &MainWindow::windowRequested, this, [this, &window](const Connection &wanted) {
        constexpr QPoint offset(32, 32); // So that the new window does not hide the old one.
        MainWindow &opened = open(wanted).window();
        if (!opened.isMaximized())
            opened.move(window.pos() + offset);
    });
    if (!connection.addresses.isEmpty())
        window.connectTo(connection);
    window.show();
    return *console;
}

} // namespace nesoi
