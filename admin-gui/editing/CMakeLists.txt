# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# What the pages share: lists, forms and editors of resources, and the plans that change them.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-editing STATIC ${sources})
nesoi_target(nesoi-console-editing)
target_link_libraries(nesoi-console-editing PUBLIC nesoi-console-editor nesoi-console-models nesoi-console-shell)
