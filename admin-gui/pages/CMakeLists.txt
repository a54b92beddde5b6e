# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# The pages of the sidebar. Each page has its own folder and does not depend on other pages.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-pages STATIC ${sources})
nesoi_target(nesoi-console-pages)
target_include_directories(nesoi-console-pages PUBLIC ${PROJECT_SOURCE_DIR}/admin-gui)
target_link_libraries(nesoi-console-pages PUBLIC nesoi-console-charts nesoi-console-editing)
