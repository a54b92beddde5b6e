// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/appearance.h"

#include "shell/look/systemscheme.h"
#include "shell/look/windowrules.h"

#include <QApplication>
#include <QSettings>
#include <QStyleFactory>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView themeKey{"look/theme"};
constexpr QLatin1StringView zoomKey{"look/zoom"};

/// Values in the settings, in the order of Appearance::Choice.
constexpr QLatin1StringView choiceNames[] = {"system"_L1, "light"_L1, "dark"_L1};

Appearance::Choice choiceNamed(const QString &name)
{
    const auto *const found = std::ranges::find(choiceNames, name);
    return found == std::end(choiceNames) ? Appearance::Choice::System : Appearance::Choice(found - choiceNames);
}

} // namespace

Appearance::Appearance(QSettings &settings, const SystemScheme &system, QObject *parent)
    : QObject(parent)
    , m_settings(settings)
    , m_system(system)
    , m_font(QApplication::font())
    , m_choice(choiceNamed(settings.value(themeKey).toString()))
{
    const int zoom = settings.value(zoomKey, 100).toInt();
    QApplication::setStyle(QStyleFactory::create(u"Fusion"_s));
    keepLabelsPlain(*this);
    apply();
    setZoom(zoom);
    connect(&system, &SystemScheme::changed, this, &Appearance::apply);
}

void Appearance::choose(Choice choice)
{
    m_choice = choice;
    m_settings.setValue(themeKey, QString(choiceNames[static_cast<size_t>(choice)]));
    apply();
}

void Appearance::apply()
{
    const bool isDark = m_choice == Choice::Dark || (m_choice == Choice::System && m_system.isDark());
    const Theme theme = isDark ? Theme::dark() : Theme::light();
    if (theme == m_theme)
        return;
    m_theme = theme;
    QApplication::setPalette(theme.palette());
    qApp->setStyleSheet(theme.styleSheet());
    Q_EMIT themeChanged(m_theme);
}

void Appearance::setZoom(int percent)
{
    m_zoom = std::clamp(percent, minZoom, maxZoom);
    m_settings.setValue(zoomKey, m_zoom);
    QFont font = m_font;
    if (font.pointSizeF() > 0)
        font.setPointSizeF(m_font.pointSizeF() * m_zoom / 100);
    else
        font.setPixelSize(std::max(1, m_font.pixelSize() * m_zoom / 100));
    QApplication::setFont(font);
}

bool Appearance::isPaletteDark()
{
    return Theme::current().isDark;
}

} // namespace nesoi
