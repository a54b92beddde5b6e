# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The window around the pages: sidebar, menus, messages, command palette, themes, languages, connections.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-shell STATIC ${sources})
nesoi_target(nesoi-console-shell)
target_include_directories(nesoi-console-shell PUBLIC ${PROJECT_SOURCE_DIR}/admin-gui)
target_link_libraries(nesoi-console-shell PUBLIC nesoi-core Qt6::DBus Qt6::Widgets PRIVATE Qt6::Svg)

# The icons are available as :/shell/icons/NAME.svg.
file(GLOB icons CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} icons/*.svg)
set(logo ${PROJECT_SOURCE_DIR}/packaging/desktop/org.nesoi.Console.svg)
set_source_files_properties(${logo} PROPERTIES QT_RESOURCE_ALIAS icons/logo.svg)
qt_add_resources(nesoi-console-shell shellicons PREFIX /shell FILES ${icons} ${logo})
