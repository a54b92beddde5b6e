# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Item models for the data of the client layer. They need no widgets.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-models STATIC ${sources})
nesoi_target(nesoi-console-models)
target_link_libraries(nesoi-console-models PUBLIC nesoi-console-client)
