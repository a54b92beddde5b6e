// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "app/console.h"
#include "nodeprocess.h"
#include "restclient.h"
#include "shell/language/languageswitch.h"
#include "shell/look/appearance.h"
#include "shell/look/systemscheme.h"

#include <QSettings>
#include <QTemporaryDir>

#include <functional>
#include <memory>
#include <vector>

namespace nesoi
{

/// The whole console in a window, and a cluster of real nodes.
class ConsoleFixture
{
public:
    ConsoleFixture();
    ~ConsoleFixture();
    Q_DISABLE_COPY_MOVE(ConsoleFixture)

    [[nodiscard]] Console &console() { return *m_console; }
    [[nodiscard]] QSettings &settings() { return m_settings; }
    [[nodiscard]] Appearance &appearance() { return m_appearance; }
    [[nodiscard]] LanguageSwitch &language() { return m_language; }

    /// Starts the nodes of a cluster. Their gossip interval is a tenth of the default.
    [[nodiscard]] bool startNodes(int count);
    [[nodiscard]] NodeProcess &node(int index) { return *m_nodes.at(static_cast<size_t>(index)); }
    [[nodiscard]] NodeAddress nodeAddress(int index);
    [[nodiscard]] QString address(int index) { return nodeAddress(index).toText(); }
    /// Returns the id of a node. Empty if the console does not know it yet.
    [[nodiscard]] QByteArray memberId(int index);
    /// Writes to the first node, like another user.
    [[nodiscard]] bool put(QByteArrayView target, QByteArrayView body);

    /// Connects the console to the first node.
    [[nodiscard]] bool connect();
    [[nodiscard]] bool waitForMembers(int alive);
    [[nodiscard]] static bool waitUntil(const std::function<bool()> &condition);
    /// Returns whether a banner is shown whose text contains this part.
    [[nodiscard]] bool isBannerShown(const QString &part) const;

    void picture(const QString &name); ///< Calls takePicture() for the window.

private:
    QTemporaryDir m_folder;
    QSettings m_settings{m_folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat};
    LanguageSwitch m_language{m_settings};
    SystemScheme m_system{QDBusConnection(QStringLiteral("none")), false};
    Appearance m_appearance{m_settings, m_system};
    std::unique_ptr<Console> m_console;
    std::vector<std::unique_ptr<NodeProcess>> m_nodes;
};

} // namespace nesoi
