# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# What the tests of a real nesoid share.
add_library(nesoi-test-support STATIC
    eventclient.cpp
    hookreceiver.cpp
    nodeprocess.cpp
    prometheustext.cpp
    rawclient.cpp
    restclient.cpp
)
nesoi_target(nesoi-test-support)
target_include_directories(nesoi-test-support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(nesoi-test-support
    PRIVATE HOOK_RECEIVER_PATH="${CMAKE_CURRENT_SOURCE_DIR}/hookreceiver.py"
    PUBLIC NESOID_PATH="$<TARGET_FILE:nesoid>")
target_link_libraries(nesoi-test-support PUBLIC nesoi-core Qt6::Test)
add_dependencies(nesoi-test-support nesoid)

add_library(nesoi-hanging-disk MODULE hangingdisk.cpp)
nesoi_target(nesoi-hanging-disk)

nesoi_tests(daemon nesoi-daemon nesoi-test-support SQLite3::SQLite3 ZLIB::ZLIB)
foreach(program IN LISTS test_programs)
    target_sources(${program} PRIVATE faultyvfs.cpp)
    target_compile_definitions(${program} PRIVATE HANGING_DISK_PATH="$<TARGET_FILE:nesoi-hanging-disk>")
    add_dependencies(${program} nesoi-hanging-disk)
endforeach()
# They test the defaults.
set_tests_properties(tst_options tst_program PROPERTIES ENVIRONMENT_MODIFICATION NESOI_CLUSTER=unset:)
if(NESOI_SANITIZE)
    # The leader has one second to send the states of thousands of web-hooks, which it misses beside five other entries.
    set_tests_properties(tst_allhooks PROPERTIES RUN_SERIAL ON)
endif()
if(NOT NESOI_LIBSYSTEMD)
    set_tests_properties(tst_systemd PROPERTIES DISABLED ON)
endif()

add_executable(bench-hooksender EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/bench/support/hooksender.cpp)
nesoi_target(bench-hooksender)
target_link_libraries(bench-hooksender PRIVATE nesoi-daemon)
