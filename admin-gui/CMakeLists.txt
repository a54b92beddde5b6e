# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# Each folder is a library, so that tests can link only the parts that they need.
add_subdirectory(client)
add_subdirectory(models)
add_subdirectory(editor)
add_subdirectory(charts)
add_subdirectory(shell)
add_subdirectory(editing)
add_subdirectory(pages)
add_subdirectory(app)

add_executable(nesoi-admin main.cpp options.cpp)
nesoi_target(nesoi-admin)
target_link_libraries(nesoi-admin PRIVATE nesoi-console-app nesoi-translations)
install(TARGETS nesoi-admin COMPONENT nesoi-admin)
