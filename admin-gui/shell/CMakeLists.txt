# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The window around the pages: sidebar, menus, messages, command palette, themes, languages, connections.
add_library(nesoi-console-shell STATIC
    banner/bannerstack.cpp
    banner/bannerview.cpp
    banner/fadedeffect.cpp
    command/actioncommands.cpp
    command/commanddelegate.cpp
    command/commandindex.cpp
    command/commandmodel.cpp
    command/commandpalette.cpp
    command/fuzzyquery.cpp
    connection/connection.cpp
    connection/connectionband.cpp
    connection/connectionchip.cpp
    connection/connectiondialog.cpp
    connection/savedconnections.cpp
    connection/welcomepage.cpp
    help/aboutdialog.cpp
    help/shortcutsdialog.cpp
    language/languageswitch.cpp
    language/translation.cpp
    look/appearance.cpp
    look/emptystate.cpp
    look/label.cpp
    look/symbol.cpp
    look/systemscheme.cpp
    look/theme.cpp
    menus/editmenu.cpp
    menus/languagemenu.cpp
    menus/thememenu.cpp
    menus/windowmenus.cpp
    window/mainwindow.cpp
    window/navigator.cpp
    window/offlinenotice.cpp
    window/sidebar.cpp
    window/sidebarbutton.cpp
    window/windowlayout.cpp
)
nesoi_target(nesoi-console-shell)
target_include_directories(nesoi-console-shell PUBLIC ${PROJECT_SOURCE_DIR}/admin-gui)
target_link_libraries(nesoi-console-shell PUBLIC nesoi-core Qt6::DBus Qt6::Widgets PRIVATE Qt6::Svg)

# The icons are available as :/shell/icons/NAME.svg.
file(GLOB icons CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} icons/*.svg)
set(logo ${PROJECT_SOURCE_DIR}/packaging/desktop/org.nesoi.Console.svg)
set_source_files_properties(${logo} PROPERTIES QT_RESOURCE_ALIAS icons/logo.svg)
qt_add_resources(nesoi-console-shell shellicons PREFIX /shell FILES ${icons} ${logo})
