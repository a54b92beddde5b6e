# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

add_library(nesoi-console-test-support STATIC
    consolefixture.cpp
    manyresources.cpp
    pagewindow.cpp
    paintwatch.cpp
    rejectingproxy.cpp
)
nesoi_target(nesoi-console-test-support)
target_include_directories(nesoi-console-test-support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(nesoi-console-test-support PUBLIC
    nesoi-console-app nesoi-test-support nesoi-translations Qt6::Test)

nesoi_tests(console-tests nesoi-console-test-support nesoi-translations)
target_compile_definitions(console-tests PRIVATE NESOI_ADMIN="$<TARGET_FILE:nesoi-admin>")
add_dependencies(console-tests nesoi-admin)
# On high-DPI screens, lines are two pixels wide. Some ways to draw them are then a hundred times slower.
add_test(NAME tst_plots_highdpi COMMAND console-tests tst_plots redrawsAreCheap movingTheCrosshairIsCheap)
set_tests_properties(tst_plots_highdpi PROPERTIES ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QT_SCALE_FACTOR=2")

# Creates the pictures for scripts/screenshots.
add_executable(nesoi-screenshots screenshots/democluster.cpp screenshots/main.cpp)
nesoi_target(nesoi-screenshots)
target_link_libraries(nesoi-screenshots PRIVATE nesoi-console-test-support nesoi-translations)
add_executable(bench-console EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/bench/console.cpp)
nesoi_target(bench-console)
target_link_libraries(bench-console PRIVATE nesoi-console-test-support)
