# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_library(nesoi-console-app STATIC
    badges.cpp
    comparisons.cpp
    connectioncontrol.cpp
    connector.cpp
    console.cpp
    consolewindows.cpp
    credentialstore.cpp
    loadingnotice.cpp
    resourcecommands.cpp
)
nesoi_target(nesoi-console-app)
target_link_libraries(nesoi-console-app
    PUBLIC nesoi-console-client nesoi-console-pages nesoi-console-shell
    PRIVATE Qt6Keychain::Qt6Keychain)
