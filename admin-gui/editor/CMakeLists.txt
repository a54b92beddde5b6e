# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Text functions without a window: JSON, differences, merging.
add_library(nesoi-console-text STATIC
    text/jsontext.cpp
    text/jsontokenizer.cpp
    text/linediff.cpp
    text/linemerge.cpp
)
nesoi_target(nesoi-console-text)
target_include_directories(nesoi-console-text SYSTEM PRIVATE ${DTL_INCLUDE_DIR})
target_include_directories(nesoi-console-text PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/..)
target_link_libraries(nesoi-console-text PUBLIC nesoi-core)

# The widgets to show, edit, compare and merge texts.
add_library(nesoi-console-editor STATIC
    autoindent.cpp
    diffview.cpp
    errortext.cpp
    findbar.cpp
    jsoneditor.cpp
    mergeview.cpp
    pane/actionbutton.cpp
    pane/codepane.cpp
    pane/editortheme.cpp
    pane/panecolumn.cpp
    reviewdialog.cpp
)
nesoi_target(nesoi-console-editor)
target_link_libraries(nesoi-console-editor PUBLIC nesoi-console-text QScintilla::QScintilla Qt6::Widgets)
