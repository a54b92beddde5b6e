// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QDBusConnection>
#include <QDBusMessage>
#include <QObject>

namespace nesoi
{

/// Tells whether the desktop prefers a dark colour scheme. It reads the value from org.freedesktop.portal.Settings,
/// which GNOME, KDE and others provide, and follows its changes. Qt has a function for this only since version 6.5.
class SystemScheme : public QObject
{
    Q_OBJECT

public:
    /// Sends a request on this bus without waiting for the response. initiallyDark: the value until there is a
    /// response, and if the desktop has no preference.
    SystemScheme(QDBusConnection bus, bool initiallyDark, QObject *parent = nullptr);

    [[nodiscard]] bool isDark() const { return m_isDark; }

Q_SIGNALS:
    void changed();

private:
    Q_SLOT void processSettingChange(const QDBusMessage &change);
    void setScheme(const QVariant &scheme);

    bool m_darkByDefault = false;
    bool m_isDark = false;
};

} // namespace nesoi
