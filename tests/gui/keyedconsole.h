// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "consolefixture.h"
#include "signin.h"

#include <QTreeWidget>

namespace nesoi
{

/// The whole console, and a node with a cluster key and a secrets key.
struct KeyedConsole : ConsoleFixture {
    KeyFile key;
    KeyFile secretsKey;
    NodeProcess keyed;

    [[nodiscard]] bool start()
    {
        window().resize(1366, 768);
        return key.create() && secretsKey.create() && keyed.start(key.options() + secretsKey.secretsOptions());
    }
    MainWindow &window() { return console().window(); }
    [[nodiscard]] Connection connection() const { return {{}, {QStringLiteral("127.0.0.1:%1").arg(keyed.port())}}; }
    /// rules: of a new token. Empty: signs in as the administrator.
    [[nodiscard]] bool signIn(const QByteArray &rules = {})
    {
        window().connectTo(connection());
        return enterToken(window(), rules.isEmpty() ? key.adminToken() : createToken(keyed.port(), key, "user", rules))
            && waitFor([this] { return console().catalog().progress().isComplete; });
    }

    // These act as another administrator.
    [[nodiscard]] bool write(const QByteArray &target, const QByteArray &body) const
    {
        return RestClient(keyed.port()).put(target, body, adminField(key)).status / 100 == 2;
    }
    [[nodiscard]] auto read(const QByteArray &target) const
    {
        return RestClient(keyed.port()).get(target, adminField(key));
    }

    /// Returns a column of the list with this name.
    [[nodiscard]] QStringList column(const char *name, int index)
    {
        const auto &list = *window().findChild<QTreeWidget *>(QLatin1StringView(name));
        QStringList texts;
        for (int row = 0; row < list.topLevelItemCount(); ++row)
            texts << list.topLevelItem(row)->text(index);
        return texts;
    }

    /// Saves pictures in English and German.
    void pictures(const QString &name)
    {
        picture(name);
        language().choose(QStringLiteral("de"));
        QCoreApplication::processEvents();
        picture(name + QStringLiteral("-de"));
        language().choose(QStringLiteral("en"));
    }
};

} // namespace nesoi
