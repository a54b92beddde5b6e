# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Text functions without a window: JSON, differences, merging.
file(GLOB sources CONFIGURE_DEPENDS text/*.cpp)
add_library(nesoi-console-text STATIC ${sources})
nesoi_target(nesoi-console-text)
target_include_directories(nesoi-console-text PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/..)
target_link_libraries(nesoi-console-text PUBLIC nesoi-core)

# The widgets to show, edit, compare and merge texts.
file(GLOB sources CONFIGURE_DEPENDS *.cpp pane/*.cpp)
add_library(nesoi-console-editor STATIC ${sources})
nesoi_target(nesoi-console-editor)
target_link_libraries(nesoi-console-editor PUBLIC nesoi-console-shell nesoi-console-text QScintilla::QScintilla Qt6::Widgets)
