# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp *.h)
add_library(nesoi-console-app STATIC ${sources})
nesoi_target(nesoi-console-app)
target_link_libraries(nesoi-console-app
    PUBLIC nesoi-console-client nesoi-console-pages nesoi-console-shell
    PRIVATE Qt6Keychain::Qt6Keychain)
