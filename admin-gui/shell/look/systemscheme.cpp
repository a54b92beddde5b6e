// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/systemscheme.h"

#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QDBusVariant>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

// https://flatpak.github.io/xdg-desktop-portal/docs/doc-org.freedesktop.portal.Settings.html
constexpr QLatin1StringView service{"org.freedesktop.portal.Desktop"};
constexpr QLatin1StringView object{"/org/freedesktop/portal/desktop"};
constexpr QLatin1StringView interface {
    "org.freedesktop.portal.Settings"
};
constexpr QLatin1StringView appearance{"org.freedesktop.appearance"};
constexpr QLatin1StringView colourScheme{"color-scheme"};

enum class Scheme : quint8 { NoPreference, Dark, Light };

/// Read() wraps its value twice; the signal and ReadOne() wrap it once.
QVariant unwrapped(QVariant value)
{
    while (value.metaType() == QMetaType::fromType<QDBusVariant>())
        value = value.value<QDBusVariant>().variant();
    return value;
}

} // namespace

SystemScheme::SystemScheme(QDBusConnection bus, bool initiallyDark, QObject *parent)
    : QObject(parent)
    , m_darkByDefault(initiallyDark)
    , m_isDark(initiallyDark)
{
    if (!bus.isConnected())
        return;
    // Accepts the signal from any sender. Otherwise, QtDBus would ask for the owner of the name and wait for the
    // response.
    bus.connect(QString(), object, interface, u"SettingChanged"_s, this, SLOT(processSettingChange(QDBusMessage)));
    QDBusMessage request = QDBusMessage::createMethodCall(service, object, interface, u"Read"_s);
    request << QString(appearance) << QString(colourScheme);
    auto *watcher = new QDBusPendingCallWatcher(bus.asyncCall(request), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, watcher] {
        const QDBusPendingReply<QDBusVariant> reply = *watcher;
        if (reply.isValid())
            setScheme(reply.value().variant());
        watcher->deleteLater();
    });
}

void SystemScheme::processSettingChange(const QDBusMessage &change)
{
    const QVariantList arguments = change.arguments(); // Group, key, value.
    if (arguments.value(0) == appearance && arguments.value(1) == colourScheme)
        setScheme(arguments.value(2));
}

void SystemScheme::setScheme(const QVariant &scheme)
{
    const auto wanted = static_cast<Scheme>(unwrapped(scheme).toUInt());
    const bool isDark = wanted == Scheme::Dark || (wanted != Scheme::Light && m_darkByDefault);
    if (isDark == m_isDark)
        return;
    m_isDark = isDark;
    Q_EMIT changed();
}

} // namespace nesoi
