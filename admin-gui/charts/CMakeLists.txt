# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The map of the cluster. It only shows values and does not use the network.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-charts STATIC ${sources})
nesoi_target(nesoi-console-charts)
target_include_directories(nesoi-console-charts PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/..)
target_link_libraries(nesoi-console-charts PUBLIC nesoi-console-shell Qt6::Widgets PRIVATE nesoi-console-models)
