# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_library(nesoi-console-test-support STATIC
    consolefixture.cpp
    manyresources.cpp
    pagewindow.cpp
    rejectingproxy.cpp
    runninginstance.cpp
)
nesoi_target(nesoi-console-test-support)
target_include_directories(nesoi-console-test-support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-console-test-support PUBLIC
    nesoi-console-app nesoi-test-support nesoi-translations Qt6::Test)
target_compile_definitions(nesoi-console-test-support PRIVATE NESOI_CLIENT="$<TARGET_FILE:nesoi>")
add_dependencies(nesoi-console-test-support nesoi)

nesoi_tests(console nesoi-console-test-support nesoi-translations)
foreach(program IN LISTS test_programs)
    target_compile_definitions(${program} PRIVATE NESOI_ADMIN="$<TARGET_FILE:nesoi-admin>")
    target_compile_definitions(${program} PRIVATE NESOI_RELEASE_FILES="${CMAKE_CURRENT_SOURCE_DIR}/releases")
    add_dependencies(${program} nesoi-admin)
endforeach()
if(NESOI_SANITIZE)
    # It reads thousands of versions. A node does that with low priority, which takes minutes beside other such tests.
    set_tests_properties(tst_changespage PROPERTIES RUN_SERIAL ON)
    # Its search sends 20,000 requests within one wait.
    set_tests_properties(tst_manyresources PROPERTIES RUN_SERIAL ON)
endif()

# Creates the pictures for scripts/screenshots.
add_executable(nesoi-screenshots screenshots/democluster.cpp screenshots/main.cpp)
nesoi_target(nesoi-screenshots)
target_link_libraries(nesoi-screenshots PRIVATE nesoi-console-test-support nesoi-translations)

# The speed limits of the console (bench/README.md).
add_executable(bench-console EXCLUDE_FROM_ALL
    ${PROJECT_SOURCE_DIR}/bench/limits/console/console.cpp ${PROJECT_SOURCE_DIR}/bench/limits/console/paintwatch.cpp)
nesoi_target(bench-console)
target_link_libraries(bench-console PRIVATE nesoi-console-test-support)
add_executable(bench-console-parts EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/bench/limits/console/consoleparts.cpp)
nesoi_target(bench-console-parts)
target_link_libraries(bench-console-parts PRIVATE nesoi-console-test-support)
